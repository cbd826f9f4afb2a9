#include "node/state.h"

#include "node/recovery/returned_epochs.h"
#include "base/clock.h"
#include "base/log.h"

#define FILE_NAME "returned-epochs"

/* The key signed the lost blocks before this process started. */
void returned_epochs_open(struct node *n)
{
	if (file_is_there(n->config->data_dir, FILE_NAME))
		n->recovery.returned_until_ms = clock_wall_ms();
}

void returned_epochs_begin(struct node *n, uint64_t until_ms)
{
	struct err_text text = {""};
	const enum err e =
		file_replace(node_path(n, FILE_NAME), "", 0, 0640, &text);

	n->recovery.returned_until_ms = until_ms;
	if (e)
		node_fail(n, e, "failed to save the recovery: %s", text.text);
}

void returned_epochs_on_block(struct node *n, const struct ledger_block *block)
{
	struct recovery_state *r = &n->recovery;
	struct err_text text = {""};

	if (r->returned_until_ms == 0)
		return;
	if (block->time_ms >= r->returned_until_ms) {
		r->returned_until_ms = 0;
		if (file_remove_tree(n->config->data_dir, FILE_NAME, &text))
			log_warn(NODE, "%s", text.text);
	} else if (block->seals) {
		/* For a restart before the next epoch's recovery has ended. */
		r->saved.replaces_log = true;
		recovery_save(n);
	}
}

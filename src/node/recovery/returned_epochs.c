#include "node/state.h"

#include "node/recovery/returned_epochs.h"
#include "base/clock.h"
#include "base/log.h"

#include <stdlib.h>

#define FILE_NAME  "returned-epochs"
#define FILE_BYTES 8U

void returned_epochs_open(struct node *n)
{
	uint8_t *data = NULL;
	size_t size = 0;
	struct reader r;

	if (file_read(&data, &size, node_path(n, FILE_NAME), FILE_BYTES,
		      NULL) == ERR_NOT_FOUND)
		return;
	reader_init(&r, data, size);
	n->recovery.returned_until_ms = read_u64(&r);
	/* The file is damaged, but the lost blocks precede this process. */
	if (!reader_done(&r))
		n->recovery.returned_until_ms = clock_wall_ms();
	free(data);
}

static void distrust_sign_log(struct node *n)
{
	n->recovery.saved.replaces_log = true;
	recovery_save(n);
}

void returned_epochs_begin(struct node *n, uint64_t until_ms)
{
	uint8_t data[FILE_BYTES];
	struct err_text text = {""};
	struct writer w;

	n->recovery.returned_until_ms = until_ms;
	writer_init(&w, data, sizeof(data));
	write_u64(&w, until_ms);

	const enum err e = file_replace(node_path(n, FILE_NAME), data, w.size,
					0640, &text);

	if (e)
		node_fail(n, e, "failed to save the recovery: %s", text.text);
	distrust_sign_log(n);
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
		distrust_sign_log(n);
	}
}

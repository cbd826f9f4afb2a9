#include "node/lost_files.h"

#include "base/clock.h"
#include "base/log.h"
#include "node/state.h"
#include "storage/store_rescue.h"

#include <inttypes.h>
#include <stdio.h>

#define SIGN_LOG "keys/sign.log"
#define OUTDATED SIGN_LOG ".outdated"
#define RECOVER	 "run \"bcai-gov key recover-sign-log\""

static void report(struct node *n, const struct err_text *loss,
		   const char *advice)
{
	char reason[2 * ERR_TEXT_BYTES + 2];

	snprintf(reason, sizeof(reason), "%s; %s", loss->text, advice);
	log_error(STORAGE, "%s", reason);
	node_keep_reason(n, ERR_DATA_DAMAGED, reason);
}

/* Returns the advice for the operator. */
static const char *secure_sign_log(struct node *n)
{
	const char *dir = n->config->data_dir;
	char outdated[FILE_PATH_BYTES];

	if (!file_is_there(dir, "keys/node.key"))
		return "move the directory keys back; if it is lost, restore "
		       "keys/node.key from its copy and " RECOVER;
	if (!file_is_there(dir, SIGN_LOG))
		return "move the same file back, but never an older copy; if "
		       "it is lost, " RECOVER;
	if (!signlog_is_outdated(n->signlog))
		return "the present file lacks no vote of its key, so start "
		       "the node again";
	if (file_path(outdated, dir, OUTDATED) ||
	    file_move(node_path(n, SIGN_LOG), outdated, NULL))
		return "the present file lacks votes, so do not start the node "
		       "with it; move it away and " RECOVER;
	return "the new file lacks votes, and was renamed to " OUTDATED
	       "; " RECOVER;
}

static void rescue_store(struct node *n, const struct err_text *loss)
{
	struct err_text text = {""};
	char name[48];

	snprintf(name, sizeof(name), STORE_RESCUE_PREFIX "%" PRIu64,
		 clock_wall_ms() / 1000);
	if (store_rescue(n->store, n->config->data_dir, name, &text)) {
		log_error(STORAGE, "cannot rescue the open database: %s",
			  text.text);
		report(n, loss,
		       "move the same files back; if they are lost, run "
		       "\"bcai-gov db wipe\" if peers have its blocks, or "
		       "without "
		       "peers restore a backup");
		return;
	}
	err_set(&text, ERR_OK,
		"all data was saved in %s: move db away if it exists, rename "
		"that directory to db, and start the node",
		name);
	report(n, loss, text.text);
}

void lost_files_handle(struct node *n)
{
	struct err_text store = {""}, sign_log = {""};
	const bool lost_store = store_verify_files(n->store, true, &store);
	const bool lost_sign_log =
		n->signlog && signlog_verify_file(n->signlog, &sign_log);

	if (!lost_store && !lost_sign_log)
		return;
	/* The path may now lead to the directory of another process. */
	if (data_lock_renew(n->lock, NULL)) {
		log_error(
			STORAGE,
			"the data directory %s was deleted, moved or replaced; "
			"move it back, or see \"Lost machine or disk\" in "
			"operations/recovery.md",
			n->config->data_dir);
		return;
	}
	if (lost_sign_log)
		report(n, &sign_log, secure_sign_log(n));
	if (lost_store)
		rescue_store(n, &store);
}

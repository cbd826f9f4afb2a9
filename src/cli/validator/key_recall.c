/* Replacement of a lost sign log, for `key recover-sign-log`. The new log makes
 * the node recover its signing history from the other validators. The operator
 * must first confirm that no other machine signs with the key. */
#include "cli/validator/key_recall.h"

#include "backup/check_file.h"
#include "backup/rotated.h"
#include "base/files.h"
#include "cli/data/backup_state.h"
#include "cli/server/site.h"
#include "cli/setup/data_dir.h"
#include "consensus/consensus.h"
#include "storage/datadir.h"
#include "db/recovery_file.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

/* A valid log is more reliable than the records of other validators, so it
 * needs --replace. A damaged log is renamed, so that it can be investigated. So
 * is the log of another key, because that key may be the right one after all.
 */
static enum err make_way(const char *path,
			 const struct signlog_identity *identity, bool replaces,
			 struct err_text *text)
{
	char aside[FILE_PATH_BYTES + sizeof(".other-key")];
	enum err e = signlog_check(path, identity, text);

	if (e == ERR_OK && !replaces)
		return err_set(text, ERR_FILE_EXISTS,
			       "%s exists and is valid; start the node, or use "
			       "--replace in a rollback or for an old copy",
			       path);
	if (e == ERR_NOT_FOUND)
		return ERR_OK;
	if (e != ERR_DATA_DAMAGED && !(e == ERR_DATA_OTHER_KEY && replaces))
		return e;
	snprintf(aside, sizeof(aside), "%s.%s", path,
		 e == ERR_DATA_DAMAGED ? "damaged" : "other-key");
	return rename(path, aside) == 0
		       ? ERR_OK
		       : file_fail(text, errno, "rename", path);
}

static enum err track_unknown(void *is_unknown, struct bytes record)
{
	consensus_track_unknown(is_unknown, record);
	return ERR_OK;
}

static bool awaits_recovery(const char *path,
			    const struct signlog_identity *identity)
{
	struct signlog_summary summary;
	struct signlog *log = NULL;
	bool is_unknown = false;
	const enum err e = signlog_open(&log, &summary, path, identity,
					track_unknown, &is_unknown, NULL);

	signlog_close(&log);
	return !e && is_unknown;
}

/* Release 0.7.0 stored a later copy in the record of `backup rotate`. */
static enum err confirm_backups(const char *dir, struct err_text *text)
{
	json_auto_t *state = site_read_record(dir, BACKUP_STATE_FILE);

	return backup_check_file_confirm_stopped(
		dir, json_get_text(json_object_get(state, "copies"), "later"),
		text);
}

static enum err prepare(const struct cli *cli, const char *path,
			const struct signlog_identity *identity, bool is_sole,
			struct err_text *text)
{
	const char *dir = cli->data_dir;
	uint8_t record[CONSENSUS_LOST_BYTES];
	const struct recovery_event lost = {RECOVERY_LOG_LOST,
					    .is_sole = is_sole};
	struct recovery_state old;
	enum err e = recovery_file_load(&old, dir, text);
	const bool was_sole = !e && old.saved.is_sole;

	if (e && e != ERR_CHECK_FAILED)
		return e;
	e = make_way(path, identity,
		     cli->command == CLI_KEY_RECALL && cli_flag(cli, "replace"),
		     text);
	/* The operator can change the statement until the node has recovered.
	 */
	if (e == ERR_FILE_EXISTS && is_sole != was_sole &&
	    awaits_recovery(path, identity))
		return recovery_file_deliver(dir, &lost, text);
	if (!e)
		e = recovery_file_deliver(dir, &lost, text);
	if (!e)
		e = confirm_backups(dir, text);
	if (e)
		return e;
	backup_begin_series(dir);
	consensus_lost_record(record);
	return recovery_file_replace_log(
		dir, identity, (struct bytes){record, sizeof(record)}, text);
}

static enum err lock_node(struct data_lock **lock, const struct cli *cli,
			  char path[FILE_PATH_BYTES],
			  struct signlog_identity *identity,
			  struct err_text *text)
{
	enum err e = file_path(path, cli->data_dir, "keys/sign.log");

	if (!e && signlog_has_moved(path))
		return err_set(text, ERR_KEY_MOVED,
			       "it was exported with validator export");
	if (!e)
		e = data_dir_identity(cli, identity, text);
	return e ? e : data_lock_take(lock, cli->data_dir, text);
}

enum err key_recall_check(const struct cli *cli, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct signlog_identity identity;
	struct data_lock *lock = NULL;
	const enum err e = lock_node(&lock, cli, path, &identity, text);

	data_lock_release(&lock);
	return e;
}

enum err key_recall_begin_log(const struct cli *cli, char path[FILE_PATH_BYTES],
			      bool is_sole, struct err_text *text)
{
	struct signlog_identity identity;
	struct data_lock *lock = NULL;
	enum err e = lock_node(&lock, cli, path, &identity, text);

	if (!e)
		e = prepare(cli, path, &identity, is_sole, text);
	data_lock_release(&lock);
	return e;
}

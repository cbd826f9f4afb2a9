/* The `backup rotate` command: `backup create` for a scheduled job, with file
 * names by date and a bounded number of files. */
#include "cli/core/cli.h"

#include "backup/name.h"
#include "base/clock.h"
#include "base/clock_sync.h"
#include "cli/core/health_row.h"
#include "cli/data/backup_copy.h"
#include "cli/data/backup_create.h"
#include "cli/data/backup_prune.h"
#include "cli/data/backup_state.h"
#include "cli/data/backup_verify.h"
#include "cli/server/public_url.h"
#include "cli/server/site.h"
#include "cli/server/standby.h"
#include "cli/setup/data_dir.h"
#include "cli/setup/setup.h"
#include "storage/signlog.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define KEEP_DEFAULT 14
#define KEEP_MAX     3660

/* A run with --if-changed must not shorten the retention of the daily job. If
 * that is unknown for this directory, the number of files stays as it is. */
static void choose_retention(struct rotation *r)
{
	if (!r->if_changed || cli_option(r->cli, "keep"))
		json_put(r->state, "keep", json_u64(r->keep));
	r->keep = json_get_number(r->state, "keep");
	if (r->keep > 0)
		return;
	r->keep = backup_count(r);
	if (r->keep < KEEP_DEFAULT)
		r->keep = KEEP_DEFAULT;
}

/* A backup after the last recorded attempt shows that the record is an old
 * copy, unless the record cannot be written. It may predate the first run in
 * this directory. */
static bool is_old_copy(const struct rotation *r)
{
	const char *data_dir = r->cli->data_dir;
	const uint64_t ended_ms = json_get_number(r->state, "ended_ms");
	struct signlog_identity own;
	struct err_text text;

	return !data_dir_identity(r->cli, &own, &text) &&
	       (backup_was_rotated_since(json_get_text(r->state, "dir"),
					 &own.genesis, &own.key, ended_ms) ||
		backup_was_rotated_since(r->dir, &own.genesis, &own.key,
					 ended_ms)) &&
	       !backup_state_save(r->state, data_dir, &text);
}

static void load_state(struct rotation *r)
{
	r->state = site_read_record(r->cli->data_dir, BACKUP_STATE_FILE);
	if (is_old_copy(r))
		backup_begin_series(r->cli->data_dir);
	if (strcmp(json_get_text(r->state, "dir"), r->dir) != 0) {
		static const char *const KEPT[] = {"copies", "written",
						   "saved"};
		json_t *old = r->state;

		r->state = json_object();
		for (size_t i = 0; i < sizeof(KEPT) / sizeof(*KEPT); i++)
			json_object_set(r->state, KEPT[i],
					json_object_get(old, KEPT[i]));
		json_decref(old);
	}
	json_put(r->state, "dir", json_cstring(r->dir));
	choose_retention(r);
}

static enum err begin(struct rotation *r, struct err_text *text)
{
	const char *dir = r->cli->words[0];
	enum err e = data_dir_genesis(r->cli, &r->genesis, text);

	if (!e)
		e = setup_folder(dir, text);
	if (e)
		return e;
	r->dir = realpath(dir, NULL);
	if (!r->dir) {
		file_fail(text, errno, "find", dir);
		return ERR_IO;
	}
	/* Some network file systems cannot lock a directory. */
	r->lock = file_lock_folder(dir);
	load_state(r);
	return ERR_OK;
}

/* An operator's own account can back up, but cannot write the record. */
static void save_state(const struct rotation *r)
{
	struct err_text text = {""};

	if (backup_state_save(r->state, r->cli->data_dir, &text))
		cli_note(r->cli, "warning: the result was not recorded: %s",
			 text.text);
}

/* A run by hand may lack the passphrase of the scheduled job. Its backup is
 * then the newest, but cannot restore the validator. */
static void note_keys(struct rotation *r, bool with_keys)
{
	if (!with_keys && json_get_flag(r->state, "with_keys"))
		cli_note(r->cli,
			 "warning: the previous backup in this directory "
			 "included the keys, but the new backup does not; to "
			 "include them, repeat the command with the same "
			 "passphrase");
	json_put(r->state, "with_keys", json_boolean(with_keys));
}

static int write_backup(struct rotation *r, json_t *content)
{
	const uint64_t began_ms = clock_mono_ms();
	char name[BACKUP_NAME_BYTES], path[FILE_PATH_BYTES];
	struct err_text text = {""};
	char chain_key[EVM_ADDRESS_TEXT_BYTES];
	struct admin_error error;
	struct history_end end;
	json_t *result;
	int code;

	backup_name_begin(name, &r->genesis, clock_wall_ms());
	if (file_path(path, r->cli->words[0], name))
		return cli_fail_code(r->cli, ERR_IO, "path too long");
	json_put(r->state, "started_ms", json_u64(clock_wall_ms()));
	backup_state_chain_key(chain_key, r->cli->data_dir, true);
	const int created = backup_create(r->cli, path, &result, &end, &error);

	if (!result) {
		code = created;
		json_put(r->state, "error", json_cstring(error.message));
	} else {
		snprintf(name, sizeof(name), "%s",
			 basename(json_get_text(result, "file")));
		const bool with_keys = json_get_flag(result, "has_keys");

		json_object_del(r->state, "error");
		backup_note_block_time(r, name, end.time_ms);
		json_put(r->state, "written", backup_state_end(&end));
		json_put(r->state, "chain_key",
			 json_cstring(with_keys ? chain_key : ""));
		json_put(r->state, "file", json_format("%s/%s", r->dir, name));
		json_object_set(r->state, "content",
				content ? content : json_null());
		code = cli_emit(r->cli, result, checked_backup_show);
		note_keys(r, with_keys);
	}
	if (code == CLI_EXIT_OK && backup_prune(r, name, &text)) {
		cli_note(r->cli, "the backup was written, but: %s", text.text);
		json_put(r->state, "error", json_cstring(text.text));
		code = CLI_EXIT_REFUSED;
	}
	json_put(r->state, "took_ms", json_u64(clock_mono_ms() - began_ms));
	json_put(r->state, "ended_ms", json_u64(clock_wall_ms()));
	save_state(r);
	return code ? code : created;
}

static void show_skipped(struct cli *cli, const json_t *result)
{
	(void)cli;
	printf("no backup was written: %s\n", json_get_text(result, "skipped"));
}

/* A frequent job must not lock the directory of a stopped node, because a node
 * that starts meanwhile would exit. */
static int write_if_due(struct rotation *r)
{
	struct admin_error error;
	json_t *content;
	const enum err e = backup_state_content(r->cli, &content, &error);
	const char *reason = e == ERR_UNREACHABLE
				     ? "the node is not running"
				     : backup_state_skips(r->state, content,
							  clock_wall_ms());
	int code;

	if (e)
		admin_client_close(&r->cli->client);
	code = r->if_changed && reason
		       ? cli_emit(r->cli, cli_params_text("skipped", reason),
				  show_skipped)
		       : write_backup(r, content);
	json_decref(content);
	return code;
}

/* Only a successful copy lengthens the pause, so that a broken destination does
 * not delay the local backups. */
static bool copy(struct rotation *r, const struct config *config)
{
	const uint64_t began_ms = clock_mono_ms();
	const char *file = json_get_text(r->state, "file");
	struct err_text text = {""};
	enum err e;

	if (!config->backup_copy[0] || !file[0] ||
	    strcmp(file, json_get_text(r->state, "copied")) == 0)
		return true;
	e = backup_copy_run(r->cli, config, r->state,
			    backup_written_ms(r->cli->data_dir, "genesis.json"),
			    &text);
	if (e) {
		cli_note(r->cli, "backup_copy failed: %s", text.text);
		json_put(r->state, "copy_error", json_cstring(text.text));
	} else {
		json_object_del(r->state, "copy_error");
		json_put(r->state, "copied", json_cstring(file));
		json_put(r->state, "took_ms",
			 json_u64(json_get_number(r->state, "took_ms") +
				  clock_mono_ms() - began_ms));
	}
	save_state(r);
	return !e;
}

/* Let the node release the withdrawals that the last backup contains. */
static void mark_saved(struct rotation *r)
{
	json_t *written = json_object_get(r->state, "written");

	if (!written || !json_get_text(r->state, "file")[0] ||
	    json_equal(written, json_object_get(r->state, "saved")))
		return;
	json_object_set(r->state, "saved", written);
	save_state(r);
}

/* The frequent timer thus ends the standby soon after DNS has moved. */
static bool stays_in_standby(struct cli *cli)
{
	json_auto_t *findings = json_array();

	if (standby_is_on(cli->data_dir)) {
		admin_client_close(&cli->client);
		public_url_check(cli, findings, 0);
	}
	return standby_is_on(cli->data_dir);
}

/* An account that may not read the configuration leaves the copy to the node's
 * user. Any other error would stop all copies unnoticed. */
static bool skip_copy(const struct rotation *r, const char *path,
		      const struct err_text *why)
{
	cli_note(r->cli,
		 "the backup was not copied, because the setting backup_copy "
		 "cannot be read: %s",
		 why->text);
	return faccessat(AT_FDCWD, path, R_OK, AT_EACCESS) != 0 &&
	       errno == EACCES;
}

static bool copy_if_configured(struct rotation *r)
{
	const char *path = cli_option(r->cli, "config");
	struct config_set *set = config_new();
	char usual[FILE_PATH_BYTES];
	struct err_text text = {""};
	bool is_good = true;

	if (!path && !file_path(usual, r->cli->data_dir, "config.yaml") &&
	    access(usual, F_OK) == 0)
		path = usual;
	if (path && config_load_file(set, path, &text))
		is_good = skip_copy(r, path, &text);
	else if (stays_in_standby(r->cli) && config_get(set)->backup_copy[0])
		cli_note(r->cli, STANDBY_NOTE "; see bcai-gov doctor");
	else if (config_get(set)->backup_copy[0] &&
		 health_row_waits_for_clock(r->cli))
		cli_note(r->cli, "the node is " CLOCK_WAIT_TEXT
				 ", so the backup is not copied: with a wrong "
				 "date, it would replace a valid copy");
	else if (copy(r, config_get(set)))
		mark_saved(r);
	else
		is_good = false;
	config_free(&set);
	return is_good;
}

static int cmd_BACKUP_ROTATE(struct cli *cli)
{
	struct rotation r = {.cli = cli,
			     .lock = -1,
			     .keep = cli_value(cli, "keep", KEEP_DEFAULT),
			     .if_changed = cli_flag(cli, "if-changed")};
	struct err_text text = {""};
	const enum err e = begin(&r, &text);
	int code = e ? cli_fail_code(cli, e, text.text) : write_if_due(&r);

	if (!e && !copy_if_configured(&r) && code == CLI_EXIT_OK)
		code = CLI_EXIT_REFUSED;
	if (r.lock >= 0)
		close(r.lock);
	json_decref(r.state);
	free(r.dir);
	return code;
}

static const struct cli_option ROTATE_OPTIONS[] = {
	{"keep", "DAYS", false,
	 "Number of days whose last backup is kept (default: 14)", VALUE_DAYS,
	 1, KEEP_MAX},
	{"if-changed", NULL, false,
	 "Back up only if the running node has a new transaction, result or "
	 "register act, or if the settings have changed. The default of --keep "
	 "is then that of the last run without this option, if it used this "
	 "directory; otherwise the number of backups there, and at least 14"},
	BACKUP_KEY_OPTIONS,
	{"config", "FILE", false,
	 "Configuration file of the node (default: config.yaml in the data "
	 "directory)"},
	OPTIONS_END};

const struct cli_command COMMAND_BACKUP_ROTATE = {
	.words = "backup rotate",
	.group = CLI_GROUP_DATA,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "DIRECTORY",
	.doc = "Write a dated backup, and delete the oldest backups",
	.details = "Works like \"backup create\", and names the file after the "
		   "network, the time in UTC, the node, and the height and "
		   "digest of its last block. Once the new backup is "
		   "verified, it deletes this network's other backups of the "
		   "same day, and those beyond --keep. Days without a backup "
		   "do not count. The last backup that includes the keys, and "
		   "files with other names, are never deleted. "
		   "Backups with a future day get the suffix .misdated. While "
		   "block time is ahead of the clock, all earlier backups are "
		   "kept. It "
		   "then runs the command in the setting backup_copy, and "
		   "exits with 1 if that fails. With --if-changed, it repeats "
		   "a failed copy, and pauses so that backups take at most a "
		   "tenth of the time.",
	.options = ROTATE_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.output = BACKUP_OUTPUT,
	.run = cmd_BACKUP_ROTATE,
};

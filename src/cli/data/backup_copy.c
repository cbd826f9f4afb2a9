#include "cli/data/backup_copy.h"

#include "backup/check_file.h"
#include "backup/later.h"
#include "backup/rotated.h"
#include "backup/shell.h"
#include "base/clock.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/data/backup_state.h"
#include "cli/data/block_digest.h"
#include "cli/server/site.h"
#include "cli/setup/data_dir.h"
#include "storage/signlog.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

/* A copy that hangs delays the next backup, so its time is limited. */
#define BYTES_PER_MS 100u

struct outcome {
	struct err_text *failure;
	json_t *list; /* NULL: the output is not needed */
};

static void on_end(void *context, const struct subprocess_end *end)
{
	const struct outcome *outcome = context;

	if (!backup_shell_result(end, outcome->failure) && outcome->list)
		backup_shell_parse_list(outcome->list, end);
}

static enum err run(const struct cli *cli, const char *command,
		    const char *path, const char *obsolete, json_t *list,
		    struct err_text *text)
{
	struct backup_shell shell = {command, cli->data_dir, path, obsolete};
	struct subprocess *child = NULL;
	struct ev_loop *loop;
	struct outcome outcome = {text, list};
	struct stat st = {0};
	enum err e = site_become_owner(cli->data_dir, text);

	if (e)
		return e;
	if (path[0] && stat(path, &st) != 0)
		return file_fail(text, errno, "read", path);
	shell.timeout_ms = cli->timeout_given ? cli->timeout_ms
					      : BACKUP_LIST_TIMEOUT_MS +
							(uint64_t)st.st_size /
								BYTES_PER_MS;
	text->text[0] = '\0';
	loop = ev_default_loop(EVFLAG_AUTO);
	e = backup_shell_start(&child, loop, &shell, on_end, &outcome, text);
	while (child)
		ev_run(loop, EVRUN_ONCE);
	ev_loop_destroy(loop);
	return !e && text->text[0] ? ERR_CHECK_FAILED : e;
}

enum err backup_copy_list(const struct cli *cli, const struct config *config,
			  json_t **out, struct err_text *text)
{
	*out = json_object();
	return run(cli, config->backup_list, "", "", *out, text);
}

static bool is_own(const json_t *state, const char *name)
{
	const char *key;
	json_t *copy;

	json_object_foreach (json_object_get(state, "copies"), key, copy) {
		if (json_is_string(copy) &&
		    strcmp(json_string_value(copy), name) == 0)
			return true;
	}
	return strcmp(name, basename(json_get_text(state, "file"))) == 0;
}

/* Several nodes may share the storage. */
static bool are_of_different_nodes(const char *a, const char *b)
{
	struct backup_name first, second;

	return backup_name_parse(&first, a) && backup_name_parse(&second, b) &&
	       first.node[0] && second.node[0] &&
	       strcmp(first.node, second.node) != 0;
}

/* A name begins with the network, and sorts by time. A name in the future comes
 * from a wrong clock. */
static bool is_unexpected(const json_t *copies, const char *name)
{
	const char *known = json_get_text(copies, "known");
	const char *unlisted = json_get_text(copies, "unlisted");
	const time_t now = (time_t)(clock_wall_ms() / 1000);
	const size_t network = strcspn(known, "-");
	char stamp[32] = "";
	struct tm parts;

	strftime(stamp, sizeof(stamp), "-%F-%H%M%S", gmtime_r(&now, &parts));
	return known[0] && strncmp(name, known, network) == 0 &&
	       strcmp(name, known) > 0 &&
	       !are_of_different_nodes(name, known) &&
	       (!unlisted[0] || strcmp(name, unlisted) < 0) &&
	       strncmp(name + network, stamp, strlen(stamp)) <= 0;
}

/* Records of earlier releases name such a copy in `later`. */
static bool is_unknown(const json_t *state, const char *name)
{
	const json_t *copies = json_object_get(state, "copies");

	return strcmp(name, json_get_text(copies, "later")) == 0 ||
	       (is_unexpected(copies, name) && !is_own(state, name));
}

const char *backup_copy_find_unknown(const json_t *state, json_t *list)
{
	const char *found = NULL, *name;
	json_t *size;

	json_object_foreach (list, name, size) {
		if (is_unknown(state, name) &&
		    (!found || strcmp(name, found) > 0))
			found = name;
	}
	return found;
}

/* The caller owns the result. */
static json_t *select_unknown(const json_t *state, json_t *list)
{
	json_t *unknown = json_object(), *entry;
	const char *name;

	json_object_foreach (list, name, entry) {
		if (is_unknown(state, name))
			json_object_set(unknown, name, entry);
	}
	return unknown;
}

/* The ledger of the backup that is about to be uploaded. */
struct upload {
	struct cli *cli;
	uint64_t height;
	bool compares_blocks;
	struct signlog_identity own;
	json_t *record; /* owned; see backup/check_file.h */
};

/* A stopped node cannot update the record after a restore, so the blocks are
 * compared. Without the block, the record stays as it is. */
static bool lacks_block(const void *upload, const char *file,
			const struct backup_name *name)
{
	const struct upload *u = upload;
	struct err_text text;
	struct hash digest;

	if (name->height > u->height || !name->block[0])
		return name->height > u->height;
	if (!u->compares_blocks ||
	    block_digest_read(&digest, u->cli, name->height, &text))
		return json_object_get(json_object_get(u->record, "later"),
				       file) != NULL;
	return !backup_id_matches(name->block, digest.b);
}

/* The comparison of blocks locks the directory of a stopped node, which the
 * frequent timer must not do. */
static struct backup_comparison open_upload(struct upload *u, struct cli *cli,
					    const json_t *state,
					    bool is_running)
{
	struct backup_name name;
	struct err_text text;

	*u = (struct upload){.cli = cli,
			     .compares_blocks =
				     is_running || !cli_flag(cli, "if-changed"),
			     .record = backup_check_file_load(cli->data_dir)};
	if (backup_name_parse(&name, json_get_text(state, "file")))
		u->height = name.height;
	if (data_dir_identity(cli, &u->own, &text))
		cli_note(cli, "warning: cannot check for later backups: %s",
			 text.text);
	return (struct backup_comparison){.genesis = &u->own.genesis,
					  .node = &u->own.key,
					  .lacks_block = lacks_block,
					  .context = u};
}

/* The node may be stopped, or unable to list the copies. */
static void record_later(struct cli *cli, const json_t *state, json_t *list)
{
	struct upload u;
	const struct backup_comparison with =
		open_upload(&u, cli, state, false);
	const json_t *later = json_object_get(u.record, "later");
	const size_t count = json_object_size(later);
	json_auto_t *unknown = select_unknown(state, list);
	struct err_text text;

	backup_later_add(u.record, unknown, &with);
	if (json_object_size(later) > count &&
	    backup_check_file_save(u.record, cli->data_dir, &text))
		cli_note(cli, "warning: %s", text.text);
	json_decref(u.record);
}

/* The next upload must not hide an unknown copy, so `known` never passes it. A
 * failed upload may leave a copy, so its name becomes known beforehand. */
static void check_destination(struct cli *cli, const struct config *config,
			      json_t *state)
{
	json_t *copies = json_object_get(state, "copies");
	const char *name = basename(json_get_text(state, "file"));
	const char *unknown = NULL;
	json_auto_t *list = NULL;
	struct err_text text;
	enum err e = ERR_OK;

	if (config->backup_list[0] && json_get_text(copies, "known")[0])
		e = backup_copy_list(cli, config, &list, &text);
	unknown = backup_copy_find_unknown(state, list);
	if (unknown)
		record_later(cli, state, list);
	if (!e && (!unknown || strcmp(unknown, name) > 0)) {
		json_put(copies, "known", json_cstring(name));
		json_object_del(copies, "unlisted");
	} else if (!json_object_get(copies, "unlisted")) {
		json_put(copies, "unlisted", json_cstring(name));
	}
	if (config->backup_list[0] &&
	    backup_state_save(state, cli->data_dir, &text))
		cli_note(cli, "warning: %s", text.text);
}

/* An outdated ledger would become the newest copy, which an operator restores.
 * The record cannot stop the copies of a node that signs, because a name may
 * come from a second server. A running node without doubt may not have listed
 * the copies yet, so only unknown copies above its height count for it. After a
 * restore, even those may belong to a history that a rollback has abandoned. */
static enum err check_not_outdated(struct cli *cli, const json_t *state,
				   bool is_restored, struct err_text *text)
{
	json_auto_t *status = rules_lookup(cli, "node.status", NULL);

	if (json_get_flag(status, "signing"))
		return ERR_OK;

	json_auto_t *recovery =
		status ? rules_lookup(cli, "validator.recovery", NULL) : NULL;
	const char *evidence = json_get_text(recovery, "evidence");
	const bool has_no_doubt = strcmp(evidence, "none") == 0;

	admin_client_close(&cli->client);
	if (has_no_doubt && is_restored)
		return ERR_OK;

	struct upload u;
	struct backup_comparison with =
		open_upload(&u, cli, state, status != NULL);
	json_auto_t *record = u.record;
	struct backup_name name;

	if (has_no_doubt) {
		with.height = u.height;
		json_put(record, "later",
			 select_unknown(state,
					json_object_get(record, "later")));
	}

	const char *later = backup_later_find(&name, record, &with);

	if (!later && strcmp(evidence, "later-backup") != 0)
		return ERR_OK;
	return err_set(
		text, ERR_CHECK_FAILED,
		"the ledger is older than %s, so it was not uploaded; ballots "
		"may be lost; see \"After a provider's snapshot\" in "
		"operations/site.md",
		later ? later : "one of its backups");
}

/* A restore writes genesis.json again, but may leave the record in place. After
 * a restore of the wrong file, that record still names the right one. */
static enum err enter_series(struct cli *cli, json_t *state, uint64_t series_ms,
			     struct err_text *text)
{
	enum err e;

	if (json_get_number(json_object_get(state, "copies"), "series_ms") ==
	    series_ms)
		return ERR_OK;
	e = check_not_outdated(cli, state, true, text);
	if (!e)
		json_put(state, "copies",
			 json_pack("{s:o}", "series_ms", json_u64(series_ms)));
	return e;
}

/* Records of older releases do not name the last copy with keys. The last
 * local backup with keys is never deleted, so its name identifies that copy. */
static bool has_last_keys(const json_t *state, const char *name)
{
	const char *last =
		json_get_text(json_object_get(state, "copies"), "with_keys");

	return last[0] ? strcmp(name, last) == 0
		       : name[0] && backup_has_keys(json_get_text(state, "dir"),
						    name);
}

/* Names never repeat, and only a recorded copy becomes obsolete. A snapshot of
 * the whole machine has no record of later copies, so it cannot remove them. */
enum err backup_copy_run(struct cli *cli, const struct config *config,
			 json_t *state, uint64_t series_ms,
			 struct err_text *text)
{
	enum err e = enter_series(
		cli, state, series_ms ? series_ms : clock_wall_ms(), text);

	if (e)
		return e;

	const time_t now = (time_t)(clock_wall_ms() / 1000);
	const char *path = json_get_text(state, "file");
	json_t *copies = json_object_get(state, "copies");
	const bool with_keys =
		backup_has_keys(json_get_text(state, "dir"), basename(path));
	struct tm parts;
	char day[4];

	strftime(day, sizeof(day), "%d", gmtime_r(&now, &parts));
	check_destination(cli, config, state);

	/* A copy without keys cannot replace the last copy with keys. */
	const bool uses_spare =
		!with_keys && has_last_keys(state, json_get_text(copies, day));
	const char *slot = uses_spare ? "spare" : day;

	e = check_not_outdated(cli, state, false, text);
	if (!e)
		e = run(cli, config->backup_copy, path,
			json_get_text(copies, slot), NULL, text);
	if (e)
		return e;
	json_object_set_new(copies, slot, json_cstring(basename(path)));
	if (with_keys)
		json_put(copies, "with_keys", json_cstring(basename(path)));
	return ERR_OK;
}

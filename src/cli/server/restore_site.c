/* The first step of `setup --restore`: the data directory of a lost server. */
#include "cli/server/server.h"

#include "backup/rotated.h"
#include "backup/secrets.h"
#include "backup/unpack.h"
#include "base/arena.h"
#include "cli/data/backup_state.h"
#include "cli/data/block_digest.h"
#include "cli/data/restore.h"
#include "cli/server/standby.h"
#include "cli/setup/data_dir.h"
#include "cli/setup/setup.h"
#include "cli/validator/key_recall.h"
#include "config/config_file.h"
#include "crypto/key_file.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct sources {
	struct checked_backup *site;   /* --restore */
	struct checked_backup *ledger; /* --ledger; may be NULL */
};

/* A file among the secrets of an unlocked backup, or nothing. */
static struct bytes secret_file(const struct checked_backup *b,
				const char *name)
{
	struct bytes path, content;
	struct reader r;

	reader_init(&r, b->secrets.data, b->secrets.size);
	while (backup_record_read(&r, &path, &content)) {
		if (path.size == strlen(name) &&
		    memcmp(path.data, name, path.size) == 0)
			return content;
	}
	return cli_bytes("");
}

/* The key of the site's validator opens an observer's backup too. */
static enum err open_ledger(struct cli *cli, struct sources *in,
			    struct err_text *text)
{
	const struct bytes file = secret_file(in->site, "keys/node.key");
	struct key_file stored;
	struct secret_key *key =
		!key_file_decode(&stored, file.data, file.size) &&
				stored.form == KEY_FORM_CLEAR
			? secret_key_from_seed(stored.seed)
			: NULL;
	const struct backup_known known = {
		.recipient = key, .passphrase = in->site->access.passphrase};
	const enum err e = checked_backup_open(
		&in->ledger, cli, cli_option(cli, "ledger"), &known, text);

	secret_wipe(&stored, sizeof(stored));
	secret_key_free(&key);
	return e;
}

/* Reads only the start of the file, so that no secret is requested in vain. */
static enum err check_sources(const struct cli *cli, struct err_text *text)
{
	return backup_lacks_keys(cli_option(cli, "restore"))
		       ? err_set(text, ERR_USAGE,
				 "--restore needs a backup of the site with "
				 "its "
				 "keys, but this file has none; pass an "
				 "earlier backup "
				 "with keys as --restore, and this file as "
				 "--ledger")
		       : ERR_OK;
}

static enum err open_sources(struct cli *cli, struct sources *in,
			     struct err_text *text)
{
	const char *ledger = cli_option(cli, "ledger");
	enum err e = check_sources(cli, text);

	if (!e)
		e = checked_backup_open(&in->site, cli,
					cli_option(cli, "restore"), NULL, text);
	if (!e)
		e = checked_backup_unlock(in->site, cli, text);
	if (e == ERR_KEY_PASSPHRASE && !(in->site && in->site->access.is_code))
		return err_set(text, e,
			       "the passphrase does not open this backup");
	if (!e && ledger)
		e = open_ledger(cli, in, text);
	if (!e && ledger &&
	    !hash_equal(&in->site->file->about.genesis,
			&in->ledger->file->about.genesis))
		return err_set(
			text, ERR_DATA_OTHER_NETWORK,
			"--ledger and --restore belong to different networks");
	return e;
}

/* --- Settings --- */

/* The complete configuration in an unlocked backup. */
static struct bytes config_of(const struct checked_backup *b)
{
	return secret_file(b, BACKUP_CONFIG_NAME);
}

/* A real site may accept localhost too, but that is not its name. */
static bool has_same_name(const struct server *s,
			  const struct checked_backup *b)
{
	const struct bytes file = config_of(b);
	char *yaml = memcpy(mem_alloc(file.size + 1), file.data, file.size);
	struct config_set *set = config_new();
	const struct config *c = config_get(set);
	struct err_text unused;
	const bool has =
		!config_load_text(set, BACKUP_CONFIG_NAME, yaml, &unused) &&
		site_serves(c, s->domain.name) &&
		(!s->domain.is_trial ||
		 strlen(c->http.hosts) == strlen(s->domain.name));

	config_free(&set);
	free(yaml);
	return has;
}

static bool has_no_settings(const char *dir)
{
	char path[FILE_PATH_BYTES];

	return !file_path(path, dir, BACKUP_CONFIG_NAME) &&
	       (!file_is_there(dir, BACKUP_CONFIG_NAME) ||
		config_file_is_blank(path));
}

static enum err write_settings(const char *dir, struct bytes yaml,
			       struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	const enum err e = file_path(path, dir, BACKUP_CONFIG_NAME);

	return e ? e : config_file_replace(path, yaml, text);
}

bool server_lacks_config(const struct server *s)
{
	const char *dir = s->cli->data_dir;
	char url[SITE_URL_BYTES];

	site_url(url, dir);
	return has_no_settings(dir) &&
	       (site_url_has_host(url, s->domain.name) ||
		(s->domain.is_trial && standby_is_drill(dir)));
}

static enum err recover_settings(struct server *s,
				 const struct checked_backup *b,
				 struct err_text *text)
{
	const char *dir = s->cli->data_dir;
	enum err e;

	if (!has_no_settings(dir) || !has_same_name(s, b))
		return ERR_OK;
	e = write_settings(dir, config_of(b), text);
	s->is_restored = !e;
	if (!e)
		add_finding_warning(s->steps, "config",
				    "config.yaml had no settings, and now has "
				    "those of the backup of %s",
				    show_time(b->file->about.made_ms));
	return e;
}

/* Without a usable backup, server_write() writes new settings. */
static enum err recover_from_last_backup(struct server *s,
					 struct err_text *text)
{
	const char *dir = s->cli->data_dir;
	json_auto_t *state = site_read_record(dir, BACKUP_STATE_FILE);
	struct passphrase *passphrase = NULL;
	struct checked_backup *b = NULL;
	struct err_text unused;
	enum err e = ERR_OK;

	if (!backup_stored_passphrase(&passphrase, s->cli, &unused) &&
	    !checked_backup_open(
		    &b, s->cli, json_get_text(state, "file"),
		    &(struct backup_known){.passphrase = passphrase},
		    &unused) &&
	    !checked_backup_unlock(b, s->cli, &unused))
		e = recover_settings(s, b, text);
	checked_backup_close(&b);
	passphrase_free(&passphrase);
	return e;
}

/* --- The ledger --- */

static struct checked_backup *higher_ledger(const struct sources *in)
{
	return in->ledger && in->ledger->file->about.height >
				       in->site->file->about.height
		       ? in->ledger
		       : in->site;
}

/* Heights prove nothing, because a site that was restored from an earlier file
 * makes other blocks. */
static enum err check_has_blocks(struct server *s, const struct sources *in,
				 struct err_text *text)
{
	struct checked_backup *b = higher_ledger(in);
	const uint64_t height = b->file->about.height;
	struct hash digest;
	enum err e;

	if (height == 0)
		return ERR_OK;
	e = checked_backup_prove(b, s->cli, HISTORY_STATE, text);
	if (e)
		return e;
	e = block_digest_read(&digest, s->cli, height, text);
	if (!e && hash_equal(&digest, &b->history.end.digest))
		return ERR_OK;
	/* The file is then wanted for its settings. */
	if (e == ERR_PRUNED && server_lacks_config(s))
		return ERR_OK;
	if (e == ERR_PRUNED)
		return err_set(text, ERR_CHECK_FAILED,
			       "the data directory has pruned block %" PRIu64
			       ", so it cannot be compared with the backup; to "
			       "keep its ledger, omit --restore and --ledger; "
			       "to replace it and lose its later blocks, see "
			       "\"Repeat a restore\" in operations/site.md",
			       height);
	if (e && e != ERR_NOT_FOUND)
		return e;
	if (b == in->ledger)
		return err_set(
			text, ERR_CHECK_FAILED,
			"the data directory lacks block %" PRIu64
			" of --ledger; follow \"Roll back the network\" "
			"in operations/recovery.md with that file, which "
			"loses everything since the restore",
			height);
	return err_set(text, ERR_CHECK_FAILED,
		       "the data directory lacks the backup's block %" PRIu64
		       "; to replace its ledger, stop the node, and run "
		       "`restore FILE --replace --without-keys` and `key "
		       "recover-sign-log --replace`; see \"Repeat a restore\" "
		       "in operations/site.md",
		       height);
}

static enum err keep_network(struct server *s, const struct sources *in,
			     struct err_text *text)
{
	struct hash genesis;
	enum err e = data_dir_genesis(s->cli, &genesis, text);

	if (e)
		return e;
	if (!hash_equal(&genesis, &in->site->file->about.genesis))
		return err_set(text, ERR_DATA_OTHER_NETWORK,
			       "%.150s already has another network",
			       s->cli->data_dir);
	/* The node would start from the genesis, and back that up. */
	if (!file_is_there(s->cli->data_dir, "db/CURRENT"))
		return err_set(
			text, ERR_FILE_EXISTS,
			"%.100s has this network, but no database; see \"Roll "
			"back the network\" in operations/recovery.md",
			s->cli->data_dir);
	e = check_has_blocks(s, in, text);
	if (e)
		return e;
	e = recover_settings(s, in->site, text);
	add_finding_warning(s->steps, "restore",
			    "nothing%s was restored, because the data "
			    "directory already has this network",
			    s->is_restored ? " else" : "");
	return e;
}

static void list_affected(struct server *s, const struct affected_votes *votes)
{
	for (uint32_t i = 0; i < votes->count && i < AFFECTED_LISTED_MAX; i++) {
		const struct affected_vote *vote = &votes->list[i];
		const char *effect =
			votes->is_recorded
				? "gets a full period again"
				: "may have lost ballots, and gets no new "
				  "period before protocol version 11";

		add_finding_warning(
			s->steps, "vote", "#%u %s: %s", vote->number,
			vote->is_hidden ? "must be repeated if its key is lost"
					: effect,
			vote->title);
	}
	if (votes->count > AFFECTED_LISTED_MAX)
		add_finding_warning(s->steps, "vote",
				    "%u more votes are affected",
				    votes->count - AFFECTED_LISTED_MAX);
}

/* The marker comes first, so that no crash leaves a copy without it. A drill's
 * blank configuration keeps out the backup's peers, chains and alerts. */
static enum err begin_standby(const struct server *s,
			      const struct checked_backup *b, bool is_drill,
			      struct err_text *text)
{
	const char *dir = s->cli->data_dir;
	enum err e = setup_folder(dir, text);

	if (!e)
		e = standby_begin(dir,
				  has_same_name(s, b) ? s->domain.name : "",
				  is_drill, text);
	return e || !is_drill
		       ? e
		       : write_settings(dir, cli_bytes("# A restore drill.\n"),
					text);
}

/* A drill has the node's key, so it must never reach another node. */
static enum err isolate_drill(const char *dir,
			      const struct restore_order *order,
			      struct err_text *text)
{
	enum err e =
		file_remove_tree(dir, backup_file_name(BACKUP_PEERS), text);

	if (e || public_key_equal(&order->ledger->history.affected.validator,
				  &order->node->file->about.node))
		return e;
	e = file_remove_tree(dir, "keys/node.key", text);
	return e ? e
		 : err_set(text, ERR_USAGE,
			   "a drill needs the backup of a network's only "
			   "validator; delete %.100s, and use restore "
			   "--rehearse",
			   dir);
}

static bool has_other_node(const char *dir)
{
	return !standby_is_drill(dir) &&
	       (file_is_there(dir, BACKUP_CONFIG_NAME) ||
		file_is_there(dir, "keys/node.key"));
}

/* An operator's own settings for localhost make an ordinary restore. */
static bool wants_drill(const struct server *s, const struct checked_backup *b)
{
	return s->domain.is_trial && !has_same_name(s, b) &&
	       has_no_settings(s->cli->data_dir);
}

static enum err install(struct server *s, const struct sources *in,
			struct err_text *text)
{
	const bool is_drill = wants_drill(s, in->site);
	bool lacks_logo = false;
	struct restore_order order = {in->site, higher_ledger(in), &lacks_logo};
	char log[FILE_PATH_BYTES];
	enum err e;

	if (is_drill && has_other_node(s->cli->data_dir))
		return err_set(text, ERR_FILE_EXISTS,
			       "a drill needs a new directory; specify it with "
			       "--data-dir");
	if (!is_drill &&
	    !cli_confirm(s->cli, "Is the old server permanently stopped, and "
				 "was it the only validator of its network? A "
				 "wrong \"y\" can start a second history."))
		return err_set(text, ERR_USAGE,
			       "if the old server is permanently stopped and "
			       "was the only validator, confirm with --yes; "
			       "with further validators, use join");
	e = begin_standby(s, in->site, is_drill, text);
	if (!e)
		e = restore_run(s->cli, &order, text);
	s->is_restored = !e;
	if (!e && is_drill)
		e = isolate_drill(s->cli->data_dir, &order, text);
	if (e)
		return e;
	backup_state_resume(s->cli, &order.ledger->history.end, true);
	add_finding_warning(s->steps, "restore",
			    "restored up to block %" PRIu64
			    " from the %s backup of %s; later ballots are "
			    "lost, and the site asks members to vote again",
			    order.ledger->file->about.height,
			    public_key_equal(&order.ledger->file->about.node,
					     &in->site->file->about.node)
				    ? "site's"
				    : "observer's",
			    show_time(order.ledger->file->about.made_ms));
	if (lacks_logo)
		add_finding_warning(
			s->steps, "logo",
			"the backup lacks the logo; set site.logo again");
	list_affected(s, &order.ledger->history.affected);
	return file_is_there(s->cli->data_dir, "keys/sign.log")
		       ? ERR_OK
		       : key_recall_begin_log(s->cli, log, true, text);
}

/* A drill gets its sign log only after it has been isolated. */
static bool is_incomplete_drill(const char *dir)
{
	return standby_is_drill(dir) && file_is_there(dir, "genesis.json") &&
	       !file_is_there(dir, "keys/sign.log");
}

enum err server_restore(struct server *s, struct err_text *text)
{
	const char *dir = s->cli->data_dir;
	struct sources in = {NULL};
	enum err e;

	if (is_incomplete_drill(dir))
		return err_set(text, ERR_FILE_EXISTS,
			       "%.150s has an incomplete drill; delete it, and "
			       "begin again",
			       dir);
	if (!cli_option(s->cli, "restore") && cli_option(s->cli, "ledger"))
		return err_set(text, ERR_USAGE, "--ledger needs --restore");
	if (!cli_option(s->cli, "restore"))
		return server_lacks_config(s)
			       ? recover_from_last_backup(s, text)
			       : ERR_OK;
	e = open_sources(s->cli, &in, text);
	if (!e)
		e = file_is_there(dir, "genesis.json") &&
				    !backup_check_restored(dir, NULL)
			    ? keep_network(s, &in, text)
			    : install(s, &in, text);
	if (!e)
		e = backup_store_passphrase(dir, in.site->access.passphrase,
					    text);
	checked_backup_close(&in.site);
	checked_backup_close(&in.ledger);
	return e;
}

/* The first step of `setup --restore`: the data directory of a lost server. */
#include "cli/server/server.h"

#include "backup/secrets.h"
#include "backup/unpack.h"
#include "cli/core/input.h"
#include "cli/data/backup_state.h"
#include "cli/data/restore.h"
#include "cli/setup/data_dir.h"
#include "cli/validator/key_recall.h"

#include <inttypes.h>

struct sources {
	struct checked_backup *site, *observer; /* `observer` may be NULL */
	struct passphrase *passphrase;
};

static enum err open_sources(struct cli *cli, struct sources *in,
			     struct err_text *text)
{
	const char *ledger = cli_option(cli, "ledger");
	enum err e = checked_backup_open(&in->site, cli,
					 cli_option(cli, "restore"), -1, text);

	if (!e && in->site->file->parts[BACKUP_SECRETS].size == 0)
		return err_set(text, ERR_USAGE,
			       "--restore needs a backup of the site with its "
			       "keys; pass an observer's backup as --ledger");
	if (!e && ledger)
		e = checked_backup_open(&in->observer, cli, ledger, -1, text);
	if (!e && ledger &&
	    !hash_equal(&in->site->file->about.genesis,
			&in->observer->file->about.genesis))
		return err_set(
			text, ERR_DATA_OTHER_NETWORK,
			"--ledger and --restore belong to different networks");
	if (!e)
		e = input_passphrase(cli, &in->passphrase,
				     "Passphrase of the backup: ", false, text);
	if (!e)
		e = backup_secrets_open(&in->site->secrets, in->site->file,
					in->passphrase, text);
	return e == ERR_KEY_PASSPHRASE
		       ? err_set(text, e,
				 "the passphrase does not open this backup")
		       : e;
}

static enum err keep_network(struct server *s, const struct sources *in,
			     struct err_text *text)
{
	struct hash genesis;
	const enum err e = data_dir_genesis(s->cli, &genesis, text);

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
	add_finding_warning(s->steps, "restore",
			    "nothing was restored, because the data directory "
			    "already has this network");
	if (in->observer)
		add_finding_warning(
			s->steps, "restore",
			"if the first restore lacked --ledger, follow \"Roll "
			"back the network\" in operations/recovery.md with "
			"that file; this loses everything since the restore");
	return ERR_OK;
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

static enum err install(struct server *s, const struct sources *in,
			struct err_text *text)
{
	bool lacks_logo = false;
	struct restore_order order = {in->site, in->site, &lacks_logo};
	char log[FILE_PATH_BYTES];
	enum err e;

	if (in->observer &&
	    in->observer->file->about.height > in->site->file->about.height)
		order.ledger = in->observer;
	if (!cli_confirm(s->cli, "Is the old server permanently stopped, and "
				 "was it the only validator of its network? A "
				 "wrong \"y\" can start a second history."))
		return err_set(text, ERR_USAGE,
			       "if the old server is permanently stopped and "
			       "was the only validator, confirm with --yes; "
			       "with further validators, use join");
	e = restore_run(s->cli, &order, text);
	if (e)
		return e;
	s->is_restored = true;
	backup_state_resume(s->cli, &order.ledger->history.end, true);
	add_finding_warning(s->steps, "restore",
			    "restored up to block %" PRIu64
			    " from the %s backup of %s; later ballots are "
			    "lost, and the site asks members to vote again",
			    order.ledger->file->about.height,
			    order.ledger == in->site ? "site's" : "observer's",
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

static enum err store_passphrase(const char *dir,
				 const struct passphrase *passphrase,
				 struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	size_t size;
	const char *bytes = passphrase_bytes(passphrase, &size);
	const enum err e = file_path(path, dir, SERVER_PASSPHRASE_FILE);

	return e || file_is_there(dir, SERVER_PASSPHRASE_FILE)
		       ? e
		       : file_create(path, bytes, size, 0600, text);
}

enum err server_restore(struct server *s, struct err_text *text)
{
	const char *dir = s->cli->data_dir;
	struct sources in = {NULL};
	enum err e;

	if (!cli_option(s->cli, "restore"))
		return cli_option(s->cli, "ledger")
			       ? err_set(text, ERR_USAGE,
					 "--ledger needs --restore")
			       : ERR_OK;
	e = open_sources(s->cli, &in, text);
	if (!e)
		e = file_is_there(dir, "genesis.json") &&
				    !backup_check_restored(dir, NULL)
			    ? keep_network(s, &in, text)
			    : install(s, &in, text);
	if (!e)
		e = store_passphrase(dir, in.passphrase, text);
	checked_backup_close(&in.site);
	checked_backup_close(&in.observer);
	passphrase_free(&in.passphrase);
	return e;
}

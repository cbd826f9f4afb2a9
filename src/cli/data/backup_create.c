/* The `backup create` command. This process writes the file and reads the keys,
 * so both happen with the permissions of the calling user, not those of the
 * node. */
#include "cli/data/backup_create.h"

#include "backup/name.h"
#include "backup/output.h"
#include "backup/redact.h"
#include "backup/secrets.h"
#include "backup/source.h"
#include "base/clock.h"
#include "base/owner.h"
#include "cli/core/input.h"
#include "cli/core/local_node.h"
#include "cli/core/options.h"
#include "cli/data/backup_recipients.h"
#include "cli/data/backup_state.h"
#include "cli/data/backup_stream.h"
#include "cli/data/backup_verify.h"
#include "cli/data/db_check.h"
#include "cli/validator/key_token.h"
#include "cli/validator/seeds.h"
#include "config/privacy.h"
#include "crypto/keystore.h"
#include "storage/backupmark.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

/* Lower the priority as much as the node does for its background jobs. */
#define NICER 10

struct creating {
	struct backup_output output;
	struct cli *cli;
	struct progress progress;
	struct passphrase *passphrase; /* may be NULL */
	bool has_keys, is_encrypted;
	struct bytes files, secrets; /* before and after their encryption */
	struct backup_cipher cipher;
	unsigned other_recipients;
	struct err_text lost_keys; /* why the keys were dropped */
	struct err_text omitted;   /* files that the secrets lack */
	struct key_info key;	   /* the data directory's */
	struct backup_about given; /* only the fields that come from --config */
	/* `stream` for a running node; otherwise `stopped` and `source`. */
	struct backup_stream *stream;
	struct stopped_node *stopped;
	struct backup_source *source;
	struct checked_backup *checked;
	struct admin_error refusal;	    /* the node's */
	char rotated_path[FILE_PATH_BYTES]; /* empty for `backup create` */
};

static enum err read_node_key(struct creating *c, struct err_text *text)
{
	char keys[FILE_PATH_BYTES];
	struct key_info info;
	enum err e = file_path(keys, c->cli->data_dir, "keys");

	if (!e)
		e = keystore_info(&info, keys, "node", text);
	if (!e)
		c->key = info;
	return e;
}

/* Unless the keys are required, a problem with them must not cost the backup of
 * the ledger. */
static enum err drop_keys(struct creating *c, enum err e,
			  const struct err_text *why)
{
	if (cli_flag(c->cli, "with-keys"))
		return e;
	if (c->has_keys)
		snprintf(c->lost_keys.text, sizeof(c->lost_keys.text), "%s",
			 why->text[0] ? why->text : error_info(e)->sentence);
	c->has_keys = false;
	backup_secrets_forget(&c->files);
	return ERR_OK;
}

static enum err enter_passphrase(struct creating *c, struct err_text *text)
{
	const enum err e =
		input_passphrase(c->cli, &c->passphrase,
				 "Passphrase for the backup: ", true, text);

	return e == ERR_KEY_NO_PASSPHRASE
		       ? err_set(text, e,
				 "keys in a backup are always encrypted; at a "
				 "terminal, enter the same passphrase twice, "
				 "or use --without-keys")
		       : e;
}

static enum err find_passphrase(struct creating *c, bool may_ask,
				struct err_text *text)
{
	const struct cli *cli = c->cli;

	if (backup_passphrase_is_given(cli))
		return enter_passphrase(c, text);
	if (!cli_names_socket_alone(cli) &&
	    file_is_there(cli->data_dir, BACKUP_PASSPHRASE_FILE)) {
		const enum err e =
			backup_stored_passphrase(&c->passphrase, cli, text);

		if (e)
			return drop_keys(c, e, text);
		cli_note(cli,
			 "using the passphrase in %s/" BACKUP_PASSPHRASE_FILE
			 "; keep a copy on another machine",
			 cli->data_dir);
		return input_check_new_passphrase(cli, &c->passphrase, text)
			       ? drop_keys(c, ERR_KEY_NO_PASSPHRASE, text)
			       : ERR_OK;
	}
	return may_ask ? enter_passphrase(c, text) : ERR_OK;
}

static enum err gather(struct creating *c, struct err_text *text)
{
	const char *dir = c->cli->data_dir,
		   *config = cli_option(c->cli, "config");
	char usual[FILE_PATH_BYTES];
	enum err e = file_path(usual, dir, BACKUP_CONFIG_NAME);

	if (!e)
		e = backup_secrets_gather(&c->files, dir,
					  config ? config : usual, &c->omitted,
					  text);
	return e ? drop_keys(c, e, text) : ERR_OK;
}

/* Runs before the node is asked for its data, because it may wait for the
 * user. */
static enum err plan_keys(struct creating *c, struct err_text *text)
{
	const struct cli *cli = c->cli;
	const bool is_required = cli_flag(cli, "with-keys");
	struct err_text why = {""};
	enum err unreadable = read_node_key(c, &why);

	if (unreadable == ERR_KEY_UNKNOWN)
		unreadable = err_set(&why, ERR_NOT_FOUND,
				     "%.150s has no keys/node.key; specify the "
				     "node's data directory with --data-dir",
				     cli->data_dir);
	if (unreadable && is_required)
		return err_set(text, unreadable, "%s", why.text);
	c->has_keys = !cli_flag(cli, "without-keys");

	const bool may_ask =
		is_required ||
		(c->has_keys && !unreadable && !cli_names_socket_alone(cli) &&
		 isatty(STDIN_FILENO) && isatty(STDERR_FILENO));
	const enum err e = find_passphrase(c, may_ask, text);

	c->has_keys = c->has_keys && c->passphrase;
	if (e || !c->has_keys)
		return e;
	return unreadable ? drop_keys(c, unreadable, &why) : gather(c, text);
}

static enum err seal_secrets(struct creating *c,
			     const struct backup_about *about,
			     struct err_text *text)
{
	enum err e = ERR_OK;

	if (c->has_keys && !public_key_equal(&c->key.public_key, &about->node))
		e = drop_keys(c,
			      err_set(text, ERR_USAGE,
				      "the keys in %.150s do not belong to the "
				      "running node; specify its data "
				      "directory with --data-dir",
				      c->cli->data_dir),
			      text);
	if (e || !c->passphrase || !(c->has_keys || c->is_encrypted))
		return e;
	e = backup_secrets_seal(&c->secrets,
				c->is_encrypted ? &c->cipher.key : NULL,
				c->files, c->passphrase);
	if (!e)
		return ERR_OK;
	passphrase_free(&c->passphrase);
	c->secrets.size = 0;
	return drop_keys(
		c, err_set(text, e, "a passphrase needs 256 MiB of memory"),
		text);
}

static void note_omitted_mail(const struct creating *c)
{
	if (c->omitted.text[0])
		cli_note(c->cli,
			 "warning: the backup omits %s; it takes only readable "
			 "regular files, up to 16 MiB in total",
			 c->omitted.text);
	else if (!c->has_keys && file_is_there(c->cli->data_dir, BACKUP_MAIL))
		cli_note(c->cli,
			 "warning: the backup omits the directory mail, "
			 "because it contains secrets; a backup with keys "
			 "includes it");
}

static enum err open_stopped(struct creating *c, struct err_text *text)
{
	struct backup_order order = {.data_dir = c->cli->data_dir};
	enum err e = stopped_node_open(&c->stopped, order.data_dir, text);

	if (e == ERR_DATA_LOCKED)
		return err_set(text, e,
			       "no node responds at %.150s; wait until the "
			       "node has started, or specify its --socket",
			       c->cli->socket);
	if (e)
		return e;
	/* A missing key does not prevent a backup of the data. */
	if (!read_node_key(c, NULL))
		order.node = c->key.public_key;
	order.genesis = c->stopped->hash;
	order.store = c->stopped->store;
	order.snapshot = c->stopped->snapshot;
	order.base = c->stopped->base;
	return backup_source_open(&c->source, &order, text);
}

/* With --socket but no --data-dir, do not fall back to the default data
 * directory: it may belong to another node. */
static enum err connect_if_running(struct cli *cli, struct err_text *text)
{
	enum err e = local_node_open(&cli->client, cli->socket, text);

	if (e != ERR_UNREACHABLE || cli_names_socket_alone(cli))
		return e;
	text->text[0] = '\0';
	return ERR_OK;
}

static enum err put(void *context, struct bytes data, struct err_text *text)
{
	struct creating *c = context;

	progress_step(&c->progress, c->output.size / BACKUP_MB);
	return backup_output_put(&c->output, data, text);
}

static bool is_private(const struct creating *c, struct bytes config)
{
	const char *dir =
		cli_names_socket_alone(c->cli) ? NULL : c->cli->data_dir;

	return (c->stream && backup_stream_is_private(c->stream)) ||
	       backup_is_private(config, dir) ||
	       (c->given.config.data &&
		backup_is_private(c->given.config, dir));
}

static enum err put_front(struct creating *c, struct err_text *text)
{
	char words[BACKUP_WORDS_BYTES];
	struct backup_about about;
	enum err e = c->stream ? backup_stream_about(c->stream, &about, text)
			       : backup_source_about(c->source, &about, text);

	if (e)
		return e;
	c->is_encrypted = is_private(c, about.config);
	random_bytes(&c->cipher.key, sizeof(c->cipher.key));
	e = seal_secrets(c, &about, text);
	if (!e && c->is_encrypted) {
		backup_front_words(words, &about);
		e = backup_output_encrypt(&c->output, &c->cipher, words, &about,
					  c->secrets, text);
	}
	if (e)
		return e;
	if (c->given.config.data) {
		about.config = c->given.config;
		about.urls_cut = c->given.urls_cut;
	}

	/* A backup without keys omits the marker of a private site. */
	char *config =
		cli_names_socket_alone(c->cli)
			? NULL
			: privacy_make_explicit(about.config, c->cli->data_dir);

	if (config)
		about.config = cli_bytes(config);
	backup_words(words, &about, c->has_keys);
	e = put(c, (struct bytes){(uint8_t *)words, strlen(words) + 1}, text);
	if (!e)
		e = backup_put_about(put, c, &about, text);
	free(config);
	if (!e && c->has_keys && !c->is_encrypted)
		e = backup_put_frame(put, c, BACKUP_SECRETS, c->secrets, text);
	return e;
}

static enum err write_all(struct creating *c, struct err_text *text)
{
	enum err e = c->cli->client ? backup_stream_open(&c->stream, c->cli,
							 &c->refusal)
				    : open_stopped(c, text);

	progress_begin(&c->progress, c->cli, "writing", "MB", 0);
	if (!e)
		e = put_front(c, text);
	if (!e)
		e = c->stream ? backup_stream_write(c->stream, put, c, text)
			      : backup_source_write(c->source, put, c, text);
	backup_progress_end(&c->progress, c->output.size / BACKUP_MB);
	backup_stream_close(&c->stream);
	backup_source_close(&c->source);
	stopped_node_close(&c->stopped);
	return e ? e : backup_output_end(&c->output, text);
}

/* Is the node's snapshot file corrupt? The backup contains an exact copy. */
static bool blames_snapshot(const struct backup_file *f, struct err_text *text)
{
	const struct backup_span *part = &f->parts[BACKUP_SNAPSHOT];
	struct snapshot_file *snapshot = NULL;
	const bool blames =
		part->size > 0 && !backup_file_snapshot(&snapshot, f, NULL) &&
		history_check_chunks(snapshot, text) == ERR_CHECK_FAILED;

	snapshot_file_close(&snapshot);
	return blames;
}

static enum err add_recipients(void *context, const struct ledger *ledger,
			       struct err_text *text)
{
	struct creating *c = context;
	const struct public_key *own = &c->cipher.front.label.node;

	(void)text;
	if (public_key_equal(own, &c->key.public_key))
		own = transport_cert_key(&c->key.cert, own);
	c->other_recipients = backup_add_recipients(&c->cipher, own, ledger);
	return ERR_OK;
}

static enum err verify(struct creating *c, struct err_text *text)
{
	const struct backup_known known = {.output = &c->output,
					   .key = &c->cipher.key,
					   .passphrase = c->passphrase};
	struct err_text why = {""};
	enum err e = checked_backup_open(&c->checked, c->cli, c->output.path,
					 &known, &why);

	if (!e && c->has_keys)
		e = checked_backup_unlock(c->checked, c->cli, &why);
	if (!e && c->is_encrypted)
		c->checked->visitor =
			(struct history_visitor){add_recipients, c};
	if (!e)
		e = checked_backup_prove(c->checked, c->cli, HISTORY_STATE,
					 &why);
	if (e == ERR_CHECK_FAILED && c->checked &&
	    blames_snapshot(c->checked->file, text))
		return e;
	return e ? err_set(text, e,
			   "%.180s; the backup was discarded; check the node's "
			   "data with `db check`",
			   why.text)
		 : ERR_OK;
}

/* A path on the running node's disk, or NULL if the node is stopped. */
static const char *spared(const struct cli *cli, char store[FILE_PATH_BYTES])
{
	if (!cli->client)
		return NULL;
	return file_is_there(cli->data_dir, "db") &&
			       !file_path(store, cli->data_dir, "db")
		       ? store
		       : cli->socket;
}

static enum err complete_name(struct creating *c, struct err_text *text)
{
	const struct backup_about *about = &c->checked->file->about;

	return backup_name_complete(c->rotated_path, sizeof(c->rotated_path),
				    &about->node, about->height,
				    &c->checked->history.end.digest)
		       ? ERR_OK
		       : err_set(text, ERR_IO, "path too long");
}

static enum err create(struct creating *c, const char *path,
		       struct err_text *text)
{
	const char *config = cli_option(c->cli, "config");
	char store[FILE_PATH_BYTES];
	/* The service must be able to copy a backup in its own directory. */
	const struct owner_ids previous = owner_enter(path);
	enum err e = backup_output_init(&c->output, path, spared(c->cli, store),
					text);

	owner_leave(previous);
	if (!e && config)
		e = backup_redact_file(&c->given, config, text);
	if (!e)
		e = plan_keys(c, text);
	if (c->cli->client)
		(void)setpriority(PRIO_PROCESS, 0,
				  getpriority(PRIO_PROCESS, 0) + NICER);
	if (!e)
		e = write_all(c, text);
	if (!e)
		e = verify(c, text);
	if (!e && c->rotated_path[0])
		e = complete_name(c, text);
	if (!e && c->is_encrypted)
		e = backup_output_put_slots(&c->output, text);
	if (!e)
		e = backup_output_publish(&c->output, text);
	if (!e && c->has_keys)
		key_token_note(c->cli, "the backup refers to the token, but "
				       "does not contain its secret");
	if (!e)
		note_omitted_mail(c);
	backup_output_fini(&c->output);
	passphrase_free(&c->passphrase);
	backup_secrets_forget(&c->files);
	secret_wipe(&c->cipher.key, sizeof(c->cipher.key));
	free((void *)c->secrets.data);
	free((void *)c->given.config.data);
	return e;
}

/* Reconnects, because the node may have closed the idle connection. */
static enum err tell_running(struct cli *cli, struct err_text *text)
{
	struct admin_error error;
	json_t *result = NULL;
	enum err e;

	admin_client_close(&cli->client);
	e = cli_ask(cli, "backup.verified", NULL, &result, &error);
	json_decref(result);
	return e ? err_set(text, e, "%s", error_info(e)->sentence) : ERR_OK;
}

/* Update the metric of the last backup. A failure does not affect the
 * backup. */
static void tell_node(struct cli *cli, bool has_keys, const char *chain_key)
{
	struct err_text text = {""};
	enum err e = cli->client ? tell_running(cli, &text)
				 : backup_mark_keep(cli->data_dir,
						    clock_wall_ms(), &text);

	if (!e && has_keys)
		e = backup_mark_keys(cli->data_dir, chain_key, &text);
	if (e)
		cli_note(cli,
			 "the time of this backup could not be recorded on the "
			 "node: %s",
			 text.text);
}

/* The file is kept in any case, because it may be needed in an emergency. An
 * earlier backup with the keys makes up for both defects. */
static int check_sufficient(const struct creating *c)
{
	const bool has_earlier = backup_state_has_keys(c->cli->data_dir);

	if (c->lost_keys.text[0])
		cli_note(c->cli,
			 "the backup was written, but omits the keys: %s; "
			 "correct that, or use --without-keys",
			 c->lost_keys.text);
	if (has_earlier && !cli_names_socket_alone(c->cli))
		return CLI_EXIT_OK;
	if (c->is_encrypted && c->secrets.size == 0 &&
	    c->other_recipients == 0) {
		cli_note(c->cli,
			 "the backup was written, but only this node's key "
			 "opens it, because it has no passphrase, and the "
			 "network has no registrar or other validator; make a "
			 "backup with --passphrase-file FILE");
		return CLI_EXIT_CHECK_FAILED;
	}
	return c->lost_keys.text[0] && !cli_names_socket_alone(c->cli)
		       ? CLI_EXIT_CHECK_FAILED
		       : CLI_EXIT_OK;
}

int backup_create(struct cli *cli, const char *path, json_t **result,
		  struct history_end *end, struct admin_error *error)
{
	const uint64_t began_us = clock_mono_us();
	struct creating c = {.cli = cli};
	char chain_key[EVM_ADDRESS_TEXT_BYTES];
	struct err_text text = {""};
	enum err e = backup_check_key_options(cli, &text);

	if (!e && !cli->client)
		e = connect_if_running(cli, &text);
	signal(SIGXFSZ, SIG_IGN);
	if (end) {
		snprintf(c.rotated_path, sizeof(c.rotated_path), "%s", path);
		path = c.rotated_path;
	}
	/* First, so that a key which is replaced meanwhile does not count. */
	backup_state_chain_key(chain_key, cli->data_dir, true);
	if (!e)
		e = create(&c, path, &text);
	if (!e) {
		tell_node(cli, c.has_keys, chain_key);
		seeds_warn(cli,
			   "backups contain no trustee seeds, so a node that "
			   "is restored elsewhere cannot help to open "
			   "the ballots");
	}
	if (!e && end)
		*end = c.checked->history.end;
	*result = e ? NULL : checked_backup_answer(c.checked, path, began_us);
	checked_backup_close(&c.checked);
	*error = c.refusal;
	if (c.refusal.code)
		return cli_fail(cli, error);
	if (!e)
		return check_sufficient(&c);
	cli_error_set(error, e, text.text);
	return cli_fail_code(cli, e, text.text);
}

static int cmd_BACKUP_CREATE(struct cli *cli)
{
	const char *path = cli->words[0];
	struct admin_error error;
	json_t *result;
	int code;

	if (!path[0] || strcmp(path, "-") == 0)
		return cli_fail_code(
			cli, ERR_USAGE,
			"specify a file name: a backup cannot go to standard "
			"output, because it is read back for verification");
	code = backup_create(cli, path, &result, NULL, &error);
	if (!result)
		return code;

	const int shown = cli_emit(cli, result, checked_backup_show);

	return shown ? shown : code;
}

static const struct cli_option BACKUP_OPTIONS[] = {
	BACKUP_KEY_OPTIONS,
	{"config", "FILE", false,
	 "Configuration file of the node (default: config.yaml in the data "
	 "directory)"},
	OPTIONS_END};

const struct cli_command COMMAND_BACKUP_CREATE = {
	.words = "backup create",
	.group = CLI_GROUP_DATA,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "Write a verified backup of the node to a file",
	.details =
		"The node may be running or stopped. FILE must not exist. The "
		"backup contains the state, the stored blocks, the genesis and "
		"the configuration. It includes the keys and credentials, "
		"encrypted, if there is a passphrase: from --passphrase-file, "
		"the environment, backup.pass in the data directory, or the "
		"terminal. The backup of a private network is encrypted as a "
		"whole. The sign log and trustee seeds are never included. The "
		"file is read back and verified before it gets its name. "
		"Until a backup has included the keys, the command writes the "
		"file but exits with 6 if only the node's key opens it, or if "
		"it omits the keys despite a passphrase.",
	.options = BACKUP_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.output = BACKUP_OUTPUT,
	.run = cmd_BACKUP_CREATE,
};

/* The `restore` command. It decides whether a backup may be restored into the
 * data directory, and which node key is used. It creates a sign log only for a
 * key that it has just generated. SPEC backup 6. */
#include "cli/data/restore.h"

#include "backup/secrets.h"
#include "backup/site_files.h"
#include "backup/unpack.h"
#include "base/arena.h"
#include "base/clock.h"
#include "cli/core/options.h"
#include "cli/data/backup_state.h"
#include "cli/data/set_aside.h"
#include "cli/server/site.h"
#include "cli/setup/data_dir.h"
#include "cli/setup/setup.h"
#include "cli/validator/key_token.h"
#include "config/config.h"
#include "config/config_owner.h"
#include "config/config_peers.h"
#include "crypto/key_file.h"
#include "storage/datadir.h"
#include "storage/rehearsal.h"

#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define NODE_KEY      "keys/node.key"
#define KEY_PROMPT    "Passphrase for the node's key: "
#define SIGN_LOG      "keys/sign.log"
#define OLD_STORE     "db/" UNPACK_OLD_FOLDER
#define OLD_SNAPSHOTS "snapshots/" UNPACK_OLD_FOLDER

/* None of the live node's addresses, paths or receivers. */
static const char REHEARSAL_CONFIG[] =
	"# Written by \"bcai-gov restore --rehearse\".\n"
	"node_name: rehearsal\n"
	"role: observer\n";

/* `setup` has none of the options of `restore`. */
static bool wants(const struct cli *cli, const char *option)
{
	return cli_takes(cli, option) && cli_flag(cli, option);
}

/* --- Checks of the data directory --- */

static enum err check_network(const struct cli *cli, const struct hash *genesis,
			      struct err_text *text)
{
	struct hash found;
	enum err e;

	if (!file_is_there(cli->data_dir, "genesis.json"))
		return ERR_OK;
	e = data_dir_genesis(cli, &found, text);
	if (!e && !hash_equal(&found, genesis))
		return err_set(text, ERR_DATA_OTHER_NETWORK,
			       "genesis.json in %.150s differs from the "
			       "genesis in the backup",
			       cli->data_dir);
	return wants(cli, "replace") ? ERR_OK : e;
}

static enum err check_room(const struct cli *cli, struct err_text *text)
{
	const char *dir = cli->data_dir;
	char log[FILE_PATH_BYTES];

	if (!file_path(log, dir, SIGN_LOG) && signlog_has_moved(log))
		return err_set(text, ERR_KEY_MOVED,
			       "`validator export` moved the key and the sign "
			       "log out of this directory");
	if (file_is_there(dir, "db/CURRENT") && !wants(cli, "replace"))
		return err_set(text, ERR_FILE_EXISTS,
			       "%.150s already has a database; use --replace "
			       "to move it to db/before-restore; keep the "
			       "directory and its keys",
			       dir);
	return ERR_OK;
}

/* Checks that can fail before a large file is read. They create no directory,
 * and are repeated under the lock that the restore holds. */
static enum err check_early(const struct cli *cli, struct err_text *text)
{
	struct data_lock *lock = NULL;
	enum err e;

	if (!file_is_there(cli->data_dir, "db") ||
	    backup_check_restored(cli->data_dir, NULL))
		return ERR_OK;
	e = data_lock_take(&lock, cli->data_dir, text);
	data_lock_release(&lock);
	return e ? e : check_room(cli, text);
}

static bool has_node(const char *dir)
{
	return file_is_there(dir, NODE_KEY) || file_is_there(dir, SIGN_LOG) ||
	       file_is_there(dir, "genesis.json") ||
	       file_is_there(dir, "db/CURRENT") ||
	       backup_check_restored(dir, NULL);
}

/* A directory is either a rehearsal or a real node, permanently. The marker is
 * written before any other file, so that no crash leaves a node without it. */
static enum err mark_purpose(const struct cli *cli, struct err_text *text)
{
	const char *dir = cli->data_dir;
	const bool rehearses = wants(cli, "rehearse");
	char path[FILE_PATH_BYTES];

	if (rehearses == file_is_there(dir, REHEARSAL_MARK))
		return ERR_OK;
	if (has_node(dir))
		return err_set(
			text, ERR_FILE_EXISTS,
			"%.120s contains %s; restore into a new directory", dir,
			rehearses ? "a node, which --rehearse does not touch"
				  : "a rehearsal, which cannot become a real "
				    "node");
	if (!rehearses)
		return file_remove_tree(dir, REHEARSAL_MARK, text);
	return file_path(path, dir, REHEARSAL_MARK)
		       ? err_set(text, ERR_IO, "path too long")
		       : file_replace(path, REHEARSAL_EFFECT "\n",
				      sizeof(REHEARSAL_EFFECT), 0640, text);
}

/* Compares the public parts, so the passphrases may differ. */
static bool is_same_key(const char *path, struct bytes file)
{
	struct key_file keys[2];
	struct bytes there;
	uint8_t *data;
	bool same;

	if (file_read(&data, &there.size, path, KEY_FILE_MAX, NULL))
		return false;
	there.data = data;
	same = !key_file_decode(&keys[0], there.data, there.size) &&
	       !key_file_decode(&keys[1], file.data, file.size) &&
	       keys[0].kind == keys[1].kind &&
	       (keys[0].kind == KEY_ED25519
			? public_key_equal(&keys[0].public_key,
					   &keys[1].public_key)
			: evm_address_equal(&keys[0].address,
					    &keys[1].address));
	secret_wipe(keys, sizeof(keys));
	backup_secrets_forget(&there);
	return same;
}

static enum err check_keys(const char *dir, struct bytes secrets,
			   struct err_text *text)
{
	char name[FILE_PATH_BYTES], path[FILE_PATH_BYTES];
	struct bytes key, file;
	struct reader r;

	reader_init(&r, secrets.data, secrets.size);
	while (backup_record_read(&r, &key, &file)) {
		snprintf(name, sizeof(name), "%.*s", (int)key.size,
			 (const char *)key.data);
		if (strcmp(name, BACKUP_CONFIG_NAME) != 0 &&
		    !backup_is_mail_path(key) && !backup_is_site_path(key) &&
		    file_is_there(dir, name) && !file_path(path, dir, name) &&
		    !is_same_key(path, file))
			return err_set(text, ERR_KEY_EXISTS,
				       "%.150s differs from the key in the "
				       "backup; keep it with --without-keys, "
				       "or restore into another directory",
				       path);
	}
	return ERR_OK;
}

/* A sign log without its key must not be paired with a different key. */
static enum err check_log(const char *dir, const struct checked_backup *b,
			  struct err_text *text)
{
	const struct signlog_identity is = {b->file->about.genesis,
					    b->file->about.node};
	char log[FILE_PATH_BYTES];
	enum err e = file_path(log, dir, SIGN_LOG);

	if (e || !file_is_there(dir, SIGN_LOG) || file_is_there(dir, NODE_KEY))
		return e;
	if (b->secrets.size > 0 &&
	    signlog_check(log, &is, NULL) != ERR_DATA_OTHER_KEY)
		return ERR_OK;
	return err_set(
		text, ERR_FILE_EXISTS,
		"%.120s belongs to a key that is missing; do not delete it: "
		"put that key back, or restore into another directory",
		log);
}

static enum err read_key(const char *dir, struct public_key *out,
			 struct err_text *text)
{
	char keys[FILE_PATH_BYTES];
	struct key_info info = {.encrypted = false};
	enum err e = file_path(keys, dir, "keys");

	if (!e)
		e = keystore_info(&info, keys, "node", text);
	*out = info.public_key;
	return e;
}

static enum err check_place(struct cli *cli, struct checked_backup *b,
			    struct err_text *text)
{
	struct public_key key = b->file->about.node;
	enum err e = check_network(cli, &b->file->about.genesis, text);

	if (!e)
		e = check_room(cli, text);
	if (!e && file_is_there(cli->data_dir, NODE_KEY))
		e = read_key(cli->data_dir, &key, text);

	/* In a rollback, operators restore the backup of another node. */
	const bool is_foreign = !public_key_equal(&key, &b->file->about.node) &&
				!wants(cli, "rehearse");
	const bool wants_keys =
		!wants(cli, "without-keys") &&
		(!is_foreign || backup_passphrase_is_given(cli));

	if (!e && wants_keys && backup_file_has_keys(b->file))
		e = checked_backup_unlock(b, cli, text);
	/* The passphrase may be that of this directory's own key. */
	if (e == ERR_KEY_PASSPHRASE && (b->access.is_code || is_foreign))
		e = ERR_OK;
	if (e == ERR_KEY_PASSPHRASE)
		return err_set(text, e,
			       "the passphrase does not open the keys in the "
			       "backup; use --without-keys to restore only the "
			       "data");
	if (e == ERR_KEY_NO_PASSPHRASE)
		return err_set(text, e,
			       "the backup contains encrypted keys; use "
			       "--without-keys to restore only the data");
	if (e || wants(cli, "rehearse"))
		return e;
	e = check_keys(cli->data_dir, b->secrets, text);
	return e ? e : check_log(cli->data_dir, b, text);
}

/* --- Restoring --- */

static enum err make_key(const char *stage, const struct passphrase *passphrase,
			 struct err_text *text)
{
	struct secret_key *key = secret_key_new();
	char keys[FILE_PATH_BYTES];
	enum err e = file_path(keys, stage, "keys");

	if (!e)
		e = setup_node_key(keys, key, passphrase, text);
	secret_key_free(&key);
	return e;
}

/* A thread stages the data while the backup is being verified. */
struct fill {
	const char *dir;
	const struct backup_file *file;
	char stage[FILE_PATH_BYTES];
	atomic_bool proven, refuted;
	struct progress progress; /* shown once that of the proof has ended */
	enum err error;
	struct err_text text;
};

static enum err watch_fill(void *context, const struct backup_piece *piece,
			   struct err_text *text)
{
	struct fill *f = context;

	if (atomic_load(&f->proven))
		return backup_progress(&f->progress, piece, text);
	return atomic_load(&f->refuted) ? ERR_CHECK_FAILED : ERR_OK;
}

static void *run_fill(void *context)
{
	struct fill *f = context;

	f->error =
		unpack_fill(f->stage, f->dir, f->file, watch_fill, f, &f->text);
	return NULL;
}

static enum err prove_and_fill(const struct cli *cli, struct checked_backup *b,
			       struct fill *f, struct err_text *text)
{
	struct progress *p = &f->progress;
	pthread_t thread;
	enum err e;

	progress_begin(p, cli, "restoring", "MB", b->file->size / BACKUP_MB);
	if (pthread_create(&thread, NULL, run_fill, f) != 0)
		return err_set(text, ERR_NO_MEMORY, "cannot create a thread");
	e = checked_backup_prove(b, cli, HISTORY_STATE, text);
	atomic_store(e ? &f->refuted : &f->proven, true);
	pthread_join(thread, NULL);
	backup_progress_end(p, f->error ? p->shown : p->total);
	if (!e && f->error)
		e = err_set(text, f->error, "%s", f->text.text);
	return e;
}

/* A rehearsal keeps `sentries`, because it may run on the hidden machine, and
 * stays private. The caller frees the result. */
static char *rehearsal_config(const struct cli *cli, struct bytes original)
{
	struct config_set *set = config_new();
	const struct config_list *sentries = &config_get(set)->sentries;
	char *yaml = mem_alloc(original.size + 1), *result;
	struct err_text why;
	size_t size;
	FILE *f = open_memstream(&result, &size);

	if (!f)
		mem_exhausted();
	if (original.size > 0)
		memcpy(yaml, original.data, original.size);
	if (config_load_text(set, "the backup's configuration", yaml, &why))
		cli_note(cli, "%s", why.text);
	fputs(REHEARSAL_CONFIG, f);
	if (config_is_private(config_get(set)))
		fputs("http.access: members\nstrangers: refuse\n", f);
	if (sentries->count > 0)
		config_print_list(sentries, "sentries", "from the backup", f);
	fclose(f);
	config_free(&set);
	free(yaml);
	return result;
}

/* A secret that was given to open the backup protects the new key only on
 * request, because the node would need it at each start. A recovery code never
 * does. */
static enum err new_key_passphrase(struct cli *cli,
				   const struct checked_backup *b,
				   struct passphrase **out,
				   struct err_text *text)
{
	if (wants(cli, "encrypt") && b->access.is_code)
		return passphrase_from_terminal(out, KEY_PROMPT, true, text);
	if (wants(cli, "encrypt"))
		return setup_passphrase(cli, out, KEY_PROMPT, text);
	if (wants(cli, "rehearse"))
		return ERR_OK;
	if (!b->access.passphrase)
		return setup_passphrase(cli, out, KEY_PROMPT, text);
	cli_note(cli, "the new node key is not encrypted; to encrypt it, run "
		      "`key passwd node`");
	return ERR_OK;
}

/* Without the backup's keys, the node may be another operator's, and would give
 * its seat to the backup's owner. An owner that was declared is in the ledger.
 */
static char *restored_config(const struct checked_backup *b)
{
	const struct bytes original = b->file->about.config;
	char *yaml = mem_alloc(original.size + 1);

	if (original.size > 0)
		memcpy(yaml, original.data, original.size);
	if (b->secrets.size == 0)
		config_erase_owner(yaml);
	return yaml;
}

static enum err unpack(struct cli *cli, const struct restore_order *order,
		       struct err_text *text)
{
	const struct checked_backup *b = order->node;
	const char *dir = cli->data_dir;
	const bool rehearses = wants(cli, "rehearse");
	char *own_config =
		rehearses ? rehearsal_config(cli, b->file->about.config)
			  : restored_config(b);
	const struct bytes secrets = rehearses ? cli_bytes(NULL) : b->secrets;
	const bool needs_key =
		secrets.size == 0 && !file_is_there(dir, NODE_KEY);
	struct passphrase *passphrase = NULL;
	struct fill fill = {.dir = dir, .file = order->ledger->file};
	enum err e = ERR_OK;

	if (needs_key)
		e = new_key_passphrase(cli, b, &passphrase, text);
	if (!e)
		e = prove_and_fill(cli, order->ledger, &fill, text);
	if (!e && order->ledger != b)
		e = unpack_node_files(fill.stage, b->file, text);
	/* The backup may lack the sentries of a hidden machine, whose address
	 * a connection to any other peer would reveal. */
	if (!e && rehearses)
		e = file_remove_tree(fill.stage, backup_file_name(BACKUP_PEERS),
				     text);
	if (!e)
		e = unpack_settings(fill.stage, cli_bytes(own_config), secrets,
				    text);
	if (!e)
		e = site_files_relink(fill.stage, dir, order->lacks_logo, text);
	if (!e && needs_key)
		e = make_key(fill.stage, passphrase, text);
	passphrase_free(&passphrase);
	free(own_config);
	if (e && unpack_drop(dir, NULL))
		cli_note(cli,
			 "cannot remove the temporary files of this restore; "
			 "the next start or restore removes them");
	return e ? e : unpack_commit(dir, &order->ledger->file->hash, text);
}

enum err restore_run(struct cli *cli, const struct restore_order *order,
		     struct err_text *text)
{
	struct checked_backup *b = order->ledger;
	struct data_lock *lock = NULL;
	struct hash finished = {{0}};
	bool is_done;
	enum err e = setup_folder(cli->data_dir, text);

	/* The hint for a locked directory would advise stopping the node. */
	if (!e && has_node(cli->data_dir))
		e = mark_purpose(cli, text);
	if (!e)
		e = data_lock_take(&lock, cli->data_dir, text);
	if (!e)
		e = mark_purpose(cli, text);
	if (!e)
		e = unpack_recover(cli->data_dir, &finished, text);
	if (!e && !hash_is_zero(&finished))
		cli_note(cli,
			 "completed an earlier restore that was interrupted");
	is_done = hash_equal(&finished, &b->file->hash);
	if (!e && !is_done)
		e = check_place(cli, order->node, text);
	if (!e)
		e = is_done ? checked_backup_prove(b, cli, HISTORY_STATE, text)
			    : unpack(cli, order, text);
	if (e && lock && !has_node(cli->data_dir) &&
	    file_remove_tree(cli->data_dir, REHEARSAL_MARK, NULL))
		cli_note(cli, "cannot remove the file " REHEARSAL_MARK);
	data_lock_release(&lock);
	return e;
}

static void note_encrypted(void *context, enum err outcome,
			   const struct key_info *info)
{
	bool *has_encrypted = context;

	*has_encrypted |=
		(outcome && outcome != ERR_KEY_KIND) || info->encrypted;
}

/* Later backups would omit the keys without it. An encrypted key may have the
 * same passphrase, which must then stay off the disk. */
static void keep_passphrase(const struct cli *cli,
			    const struct checked_backup *b)
{
	const char *dir = cli->data_dir;
	char keys[FILE_PATH_BYTES];
	struct err_text why = {"a key is encrypted, perhaps with the same one"};
	bool has_encrypted = false;

	if (b->secrets.size == 0 || wants(cli, "without-keys") ||
	    file_is_there(dir, BACKUP_PASSPHRASE_FILE))
		return;
	if (file_path(keys, dir, "keys") ||
	    keystore_list(keys, note_encrypted, &has_encrypted, &why) ||
	    keystore_list(cli->keys, note_encrypted, &has_encrypted, &why) ||
	    has_encrypted ||
	    backup_store_passphrase(dir, b->access.passphrase, &why))
		cli_note(cli,
			 "the passphrase was not stored: %s; later backups "
			 "include the keys if you put a passphrase into "
			 "%s/" BACKUP_PASSPHRASE_FILE,
			 why.text, dir);
	else
		cli_note(cli,
			 "stored the passphrase in %s/" BACKUP_PASSPHRASE_FILE
			 ", so that later backups include the keys",
			 dir);
}

/* Only the withdrawals of a sole validator wait for its backups. */
static bool has_waiting_withdrawals(const struct config *config,
				    const struct checked_backup *b)
{
	bool has_funds = false;

	for (unsigned i = 0; i < config->main_chain_count; i++)
		has_funds |=
			config_chain_has_contracts(config->main_chain[i]) &&
			!config->main_chain[i]->anchor_only;
	return has_funds && public_key_equal(&b->history.affected.validator,
					     &b->file->about.node);
}

static void resume_rotation(const struct cli *cli,
			    const struct checked_backup *b)
{
	if (file_is_there(cli->data_dir, BACKUP_STATE_FILE))
		return;

	struct config_set *set = site_config(cli->data_dir);

	if (backup_has_rotated_name(cli->words[0]) ||
	    config_get(set)->backup_copy[0]) {
		backup_state_resume(cli, &b->history.end, b->secrets.size > 0);
		cli_note(cli,
			 "note: schedule `backup rotate` on this machine too");
	} else if (has_waiting_withdrawals(config_get(set), b)) {
		cli_note(cli, "note: this is the only validator; run `backup "
			      "rotate DIRECTORY` before the start, so that "
			      "withdrawals wait for their backup");
	}
	config_free(&set);
}

/* --- Output --- */

static bool has_cut_urls(const char *dir, const struct backup_about *about)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data;
	size_t size;
	bool has;

	if (about->urls_cut == 0 || file_path(path, dir, BACKUP_CONFIG_NAME) ||
	    file_read(&data, &size, path, BACKUP_CONFIG_BYTES_MAX, NULL))
		return false;
	has = size == about->config.size &&
	      memcmp(data, about->config.data, size) == 0;
	free(data);
	return has;
}

static bool says(const json_t *o, const char *name)
{
	return json_is_true(json_object_get(o, name));
}

static void show_rehearsed(struct cli *cli, const json_t *o)
{
	checked_backup_show(cli, o);
	printf("\nrestored %s as a rehearsal, without the keys and the "
	       "configuration of the backup\n" REHEARSAL_EFFECT
	       "\n" REHEARSAL_PEERS "\n"
	       "start the node with: bcai-govd --data-dir %s\n",
	       cli->data_dir, cli->data_dir);
}

static void show_earlier_restores(const char *dir)
{
	json_auto_t *found = json_object();
	const json_t *row;
	size_t i;

	set_aside_put(found, dir);
	json_array_foreach (json_object_get(found, "set_aside"), i, row) {
		const char *path = json_get_text(row, "path");

		if (strstr(basename(path), UNPACK_OLD_FOLDER "-"))
			printf("data that an earlier restore replaced is in "
			       "%s\n",
			       path);
	}
}

static void show_restored(struct cli *cli, const json_t *o)
{
	const char *dir = cli->data_dir, *node = json_get_text(o, "node_id");
	const bool same = strcmp(node, json_get_text(o, "made_by")) == 0;

	checked_backup_show(cli, o);
	printf("\nrestored %s as node %s\n", dir, node);
	affected_votes_show(o);
	if (!same)
		puts("the backup does not name this node as its source; check "
		     "that "
		     "config.yaml has this node's own addresses and alert "
		     "receivers");
	else if (!says(o, "has_sign_log"))
		puts("once started, it connects to the network under that "
		     "identity and uses the alert receivers and EVM chains in "
		     "config.yaml\ndo not start it while the original node "
		     "runs; to test a backup, use `restore --rehearse`");
	if (!says(o, "has_sign_log"))
		printf("the node has no sign log, so it follows the ledger but "
		       "does not validate\nto validate, make sure that no "
		       "other machine has its key, then run:\n  bcai-gov "
		       "--data-dir %s key recover-sign-log\n",
		       dir);
	else if (says(o, "kept_sign_log"))
		printf("the existing sign log was kept; if it refers to blocks "
		       "that no node has, signing stops until you run "
		       "`validator resume`\nif this is the only validator, or "
		       "you are rolling back the network, run this before you "
		       "start the node:\n  bcai-gov --data-dir %s key "
		       "recover-sign-log --replace\n",
		       dir);
	else
		puts("the node has a new key, so it is an observer");
	if (says(o, "lacks_credentials"))
		puts("the backup omits the passwords, paths and queries of the "
		     "URLs in config.yaml; add them again");
	if (says(o, "replaced"))
		printf("the previous database is in %s/" OLD_STORE
		       "; it may be the only copy of blocks that the backup "
		       "lacks; once the node is in sync and you do not need "
		       "them, you can delete that subdirectory "
		       "(never keys/ or the sign log)\n",
		       dir);
	if (says(o, "replaced") && file_is_there(dir, OLD_SNAPSHOTS))
		printf("the previous state snapshots are in %s/" OLD_SNAPSHOTS
		       "; you can delete that subdirectory too\n",
		       dir);
	show_earlier_restores(dir);
	fputs("start the node with: ", stdout);
	site_print_start(dir);
}

/* The generic hint advises another location, which would lack the sign log. */
static int fail(const struct cli *cli, enum err e, const struct err_text *text)
{
	struct admin_error error;

	if (e != ERR_FILE_EXISTS)
		return cli_fail_code(cli, e, text->text);
	cli_error_set(&error, e, text->text);
	return cli_fail_with(
		cli, e, error.message,
		"doc/operations/recovery.md describes how to restore a node");
}

/* Root's other commands default to the site, until root has a node of its own.
 * Neither directory is a safe default for a restore. */
static enum err check_named(const struct cli *cli, struct err_text *text)
{
	if (geteuid() != 0 || cli_option(cli, "data-dir") ||
	    getenv("BCAI_GOV_DATA_DIR") || has_node(cli->data_dir) ||
	    !file_is_there(SERVICE_DIR, SITE_URL_FILE))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "this server has a site; specify --data-dir " SERVICE_DIR
		       " to replace its ledger, or another directory for a "
		       "second node or a rehearsal");
}

static int cmd_RESTORE(struct cli *cli)
{
	const uint64_t began_us = clock_mono_us();
	const char *dir = cli->data_dir;
	struct checked_backup *b = NULL;
	struct err_text text = {""};
	struct public_key node;
	json_t *o = NULL;
	const bool rehearses = wants(cli, "rehearse");
	const bool had_log = file_is_there(dir, SIGN_LOG);
	enum err e;

	signal(SIGXFSZ, SIG_IGN);
	e = check_named(cli, &text);
	if (!e)
		e = check_early(cli, &text);
	if (!e)
		e = checked_backup_open(&b, cli, cli->words[0], NULL, &text);
	if (!e)
		e = restore_run(cli, &(struct restore_order){b, b, NULL},
				&text);
	if (!e)
		e = read_key(dir, &node, &text);
	if (!e && public_key_equal(&node, &b->file->about.node)) {
		keep_passphrase(cli, b);
		resume_rotation(cli, b);
	}
	if (!e) {
		key_token_note(
			cli,
			"this machine needs that token and token_pin_file");
		o = checked_backup_answer(b, cli->words[0], began_us);
		json_put(o, "dir", json_text(dir, strlen(dir)));
		json_put(o, "node_id", json_key(&node));
		json_put(o, "has_sign_log",
			 json_boolean(file_is_there(dir, SIGN_LOG)));
		json_put(o, "lacks_credentials",
			 json_boolean(has_cut_urls(dir, &b->file->about)));
		json_put(o, "replaced",
			 json_boolean(file_is_there(dir, OLD_STORE)));
		if (rehearses)
			json_put(o, "rehearsal", json_true());
		affected_votes_put(o, &b->history.affected, &node);
		if (cli->format == FORMAT_TABLE)
			json_put(o, "kept_sign_log", json_boolean(had_log));
	}
	checked_backup_close(&b);
	return e ? fail(cli, e, &text)
		 : cli_emit(cli, o, rehearses ? show_rehearsed : show_restored);
}

static const struct cli_option RESTORE_OPTIONS[] = {
	{"genesis-hash", "HASH", false,
	 "Fail unless the backup belongs to the network with this genesis "
	 "hash"},
	{"rehearse", NULL, false,
	 "Test the backup in a new directory. The node there gets a throwaway "
	 "key, never validates, and sends no alerts, pings or EVM "
	 "transactions"},
	{"without-keys", NULL, false, "Do not restore the keys in the backup"},
	{"replace", NULL, false,
	 "Replace an existing database; it is moved to db/before-restore, and "
	 "its state snapshots to snapshots/before-restore"},
	OPTION_ENCRYPT,
	OPTIONS_END};

const struct cli_command COMMAND_RESTORE = {
	.words = "restore",
	.group = CLI_GROUP_DATA,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "Restore a data directory from a backup",
	.details =
		"The node must be stopped. The backup is verified before any "
		"data is replaced. An encrypted backup opens with its "
		"passphrase, a registrar's recovery code in place of the "
		"passphrase, or a node, validator or registrar key in the key "
		"directory; only the passphrase restores the keys, and is then "
		"stored in backup.pass for later backups, unless that file "
		"exists or a key is encrypted. Existing "
		"keys and an existing sign log are "
		"always kept. If neither the directory nor the backup provides "
		"a node key, a new key is generated. A backup contains no sign "
		"log, so a validator that has lost its sign log needs `key "
		"recover-sign-log` before it validates again.",
	.options = RESTORE_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.output = BACKUP_OUTPUT,
	.run = cmd_RESTORE,
};

#include "cli/data/backup_verify.h"

#include "admin/json/genesis_json.h"
#include "backup/output.h"
#include "backup/pages.h"
#include "backup/secrets.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/options.h"
#include "cli/setup/setup.h"
#include "crypto/keystore.h"
#include "db/blockstore.h"
#include "db/stored_state.h"
#include "storage/datadir.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define MORE "\n          "

enum err backup_progress(void *progress, const struct backup_piece *piece,
			 struct err_text *text)
{
	(void)text;
	progress_step(progress, piece->start / BACKUP_MB);
	return ERR_OK;
}

void backup_progress_end(struct progress *p, uint64_t done)
{
	if (p->shown_ms != p->started_ms)
		progress_end(p, done);
}

/* --- Checking --- */

static enum err find_key(struct checked_backup *b, struct cli *cli,
			 struct backup_cipher *cipher,
			 const struct backup_known *known,
			 struct err_text *text)
{
	const enum err e = backup_front_read(&cipher->front, b->fd, text);

	if (known->key)
		cipher->key = *known->key;
	if (e || known->key ||
	    (known->recipient && backup_cipher_open(cipher, known->recipient)))
		return e;
	return backup_access_ledger(&b->access, cli, cipher, b->fd, text);
}

static enum err read_contents(struct checked_backup *b, const struct cli *cli,
			      const struct backup_cipher *cipher, uint64_t size,
			      struct err_text *text)
{
	struct progress progress;
	enum err e;

	progress_begin(&progress, cli, "reading", "MB", size / BACKUP_MB);
	e = backup_file_decrypt(&b->file, b->fd, cipher, BACKUP_MARKS,
				backup_progress, &progress, text);
	backup_progress_end(&progress, e ? progress.shown : progress.total);
	return e;
}

static enum err read_file(struct checked_backup *b, struct cli *cli,
			  const char *path, const struct backup_known *known,
			  struct err_text *text)
{
	struct backup_cipher cipher;
	struct stat st;
	enum err e;

	if (b->fd < 0 || fstat(b->fd, &st) != 0)
		return file_fail(text, errno, "open", path);
	if (S_ISDIR(st.st_mode))
		return err_set(
			text, ERR_USAGE,
			"%.120s is a directory, not a backup file; to verify a "
			"copy of a data directory, use `db check`",
			path);
	if (!S_ISREG(st.st_mode))
		return err_set(
			text, ERR_USAGE,
			"the backup must be a regular file, because it is read "
			"more than once; save it to a file first");
	if (!backup_front_peek(&cipher.front, b->fd))
		return read_contents(b, cli, NULL, (uint64_t)st.st_size, text);
	e = find_key(b, cli, &cipher, known, text);
	if (!e)
		e = read_contents(b, cli, &cipher, (uint64_t)st.st_size, text);
	secret_wipe(&cipher.key, sizeof(cipher.key));
	return e;
}

static enum err read_genesis(struct checked_backup *b, const struct cli *cli,
			     struct err_text *text)
{
	const char *wanted = cli_takes(cli, "genesis-hash")
				     ? cli_option(cli, "genesis-hash")
				     : NULL;
	const size_t size = b->file->parts[BACKUP_GENESIS].size;
	struct hash hash;
	uint8_t *raw;
	enum err e;

	file_note_input("genesis.json in the backup", size);
	e = backup_file_part(b->file, &raw, BACKUP_GENESIS, text);
	if (!e)
		e = genesis_json_parse(&b->genesis, (struct bytes){raw, size},
				       "genesis.json in the backup", text);
	free(raw);
	if (e)
		return e;
	genesis_hash(&hash, &b->genesis);
	if (!hash_equal(&hash, &b->file->about.genesis))
		return err_set(
			text, ERR_CHECK_FAILED,
			"genesis.json in the backup belongs to a different "
			"network than the node that was backed up");
	return wanted ? setup_check_hash(wanted, &hash, text) : ERR_OK;
}

enum err checked_backup_open(struct checked_backup **out, struct cli *cli,
			     const char *path, const struct backup_known *known,
			     struct err_text *text)
{
	const struct backup_known given =
		known ? *known : (struct backup_known){NULL};
	struct checked_backup *b = mem_alloc(sizeof(*b));
	int fd = given.output ? given.output->fd : -1;
	enum err e;

	if (given.passphrase)
		b->access.passphrase = passphrase_copy(given.passphrase);
	genesis_init(&b->genesis);
	if (fd < 0 && strcmp(path, "-") == 0)
		fd = STDIN_FILENO;
	/* A named pipe is refused, not waited for. */
	b->fd = fd >= 0 ? fcntl(fd, F_DUPFD_CLOEXEC, 0)
			: open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	e = read_file(b, cli, path, &given, text);
	if (!e)
		e = read_genesis(b, cli, text);
	if (e)
		checked_backup_close(&b);
	*out = b;
	return e;
}

void checked_backup_close(struct checked_backup **b)
{
	if (!*b)
		return;
	backup_access_fini(&(*b)->access);
	backup_file_close(&(*b)->file);
	genesis_fini(&(*b)->genesis);
	if ((*b)->fd >= 0)
		close((*b)->fd);
	free(*b);
	*b = NULL;
}

static enum err check_store(struct checked_backup *b, const struct cli *cli,
			    const struct history_order *order,
			    struct err_text *text)
{
	static const struct store_key READY = {STORED_STATE_READY, 1};
	const struct backup_about *about = &b->file->about;
	struct history_summary *sum = &b->history;
	struct progress progress;
	enum err e = store_claim(order->store, &about->genesis, text);

	if (e)
		return e;
	if (!blockstore_has(order->store, &READY))
		return err_set(text, ERR_CHECK_FAILED,
			       "the genesis state in the backup is incomplete");
	progress_begin(&progress, cli, "checking", "blocks",
		       about->height - (order->depth >= HISTORY_ALL_BLOCKS
						? about->base
						: about->snapshot));
	e = history_check(sum, order, &progress, text);
	backup_progress_end(&progress, sum->old_blocks + sum->blocks);
	if (!e && (sum->base != about->base ||
		   sum->snapshot + sum->blocks != about->height ||
		   (order->snapshot && sum->snapshot != about->snapshot)))
		e = err_set(
			text, ERR_CHECK_FAILED,
			"the heights in the backup do not match its metadata");
	/* Blocks without a certificate could be forged. */
	if (!e && sum->final_height != about->height)
		e = err_set(text, ERR_CHECK_FAILED,
			    "no certificate covers the blocks after height %s",
			    show_count(sum->final_height));
	return e;
}

static enum err prove(struct checked_backup *b, const struct cli *cli,
		      const struct snapshot_file *from,
		      enum history_depth depth, struct err_text *text)
{
	struct history_order order = {backup_pages(b->file), &b->genesis, from,
				      depth, b->visitor};
	enum err e = check_store(b, cli, &order, text);

	store_close(&order.store);
	return e;
}

enum err checked_backup_prove(struct checked_backup *b, const struct cli *cli,
			      enum history_depth depth, struct err_text *text)
{
	const struct backup_span *part = &b->file->parts[BACKUP_SNAPSHOT];
	const bool from_genesis = part->size == 0 || (depth == HISTORY_FULL &&
						      b->file->about.base == 0);
	struct snapshot_file *snapshot = NULL;
	enum err e = ERR_OK;

	if (part->size > 0)
		e = backup_file_snapshot(&snapshot, b->file, text);
	if (snapshot)
		e = prove(b, cli, snapshot,
			  from_genesis ? HISTORY_STATE : depth, text);
	snapshot_file_close(&snapshot);
	if (!e && from_genesis)
		e = prove(b, cli, NULL, depth, text);
	/* The hint of ERR_DATA_DAMAGED applies only to a node's own data. */
	return e == ERR_DATA_DAMAGED ? ERR_CHECK_FAILED : e;
}

enum err checked_backup_unlock(struct checked_backup *b, struct cli *cli,
			       struct err_text *text)
{
	const enum err e =
		backup_access_secrets(&b->access, cli, b->file, text);

	b->secrets = b->access.secrets;
	return e;
}

/* --- Output --- */

static const char *lacks_config(const struct backup_about *a, bool has_keys)
{
	if (a->config.size == 0)
		return MORE "the configuration, because there was no "
			    "config.yaml (use --config for another file)";
	return a->urls_cut && !has_keys ? MORE
		       "passwords, paths and queries of the URLs in the "
		       "configuration"
					: "";
}

void backup_words(char out[BACKUP_WORDS_BYTES],
		  const struct backup_about *about, bool has_keys)
{
	char genesis[HASH_HEX_BYTES], node[2 * PUBLIC_KEY_BYTES + 1];
	char blocks[80] = "all blocks up to it", snapshot[80] = "";

	hash_hex(genesis, &about->genesis);
	hex_encode(node, about->node.b, PUBLIC_KEY_BYTES);
	if (about->base > 0)
		snprintf(blocks, sizeof(blocks), "the blocks after height %s",
			 show_count(about->base));
	if (about->snapshot > 0)
		snprintf(snapshot, sizeof(snapshot),
			 MORE "the certified state snapshot at height %s",
			 show_count(about->snapshot));
	snprintf(out, BACKUP_WORDS_BYTES,
		 BACKUP_TITLE
		 "%u\n"
		 "genesis   %s\n"
		 "node      %s\n"
		 "created   %s\n"
		 "contains  the state at height %s and %s%s" MORE
		 "the genesis, %sthe address book, audit log and anchors (if "
		 "any)%s\n"
		 "omits     %sthe sign log and the payer journals, because "
		 "outdated copies are unsafe%s%s\n",
		 BACKUP_VERSION, genesis, node, show_time(about->made_ms),
		 show_count(about->height), blocks, snapshot,
		 about->config.size ? "the configuration, " : "",
		 has_keys ? MORE "the keys and the configuration's "
				 "credentials, encrypted"
			  : "",
		 has_keys ? ""
			  : "all keys, which a lost validator needs too" MORE,
		 lacks_config(about, has_keys),
		 about->base ? MORE "older blocks, which the node did not have"
			     : "");
}

void backup_front_words(char out[BACKUP_WORDS_BYTES],
			const struct backup_about *about)
{
	char genesis[HASH_HEX_BYTES], node[2 * PUBLIC_KEY_BYTES + 1];

	hash_hex(genesis, &about->genesis);
	hex_encode(node, about->node.b, PUBLIC_KEY_BYTES);
	snprintf(out, BACKUP_WORDS_BYTES,
		 BACKUP_ENCRYPTED_TITLE
		 "genesis   %s\n"
		 "node      %s\n"
		 "created   %s\n"
		 "height    %s\n"
		 "The rest is encrypted; `bcai-gov restore` opens it.\n",
		 genesis, node, show_time(about->made_ms),
		 show_count(about->height));
}

json_t *checked_backup_answer(const struct checked_backup *b, const char *path,
			      uint64_t began_us)
{
	const struct backup_about *about = &b->file->about;
	const bool has_keys = backup_file_has_keys(b->file);
	char words[BACKUP_WORDS_BYTES];
	json_t *o = json_object();

	/* Regenerate the description: the text in the file is not
	 * authenticated. */
	backup_words(words, about, has_keys);
	json_put(o, "ok", json_true());
	json_put(o, "file", json_text(path, strlen(path)));
	json_put(o, "bytes", json_u64(b->file->stored_size));
	json_put(o, "seconds",
		 json_real((double)(clock_mono_us() - began_us) / 1e6));
	json_put(o, "hash", json_hash(&b->file->hash));
	json_put(o, "chain_id", json_string(b->genesis.chain_id));
	json_put(o, "genesis_hash", json_hash(&about->genesis));
	json_put(o, "made_by", json_key(&about->node));
	json_put(o, "made_ms", json_u64(about->made_ms));
	json_put(o, "has_keys", json_boolean(has_keys));
	json_put(o, "keys_opened", json_boolean(b->secrets.size > 0));
	json_put(o, "contents", json_cstring(strchr(words, '\n') + 1));
	history_put(o, &b->history);
	json_put(o, "encrypted", json_boolean(b->file->cipher != NULL));
	return o;
}

void checked_backup_show(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("file      %s\nnetwork   %s\n%s\n", json_get_text(o, "file"),
	       json_get_text(o, "chain_id"), json_get_text(o, "contents"));
	printf("checksum of %s bytes is correct %s\n",
	       show_thousands(json_get_text(o, "bytes")), show_mark(true));
	if (json_get_flag(o, "encrypted"))
		puts("the whole backup is encrypted, because the network is "
		     "private");
	if (json_get_flag(o, "keys_opened"))
		printf("the passphrase decrypts the keys %s\n",
		       show_mark(true));
	else if (json_get_flag(o, "has_keys"))
		puts("the keys were not opened, and are not verified");
	history_show(o);
}

static void note_tokens(const struct cli *cli, struct bytes secrets)
{
	struct bytes path, file;
	struct key_info key;
	struct reader r;

	reader_init(&r, secrets.data, secrets.size);
	while (backup_record_read(&r, &path, &file)) {
		if (!keystore_inspect(&key, file) && key.token[0])
			cli_note(cli,
				 "%.*s refers to a PKCS#11 token, which was "
				 "not contacted; the backup does not contain "
				 "its secret",
				 (int)path.size, (const char *)path.data);
	}
}

/* Returns ERR_NOT_PROVEN if the passphrase is missing. */
static enum err check_keys(struct checked_backup *b, struct cli *cli,
			   struct err_text *text)
{
	if (cli_flag(cli, "without-keys") ||
	    !(backup_file_has_keys(b->file) || cli_flag(cli, "with-keys")))
		return ERR_OK;

	const enum err e = checked_backup_unlock(b, cli, text);

	return e == ERR_KEY_NO_PASSPHRASE || (e && b->access.is_code)
		       ? ERR_NOT_PROVEN
		       : e;
}

static int report(struct cli *cli, const struct checked_backup *b,
		  bool lacks_passphrase, uint64_t began_us)
{
	if (b->history.closed.lacking > 0 || b->history.retired.lacking > 0)
		return cli_fail_with(
			cli, ERR_NOT_PROVEN,
			"not proven: the state and the blocks are valid, but "
			"the backup lacks ballots or texts of ended votes",
			"let the node fetch them from its peers, and make a "
			"new backup; or omit --full");
	if (lacks_passphrase)
		return cli_fail_with(
			cli, ERR_NOT_PROVEN,
			"not proven: the ledger is valid, but the keys cannot "
			"be checked without the backup's passphrase",
			"give it with --passphrase-file FILE, or verify only "
			"the ledger with --without-keys");
	note_tokens(cli, b->secrets);
	return cli_emit(cli, checked_backup_answer(b, cli->words[0], began_us),
			checked_backup_show);
}

static int cmd_BACKUP_VERIFY(struct cli *cli)
{
	const uint64_t began_us = clock_mono_us();
	struct err_text text = {""};
	struct checked_backup *b = NULL;
	enum err e = backup_check_key_options(cli, &text);

	if (!e)
		e = checked_backup_open(&b, cli, cli->words[0], NULL, &text);
	if (e == ERR_KEY_NO_PASSPHRASE)
		return cli_fail_with(
			cli, ERR_NOT_PROVEN,
			"not proven: no key or passphrase opens the backup",
			text.text);
	if (!e)
		e = check_keys(b, cli, &text);

	const bool lacks_passphrase = b && e == ERR_NOT_PROVEN;

	if (!e || lacks_passphrase)
		e = checked_backup_prove(b, cli,
					 cli_flag(cli, "full")
						 ? HISTORY_FULL
						 : HISTORY_ALL_BLOCKS,
					 &text);
	if (!e)
		e = history_require_valid(&b->history, &text);

	const int code = e ? cli_fail_code(cli, e, text.text)
			   : report(cli, b, lacks_passphrase, began_us);

	checked_backup_close(&b);
	return code;
}

static const struct cli_option BACKUP_VERIFY_OPTIONS[] = {
	{"genesis-hash", "HASH", false,
	 "Fail unless the backup belongs to the network with this genesis "
	 "hash"},
	{"with-keys", NULL, false, "Fail if the backup contains no keys"},
	{"without-keys", NULL, false,
	 "Verify only the ledger, not the keys in the backup"},
	{"full", NULL, false,
	 "Also replay the blocks before the backup's state snapshot and verify "
	 "the ballots of closed votes, as `db check` does"},
	OPTIONS_END};

const struct cli_command COMMAND_BACKUP_VERIFY = {
	.words = "backup verify",
	.group = CLI_GROUP_DATA,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "Verify a backup file",
	.details =
		"Checks the file's checksum, and verifies its state and "
		"blocks against the validators' certificates. Verifies the "
		"signatures of all its transactions, and that the passphrase "
		"decrypts its keys. Exits with 6 if a check fails, or cannot "
		"be made without a missing passphrase or key. Works offline.",
	.options = BACKUP_VERIFY_OPTIONS,
	.output = BACKUP_OUTPUT,
	.run = cmd_BACKUP_VERIFY,
};

#include "cli/validator/export_import.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "cli/setup/data_dir.h"
#include "cli/setup/setup.h"
#include "cli/validator/seeds.h"
#include "config/config_file.h"
#include "consensus/certificate.h"
#include "crypto/chain_keystore.h"
#include "crypto/key_file.h"
#include "db/blockstore.h"
#include "storage/datadir.h"
#include "storage/exportfile.h"
#include "storage/store_wipe.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SIGN_LOG "keys/sign.log"
#define NODE_KEY "keys/node.key"
/* Enough for hundreds of keys. */
#define RETIRED_KEYS_BYTES (256u << 10)

/* Wipe and free file contents that may include a secret. */
static void forget(uint8_t **data, size_t size)
{
	if (*data)
		secret_wipe(*data, size);
	free(*data);
	*data = NULL;
}

/* --- Export --- */

static enum err read_parts(const struct cli *cli, struct export_file *f,
			   uint8_t *held[EXPORT_PARTS], struct err_text *text)
{
	enum err e = ERR_OK;

	for (int i = 0; !e && i < EXPORT_PARTS; i++) {
		const struct export_part_info *info =
			export_part_info((enum export_part)i);
		char path[FILE_PATH_BYTES];

		e = file_path(path, cli->data_dir, info->name);
		if (!e)
			e = file_read(&held[i], &f->part[i].size, path,
				      EXPORT_BYTES_MAX, text);
		f->part[i].data = held[i];
		if (e == ERR_NOT_FOUND && !info->is_needed)
			e = ERR_OK;
	}
	return e;
}

struct retired_keys {
	char dir[FILE_PATH_BYTES];
	struct writer w;
	enum err error;
	struct err_text *text;
};

static void add_retired_key(void *context, enum err outcome,
			    const struct key_info *info)
{
	struct retired_keys *r = context;
	char path[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;

	if (!r->error)
		r->error = keystore_path(path, r->dir, info->name);
	if (!r->error && outcome)
		r->error = err_set(r->text, outcome, "%s", path);
	if (!r->error)
		r->error = file_read(&data, &size, path, KEY_FILE_MAX, r->text);
	if (r->error)
		return;
	write_u32(&r->w, (uint32_t)size);
	write_bytes(&r->w, data, size);
	forget(&data, size);
}

/* A gateway may still need the retired chain keys, so they move with the
 * validator. `buffer` has RETIRED_KEYS_BYTES. */
static enum err read_retired_keys(const struct cli *cli, struct export_file *f,
				  uint8_t *buffer, struct err_text *text)
{
	struct retired_keys r = {.text = text};
	enum err e = file_path(r.dir, cli->data_dir, "keys");

	writer_init(&r.w, buffer, RETIRED_KEYS_BYTES);
	if (!e)
		e = chain_keystore_list(r.dir, add_retired_key, &r, text);
	if (!e && r.w.bad)
		e = err_set(text, ERR_TOO_LARGE,
			    "there are too many retired chain keys; delete "
			    "those that no gateway needs");
	f->retired_keys = (struct bytes){buffer, r.w.size};
	return e ? e : r.error;
}

/* Read the file back and compare it with the data that was written. */
static enum err check_written(const char *file, const uint8_t *data,
			      size_t size, struct err_text *text)
{
	uint8_t *again = NULL;
	size_t found = 0;
	enum err e = file_read(&again, &found, file, EXPORT_BYTES_MAX, text);

	if (!e && (found != size || memcmp(again, data, size) != 0))
		e = err_set(text, ERR_IO,
			    "verification of %s failed: the data read back "
			    "differs from the data written",
			    file);
	forget(&again, found);
	return e;
}

static enum err write_file(const struct cli *cli, const char *file,
			   const struct signlog_identity *is,
			   struct err_text *text)
{
	struct export_file f = {.is = *is};
	uint8_t *held[EXPORT_PARTS] = {NULL}, *data = NULL;
	uint8_t *retired = mem_alloc(RETIRED_KEYS_BYTES);
	size_t size = 0;
	enum err e = read_parts(cli, &f, held, text);

	if (!e)
		e = read_retired_keys(cli, &f, retired, text);
	if (!e)
		e = seeds_collect(&f.seeds, cli->data_dir, text);
	if (!e) {
		export_file_write(&data, &size, &f);
		e = file_create(file, data, size, 0600, text);
		if (!e) {
			e = check_written(file, data, size, text);
			if (e)
				owner_unlink(file);
		}
	}
	forget(&data, size);
	forget(&retired, RETIRED_KEYS_BYTES);
	seeds_forget(&f.seeds);
	for (int i = 0; i < EXPORT_PARTS; i++)
		forget(&held[i], f.part[i].size);
	return e;
}

/* Move the sign log first: without it the key cannot sign, even if a later step
 * fails. */
static enum err take_away(const struct cli *cli, const char *log,
			  struct err_text *text)
{
	char key[FILE_PATH_BYTES], moved[FILE_PATH_BYTES];
	enum err e = signlog_move(log, text);

	if (!e)
		e = file_path(key, cli->data_dir, NODE_KEY);
	if (!e)
		e = file_path(moved, cli->data_dir, NODE_KEY ".moved");
	if (!e && rename(key, moved) != 0)
		e = file_fail(text, errno, "rename", key);
	return e ? e : file_sync_folder(key, text);
}

enum err validator_file_export(const struct cli *cli, const char *file,
			       struct signlog_identity *is,
			       struct err_text *text)
{
	struct data_lock *lock = NULL;
	char log[FILE_PATH_BYTES];
	enum err e = file_path(log, cli->data_dir, SIGN_LOG);

	if (!e && signlog_has_moved(log))
		return err_set(text, ERR_KEY_MOVED,
			       "it was exported with validator export");
	if (!e)
		e = data_dir_identity(cli, is, text);
	if (!e)
		e = data_lock_take(&lock, cli->data_dir, text);
	if (!e)
		e = signlog_bind(log, is, text);
	if (!e)
		e = signlog_check(log, is, text);
	if (!e)
		e = write_file(cli, file, is, text);
	if (!e) {
		e = take_away(cli, log, text);
		if (e && !signlog_has_moved(log))
			owner_unlink(file); /* The key still signs here. */
	}
	data_lock_release(&lock);
	return e;
}

static bool count_signers(void *context, struct bytes key, struct bytes value)
{
	struct certificate certificate;
	uint32_t *count = context;
	struct reader r;

	(void)key;
	reader_init(&r, value.data, value.size);
	certificate_read(&r, &certificate);
	*count = reader_done(&r) ? certificate.count : 0;
	return false;
}

bool validator_has_only_copy(const char *dir)
{
	const struct store_key any = key_finalization(0);
	struct data_lock *lock = NULL;
	struct store *store = NULL;
	char db[FILE_PATH_BYTES];
	uint32_t signers = 0;
	enum err e = file_path(db, dir, "db");

	if (!e && !store_exists(db))
		return false;
	if (!e)
		e = data_lock_take(&lock, dir, NULL);
	if (!e)
		e = store_open(&store, db, NULL);
	if (!e)
		e = store_last(store, (struct bytes){any.data, 1},
			       count_signers, &signers, NULL);
	store_close(&store);
	data_lock_release(&lock);
	return e != ERR_NOT_FOUND && signers < 2;
}

static bool is_exported(const char *name)
{
	return strcmp(name, "node.key.moved") == 0 ||
	       strcmp(name, CHAIN_KEY_NAME ".key") == 0 ||
	       chain_keystore_is_retired(name);
}

/* Goes by the contents, so that renamed copies of keys are found too. */
static bool is_key_file(const char *path)
{
	uint8_t *data = NULL;
	size_t size = 0;
	const bool is_key =
		!file_read(&data, &size, path, KEY_FILE_MAX, NULL) &&
		keystore_is_file((struct bytes){data, size});

	forget(&data, size);
	return is_key;
}

json_t *validator_keys_left(const char *dir, bool exported)
{
	char keys[FILE_PATH_BYTES], path[FILE_PATH_BYTES];
	json_t *paths = json_array();
	struct dirent **files = NULL;
	const int count = file_path(keys, dir, "keys")
				  ? 0
				  : scandir(keys, &files, NULL, alphasort);

	for (int i = 0; i < count; i++) {
		if (is_exported(files[i]->d_name) == exported &&
		    !file_path(path, keys, files[i]->d_name) &&
		    is_key_file(path))
			json_push(paths, json_cstring(path));
		free(files[i]);
	}
	free(files);
	return paths;
}

/* --- Import --- */

/* Check that the parts match the key and genesis hash in the file's header. */
static enum err check_parts(const struct export_file *f, struct err_text *text)
{
	const struct bytes *key = &f->part[EXPORT_NODE_KEY];
	const struct bytes *log = &f->part[EXPORT_SIGN_LOG];
	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	struct signlog_summary summary;
	struct key_file node;
	struct hash hash;
	enum err e = key_file_decode(&node, key->data, key->size);

	if (!e && !public_key_equal(&node.public_key, &f->is.key))
		e = err_set(
			text, ERR_CHECK_FAILED,
			"the key in the file does not match the file's header");
	secret_wipe(&node, sizeof(node));
	if (!e)
		e = signlog_parse(&summary, log->data, log->size, &f->is, NULL,
				  NULL, text);
	genesis_init(genesis);
	if (!e)
		e = genesis_json_parse(genesis, f->part[EXPORT_GENESIS],
				       "genesis.json in the file", text);
	if (!e) {
		genesis_hash(&hash, genesis);
		if (!hash_equal(&hash, &f->is.genesis))
			e = err_set(text, ERR_CHECK_FAILED,
				    "the genesis in the file does not match "
				    "the file's header");
	}
	genesis_fini(genesis);
	free(genesis);
	return e;
}

/* Check that the directory has no node key, and no genesis of another
 * network. */
static enum err check_place(const struct cli *cli,
			    const struct signlog_identity *is,
			    struct err_text *text)
{
	struct signlog_identity found;
	struct err_text why = {""};
	char path[FILE_PATH_BYTES];
	struct key_info info;
	enum err e = file_path(path, cli->data_dir, "keys");

	if (e)
		return e;
	e = keystore_info(&info, path, "node", &why);
	if (e != ERR_KEY_UNKNOWN)
		return err_set(text, ERR_KEY_EXISTS,
			       "%.160s already has a node key; import into "
			       "another directory",
			       cli->data_dir);
	e = data_dir_genesis(cli, &found.genesis, &why);
	if (e == ERR_NOT_FOUND)
		return ERR_OK;
	if (!e && !hash_equal(&found.genesis, &is->genesis))
		e = err_set(&why, ERR_DATA_OTHER_NETWORK,
			    "genesis.json in the data directory differs from "
			    "the validator's genesis");
	return e ? err_set(text, e, "%s", why.text) : ERR_OK;
}

/* Never overwrite a file. An existing key or sign log is accepted only if it is
 * identical, as after an interrupted import. A different one must be neither
 * lost nor used. */
static enum err put_part(const struct cli *cli, enum export_part part,
			 struct bytes content, struct err_text *text)
{
	const struct export_part_info *info = export_part_info(part);
	char path[FILE_PATH_BYTES];
	uint8_t *there = NULL;
	size_t size = 0;
	enum err e = file_path(path, cli->data_dir, info->name);

	if (e || content.size == 0)
		return e;
	e = file_create(path, content.data, content.size,
			info->is_secret ? 0600 : 0640, text);
	if (e == ERR_FILE_EXISTS && part == EXPORT_CONFIG)
		return config_file_fill(path, content, text);
	if (e != ERR_FILE_EXISTS || !info->is_secret)
		return e == ERR_FILE_EXISTS ? ERR_OK : e;
	e = file_read(&there, &size, path, EXPORT_BYTES_MAX, text);
	if (!e &&
	    (size != content.size || memcmp(there, content.data, size) != 0))
		e = err_set(text, ERR_FILE_EXISTS,
			    "%s already exists and does not belong to the "
			    "imported validator; move it elsewhere",
			    path);
	forget(&there, size);
	return e;
}

static enum err put_retired_keys(const char *keys, struct bytes files,
				 struct err_text *text)
{
	enum err e = ERR_OK;
	struct reader r;

	reader_init(&r, files.data, files.size);
	while (!e && reader_left(&r) > 0) {
		struct bytes file = {.size = read_u32(&r)};

		file.data = read_lend(&r, file.size);
		e = r.bad ? err_set(text, ERR_CHECK_FAILED,
				    "the retired chain keys in the file are "
				    "malformed")
			  : chain_keystore_retire(keys, file, text);
	}
	return e;
}

static enum err put_parts(const struct cli *cli, const struct export_file *f,
			  struct err_text *text)
{
	struct data_lock *lock = NULL;
	char keys[FILE_PATH_BYTES];
	enum err e = setup_folder(cli->data_dir, text);

	if (!e)
		e = file_path(keys, cli->data_dir, "keys");
	if (!e)
		e = setup_folder(keys, text);
	if (!e)
		e = check_place(cli, &f->is, text);
	if (!e)
		e = data_lock_take(&lock, cli->data_dir, text);
	if (!e)
		e = put_retired_keys(keys, f->retired_keys, text);
	if (!e)
		e = seeds_install(keys, f->seeds, text);
	for (int i = 0; !e && i < EXPORT_PARTS; i++)
		e = put_part(cli, (enum export_part)i, f->part[i], text);
	data_lock_release(&lock);
	return e;
}

enum err validator_file_import(const struct cli *cli, const char *file,
			       struct signlog_identity *is,
			       struct err_text *text)
{
	struct export_file f;
	uint8_t *data = NULL;
	size_t size = 0;
	enum err e = file_read_private_once(&data, &size, file,
					    EXPORT_BYTES_MAX, text);

	if (!e)
		e = export_file_read(&f, (struct bytes){data, size}, text);
	if (!e)
		e = check_parts(&f, text);
	if (!e)
		e = put_parts(cli, &f, text);
	if (!e)
		*is = f.is;
	forget(&data, size);
	return e;
}

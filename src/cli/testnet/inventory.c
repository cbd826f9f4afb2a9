/* The list of the keys and certificates that were created with a test network,
 * and the removal of a network.
 *
 * Users keep their own keys beside the network's. So testnet.files has a line
 * "HASH PATH" for each created file, and a file is deleted only while it has
 * that hash. The other files of a node are recognised by their names. */
#include "cli/testnet/internal.h"

#include "backup/unpack.h"
#include "base/assert.h"
#include "base/data_files.h"
#include "base/hex.h"
#include "cli/data/set_aside.h"
#include "db/snapshot_file.h"
#include "storage/store_wipe.h"
#include "storage/trustee_seed.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define INVENTORY	 "testnet.files"
#define LISTED_BYTES_MAX 65536U
#define HASH_DIGITS	 (HASH_HEX_BYTES - 1)

/* The entries of a directory as the keys of an object; none if it is missing.
 */
static json_t *list_entries(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];
	DIR *d = file_path(path, dir, name) ? NULL : opendir(path);
	json_t *names = json_object();
	const struct dirent *entry;

	while (d && (entry = readdir(d))) {
		if (strcmp(entry->d_name, ".") != 0 &&
		    strcmp(entry->d_name, "..") != 0)
			json_object_set_new_nocheck(names, entry->d_name,
						    json_true());
	}
	if (d)
		closedir(d);
	return names;
}

json_t *network_list_keys(const char *dir)
{
	return list_entries(dir, "keys");
}

/* --- Creation --- */

static enum err check_unused(const char *dir, const char *name,
			     struct err_text *text)
{
	json_t *entries = list_entries(dir, name);
	char path[FILE_PATH_BYTES];
	struct stat st;
	const bool is_used =
		!file_path(path, dir, name) && lstat(path, &st) == 0 &&
		(!S_ISDIR(st.st_mode) || json_object_size(entries) > 0);

	json_decref(entries);
	return is_used ? err_set(text, ERR_FILE_EXISTS,
				 "%.160s is in the way of the test network; "
				 "move it, or choose another --dir",
				 path)
		       : ERR_OK;
}

enum err network_check_unused(const struct network_spec *spec,
			      struct err_text *text)
{
	char name[NETWORK_NAME_BYTES];
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < spec->validators + spec->observers;
	     i++) {
		snprintf(name, sizeof(name), "node%u", i);
		e = check_unused(spec->dir, name, text);
	}
	for (uint32_t i = 0; !e && (i < spec->chains || i < spec->demo_token);
	     i++)
		e = check_unused(spec->dir, i ? "chain2" : "chain", text);
	if (!e && spec->tls)
		e = check_unused(spec->dir, NETWORK_CERT_FILE, text);
	if (!e && spec->tls)
		e = check_unused(spec->dir, NETWORK_KEY_FILE, text);
	return e;
}

static bool hash_file(char out[HASH_HEX_BYTES], const char *dir,
		      const char *name)
{
	char path[FILE_PATH_BYTES];
	struct hash hash;
	uint8_t *data;
	size_t size;

	if (file_path(path, dir, name) ||
	    file_read(&data, &size, path, LISTED_BYTES_MAX, NULL))
		return false;
	hash_bytes(&hash, "bcai-gov/testnet-file/1", data, size);
	hash_hex(out, &hash);
	free(data);
	return true;
}

static void put_file(FILE *f, const char *dir, const char *name)
{
	char hash[HASH_HEX_BYTES];

	if (hash_file(hash, dir, name))
		fprintf(f, "%s %s\n", hash, name);
}

static void put_keys(FILE *f, const char *dir, const char *keys,
		     const json_t *earlier)
{
	json_t *entries = list_entries(dir, keys), *unused;
	char path[FILE_PATH_BYTES];
	const char *name;

	json_object_foreach (entries, name, unused) {
		if (!json_object_get(earlier, name) &&
		    !file_path(path, keys, name))
			put_file(f, dir, path);
	}
	json_decref(entries);
}

enum err network_write_inventory(const struct network *net,
				 const json_t *earlier_keys,
				 struct err_text *text)
{
	char path[FILE_PATH_BYTES], *data = NULL;
	size_t size = 0;
	FILE *f = open_memstream(&data, &size);
	enum err e;

	assert(f);
	put_keys(f, net->dir, "keys", earlier_keys);
	for (uint32_t i = 0; i < net->count; i++) {
		if (!file_path(path, net->nodes[i].name, "keys"))
			put_keys(f, net->dir, path, NULL);
	}
	if (net->certificate[0]) {
		put_file(f, net->dir, NETWORK_CERT_FILE);
		put_file(f, net->dir, NETWORK_KEY_FILE);
	}
	fclose(f);
	e = file_path(path, net->dir, INVENTORY);
	if (!e)
		e = file_replace(path, data, size, 0600, text);
	free(data);
	return e;
}

/* --- Removal --- */

/* Whether dir/name exists, and is reached without a link or "..". */
static bool is_inside(char out[FILE_PATH_BYTES], const char *dir,
		      const char *name)
{
	char *real = file_path(out, dir, name) ? NULL : realpath(out, NULL);
	const bool is_same = real && strcmp(real, out) == 0;

	free(real);
	return is_same;
}

static enum err remove_file(const char *dir, const char *name,
			    struct err_text *text)
{
	char path[FILE_PATH_BYTES];

	return !is_inside(path, dir, name) || unlink(path) == 0
		       ? ERR_OK
		       : file_fail(text, errno, "remove", path);
}

static enum err remove_listed(FILE *list, const char *dir,
			      struct err_text *text)
{
	char line[HASH_HEX_BYTES + FILE_PATH_BYTES], hash[HASH_HEX_BYTES];
	const char *name = line + HASH_DIGITS + 1;
	enum err e = ERR_OK;

	while (!e && fgets(line, sizeof(line), list)) {
		line[strcspn(line, "\n")] = '\0';
		if (strlen(line) > HASH_DIGITS && hash_file(hash, dir, name) &&
		    memcmp(hash, line, HASH_DIGITS) == 0)
			e = remove_file(dir, name, text);
	}
	return e;
}

/* Remove the entries of dir/name that `is_own` accepts, and then the directory
 * if it is empty. */
static enum err remove_entries(const char *dir, const char *name,
			       bool (*is_own)(const char *entry),
			       struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	json_t *entries, *unused;
	const char *entry;
	enum err e = ERR_OK;

	if (!is_inside(path, dir, name))
		return ERR_OK;
	entries = list_entries(dir, name);
	json_object_foreach (entries, entry, unused) {
		if (!e && is_own(entry))
			e = file_remove_tree(path, entry, text);
	}
	json_decref(entries);
	(void)rmdir(path);
	return e;
}

static bool is_written_by_node(const char *entry)
{
	return strcmp(entry, "sign.log") == 0 ||
	       strcmp(entry, "sign.log.outdated") == 0 ||
	       fnmatch(TRUSTEE_SEED_PATTERN, entry, 0) == 0;
}

static bool is_key_of_node(const char *entry)
{
	return is_written_by_node(entry) || strcmp(entry, "node.key") == 0;
}

static bool is_chain_entry(const char *entry)
{
	return strcmp(entry, "log") == 0 || strcmp(entry, "cache") == 0 ||
	       strcmp(entry, "state.json") == 0;
}

/* Earlier releases wrote no inventory. They refused to replace these keys, so
 * the network has created them. The voters' keys may be the user's, and stay.
 */
static enum err remove_unlisted(const struct network *net,
				struct err_text *text)
{
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < net->count; i++) {
		const struct network_node *n = &net->nodes[i];
		const bool has_evm_keys = net->chain_count > 0 && !n->observer;

		e = remove_entries(n->dir, "keys", is_key_of_node, text);
		if (!e && has_evm_keys)
			e = remove_file(n->dir, "keys/chain.key", text);
		if (!e && has_evm_keys)
			e = remove_file(n->dir, "keys/payer.key", text);
	}
	if (!e && net->chain_count > 0)
		e = remove_file(net->keys, "faucet.key", text);
	if (!e && net->certificate[0])
		e = remove_file(net->dir, NETWORK_CERT_FILE, text);
	if (!e && net->certificate[0])
		e = remove_file(net->dir, NETWORK_KEY_FILE, text);
	return e;
}

static bool is_journal(const char *entry)
{
	return fnmatch("*.journal", entry, 0) == 0;
}

/* Beside a user's own key, a journal may belong to another network. */
static enum err remove_lone_journals(const char *dir, struct err_text *text)
{
	json_auto_t *entries = list_entries(dir, "keys");
	const char *entry;
	json_t *unused;

	json_object_foreach (entries, entry, unused) {
		if (!is_journal(entry))
			return ERR_OK;
	}
	return remove_entries(dir, "keys", is_journal, text);
}

static enum err remove_keys(const struct network *net, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	FILE *list =
		is_inside(path, net->dir, INVENTORY) ? fopen(path, "re") : NULL;
	enum err e = list ? remove_listed(list, net->dir, text)
			  : remove_unlisted(net, text);

	if (list)
		fclose(list);
	if (!e)
		e = remove_lone_journals(net->dir, text);
	(void)rmdir(net->keys);
	return e;
}

/* A directory with a similar name may be the user's own copy. */
static bool is_set_aside(const char *entry)
{
	return fnmatch("@(" SET_ASIDE_NAME "|" UNPACK_OLD_FOLDER ")"
		       "?(-[0-9]|-[0-9][0-9])",
		       entry, FNM_EXTMATCH) == 0;
}

/* An archive may have a user's keys. */
static bool is_other_node_entry(const char *entry)
{
	const struct data_file *f = data_file_find("", entry);

	return f && f->scope != DATA_ARCHIVE && strcmp(entry, "db") != 0 &&
	       strcmp(entry, SNAPSHOT_FOLDER) != 0;
}

static enum err remove_store(const char *dir, const char *name,
			     struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e;

	if (!is_inside(path, dir, name))
		return ERR_OK;
	e = store_wipe_begin(path, text);
	if (!e)
		e = store_wipe_finish(path, text);
	(void)rmdir(path);
	return e;
}

static bool is_snapshot(const char *entry)
{
	return !entry[strspn(entry, "0123456789")];
}

static enum err remove_snapshots(const char *dir, const char *name,
				 struct err_text *text)
{
	return remove_entries(dir, name, is_snapshot, text);
}

/* Apply `remove_data` to the directories that wipes and restores have left in
 * dir/name. */
static enum err remove_set_aside(const char *dir, const char *name,
				 enum err (*remove_data)(const char *,
							 const char *,
							 struct err_text *),
				 struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	json_t *entries, *unused;
	const char *entry;
	enum err e = ERR_OK;

	if (!is_inside(path, dir, name))
		return ERR_OK;
	entries = list_entries(dir, name);
	json_object_foreach (entries, entry, unused) {
		if (!e && is_set_aside(entry))
			e = remove_data(path, entry, text);
	}
	json_decref(entries);
	return e;
}

/* The directories of the store and the snapshots may also contain a user's
 * files, such as a backup. */
static enum err remove_ledger(const char *dir, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = remove_set_aside(dir, "db", remove_store, text);

	if (!e)
		e = remove_set_aside(dir, SNAPSHOT_FOLDER, remove_snapshots,
				     text);
	if (!e)
		e = remove_store(dir, "db", text);
	if (!e && is_inside(path, dir, SNAPSHOT_FOLDER))
		e = snapshot_remove_all(dir, text);
	return e;
}

/* The manifest goes last, so that an interrupted removal can be repeated. */
enum err network_remove_own(const struct network *net, bool *is_gone,
			    struct err_text *text)
{
	enum err e = remove_keys(net, text);

	for (uint32_t i = 0; !e && i < net->count; i++) {
		e = remove_entries(net->nodes[i].dir, "keys",
				   is_written_by_node, text);
		if (!e)
			e = remove_ledger(net->nodes[i].dir, text);
		if (!e)
			e = remove_entries(net->dir, net->nodes[i].name,
					   is_other_node_entry, text);
	}
	for (uint32_t i = 0; !e && i < net->chain_count; i++)
		e = remove_entries(net->dir, net->chains[i].name,
				   is_chain_entry, text);
	if (!e)
		e = remove_file(net->dir, INVENTORY, text);
	if (!e)
		e = remove_file(net->dir, CLI_TESTNET_FILE, text);
	*is_gone = !e && rmdir(net->dir) == 0;
	return e;
}

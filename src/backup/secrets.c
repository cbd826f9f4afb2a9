#include "backup/secrets.h"

#include "backup/site_files.h"
#include "base/arena.h"
#include "base/owner.h"
#include "crypto/envelope.h"
#include "crypto/key_file.h"
#include "storage/datadir.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/fsuid.h>
#include <sys/stat.h>

#define KEYS		"keys"
#define FILES_BYTES_MAX (BACKUP_SECRETS_BYTES_MAX - ENVELOPE_EXTRA_BYTES)
/* Leaves space for the suffix of a temporary file. */
#define MAIL_NAME_BYTES_MAX 200u

void backup_secrets_forget(struct bytes *files)
{
	if (files->data)
		secret_wipe((void *)files->data, files->size);
	free((void *)files->data);
	*files = (struct bytes){NULL, 0};
}

struct gathering {
	const char *data_dir;
	struct writer w;
	enum err error;
	struct err_text *text, *omitted;
	unsigned omitted_count;
};

static enum err add_file(struct gathering *g, const char *name,
			 const char *path)
{
	struct bytes file;
	uint8_t *data;
	enum err e = file_read(&data, &file.size, path, BACKUP_CONFIG_BYTES_MAX,
			       g->text);

	if (e)
		return e;
	file.data = data;
	backup_record_write(&g->w,
			    (struct bytes){(const uint8_t *)name, strlen(name)},
			    file);
	backup_secrets_forget(&file);
	return g->w.bad ? err_set(g->text, ERR_TOO_LARGE,
				  "there are too many keys")
			: ERR_OK;
}

static void add_key(void *context, enum err outcome,
		    const struct key_info *info)
{
	struct gathering *g = context;
	char name[FILE_PATH_BYTES], path[FILE_PATH_BYTES];

	if (!g->error)
		g->error = keystore_path(name, KEYS, info->name);
	if (!g->error)
		g->error = file_path(path, g->data_dir, name);
	if (!g->error && outcome && outcome != ERR_KEY_KIND)
		g->error = err_set(g->text, outcome, "%s", path);
	if (!g->error)
		g->error = add_file(g, name, path);
}

static bool is_file_in(struct bytes path, const char *dir)
{
	const size_t skip = strlen(dir);

	return path.size > skip && path.size - skip <= MAIL_NAME_BYTES_MAX &&
	       memcmp(path.data, dir, skip) == 0 && path.data[skip] != '.' &&
	       !memchr(path.data + skip, '/', path.size - skip) &&
	       !memchr(path.data, '\0', path.size);
}

bool backup_is_mail_path(struct bytes path)
{
	return is_file_in(path, BACKUP_MAIL "/") ||
	       is_file_in(path, BACKUP_REMINDERS "/");
}

bool backup_is_site_path(struct bytes path)
{
	return is_file_in(path, BACKUP_SITE_FILES "/");
}

static void omit(struct gathering *g, const char *name)
{
	if (g->omitted_count++ == 0)
		err_set(g->omitted, ERR_IO, "%.150s", name);
}

static bool add_optional(struct gathering *g, const char *name,
			 const char *path, size_t max)
{
	const struct bytes key = {(const uint8_t *)name, strlen(name)};
	const size_t used = g->w.size + key.size + BACKUP_RECORD_EXTRA;
	struct bytes file;
	uint8_t *data;

	if (!(backup_is_mail_path(key) || backup_is_site_path(key)) ||
	    used > FILES_BYTES_MAX)
		return false;
	if (max > FILES_BYTES_MAX - used)
		max = FILES_BYTES_MAX - used;
	if (file_read(&data, &file.size, path, max, NULL))
		return false;
	file.data = data;
	backup_record_write(&g->w, key, file);
	backup_secrets_forget(&file);
	return true;
}

/* Links are not followed, because root may run the backup. */
static bool add_regular(struct gathering *g, const char *name)
{
	char path[FILE_PATH_BYTES];
	struct stat st;

	return !file_path(path, g->data_dir, name) && lstat(path, &st) == 0 &&
	       S_ISREG(st.st_mode) &&
	       add_optional(g, name, path, FILES_BYTES_MAX);
}

static int is_journal(const struct dirent *entry)
{
	return fnmatch("journal*.ndjson", entry->d_name, 0) == 0;
}

static int is_other(const struct dirent *entry)
{
	return entry->d_name[0] != '.' && !is_journal(entry);
}

/* The current journal sorts before its archives, and those newest first. */
static int descending(const struct dirent **a, const struct dirent **b)
{
	return strcmp((*b)->d_name, (*a)->d_name);
}

static void add_directory(struct gathering *g, const char *dir,
			  int (*is_wanted)(const struct dirent *))
{
	char path[FILE_PATH_BYTES];
	struct dirent **found = NULL;
	const int count =
		file_path(path, g->data_dir, dir)
			? 0
			: scandir(path, &found, is_wanted, descending);

	if (count < 0 && errno != ENOENT)
		omit(g, dir);
	for (int i = 0; i < count; i++) {
		if (!file_path(path, dir, found[i]->d_name) &&
		    strcmp(path, BACKUP_REMINDERS) != 0 &&
		    !add_regular(g, path))
			omit(g, path);
		free(found[i]);
	}
	free(found);
}

/* Root reads with the rights of the directory's owner, who chose the paths and
 * links. The order is by importance, because the space is limited. */
static void add_site_files(struct gathering *g, const char *config)
{
	struct config_set *set = config_new();
	struct err_text text;
	const bool is_valid = !config_load_file(set, config, &text);
	struct owner_ids owner;
	const bool switches = data_dir_service_user(&owner, g->data_dir);
	const int group = switches ? setfsgid(owner.gid) : 0;
	const int user = switches ? setfsuid(owner.uid) : 0;

	add_directory(g, BACKUP_SITE_FILES, is_other);
	for (enum site_file f = SITE_FILE_LOGO; is_valid && f < SITE_FILE_COUNT;
	     f++) {
		const char *path = site_file_path(f, config_get(set));

		if (path[0] && !add_optional(g, site_file_name(f), path,
					     BACKUP_CONFIG_BYTES_MAX))
			omit(g, path);
	}
	add_directory(g, BACKUP_REMINDERS, is_other);
	add_directory(g, BACKUP_MAIL, is_other);
	add_directory(g, BACKUP_MAIL, is_journal);
	if (switches)
		owner_leave((struct owner_ids){(uid_t)user, (gid_t)group});
	config_free(&set);
}

static void add_further(struct gathering *g, const char *config)
{
	add_site_files(g, config);
	if (g->omitted_count > 1) {
		const struct err_text first = *g->omitted;

		err_set(g->omitted, ERR_IO, "%.150s and %u more", first.text,
			g->omitted_count - 1);
	}
}

static enum err gather(struct gathering *g, const char *config)
{
	char keys[FILE_PATH_BYTES];
	enum err e = add_file(g, BACKUP_CONFIG_NAME, config);

	if (!e || e == ERR_NOT_FOUND)
		e = file_path(keys, g->data_dir, KEYS);
	if (!e)
		e = keystore_list(keys, add_key, g, g->text);
	if (!e && !g->error)
		add_further(g, config);
	return e ? e : g->error;
}

enum err backup_secrets_gather(struct bytes *files, const char *data_dir,
			       const char *config, struct err_text *omitted,
			       struct err_text *text)
{
	struct gathering g = {
		.data_dir = data_dir, .text = text, .omitted = omitted};
	enum err e;

	writer_init(&g.w, mem_alloc(FILES_BYTES_MAX), FILES_BYTES_MAX);
	e = gather(&g, config);
	*files = (struct bytes){g.w.data, g.w.size};
	if (e)
		backup_secrets_forget(files);
	return e;
}

enum err backup_secrets_seal(struct bytes *sealed,
			     const struct stream_key *ledger,
			     struct bytes files,
			     const struct passphrase *passphrase)
{
	const size_t size = (ledger ? sizeof(ledger->b) : 0) + files.size;
	uint8_t *out = mem_alloc(size + ENVELOPE_EXTRA_BYTES);
	struct bytes clear;
	struct writer w;
	enum err e;

	writer_init(&w, mem_alloc(size + 1), size);
	if (ledger)
		write_bytes(&w, ledger->b, sizeof(ledger->b));
	if (files.size > 0)
		write_bytes(&w, files.data, files.size);
	clear = (struct bytes){w.data, w.size};
	e = envelope_seal(out, clear, passphrase);
	*sealed = (struct bytes){out, size + ENVELOPE_EXTRA_BYTES};
	backup_secrets_forget(&clear);
	return e;
}

static bool is_named(struct bytes path, const char *name)
{
	return path.size == strlen(name) &&
	       memcmp(path.data, name, path.size) == 0;
}

/* A restore writes to this path, so it must stay inside keys/. */
static bool is_key_path(struct bytes path)
{
	const size_t around = strlen(KEYS "/.key");
	char name[KEY_NAME_BYTES] = "", again[FILE_PATH_BYTES];

	if (path.size <= around || path.size - around >= sizeof(name))
		return false;
	memcpy(name, path.data + strlen(KEYS "/"), path.size - around);
	return !keystore_path(again, KEYS, name) && is_named(path, again);
}

bool backup_secrets_hold(struct bytes files, const struct public_key *node)
{
	bool good = true, has_node = false;
	struct bytes path, file;
	struct reader r;

	reader_init(&r, files.data, files.size);
	while (good && backup_record_read(&r, &path, &file)) {
		struct key_file key;

		if (is_named(path, BACKUP_CONFIG_NAME) ||
		    backup_is_mail_path(path) || backup_is_site_path(path))
			continue;
		good = is_key_path(path) &&
		       !key_file_decode(&key, file.data, file.size);
		if (good && is_named(path, KEYS "/node.key"))
			good = has_node =
				key.kind == KEY_ED25519 &&
				public_key_equal(&key.public_key, node);
		secret_wipe(&key, sizeof(key));
	}
	return good && has_node && reader_done(&r);
}

/* The plaintext begins with the ledger key, unless `ledger` is NULL. */
static enum err open_envelope(struct bytes *files, struct stream_key *ledger,
			      int fd, struct backup_span envelope,
			      const struct public_key *node,
			      const struct passphrase *passphrase,
			      struct err_text *text)
{
	const size_t skip = ledger ? sizeof(ledger->b) : 0;
	const size_t size = envelope.size - ENVELOPE_EXTRA_BYTES - skip;
	uint8_t *sealed = mem_alloc(envelope.size),
		*clear = mem_alloc(envelope.size);
	enum err e = backup_read_stored(fd, sealed, envelope, text);

	*files = (struct bytes){clear, size};
	if (!e) {
		e = envelope_open(clear, (struct bytes){sealed, envelope.size},
				  passphrase);
		if (!e && ledger)
			memcpy(ledger->b, clear, skip);
		memmove(clear, clear + skip, size);
		secret_wipe(clear + size, skip);
		if (!e && size > 0 && !backup_secrets_hold(*files, node))
			e = ERR_CHECK_FAILED;
		if (e)
			err_set(text, e, "cannot open the keys in the backup");
	}
	free(sealed);
	if (e)
		backup_secrets_forget(files);
	return e;
}

enum err backup_secrets_open_front(struct bytes *files,
				   struct backup_cipher *cipher, int fd,
				   const struct passphrase *passphrase,
				   struct err_text *text)
{
	return open_envelope(files, &cipher->key, fd, cipher->front.envelope,
			     &cipher->front.label.node, passphrase, text);
}

enum err backup_secrets_open(struct bytes *files, const struct backup_file *f,
			     const struct passphrase *passphrase,
			     struct err_text *text)
{
	const struct backup_span envelope = f->cipher
						    ? f->cipher->front.envelope
						    : f->parts[BACKUP_SECRETS];
	struct stream_key ledger;
	enum err e;

	*files = (struct bytes){NULL, 0};
	if (!backup_file_has_keys(f) || envelope.size <= ENVELOPE_EXTRA_BYTES)
		return err_set(text, ERR_CHECK_FAILED,
			       "the backup contains no keys");
	e = open_envelope(files, f->cipher ? &ledger : NULL, f->fd, envelope,
			  &f->about.node, passphrase, text);
	if (!e && f->cipher &&
	    !secret_equal(&ledger, &f->cipher->key, sizeof(ledger))) {
		backup_secrets_forget(files);
		e = err_set(text, ERR_CHECK_FAILED,
			    "the passphrase opens the keys in the backup, but "
			    "not its ledger");
	}
	secret_wipe(&ledger, sizeof(ledger));
	return e;
}

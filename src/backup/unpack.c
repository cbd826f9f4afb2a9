/* Installation of a backup into a data directory.
 *
 * No node starts while the marker WHOLE exists. As a second safeguard,
 * genesis.json is removed first and installed last. The store and
 * the snapshots are staged inside their own directories, which may be on other
 * disks. */
#include "backup/unpack.h"

#include "backup/secrets.h"
#include "base/log.h"
#include "config/config_file.h"
#include "config/privacy.h"
#include "db/join_stage.h"
#include "db/snapshot_file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define GENESIS	    "genesis.json"
#define WHOLE	    UNPACK_FOLDER "/whole"
#define COMING	    "restored"
#define WRITE_BYTES ((size_t)256 << 10)

static enum err make_keys_folder(char out[FILE_PATH_BYTES], const char *dir,
				 struct err_text *text)
{
	if (file_path(out, dir, "keys"))
		return err_set(text, ERR_IO, "path too long");
	if (mkdir(out, 0700) != 0 && errno != EEXIST)
		return file_fail(text, errno, "create directory", out);
	return file_sync_folder(out, text);
}

static enum err sync_entry(const char *dir, const char *name,
			   struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, dir, name);
	int fd;

	if (e)
		return e;
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0 || fsync(fd) != 0)
		e = file_fail(text, errno, "sync", path);
	if (fd >= 0)
		close(fd);
	return e;
}

/* --- Filling --- */

struct filling {
	const char *stage;
	char snapshot[FILE_PATH_BYTES];
	struct store *store;
	struct store_batch batch;
	char path[FILE_PATH_BYTES];
	int fd; /* of that file, while it is written */
	backup_visit *watch;
	void *context;
};

/* Not synced, because LevelDB deletes most logs before they reach the disk. */
static enum err write_records(struct filling *f, struct err_text *text)
{
	const struct store_batch *batch = &f->batch;
	enum err e = store_write(f->store, &batch, 1, false, text);

	store_batch_clear(&f->batch);
	return e;
}

static enum err put_page(struct filling *f, struct bytes page,
			 struct err_text *text)
{
	struct bytes key, value;
	struct reader r;

	reader_init(&r, page.data, page.size);
	while (backup_record_read(&r, &key, &value))
		store_batch_put(&f->batch, key.data, key.size, value.data,
				value.size);
	return f->batch.size >= WRITE_BYTES ? write_records(f, text) : ERR_OK;
}

static enum err put_file(struct filling *f, const struct backup_piece *piece,
			 struct err_text *text)
{
	if (f->fd < 0) {
		if (piece->kind == BACKUP_SNAPSHOT)
			memcpy(f->path, f->snapshot, sizeof(f->path));
		else if (file_path(f->path, f->stage,
				   backup_file_name(piece->kind)))
			return err_set(text, ERR_IO, "path too long");
		f->fd = open(f->path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
			     0640);
	}
	if (f->fd < 0 ||
	    !file_write_all(f->fd, piece->data.data, piece->data.size) ||
	    (piece->is_last && fsync(f->fd) != 0))
		return file_fail(text, errno, "write", f->path);
	if (!piece->is_last)
		return ERR_OK;
	close(f->fd);
	f->fd = -1;
	return file_sync_folder(f->path, text);
}

static enum err put_piece(void *context, const struct backup_piece *piece,
			  struct err_text *text)
{
	struct filling *f = context;
	enum err e = f->watch(f->context, piece, text);

	if (e || piece->kind < BACKUP_GENESIS)
		return e;
	return piece->kind == BACKUP_PAGE ? put_page(f, piece->data, text)
					  : put_file(f, piece, text);
}

static enum err put_private(const char *dir, const char *name,
			    struct bytes content, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, dir, name);

	return e ? e
		 : file_replace(path, content.data, content.size, 0600, text);
}

static enum err make_mail_folders(const char *stage, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_make_folder(path, stage, BACKUP_MAIL, text);

	if (!e && chmod(path, 0700) != 0)
		e = file_fail(text, errno, "restrict", path);
	return e ? e : file_make_folder(path, stage, BACKUP_REMINDERS, text);
}

enum err unpack_settings(const char *stage, struct bytes config,
			 struct bytes secrets, struct err_text *text)
{
	char name[FILE_PATH_BYTES], made[FILE_PATH_BYTES];
	struct bytes path, content;
	struct reader r;
	enum err e = make_keys_folder(name, stage, text);

	if (!e && config.size > 0)
		e = put_private(stage, BACKUP_CONFIG_NAME, config, text);
	reader_init(&r, secrets.data, secrets.size);
	while (!e && backup_record_read(&r, &path, &content)) {
		snprintf(name, sizeof(name), "%.*s", (int)path.size,
			 (const char *)path.data);
		if (backup_is_mail_path(path) &&
		    !file_is_there(stage, BACKUP_REMINDERS))
			e = make_mail_folders(stage, text);
		else if (backup_is_site_path(path))
			e = file_make_folder(made, stage, BACKUP_SITE_FILES,
					     text);
		if (!e)
			e = put_private(stage, name, content, text);
	}
	return e;
}

enum err unpack_node_files(const char *stage, const struct backup_file *f,
			   struct err_text *text)
{
	enum err e = ERR_OK;

	for (enum backup_kind k = BACKUP_PEERS; !e && k <= BACKUP_AUDIT; k++) {
		uint8_t *data = NULL;

		e = file_remove_tree(stage, backup_file_name(k), text);
		if (e || f->parts[k].size == 0)
			continue;
		e = backup_file_part(f, &data, k, text);
		if (!e)
			e = put_private(stage, backup_file_name(k),
					(struct bytes){data, f->parts[k].size},
					text);
		free(data);
	}
	return e;
}

static enum err open_places(struct filling *f, const char *dir,
			    uint64_t snapshot, struct err_text *text)
{
	char place[FILE_PATH_BYTES], name[24];
	enum err e = file_make_folder(place, dir, SNAPSHOT_FOLDER, text);

	snprintf(name, sizeof(name), "%" PRIu64, snapshot);
	if (!e)
		e = file_make_folder(f->path, place, UNPACK_FOLDER, text);
	if (!e)
		e = file_path(f->snapshot, f->path, name);
	if (!e)
		e = file_make_folder(place, dir, "db", text);
	if (!e)
		e = file_path(f->path, place, UNPACK_FOLDER);
	return e ? e : store_open(&f->store, f->path, text);
}

/* Sync the logs of a closed store. LevelDB has synced only its tables. */
static enum err sync_logs(const char *store, struct err_text *text)
{
	enum err e = ERR_OK;
	DIR *d = opendir(store);

	if (!d)
		return file_fail(text, errno, "open directory", store);
	for (struct dirent *f = readdir(d); f && !e; f = readdir(d)) {
		if (fnmatch("*.log", f->d_name, 0) == 0)
			e = sync_entry(store, f->d_name, text);
	}
	closedir(d);
	return e ? e : sync_entry(store, ".", text);
}

enum err unpack_fill(char stage[FILE_PATH_BYTES], const char *dir,
		     const struct backup_file *f, backup_visit *watch,
		     void *context, struct err_text *text)
{
	struct filling to = {
		.stage = stage, .fd = -1, .watch = watch, .context = context};
	enum err e = file_make_folder(stage, dir, UNPACK_FOLDER, text);

	store_batch_init(&to.batch);
	if (!e)
		e = open_places(&to, dir, f->about.snapshot, text);
	if (!e)
		e = backup_file_each(f, put_piece, &to, text);
	if (!e)
		e = write_records(&to, text);
	store_close(&to.store);
	store_batch_fini(&to.batch);
	if (to.fd >= 0)
		close(to.fd);
	if (!e)
		e = file_path(to.path, dir, "db/" UNPACK_FOLDER);
	return e ? e : sync_logs(to.path, text);
}

/* --- Installation; every step is idempotent --- */

static enum err move_unsynced(const char *from, const char *to,
			      const char *name, struct err_text *text)
{
	char before[FILE_PATH_BYTES], after[FILE_PATH_BYTES];

	if (file_path(before, from, name) || file_path(after, to, name))
		return err_set(text, ERR_IO, "path too long");
	return rename(before, after) == 0
		       ? ERR_OK
		       : file_fail(text, errno, "rename to", after);
}

static enum err move(const char *from, const char *to, const char *name,
		     struct err_text *text)
{
	enum err e = move_unsynced(from, to, name, text);

	return e ? e : sync_entry(to, ".", text);
}

static bool is_folder(DIR *d, const char *name)
{
	struct stat st;

	return fstatat(dirfd(d), name, &st, 0) == 0 && S_ISDIR(st.st_mode);
}

/* Move the files of `from` into `parent`/`name`, which is created if needed. */
static enum err move_files(const char *from, const char *parent,
			   const char *name, struct err_text *text)
{
	char to[FILE_PATH_BYTES] = "";
	enum err e = ERR_OK;
	DIR *d = opendir(from);

	if (!d)
		return file_fail(text, errno, "open directory", from);
	for (struct dirent *f = readdir(d); f && !e; f = readdir(d)) {
		if (is_folder(d, f->d_name))
			continue;
		if (!to[0])
			e = file_make_folder(to, parent, name, text);
		if (!e)
			e = move_unsynced(from, to, f->d_name, text);
	}
	closedir(d);
	/* Also syncs the moves of an interrupted earlier run. */
	return e || !file_is_there(parent, name)
		       ? e
		       : sync_entry(parent, name, text);
}

/* The name of the staging directory records the progress: while it is
 * UNPACK_FOLDER, the files beside it are old; once it is COMING, they are
 * new. */
static enum err replace(const char *dir, const char *name,
			struct err_text *text)
{
	char place[FILE_PATH_BYTES], waiting[FILE_PATH_BYTES],
		coming[FILE_PATH_BYTES];
	enum err e = ERR_OK;

	if (file_path(place, dir, name) ||
	    file_path(waiting, place, UNPACK_FOLDER) ||
	    file_path(coming, place, COMING))
		return err_set(text, ERR_IO, "path too long");
	if (file_is_there(place, UNPACK_FOLDER)) {
		e = move_files(place, place, UNPACK_OLD_FOLDER, text);
		if (!e)
			e = file_move(waiting, coming, text);
	}
	return e ? e : move_files(coming, dir, name, text);
}

/* Copies, because the keys directory may be on a separate disk. The copy is
 * staged where unpack_drop finds it after a crash. */
static enum err add_key(const char *from, const char *to, const char *name,
			struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct bytes content;
	uint8_t *data;
	enum err e = file_path(path, from, name);

	if (e || file_is_there(to, name))
		return e;
	e = file_read(&data, &content.size, path, BACKUP_CONFIG_BYTES_MAX,
		      text);
	if (e)
		return e;
	content.data = data;
	e = file_make_folder(path, to, UNPACK_FOLDER, text);
	if (!e)
		e = put_private(path, name, content, text);
	backup_secrets_forget(&content);
	return e ? e : move(path, to, name, text);
}

static enum err add_keys(const char *stage, const char *dir,
			 struct err_text *text)
{
	char from[FILE_PATH_BYTES], to[FILE_PATH_BYTES];
	enum err e = file_path(from, stage, "keys");
	DIR *d;

	if (!e)
		e = make_keys_folder(to, dir, text);
	if (e)
		return e;
	d = opendir(from);
	if (!d)
		return file_fail(text, errno, "open directory", from);
	for (struct dirent *f = readdir(d); f && !e; f = readdir(d))
		e = add_key(from, to, f->d_name, text);
	closedir(d);
	return e;
}

/* These marks record chain events as settled, and the restored state may be too
 * old to contain those events. */
static enum err remove_marks(const char *dir, struct err_text *text)
{
	enum err e = ERR_OK;
	DIR *d = opendir(dir);

	if (!d)
		return file_fail(text, errno, "open directory", dir);
	for (struct dirent *f = readdir(d); f && !e; f = readdir(d)) {
		if (fnmatch("chain-*.mark", f->d_name, 0) == 0)
			e = file_remove_tree(dir, f->d_name, text);
	}
	closedir(d);
	return e;
}

static enum err add(const char *stage, const char *dir, const char *name,
		    struct err_text *text)
{
	return file_is_there(stage, name) && !file_is_there(dir, name)
		       ? move(stage, dir, name, text)
		       : ERR_OK;
}

/* The directory may keep a configuration that lacks the backup's settings. */
static enum err keep_private(const char *stage, const char *dir,
			     struct err_text *text)
{
	struct config_set *set = config_new();
	char path[FILE_PATH_BYTES];
	struct err_text unused;
	enum err e = file_path(path, stage, BACKUP_CONFIG_NAME);

	if (!e && !config_load_file(set, path, &unused))
		e = privacy_record(config_get(set), dir, text);
	config_free(&set);
	return e;
}

static enum err add_config(const char *stage, const char *dir,
			   struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct bytes yaml;
	uint8_t *data;
	enum err e = add(stage, dir, BACKUP_CONFIG_NAME, text);

	if (e || !file_is_there(stage, BACKUP_CONFIG_NAME))
		return e;
	e = file_path(path, stage, BACKUP_CONFIG_NAME);
	if (!e)
		e = file_read(&data, &yaml.size, path, BACKUP_CONFIG_BYTES_MAX,
			      text);
	if (e)
		return e;
	yaml.data = data;
	e = file_path(path, dir, BACKUP_CONFIG_NAME);
	if (!e)
		e = config_file_fill(path, yaml, text);
	backup_secrets_forget(&yaml);
	return e;
}

/* An existing directory is newer than the backup's, unless it is empty. */
static enum err add_mail(const char *stage, const char *dir,
			 struct err_text *text)
{
	char path[FILE_PATH_BYTES];

	if (file_is_there(stage, BACKUP_MAIL) &&
	    !file_path(path, dir, BACKUP_MAIL))
		(void)rmdir(path);
	return add(stage, dir, BACKUP_MAIL, text);
}

/* File by file, because the credentials that fetched the backup may be there
 * already. */
static enum err add_site_files(const char *stage, const char *dir,
			       struct err_text *text)
{
	char from[FILE_PATH_BYTES], to[FILE_PATH_BYTES];
	DIR *d = file_path(from, stage, BACKUP_SITE_FILES) ? NULL
							   : opendir(from);
	enum err e;

	if (!d)
		return errno == ENOENT ? ERR_OK
				       : file_fail(text, errno, "open",
						   BACKUP_SITE_FILES);
	e = file_make_folder(to, dir, BACKUP_SITE_FILES, text);
	for (struct dirent *f = readdir(d); f && !e; f = readdir(d))
		e = add(from, to, f->d_name, text);
	closedir(d);
	return e;
}

static enum err finish(const char *dir, struct err_text *text)
{
	char stage[FILE_PATH_BYTES];
	enum err e = file_path(stage, dir, UNPACK_FOLDER);

	if (!e)
		e = file_remove_tree(dir, GENESIS, text);
	if (!e)
		e = replace(dir, "db", text);
	if (!e)
		e = replace(dir, SNAPSHOT_FOLDER, text);
	if (!e)
		e = remove_marks(dir, text);
	if (!e)
		e = join_end(dir, text);
	if (!e)
		e = add_keys(stage, dir, text);
	if (!e)
		e = keep_private(stage, dir, text);
	if (!e)
		e = add_config(stage, dir, text);
	if (!e)
		e = add_mail(stage, dir, text);
	if (!e)
		e = add_site_files(stage, dir, text);
	for (enum backup_kind k = BACKUP_PEERS; !e && k <= BACKUP_ANCHORS; k++)
		e = add(stage, dir, backup_file_name(k), text);
	if (!e)
		e = move(stage, dir, GENESIS, text);
	return e ? e : unpack_drop(dir, text);
}

/* The data that an earlier restore replaced may be the only copy of its blocks,
 * so it gets the first free number. */
static enum err keep_earlier(const char *dir, const char *part,
			     struct err_text *text)
{
	char place[FILE_PATH_BYTES], from[FILE_PATH_BYTES], to[FILE_PATH_BYTES];
	char name[sizeof(UNPACK_OLD_FOLDER "-4294967295")] = UNPACK_OLD_FOLDER;
	const enum err e = file_path(place, dir, part);

	if (e || !file_is_there(place, name))
		return e;
	for (unsigned i = 1; file_is_there(place, name); i++)
		snprintf(name, sizeof(name), UNPACK_OLD_FOLDER "-%u", i);
	if (file_path(from, place, UNPACK_OLD_FOLDER) ||
	    file_path(to, place, name))
		return err_set(text, ERR_IO, "path too long");
	return file_move(from, to, text);
}

enum err unpack_commit(const char *dir, const struct hash *backup,
		       struct err_text *text)
{
	enum err e = keep_earlier(dir, "db", text);

	if (!e)
		e = keep_earlier(dir, SNAPSHOT_FOLDER, text);
	if (!e)
		e = put_private(dir, WHOLE,
				(struct bytes){backup->b, HASH_BYTES}, text);
	return e ? e : finish(dir, text);
}

enum err unpack_drop(const char *dir, struct err_text *text)
{
	static const char *const LEFT[] = {
		WHOLE,
		UNPACK_FOLDER,
		"keys/" UNPACK_FOLDER,
		"db/" UNPACK_FOLDER,
		"db/" COMING,
		SNAPSHOT_FOLDER "/" UNPACK_FOLDER,
		SNAPSHOT_FOLDER "/" COMING,
	};
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < sizeof(LEFT) / sizeof(LEFT[0]); i++)
		e = file_remove_tree(dir, LEFT[i], text);
	return e;
}

enum err backup_check_restored(const char *dir, struct err_text *text)
{
	if (!file_is_there(dir, WHOLE))
		return ERR_OK;
	return err_set(text, ERR_DATA_DAMAGED,
		       "a restore into %.150s was interrupted; run `bcai-gov "
		       "restore` again",
		       dir);
}

enum err backup_at_start(const char *dir, struct err_text *text)
{
	struct err_text why = {""};
	enum err e = backup_check_restored(dir, text);

	if (!e && unpack_drop(dir, &why))
		log_warn(STORAGE,
			 "cannot remove the temporary files of a restore: %s",
			 why.text);
	return e;
}

static bool has_new_files(const char *dir, const char *name)
{
	char place[FILE_PATH_BYTES];

	return !file_path(place, dir, name) &&
	       (file_is_there(place, UNPACK_FOLDER) ||
		file_is_there(place, COMING));
}

/* False if the restore is complete, or the store has been wiped since. */
static bool can_finish(const char *dir)
{
	return file_is_there(dir, UNPACK_FOLDER "/" GENESIS) &&
	       has_new_files(dir, "db") && has_new_files(dir, SNAPSHOT_FOLDER);
}

enum err unpack_recover(const char *dir, struct hash *finished,
			struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	uint8_t *raw;
	size_t size;
	enum err e = file_path(path, dir, WHOLE);

	*finished = (struct hash){{0}};
	if (!file_is_there(dir, WHOLE))
		return unpack_drop(dir, text);
	if (!e)
		e = file_read(&raw, &size, path, HASH_BYTES, text);
	if (e)
		return e;
	if (can_finish(dir) || !file_is_there(dir, UNPACK_FOLDER "/" GENESIS))
		memcpy(finished->b, raw, size);
	free(raw);
	return can_finish(dir) ? finish(dir, text) : unpack_drop(dir, text);
}

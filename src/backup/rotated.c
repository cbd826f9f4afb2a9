#include "backup/rotated.h"

#include "backup/file.h"
#include "backup/name.h"
#include "base/clock.h"
#include "base/files.h"

#include <dirent.h>
#include <fcntl.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define STATE_BYTES_MAX 65536U

bool backup_has_rotated_name(const char *path)
{
	struct backup_name name;

	return backup_name_parse(&name, path);
}

void backup_begin_series(const char *data_dir)
{
	char path[FILE_PATH_BYTES];

	if (!file_path(path, data_dir, "genesis.json"))
		(void)utimensat(AT_FDCWD, path, NULL, 0);
}

/* Pass pieces of the file to `visit`, until that returns an error. */
static void read_start(int dir, const char *name, backup_visit *visit,
		       void *out)
{
	const int fd = openat(dir, name, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	struct backup_file *file = NULL;
	struct err_text text;

	if (fd < 0)
		return;
	if (!backup_file_open(&file, fd, 2, visit, out, &text))
		backup_file_close(&file);
	close(fd);
}

/* The secrets, if any, directly follow the metadata. */
static enum err find_secrets(void *out, const struct backup_piece *piece,
			     struct err_text *text)
{
	(void)text;
	*(bool *)out = piece->kind == BACKUP_SECRETS;
	return piece->kind == BACKUP_ABOUT ? ERR_OK : ERR_STALE;
}

bool backup_has_keys(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];
	bool has_keys = false;

	if (!file_path(path, dir, name))
		read_start(AT_FDCWD, path, find_secrets, &has_keys);
	return has_keys;
}

static enum err take_about(void *out, const struct backup_piece *piece,
			   struct err_text *text)
{
	struct backup_about about;

	(void)text;
	if (piece->kind == BACKUP_ABOUT &&
	    backup_about_read(&about, piece->data))
		*(struct backup_about *)out = about;
	return ERR_STALE;
}

/* All zeros for an unreadable file. The field `config` is not valid. */
static struct backup_about read_about(DIR *dir, const char *name)
{
	struct backup_about about = {0};

	read_start(dirfd(dir), name, take_about, &about);
	return about;
}

static DIR *open_backups(const char *data_dir)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;

	if (file_path(path, data_dir, BACKUP_STATE_FILE) ||
	    file_read(&data, &size, path, STATE_BYTES_MAX, NULL))
		return NULL;

	json_t *state = json_loadb((const char *)data, size, 0, NULL);
	const char *name = json_string_value(json_object_get(state, "dir"));
	DIR *dir = name ? opendir(name) : NULL;

	json_decref(state);
	free(data);
	return dir;
}

uint64_t backup_rotated_height(const char *data_dir, const struct hash *genesis,
			       const struct public_key *node, uint64_t after_ms)
{
	DIR *dir = open_backups(data_dir);
	uint64_t height = 0;

	if (!dir)
		return 0;
	for (struct dirent *f = readdir(dir); f; f = readdir(dir)) {
		if (!backup_has_rotated_name(f->d_name))
			continue;

		const struct backup_about a = read_about(dir, f->d_name);

		if (a.height > height && a.made_ms > after_ms &&
		    a.made_ms <= clock_wall_ms() &&
		    hash_equal(&a.genesis, genesis) &&
		    public_key_equal(&a.node, node))
			height = a.height;
	}
	closedir(dir);
	return height;
}

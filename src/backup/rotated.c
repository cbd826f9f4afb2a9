#include "backup/rotated.h"

#include "backup/file.h"
#include "backup/name.h"
#include "base/arena.h"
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

/* All zeros for an unreadable file. The field `config` is not valid. */
struct start {
	struct backup_about about;
	bool is_backup, has_keys;
};

/* The secrets, if any, directly follow the metadata. */
static enum err take_piece(void *out, const struct backup_piece *piece,
			   struct err_text *text)
{
	struct start *start = out;
	struct backup_about about;

	(void)text;
	start->has_keys = piece->kind == BACKUP_SECRETS;
	if (piece->kind != BACKUP_ABOUT)
		return ERR_STALE;
	start->is_backup = true;
	if (!start->about.made_ms && backup_about_read(&about, piece->data))
		start->about = about;
	return ERR_OK;
}

static struct start read_start(int dir, const char *name)
{
	const int fd = openat(dir, name, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	struct backup_file *file = NULL;
	struct backup_front front;
	struct start start = {0};
	struct err_text text;

	if (fd < 0)
		return start;
	if (backup_front_peek(&front, fd))
		start = (struct start){front.label, true,
				       backup_front_has_keys(&front)};
	else if (!backup_file_open(&file, fd, 2, take_piece, &start, &text))
		backup_file_close(&file);
	close(fd);
	return start;
}

bool backup_has_keys(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];

	return !file_path(path, dir, name) &&
	       read_start(AT_FDCWD, path).has_keys;
}

bool backup_lacks_keys(const char *path)
{
	const struct start start = read_start(AT_FDCWD, path);

	return start.is_backup && !start.has_keys;
}

char *backup_rotation_dir(const char *data_dir)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;

	if (file_path(path, data_dir, BACKUP_STATE_FILE) ||
	    file_read(&data, &size, path, STATE_BYTES_MAX, NULL))
		return NULL;

	json_auto_t *state = json_loadb((const char *)data, size, 0, NULL);
	const char *dir = json_string_value(json_object_get(state, "dir"));

	free(data);
	return dir && dir[0] ? mem_copy(dir, strlen(dir) + 1) : NULL;
}

bool backup_was_rotated_since(const char *path, const struct hash *genesis,
			      const struct public_key *node, uint64_t after_ms)
{
	DIR *dir = opendir(path);
	bool is_found = false;

	if (!dir)
		return false;
	for (struct dirent *f = readdir(dir); f && !is_found;
	     f = readdir(dir)) {
		if (!backup_has_rotated_name(f->d_name))
			continue;

		const struct backup_about a =
			read_start(dirfd(dir), f->d_name).about;

		is_found = a.height > 0 && a.made_ms > after_ms &&
			   a.made_ms <= clock_wall_ms() &&
			   hash_equal(&a.genesis, genesis) &&
			   public_key_equal(&a.node, node);
	}
	closedir(dir);
	return is_found;
}

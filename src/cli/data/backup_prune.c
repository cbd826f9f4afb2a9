#include "cli/data/backup_prune.h"

#include "backup/name.h"
#include "backup/rotated.h"
#include "base/clock.h"
#include "base/clock_sync.h"
#include "base/owner.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DAY_BYTES   (BACKUP_ID_DIGITS + sizeof("-2000-01-01") - 1)
#define MARK_SUFFIX ".before-restore"
#define MARK_BYTES  (BACKUP_NAME_BYTES + sizeof(MARK_SUFFIX))

/* A new network never deletes the backups of its predecessor. */
static bool is_sibling(const char *name, const char *fresh)
{
	return backup_has_rotated_name(name) &&
	       strncmp(name, fresh, BACKUP_ID_DIGITS) == 0;
}

uint64_t backup_written_ms(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];
	struct stat st;

	return file_path(path, dir, name) || stat(path, &st) != 0
		       ? 0
		       : (uint64_t)st.st_mtim.tv_sec * 1000 +
				 (uint64_t)st.st_mtim.tv_nsec / 1000000;
}

/* Another account's backup may have keys, and that account rotates it. */
static bool is_readable(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];

	return !file_path(path, dir, name) &&
	       faccessat(AT_FDCWD, path, R_OK, AT_EACCESS) == 0;
}

/* An empty file marks the last backup before a restore, so that it survives a
 * second restore on the same day. */
static void name_mark(char out[MARK_BYTES], const char *name)
{
	snprintf(out, MARK_BYTES, "%.*s" MARK_SUFFIX, BACKUP_NAME_BYTES, name);
}

static bool is_marked(const char *dir, const char *name)
{
	char mark[MARK_BYTES];

	name_mark(mark, name);
	return file_is_there(dir, mark);
}

static enum err add_mark(const char *dir, const char *name,
			 struct err_text *text)
{
	char mark[MARK_BYTES], path[FILE_PATH_BYTES];

	name_mark(mark, name);

	const enum err e = file_path(path, dir, mark);

	return e ? e : file_replace(path, "", 0, 0640, text);
}

static enum err delete_backup(const char *dir, const char *name,
			      struct err_text *text)
{
	char mark[MARK_BYTES], path[FILE_PATH_BYTES];

	name_mark(mark, name);
	if (file_path(path, dir, name) || owner_unlink(path) != 0 ||
	    (file_is_there(dir, mark) &&
	     (file_path(path, dir, mark) || owner_unlink(path) != 0)))
		return file_fail(text, errno, "delete", name);
	return ERR_OK;
}

/* A backup with a future date would pass for the newest until that date. */
static enum err set_aside(const char *dir, const char *name,
			  struct err_text *text)
{
	char from[FILE_PATH_BYTES], to[FILE_PATH_BYTES], aside[MARK_BYTES];

	snprintf(aside, sizeof(aside), "%.*s.misdated", BACKUP_NAME_BYTES,
		 name);
	if (file_path(from, dir, name) || file_path(to, dir, aside))
		return file_fail(text, ENAMETOOLONG, "rename", name);

	const struct owner_ids ids = owner_enter(from);
	const int failed = rename(from, to);

	owner_leave(ids);
	return failed ? file_fail(text, errno, "rename", name) : ERR_OK;
}

/* While block time is ahead of the clock, either of them may be wrong. Only the
 * backups that are made in that period rotate, because a rollback needs an
 * earlier backup, and a later date may be the true date. */
void backup_note_block_time(const struct rotation *r, const char *fresh,
			    uint64_t block_ms)
{
	if (block_ms <= clock_wall_ms() + CLOCK_JUMP_MS)
		json_object_del(r->state, "ahead_since");
	else if (!json_object_get(r->state, "ahead_since"))
		json_put(r->state, "ahead_since", json_cstring(fresh));
}

static bool rotates(const struct rotation *r, const char *name,
		    const char *fresh)
{
	const char *first = json_get_text(r->state, "ahead_since");

	return is_sibling(name, fresh) && strcmp(name, fresh) != 0 &&
	       (!first[0] ||
		(strcmp(name, first) >= 0 && strcmp(name, fresh) < 0));
}

enum err backup_prune(const struct rotation *r, const char *fresh,
		      struct err_text *text)
{
	const uint64_t restored_ms =
		backup_written_ms(r->cli->data_dir, "genesis.json");
	char day[BACKUP_NAME_BYTES] = "";
	struct dirent **list;
	bool was_earlier = false, keys_seen = backup_has_keys(r->dir, fresh);
	uint64_t days = 1;
	enum err e = ERR_OK;
	int count = scandir(r->dir, &list, NULL, alphasort);

	if (count < 0)
		return file_fail(text, errno, "list", r->dir);
	while (count-- > 0) {
		const char *name = list[count]->d_name;
		const bool is_rotated = !e && rotates(r, name, fresh);

		if (is_rotated && strncmp(name, fresh, DAY_BYTES) > 0) {
			e = set_aside(r->dir, name, text);
		} else if (is_rotated) {
			const bool is_earlier =
				restored_ms <=
					backup_written_ms(r->dir, fresh) &&
				backup_written_ms(r->dir, name) < restored_ms;
			const bool is_last =
				is_marked(r->dir, name) ||
				(strncmp(name, day, DAY_BYTES) != 0 &&
				 strncmp(name, fresh, DAY_BYTES) != 0);
			const bool is_kept =
				days < r->keep &&
				(is_last || (is_earlier && !was_earlier));
			const bool has_last_keys =
				!keys_seen && backup_has_keys(r->dir, name);

			days += is_kept;
			keys_seen |= has_last_keys;
			if (!is_kept && has_last_keys)
				json_put(r->state, "spared",
					 json_cstring(name));
			else if (!is_kept &&
				 (keys_seen || is_readable(r->dir, name)))
				e = delete_backup(r->dir, name, text);
			else if (is_kept && !is_last)
				e = add_mark(r->dir, name, text);
			memcpy(day, name, DAY_BYTES);
			was_earlier |= is_earlier;
		}
		free(list[count]);
	}
	free((void *)list);
	return e;
}

uint64_t backup_count(const struct rotation *r)
{
	const char *spared = json_get_text(r->state, "spared");
	DIR *d = opendir(r->dir);
	char name[BACKUP_NAME_BYTES];
	uint64_t count = 0;

	if (!d)
		return 0;
	backup_name_begin(name, &r->genesis, clock_wall_ms());
	for (struct dirent *f = readdir(d); f; f = readdir(d))
		count += is_sibling(f->d_name, name) &&
			 strcmp(f->d_name, spared) != 0 &&
			 is_readable(r->dir, f->d_name);
	closedir(d);
	return count;
}

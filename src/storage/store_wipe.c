#include "storage/store_wipe.h"

#include "base/files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <unistd.h>

#define MARK "WIPED"

static bool is_leveldbs(const char *name)
{
	static const char *const NAMES[] = {
		"CURRENT",	   "LOCK",	 "LOG",	       "LOG.old",
		"MANIFEST-[0-9]*", "[0-9]*.ldb", "[0-9]*.log", "[0-9]*.dbtmp",
	};

	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++) {
		if (fnmatch(NAMES[i], name, 0) == 0)
			return true;
	}
	return false;
}

static bool is_marked(char mark[FILE_PATH_BYTES], const char *path)
{
	return file_path(mark, path, MARK) == ERR_OK && access(mark, F_OK) == 0;
}

bool store_exists(const char *path)
{
	char mark[FILE_PATH_BYTES];
	DIR *d = opendir(path);
	bool any = false;

	if (!d)
		return errno != ENOENT;
	for (struct dirent *f = readdir(d); f && !any; f = readdir(d))
		any = is_leveldbs(f->d_name);
	closedir(d);
	return any && !is_marked(mark, path);
}

enum err store_wipe_begin(const char *path, struct err_text *text)
{
	char mark[FILE_PATH_BYTES];
	int fd;

	if (file_path(mark, path, MARK) != ERR_OK)
		return err_set(text, ERR_IO, "path too long");
	/* Empty, so that a full disk takes it. */
	fd = open(mark, O_WRONLY | O_CREAT | O_CLOEXEC, 0640);
	if (fd < 0)
		return errno == ENOENT ? ERR_OK
				       : file_fail(text, errno, "create", mark);
	close(fd);
	return file_sync_folder(mark, text);
}

enum err store_wipe_finish(const char *path, struct err_text *text)
{
	char mark[FILE_PATH_BYTES];
	enum err e = ERR_OK;
	DIR *d;

	if (!is_marked(mark, path))
		return ERR_OK;
	d = opendir(path);
	if (!d)
		return file_fail(text, errno, "open directory", path);
	for (struct dirent *f = readdir(d); f && !e; f = readdir(d)) {
		if (is_leveldbs(f->d_name) &&
		    unlinkat(dirfd(d), f->d_name, 0) != 0)
			e = file_fail(text, errno, "remove a file in", path);
	}
	closedir(d);
	if (!e)
		e = file_sync_folder(mark, text);
	if (!e && unlink(mark) != 0)
		e = file_fail(text, errno, "remove", mark);
	return e ? e : file_sync_folder(mark, text);
}

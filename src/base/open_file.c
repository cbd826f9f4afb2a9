#include "base/open_file.h"

#include <errno.h>

#define GONE "was deleted or moved"

const char *open_file_compare(struct stat *known, const char *path)
{
	struct stat now;

	if (stat(path, &now) != 0)
		return errno == ENOENT || errno == ENOTDIR || errno == ESTALE
			       ? GONE
			       : NULL;
	if (now.st_dev != known->st_dev || now.st_ino != known->st_ino)
		return "was replaced";
	if (now.st_size < known->st_size)
		return "was overwritten";
	*known = now;
	return NULL;
}

const char *open_file_loss(int fd, const char *path, size_t size)
{
	struct stat known;

	if (fstat(fd, &known) != 0)
		return GONE;
	known.st_size = (off_t)size;
	return open_file_compare(&known, path);
}

#include "config/config_file.h"

#include "base/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define BLANK_BYTES_MAX (1u << 20)

/* Resolve only one level, because a further link may belong to another user. */
static bool read_link(char out[FILE_PATH_BYTES], const char *path)
{
	char to[FILE_PATH_BYTES];
	const char *slash = strrchr(path, '/');
	const ssize_t size = readlink(path, to, sizeof(to));
	int folder, n;

	if (size <= 0 || (size_t)size == sizeof(to))
		return false;
	folder = slash && to[0] != '/' ? (int)(slash + 1 - path) : 0;
	n = snprintf(out, FILE_PATH_BYTES, "%.*s%.*s", folder, path, (int)size,
		     to);
	return n > 0 && n < FILE_PATH_BYTES;
}

void config_file_target(char out[FILE_PATH_BYTES], const char *path)
{
	struct stat link, file;
	const bool counts = lstat(path, &link) == 0 && read_link(out, path) &&
			    lstat(out, &file) == 0 && S_ISREG(file.st_mode) &&
			    (link.st_uid == 0 || link.st_uid == geteuid() ||
			     link.st_uid == file.st_uid);

	if (!counts)
		snprintf(out, FILE_PATH_BYTES, "%s", path);
}

mode_t config_file_mode(const char *target)
{
	struct stat st;

	return stat(target, &st) == 0 ? st.st_mode & 0777 : 0600;
}

bool config_file_is_link(const char *path)
{
	struct stat st;

	return lstat(path, &st) == 0 && S_ISLNK(st.st_mode);
}

enum err config_file_replace(const char *path, struct bytes yaml,
			     struct err_text *text)
{
	char target[FILE_PATH_BYTES];

	config_file_target(target, path);
	return file_replace(target, yaml.data, yaml.size,
			    config_file_mode(target), text);
}

static bool has_only_comments(const char *yaml)
{
	const char *at = yaml + strspn(yaml, " \t\n");

	while (*at == '#') {
		at += strcspn(at, "\n");
		at += strspn(at, " \t\n");
	}
	return *at == '\0';
}

bool config_file_is_blank(const char *path)
{
	char *yaml = NULL;
	const bool is_blank = !text_read(&yaml, path, BLANK_BYTES_MAX, NULL) &&
			      has_only_comments(yaml);

	free(yaml);
	return is_blank;
}

enum err config_file_fill(const char *path, struct bytes yaml,
			  struct err_text *text)
{
	char target[FILE_PATH_BYTES];

	config_file_target(target, path);
	return strcmp(target, path) != 0 && config_file_is_blank(target)
		       ? config_file_replace(path, yaml, text)
		       : ERR_OK;
}

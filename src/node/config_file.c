#include "node/config_file.h"

#include "base/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define BLANK_BYTES_MAX (1u << 20)

void config_file_target(char out[FILE_PATH_BYTES], const char *path)
{
	struct stat link, file;
	char *real = NULL;

	if (lstat(path, &link) == 0 && S_ISLNK(link.st_mode))
		real = realpath(path, NULL);
	if (real && strlen(real) < FILE_PATH_BYTES && stat(real, &file) == 0 &&
	    S_ISREG(file.st_mode) &&
	    (link.st_uid == 0 || link.st_uid == file.st_uid))
		path = real;
	snprintf(out, FILE_PATH_BYTES, "%s", path);
	free(real);
}

enum err config_file_replace(const char *path, struct bytes yaml,
			     struct err_text *text)
{
	char target[FILE_PATH_BYTES];
	struct stat st;

	config_file_target(target, path);
	return file_replace(target, yaml.data, yaml.size,
			    stat(target, &st) == 0 ? st.st_mode & 0777 : 0600,
			    text);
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

enum err config_file_fill(const char *path, struct bytes yaml,
			  struct err_text *text)
{
	char *old = NULL;
	const bool is_blank = !text_read(&old, path, BLANK_BYTES_MAX, NULL) &&
			      has_only_comments(old);

	free(old);
	return is_blank ? config_file_replace(path, yaml, text) : ERR_OK;
}

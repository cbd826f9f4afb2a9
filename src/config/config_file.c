#include "config/config_file.h"

#include "base/arena.h"
#include "base/text.h"
#include "config/config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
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

static bool begins_with(const char *text, const char *start)
{
	return strncasecmp(text, start, strlen(start)) == 0;
}

/* Count the entries of `bootstrap` that have this node key. */
static enum err count_bootstrap(unsigned *out, const char *path,
				const char *yaml, const char *node_id,
				struct err_text *text)
{
	struct config_set *set = config_new();
	const enum err e = config_load_text(set, path, yaml, text);
	const struct config_list *list = &config_get(set)->bootstrap;

	*out = 0;
	for (unsigned i = 0; !e && i < list->count; i++)
		*out += begins_with(list->items[i], node_id);
	config_free(&set);
	return e;
}

/* Edits `yaml` in place. */
static void drop_bootstrap_lines(char *yaml, const char *node_id)
{
	bool is_in_list = false;

	for (char *line = yaml; *line;) {
		const char *dash = line + strspn(line, " ");
		char *next = line + strcspn(line, "\n");

		next += *next == '\n';
		if (!strchr(" #-\r\n", *line))
			is_in_list = begins_with(line, "bootstrap:");
		if (is_in_list && *dash == '-' &&
		    begins_with(dash + strspn(dash, "- \"'"), node_id))
			memmove(line, next, strlen(next) + 1);
		else
			line = next;
	}
}

enum err config_file_drop_bootstrap(const char *path, const char *node_id,
				    bool *is_changed, struct err_text *text)
{
	char target[FILE_PATH_BYTES], *yaml = NULL;
	unsigned count = 0;
	enum err e = text_read(&yaml, path, CONFIG_FILE_BYTES, text);

	*is_changed = false;
	if (!e)
		e = count_bootstrap(&count, path, yaml, node_id, text);
	if (!e && count > 0) {
		config_file_target(target, path);
		drop_bootstrap_lines(yaml, node_id);
		/* Root must not copy the target of another user's link. */
		if (config_file_is_link(target) ||
		    count_bootstrap(&count, path, yaml, node_id, NULL) ||
		    count > 0)
			e = err_set(text, ERR_CONFIG,
				    "%.150s cannot be edited automatically",
				    path);
		else
			e = config_file_replace(
				path,
				(struct bytes){(uint8_t *)yaml, strlen(yaml)},
				text);
		*is_changed = !e;
	}
	free(yaml);
	return e;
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

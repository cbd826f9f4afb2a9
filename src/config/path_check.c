#include "config/path_check.h"

#include "base/data_files.h"
#include "base/files.h"

#include <errno.h>
#include <fnmatch.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define LINKS_MAX 8u
#define OUTPUTS	  3u

/* The directory entry that opening a path would use or create. */
struct entry {
	char parent[FILE_PATH_BYTES + 1];
	char name[FILE_PATH_BYTES];
};

static void split(struct entry *out, const char *path)
{
	char copy[FILE_PATH_BYTES];

	snprintf(copy, sizeof(copy), "%s", path);
	snprintf(out->name, sizeof(out->name), "%s", basename(copy));
	snprintf(copy, sizeof(copy), "%s", path);
	/* With the slash, a regular file gives ENOTDIR. */
	snprintf(out->parent, sizeof(out->parent), "%s/", dirname(copy));
}

/* Unlike realpath(), follows a link whose target does not exist yet. */
static void resolve(struct entry *out, const char *path)
{
	char at[FILE_PATH_BYTES], target[FILE_PATH_BYTES];

	snprintf(at, sizeof(at), "%s", path);
	for (unsigned i = 0; i < LINKS_MAX; i++) {
		const ssize_t size = readlink(at, target, sizeof(target) - 1);

		split(out, at);
		if (size <= 0)
			return;
		target[size] = '\0';
		if (target[0] == '/')
			memcpy(at, target, (size_t)size + 1);
		else if (file_path(at, out->parent, target))
			return;
	}
}

enum err path_check_parent(const char *key, const char *path,
			   struct err_text *text)
{
	struct err_text why = {""};
	struct entry entry;
	enum err e;

	resolve(&entry, path);
	if (access(entry.parent, W_OK | X_OK) == 0)
		return ERR_OK;
	e = config_refused(&why, errno, key, entry.parent);
	return err_set(text, e, "%s%s", why.text,
		       path[0] == '/' ? ""
				      : "; a relative path depends on the "
					"working directory, so use an "
					"absolute path");
}

static bool have_same_parent(const struct entry *a, const struct entry *b)
{
	struct stat x, y;

	return stat(a->parent, &x) == 0 && stat(b->parent, &y) == 0 &&
	       x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

static bool is_same(const char *path, const char *other)
{
	struct entry a, b;
	struct stat st;

	/* A terminal can serve as both input and output. */
	if (!path[0] || !other[0] ||
	    (stat(path, &st) == 0 && S_ISCHR(st.st_mode)))
		return false;
	resolve(&a, path);
	resolve(&b, other);
	return strcmp(a.name, b.name) == 0 && have_same_parent(&a, &b);
}

/* Only the last component of `pattern` can have wildcards. */
static bool matches(const char *path, const char *pattern)
{
	struct entry a, b;

	resolve(&a, path);
	split(&b, pattern);
	return fnmatch(b.name, a.name, 0) == 0 && have_same_parent(&a, &b);
}

/* The socket and the log are the entries that these settings may name. */
static bool is_output(const struct data_file *f)
{
	return strcmp(f->pattern, "admin.sock") == 0 ||
	       strcmp(f->pattern, "log") == 0;
}

static enum err check_own_files(const char *key, const char *path,
				const char *dir, struct err_text *text)
{
	char own[FILE_PATH_BYTES];

	for (const struct data_file *f = DATA_FILES; path[0] && f->pattern;
	     f++) {
		if (is_output(f) || file_path(own, dir, f->pattern))
			continue;
		if (strpbrk(f->pattern, "*[") ? matches(path, own)
					      : is_same(path, own))
			return err_set(text, ERR_CONFIG,
				       "%s: the node uses this path for its "
				       "own %s; choose another path",
				       key, f->pattern);
	}
	return ERR_OK;
}

enum err path_check_distinct(const struct config *c, struct err_text *text)
{
	char usual[FILE_PATH_BYTES];
	/* The first OUTPUTS settings are written, and the others are read. */
	const char *const paths[][2] = {
		{"socket", c->socket[0] ? c->socket : usual},
		{"socket_ro", c->socket_ro},
		{"log_file", c->log_file},
		{"passphrase_file", c->passphrase_file},
		{"token_pin_file", c->token_pin_file},
		{"http.cert", c->http.cert},
		{"http.key", c->http.key},
		{"site.logo", c->http.site.logo},
		{"alerts.command", c->alerts.command},
	};
	enum err e = ERR_OK;

	if (file_path(usual, c->data_dir, "admin.sock"))
		return err_set(text, ERR_CONFIG, "data_dir: path too long");
	for (size_t i = 0; !e && i < OUTPUTS; i++) {
		for (size_t k = i + 1; k < sizeof(paths) / sizeof(paths[0]);
		     k++) {
			if (is_same(paths[i][1], paths[k][1]))
				return err_set(text, ERR_CONFIG,
					       "%s and %s have the same path: "
					       "%s",
					       paths[i][0], paths[k][0],
					       paths[k][1]);
		}
		e = check_own_files(paths[i][0], paths[i][1], c->data_dir,
				    text);
	}
	return e;
}

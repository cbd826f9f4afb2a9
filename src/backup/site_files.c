#include "backup/site_files.h"

#include "backup/secrets.h"
#include "base/arena.h"
#include "base/files.h"
#include "base/text.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

const char *site_file_name(enum site_file file)
{
	return file == SITE_FILE_LOGO ? BACKUP_SITE_FILES "/site.logo"
				      : BACKUP_SITE_FILES "/alerts.command";
}

const char *site_file_path(enum site_file file, const struct config *config)
{
	return file == SITE_FILE_LOGO ? config->http.site.logo
				      : config->alerts.command;
}

static bool read_path(char out[FILE_PATH_BYTES], enum site_file file,
		      const char *yaml)
{
	struct config_set *set = config_new();
	struct err_text text;
	const bool is_valid =
		!config_load_text(set, BACKUP_CONFIG_NAME, yaml, &text);

	snprintf(out, FILE_PATH_BYTES, "%s",
		 site_file_path(file, config_get(set)));
	config_free(&set);
	return is_valid;
}

/* The text is edited, so that its comments stay. The parser finds out which
 * occurrence of the old path is the setting. */
static bool replace_missing(char **yaml, enum site_file file, const char *path)
{
	char old[FILE_PATH_BYTES], found[FILE_PATH_BYTES], *edited;

	if (!read_path(old, file, *yaml) || !old[0] || access(old, F_OK) == 0)
		return false;
	for (const char *at = strstr(*yaml, old); at;
	     at = strstr(at + 1, old)) {
		if (asprintf(&edited, "%.*s%s%s", (int)(at - *yaml), *yaml,
			     path, at + strlen(old)) < 0)
			mem_exhausted();
		if (read_path(found, file, edited) &&
		    strcmp(found, path) == 0) {
			free(*yaml);
			*yaml = edited;
			return true;
		}
		free(edited);
	}
	return false;
}

enum err site_files_relink(const char *stage, const char *dir, bool *lacks_logo,
			   struct err_text *text)
{
	char config[FILE_PATH_BYTES], path[FILE_PATH_BYTES], home[PATH_MAX],
		*yaml;
	bool has_changed = false;
	enum err e = ERR_OK;

	if (!realpath(dir, home))
		return file_fail(text, errno, "find", dir);
	if (!file_path(path, stage, site_file_name(SITE_FILE_ALERT_COMMAND)) &&
	    chmod(path, 0700) != 0 && errno != ENOENT)
		return file_fail(text, errno, "set the mode of", path);
	if (file_path(config, stage, BACKUP_CONFIG_NAME) ||
	    text_read(&yaml, config, CONFIG_FILE_BYTES, NULL))
		return ERR_OK;
	for (enum site_file f = SITE_FILE_LOGO; f < SITE_FILE_COUNT; f++) {
		if (file_is_there(stage, site_file_name(f)) &&
		    !file_path(path, home, site_file_name(f)))
			has_changed |= replace_missing(&yaml, f, path);
		else if (f == SITE_FILE_LOGO && lacks_logo &&
			 replace_missing(&yaml, f, ""))
			has_changed = *lacks_logo = true;
	}
	if (has_changed)
		e = file_replace(config, yaml, strlen(yaml), 0600, text);
	free(yaml);
	return e;
}

/* The files that the configuration names and that a backup includes: the logo
 * and the alert command. SPEC backup 3. */
#ifndef BCAI_BACKUP_SITE_FILES_H
#define BCAI_BACKUP_SITE_FILES_H

#include "config/config.h"

enum site_file { SITE_FILE_LOGO, SITE_FILE_ALERT_COMMAND, SITE_FILE_COUNT };

/* The file's path in a backup, and after a restore in the data directory. */
const char *site_file_name(enum site_file file);
/* The configured path, or "". */
const char *site_file_path(enum site_file file, const struct config *config);

/* Where this machine lacks a configured file, make the configuration in `stage`
 * name the restored copy in `dir`. If there is no copy of the logo and
 * `lacks_logo` is not NULL, unset the logo and report that there. */
enum err site_files_relink(const char *stage, const char *dir, bool *lacks_logo,
			   struct err_text *text) MUST_USE;

#endif

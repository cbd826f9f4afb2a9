/* The hashes in the names of the app's files, which depend on the node's build.
 */
#ifndef BCAI_CLI_LOAD_HTTP_APP_FILES_H
#define BCAI_CLI_LOAD_HTTP_APP_FILES_H

#include "cli/load/http_client.h"

#define APP_HASH_BYTES 32U

struct app_files {
	char version[APP_HASH_BYTES]; /* $V: the directory of the bundles */
	char members[APP_HASH_BYTES]; /* $M: the script for private sites */
	char chunk[APP_HASH_BYTES];   /* $C: its first import */
};

/* Read the version from the site, and with `has_scripts` the other hashes. The
 * site's loop needs a periodic timer. Returns ERR_UNREACHABLE on any failure.
 */
enum err app_files_find(struct app_files *out, struct http_site *site,
			bool has_scripts, struct err_text *text) MUST_USE;

#endif

/* The hash in the names of the app's files, which depends on the build. */
#ifndef BCAI_CLI_LOAD_HTTP_APP_FILES_H
#define BCAI_CLI_LOAD_HTTP_APP_FILES_H

#include "cli/load/http_client.h"

#define APP_HASH_BYTES 32U

struct app_files {
	char version[APP_HASH_BYTES]; /* $V: the directory of the bundles */
};

/* Read the version from the site, whose loop needs a periodic timer. Returns
 * ERR_UNREACHABLE on any failure. */
enum err app_files_find(struct app_files *out, struct http_site *site,
			struct err_text *text) MUST_USE;

#endif

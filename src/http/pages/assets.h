/* The files of the web app, which embed.sh compiles into the daemon. */
#ifndef BCAI_HTTP_PAGES_ASSETS_H
#define BCAI_HTTP_PAGES_ASSETS_H

#include <stdbool.h>
#include <stddef.h>

#define ASSET_DASHBOARD	      "/dashboard/index.html"
#define ASSET_DASHBOARD_NODES "/dashboard/nodes.json" /* generated */

struct asset {
	const char *path; /* "/index.html"; NULL ends the list */
	const char *data;
	size_t size;
};

extern const struct asset WEB_ASSETS[];
extern const size_t WEB_ASSET_COUNT;
/* The bundles are below /v/WEB_VERSION/, each with a Brotli copy FILE.br. */
extern const char WEB_VERSION[];
/* The dashboard's content security policy. It ends with connect-src, so that
 * origins can be appended. */
extern const char ASSET_POLICY_DASHBOARD[];

/* Returns NULL if no file with this path is built in. */
const struct asset *asset_find(const char *path);
const char *asset_media_type(const char *path);
/* Returns true if `path` is one of the paths of the dashboard page. */
bool asset_is_dashboard(const char *path);

#endif

/* The files of the web app, as embed.sh builds them into the daemon. */
#ifndef BCAI_HTTP_ASSETS_H
#define BCAI_HTTP_ASSETS_H

#include <stdbool.h>
#include <stddef.h>

#define ASSET_DASHBOARD	      "/dashboard/index.html"
#define ASSET_DASHBOARD_NODES "/dashboard/nodes.json" /* made, not built in */

struct asset {
	const char *path; /* "/index.html"; NULL ends the list */
	const char *data;
	size_t size;
};

extern const struct asset WEB_ASSETS[];
extern const size_t WEB_ASSET_COUNT;
/* It ends with connect-src, so that origins can be added. */
extern const char ASSET_POLICY_DASHBOARD[];

/* NULL when none is built in. */
const struct asset *asset_find(const char *path);
const char *asset_media_type(const char *path);
/* Is it one of the addresses of the dashboard's page? */
bool asset_is_dashboard(const char *path);

#endif

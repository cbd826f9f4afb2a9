/* The files of the web app, as embed.sh builds them into the daemon. */
#ifndef BCAI_HTTP_ASSETS_H
#define BCAI_HTTP_ASSETS_H

#include <stddef.h>

struct asset {
	const char *path; /* "/index.html"; NULL ends the list */
	const char *data;
	size_t size;
};

extern const struct asset WEB_ASSETS[];
extern const size_t WEB_ASSET_COUNT;

#endif

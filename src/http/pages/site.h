/* The community's name, logo and texts (the settings under `site:`), and the
 * files that present them to the web app (SPEC http 7). */
#ifndef BCAI_HTTP_PAGES_SITE_H
#define BCAI_HTTP_PAGES_SITE_H

#include "base/error.h"
#include "http/buffer.h"
#include "http/settings.h"

#define SITE_JSON_PATH "/site.json"
#define SITE_LOGO_PATH "/site-logo"

struct site {
	struct buffer *visitor_json; /* for a private site, without a pass */
	struct buffer *json, *manifest;
	struct buffer *logo; /* NULL: not configured */
	const char *logo_type;
	uint32_t icon_pixels; /* 0: the logo is unsuitable as the app's icon */
};

/* Validate the settings and read the logo. Returns ERR_CONFIG if a setting is
 * invalid. `site` starts zeroed, and is left so after an error. */
enum err site_load(struct site *site, const struct site_settings *settings,
		   struct err_text *text) MUST_USE;
void site_fini(struct site *site);
/* Returns a new reference, or NULL if the site has no file at `path`. */
struct buffer *site_file(const struct site *site, const char *path);
/* Replace the title of the HTML `page` with `name`, unless that is empty. */
void site_set_title(struct buffer **page, const char *name);

#endif

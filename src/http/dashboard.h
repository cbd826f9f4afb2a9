/* The other nodes that a node's own dashboard shows (SPEC http 7). The browser
 * asks them itself. No I/O. */
#ifndef BCAI_HTTP_DASHBOARD_H
#define BCAI_HTTP_DASHBOARD_H

#include "base/error.h"

#include <jansson.h>

/* The list dashboard.nodes as an array of origins in lower case, each once, and
 * fit to stand in a content security policy. ERR_CONFIG; *out is NULL then. */
enum err dashboard_origins(json_t **out, const char *list,
			   struct err_text *text) MUST_USE;

#endif

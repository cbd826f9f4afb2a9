/* Parser of dashboard.nodes, the other nodes that a node's dashboard shows
 * (SPEC http 7).
 *
 * The browser queries those nodes directly. This module does no I/O. */
#ifndef BCAI_HTTP_PAGES_DASHBOARD_H
#define BCAI_HTTP_PAGES_DASHBOARD_H

#include "base/error.h"

#include <jansson.h>

/* Parse `list` into an array of unique lower-case origins that are valid in a
 * content security policy. On error, returns ERR_CONFIG and sets *out to
 * NULL. */
enum err dashboard_origins(json_t **out, const char *list,
			   struct err_text *text) MUST_USE;

#endif

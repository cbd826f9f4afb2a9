/* The steps of `setup --successor-of`. On the predecessor's own server, the
 * site keeps its settings, mail and backup passphrase, and the old network's
 * files move to a subdirectory. */
#ifndef BCAI_CLI_SERVER_SUCCESSOR_SITE_H
#define BCAI_CLI_SERVER_SUCCESSOR_SITE_H

#include "cli/server/server.h"

/* Replace s->genesis with the successor's, which has no validator yet, unless
 * the directory already has that successor. Writes nothing. */
MUST_USE enum err successor_site_plan(struct server *s, struct err_text *text);
/* Move the predecessor's files, if the plan replaces them. Repeatable. */
MUST_USE enum err successor_site_make_way(struct server *s,
					  struct err_text *text);

#endif

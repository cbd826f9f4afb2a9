/* The standby of a restored site, which may be only a copy of a running server.
 *
 * In standby, the site sends no mail and does not run backup_copy. The standby
 * ends permanently when the site's URL leads to this node (public_url.h), or
 * when the operator confirms. A drill stays in standby. */
#ifndef BCAI_CLI_SERVER_STANDBY_H
#define BCAI_CLI_SERVER_STANDBY_H

#include "admin/json/json.h"

#define STANDBY_FILE "standby.json"
#define STANDBY_NOTE                                                           \
	"this restored site is in standby, so it sends no mail and copies no " \
	"backup"

/* `host` is the name whose URL can end the standby, or "" for none. */
enum err standby_begin(const char *data_dir, const char *host, bool is_drill,
		       struct err_text *text) MUST_USE;
bool standby_is_on(const char *data_dir);
bool standby_is_drill(const char *data_dir);
/* Whether a successful check of `url` ends the standby. */
bool standby_awaits(const char *data_dir, const char *url);

/* These functions add the finding "standby" if the site is in standby. */
void standby_end(const char *data_dir, json_t *findings);
void standby_report(const char *data_dir, json_t *findings);

#endif

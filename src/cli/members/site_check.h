/* The check that the address in a member's link leads to this network. */
#ifndef BCAI_CLI_MEMBERS_SITE_CHECK_H
#define BCAI_CLI_MEMBERS_SITE_CHECK_H

#include "cli/core/cli.h"

/* Warn unless --url, if it is given, serves the network `genesis`. This is not
 * an error, because the site may open later or be unreachable from here. */
void site_check_url(struct cli *cli, const struct hash *genesis);

/* The site's roster (SPEC http 13), which the caller owns. Returns NULL if
 * `url` is empty, or after a note if the site does not return it. */
json_t *site_read_roster(struct cli *cli, const char *url,
			 const struct secret_key *registrar,
			 const struct hash *genesis);

#endif

/* The check that the address in a member's link leads to this network. */
#ifndef BCAI_CLI_MEMBERS_SITE_CHECK_H
#define BCAI_CLI_MEMBERS_SITE_CHECK_H

#include "cli/core/cli.h"

/* Refuse a --url that serves another network, whose site would receive the keys
 * in the links. Only warn if it serves none, because the site may open later or
 * be unreachable from here. Returns the exit code. */
int site_check_url(struct cli *cli, const struct hash *genesis);

/* The site's roster (SPEC http 13), which the caller owns. Returns NULL if
 * `url` is empty, or after a note if the site does not return it. */
json_t *site_read_roster(struct cli *cli, const char *url,
			 const struct secret_key *registrar,
			 const struct hash *genesis);

#endif

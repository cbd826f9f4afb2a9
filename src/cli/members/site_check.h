/* The check that the address in a member's link leads to this network. */
#ifndef BCAI_CLI_MEMBERS_SITE_CHECK_H
#define BCAI_CLI_MEMBERS_SITE_CHECK_H

#include "cli/core/cli.h"

/* Warn unless --url, if it is given, serves the network `genesis`. This is not
 * an error, because the site may open later or be unreachable from here. */
void site_check_url(struct cli *cli, const struct hash *genesis);

#endif

/* The checks of `doctor` for everything that a site needs beside its node. */
#ifndef BCAI_CLI_SERVER_CHECKS_H
#define BCAI_CLI_SERVER_CHECKS_H

#include "cli/core/cli.h"

/* Add findings for the host name, units, backups, mail and alerts. Root
 * continues as the node's user (site.h). A run that `notifies` does not test
 * the mail login, because providers lock an account after repeated failures. */
void site_check(struct cli *cli, json_t *findings, bool notifies);
/* Only the finding for the copy of the last backup. Root may continue as the
 * node's user. */
void site_check_copy(const struct cli *cli, json_t *findings);
/* Only the findings for the units of a site without a proxy. */
void site_check_direct(json_t *findings, const char *host);

#endif

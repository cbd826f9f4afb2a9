/* Reported deaths and resignations in tables for people. Other output formats
 * keep the ledger's states. SPEC authority 2.10. */
#ifndef BCAI_CLI_MEMBERS_DEPARTURES_H
#define BCAI_CLI_MEMBERS_DEPARTURES_H

#include "cli/core/cli.h"

/* A copy of rows of members or seats, in which `state` names an approved report
 * about `account`. Rows stay unchanged if the node does not return its acts.
 * The caller owns the result. */
json_t *departures_mark(struct cli *cli, const json_t *rows);

#endif

/* Queries for the rules of the connected network, so that a command's
 * explanations are true under its protocol version and parameters. They print
 * no error: a caller omits an explanation for which the data is missing. */
#ifndef BCAI_CLI_CORE_NETWORK_RULES_H
#define BCAI_CLI_CORE_NETWORK_RULES_H

#include "cli/core/cli.h"

/* The method's result, owned by the caller, or NULL. `params` is stolen. */
json_t *rules_lookup(struct cli *cli, const char *method, json_t *params);

/* The rows in `field` of all pages of a list, or NULL if a page is missing.
 * Even a short list can have several pages, because the node limits the time
 * per page. `params` is stolen and must not be NULL. */
json_t *rules_lookup_rows(struct cli *cli, const char *method, json_t *params,
			  const char *field);

/* The protocol version, or 0 if the node does not report it. */
uint64_t rules_protocol(struct cli *cli);

/* Returns false if the node does not report the parameter. */
bool rules_param(struct cli *cli, const char *name, uint64_t *value);
/* A parameter's value in a result of params.list; 0 if it is missing. */
uint64_t rules_listed_param(const json_t *list, const char *name);

/* Whether the node reports that the network has one vote per member. */
bool rules_has_equal_votes(struct cli *cli);

#endif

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

/* Refuse a network whose protocol version this release does not know, because
 * it could misread the records. `network` is the result of network.get. Returns
 * ERR_DATA_NEWER. SPEC proofs 4.9. */
enum err rules_check_protocol(const json_t *network,
			      struct admin_error *error) MUST_USE;
/* Set and return ERR_DATA_NEWER. `unknown` begins the message, which continues
 * with "that this release does not know". */
enum err rules_fail_newer(struct admin_error *error, const char *unknown);
/* With --node, verify an act before its approval is signed, because the node's
 * protocol version has no proof. `method` returns the act. Returns the exit
 * code. */
int rules_check_act(struct cli *cli, const char *method, uint64_t number);

/* The protocol version, or 0 if the node does not report it. */
uint64_t rules_protocol(struct cli *cli);

/* Returns false if the node does not report the parameter. */
bool rules_param(struct cli *cli, const char *name, uint64_t *value);
/* A parameter's value in a result of params.list; 0 if it is missing. */
uint64_t rules_listed_param(const json_t *list, const char *name);

/* Whether the node reports that the network has one vote per member. */
bool rules_has_equal_votes(struct cli *cli);

#endif

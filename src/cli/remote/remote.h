/* A node over HTTP(S), which is not believed: its answers reach commands only
 * after their proofs were checked. All that the rest of the program sees of
 * this folder; commands themselves go on using cli_ask. */
#ifndef BCAI_CLI_REMOTE_REMOTE_H
#define BCAI_CLI_REMOTE_REMOTE_H

#include "cli/core/cli.h"

/* Run the command, with cli->remote set when --node or BCAI_GOV_NODE names one,
 * and tell what was proven. Its exit code; 6 when any check failed. */
int remote_run(struct cli *cli, cli_handler *command);

/* Before the first question: go by an invitation's link. Its `url` (may be
 * NULL) counts unless a node or a socket was named. ERR_USAGE. */
enum err remote_use(struct cli *cli, const char *url,
		    const struct hash *genesis, struct err_text *text) MUST_USE;

/* cli_ask, where there is cli->remote. */
enum err remote_ask(struct remote *r, const char *method, json_t *params,
		    json_t **result, struct admin_error *error) MUST_USE;

/* The same without proofs, for who needs the live state and more of it than
 * can be kept for checking. */
enum err remote_ask_unproven(struct remote *r, const char *method,
			     json_t *params, json_t **result,
			     struct admin_error *error) MUST_USE;

/* The network that this node must be of, without asking it. ERR_NOT_FOUND when
 * nothing names one yet; else as input_genesis. */
enum err remote_network(struct remote *r, struct hash *genesis,
			struct err_text *text) MUST_USE;

#endif

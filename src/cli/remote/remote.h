/* Light client for a remote node over HTTP(S).
 *
 * The node is not trusted: a response reaches a command only after its proofs
 * have been verified, and any part without a proof is reported on stderr. This
 * is the public header of the directory; commands keep using cli_ask(). */
#ifndef BCAI_CLI_REMOTE_REMOTE_H
#define BCAI_CLI_REMOTE_REMOTE_H

#include "cli/core/cli.h"

/* Run the command, with cli->remote set if --node or BCAI_GOV_NODE names a
 * node, then report what was proven. Returns the command's exit code, or 6 if
 * any verification failed. */
int remote_run(struct cli *cli, cli_handler *command);

/* Use the node and network of an invitation link. Call this before the first
 * request. `url` may be NULL, and is ignored if a node or a socket was
 * specified. ERR_USAGE. */
enum err remote_use(struct cli *cli, const char *url,
		    const struct hash *genesis, struct err_text *text) MUST_USE;

/* Implementation of cli_ask() when cli->remote is set. */
enum err remote_ask(struct remote *r, const char *method, json_t *params,
		    json_t **result, struct admin_error *error) MUST_USE;

/* Like remote_ask(), but without verification. For commands that need the live
 * state, and more of it than can be kept for verification. */
enum err remote_ask_unproven(struct remote *r, const char *method,
			     json_t *params, json_t **result,
			     struct admin_error *error) MUST_USE;

/* Get the genesis hash that the node must have, without contacting it.
 * ERR_NOT_FOUND if none is specified or pinned yet; other errors as for
 * input_genesis(). */
enum err remote_network(struct remote *r, struct hash *genesis,
			struct err_text *text) MUST_USE;

/* A response that is neither verified nor listed as unproven, or NULL. It must
 * not be signed, nor displayed except as the node's own report. Takes ownership
 * of `params`. */
json_t *remote_peek(struct remote *r, const char *method, json_t *params);

#endif

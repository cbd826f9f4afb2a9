/* A poller for several nodes. Each node has its own thread that calls
 * node.overview, so a hung node does not delay the others. The responses are
 * not verified. */
#ifndef BCAI_CLI_FLEET_FLEET_H
#define BCAI_CLI_FLEET_FLEET_H

#include "cli/core/cli.h"

struct fleet;

/* Start polling the nodes in the command's arguments or, if there are none, the
 * node that the options select. `cli` is borrowed. The threads block all
 * signals. Fails with ERR_USAGE or ERR_IO. */
enum err fleet_new(struct fleet **out, struct cli *cli,
		   struct err_text *text) MUST_USE;
/* Stop polling; call this last in a command. If a thread is still waiting for
 * its node, this exits the process with `code`. Otherwise it returns `code`. */
int fleet_end(struct fleet **f, int code);

/* Wait until every node has responded, failed or timed out once. */
void fleet_wait(struct fleet *f);
/* The current state, as a new reference:
 * {nodes: [{node, name, overview, problem, silent_ms}], disagreements: [text]}
 * `overview` is null unless it is recent. `problem` then gives the reason, or
 * is null before the first response. Thread-safe. */
json_t *fleet_look(struct fleet *f);

/* Call a method on a separate connection; `params` is borrowed. A node given by
 * URL accepts only public read methods. Thread-safe. */
enum err fleet_call(const struct fleet *f, uint64_t node,
		    enum rpc_method_id method, json_t *params, json_t **result,
		    struct admin_error *error) MUST_USE;
/* Return the node's URL as it was given. For a local node, return NULL and
 * store the path in `socket`. */
const char *fleet_address(const struct fleet *f, size_t node,
			  char socket[FILE_PATH_BYTES]);

#endif

/* Several nodes, each asked for node.overview by a thread of its own, so that
 * one that hangs delays no other. Answers are the nodes' word; none is proven.
 */
#ifndef BCAI_CLI_FLEET_FLEET_H
#define BCAI_CLI_FLEET_FLEET_H

#include "cli/core/cli.h"

struct fleet;

/* Of the command's words, or else of the node that the options name. `cli` is
 * borrowed. The threads take no signals. ERR_USAGE, ERR_IO. */
enum err fleet_new(struct fleet **out, const struct cli *cli,
		   struct err_text *text) MUST_USE;
/* The last thing that a command does. While a thread still waits for its node,
 * this ends the process with `code`; else it returns that. */
int fleet_end(struct fleet **f, int code);

/* Until each node has answered or failed once, or its time is over. */
void fleet_wait(struct fleet *f);
/* {nodes: [{node, name, overview, problem, silent_ms}], disagreements: [text]}
 * as of now, a new reference. `overview` is null unless it is fresh; `problem`
 * then says why, or is null while the first answer is awaited. Any thread. */
json_t *fleet_look(struct fleet *f);

/* A call on a connection of its own; `params` is borrowed. Nothing that
 * operates is sent to a URL. Any thread. */
enum err fleet_call(const struct fleet *f, uint64_t node,
		    enum rpc_method_id method, json_t *params, json_t **result,
		    struct admin_error *error) MUST_USE;
/* Its URL as it was given, or NULL; then `socket` has the path. */
const char *fleet_address(const struct fleet *f, size_t node,
			  char socket[FILE_PATH_BYTES]);

#endif

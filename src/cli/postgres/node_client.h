/* RPC client for the exporter's queries. It is separate from the event stream,
 * which uses cli->client.
 *
 * If the node is busy, not ready or rate-limiting, a request is retried until
 * --timeout expires. */
#ifndef BCAI_CLI_POSTGRES_NODE_CLIENT_H
#define BCAI_CLI_POSTGRES_NODE_CLIENT_H

#include "cli/core/cli.h"

struct node_client {
	struct cli *cli;
	struct admin_error *error;   /* Borrowed; receives the last error. */
	struct admin_client *client; /* NULL with --node */
};

/* Connect, and verify that the node belongs to the network that the options or
 * a pin specify. */
enum err node_client_open(struct node_client *s) MUST_USE;
/* Close this connection and the event stream. They can be opened again. */
void node_client_close(struct node_client *s);

/* Send one request. `params` is borrowed and may be NULL. The caller owns
 * *result. */
enum err node_client_call(struct node_client *s, const char *method,
			  json_t *params, json_t **result) MUST_USE;

/* Callback for the response to request `index`. `result` is borrowed. */
typedef enum err node_client_visit(void *context, size_t index, json_t *result);
/* Call `method` once for each parameter object in `questions`, pipelined if the
 * connection is a local socket. `take` receives the responses in any order. It
 * is not called for an account that the node does not know. */
enum err node_client_call_each(struct node_client *s, const char *method,
			       const json_t *questions, node_client_visit *take,
			       void *context) MUST_USE;

#endif

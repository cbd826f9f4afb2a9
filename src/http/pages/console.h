/* HTTP server of `bcai-gov dashboard`. It serves the dashboard's files and
 * forwards calls to the nodes, and is separate from a node's listener.
 *
 * It listens on loopback and uses one thread per connection. Each call must
 * present the secret from the printed link, so neither another local user nor
 * another web page can make calls. */
#ifndef BCAI_HTTP_PAGES_CONSOLE_H
#define BCAI_HTTP_PAGES_CONSOLE_H

#include "admin/client.h"
#include "admin/schema/commands.h"

struct console;

/* Called from several threads at once. */
struct console_hooks {
	/* Return the latest known state of all nodes as a new reference,
	 * without blocking. */
	json_t *(*look)(void *arg);
	/* As admin_client_call, but `params` is borrowed. */
	enum err (*call)(void *arg, uint64_t node, enum rpc_method_id method,
			 json_t *params, json_t **result,
			 struct admin_error *error);
	void *arg;
};

/* Start the server. Port 0 selects any free port. Returns ERR_IO if it cannot
 * listen. */
enum err console_new(struct console **out, uint16_t port,
		     const struct console_hooks *hooks,
		     struct err_text *text) MUST_USE;
/* Returns the dashboard's URL, with the secret in its fragment. */
const char *console_link(const struct console *c);
/* Stop the server, waiting for calls in progress. */
void console_free(struct console **c);

#endif

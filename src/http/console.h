/* The server of `bcai-gov dashboard`: the dashboard's files, and calls to the
 * nodes behind it. It is no part of a node's listener.
 *
 * It listens on loopback and has a thread for each connection. A call needs the
 * secret of the link, so neither another user of the machine nor another web
 * page can make one. */
#ifndef BCAI_HTTP_CONSOLE_H
#define BCAI_HTTP_CONSOLE_H

#include "admin/client.h"
#include "admin/schema/commands.h"

struct console;

/* Called from several threads at once. */
struct console_hooks {
	/* What is known of all nodes, without waiting; a new reference. */
	json_t *(*look)(void *arg);
	/* As admin_client_call, but `params` is borrowed. */
	enum err (*call)(void *arg, uint64_t node, enum rpc_method_id method,
			 json_t *params, json_t **result,
			 struct admin_error *error);
	void *arg;
};

/* Port 0 is any free one. ERR_IO when it cannot be had. */
enum err console_new(struct console **out, uint16_t port,
		     const struct console_hooks *hooks,
		     struct err_text *text) MUST_USE;
/* With the secret in its fragment. */
const char *console_link(const struct console *c);
/* Waits for the calls that are under way. */
void console_free(struct console **c);

#endif

/* The public connection: what the HTTP listener may ask the admin server.
 *
 * The server enforces this role itself, so a mistake in the listener cannot
 * operate the node. The connection speaks JSON-RPC like any other, with the
 * additions below. */
#ifndef BCAI_ADMIN_SERVER_PUBLIC_H
#define BCAI_ADMIN_SERVER_PUBLIC_H

#include "admin/admin.h"
#include "admin/schema/commands.h"

#include <jansson.h>

/* {from_height, from_position, types (a bit each), limit, live?} answers
 * {events, height, position}: stored events, and where to go on. `live` marks
 * the reader that follows the newest block. */
#define PUBLIC_EVENTS "public.events"
/* {proposal} answers the object `tally` alone. */
#define PUBLIC_TALLY "public.tally"
/* Notification {lines}: so many more requests were read. */
#define PUBLIC_TAKEN "public.taken"
/* Notification: an event that belongs to no block. */
#define PUBLIC_NOTICE "public.notice"

/* In an error's context: peers and their addresses follow, which the public is
 * not told. */
#define PUBLIC_PEERS_FOLLOW "; these might have it: "

/* Answers may differ from now on. Runs on the server's thread, before any
 * client can learn of the change. */
typedef void admin_changed(void *arg, uint64_t height);

/* Serve the non-blocking socket `fd`, which is taken. Once a server. */
void admin_public_open(struct admin_server *server, int fd,
		       admin_changed *changed, void *arg);

/* These are for any thread. */
bool public_may_call(enum rpc_method_id method);
/* NULL behind the last type. */
const char *admin_event_name(uint32_t type);
/* The member `error` of an answer; `from_height` 0 for none. */
json_t *rpc_error_value(enum err code, const char *text,
			uint32_t retry_after_ms, uint64_t from_height);

#endif

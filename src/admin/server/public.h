/* The public connection, through which the HTTP listener calls the admin
 * server.
 *
 * The server itself enforces the public role, so a bug in the listener cannot
 * give access to operator methods. The connection uses JSON-RPC like any other,
 * with the additions below. */
#ifndef BCAI_ADMIN_SERVER_PUBLIC_H
#define BCAI_ADMIN_SERVER_PUBLIC_H

#include "admin/admin.h"
#include "admin/schema/commands.h"

#include <jansson.h>

/* Takes {from_height, from_position, types (bit mask), limit, live?} and
 * returns {events, height, position}: stored events and the position at which
 * to continue. `live` marks the reader that follows the latest block. */
#define PUBLIC_EVENTS "public.events"
/* Takes {proposal} and returns only the `tally` object. */
#define PUBLIC_TALLY "public.tally"
/* Takes {key, submit?, receipt?} and returns {grant} or ERR_NO_ACCESS. `submit`
 * and `receipt` are the parameter `tx` of tx.submit and of receipt.get. With
 * {key, appeal: true}, a key without access gets the result of appeal.get.
 * With {key, power: true}, any key may call the methods with which a token
 * holder gets an account. */
#define PUBLIC_ACCESS	      "public.access"
#define PUBLIC_GRANT_READ     "read"	 /* everything, until it is revoked */
#define PUBLIC_GRANT_ONCE     "once"	 /* only this request */
#define PUBLIC_GRANT_RECOVERY "recovery" /* only this recovery by a wallet */
/* An additional parameter of tx.get and receipt.get: the key of the request's
 * verified read pass. The listener never takes it from a client. */
#define PUBLIC_READER "public.reader"
/* The only field of a PUBLIC_NOTICE that ends grants: an array of keys that
 * have lost access, or true if all keys must be looked up again. */
#define PUBLIC_REVOKED "revoked"
/* Start of the notification with the number of additional requests that were
 * read. The number and two closing braces follow. */
#define PUBLIC_TAKEN_START "{\"method\":\"public.taken\",\"params\":{\"lines\":"
/* Notification: an event that belongs to no block. */
#define PUBLIC_NOTICE "public.notice"

/* Marker in an error text. It is followed by peers and their addresses, which
 * are removed from public responses. */
#define PUBLIC_PEERS_FOLLOW "; peers that may have it: "

/* Callback for a change that may alter responses. Runs on the server's thread,
 * before any client can observe the change. */
typedef void admin_changed(void *arg, uint64_t height);

/* Serve the non-blocking socket `fd` and take ownership of it. Call at most
 * once per server. */
void admin_public_open(struct admin_server *server, int fd,
		       admin_changed *changed, void *arg);
/* Discard the listener's cached responses after a change that has no event. */
void admin_public_invalidate(struct admin_server *server);

/* The following functions can be called from any thread. */
bool public_may_call(enum rpc_method_id method);
/* Returns NULL if `type` is past the last event type. */
const char *admin_event_name(uint32_t type);
/* Build the `error` field of a response. A `from_height` of 0 is omitted. */
json_t *rpc_error_value(enum err code, const char *text,
			uint32_t retry_after_ms, uint64_t from_height);

#endif

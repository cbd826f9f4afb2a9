/* RPC calls from the listener to the node (SPEC http 3).
 *
 * Only a few calls are in flight at a time, clients are served in rotation, and
 * identical reads are sent only once. */
#ifndef BCAI_HTTP_API_CALLS_H
#define BCAI_HTTP_API_CALLS_H

#include "base/error.h"
#include "http/buffer.h"

#include <ev.h>
#include <stdbool.h>

struct answer {
	enum err code;
	uint32_t retry_after_ms;
	struct buffer *body; /* the result, or {"error": …} */
};

/* Build an error response. The caller drops its body. */
struct answer answer_of_error(enum err code, const char *text,
			      uint32_t retry_after_ms);
/* Parse the result into a new JSON value. Returns NULL for an error. */
json_t *answer_result(const struct answer *answer);

struct waiter {
	void (*done)(void *arg, const struct answer *answer);
	void *arg;
	struct call *call; /* NULL while it does not wait */
	uint64_t *round;   /* from the request; valid while waiting */
	bool has_joined;   /* it shares the call of another request */
	struct waiter *prev, *next;
};

struct question {
	const char *method;
	json_t *params; /* Stolen. */
	bool is_shared; /* may share the result of an identical request */
	/* The client's scheduling round, initially 0. If NULL, the call joins
	 * the current round. */
	uint64_t *round;
};

struct calls_hooks {
	void (*notice)(void *arg, const json_t *event);
	void (*detached)(void *arg);
	void *arg;
};

struct calls *calls_new(struct ev_loop *loop, const struct calls_hooks *hooks);
void calls_free(struct calls **calls);
/* Fail all pending calls and switch to the socket `fd`, or to no socket if it
 * is -1. */
void calls_attach(struct calls *calls, int fd);
bool calls_is_attached(const struct calls *calls);
/* Stop sharing the results of calls that were sent before now. Safe to call
 * from any thread. */
void calls_invalidate(struct calls *calls);

/* Queue a call. Unless it is cancelled, `done` runs once, possibly before this
 * function returns. */
void calls_ask(struct calls *calls, struct waiter *waiter,
	       const struct question *question);
void calls_cancel(struct calls *calls, struct waiter *waiter);

#endif

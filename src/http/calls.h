/* Calls to the node: few at a time, in turns among clients, and equal reads
 * once (SPEC http 3). */
#ifndef BCAI_HTTP_CALLS_H
#define BCAI_HTTP_CALLS_H

#include "base/error.h"
#include "http/buffer.h"

#include <ev.h>
#include <stdbool.h>

struct answer {
	enum err code;
	uint32_t retry_after_ms;
	struct buffer *body; /* the result, or {"error": …} */
};

/* The caller drops its body. */
struct answer answer_of_error(enum err code, const char *text,
			      uint32_t retry_after_ms);
/* The result as a new value; NULL for an error. */
json_t *answer_result(const struct answer *answer);

struct waiter {
	void (*done)(void *arg, const struct answer *answer);
	void *arg;
	struct call *call; /* NULL while it does not wait */
	uint64_t *round;   /* its question's, valid while it waits */
	struct waiter *prev, *next;
};

struct question {
	const char *method;
	json_t *params; /* Stolen. */
	bool is_shared; /* an equal question's answer will do */
	/* The asker's place in the turns, 0 at first. NULL: next. */
	uint64_t *round;
};

struct calls_hooks {
	void (*notice)(void *arg, const json_t *event);
	void (*detached)(void *arg);
	void *arg;
};

struct calls *calls_new(struct ev_loop *loop, const struct calls_hooks *hooks);
void calls_free(struct calls **calls);
/* Fail what waits, and go on with this socket; -1 for none. */
void calls_attach(struct calls *calls, int fd);
bool calls_is_attached(const struct calls *calls);
/* Share no answer that was asked for before now. For any thread. */
void calls_invalidate(struct calls *calls);

/* `done` runs once, perhaps before this returns, unless it is cancelled. */
void calls_ask(struct calls *calls, struct waiter *waiter,
	       const struct question *question);
void calls_cancel(struct calls *calls, struct waiter *waiter);

#endif

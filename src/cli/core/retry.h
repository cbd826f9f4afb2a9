/* The retry policy of the command line: the classes of transient errors, and
 * the pauses between attempts. A command selects the classes that it waits for.
 * An error without a class, such as a newly added code, is never retried.
 *
 * A class does not show whether a submitted transaction may have taken effect;
 * error_leaves_outcome_unknown decides that. */
#ifndef BCAI_CLI_CORE_RETRY_H
#define BCAI_CLI_CORE_RETRY_H

#include "admin/client.h"

enum retry_class {
	RETRY_NOT_READY = 1 << 0,  /* the node does not have the data yet */
	RETRY_BUSY = 1 << 1,	   /* a queue of the node is full */
	RETRY_QUOTA = 1 << 2,	   /* an allowance is spent */
	RETRY_HTTP_LIMIT = 1 << 3, /* too many requests from this address */
	RETRY_CLOSING = 1 << 4,	   /* the node stops, or has too many clients */
	RETRY_OUTAGE = 1 << 5,	   /* the connection failed or was dropped */
	RETRY_TIMEOUT = 1 << 6,
	/* The request can be repeated on the same connection. */
	RETRY_EARLY = RETRY_NOT_READY | RETRY_BUSY | RETRY_QUOTA,
	/* The node cannot take requests at the moment. */
	RETRY_OVERLOAD = RETRY_BUSY | RETRY_HTTP_LIMIT | RETRY_CLOSING,
};

/* True if the error is in one of `classes`, a set of enum retry_class. */
bool retry_covers(unsigned classes, enum err e);

/* The pause during an outage: 200 ms and half of its duration so far, up to
 * `max_ms`. For example, it is 700 ms after one second. */
uint64_t retry_backoff_ms(uint64_t lasted_ms, uint64_t max_ms);

/* Pause briefly and return true, if the error is in `classes` and the monotonic
 * time `until_ms` has not come. */
bool retry_pause(unsigned classes, enum err e, uint64_t until_ms);
/* The same with the pause that the node requested. Returns false if there is no
 * such pause, or if it would end after `until_ms`. */
bool retry_pause_as_requested(unsigned classes, const struct admin_error *error,
			      uint64_t until_ms);

#endif

/* Rate limiter for an RPC endpoint that has reported too many requests.
 *
 * Each rejection widens the gap between calls, and each successful response
 * narrows it slightly. A zeroed struct imposes no limit. The module does no
 * I/O; the caller passes monotonic times. */
#ifndef BCAI_CHAIN_THROTTLE_H
#define BCAI_CHAIN_THROTTLE_H

#include <stdint.h>

struct chain_throttle {
	uint64_t next_ms; /* earliest time for the next request */
	uint64_t gap_us;
	uint64_t slowed_ms;
	uint64_t busy_since_ms; /* 0: a request has succeeded since */
};

/* Maximum number of calls in one request: as many as are allowed per second. */
unsigned chain_throttle_burst(const struct chain_throttle *t);
void chain_throttle_sent(struct chain_throttle *t, unsigned calls,
			 uint64_t now_ms);
void chain_throttle_passed(struct chain_throttle *t, unsigned calls);
/* Record the rejection of a request sent at `sent_ms`. `wait_ms` is the value
 * of Retry-After, or 0. */
void chain_throttle_refused(struct chain_throttle *t, uint64_t sent_ms,
			    uint64_t wait_ms, uint64_t now_ms);

#endif

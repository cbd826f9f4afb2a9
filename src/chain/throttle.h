/* Spaces the calls to an end point that has said they come too fast.
 *
 * Pure; times are monotonic. All zero holds nothing back. Each refusal widens
 * the gap between calls, each answer narrows it a little. */
#ifndef BCAI_CHAIN_THROTTLE_H
#define BCAI_CHAIN_THROTTLE_H

#include <stdint.h>

struct chain_throttle {
	uint64_t next_ms; /* nothing is sent before */
	uint64_t gap_us;
	uint64_t slowed_ms;
	uint64_t busy_since_ms; /* 0: it has answered since */
};

/* Most calls of one request: a second's worth. */
unsigned chain_throttle_burst(const struct chain_throttle *t);
void chain_throttle_sent(struct chain_throttle *t, unsigned calls,
			 uint64_t now_ms);
void chain_throttle_passed(struct chain_throttle *t, unsigned calls);
/* Of a request sent at `sent_ms`. wait_ms: Retry-After, or 0. */
void chain_throttle_refused(struct chain_throttle *t, uint64_t sent_ms,
			    uint64_t wait_ms, uint64_t now_ms);

#endif

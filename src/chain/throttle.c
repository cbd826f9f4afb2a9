#include "chain/throttle.h"

#include <limits.h>

#define SECOND_US    1000000u
#define GAP_FIRST_US 100000u
#define GAP_LEAST_US 5000u
#define NARROWING    256u /* a success shortens the gap by 1/256 */
#define WAIT_GAPS    4u	  /* gaps to wait without Retry-After */

unsigned chain_throttle_burst(const struct chain_throttle *t)
{
	return t->gap_us ? (unsigned)(SECOND_US / t->gap_us) : UINT_MAX;
}

void chain_throttle_sent(struct chain_throttle *t, unsigned calls,
			 uint64_t now_ms)
{
	t->next_ms = now_ms + calls * t->gap_us / 1000;
}

void chain_throttle_passed(struct chain_throttle *t, unsigned calls)
{
	t->busy_since_ms = 0;
	for (unsigned i = 0; i < calls; i++)
		t->gap_us -= t->gap_us / NARROWING;
	if (t->gap_us < GAP_LEAST_US)
		t->gap_us = 0;
}

void chain_throttle_refused(struct chain_throttle *t, uint64_t sent_ms,
			    uint64_t wait_ms, uint64_t now_ms)
{
	/* Requests that were in flight together widen the gap only once. */
	if (sent_ms > t->slowed_ms) {
		t->gap_us += t->gap_us / 2;
		if (t->gap_us < GAP_FIRST_US)
			t->gap_us = GAP_FIRST_US;
		if (t->gap_us > SECOND_US)
			t->gap_us = SECOND_US;
		t->slowed_ms = now_ms;
	}
	if (t->busy_since_ms == 0)
		t->busy_since_ms = now_ms;
	if (wait_ms == 0)
		wait_ms = WAIT_GAPS * t->gap_us / 1000;
	if (t->next_ms < now_ms + wait_ms)
		t->next_ms = now_ms + wait_ms;
}

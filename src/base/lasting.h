/* Log rate limiter for a persistent error condition.
 *
 * A line is due when the condition begins, then at intervals that double from
 * one minute to one hour, and once more when it ends. A condition that flaps is
 * logged as beginning at most once a minute. A zeroed struct means no
 * condition. The module reads no clock: the caller passes monotonic time in
 * milliseconds. */
#ifndef BCAI_BASE_LASTING_H
#define BCAI_BASE_LASTING_H

#include <stdbool.h>
#include <stdint.h>

struct lasting {
	uint64_t next_ms;  /* no line before */
	uint64_t pause_ms; /* 0: over, or not told yet */
};

/* Call while the condition is present. Returns true if a log line is due, and
 * records that the line was written. */
bool lasting_is_due(struct lasting *l, uint64_t now_ms);
/* Call while the condition is absent. Returns true if the condition had been
 * logged, so that its end should be logged too. */
bool lasting_is_over(struct lasting *l);

#endif

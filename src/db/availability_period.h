/* The availability of validators over a period, as the sum of its hours. A
 * cache keeps the tallies of complete hours, so that a long period is read only
 * once. Usable from one thread at a time. */
#ifndef BCAI_DB_AVAILABILITY_PERIOD_H
#define BCAI_DB_AVAILABILITY_PERIOD_H

#include "db/availability_scan.h"

#include <stdatomic.h>

/* All zeros is an empty cache. It is valid for one chain of blocks. */
struct availability_cache {
	struct cached_hour *hours;
};

void availability_cache_fini(struct availability_cache *cache);

struct availability_period {
	uint64_t from_ms, to_ms;
	uint64_t read_ms;    /* the sums cover the times before this */
	uint64_t missing_ms; /* for which the store has no blocks */
	/* `halts` includes a halt that began before the period. */
	struct availability_tally sum;
};

/* `to_ms` is at most the time of the history's last block. */
void availability_period_init(struct availability_period *p, uint64_t from_ms,
			      uint64_t to_ms);
void availability_period_fini(struct availability_period *p);
bool availability_period_is_read(const struct availability_period *p);

/* Continue the period, and read at most a day from the store. Returns early
 * when *stop is set. Errors: ERR_DATA_DAMAGED, ERR_IO. */
enum err availability_period_step(struct availability_period *p,
				  struct availability_cache *cache,
				  const struct availability_history *history,
				  const atomic_bool *stop,
				  struct err_text *text) MUST_USE;

#endif

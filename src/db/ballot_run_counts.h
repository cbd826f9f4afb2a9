/* Which votes have runs (packed.h), and how many. For any thread. */
#ifndef BCAI_NODE_BALLOTS_RUN_COUNTS_H
#define BCAI_NODE_BALLOTS_RUN_COUNTS_H

#include "storage/store.h"

struct run_count {
	uint32_t number;
	uint32_t runs; /* at least 1; their serials count from 0 */
};

/* Zeroed: none has any. */
struct run_counts {
	struct run_count *list; /* Owned; ascending by number. */
	uint32_t count, room;
};

/* The list is the caller's to free, also after an error. ERR_DATA_DAMAGED when
 * a run is missing before a vote's last; errors of store_scan. */
enum err run_counts_read(struct run_counts *out, struct store *s,
			 struct err_text *text) MUST_USE;
bool run_counts_has(const struct run_counts *c, uint32_t number);
/* One more; its serial. */
uint32_t run_counts_add(struct run_counts *c, uint32_t number);
/* None any more; how many it had. */
uint32_t run_counts_take(struct run_counts *c, uint32_t number);

#endif

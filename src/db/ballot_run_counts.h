/* The number of runs (ballot_pages.h) of each vote. Usable from any thread. */
#ifndef BCAI_DB_BALLOT_RUN_COUNTS_H
#define BCAI_DB_BALLOT_RUN_COUNTS_H

#include "storage/store.h"

struct ballot_run_count {
	uint32_t number;
	uint32_t runs; /* at least 1; their serials count from 0 */
};

/* A zeroed struct means that no vote has runs. */
struct ballot_run_counts {
	struct ballot_run_count *list; /* Owned; ascending by number. */
	uint32_t count, room;
};

/* The list is the caller's to free, also after an error. ERR_DATA_DAMAGED when
 * a run is missing before a vote's last; errors of store_scan. */
enum err ballot_run_counts_read(struct ballot_run_counts *out, struct store *s,
				struct err_text *text) MUST_USE;
bool ballot_run_counts_has(const struct ballot_run_counts *c, uint32_t number);
/* Count a new run and return its serial number. */
uint32_t ballot_run_counts_add(struct ballot_run_counts *c, uint32_t number);
/* Remove the vote and return the number of runs that it had. */
uint32_t ballot_run_counts_take(struct ballot_run_counts *c, uint32_t number);

#endif

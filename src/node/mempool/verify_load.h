/* Load estimator for signature verification.
 *
 * Decides whether this node can verify every incoming signature itself. It
 * compares the arrival rate with the measured wall-clock time of a
 * verification, so CPU time used by other processes does not count as
 * available. It reads no clock: the caller passes the current time. */
#ifndef BCAI_NODE_MEMPOOL_VERIFY_LOAD_H
#define BCAI_NODE_MEMPOOL_VERIFY_LOAD_H

#include <stdbool.h>
#include <stdint.h>

struct verify_load {
	uint32_t threads;
	uint64_t checks, checks_us; /* decaying totals */
	uint64_t
		slowest_us; /* decaying maximum of a job's wait plus run time */
	uint64_t backlog_us; /* if every signature were verified */
	uint64_t at_us;
};

void verify_load_init(struct verify_load *s, uint32_t threads);
/* Record that a job waited `waited_us` and verified `signatures` in
 * `took_us`. */
void verify_load_measure(struct verify_load *s, uint32_t signatures,
			 uint64_t took_us, uint64_t waited_us);
/* The estimated time to verify that many signatures. */
uint64_t verify_load_cost_us(const struct verify_load *s, uint32_t signatures);
/* Record newly arrived signatures. Returns true if the existing backlog leaves
 * no time to verify them. */
bool verify_load_add(struct verify_load *s, uint32_t signatures,
		     uint64_t now_us);

#endif

/* Latency samples and their percentiles. */
#ifndef BCAI_CLI_LOAD_LATENCY_H
#define BCAI_CLI_LOAD_LATENCY_H

#include <jansson.h>
#include <stdint.h>

/* A zeroed struct is empty. */
struct latencies {
	uint64_t *us; /* Owned. */
	size_t count, room;
};

void latencies_add(struct latencies *l, uint64_t due_us, uint64_t done_us);
/* Return {p50, p90, p99, max} in milliseconds, all 0 if there are no samples,
 * and empty `l`. */
json_t *latencies_take(struct latencies *l);
/* Print the result of latencies_take() on one line. */
void latencies_show(const char *label, const json_t *ms);

#endif

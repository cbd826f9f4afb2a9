/* Times that were measured, and their percentiles. */
#ifndef BCAI_CLI_LOAD_LATENCY_H
#define BCAI_CLI_LOAD_LATENCY_H

#include <jansson.h>
#include <stdint.h>

/* Zeroed it is empty. */
struct latencies {
	uint64_t *us; /* Owned. */
	size_t count, room;
};

void latencies_add(struct latencies *l, uint64_t due_us, uint64_t done_us);
/* {p50, p90, p99, max} in milliseconds; zeros of none. Empties it. */
json_t *latencies_take(struct latencies *l);
/* That value as a line. */
void latencies_show(const char *label, const json_t *ms);

#endif

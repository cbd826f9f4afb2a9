#include "cli/load/latency.h"

#include "admin/json/json.h"
#include "base/arena.h"

#include <stdio.h>
#include <stdlib.h>

static const struct {
	const char *name;
	size_t percent;
} PERCENTILES[] = {{"p50", 50}, {"p90", 90}, {"p99", 99}, {"max", 100}};
#define PERCENTILE_COUNT (sizeof(PERCENTILES) / sizeof(PERCENTILES[0]))

void latencies_add(struct latencies *l, uint64_t due_us, uint64_t done_us)
{
	if (l->count == l->room) {
		l->room = 2 * l->room + 1024;
		l->us = mem_resize(l->us, l->room * sizeof(*l->us));
	}
	l->us[l->count++] = done_us > due_us ? done_us - due_us : 0;
}

static int by_value(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

	return (x > y) - (x < y);
}

json_t *latencies_take(struct latencies *l)
{
	json_t *o = json_object();

	if (l->count == 0)
		latencies_add(l, 0, 0);
	qsort(l->us, l->count, sizeof(*l->us), by_value);
	for (size_t i = 0; i < PERCENTILE_COUNT; i++) {
		size_t at = l->count * PERCENTILES[i].percent / 100;
		uint64_t us = l->us[at < l->count ? at : l->count - 1];

		json_put(o, PERCENTILES[i].name, json_real((double)us / 1000));
	}
	free(l->us);
	*l = (struct latencies){.us = NULL};
	return o;
}

void latencies_show(const char *label, const json_t *ms)
{
	printf("%-9s", label);
	for (size_t i = 0; i < PERCENTILE_COUNT; i++)
		printf("  %s %.1f ms", PERCENTILES[i].name,
		       json_number_value(
			       json_object_get(ms, PERCENTILES[i].name)));
	putchar('\n');
}

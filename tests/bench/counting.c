/* Benchmark of ranked counts with 30 candidates and 7 seats.
 *
 * Prints one "name value unit" line per figure. Times are CPU time, and include
 * validating and storing the ballots, but not generating them. */
#include "counting/count.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <time.h>

#define CANDIDATES 30U
#define SEATS	   7U
#define BATCH	   500U
#define RUNS	   3

struct timing {
	double total_s, longest_slice_s;
};

static double cpu_s(void)
{
	struct timespec now;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
	return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

static void require(enum err e)
{
	if (e == ERR_OK)
		return;
	fprintf(stderr, "counting: the count failed: %s\n", error_name(e));
	exit(1);
}

/* A ranking of 1 to 30 candidates that favours the low numbers, so that the
 * count has both surpluses and exclusions. */
static struct count_ballot random_ballot(struct count_mark *marks,
					 unsigned short seed[3])
{
	uint32_t length = 1 + (uint32_t)nrand48(seed) % CANDIDATES;

	for (uint32_t i = 0; i < CANDIDATES; i++)
		marks[i] = (struct count_mark){i, i + 1};
	for (uint32_t i = 0; i < length; i++) {
		double x = erand48(seed);
		uint32_t other = i + (uint32_t)(x * x * (CANDIDATES - i));
		uint32_t option = marks[other].option;

		marks[other].option = marks[i].option;
		marks[i].option = option;
	}
	return (struct count_ballot){1 + (uint64_t)nrand48(seed), marks,
				     length};
}

/* Returns the time spent in count_add(). */
static double add_batch(struct count *c, unsigned short seed[3])
{
	static struct count_mark marks[BATCH][CANDIDATES];
	struct count_ballot ballots[BATCH];

	for (uint32_t i = 0; i < BATCH; i++)
		ballots[i] = random_ballot(marks[i], seed);

	double began = cpu_s();

	for (uint32_t i = 0; i < BATCH; i++)
		require(count_add(c, &ballots[i], NULL));
	return cpu_s() - began;
}

static struct timing measure(enum count_method method, uint32_t ballots)
{
	unsigned short seed[3] = {1, 2, 3};
	struct timing timing = {0};
	struct count_rules rules;
	struct count *c;

	count_rules_init(&rules, method, CANDIDATES);
	rules.seats = SEATS;
	require(count_new(&c, &rules, NULL));
	for (uint32_t i = 0; i < ballots; i += BATCH)
		timing.total_s += add_batch(c, seed);

	double began = cpu_s();

	require(count_start(c, NULL));

	double now = cpu_s();

	for (bool finished = false; !finished;) {
		double before = now;

		finished = count_run(c, COUNT_SLICE_WORK);
		now = cpu_s();
		if (now - before > timing.longest_slice_s)
			timing.longest_slice_s = now - before;
	}
	timing.total_s += now - began;
	if (count_result(c)->winners.count != SEATS || count_result(c)->bounded)
		require(ERR_CHECK_FAILED);
	count_free(c);
	return timing;
}

static int compare(const void *a, const void *b)
{
	double x = *(const double *)a;
	double y = *(const double *)b;

	return (x > y) - (x < y);
}

static double median(double values[RUNS])
{
	qsort(values, RUNS, sizeof(*values), compare);
	return values[RUNS / 2];
}

int main(void)
{
	double totals[RUNS];
	double ratios[RUNS];
	double slices[RUNS];
	struct rusage usage;

	for (int i = 0; i < RUNS; i++) {
		struct timing large = measure(COUNT_STV, 1000000);

		totals[i] = large.total_s;
		ratios[i] = large.total_s / measure(COUNT_STV, 100000).total_s;
		slices[i] = large.longest_slice_s;
	}
	getrusage(RUSAGE_SELF, &usage);
	printf("count_stv_s %.2f s\n", median(totals));
	printf("count_stv_ratio %.1f times\n", median(ratios));
	printf("count_stv_peak_mb %ld MiB\n", usage.ru_maxrss / 1024);
	printf("count_stv_slice_us %.0f us\n", 1e6 * median(slices));
	printf("count_meek_s %.1f s\n", measure(COUNT_MEEK, 1000000).total_s);
	return 0;
}

/* The consensus core under seeds of mixed faults.
 *
 * usage: sim [--seeds N] [--first S] [--jobs J] [--mutant NAME]
 *        sim --seed S --trace [--mutant NAME]
 *
 * Each seed makes a network, its faults and its misbehaving validators (never
 * more than f of the weight); after every step the monitor checks what must
 * never happen, and after the faults what must happen at last. A failing seed
 * is printed with the command that replays it; the exit code is then 1. Seeds
 * that failed once are run before the N. */
#include "seed.h"

#include "sim_mutant.h"

#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* In the first two a store went back while the sign log stayed; in the third
 * nodes that restarted notarized block after block, up to the last view of the
 * window, whose leader was silent. Each network stood still for good. In the
 * fourth an old copy must learn what it signed. In the fifth only one has
 * blocks that all others wait for, and lacks their votes to show that these are
 * final. The sixth notarizes the last view of its window while one may not
 * sign. In the last one misses what its own log was about to bring. */
static const uint64_t FAILED_ONCE[] = {
	5007886, 5024772, 50839, 2352, 112397, 222119, 275751,
};

/* In some of these a mutant goes round in circles for half a minute before that
 * counts as a failure; other seeds find it sooner. */
#define MUTANT_STEPS_MAX 300000u

static bool run_failed_once(void)
{
	const uint64_t steps_max =
		sim_mutant_name() ? MUTANT_STEPS_MAX : UINT64_MAX;
	struct totals totals = {0};
	bool good = true;

	for (size_t k = 0; k < sizeof(FAILED_ONCE) / sizeof(FAILED_ONCE[0]);
	     k++)
		good = seed_run(FAILED_ONCE[k], steps_max, NULL, &totals) &&
		       good;
	return good;
}

/* Every `jobs`-th seed from `first` on; stops at the first that fails. */
static bool run_share(uint64_t first, uint64_t seeds, uint64_t jobs, int out)
{
	struct totals totals = {0};
	bool good = true;

	for (uint64_t s = 0; s < seeds && good; s += jobs)
		good = seed_run(first + s, UINT64_MAX, NULL, &totals);
	fflush(stdout);
	return write(out, &totals, sizeof(totals)) == sizeof(totals) && good;
}

static bool run_all(uint64_t first, uint64_t seeds, uint64_t jobs)
{
	struct totals sum = {0}, part;
	bool good = true;
	int ends[2];
	int status;

	if (pipe(ends) != 0)
		return false;
	fflush(stdout);
	for (uint64_t j = 0; j < jobs; j++) {
		pid_t child = fork();

		if (child < 0)
			return false;
		if (child == 0)
			exit(run_share(first + j, seeds > j ? seeds - j : 0,
				       jobs, ends[1])
				     ? 0
				     : 1);
	}
	close(ends[1]);
	while (read(ends[0], &part, sizeof(part)) == sizeof(part)) {
		sum.seeds += part.seeds;
		sum.steps += part.steps;
		sum.messages += part.messages;
		sum.blocks += part.blocks;
		sum.turns += part.turns;
		sum.evidence += part.evidence;
	}
	close(ends[0]);
	while (wait(&status) > 0)
		good = good && status == 0;
	printf("%llu seeds from %llu: %llu steps, %llu messages, %llu blocks, "
	       "%llu epochs ended, %llu pieces of evidence: %s\n",
	       (unsigned long long)sum.seeds, (unsigned long long)first,
	       (unsigned long long)sum.steps, (unsigned long long)sum.messages,
	       (unsigned long long)sum.blocks, (unsigned long long)sum.turns,
	       (unsigned long long)sum.evidence, good ? "good" : "FAILED");
	return good;
}

static uint64_t number(const char *text)
{
	return text ? strtoull(text, NULL, 10) : 0;
}

int main(int argc, char **argv)
{
	const char *count = getenv("SIM_SEEDS");
	uint64_t seeds = count ? number(count) : 10000;
	uint64_t first = number(getenv("SIM_FIRST")), jobs = 2;
	uint64_t seed = UINT64_MAX;
	struct totals totals = {0};
	bool trace = false;

	for (int k = 1; k < argc; k++) {
		const char *next = k + 1 < argc ? argv[k + 1] : NULL;

		if (strcmp(argv[k], "--trace") == 0)
			trace = true;
		else if (strcmp(argv[k], "--seeds") == 0 && next)
			seeds = number(argv[++k]);
		else if (strcmp(argv[k], "--first") == 0 && next)
			first = number(argv[++k]);
		else if (strcmp(argv[k], "--jobs") == 0 && next)
			jobs = number(argv[++k]);
		else if (strcmp(argv[k], "--seed") == 0 && next)
			seed = number(argv[++k]);
		else if (strcmp(argv[k], "--mutant") == 0 && next &&
			 sim_mutant_select(next))
			k++;
		else
			return fprintf(stderr, "%s: not known\n", argv[k]), 2;
	}
	if (seed != UINT64_MAX)
		return seed_run(seed, UINT64_MAX, trace ? stdout : NULL,
				&totals)
			       ? 0
			       : 1;
	return run_failed_once() && run_all(first, seeds, jobs ? jobs : 1) ? 0
									   : 1;
}

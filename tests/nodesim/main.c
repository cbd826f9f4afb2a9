/* The command line of the whole-node simulator; see
 * doc/internals/simulation.md. */
#include "base/log.h"
#include "tests/nodesim/run.h"
#include "tests/nodesim/scenario.h"
#include "tests/nodesim/sim.h"

#include <argp.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define JOBS_MAX    64u
#define BALLOTS_MAX 16000u
/* The search for one planted fault gives up after this number of seeds. */
#define PLANTED_SEEDS 400u

static const struct argp_option OPTIONS[] = {
	{"seeds", 'n', "COUNT", 0, "Run this many seeds (default: 20)"},
	{"first", 'f', "SEED", 0, "Begin with this seed (default: 1)"},
	{"seed", 's', "SEED", 0, "Replay one seed, and print the merged logs"},
	{"seconds", 'S', "COUNT", 0,
	 "Extend each seed with idle time to this length (default: 200)"},
	{"directed", 'd', NULL, 0, "Run all directed tests"},
	{"test", 't', "NAME", 0,
	 "Run one directed test, and print the merged logs"},
	{"secret-time", 'T', "BALLOTS", 0,
	 "Measure the time to the result of a secret vote, with one core for "
	 "each validator"},
	{"planted", 'P', NULL, 0,
	 "Check that the search or a directed test finds each planted fault"},
	{"plant", 'p', "NAME", 0, "Run with this planted fault"},
	{"log", 'l', "LEVEL", 0,
	 "Set the nodes' log level, such as debug or consensus=debug (default: "
	 "info)"},
	{"jobs", 'j', "COUNT", 0,
	 "Run this many processes at a time (default: 1)"},
	{0},
};

static struct {
	uint64_t first, count, jobs;
	const struct directed_test *tests; /* NULL: run seeds */
	size_t test_count;
	bool finds_planted;
	enum planted plant;
} options = {.first = 1, .count = 20, .jobs = 1};

static const struct directed_test SECRET_TIME = {"secret-time",
						 scenario_secret_time};

static struct run runs[JOBS_MAX];

static uint64_t parse_number(struct argp_state *state, const char *text,
			     uint64_t min, uint64_t max)
{
	uint64_t value;
	char *end;

	errno = 0;
	value = strtoull(text, &end, 10);
	if (*text < '0' || *text > '9' || *end || errno || value < min ||
	    value > max)
		argp_error(state,
			   "\"%s\" is not a number from %" PRIu64
			   " to %" PRIu64,
			   text, min, max);
	return value;
}

static const struct directed_test *find_test(const char *name)
{
	for (size_t i = 0; i < directed_test_count; i++) {
		if (strcmp(directed_tests[i].name, name) == 0)
			return &directed_tests[i];
	}
	return NULL;
}

static const struct directed_test *parse_test(struct argp_state *state,
					      const char *name)
{
	const struct directed_test *test = find_test(name);

	if (!test)
		argp_error(state,
			   "unknown test \"%s\"; --directed prints the names",
			   name);
	return test;
}

static enum planted parse_plant(struct argp_state *state, const char *name)
{
	for (enum planted p = PLANTED_NOTHING + 1; p < PLANTED_COUNT; p++) {
		if (strcmp(PLANTED_NAMES[p], name) == 0)
			return p;
	}
	argp_error(state, "unknown fault \"%s\"; --planted prints the names",
		   name);
	return PLANTED_NOTHING;
}

static error_t on_option(int key, char *value, struct argp_state *state)
{
	switch (key) {
	case 'n':
		options.count = parse_number(state, value, 1, UINT32_MAX);
		break;
	case 's':
		options.count = 1;
		sim.logs = true;
		/* fall through */
	case 'f':
		options.first = parse_number(state, value, 0, UINT64_MAX);
		break;
	case 'S':
		scenario_seconds = parse_number(state, value, 0, 3600);
		break;
	case 'd':
		options.tests = directed_tests;
		options.test_count = directed_test_count;
		break;
	case 't':
		options.tests = parse_test(state, value);
		options.test_count = 1;
		sim.logs = true;
		break;
	case 'T':
		scenario_ballots =
			(uint32_t)parse_number(state, value, 1, BALLOTS_MAX);
		options.tests = &SECRET_TIME;
		options.test_count = 1;
		break;
	case 'P':
		options.finds_planted = true;
		break;
	case 'p':
		options.plant = parse_plant(state, value);
		break;
	case 'l':
		if (log_set_level(value) != ERR_OK)
			argp_error(state, "unknown log level \"%s\"", value);
		break;
	case 'j':
		options.jobs = parse_number(state, value, 1, JOBS_MAX);
		break;
	default:
		return ARGP_ERR_UNKNOWN;
	}
	return 0;
}

static struct run describe(uint64_t index, enum planted plant)
{
	if (options.tests)
		return (struct run){options.tests[index].run,
				    options.tests[index].name, options.first,
				    plant};
	return (struct run){scenario_search, NULL, options.first + index,
			    plant};
}

/* Keep all jobs busy with the runs from *next to `end`, and return the next
 * that has ended. */
static const struct run *advance(uint64_t *next, uint64_t end,
				 enum planted plant)
{
	for (struct run *r = runs; r < runs + options.jobs && *next < end;
	     r++) {
		if (r->pid == 0) {
			*r = describe((*next)++, plant);
			run_start(r);
		}
	}
	return run_await(runs, options.jobs);
}

static const struct run *run_again(const struct run *earlier,
				   enum planted plant)
{
	runs[0] = (struct run){earlier->scenario, earlier->name, earlier->seed,
			       plant};
	run_start(runs);
	return run_await(runs, 1);
}

static bool check_replay(const struct run *earlier)
{
	const bool is_same =
		strcmp(run_again(earlier, earlier->planted)->verdict,
		       earlier->verdict) == 0;

	printf("%s: seed %" PRIu64 " replays exactly\n",
	       is_same ? "ok" : "not ok", earlier->seed);
	return is_same;
}

static bool run_all(void)
{
	const uint64_t count =
		options.tests ? options.test_count : options.count;
	uint64_t next = 0, failures = 0;
	struct run costliest = {0};
	const struct run *r;
	double total = 0;

	while ((r = advance(&next, count, options.plant))) {
		fputs(r->has_passed ? "ok: " : "not ok: ", stdout);
		if (r->name)
			printf("%s: %s\n", r->name, r->verdict);
		else
			printf("seed %" PRIu64 ": %s\n", r->seed, r->verdict);
		failures += !r->has_passed;
		total += r->cpu_seconds;
		if (r->cpu_seconds >= costliest.cpu_seconds)
			costliest = *r;
	}
	if (!options.tests && count > 1)
		failures += !check_replay(&costliest);
	printf("# runs: %" PRIu64 ", failures: %" PRIu64
	       ", CPU per run: mean %.2f s, maximum %.2f s\n",
	       count, failures, total / (double)count, costliest.cpu_seconds);
	if (failures > 0 && !sim.logs)
		printf("# replay a failure with %s\n",
		       options.tests ? "--test NAME" : "--seed SEED");
	return failures == 0;
}

/* A failure counts only if the same seed passes without the planted fault. */
static bool find_planted(enum planted plant)
{
	struct run found = {.has_passed = true};
	const struct run *r;
	uint64_t next = 0;
	bool is_found;

	while ((r = advance(&next, found.has_passed ? PLANTED_SEEDS : 0,
			    plant))) {
		if (!r->has_passed &&
		    (found.has_passed || r->seed < found.seed))
			found = *r;
	}
	if (found.has_passed) {
		printf("not ok: %s survives %u seeds\n", PLANTED_NAMES[plant],
		       PLANTED_SEEDS);
		return false;
	}
	is_found = run_again(&found, PLANTED_NOTHING)->has_passed;
	printf("%s: %s: seed %" PRIu64 ": %s\n", is_found ? "ok" : "not ok",
	       PLANTED_NAMES[plant], found.seed,
	       is_found ? found.verdict : "also fails without this fault");
	return is_found;
}

static bool test_planted(enum planted plant)
{
	const struct directed_test *test = find_test(PLANTED_TESTS[plant]);

	REQUIRE(test, "set-up: unknown test %s", PLANTED_TESTS[plant]);

	const struct run plain = {test->run, test->name, options.first};
	const struct run faulty = *run_again(&plain, plant);
	const bool is_found = !faulty.has_passed &&
			      run_again(&plain, PLANTED_NOTHING)->has_passed;

	printf("%s: %s: %s: %s\n", is_found ? "ok" : "not ok",
	       PLANTED_NAMES[plant], test->name,
	       is_found		   ? faulty.verdict
	       : faulty.has_passed ? "passes with this fault"
				   : "also fails without this fault");
	return is_found;
}

int main(int argc, char **argv)
{
	static const struct argp ARGP = {
		OPTIONS, on_option, NULL,
		"Simulate a network of whole nodes under faults. Exits with 1 "
		"if an invariant is violated."};
	bool has_passed = true;

	argp_parse(&ARGP, argc, argv, 0, NULL, NULL);
	run_init();
	if (!options.finds_planted)
		return run_all() ? EXIT_SUCCESS : EXIT_FAILURE;
	options.tests = NULL;
	for (enum planted p = PLANTED_NOTHING + 1; p < PLANTED_COUNT; p++)
		has_passed &=
			PLANTED_TESTS[p] ? test_planted(p) : find_planted(p);
	return has_passed ? EXIT_SUCCESS : EXIT_FAILURE;
}

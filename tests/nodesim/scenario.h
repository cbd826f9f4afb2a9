/* The scenarios. Each runs as a task, and returns if its checks pass. */
#ifndef BCAI_NODESIM_SCENARIO_H
#define BCAI_NODESIM_SCENARIO_H

#include <stddef.h>
#include <stdint.h>

/* A random network under random load and faults. */
void scenario_search(void);
/* The network idles until this time before the last check. */
extern uint64_t scenario_seconds;

/* Measure the time to the result of a secret vote with that many ballots. */
void scenario_secret_time(void);
extern uint32_t scenario_ballots;

/* A test that arranges one situation, and so does not depend on a seed. */
struct directed_test {
	const char *name;
	void (*run)(void);
};
#define DIRECTED_TESTS_MAX 512u
extern struct directed_test directed_tests[DIRECTED_TESTS_MAX];
extern size_t directed_test_count;

#endif

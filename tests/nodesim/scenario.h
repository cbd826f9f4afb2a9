/* The scenarios. Each runs as a task, and returns if its checks pass. */
#ifndef BCAI_NODESIM_SCENARIO_H
#define BCAI_NODESIM_SCENARIO_H

#include <stddef.h>

/* A random network under random load and faults. */
void scenario_search(void);

/* A test that arranges one situation, and so does not depend on a seed. */
struct directed_test {
	const char *name;
	void (*run)(void);
};
extern const struct directed_test DIRECTED_TESTS[];
extern const size_t DIRECTED_TEST_COUNT;

#endif

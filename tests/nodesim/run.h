/* Execution of scenarios, each in its own process and temporary directory, so
 * that a crash or a leak cannot affect the next. */
#ifndef BCAI_NODESIM_RUN_H
#define BCAI_NODESIM_RUN_H

#include "tests/nodesim/planted.h"

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct run {
	void (*scenario)(void);
	const char *name; /* of a directed test */
	uint64_t seed;
	enum planted planted;

	pid_t pid; /* 0 unless it is running */
	int verdict_fd;
	char directory[32];

	bool has_passed;
	char verdict[1024];
	double cpu_seconds;
};

void run_init(void);
void run_start(struct run *r);
/* Wait until one of the runs has ended, and return it; NULL if none is running.
 * After SIGINT or SIGTERM, it removes the files of all runs and exits. */
struct run *run_await(struct run *runs, size_t count);

#endif

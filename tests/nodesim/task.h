/* Coroutines and their scheduler. Every thread of a node, and every activity of
 * the scenario, is a task. The task that is due first runs until it waits. */
#ifndef BCAI_NODESIM_TASK_H
#define BCAI_NODESIM_TASK_H

#include "tests/nodesim/sim.h"

struct task;

/* `host` is NULL for a task of the scenario. */
struct task *task_spawn(struct host *host, void *(*run)(void *),
			void *argument);
_Noreturn void task_run_all(void);
/* End the host's tasks wherever they are. Their heap memory is not freed. */
void task_kill_all(const struct host *host);
void task_join(const struct task *t);

/* Wait until `subject` is woken, or until the time `until`. */
void task_wait(const void *subject, uint64_t until);
void task_wake(const void *subject, uint64_t at);
void task_sleep(uint64_t duration);
/* Sometimes let other tasks run, if the caller is a thread of a node. */
void task_preempt(void);

/* Poll the condition for at most `limit`, and yield its last value. */
#define AWAIT(condition, limit)                                                \
	__extension__({                                                        \
		const uint64_t await_end = sim.now + (limit);                  \
		while (!(condition) && sim.now < await_end)                    \
			task_sleep(50 * MS);                                   \
		sim.now < await_end || (condition);                            \
	})

#endif

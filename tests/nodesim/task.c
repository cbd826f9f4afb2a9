#include "tests/nodesim/task.h"

#include "base/arena.h"
#include "tests/nodesim/host.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <ucontext.h>

#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/asan_interface.h>
#define STACK_LEAVE(stack)                                                     \
	__sanitizer_start_switch_fiber(NULL, stack, STACK_BYTES)
#define STACK_ENTER()	   __sanitizer_finish_switch_fiber(NULL, NULL, NULL)
#define STACK_RESET(stack) __asan_unpoison_memory_region(stack, STACK_BYTES)
#else
#define STACK_LEAVE(stack) ((void)0)
#define STACK_ENTER()	   ((void)0)
#define STACK_RESET(stack) ((void)0)
#endif

#define TASKS_MAX   256u
#define STACK_BYTES (2u << 20)
#define GUARD_BYTES (64u << 10)

struct task {
	void *(*run)(void *);
	void *argument;
	void *registers[5];
	bool has_started, has_ended;
};

/* A slot keeps its stack for the next task. */
static struct slot {
	uint64_t due; /* NEVER in a free slot */
	const void *subject;
	struct host *host;
	struct task *task;
	void *stack;
} slots[TASKS_MAX], *slots_end = slots, *running;

static void release(struct slot *s)
{
	s->task->has_ended = true;
	*s = (struct slot){.due = NEVER, .stack = s->stack};
}

/* The host's only core was busy since the last switch of tasks. */
static void charge_cpu(struct host *h)
{
	static uint64_t switched_us;
	const uint64_t now_us = sim_cpu_us();

	if (h && switched_us > 0)
		h->frozen_until = sim.now + now_us - switched_us;
	switched_us = now_us;
}

/* Find the next task, and advance the time until it is due. */
static struct slot *choose(void)
{
	if (sim.charges_cpu)
		charge_cpu(sim.host);
	for (;;) {
		struct slot *first = slots;
		uint64_t due = NEVER;

		for (struct slot *s = slots; s < slots_end; s++) {
			if (s->due < due) {
				first = s;
				due = s->due;
			}
		}
		REQUIRE(due != NEVER, "deadlock: all tasks are waiting");
		if (due > sim.now)
			sim.now = due;
		if (!first->host || first->host->frozen_until <= sim.now)
			return first;
		first->due = first->host->frozen_until;
	}
}

static void enter(void)
{
	struct task *t = running->task;

	STACK_ENTER();
	t->has_started = true;
	t->run(t->argument);
	release(running);
	task_wake(t, sim.now);
	task_run_all();
}

/* The compiler's jumps are used because swapcontext() makes a system call for
 * each switch, and a fortified longjmp() refuses to change the stack. */
static __attribute__((noinline, no_sanitize_address)) void
resume(struct slot *s)
{
	static ucontext_t start;

	running = s;
	sim.host = s->host;
	STACK_LEAVE(s->stack);
	if (s->task->has_started)
		__builtin_longjmp(s->task->registers, 1);
	getcontext(&start);
	start.uc_stack =
		(stack_t){.ss_sp = running->stack, .ss_size = STACK_BYTES};
	makecontext(&start, enter, 0);
	setcontext(&start);
}

void task_run_all(void)
{
	resume(choose());
	abort();
}

struct task *task_spawn(struct host *host, void *(*run)(void *), void *argument)
{
	struct slot *s = slots;

	while (s < slots_end && s->task)
		s++;
	REQUIRE(s < slots + TASKS_MAX, "set-up: too many tasks");
	if (s == slots_end) {
		slots_end++;
		s->stack = mmap(NULL, STACK_BYTES, PROT_READ | PROT_WRITE,
				MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
		MUST(mprotect(s->stack, GUARD_BYTES, PROT_NONE));
	}
	STACK_RESET(s->stack);
	s->due = sim.now + sim_delay(100);
	s->host = host;
	s->task = mem_alloc(sizeof(*s->task));
	*s->task = (struct task){.run = run, .argument = argument};
	return s->task;
}

void task_kill_all(const struct host *host)
{
	for (struct slot *s = slots; s < slots_end; s++) {
		if (s->host == host && s != running)
			release(s);
	}
}

void task_join(const struct task *t)
{
	while (!t->has_ended)
		task_wait(t, NEVER);
}

void task_wait(const void *subject, uint64_t until)
{
	struct slot *next;

	REQUIRE(sim.host == running->host,
		"set-up: a call into the node's backend blocks");
	running->subject = subject;
	running->due = until;
	next = choose();
	if (next == running)
		return;
	if (__builtin_setjmp(running->task->registers) == 0)
		resume(next);
	STACK_ENTER();
}

void task_wake(const void *subject, uint64_t at)
{
	for (struct slot *s = slots; s < slots_end; s++) {
		if (s->subject == subject && at < s->due)
			s->due = at;
	}
}

void task_sleep(uint64_t duration)
{
	task_wait(NULL, sim.now + duration);
}

void task_preempt(void)
{
	if (running->host && !sim.is_steady && sim_one_in(16))
		task_sleep(sim_delay(500));
}

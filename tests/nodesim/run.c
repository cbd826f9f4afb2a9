#include "tests/nodesim/run.h"

#include "base/files.h"
#include "base/log.h"
#include "tests/nodesim/keys.h"
#include "tests/nodesim/scenario.h"
#include "tests/nodesim/task.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

/* Ends an endless loop. */
#define CPU_SECONDS_MAX 120
/* The multiple of that limit, in real time, that ends a blocked system call. */
#define REAL_TIME_FACTOR 10

static const int STOP_SIGNALS[] = {SIGINT, SIGTERM, SIGHUP, SIGPIPE};
static volatile sig_atomic_t stop_signal;

/* Killed nodes leak their memory, and coroutines have no fake stacks. */
const char *asan_options(void) __asm__("__asan_default_options");
const char *asan_options(void)
{
	return "detect_leaks=0:detect_stack_use_after_return=0";
}

/* The simulated time replaces the line's timestamp. */
static void merge_log(const char *line, size_t size)
{
	const char *rest = (const char *)memchr(line, ' ', size) + 1;

	sim_log("%.*s", (int)(line + size - 1 - rest), rest);
}

static void on_stop_signal(int number)
{
	stop_signal = number;
}

static void handle_stop_signals(void (*handler)(int))
{
	for (size_t i = 0; i < COUNT(STOP_SIGNALS); i++)
		signal(STOP_SIGNALS[i], handler);
}

void run_init(void)
{
	const char *directory = getenv("TMPDIR");

	sim.verdict_fd = STDERR_FILENO;
	/* LevelDB's own syncs cost nothing in memory. */
	if (!directory || !*directory)
		directory = access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp";
	REQUIRE(chdir(directory) == 0, "set-up: cannot use %s", directory);
	setvbuf(stdout, NULL, _IOLBF, 0);
	handle_stop_signals(on_stop_signal);
	log_set_sink(merge_log);
	keys_init();
}

static void *run_scenario(void *run)
{
	((const struct run *)run)->scenario();
	sim_pass("trace %016" PRIx64, sim.trace);
}

static _Noreturn void run_child(struct run *r, int verdict_fd)
{
	const rlim_t seconds = CPU_SECONDS_MAX + scenario_ballots / 10;
	const struct rlimit cpu = {seconds, seconds + 1};

	sim.verdict_fd = verdict_fd;
	sim.is_steady = r->name != NULL;
	handle_stop_signals(SIG_DFL);
	setrlimit(RLIMIT_CPU, &cpu);
	/* A replay may be waiting for a debugger or a pager. */
	if (!sim.logs)
		alarm((unsigned)seconds * REAL_TIME_FACTOR);
	MUST(chdir(r->directory));
	planted = r->planted;
	sim_seed(r->seed);
	task_spawn(NULL, run_scenario, r);
	task_run_all();
}

void run_start(struct run *r)
{
	int ends[2];

	strcpy(r->directory, "nodesim.XXXXXX");
	MUST(!mkdtemp(r->directory));
	MUST(pipe(ends));
	r->pid = fork();
	MUST(r->pid < 0);
	if (r->pid == 0)
		run_child(r, ends[1]);
	close(ends[1]);
	r->verdict_fd = ends[0];
}

static void collect(struct run *r, int status, const struct rusage *usage)
{
	const ssize_t size =
		read(r->verdict_fd, r->verdict, sizeof(r->verdict) - 1);

	if (size > 0 && WIFEXITED(status))
		r->verdict[size] = '\0';
	else if (WIFSIGNALED(status) &&
		 (WTERMSIG(status) == SIGXCPU || WTERMSIG(status) == SIGALRM))
		snprintf(r->verdict, sizeof(r->verdict),
			 "hang: the run exceeded its limit of %s time",
			 WTERMSIG(status) == SIGXCPU ? "CPU" : "real");
	else
		snprintf(r->verdict, sizeof(r->verdict), "crash: %s",
			 WIFSIGNALED(status) ? strsignal(WTERMSIG(status))
					     : "see the report above");
	r->has_passed = status == 0 && size > 0;
	r->cpu_seconds =
		(double)(usage->ru_utime.tv_sec + usage->ru_stime.tv_sec) +
		(double)(usage->ru_utime.tv_usec + usage->ru_stime.tv_usec) /
			1e6;
	r->pid = 0;
	close(r->verdict_fd);
	MUST(file_remove_tree(".", r->directory, NULL));
}

struct run *run_await(struct run *runs, size_t count)
{
	struct rusage usage;
	int status;
	pid_t pid;

	while ((pid = wait4(-1, &status, 0, &usage)) > 0) {
		for (struct run *r = runs; r < runs + count; r++) {
			if (r->pid != pid)
				continue;
			collect(r, status, &usage);
			if (!stop_signal)
				return r;
		}
	}
	if (stop_signal)
		exit(128 + stop_signal);
	return NULL;
}

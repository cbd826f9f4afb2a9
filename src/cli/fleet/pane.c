#include "cli/fleet/pane.h"

#include "base/arena.h"
#include "base/clock.h"
#include "http/buffer.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define AGAIN_MS     3000u
#define STALE_MS     10000u
#define OUTPUT_BYTES (256u << 10)
#define STEPS_MAX    4u
#define WORDS_MAX    4u

enum need { NEEDS_NOTHING, NEEDS_SOCKET, NEEDS_OPERATOR };

struct step {
	const char *words[WORDS_MAX];
	enum need need;
};

static const struct view {
	const char *title;
	struct step steps[STEPS_MAX];
} VIEWS[] = {
	{"validators", {{{"validators"}, NEEDS_NOTHING}}},
	{"peers", {{{"peers"}, NEEDS_SOCKET}}},
	{"chains",
	 {{{"chain", "status"}, NEEDS_NOTHING},
	  {{"execution", "list", "--limit", "20"}, NEEDS_NOTHING}}},
	{"treasury", {{{"treasury"}, NEEDS_NOTHING}}},
	{"security",
	 {{{"alerts", "--limit", "20"}, NEEDS_NOTHING},
	  {{"evidence"}, NEEDS_NOTHING},
	  {{"council", "list", "--limit", "20"}, NEEDS_NOTHING},
	  {{"audit", "tail"}, NEEDS_OPERATOR}}},
};

struct pane {
	const struct cli *cli;
	const struct fleet *fleet;
	size_t node;
	const struct view *view;
	size_t step; /* the next one */
	pid_t child; /* 0: none runs */
	int output;
	struct buffer *coming, *whole;
	uint64_t whole_ms;
};

const char *pane_title(size_t view)
{
	return view < sizeof(VIEWS) / sizeof(VIEWS[0]) ? VIEWS[view].title
						       : NULL;
}

struct pane *pane_new(const struct cli *cli, const struct fleet *fleet,
		      size_t node, size_t view)
{
	struct pane *p = mem_alloc(sizeof(*p));

	*p = (struct pane){.cli = cli,
			   .fleet = fleet,
			   .node = node,
			   .view = &VIEWS[view],
			   .coming = buffer_new("", 0)};
	return p;
}

static void end_child(struct pane *p)
{
	kill(p->child, SIGKILL);
	while (waitpid(p->child, NULL, 0) < 0 && errno == EINTR)
		continue;
	close(p->output);
	p->child = 0;
}

void pane_free(struct pane **p)
{
	if (!*p)
		return;
	if ((*p)->child)
		end_child(*p);
	buffer_drop(&(*p)->coming);
	buffer_drop(&(*p)->whole);
	free(*p);
	*p = NULL;
}

/* Start the command and return an errno value. The URL is passed in the
 * environment, because it may contain a password and arguments are visible to
 * other users. */
static int spawn(struct pane *p, const char **argv, const char *url)
{
	posix_spawn_file_actions_t actions;
	size_t count = 0;
	char **variables, *own = NULL;
	int ends[2], failed;

	if (pipe2(ends, O_CLOEXEC) != 0)
		return errno;
	while (environ[count])
		count++;
	variables = mem_alloc((count + 2) * sizeof(*variables));
	memcpy(variables + 1, environ, count * sizeof(*variables));
	failed = asprintf(&own, "BCAI_GOV_NODE=%s", url ? url : "") < 0 ? ENOMEM
									: 0;
	variables[0] = own;
	posix_spawn_file_actions_init(&actions);
	posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null",
					 O_RDONLY, 0);
	posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
	posix_spawn_file_actions_adddup2(&actions, ends[1], STDERR_FILENO);
	if (!failed)
		failed = posix_spawn(&p->child, "/proc/self/exe", &actions,
				     NULL, (char **)(uintptr_t)argv, variables);
	posix_spawn_file_actions_destroy(&actions);
	free(variables);
	free(own);
	close(ends[1]);
	p->output = ends[0];
	if (failed)
		close(p->output);
	else
		fcntl(p->output, F_SETFL, O_NONBLOCK);
	return failed;
}

static void run(struct pane *p, const struct step *step)
{
	static const char *const PASSED[] = {"--ca-file", "--data-dir",
					     "--keys", "--genesis",
					     "--genesis-hash"};
	const char *argv[WORDS_MAX + 16] = {"bcai-gov"};
	char socket[FILE_PATH_BYTES];
	const char *url = fleet_address(p->fleet, p->node, socket);
	size_t count = 1;
	int failed;

	for (size_t i = 0; i < WORDS_MAX && step->words[i]; i++)
		argv[count++] = step->words[i];
	for (size_t i = 0; i < sizeof(PASSED) / sizeof(PASSED[0]); i++) {
		const char *value = cli_option(p->cli, PASSED[i] + 2);

		if (!value)
			continue;
		argv[count++] = PASSED[i];
		argv[count++] = value;
	}
	if (!url) {
		argv[count++] = "--socket";
		argv[count++] = socket;
	}
	failed = spawn(p, argv, url);
	if (failed)
		buffer_print(p->coming, "cannot run the command: %s\n",
			     strerror(failed));
}

static void begin(struct pane *p, const struct step *step, const char *access)
{
	buffer_print(p->coming, "%s$ bcai-gov", p->coming->size ? "\n" : "");
	for (size_t i = 0; i < WORDS_MAX && step->words[i]; i++)
		buffer_print(p->coming, " %s", step->words[i]);
	buffer_print(p->coming, "\n");
	if (step->need == NEEDS_OPERATOR && strcmp(access, "operator") != 0)
		buffer_print(p->coming, "This command needs operator access to "
					"the node's admin socket.\n");
	else if (step->need == NEEDS_SOCKET && strcmp(access, "public") == 0)
		buffer_print(p->coming,
			     "This command needs the node's admin socket; it "
			     "is not available over HTTP.\n");
	else
		run(p, step);
}

static void collect(struct pane *p)
{
	char piece[4096];
	ssize_t size;

	while ((size = read(p->output, piece, sizeof(piece))) > 0 &&
	       p->coming->size < OUTPUT_BYTES)
		buffer_add(p->coming, piece, (size_t)size);
	if (size >= 0 || (errno != EAGAIN && errno != EINTR))
		end_child(p);
}

const char *pane_text(struct pane *p, const char *access)
{
	if (p->child)
		collect(p);
	while (!p->child &&
	       (!p->whole || clock_mono_ms() - p->whole_ms >= AGAIN_MS)) {
		if (p->step < STEPS_MAX && p->view->steps[p->step].words[0]) {
			begin(p, &p->view->steps[p->step++], access);
			continue;
		}
		buffer_drop(&p->whole);
		p->whole = p->coming;
		p->whole_ms = clock_mono_ms();
		p->coming = buffer_new("", 0);
		p->step = 0;
	}
	return p->whole && clock_mono_ms() - p->whole_ms < STALE_MS
		       ? p->whole->data
		       : NULL;
}

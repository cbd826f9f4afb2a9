#include "base/subprocess.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/files.h"
#include "base/libc.h"
#include "base/span.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#define READ_BYTES 16384u

struct subprocess {
	struct subprocess **slot;
	struct ev_loop *loop;
	ev_child exit;
	ev_io io;
	ev_timer timer;
	uint64_t timeout_ms;
	char *output;
	size_t size, output_max;
	subprocess_done *done;
	void *context;
};

/* posix_spawn() blocks until the program is loaded, which never happens on a
 * hung mount. So spawn the shell with a fixed command line, and let the shell
 * block instead. */
static int spawn(pid_t *pid, const struct subprocess_order *order, int in,
		 int out)
{
	const char *argv[SUBPROCESS_WORDS_MAX + 5] = {"sh", "-c", "exec \"$@\"",
						      "sh"};
	posix_spawn_file_actions_t files;
	posix_spawnattr_t how;
	sigset_t signals;
	int failed;

	for (size_t i = 0; order->words[i]; i++) {
		assert(i < SUBPROCESS_WORDS_MAX);
		argv[4 + i] = order->words[i];
	}
	posix_spawnattr_init(&how);
	sigemptyset(&signals);
	posix_spawnattr_setsigmask(&how, &signals);
	sigfillset(&signals);
	posix_spawnattr_setsigdefault(&how, &signals);
	posix_spawnattr_setflags(&how, POSIX_SPAWN_SETSID |
					       POSIX_SPAWN_SETSIGMASK |
					       POSIX_SPAWN_SETSIGDEF);
	posix_spawn_file_actions_init(&files);
	failed = posix_spawn_file_actions_adddup2(&files, in, 0);
	for (int fd = 1; !failed && fd <= 2; fd++)
		failed = posix_spawn_file_actions_adddup2(&files, out, fd);
	if (!failed)
		failed = libc_spawn_close_from(&files, 3);
	if (!failed)
		failed = posix_spawn(pid, "/bin/sh", &files, &how,
				     (char *const *)(uintptr_t)argv,
				     order->environment);
	posix_spawn_file_actions_destroy(&files);
	posix_spawnattr_destroy(&how);
	return failed;
}

/* Returns false when no more output is available now. */
static bool read_some(struct subprocess *c)
{
	ssize_t n;

	if (!ev_is_active(&c->io) || c->size > c->output_max)
		return false;
	c->output = mem_grow(c->output, c->size, c->size + READ_BYTES + 1);
	n = read(c->io.fd, c->output + c->size, READ_BYTES);
	if (n > 0)
		c->size += (size_t)n;
	else if (n == 0 || (errno != EAGAIN && errno != EINTR))
		ev_io_stop(c->loop, &c->io);
	c->output[c->size] = '\0';
	return n > 0;
}

/* The loop reaps what is killed here. */
static void release(struct subprocess *c)
{
	*c->slot = NULL;
	kill(-c->exit.pid, SIGKILL);
	ev_child_stop(c->loop, &c->exit);
	ev_timer_stop(c->loop, &c->timer);
	ev_io_stop(c->loop, &c->io);
	close(c->io.fd);
}

static void finish(struct subprocess *c, struct subprocess_end end)
{
	release(c);
	end.output = c->output ? c->output : "";
	end.size = c->size;
	c->done(c->context, &end);
	free(c->output);
	free(c);
}

static bool finish_if_talkative(struct subprocess *c)
{
	char how[64];

	if (c->size <= c->output_max)
		return false;
	snprintf(how, sizeof(how), "output exceeded the limit of %zu bytes",
		 c->output_max);
	finish(c, (struct subprocess_end){.how = how});
	return true;
}

static void on_output(struct ev_loop *loop, ev_io *w, int events)
{
	(void)loop;
	(void)events;
	read_some(w->data);
	finish_if_talkative(w->data);
}

static void on_end(struct ev_loop *loop, ev_child *w, int events)
{
	const bool exited = WIFEXITED(w->rstatus);
	const int code =
		exited ? WEXITSTATUS(w->rstatus) : WTERMSIG(w->rstatus);
	char how[32];

	(void)loop;
	(void)events;
	while (read_some(w->data))
		;
	if (finish_if_talkative(w->data))
		return;
	snprintf(how, sizeof(how), "%s %d",
		 exited ? "exit code" : "ended by signal", code);
	finish(w->data, (struct subprocess_end){
				.exited = exited, .code = code, .how = how});
}

static void on_late(struct ev_loop *loop, ev_timer *w, int events)
{
	struct subprocess *c = w->data;
	char how[SPAN_BYTES + 16], span[SPAN_BYTES];

	(void)loop;
	(void)events;
	snprintf(how, sizeof(how), "killed after a timeout of %s",
		 span_text(span, c->timeout_ms));
	finish(c, (struct subprocess_end){.how = how});
}

static void watch(struct subprocess *c, pid_t pid, int output)
{
	ev_child_init(&c->exit, on_end, pid, 0);
	ev_io_init(&c->io, on_output, output, EV_READ);
	ev_timer_init(&c->timer, on_late, (double)c->timeout_ms / 1000., 0.);
	c->exit.data = c->io.data = c->timer.data = c;
	ev_now_update(c->loop);
	ev_child_start(c->loop, &c->exit);
	ev_io_start(c->loop, &c->io);
	ev_timer_start(c->loop, &c->timer);
}

enum err subprocess_start(struct subprocess **slot, struct ev_loop *loop,
			  const struct subprocess_order *order,
			  subprocess_done *done, void *context,
			  struct err_text *text)
{
	/* Use a file rather than a pipe, so that writing the input never
	 * blocks. */
	const int in = memfd_create("input", MFD_CLOEXEC);
	int out[2] = {-1, -1}, failed;
	pid_t pid = 0;

	assert(!*slot && ev_is_default_loop(loop));
	if (in < 0 || !file_write_all(in, order->input, strlen(order->input)) ||
	    lseek(in, 0, SEEK_SET) != 0 || pipe2(out, O_CLOEXEC) != 0 ||
	    fcntl(out[0], F_SETFL, O_NONBLOCK) != 0)
		failed = errno;
	else
		failed = spawn(&pid, order, in, out[1]);
	if (in >= 0)
		close(in);
	if (out[1] >= 0)
		close(out[1]);
	if (failed && out[0] >= 0)
		close(out[0]);
	if (failed)
		return err_set(text, ERR_IO, "cannot start a process: %s",
			       strerror(failed));
	*slot = mem_alloc(sizeof(**slot));
	**slot = (struct subprocess){.slot = slot,
				     .loop = loop,
				     .timeout_ms = order->timeout_ms,
				     .output_max = order->output_max,
				     .done = done,
				     .context = context};
	watch(*slot, pid, out[0]);
	return ERR_OK;
}

void subprocess_cancel(struct subprocess **slot)
{
	struct subprocess *c = *slot;

	if (!c)
		return;
	release(c);
	free(c->output);
	free(c);
}

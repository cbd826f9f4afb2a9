#include "base/background_job.h"

#include "base/arena.h"
#include "base/assert.h"

#include <ev.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

/* About a tenth of a normal thread's CPU share, so that the job still finishes
 * under full load. */
#define NICER 10

#define CANCEL_POLL_MS 10u

struct background_job {
	struct background_job **slot;
	struct ev_loop *loop;
	struct ev_async over;
	pthread_t thread;
	bool has_thread;
	atomic_bool stop;
	atomic_bool ended; /* The work has returned, or was abandoned. */
	background_job_work *work;
	background_job_done *done;
	void *context;
	enum err result;
	struct err_text text;
};

static void *run(void *argument)
{
	struct background_job *c = argument;
	id_t self = (id_t)gettid();

	(void)setpriority(PRIO_PROCESS, self,
			  getpriority(PRIO_PROCESS, self) + NICER);
	c->result = c->work(c->context, &c->stop, &c->text);
	if (!atomic_exchange(&c->ended, true))
		ev_async_send(c->loop, &c->over);
	return NULL;
}

static void await(struct background_job *c)
{
	if (c->has_thread)
		pthread_join(c->thread, NULL);
	ev_async_stop(c->loop, &c->over);
	*c->slot = NULL;
}

static void on_over(struct ev_loop *loop, ev_async *w, int events)
{
	struct background_job *c = w->data;

	(void)loop;
	(void)events;
	await(c);
	c->done(c->context, c->result, c->text.text);
	free(c);
}

void background_job_start(struct background_job **slot, struct ev_loop *loop,
			  background_job_work *work, background_job_done *done,
			  void *context)
{
	struct background_job *c = mem_alloc(sizeof(*c));
	sigset_t all, before;
	int failed;

	assert(!*slot);
	*slot = c;
	c->slot = slot;
	c->loop = loop;
	c->work = work;
	c->done = done;
	c->context = context;
	ev_async_init(&c->over, on_over);
	c->over.data = c;
	ev_async_start(loop, &c->over);
	/* Signals are for the loop's thread. */
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	failed = pthread_create(&c->thread, NULL, run, c);
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	c->has_thread = !failed;
	if (failed) {
		c->result = err_set(&c->text, ERR_IO,
				    "failed to start a background thread: %s",
				    strerror(failed));
		ev_async_send(loop, &c->over);
	}
}

void background_job_cancel(struct background_job **slot)
{
	struct background_job *c = *slot;

	if (!c)
		return;
	atomic_store(&c->stop, true);
	await(c);
	free(c);
}

bool background_job_cancel_within(struct background_job **slot,
				  unsigned wait_ms)
{
	struct background_job *c = *slot;

	if (!c)
		return true;
	atomic_store(&c->stop, true);
	for (unsigned ms = 0; ms < wait_ms && !atomic_load(&c->ended);
	     ms += CANCEL_POLL_MS)
		usleep(CANCEL_POLL_MS * 1000);
	if (!c->has_thread || atomic_exchange(&c->ended, true)) {
		background_job_cancel(slot);
		return true;
	}
	pthread_detach(c->thread);
	ev_async_stop(c->loop, &c->over);
	*slot = NULL;
	return false;
}

#include "node/workers.h"

#include "base/arena.h"
#include "base/clock.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Below the loop, above nothing else: see doc/internals/architecture.md,
 * threads. */
#define WORKER_NICE 5
/* The loop checks no more in a turn: about half a ms. */
#define SHORT_SIGNATURES 8u

struct job_queue {
	struct job *head;
	struct job **tail;
};

struct workers {
	struct ev_loop *loop;
	ev_async wake;
	pthread_mutex_t lock;
	pthread_cond_t work;
	struct job_queue todo[JOB_LANES];
	unsigned lane; /* the last job's */
	struct job_queue finished;
	bool stopping;
	size_t bytes; /* the loop's: submitted and not done */
	size_t bytes_max;
	/* The loop's, too: what it runs itself. */
	bool loop_helps;
	struct job_queue short_jobs;
	unsigned short_signatures;
	size_t short_bytes;
	unsigned threads;
	pthread_t ids[];
};

static void queue_init(struct job_queue *q)
{
	q->head = NULL;
	q->tail = &q->head;
}

static void queue_push(struct job_queue *q, struct job *job)
{
	job->next = NULL;
	*q->tail = job;
	q->tail = &job->next;
}

static struct job *queue_pop(struct job_queue *q)
{
	struct job *job = q->head;

	if (job) {
		q->head = job->next;
		if (!q->head)
			q->tail = &q->head;
	}
	return job;
}

static struct job *pop_in_turn(struct workers *w)
{
	struct job *job = NULL;

	for (unsigned i = 0; !job && i < JOB_LANES; i++) {
		w->lane = (w->lane + 1) % JOB_LANES;
		job = queue_pop(&w->todo[w->lane]);
	}
	return job;
}

static struct job *next_job(struct workers *w)
{
	struct job *job;

	pthread_mutex_lock(&w->lock);
	while (!(job = pop_in_turn(w)) && !w->stopping)
		pthread_cond_wait(&w->work, &w->lock);
	pthread_mutex_unlock(&w->lock);
	return job;
}

static void *worker_main(void *arg)
{
	struct workers *w = arg;
	struct job *job;

	setpriority(PRIO_PROCESS, (id_t)syscall(SYS_gettid), WORKER_NICE);
	while ((job = next_job(w))) {
		job->run(job);
		pthread_mutex_lock(&w->lock);
		queue_push(&w->finished, job);
		pthread_mutex_unlock(&w->lock);
		ev_async_send(w->loop, &w->wake);
	}
	return NULL;
}

static void deliver(struct workers *w)
{
	struct job_queue finished;
	struct job *job;

	pthread_mutex_lock(&w->lock);
	finished = w->finished;
	if (!finished.head)
		finished.tail = &finished.head;
	queue_init(&w->finished);
	pthread_mutex_unlock(&w->lock);
	while ((job = queue_pop(&finished))) {
		w->bytes -= job->bytes;
		job->done(job);
	}
}

static void on_wake(struct ev_loop *loop, ev_async *wake, int events)
{
	(void)loop;
	(void)events;
	deliver(wake->data);
}

struct workers *workers_new(struct ev_loop *loop, unsigned threads,
			    size_t bytes_max)
{
	struct workers *w = mem_alloc(sizeof(*w) + threads * sizeof(w->ids[0]));

	w->loop = loop;
	w->bytes_max = bytes_max;
	for (unsigned i = 0; i < JOB_LANES; i++)
		queue_init(&w->todo[i]);
	queue_init(&w->short_jobs);
	queue_init(&w->finished);
	pthread_mutex_init(&w->lock, NULL);
	pthread_cond_init(&w->work, NULL);
	ev_async_init(&w->wake, on_wake);
	w->wake.data = w;
	ev_async_start(loop, &w->wake);
	for (; w->threads < threads; w->threads++) {
		if (pthread_create(&w->ids[w->threads], NULL, worker_main, w)) {
			workers_free(&w);
			break;
		}
	}
	return w;
}

void workers_free(struct workers **pw)
{
	struct workers *w = *pw;

	if (!w)
		return;
	workers_run_short(w);
	w->loop_helps = false;
	pthread_mutex_lock(&w->lock);
	w->stopping = true;
	pthread_cond_broadcast(&w->work);
	pthread_mutex_unlock(&w->lock);
	for (unsigned i = 0; i < w->threads; i++)
		pthread_join(w->ids[i], NULL);
	deliver(w);
	ev_async_stop(w->loop, &w->wake);
	pthread_cond_destroy(&w->work);
	pthread_mutex_destroy(&w->lock);
	free(w);
	*pw = NULL;
}

static bool is_short(const struct workers *w, const struct job *job)
{
	return w->loop_helps && w->bytes == w->short_bytes &&
	       job->signatures > 0 &&
	       w->short_signatures + job->signatures <= SHORT_SIGNATURES;
}

void workers_run_short(struct workers *w)
{
	struct job *job;

	w->loop_helps = true;
	while ((job = queue_pop(&w->short_jobs))) {
		job->run(job);
		w->bytes -= job->bytes;
		w->short_bytes -= job->bytes;
		job->done(job);
	}
	w->short_signatures = 0;
}

bool workers_submit(struct workers *w, struct job *job)
{
	if (w->stopping || (w->bytes + job->bytes > w->bytes_max &&
			    w->bytes > 0 && !job->ignores_bound))
		return false;
	if (is_short(w, job)) {
		w->bytes += job->bytes;
		w->short_bytes += job->bytes;
		job->queued_us = clock_mono_us();
		w->short_signatures += job->signatures;
		queue_push(&w->short_jobs, job);
		return true;
	}
	w->bytes += job->bytes;
	job->queued_us = clock_mono_us();
	pthread_mutex_lock(&w->lock);
	queue_push(&w->todo[job->lane], job);
	pthread_cond_signal(&w->work);
	pthread_mutex_unlock(&w->lock);
	return true;
}

uint64_t workers_lag_ms(struct workers *w)
{
	const uint64_t now_us = clock_mono_us();
	uint64_t oldest_us = now_us;

	if (w->bytes == 0)
		return 0;
	pthread_mutex_lock(&w->lock);
	for (unsigned i = 0; i < JOB_LANES; i++) {
		if (w->todo[i].head && w->todo[i].head->queued_us < oldest_us)
			oldest_us = w->todo[i].head->queued_us;
	}
	pthread_mutex_unlock(&w->lock);
	return (now_us - oldest_us) / 1000;
}

size_t workers_queued_bytes(const struct workers *w)
{
	return w->bytes;
}

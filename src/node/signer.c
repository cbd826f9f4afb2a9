#include "node/signer.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "crypto/token.h"

#include <ev.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define MESSAGE_BYTES_MAX 160u
#define RESULTS		  8u /* retained for each purpose */
#define PROBE_S		  1.
#define STALLED_MS	  5000u
#define SHUTDOWN_S	  2

/* It has neither the size of a digest nor the prefix of any other message. */
static const uint8_t PROBE[] = "bcai-gov/token-probe/1";

struct request {
	uint8_t message[MESSAGE_BYTES_MAX];
	size_t size; /* 0: unused */
	struct signature signature;
};

struct lane {
	struct request wanted;
	struct request results[RESULTS];
	size_t result_count;
};

/* The thread owns this from `wake` until `done`. */
struct call {
	struct key_info key;
	char pin_file[FILE_PATH_BYTES];
	struct request request;
	uint64_t took_us;
	enum err error;
	struct err_text text;
};

struct signer {
	struct signer_config config;
	enum token_state state;
	struct err_text problem;
	struct lane lanes[SIGNER_PURPOSES];
	size_t turn;	     /* the lane of the current or the last call */
	uint64_t started_ms; /* monotonic; 0: no call is in progress */
	ev_timer probe;
	struct histogram durations;

	struct call call;
	pthread_t thread;
	sem_t wake;
	ev_async done;
	atomic_bool has_returned;
	pthread_mutex_t
		lock; /* over `stops`, after which the loop may be gone */
	bool stops;
};

/* --- The thread --- */

/* The PIN file is read each time, so that correcting it needs no restart. */
static void call_token(struct call *c)
{
	const uint64_t start_us = clock_mono_us();
	struct request *r = &c->request;
	struct passphrase *pin = NULL;

	c->error = token_read_pin(&pin, c->pin_file, &c->text);
	if (!c->error)
		c->error = token_sign_often(&r->signature, &c->key, pin,
					    (struct bytes){r->message, r->size},
					    &c->text);
	passphrase_free(&pin);
	c->took_us = clock_mono_us() - start_us;
}

static bool await_call(struct signer *s)
{
	bool stops;

	while (sem_wait(&s->wake) != 0)
		continue;
	pthread_mutex_lock(&s->lock);
	stops = s->stops;
	pthread_mutex_unlock(&s->lock);
	return !stops;
}

static void *run(void *context)
{
	struct signer *s = context;

	while (await_call(s)) {
		call_token(&s->call);
		atomic_store(&s->has_returned, true);
		pthread_mutex_lock(&s->lock);
		if (!s->stops)
			ev_async_send(s->config.loop, &s->done);
		pthread_mutex_unlock(&s->lock);
	}
	token_log_out();
	return NULL;
}

/* --- The event loop --- */

static void start_next(struct signer *s)
{
	for (size_t i = 0; i < SIGNER_PURPOSES && s->started_ms == 0; i++) {
		s->turn = (s->turn + 1) % SIGNER_PURPOSES;
		if (s->lanes[s->turn].wanted.size == 0)
			continue;
		s->call.request = s->lanes[s->turn].wanted;
		s->started_ms = clock_mono_ms();
		sem_post(&s->wake);
	}
}

static void request(struct signer *s, enum signer_purpose purpose,
		    struct bytes message)
{
	struct request *r = &s->lanes[purpose].wanted;

	assert(message.size <= sizeof(r->message));
	if (r->size == 0) {
		memcpy(r->message, message.data, message.size);
		r->size = message.size;
	}
	/* After a failure, only the timer starts a call. */
	if (s->state != TOKEN_FAILS || purpose == SIGNER_PROBE)
		start_next(s);
}

static void note_failure(struct signer *s, const struct err_text *why)
{
	if (s->state != TOKEN_FAILS || strcmp(s->problem.text, why->text) != 0)
		log_error(NODE, "the token of the node key failed: %s",
			  why->text);
	s->state = TOKEN_FAILS;
	s->problem = *why;
}

static void on_probe(struct ev_loop *loop, ev_timer *w, int events)
{
	struct signer *s = w->data;
	struct err_text why;

	(void)loop;
	(void)events;
	if (s->started_ms == 0) {
		request(s, SIGNER_PROBE,
			(struct bytes){PROBE, sizeof(PROBE) - 1});
	} else if (clock_mono_ms() >= s->started_ms + STALLED_MS &&
		   !atomic_load(&s->has_returned)) {
		err_set(&why, ERR_TOKEN,
			"a token has not responded for more than %u s",
			STALLED_MS / 1000);
		note_failure(s, &why);
	}
}

/* A failed request is repeated before any other, so that a successful probe
 * cannot hide a token that rejects real messages. */
static void on_done(struct ev_loop *loop, ev_async *w, int events)
{
	struct signer *s = w->data;
	struct lane *lane = &s->lanes[s->turn];

	(void)events;
	if (!atomic_exchange(&s->has_returned, false))
		return;
	s->started_ms = 0;
	ev_timer_again(loop, &s->probe);
	if (s->call.error) {
		note_failure(s, &s->call.text);
		s->turn = (s->turn + SIGNER_PURPOSES - 1) % SIGNER_PURPOSES;
		return;
	}
	if (s->state != TOKEN_WORKS)
		log_info(NODE, "the token of the node key is signing");
	else
		histogram_add(&s->durations, s->call.took_us);
	s->state = TOKEN_WORKS;
	lane->wanted.size = 0;
	lane->results[lane->result_count++ % RESULTS] = s->call.request;
	start_next(s);
	s->config.progress(s->config.context);
}

bool signer_sign(struct signer *s, struct signature *out,
		 enum signer_purpose purpose, struct bytes message)
{
	if (s->state == TOKEN_UNUSED) {
		sign_message(out, s->config.key, message.data, message.size);
		return true;
	}
	for (size_t i = 0; i < RESULTS; i++) {
		const struct request *r = &s->lanes[purpose].results[i];

		if (r->size == message.size &&
		    memcmp(r->message, message.data, r->size) == 0) {
			*out = r->signature;
			return true;
		}
	}
	request(s, purpose, message);
	return false;
}

enum token_state signer_state(const struct signer *s, struct err_text *text)
{
	if (text && s->state > TOKEN_WORKS)
		*text = s->problem;
	return s->state;
}

const struct histogram *signer_durations(const struct signer *s)
{
	return &s->durations;
}

/* --- Life cycle --- */

static enum err start_thread(struct signer *s, struct err_text *text)
{
	sigset_t all, before;
	int failed;

	s->call.key = *secret_key_token(s->config.key);
	snprintf(s->call.pin_file, sizeof(s->call.pin_file), "%s",
		 s->config.pin_file);
	sem_init(&s->wake, 0, 0);
	pthread_mutex_init(&s->lock, NULL);
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	failed = pthread_create(&s->thread, NULL, run, s);
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (failed)
		return err_set(text, ERR_IO,
			       "cannot start the thread for the token: %s",
			       strerror(failed));
	s->state = TOKEN_UNTESTED;
	err_set(&s->problem, ERR_TOKEN, "waiting for its first signature");
	ev_async_init(&s->done, on_done);
	ev_timer_init(&s->probe, on_probe, 0, PROBE_S);
	s->done.data = s->probe.data = s;
	ev_async_start(s->config.loop, &s->done);
	ev_timer_start(s->config.loop, &s->probe);
	return ERR_OK;
}

static bool stop_thread(struct signer *s)
{
	const struct timespec until = {.tv_sec = time(NULL) + SHUTDOWN_S};

	pthread_mutex_lock(&s->lock);
	s->stops = true;
	pthread_mutex_unlock(&s->lock);
	sem_post(&s->wake);
	ev_async_stop(s->config.loop, &s->done);
	ev_timer_stop(s->config.loop, &s->probe);
	if (pthread_timedjoin_np(s->thread, NULL, &until) != 0) {
		log_warn(NODE, "stopping without the response of a token");
		pthread_detach(s->thread);
		return false;
	}
	sem_destroy(&s->wake);
	pthread_mutex_destroy(&s->lock);
	return true;
}

enum err signer_new(struct signer **out, const struct signer_config *config,
		    struct err_text *text)
{
	struct signer *s = mem_alloc(sizeof(*s));
	enum err e;

	s->config = *config;
	e = secret_key_token(config->key) ? start_thread(s, text) : ERR_OK;
	if (e)
		signer_free(&s);
	*out = s;
	return e;
}

void signer_free(struct signer **signer)
{
	struct signer *s = *signer;

	*signer = NULL;
	if (s && (s->state == TOKEN_UNUSED || stop_thread(s)))
		free(s);
}

/* Deferred calls, which wait for data that the node must fetch from peers,
 * compute in a worker, or store first. These calls have no side effects, so
 * each is simply run again when new data arrives. */
#include "admin/server/server.h"

#include "base/arena.h"
#include "base/clock.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#define PUT_OFF_MAX    256u
#define WAIT_MS	       25000u /* less than the CLI's timeout */
#define REPLAYS_MAX    8u     /* in addition to deferred reads */
#define REPLAY_WAIT_MS 750u
#define BUSY_RETRY_MS  100u
#define SLICE_US       2000u

struct put_off {
	uint64_t ticket;
	enum rpc_method_id method;
	enum refusal_cause cause;
	json_t *params; /* Owned. NULL for a submission rejected as a replay. */
	struct hash tx; /* the replayed transaction */
	struct err_text text; /* the text of the rejection */
	struct put_off *prev, *next;
};

enum err older_fetch(const struct admin_server *s, struct admin_fetched *out,
		     const struct admin_need *need, struct err_text *text)
{
	memset(out, 0, sizeof(*out));
	return s->backend->fetch ? s->backend->fetch(s->ctx, out, need, text)
				 : ERR_OK;
}

enum err call_fetch(struct rpc_call *call, struct admin_fetched *out,
		    const struct admin_need *need)
{
	enum err e = older_fetch(call->server, out, need, &call->text);

	call->fetching = e == ERR_BUSY;
	return e;
}

bool call_await_store(struct rpc_call *call)
{
	const struct admin_server *s = call->server;

	if (s->backend->await_store && s->backend->await_store(s->ctx))
		call->unstored = true;
	return call->unstored;
}

enum err older_unstored(struct err_text *text)
{
	return err_set(text, ERR_NOT_READY,
		       "the newest block is not stored yet");
}

static struct put_off *add(struct admin_server *s, uint64_t ticket)
{
	struct put_off *p = mem_alloc(sizeof(*p));

	p->ticket = ticket;
	DL_APPEND(s->older.calls, p);
	s->older.count++;
	return p;
}

static void forget(struct admin_server *s, struct put_off *p)
{
	DL_DELETE(s->older.calls, p);
	s->older.count--;
	s->older.replays -= !p->params;
	json_decref(p->params);
	free(p);
}

void older_add(const struct rpc_call *call, enum rpc_method_id method,
	       uint64_t ticket)
{
	struct admin_server *s = call->server;
	struct put_off *p = add(s, ticket);

	submit_waiting(s, ticket)->fetching = true;
	submit_waiting(s, ticket)->unstored = call->unstored;
	p->method = method;
	p->params = call->params ? json_deep_copy(call->params) : json_object();
}

enum err older_put_off(struct rpc_call *call, enum rpc_method_id method)
{
	struct admin_server *s = call->server;
	uint64_t ticket;

	if (s->older.count - s->older.replays >= PUT_OFF_MAX ||
	    call_later(call, WAIT_MS, &ticket)) {
		call->retry_after_ms = BUSY_RETRY_MS;
		return err_set(&call->text, ERR_BUSY,
			       "too many calls are waiting for data from "
			       "peers; retry later");
	}
	older_add(call, method, ticket);
	return ERR_OK;
}

/* --- A transaction that is submitted again --- */

/* Returns false while it is unknown whether this same transaction used the
 * nonce. */
static bool refuse_replay(struct admin_server *s, const struct put_off *p)
{
	const struct admin_need need = {.kind = ADMIN_NEED_TX, .tx = p->tx};
	struct err_text text = p->text, why = {""};
	struct admin_submit_result refusal = {
		.refused = ERR_REPLAY, .text = text.text, .cause = p->cause};
	struct admin_fetched got;
	struct admin_location at;
	enum err e = older_fetch(s, &got, &need, &why);

	if (e == ERR_BUSY)
		return false;
	if (!e && got.is_older &&
	    !s->backend->tx_location(s->ctx, &p->tx, &at)) {
		refusal.cause = REFUSAL_FINALIZED;
		err_set(&text, ERR_REPLAY,
			"this transaction was already finalised in block "
			"%" PRIu64 " with result %s",
			at.height, error_name(error_from_number((int)at.code)));
	} else if (why.text[0]) {
		refusal.cause = REFUSAL_NOT_SEARCHED;
		err_set(&text, ERR_REPLAY,
			"the transaction may have been finalised in an older "
			"block: %s",
			why.text);
	}
	submit_refuse(s, p->ticket, &refusal);
	return true;
}

bool older_take_replay(struct admin_server *s, uint64_t ticket,
		       const struct admin_submit_result *result)
{
	const uint64_t until_ms = clock_mono_ms() + REPLAY_WAIT_MS;
	struct pending *waiting = submit_waiting(s, ticket);
	struct put_off *p;

	if (!waiting || s->older.replays == REPLAYS_MAX)
		return false;
	waiting->fetching = true;
	waiting->unstored = false;
	if (waiting->deadline_ms > until_ms)
		waiting->deadline_ms = until_ms;
	p = add(s, ticket);
	s->older.replays++;
	p->tx = result->tx;
	p->cause = result->cause;
	err_set(&p->text, ERR_REPLAY, "%s", result->text ? result->text : "");
	if (refuse_replay(s, p))
		forget(s, p);
	return true;
}

/* --- Trying again --- */

/* Returns false if the call must keep waiting. */
static bool try_again(struct admin_server *s, const struct put_off *p)
{
	struct rpc_call call = {.server = s, .params = p->params};

	/* A replay counts against the limit until its search ends, even if it
	 * already has a response, because reads queue behind that search. */
	if (!p->params)
		return refuse_replay(s, p);
	return call_repeat(&call, p->method, p->ticket);
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct admin_server *s = w->data;
	const uint64_t until_us = clock_mono_us() + SLICE_US;

	(void)events;
	while (s->older.due > 0 && s->older.calls) {
		struct put_off *p = s->older.calls;

		s->older.due--;
		if (try_again(s, p)) {
			forget(s, p);
		} else {
			DL_DELETE(s->older.calls, p);
			DL_APPEND(s->older.calls, p);
		}
		if (clock_mono_us() >= until_us) {
			ev_timer_start(loop, w);
			return;
		}
	}
}

void older_resume(struct admin_server *server)
{
	server->older.due = server->older.count;
	if (server->older.due > 0)
		ev_timer_start(server->loop, &server->older.timer);
}

bool admin_is_resuming(const struct admin_server *server)
{
	return server->older.due > 0 && server->older.calls;
}

void admin_resume(struct admin_server *server)
{
	server->older.resumed++;
	older_resume(server);
	events_resume(server);
}

void older_init(struct admin_server *server)
{
	ev_timer_init(&server->older.timer, on_timer, 0., 0.);
	server->older.timer.data = server;
}

void older_fini(struct admin_server *server)
{
	ev_timer_stop(server->loop, &server->older.timer);
	while (server->older.calls)
		forget(server, server->older.calls);
}

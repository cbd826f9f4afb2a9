/* The schedule of overlapping genesis downloads from several peers. */
#include "net/genesis_fetch.h"

#include "base/arena.h"
#include "base/clock.h"
#include "crypto/sign.h"
#include "net/system_calls.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HEAD_START_MS 2000U
#define POLL_MS	      20
/* More than a handshake or a heartbeat. */
#define PROGRESS_BYTES 2048U

struct attempt {
	struct fetch *fetch; /* NULL before it starts and after it ends */
	uint64_t started_ms;
	uint64_t noted_bytes;
};

struct race {
	struct net_genesis_order order;
	struct net_genesis_outcome *out;
	void *context;
	struct attempt *attempts; /* one for each peer */
	zmq_pollitem_t *items;
	size_t started, running;
	uint64_t active_ms; /* of the latest start or progress */
	bool is_won;
	/* The peer that had sent the most when its time was up, or NULL. */
	const char *best_peer;
	uint64_t best_bytes;
	enum err error; /* of the attempt that ended last */
	struct err_text why;
};

static void report(const struct race *r, enum err e, const struct err_text *why)
{
	if (r->order.report)
		r->order.report(r->order.context,
				why->text[0] ? why->text
					     : error_info(e)->sentence);
}

static void fail(struct race *r, enum err e, const struct err_text *why)
{
	r->error = e;
	r->why = *why;
	r->out->has_timed_out |= e == ERR_TIMEOUT;
	if (r->running > 0 || r->started < r->order.peer_count || r->best_peer)
		report(r, e, why);
}

/* A download in progress delays the next attempt, because both would share a
 * slow link. */
static bool is_next_due(const struct race *r)
{
	if (r->started == r->order.peer_count)
		return false;
	if (r->running == 0 || clock_mono_ms() >= r->active_ms + HEAD_START_MS)
		return true;

	const struct fetch *latest = r->attempts[r->started - 1].fetch;

	return !latest || fetch_progress(latest).is_turned_away;
}

static void start_next(struct race *r)
{
	const char *peer = r->order.peers[r->started];
	struct attempt *a = &r->attempts[r->started++];
	struct err_text why = {""};
	const enum err e =
		fetch_new(&a->fetch, r->context, &r->order, peer, &why);

	a->started_ms = r->active_ms = clock_mono_ms();
	if (e)
		fail(r, e, &why);
	else
		r->running++;
}

static void merge_notes(struct net_fetch_notes *all, struct net_fetch_notes one)
{
	all->is_port_open |= one.is_port_open;
	all->is_connected |= one.is_connected;
	all->is_unresolved |= one.is_unresolved;
}

/* Each of several peers gets twice the timeout at most, so that a slow peer
 * cannot hide a fast one. */
static bool is_out_of_time(const struct race *r, const struct attempt *a)
{
	return r->order.peer_count > 1 &&
	       clock_mono_ms() >= a->started_ms + 2 * r->order.timeout_ms;
}

static void advance(struct race *r, size_t index)
{
	const struct net_genesis_order *order = &r->order;
	struct attempt *a = &r->attempts[index];
	struct err_text why = {""};
	enum err e = fetch_step(a->fetch, &why);
	const struct fetch_progress p = fetch_progress(a->fetch);

	if (p.received_bytes >= a->noted_bytes + PROGRESS_BYTES) {
		a->noted_bytes = p.received_bytes;
		r->active_ms = clock_mono_ms();
	}
	if (!order->take && p.notes.is_connected) {
		r->is_won = true;
	} else if (!e && order->take && p.file.size > 0) {
		e = order->take(order->context, order->peers[index], p.file,
				&why);
		r->is_won = !e;
	} else if (!e && is_out_of_time(r, a)) {
		e = fetch_explain(a->fetch, &why);
		if (p.received_bytes > r->best_bytes) {
			r->best_bytes = p.received_bytes;
			r->best_peer = order->peers[index];
		}
	}
	if (!e && !r->is_won)
		return;
	fetch_free(&a->fetch);
	r->running--;
	if (r->is_won) {
		r->out->notes = p.notes;
		return;
	}
	merge_notes(&r->out->notes, p.notes);
	fail(r, e, &why);
}

static void wait_for_sockets(const struct race *r)
{
	int count = 0;

	for (size_t i = 0; i < r->started; i++) {
		if (r->attempts[i].fetch)
			count += fetch_poll_items(r->items + count,
						  r->attempts[i].fetch);
	}
	zmq_poll(r->items, count, POLL_MS);
}

/* End the attempts that have lost, and report those that had failed so far. */
static void abandon_others(const struct race *r)
{
	for (size_t i = 0; i < r->started; i++) {
		struct attempt *a = &r->attempts[i];
		struct err_text why = {""};

		if (a->fetch &&
		    (fetch_progress(a->fetch).is_turned_away ||
		     clock_mono_ms() >= a->started_ms + HEAD_START_MS))
			report(r, fetch_explain(a->fetch, &why), &why);
		fetch_free(&a->fetch);
	}
}

static void run(struct race *r)
{
	const size_t count = r->order.peer_count;

	r->attempts = mem_alloc(count * sizeof(*r->attempts));
	r->items = mem_alloc(count * FETCH_POLL_ITEMS * sizeof(*r->items));
	while (!r->is_won && (r->running > 0 || r->started < count)) {
		if (is_next_due(r))
			start_next(r);
		wait_for_sockets(r);
		for (size_t i = 0; !r->is_won && i < r->started; i++) {
			if (r->attempts[i].fetch)
				advance(r, i);
		}
	}
	abandon_others(r);
	free(r->attempts);
	free(r->items);
}

/* No peer has finished within its share, so the best peer gets all the time. */
static void continue_with_best(struct race *r)
{
	const char *peer = r->best_peer;
	struct err_text note;

	report(r,
	       err_set(&note, ERR_TIMEOUT,
		       "the link is slow; continuing with %.200s", peer),
	       &note);
	*r = (struct race){
		.order = r->order, .out = r->out, .context = r->context};
	r->order.peers = &peer;
	r->order.peer_count = 1;
	run(r);
	r->order.peers = NULL;
}

enum err net_fetch_genesis_first(struct net_genesis_outcome *out,
				 const struct net_genesis_order *order,
				 struct err_text *why)
{
	struct secret_key *throwaway = order->key ? NULL : secret_key_new();
	struct race r = {
		.order = *order, .out = out, .context = net_context_new()};

	*out = (struct net_genesis_outcome){0};
	if (throwaway)
		r.order.key = throwaway;
	run(&r);
	if (!r.is_won && r.best_peer)
		continue_with_best(&r);
	zmq_ctx_term(r.context);
	secret_key_free(&throwaway);
	if (!r.is_won && why)
		*why = r.why;
	return r.is_won ? ERR_OK : r.error;
}

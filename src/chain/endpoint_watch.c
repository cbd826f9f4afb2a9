#include "chain/endpoint_watch.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/network_time.h"
#include "chain/values.h"

#include <stdlib.h>
#include <string.h>

#define FULL_POLL_EVERY 10u
#define SURVEY_GRACE_S	2.0

struct probe {
	struct endpoint_watch *watch;
	unsigned index;
	bool is_pending;
	bool responds;
	enum err error;		      /* of the last poll */
	bool is_in_poll;	      /* the current poll includes it */
	struct freshness_sample next; /* until `mining` is known */
	uint64_t head_ms, final_ms;   /* when each number last changed */
};

struct endpoint_watch {
	struct ev_loop *loop;
	struct chain_rpc *rpc;
	struct endpoint_watch_config config;
	ev_timer timer;
	unsigned count, polls;
	struct probe probe[CHAIN_URLS];
	struct freshness_sample sample[CHAIN_URLS];
};

static chain_rpc_done on_blocks, on_mining;

/* Lower is better. */
static int rank(const struct endpoint_state *e)
{
	return (int)freshness_is_stale(e->freshness) +
	       (int)freshness_is_inferior(e->freshness);
}

/* The endpoint's own message is left out, because the report is public. */
static const char *failure_text(enum err e)
{
	if (e == ERR_CHAIN_UNREACHABLE)
		return "is unreachable or refuses requests";
	return e == ERR_CHAIN_WRONG_ID ? "serves another chain"
				       : "does not return its latest block";
}

void endpoint_watch_report(const struct endpoint_watch *watch,
			   struct endpoint_report *out)
{
	memset(out, 0, sizeof(*out));
	if (!watch)
		return;
	out->count = out->best = watch->count;
	for (unsigned i = 0; i < watch->count; i++) {
		struct endpoint_state *e = &out->endpoint[i];

		e->responds = watch->probe[i].responds;
		e->freshness =
			freshness_evaluate(watch->sample, watch->count, i,
					   &watch->config.limits, &e->why);
		e->fails = watch->probe[i].error != ERR_OK;
		if (e->fails)
			err_set(&e->why, watch->probe[i].error, "%s",
				failure_text(watch->probe[i].error));
		out->stale += e->fails || freshness_is_stale(e->freshness);
		if (e->responds && (out->best == out->count ||
				    rank(e) < rank(&out->endpoint[out->best])))
			out->best = i;
	}
	if (out->best < out->count)
		out->best_age_ms = freshness_age_ms(&watch->sample[out->best]);
}

bool endpoint_report_is_stalled(const struct endpoint_report *r)
{
	return r->best < r->count &&
	       r->endpoint[r->best].freshness != FRESHNESS_CURRENT;
}

/* --- Polls --- */

static json_t *block_request(const char *tag)
{
	return json_pack("[s[sb]]", "eth_getBlockByNumber", tag, 0);
}

/* The finalised block comes first, so that it cannot pass the head. */
static void poll_endpoint(struct probe *p, bool with_finality)
{
	json_t *requests;

	if (p->is_pending)
		return;
	p->is_pending = p->is_in_poll = true;
	requests = json_array();
	if (with_finality && !p->watch->config.ignores_finality)
		json_array_append_new(requests, block_request("finalized"));
	json_array_append_new(requests, block_request("latest"));
	chain_rpc_each_at(p->watch->rpc, p->index, requests, on_blocks, p);
}

static void poll_remaining(struct endpoint_watch *w)
{
	for (unsigned i = 0; i < w->count; i++)
		if (!w->probe[i].is_in_poll)
			poll_endpoint(&w->probe[i], true);
}

static bool is_first_clear(const struct endpoint_watch *w)
{
	return w->probe[0].responds && freshness_is_clear(&w->sample[0]);
}

static void on_timer(struct ev_loop *loop, ev_timer *timer, int events)
{
	struct endpoint_watch *w = timer->data;
	struct endpoint_report report;

	(void)events;
	endpoint_watch_report(w, &report);
	for (unsigned i = 0; i < w->count; i++)
		w->probe[i].is_in_poll = false;
	if (w->polls++ % FULL_POLL_EVERY == 0 || report.stale > 0 ||
	    !is_first_clear(w))
		poll_remaining(w);
	else
		poll_endpoint(&w->probe[0], false);
	if (w->config.interval_ms == 0)
		return;
	ev_timer_set(timer,
		     (double)chain_rpc_pace(w->rpc, w->config.interval_ms) /
			     1000.,
		     0.);
	ev_timer_start(loop, timer);
}

/* --- Responses --- */

/* After a failure the previous sample remains, because the blocks that it shows
 * still exist. */
static void end_probe(struct probe *p, enum err error)
{
	struct endpoint_watch *w = p->watch;
	struct endpoint_report report;

	p->is_pending = false;
	p->error = error;
	p->responds = error == ERR_OK;
	if (p->responds)
		w->sample[p->index] = p->next;
	endpoint_watch_report(w, &report);
	for (unsigned i = 0; i < w->count; i++)
		chain_rpc_demote(
			w->rpc, i,
			freshness_is_inferior(report.endpoint[i].freshness));
	if (!is_first_clear(w))
		poll_remaining(w);
}

/* Update `block`. `changed_ms` is the time at which its number last changed. */
static bool read_block(struct freshness_block *block, uint64_t *changed_ms,
		       const json_t *result)
{
	const uint64_t now = clock_mono_ms();
	uint64_t number, time_s;

	if (!json_read_quantity(&number, json_object_get(result, "number")) ||
	    !json_read_quantity(&time_s, json_object_get(result, "timestamp")))
		return false;
	if (!block->known || block->number != number)
		*changed_ms = now;
	*block = (struct freshness_block){
		.known = true,
		.number = number,
		.time_ms =
			time_s > UINT64_MAX / 1000 ? UINT64_MAX : time_s * 1000,
		.still_ms = now - *changed_ms,
	};
	return true;
}

static void on_blocks(void *context, enum err e, const json_t *results,
		      const char *data, const struct err_text *text)
{
	struct probe *p = context;
	struct endpoint_watch *w = p->watch;
	const size_t count = json_array_size(results);

	(void)data;
	(void)text;
	if (e || !read_block(&p->next.head, &p->head_ms,
			     json_array_get(results, count - 1))) {
		end_probe(p, e ? e : ERR_CHAIN_ANSWER);
		return;
	}
	p->next.read_ms = network_time_ms();
	if (count > 1 && !read_block(&p->next.final, &p->final_ms,
				     json_array_get(results, 0)))
		p->next.final.known = false;
	/* An earlier finalised block must not count as a lag. */
	if (count == 1 && !freshness_is_clear(&p->next) &&
	    !w->config.ignores_finality) {
		p->is_pending = false;
		poll_endpoint(p, true);
	} else if (freshness_exceeds(&p->next, &w->config.limits)) {
		/* Hardhat and anvil have this method. */
		chain_rpc_each_at(w->rpc, p->index,
				  json_pack("[[s[]]]", "hardhat_getAutomine"),
				  on_mining, p);
	} else {
		end_probe(p, ERR_OK);
	}
}

static void on_mining(void *context, enum err e, const json_t *results,
		      const char *data, const struct err_text *text)
{
	const json_t *automine = json_array_get(results, 0);
	struct probe *p = context;

	(void)data;
	(void)text;
	if (json_is_boolean(automine))
		p->next.mining = json_is_true(automine) ? MINING_ON_DEMAND
							: MINING_TIMED;
	else if (e == ERR_OK)
		p->next.mining = MINING_UNKNOWN;
	end_probe(p, ERR_OK);
}

/* --- Lifetime --- */

struct endpoint_watch *
endpoint_watch_new(struct ev_loop *loop, struct chain_rpc *rpc,
		   const struct endpoint_watch_config *config)
{
	struct endpoint_watch *w = mem_alloc(sizeof(*w));

	w->loop = loop;
	w->rpc = rpc;
	w->config = *config;
	w->count = chain_rpc_count(rpc);
	for (unsigned i = 0; i < CHAIN_URLS; i++)
		w->probe[i] = (struct probe){.watch = w, .index = i};
	ev_init(&w->timer, on_timer);
	w->timer.data = w;
	on_timer(loop, &w->timer, 0);
	return w;
}

void endpoint_watch_free(struct endpoint_watch **watch)
{
	struct endpoint_watch *w = *watch;

	if (!w)
		return;
	for (unsigned i = 0; i < w->count; i++)
		chain_rpc_forget(w->rpc, &w->probe[i]);
	ev_timer_stop(w->loop, &w->timer);
	free(w);
	*watch = NULL;
}

/* --- A single poll --- */

static void on_grace_over(struct ev_loop *loop, ev_timer *timer, int events)
{
	(void)loop;
	(void)events;
	*(bool *)timer->data = true;
}

/* Returns false once all endpoints have responded or failed. */
static bool is_polling(const struct endpoint_watch *w, bool *any_clear)
{
	bool pending = false;

	*any_clear = false;
	for (unsigned i = 0; i < w->count; i++) {
		pending |= w->probe[i].is_pending;
		*any_clear |= freshness_is_clear(&w->sample[i]);
	}
	return pending;
}

void endpoint_survey(struct endpoint_report *out, struct ev_loop *loop,
		     struct chain_rpc *rpc,
		     const struct endpoint_watch_config *config)
{
	bool is_over = false, any_clear = false;
	struct endpoint_watch *w;
	ev_timer grace;

	ev_now_update(loop);
	w = endpoint_watch_new(loop, rpc, config);
	ev_timer_init(&grace, on_grace_over, SURVEY_GRACE_S, 0.);
	grace.data = &is_over;
	while (!is_over && is_polling(w, &any_clear)) {
		if (any_clear && !ev_is_active(&grace))
			ev_timer_start(loop, &grace);
		ev_run(loop, EVRUN_ONCE);
	}
	ev_timer_stop(loop, &grace);
	endpoint_watch_report(w, out);
	endpoint_watch_free(&w);
	for (unsigned i = 0; out->best < out->count && i < out->count; i++)
		if (!out->endpoint[i].responds)
			chain_rpc_demote(rpc, i, true);
}

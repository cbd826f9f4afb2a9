#include "chain/rpc.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "chain/answer.h"
#include "chain/budget.h"
#include "chain/fee_market.h"
#include "chain/http.h"
#include "chain/limit.h"
#include "chain/throttle.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#define TIMEOUT_MS	 10000u
#define ANSWER_BYTES_MAX (8u << 20)
#define ASKED_MAX	 16u /* at once: each has a connection and an answer */

/* How long a failing end point is left alone: this, doubled with each failure,
 * but also several times what the failure took, so that one that hangs costs
 * little. Where there is no other it is asked again after RETRY_MS. */
#define REST_MS	    500u
#define REST_MS_MAX 60000u
#define REST_TIMES  4u
#define RETRY_MS    1000u

#define CALLS_MAX 1000u	  /* of one request */
#define PROOF_MS  300000u /* how long a chain id is believed */

/* Where no other end point is ready, a request is repeated: so often in a row,
 * and after refusals for the rate for so many time-outs. */
#define FLAKY_TRIES	  4u
#define FLAKY_WAIT_MS	  100u /* doubled each time */
#define BUSY_TRIES	  10u
#define BUSY_TIMEOUTS	  2u
#define RETRY_AFTER_S_MAX 600u

struct end_point {
	char *url;
	char name[128];	   /* without credentials */
	unsigned failures; /* in a row */
	uint64_t failed_ms;
	uint64_t rest_until_ms;
	enum err error; /* ERR_OK: the last answer was one */
	struct err_text problem;
	uint64_t seen_id; /* when it is on another chain */
	uint64_t proven_until_ms;
	struct chain_limit batch;
	struct chain_throttle throttle;
	bool splits;
	bool demoted;
};

enum form { FORM_CALL, FORM_BATCH, FORM_EACH };

/* A question's stay with one end point, in as many requests as that takes. */
struct visit {
	json_t *results;      /* so far; NULL: it is with none */
	size_t bytes, values; /* that they took */
	const json_t *failed; /* the first error among them */
	bool unproven;	      /* they count once the chain id has followed */
	bool just_proved;
	unsigned calls_max; /* halved to find what a refusal was about */
	unsigned suspect;   /* so many calls were refused without a reason */
	unsigned tries;	    /* in a row, in vain */
	uint64_t again_ms;
};

/* The most complete response so far, while other endpoints are tried. */
struct best {
	json_t *results;      /* NULL: there is none yet */
	const json_t *failed; /* as in struct visit */
	size_t gaps;	      /* requests without the requested data */
	unsigned from;	      /* index of the endpoint */
};

struct question {
	struct question *prev, *next;
	struct chain_rpc *rpc;
	json_t *questions;
	enum form form;
	uint64_t number;
	unsigned calls; /* that endpoints have received */
	unsigned tried; /* end points, a bit each */
	unsigned at;	/* the end point it is with */
	struct end_point
		*fallback; /* was only busy: asked if the others fail */
	bool fell_back;
	bool expects_null;
	bool pinned; /* to one endpoint */
	struct visit visit;
	struct best best;
	struct chain_request request;
	uint64_t since_ms;
	struct chain_post *post; /* NULL: waits in `waiting` */
	enum err error;		 /* of the end points that it was with */
	struct err_text problem;
	chain_rpc_done *done;
	void *context;
};

struct chain_rpc {
	struct ev_loop *loop;
	struct chain_http *http;
	struct chain_budget budget;
	ev_timer kick; /* questions wait to be asked */
	struct question *waiting, *asked;
	uint64_t next_number;
	uint64_t chain;
	uint32_t timeout_ms;
	unsigned count;
	struct end_point end_point[CHAIN_URLS];
	struct chain_rpc_status status;
};

static void kick_in(struct chain_rpc *rpc, uint64_t ms)
{
	ev_timer_stop(rpc->loop, &rpc->kick);
	ev_timer_set(&rpc->kick, (double)ms / 1000., 0.);
	ev_timer_start(rpc->loop, &rpc->kick);
}

/* A timer that is due stays so: starting it anew would put it off. */
static void kick(struct chain_rpc *rpc)
{
	if (!ev_is_pending(&rpc->kick))
		kick_in(rpc, 0);
}

static void question_free(struct question *q)
{
	if (q->rpc->waiting)
		kick(q->rpc);
	chain_post_cancel(&q->post);
	json_decref(q->visit.results);
	json_decref(q->best.results);
	json_decref(q->questions);
	free(q);
}

static unsigned questions_left(const struct question *q)
{
	if (q->visit.failed && q->form != FORM_EACH)
		return 0;
	return (unsigned)(json_array_size(q->questions) -
			  json_array_size(q->visit.results));
}

/* ---- which end point */

static bool is_tried(const struct question *q, unsigned i)
{
	return q->tried >> i & 1;
}

/* Whether it wants to be left alone for longer than a question waits. */
static bool is_closed(const struct chain_rpc *rpc, const struct end_point *p,
		      uint64_t since_ms)
{
	return p->throttle.next_ms >
	       since_ms + (uint64_t)BUSY_TIMEOUTS * rpc->timeout_ms;
}

/* The first that does not rest, demoted ones last; else the one whose rest ends
 * first, unless it failed just now. False when there is none left. */
static bool pick(const struct question *q, unsigned *out)
{
	const struct chain_rpc *rpc = q->rpc;
	uint64_t now = clock_mono_ms();
	const struct end_point *best = NULL, *demoted = NULL;

	for (unsigned i = 0; i < rpc->count; i++) {
		const struct end_point *p = &rpc->end_point[i];

		if (is_tried(q, i) ||
		    (p->error != ERR_OK && is_closed(rpc, p, now)))
			continue;
		if (now >= p->rest_until_ms && !p->demoted) {
			*out = i;
			return true;
		}
		if (now >= p->rest_until_ms && !demoted)
			demoted = p;
		if (now >= p->failed_ms + RETRY_MS &&
		    (!best || p->rest_until_ms < best->rest_until_ms))
			best = p;
	}
	if (demoted)
		best = demoted;
	if (!best && !q->fell_back)
		best = q->fallback;
	if (best)
		*out = (unsigned)(best - rpc->end_point);
	return best != NULL;
}

/* A stale result is no substitute for a current endpoint's error or delay. */
static bool is_another_ready(const struct question *q)
{
	const struct end_point *all = q->rpc->end_point;
	unsigned at;

	return pick(q, &at) && !is_tried(q, at) &&
	       (!all[at].demoted || all[q->at].demoted) &&
	       clock_mono_ms() >= q->rpc->end_point[at].rest_until_ms;
}

/* Of several failures the one that says most is told. */
static int weight_of(enum err e)
{
	return e == ERR_OK		    ? 0
	       : e == ERR_CHAIN_UNREACHABLE ? 1
	       : e == ERR_CHAIN_ANSWER	    ? 2
					    : 3;
}

static void remember(struct question *q, const struct end_point *p)
{
	if (weight_of(p->error) <= weight_of(q->error))
		return;
	q->error = p->error;
	q->problem = p->problem;
}

static void rest(struct end_point *p, const struct question *q)
{
	uint64_t now = clock_mono_ms(), took = now - q->since_ms;
	uint64_t wait = REST_MS;

	/* What was asked before it failed last tells nothing new. */
	if (p->failures == 0 || q->since_ms >= p->failed_ms)
		p->failures++;
	for (unsigned i = 1; i < p->failures && wait < REST_MS_MAX; i++)
		wait *= 2;
	if (wait < REST_TIMES * took)
		wait = REST_TIMES * took;
	if (wait > REST_MS_MAX)
		wait = REST_MS_MAX;
	p->failed_ms = now;
	p->rest_until_ms = now + wait;
	if (p->rest_until_ms < p->throttle.next_ms)
		p->rest_until_ms = p->throttle.next_ms;
}

/* ---- answers */

static void finish(struct question *q, enum err e, const json_t *result,
		   const char *data, const struct err_text *text)
{
	q->done(q->context, e, result, data, text);
	question_free(q);
}

/* Before those that came later, so that none starves. */
static void go_on(struct question *q)
{
	struct question *later = q->rpc->waiting;

	while (later && later->number < q->number)
		later = later->next;
	DL_PREPEND_ELEM(q->rpc->waiting, later, q);
	kick(q->rpc);
}

static void end_point_failed(struct question *q, enum err e, const char *what)
{
	struct chain_rpc *rpc = q->rpc;
	struct end_point *p = &rpc->end_point[q->at];

	p->error = e;
	err_set(&p->problem, e, "%s: %s", p->name, what);
	rest(p, q);
	if (!q->pinned)
		rpc->status.problem = p->problem;
	remember(q, p);
	p->proven_until_ms = 0;
	json_decref(q->visit.results);
	q->visit = (struct visit){.results = NULL};
	go_on(q);
}

static void end_point_works(struct question *q)
{
	struct chain_rpc *rpc = q->rpc;
	struct end_point *p = &rpc->end_point[q->at];

	p->error = ERR_OK;
	p->failures = 0;
	p->rest_until_ms = 0;
	p->seen_id = 0;
	if (q->pinned)
		return;
	rpc->status.reachable = true;
	rpc->status.answered_ms = clock_mono_ms();
}

static void deliver(struct question *q)
{
	const struct best *b = &q->best;
	struct err_text text = {""};

	if (!q->pinned) {
		q->rpc->status.in_use = b->from;
		q->rpc->status.unconfirmed = q->error != ERR_OK;
		q->rpc->status.request_calls = q->calls;
	}
	if (b->failed && q->form != FORM_EACH)
		finish(q, chain_result_error(b->failed, &text), NULL,
		       chain_result_data(b->failed), &text);
	else
		finish(q, ERR_OK,
		       q->form == FORM_CALL ? json_array_get(b->results, 0)
					    : b->results,
		       NULL, &text);
}

static bool is_method(const json_t *question, const char *method)
{
	const char *its = json_string_value(json_array_get(question, 0));

	assert(its);
	return strcmp(its, method) == 0;
}

/* Rank the rejection of a transaction; lower is more useful to the sender. 0
 * means that no other endpoint can do better. */
static size_t rank_rejection(const json_t *rejection)
{
	struct fee_market unused = {.known = false};
	struct err_text text = {""};

	(void)chain_result_error(rejection, &text);
	switch (fee_market_refused(&unused, &text, &(struct fees){0, 0})) {
	case FEE_REFUSAL_KNOWN:
	case FEE_REFUSAL_NONCE_USED:
		return 0;
	case FEE_REFUSAL_CHEAP:
	case FEE_REFUSAL_LEAST_TIP:
		return 1;
	case FEE_REFUSAL_GAS:
	case FEE_REFUSAL_TOTAL:
	case FEE_REFUSAL_OTHER:
		break;
	}
	return 2;
}

/* Count the results without the requested data. *elsewhere is set if another
 * endpoint may have some of it. */
static size_t count_gaps(const struct question *q, bool *elsewhere)
{
	size_t gaps = 0, i;
	const json_t *one;

	json_array_foreach (q->visit.results, i, one) {
		enum chain_gap gap =
			chain_result_gap(json_array_get(q->questions, i), one);

		if (gap == CHAIN_GAP_NULL && q->expects_null)
			continue;
		gaps += gap != CHAIN_GAP_NONE;
		*elsewhere |= gap != CHAIN_GAP_NONE;
	}
	if (gaps > 0 && q->form == FORM_CALL &&
	    is_method(json_array_get(q->questions, 0),
		      "eth_sendRawTransaction"))
		return rank_rejection(q->visit.failed);
	/* Except for chain_rpc_each, one refusal spoils all results. */
	return q->form != FORM_EACH &&
			       chain_result_error(q->visit.failed, NULL) ==
				       ERR_CHAIN_REFUSED
		       ? SIZE_MAX
		       : gaps;
}

/* An endpoint has responded to all requests. Deliver the best response, unless
 * another endpoint may have what is missing. */
static void end_visit(struct question *q)
{
	struct visit *v = &q->visit;
	bool elsewhere = q->best.results != NULL;
	size_t gaps = count_gaps(q, &elsewhere);

	end_point_works(q);
	/* Each passed in a smaller request: it was their number. */
	if (v->suspect > 0 && !v->failed)
		chain_limit_refused(&q->rpc->end_point[q->at].batch,
				    v->suspect);
	if (!q->best.results || gaps < q->best.gaps) {
		json_decref(q->best.results);
		q->best = (struct best){json_incref(v->results), v->failed,
					gaps, q->at};
	}
	json_decref(v->results);
	*v = (struct visit){.results = NULL};
	if (gaps > 0 && elsewhere && is_another_ready(q))
		go_on(q);
	else
		deliver(q);
}

static void take_results(struct question *q, const struct chain_answer *a)
{
	struct end_point *p = &q->rpc->end_point[q->at];
	unsigned calls = chain_request_calls(&q->request);
	uint64_t now = clock_mono_ms();
	struct visit *v = &q->visit;
	json_t *one;
	size_t i;

	chain_limit_passed(&p->batch, calls);
	chain_throttle_passed(&p->throttle, calls);
	if (q->request.proves)
		p->proven_until_ms = now + PROOF_MS;
	v->just_proved = q->request.proves;
	v->unproven = now >= p->proven_until_ms;
	v->values = a->values;
	json_array_foreach (a->results, i, one) {
		json_array_append(v->results, one);
		if (!v->failed && chain_result_error(one, NULL) != ERR_OK)
			v->failed = one;
		v->tries = 0;
	}
	if (v->unproven || questions_left(q) > 0)
		go_on(q);
	else
		end_visit(q);
}

/* Its failure passes: if the others do worse, the question comes back. */
static void leave_for_now(struct question *q, const struct chain_answer *a)
{
	struct end_point *p = &q->rpc->end_point[q->at];

	if (is_another_ready(q) && !is_closed(q->rpc, p, clock_mono_ms()))
		q->fallback = p;
	end_point_failed(q, a->error, a->text.text);
}

static void take_busy(struct question *q, const struct chain_answer *a,
		      uint64_t after_s)
{
	struct end_point *p = &q->rpc->end_point[q->at];
	uint64_t wait =
		1000 *
		(after_s < RETRY_AFTER_S_MAX ? after_s : RETRY_AFTER_S_MAX);
	uint64_t now = clock_mono_ms();

	chain_throttle_refused(&p->throttle, q->since_ms, wait, now);
	if (++q->visit.tries < BUSY_TRIES && !is_another_ready(q) &&
	    !is_closed(q->rpc, p, p->throttle.busy_since_ms)) {
		go_on(q);
		return;
	}
	/* Its rest takes the place of the gaps. */
	p->throttle = (struct chain_throttle){.next_ms = now + wait};
	leave_for_now(q, a);
}

static void take_flaky(struct question *q, const struct chain_answer *a)
{
	struct visit *v = &q->visit;

	if (v->tries >= FLAKY_TRIES || is_another_ready(q)) {
		leave_for_now(q, a);
		return;
	}
	q->rpc->end_point[q->at].proven_until_ms = 0;
	v->again_ms = clock_mono_ms() + (FLAKY_WAIT_MS << v->tries++);
	go_on(q);
}

/* Several calls were refused together: they are asked in smaller requests. */
static void take_refused(struct question *q, const struct chain_answer *a)
{
	struct end_point *p = &q->rpc->end_point[q->at];
	unsigned calls = chain_request_calls(&q->request);

	if (a->verdict == CHAIN_TOO_MANY) {
		chain_limit_refused(&p->batch, calls);
		q->visit.calls_max = calls - 1;
	} else if (a->verdict == CHAIN_UNCLEAR) {
		q->visit.suspect = calls;
		q->visit.calls_max = (calls + 1) / 2;
	} else {
		q->visit.calls_max = 1;
	}
	go_on(q);
}

/* The endpoint may limit the size of a batch or the rate of calls, so both are
 * reduced. Neither is stored as the batch limit. */
static void take_incomplete(struct question *q)
{
	chain_throttle_refused(&q->rpc->end_point[q->at].throttle, q->since_ms,
			       0, clock_mono_ms());
	q->visit.calls_max = (chain_request_calls(&q->request) + 1) / 2;
	go_on(q);
}

static void take_answer(struct question *q, const struct chain_reply *reply)
{
	struct chain_answer a;

	chain_answer_read(&a, &q->request, reply->status, reply->body,
			  reply->size);
	switch (a.verdict) {
	case CHAIN_ANSWERED:
		q->visit.bytes += reply->size;
		take_results(q, &a);
		break;
	case CHAIN_BUSY:
		take_busy(q, &a, reply->retry_after_s);
		break;
	case CHAIN_FLAKY:
		take_flaky(q, &a);
		break;
	case CHAIN_TOO_MANY:
	case CHAIN_ONE_OF_THEM:
	case CHAIN_UNCLEAR:
		take_refused(q, &a);
		break;
	case CHAIN_INCOMPLETE:
		take_incomplete(q);
		break;
	case CHAIN_UNUSABLE:
		q->rpc->end_point[q->at].seen_id = a.seen_id;
		end_point_failed(q, a.error, a.text.text);
		break;
	}
	chain_answer_free(&a);
}

static void on_reply(void *context, const struct chain_reply *reply)
{
	struct question *q = context;
	struct chain_rpc *rpc = q->rpc;
	char what[64];

	q->post = NULL;
	DL_DELETE(rpc->asked, q);
	/* An outage must not use up the budget. */
	if (reply->status != 0) {
		q->calls += chain_request_calls(&q->request);
		chain_budget_spend(&rpc->budget,
				   chain_request_calls(&q->request),
				   clock_mono_ms());
	}
	/* Somebody else may be behind the URL now. */
	if (reply->new_connection)
		rpc->end_point[q->at].proven_until_ms = 0;
	if (reply->too_long) {
		snprintf(what, sizeof(what),
			 "the response is larger than %u MiB",
			 ANSWER_BYTES_MAX >> 20);
		end_point_failed(q, ERR_CHAIN_ANSWER, what);
	} else if (reply->failure) {
		end_point_failed(q, ERR_CHAIN_UNREACHABLE, reply->failure);
	} else {
		take_answer(q, reply);
	}
}

/* ---- asking */

static unsigned least(unsigned a, unsigned b)
{
	return a < b ? a : b;
}

static struct chain_request next_request(const struct question *q, uint64_t now)
{
	const struct end_point *p = &q->rpc->end_point[q->at];
	const struct visit *v = &q->visit;
	unsigned room = least(least(v->calls_max, p->batch.size),
			      chain_throttle_burst(&p->throttle));
	struct chain_request r = {
		.first = (unsigned)json_array_size(v->results),
		.proves = v->unproven || questions_left(q) == 0 ||
			  (now >= p->proven_until_ms && !v->just_proved),
		.chain = q->rpc->chain,
		.url = p->url,
		.values = v->values,
	};

	r.count = least(questions_left(q), room - r.proves);
	/* A list of one only to who is known to take lists. */
	r.bare = chain_request_calls(&r) == 1 &&
		 (room == 1 || p->batch.good < 2);
	return r;
}

/* Rare, and worth a fresh chain id: a proxy may change the chain behind a
 * connection that stays open. */
static bool spends_money(const json_t *questions)
{
	const json_t *one;
	size_t i;

	json_array_foreach (questions, i, one)
		if (is_method(one, "eth_estimateGas") ||
		    is_method(one, "eth_sendRawTransaction"))
			return true;
	return false;
}

static void ask(struct question *q, unsigned at, uint64_t now)
{
	struct chain_rpc *rpc = q->rpc;
	struct end_point *p = &rpc->end_point[at];
	char *body;

	if (!q->visit.results) {
		q->fell_back = q->fell_back || is_tried(q, at);
		q->at = at;
		q->tried |= 1u << at;
		q->visit.results = json_array();
		q->visit.calls_max = CALLS_MAX;
		q->visit.unproven = spends_money(q->questions);
	}
	q->since_ms = now;
	q->request = next_request(q, now);
	if (q->request.first > 0 && q->request.count > 0)
		p->splits = true;
	chain_throttle_sent(&p->throttle, chain_request_calls(&q->request),
			    now);
	body = chain_request_write(&q->request, q->questions);
	q->post =
		chain_http_post(rpc->http, p->url, body,
				ANSWER_BYTES_MAX - q->visit.bytes, on_reply, q);
	free(body);
	DL_APPEND(rpc->asked, q);
}

/* Nobody left to ask: what the end points failed with last. */
static void give_up(struct question *q)
{
	struct chain_rpc *rpc = q->rpc;

	if (q->best.results) {
		deliver(q);
		return;
	}
	for (unsigned i = 0; i < rpc->count; i++)
		if (!q->pinned || i == q->at)
			remember(q, &rpc->end_point[i]);
	if (q->error == ERR_OK)
		q->error = err_set(&q->problem, ERR_CHAIN_UNREACHABLE,
				   "no RPC endpoint is configured");
	if (!q->pinned)
		rpc->status.reachable = false;
	finish(q, q->error, NULL, NULL, &q->problem);
}

/* Where it goes next; false when nobody is left. */
static bool route(struct question *q, unsigned *at, uint64_t now)
{
	const struct end_point *p = &q->rpc->end_point[q->at];

	/* Another question has found that waiting for it is in vain. */
	if (q->visit.results && p->error != ERR_OK &&
	    is_closed(q->rpc, p, now)) {
		json_decref(q->visit.results);
		q->visit = (struct visit){.results = NULL};
	}
	*at = q->at;
	/* With a response in hand, only a ready endpoint is worth the wait. */
	if (!q->visit.results && q->best.results && !is_another_ready(q))
		return false;
	return q->visit.results || pick(q, at);
}

static void on_kick(struct ev_loop *loop, ev_timer *w, int events)
{
	struct chain_rpc *rpc = w->data;
	uint64_t now = clock_mono_ms(), wake = UINT64_MAX;
	struct question *q, *next;
	unsigned asked, at;

	(void)loop;
	(void)events;
	DL_COUNT(rpc->asked, q, asked);
	for (q = rpc->waiting; q && asked < ASKED_MAX; q = next) {
		uint64_t due;

		next = q->next;
		if (!route(q, &at, now)) {
			/* Its answer may change the list: the rest wait for the
			 * next round. */
			DL_DELETE(rpc->waiting, q);
			give_up(q);
			return;
		}
		due = rpc->end_point[at].throttle.next_ms;
		if (due < q->visit.again_ms)
			due = q->visit.again_ms;
		if (due <= now) {
			DL_DELETE(rpc->waiting, q);
			ask(q, at, now);
			asked++;
		} else if (due < wake) {
			wake = due;
		}
	}
	if (wake != UINT64_MAX)
		kick_in(rpc, wake - now);
}

static struct question *put(struct chain_rpc *rpc, json_t *questions,
			    enum form form, chain_rpc_done *done, void *context)
{
	struct question *q = mem_alloc(sizeof(*q));

	q->rpc = rpc;
	/* The caller may hold parts of them, and change those. */
	q->questions = json_deep_copy(questions);
	q->form = form;
	q->number = rpc->next_number++;
	q->done = done;
	q->context = context;
	json_decref(questions);
	DL_APPEND(rpc->waiting, q);
	kick(rpc);
	return q;
}

void chain_rpc_call(struct chain_rpc *rpc, const char *method, json_t *params,
		    chain_rpc_done *done, void *context)
{
	put(rpc, json_pack("[[so]]", method, params), FORM_CALL, done, context);
}

void chain_rpc_batch(struct chain_rpc *rpc, json_t *questions,
		     chain_rpc_done *done, void *context)
{
	put(rpc, questions, FORM_BATCH, done, context);
}

void chain_rpc_each(struct chain_rpc *rpc, json_t *questions,
		    chain_rpc_done *done, void *context)
{
	put(rpc, questions, FORM_EACH, done, context);
}

void chain_rpc_poll(struct chain_rpc *rpc, json_t *questions,
		    chain_rpc_done *done, void *context)
{
	put(rpc, questions, FORM_EACH, done, context)->expects_null = true;
}

void chain_rpc_each_at(struct chain_rpc *rpc, unsigned index, json_t *questions,
		       chain_rpc_done *done, void *context)
{
	struct question *q = put(rpc, questions, FORM_EACH, done, context);

	q->pinned = true;
	q->at = index;
	q->tried = ~(1u << index);
}

unsigned chain_rpc_count(const struct chain_rpc *rpc)
{
	return rpc->count;
}

void chain_rpc_demote(struct chain_rpc *rpc, unsigned index, bool demoted)
{
	assert(index < rpc->count);
	rpc->end_point[index].demoted = demoted;
}

void chain_rpc_doubt(struct chain_rpc *rpc)
{
	for (unsigned i = 0; i < rpc->count; i++)
		rpc->end_point[i].proven_until_ms = 0;
}

static void forget_in(struct question **list, const void *context)
{
	struct question *q, *next;

	DL_FOREACH_SAFE(*list, q, next)
	{
		if (q->context != context)
			continue;
		DL_DELETE(*list, q);
		question_free(q);
	}
}

void chain_rpc_forget(struct chain_rpc *rpc, const void *context)
{
	forget_in(&rpc->waiting, context);
	forget_in(&rpc->asked, context);
}

/* ---- beginning and end */

struct chain_rpc *chain_rpc_new(struct ev_loop *loop,
				const struct chain_rpc_config *config)
{
	struct chain_rpc *rpc = mem_alloc(sizeof(*rpc));

	assert(config->url_count <= CHAIN_URLS);
	rpc->loop = loop;
	rpc->chain = config->chain;
	rpc->timeout_ms = config->timeout_ms ? config->timeout_ms : TIMEOUT_MS;
	rpc->count = config->url_count;
	for (unsigned i = 0; i < rpc->count; i++) {
		struct end_point *p = &rpc->end_point[i];

		p->url = mem_copy(config->url[i], strlen(config->url[i]) + 1);
		chain_url_redact(p->name, sizeof(p->name), p->url);
		chain_limit_init(&p->batch, CALLS_MAX);
	}
	ev_init(&rpc->kick, on_kick);
	rpc->kick.data = rpc;
	rpc->http = chain_http_new(loop, rpc->timeout_ms);
	chain_budget_init(&rpc->budget, config->calls_per_day, clock_mono_ms());
	return rpc;
}

uint64_t chain_rpc_chain(const struct chain_rpc *rpc)
{
	return rpc->chain;
}

static void end_all(struct question **list)
{
	struct err_text text;

	err_set(&text, ERR_SHUTTING_DOWN, "the request was cancelled");
	while (*list) {
		struct question *q = *list;

		DL_DELETE(*list, q);
		finish(q, ERR_SHUTTING_DOWN, NULL, NULL, &text);
	}
}

void chain_rpc_free(struct chain_rpc **owned)
{
	struct chain_rpc *rpc = *owned;

	if (!rpc)
		return;
	*owned = NULL;
	end_all(&rpc->asked);
	end_all(&rpc->waiting);
	chain_http_free(&rpc->http);
	ev_timer_stop(rpc->loop, &rpc->kick);
	for (unsigned i = 0; i < rpc->count; i++)
		free(rpc->end_point[i].url);
	free(rpc);
}

void chain_rpc_status(const struct chain_rpc *rpc, struct chain_rpc_status *out)
{
	const struct end_point *p = &rpc->end_point[rpc->status.in_use];
	uint64_t now = clock_mono_ms();

	*out = rpc->status;
	out->calls = chain_budget_calls(&rpc->budget, now);
	out->calls_per_day = chain_budget_rate(&rpc->budget, now);
	out->over_budget =
		rpc->budget.per_day > 0 && out->calls > rpc->budget.per_day;
	out->batch_max = p->batch.refused == 0 ? 0
			 : p->batch.good > 0   ? p->batch.good
					       : p->batch.size;
	out->splits = p->splits;
	out->wrong_id = false;
	out->seen_id = 0;
	for (unsigned i = 0; i < rpc->count; i++) {
		if (rpc->end_point[i].error != ERR_CHAIN_WRONG_ID)
			continue;
		out->wrong_id = true;
		out->seen_id = rpc->end_point[i].seen_id;
	}
}

uint64_t chain_rpc_pace(const struct chain_rpc *rpc, uint64_t interval_ms)
{
	return chain_budget_pace(&rpc->budget, interval_ms, clock_mono_ms());
}

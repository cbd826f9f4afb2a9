#include "http/events/tallies.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "crypto/keyed_uthash.h"

#include <inttypes.h>

#define PAUSE_MIN_MS 250u
#define WRITES_A_S   1000u /* to all listeners together */
/* A proof is larger than a tally, and each reader verifies its signatures. */
#define PROOF_SLOWDOWN 4u

struct changed {
	struct tallies *tallies;
	uint64_t proposal;
	uint64_t unproven; /* height of the first change that no proof covers */
	uint64_t latest;   /* height of the last change */
	struct waiter waiter;
	UT_hash_handle hh;
};

struct tallies {
	struct ev_loop *loop;
	struct calls *calls;
	struct feed *feed;
	struct changed *changed;
	uint32_t type, listeners;
	ev_timer round;
	uint64_t last_round_ms;
};

static void forget(struct tallies *t, struct changed *c)
{
	calls_cancel(t->calls, &c->waiter);
	HASH_DEL(t->changed, c);
	free(c);
}

static void plan_round(struct tallies *t)
{
	uint64_t pause_ms = (uint64_t)t->listeners * 1000 / WRITES_A_S;

	if (ev_is_active(&t->round))
		return;
	if (pause_ms < PAUSE_MIN_MS)
		pause_ms = PAUSE_MIN_MS;
	if (t->type == EVENT_PROOF)
		pause_ms *= PROOF_SLOWDOWN;
	pause_ms = clock_span_ms(clock_mono_ms(), t->last_round_ms + pause_ms);
	ev_timer_set(&t->round, (double)pause_ms / 1000., 0.);
	ev_timer_start(t->loop, &t->round);
}

/* Steals `value`. */
static void publish(const struct changed *c, json_t *value)
{
	const char *name = event_type_name(c->tallies->type);
	json_t *event = json_object();

	json_put(event, "type", json_string(name));
	json_put(event, "proposal", json_count(c->proposal));
	json_put(event, name, value);
	feed_add_notice(c->tallies->feed, event);
	json_decref(event);
}

/* The node responds in order, so this tally includes every event seen so
 * far. */
static void on_tally(void *arg, const struct answer *answer)
{
	json_t *tally = answer_result(answer);
	struct changed *c = arg;

	if (tally)
		publish(c, tally);
	forget(c->tallies, c);
}

/* A checkpoint lags behind the blocks, so rounds continue until a proof covers
 * the last change (SPEC proofs 2.4). */
static void on_proof(void *arg, const struct answer *answer)
{
	json_t *proof = answer_result(answer);
	struct changed *c = arg;

	if (proof) {
		const char *covered = json_get_flag(proof, "current")
					      ? "node_height"
					      : "height";

		c->unproven = json_get_number(proof, covered) + 1;
		publish(c, proof);
	}
	if (c->unproven > c->latest)
		forget(c->tallies, c);
	else
		plan_round(c->tallies);
}

static void fetch(struct tallies *t, struct changed *c)
{
	struct question q = {.params = json_object()};

	if (t->type == EVENT_TALLY) {
		q.method = PUBLIC_TALLY;
		json_put(q.params, "proposal", json_u64(c->proposal));
		c->waiter.done = on_tally;
	} else {
		json_t *key = json_sprintf("%02x%08" PRIx64, 'P', c->proposal);

		q.method = "state.proof";
		json_put(q.params, "keys", json_pack("[o]", key));
		json_put(q.params, "min_height", json_u64(c->unproven));
		c->waiter.done = on_proof;
	}
	calls_ask(t->calls, &c->waiter, &q);
}

static void on_round(struct ev_loop *loop, ev_timer *w, int events)
{
	struct tallies *t = w->data;
	struct changed *c, *next;

	(void)loop;
	(void)events;
	t->last_round_ms = clock_mono_ms();
	HASH_ITER (hh, t->changed, c, next) {
		if (!c->waiter.call)
			fetch(t, c);
	}
}

void tallies_note(struct tallies *tallies, const struct event *event,
		  uint32_t listeners)
{
	struct changed *c;

	if (listeners == 0 || (event->type != ADMIN_EVENT_BALLOT &&
			       event->type != ADMIN_EVENT_PROPOSAL))
		return;
	HASH_FIND(hh, tallies->changed, &event->proposal,
		  sizeof(event->proposal), c);
	tallies->listeners = listeners;
	if (c) {
		c->latest = event->place.height;
		return;
	}
	c = mem_alloc(sizeof(*c));
	c->tallies = tallies;
	c->proposal = event->proposal;
	c->unproven = c->latest = event->place.height;
	c->waiter.arg = c;
	HASH_ADD(hh, tallies->changed, proposal, sizeof(c->proposal), c);
	plan_round(tallies);
}

struct tallies *tallies_new(struct ev_loop *loop, struct calls *calls,
			    struct feed *feed, uint32_t type)
{
	struct tallies *t = mem_alloc(sizeof(*t));

	t->loop = loop;
	t->calls = calls;
	t->feed = feed;
	t->type = type;
	ev_timer_init(&t->round, on_round, 0., 0.);
	t->round.data = t;
	return t;
}

void tallies_free(struct tallies **tallies)
{
	struct tallies *t = *tallies;
	struct changed *c, *next;

	if (!t)
		return;
	ev_timer_stop(t->loop, &t->round);
	HASH_ITER (hh, t->changed, c, next)
		forget(t, c);
	free(t);
	*tallies = NULL;
}

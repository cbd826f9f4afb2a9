#include "http/tallies.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "crypto/keyed_uthash.h"

#define PAUSE_MIN_MS 250u
#define WRITES_A_S   1000u /* to all listeners together */

struct changed {
	struct tallies *tallies;
	uint64_t proposal;
	struct waiter waiter;
	UT_hash_handle hh;
};

struct tallies {
	struct ev_loop *loop;
	struct calls *calls;
	struct feed *feed;
	struct changed *changed;
	ev_timer round;
	uint64_t last_round_ms;
};

static void forget(struct tallies *t, struct changed *c)
{
	calls_cancel(t->calls, &c->waiter);
	HASH_DEL(t->changed, c);
	free(c);
}

/* The node responds in order, so this tally includes every event seen so
 * far. */
static void on_tally(void *arg, const struct answer *answer)
{
	json_t *tally = answer_result(answer), *event = json_object();
	struct changed *c = arg;

	if (tally) {
		json_put(event, "type", json_string("tally"));
		json_put(event, "proposal", json_count(c->proposal));
		json_put(event, "tally", tally);
		feed_add_notice(c->tallies->feed, event);
	}
	json_decref(event);
	forget(c->tallies, c);
}

static void on_round(struct ev_loop *loop, ev_timer *w, int events)
{
	struct tallies *t = w->data;
	struct changed *c, *next;

	(void)loop;
	(void)events;
	t->last_round_ms = clock_mono_ms();
	HASH_ITER (hh, t->changed, c, next) {
		struct question q = {.method = PUBLIC_TALLY};

		if (c->waiter.call)
			continue;
		q.params = json_object();
		json_put(q.params, "proposal", json_u64(c->proposal));
		calls_ask(t->calls, &c->waiter, &q);
	}
}

static void plan_round(struct tallies *t, uint32_t listeners)
{
	uint64_t pause_ms = (uint64_t)listeners * 1000 / WRITES_A_S;

	if (ev_is_active(&t->round))
		return;
	if (pause_ms < PAUSE_MIN_MS)
		pause_ms = PAUSE_MIN_MS;
	pause_ms = clock_span_ms(clock_mono_ms(), t->last_round_ms + pause_ms);
	ev_timer_set(&t->round, (double)pause_ms / 1000., 0.);
	ev_timer_start(t->loop, &t->round);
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
	if (c)
		return;
	c = mem_alloc(sizeof(*c));
	c->tallies = tallies;
	c->proposal = event->proposal;
	c->waiter = (struct waiter){.done = on_tally, .arg = c};
	HASH_ADD(hh, tallies->changed, proposal, sizeof(c->proposal), c);
	plan_round(tallies, listeners);
}

struct tallies *tallies_new(struct ev_loop *loop, struct calls *calls,
			    struct feed *feed)
{
	struct tallies *t = mem_alloc(sizeof(*t));

	t->loop = loop;
	t->calls = calls;
	t->feed = feed;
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

/* Incremental closing of votes that have ended. SPEC governance 17. */
#include "governance/internal.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/hidden/internal.h"

#include <stdlib.h>
#include <string.h>

/* Number of carriers examined per unit of budget. */
#define LOOKS_A_UNIT 32u
/* Budget units charged for writing or removing a record. */
#define RECORD_UNITS 4u

void number_queue_push(struct number_queue *q, uint32_t number)
{
	if (q->end == q->room) {
		q->room = 2 * q->room + 16;
		q->list = mem_resize(q->list, q->room * sizeof(*q->list));
	}
	q->list[q->end++] = number;
}

uint32_t number_queue_pop(struct number_queue *q)
{
	uint32_t number = q->first < q->end ? q->list[q->first++] : 0;

	if (q->first == q->end)
		q->first = q->end = 0;
	return number;
}

void closed_free(struct closed **c)
{
	if (*c)
		voters_fini(&(*c)->voters);
	free(*c);
	*c = NULL;
}

void closing_fini(struct closing *c)
{
	free(c->due.list);
	free(c->unreleased.list);
	free(c->retiring.due.list);
	closed_free(&c->made);
}

void closing_note(struct governance *g, uint32_t number)
{
	if (g->closing.begun)
		number_queue_push(&g->closing.due, number);
}

bool governance_closes(const struct governance *g)
{
	return governance_protocol(g, g->advance.height) >=
	       PROTOCOL_CLOSED_VOTES;
}

const struct closed_vote *governance_closed(const struct governance *g,
					    uint32_t number)
{
	const struct entry *e = entry_of(g, number);

	return e && e->closed ? &e->closed->vote : NULL;
}

static void go_to(struct closing *c, enum closing_step step)
{
	c->step = step;
	c->at = 0;
}

/* False when no proposal is left to look at. */
static bool take_next(struct governance *g)
{
	struct closing *c = &g->closing;
	const struct entry *e;

	c->begun |= c->swept == g->entry_count;
	c->number = c->begun ? number_queue_pop(&c->due) : ++c->swept;
	e = entry_of(g, c->number);
	if (!e)
		return false;
	if (e->closed) {
		if (!watch_reaches(g, e))
			go_to(c, CLOSING_FORGET);
	} else if (!proposal_needs_ballots(&e->p) && e->ballots.count > 0) {
		c->made = mem_alloc(sizeof(*c->made));
		c->made->vote.ballots = e->ballots.count;
		c->made->vote.carried = e->carry.count;
		go_to(c, e->parts ? CLOSING_PARTS : CLOSING_CUT);
	}
	return true;
}

/* This order is part of the state. The heap for queries has the same order. */
static bool ranks_before(const struct entry *e, const struct carried *one,
			 const struct governance_carrier *other)
{
	uint64_t a = carried_rank(&e->p, &one->power);
	uint64_t b = carried_rank(&e->p, &other->power);

	return a != b ? a > b : one->account < other->account;
}

static void rank(struct closed_vote *v, const struct entry *e,
		 const struct carried *one)
{
	uint32_t at = v->carrier_count;

	while (at > 0 && ranks_before(e, one, &v->carriers[at - 1]))
		at--;
	if (at == CLOSED_CARRIERS || power_is_zero(&one->power))
		return;
	if (v->carrier_count < CLOSED_CARRIERS)
		v->carrier_count++;
	memmove(v->carriers + at + 1, v->carriers + at,
		(v->carrier_count - 1 - at) * sizeof(*v->carriers));
	v->carriers[at] = carrier_of(e, one);
}

static void rank_some(struct governance *g, struct entry *e)
{
	struct closing *c = &g->closing;

	for (uint32_t i = 0; i < LOOKS_A_UNIT && c->at < e->carry.count; i++)
		rank(&c->made->vote, e, &e->carry.list[c->at++]);
	if (c->at < e->carry.count)
		return;
	if (watch_reaches(g, e)) {
		c->made->voters = e->carry.voters;
		e->carry.voters = (struct voters){0};
	}
	go_to(c, CLOSING_WRITE);
}

/* Move on to a page that somebody voted in; false when none is left. */
static bool find_page(struct closing *c, const struct voters *v)
{
	while (c->at < v->pages && !v->page[c->at])
		c->at++;
	return c->at < v->pages;
}

static void finish(struct closing *c, struct entry *e,
		   const struct closing_host *host)
{
	e->closed = c->made;
	c->made = NULL;
	carry_fini(&e->carry);
	largest_fini(&e->carriers);
	if (!host->is_deferred(host->context, c->number))
		number_queue_push(&c->unreleased, c->number);
	go_to(c, CLOSING_NEXT);
}

/* The pages of its voters, then the vote's own record, which is smaller. */
static void write_one(struct closing *c, struct entry *e,
		      const struct closing_host *host)
{
	uint8_t value[VOTERS_PAGE_ACCOUNTS / 8];
	struct governance_key key;
	struct writer w;

	writer_init(&w, value, sizeof(value));
	if (find_page(c, &c->made->voters)) {
		governance_key_voters(&key, c->number, c->at);
		voters_record_write(&w, c->made->voters.page[c->at++]);
	} else {
		governance_key_closed(&key, c->number);
		closed_record_write(&w, &c->made->vote);
		finish(c, e, host);
	}
	assert(!w.bad);
	host->put(host->context, (struct bytes){key.data, key.size},
		  (struct bytes){value, w.size});
}

static void forget_one(struct closing *c, struct voters *voters,
		       const struct closing_host *host)
{
	struct governance_key key;

	if (find_page(c, voters)) {
		governance_key_voters(&key, c->number, c->at++);
		host->remove(host->context, (struct bytes){key.data, key.size});
	} else {
		voters_fini(voters);
		go_to(c, CLOSING_NEXT);
	}
}

bool governance_close_some(struct governance *g,
			   const struct closing_host *host, uint32_t budget)
{
	struct closing *c = &g->closing;

	if (!governance_closes(g))
		return true;
	assert(g->pending_count == 0);
	if (!power_flush_some(g, host, budget))
		return false;
	while (budget > 0) {
		struct entry *e = entry_of(g, c->number);
		uint32_t units = 1;

		switch (c->step) {
		case CLOSING_NEXT:
			if (!take_next(g))
				return retiring_some(g, host, budget);
			break;
		case CLOSING_PARTS:
			if (parts_close_one(e, c->at++, host))
				go_to(c, CLOSING_CUT);
			units = RECORD_UNITS;
			break;
		case CLOSING_CUT:
			if (host->cut(host->context, &c->made->vote, c->number,
				      &budget))
				go_to(c, CLOSING_RANK);
			break;
		case CLOSING_RANK:
			rank_some(g, e);
			break;
		case CLOSING_WRITE:
			write_one(c, e, host);
			units = RECORD_UNITS;
			break;
		case CLOSING_FORGET:
			forget_one(c, &e->closed->voters, host);
			units = RECORD_UNITS;
			break;
		}
		budget -= units < budget ? units : budget;
	}
	return false;
}

uint32_t governance_unreleased(const struct governance *g, uint32_t index)
{
	const struct number_queue *q = &g->closing.unreleased;

	return index < q->end - q->first ? q->list[q->first + index] : 0;
}

void governance_release_vote(struct governance *g, uint32_t number)
{
	struct entry *e = entry_of(g, number);

	ballots_fini(&e->ballots);
	parts_free(e);
}

bool governance_release(struct governance *g)
{
	const uint32_t number = number_queue_pop(&g->closing.unreleased);

	if (number > 0)
		governance_release_vote(g, number);
	return number > 0;
}

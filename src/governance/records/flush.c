#include "governance/internal.h"

#include "base/arena.h"
#include "governance/authority/thresholds.h"
#include "governance/voting/mark_store.h"
#include "base/prefetch.h"
#include "base/radix.h"
#include "governance/elections/progress.h"
#include "governance/members/records.h"
#include "governance/records/account_record.h"
#include "governance/hidden/internal.h"
#include "governance/meetings/meetings.h"

#include <stdlib.h>
#include <string.h>

/* A new one, or the record's earlier one emptied of its text. `*slot` is
 * where the record's owner remembers it. */
static struct pending *pending_at(struct governance *g, uint32_t *slot)
{
	struct pending *p;

	if (*slot == 0) {
		if (g->pending_count == g->pending_capacity) {
			g->pending_capacity = g->pending_capacity
						      ? 2 * g->pending_capacity
						      : 64;
			g->pending = mem_resize(
				g->pending, g->pending_capacity * sizeof(*p));
		}
		*slot = ++g->pending_count;
		memset(&g->pending[*slot - 1], 0, sizeof(*p));
	}
	p = &g->pending[*slot - 1];
	free(p->text);
	p->text = NULL;
	return p;
}

static void keep_text(struct pending *p, struct bytes a, struct bytes b)
{
	p->title_size = a.size;
	p->size = a.size + b.size;
	if (p->size == 0)
		return;
	p->text = mem_alloc(p->size);
	if (a.size > 0)
		memcpy(p->text, a.data, a.size);
	if (b.size > 0)
		memcpy(p->text + a.size, b.data, b.size);
}

void pending_proposal(struct governance *g, struct entry *e)
{
	struct pending *p = pending_at(g, &e->pending_record);

	index_touch(g->index, e->p.number);
	p->kind = PENDING_PROPOSAL;
	p->number = e->p.number;
}

void pending_texts(struct governance *g, struct entry *e, struct bytes title,
		   struct bytes description)
{
	struct pending *p = pending_at(g, &e->pending_texts);

	p->kind = PENDING_TEXTS;
	p->number = e->p.number;
	keep_text(p, title, description);
}

void pending_actions(struct governance *g, struct entry *e,
		     struct bytes actions)
{
	struct pending *p = pending_at(g, &e->pending_actions);

	p->kind = PENDING_ACTIONS;
	p->number = e->p.number;
	keep_text(p, actions, (struct bytes){NULL, 0});
}

void pending_ballot(struct governance *g, struct entry *e,
		    struct governance_ballot *ballot, const struct power *own,
		    struct bytes reason)
{
	struct pending *p = pending_at(g, &ballot->pending);

	p->kind = PENDING_BALLOT;
	p->number = e->p.number;
	p->account = ballot->account;
	p->position = (uint32_t)(ballot - e->ballots.list);
	p->tokens = own->tokens;
	p->reputation = own->reputation;
	keep_text(p, reason, (struct bytes){NULL, 0});
}

void pending_reason(struct governance *g, struct entry *e, struct bytes reason)
{
	struct pending *p = pending_at(g, &e->pending_reason);

	entry_texts_set_reason(&e->texts, reason);
	p->kind = PENDING_REASON;
	p->number = e->p.number;
	keep_text(p, reason, (struct bytes){NULL, 0});
}

/* Given once, and never changed. */
void pending_veto(struct governance *g, const struct entry *e, uint32_t account,
		  struct bytes reason)
{
	uint32_t slot = 0;
	struct pending *p = pending_at(g, &slot);

	p->kind = PENDING_VETO;
	p->number = e->p.number;
	p->account = account;
	keep_text(p, reason, (struct bytes){NULL, 0});
}

void pending_act(struct governance *g, struct act_entry *a)
{
	struct pending *p = pending_at(g, &a->pending);

	p->kind = PENDING_ACT;
	p->number = a->act.number;
}

void pending_register(struct governance *g, uint32_t act)
{
	struct pending *p = pending_at(g, &g->roll.list[act - 1]->pending);

	p->kind = PENDING_REGISTER;
	p->number = act;
}

void pending_carried(struct governance *g, const struct entry *e,
		     struct carried *carried)
{
	struct pending *p = pending_at(g, &carried->pending);

	p->kind = PENDING_CARRIED;
	p->number = e->p.number;
	p->account = carried->account;
}

void pending_edges(struct governance *g, uint32_t account)
{
	struct pending *p = pending_at(g, &g->edges.owner[account].pending);

	p->kind = PENDING_EDGES;
	p->account = account;
}

void pending_watch(struct governance *g, struct entry *e)
{
	struct pending *p = pending_at(g, &e->watching.pending);

	p->kind = PENDING_WATCH;
	p->number = e->p.number;
}

void pending_minutes(struct governance *g, struct entry *e)
{
	struct pending *p = pending_at(g, &e->pending_minutes);

	p->kind = PENDING_MINUTES;
	p->number = e->p.number;
}

void pending_progress(struct governance *g, struct entry *e)
{
	struct pending *p = pending_at(g, &e->pending_progress);

	p->kind = PENDING_PROGRESS;
	p->number = e->p.number;
}

void pending_trustees(struct governance *g, struct entry *e)
{
	struct pending *p = pending_at(g, &e->pending_trustees);

	p->kind = PENDING_TRUSTEES;
	p->number = e->p.number;
}

void pending_part(struct governance *g, const struct entry *e, uint32_t index,
		  uint32_t *slot)
{
	struct pending *p = pending_at(g, slot);

	p->kind = PENDING_PART;
	p->number = e->p.number;
	p->account = index;
}

void pending_candidate(struct governance *g, struct candidate *x)
{
	struct pending *p = pending_at(g, &x->pending);

	p->kind = PENDING_CANDIDATE;
	p->account = x->account;
}

void pending_offence(struct governance *g, struct offence *o)
{
	struct pending *p = pending_at(g, &o->pending);

	p->kind = PENDING_OFFENCE;
	p->account = o->account;
}

void pending_chain(struct governance *g, enum pending_kind kind,
		   uint32_t number, uint32_t nonce, uint32_t *slot)
{
	struct pending *p = pending_at(g, slot);

	p->kind = kind;
	p->number = number;
	p->account = nonce;
	g->globals_pending = true;
}

void pending_fini(struct governance *g)
{
	for (uint32_t i = 0; i < g->pending_count; i++)
		free(g->pending[i].text);
	free(g->pending);
	free(g->pending_order.list);
}

struct output {
	void (*sink)(void *context, struct bytes key, struct bytes value);
	void *context;
	struct governance_key key;
	uint64_t oldest; /* snapshot of an open vote */
	struct edges_record edges;
	struct writer w;
	uint8_t value[GOVERNANCE_RECORD_BYTES_MAX];
};

static void output_init(struct output *out, const struct governance *g,
			void (*sink)(void *context, struct bytes key,
				     struct bytes value),
			void *context)
{
	out->sink = sink;
	out->context = context;
	out->oldest = oldest_snapshot(g);
	writer_init(&out->w, out->value, sizeof(out->value));
}

static void emit(struct output *out)
{
	assert(!out->w.bad);
	out->sink(out->context, (struct bytes){out->key.data, out->key.size},
		  (struct bytes){out->w.data, out->w.size});
	writer_init(&out->w, out->value, sizeof(out->value));
}

static void flush_key(struct output *out, const struct public_key *key,
		      uint32_t index)
{
	governance_key_public_key(&out->key, key);
	write_u32(&out->w, index);
	emit(out);
}

/* Former ones too, each once: a key may come and go within one block. */
static void flush_keys(const struct accounts *a, struct output *out,
		       uint32_t index)
{
	const struct former_key *f = accounts_former(a, a->list[index].former);

	flush_key(out, &a->list[index].key, index);
	for (; f; f = accounts_former(a, f->previous))
		if (!accounts_former_returned(a, f))
			flush_key(out, &f->key, index);
}

static void flush_account(struct governance *g, struct output *out,
			  uint32_t index)
{
	struct governance_account *x = &g->accounts.list[index];

	x->changed = false;
	accounts_settle(&g->accounts, x);
	governance_key_account(&out->key, index);
	account_record_write(&out->w, x);
	member_parts_write(&out->w, &g->accounts, index);
	emit(out);
	if (index >= g->keys_flushed || x->rekeyed)
		flush_keys(&g->accounts, out, index);
	x->rekeyed = false;
}

/* In the order in which they changed first; true when none is left. */
static bool flush_accounts(struct governance *g, struct output *out,
			   uint32_t budget)
{
	struct accounts *a = &g->accounts;

	for (; a->changed_flushed < a->changed_count && budget > 0; budget--)
		flush_account(g, out, a->changed[a->changed_flushed++]);
	if (a->changed_flushed < a->changed_count)
		return false;
	a->changed_flushed = 0;
	a->changed_count = 0;
	g->keys_flushed = a->count;
	return true;
}

static void flush_ballot(struct output *out, struct entry *e,
			 const struct pending *p)
{
	struct governance_ballot *b = &e->ballots.list[p->position];
	struct ballot_record record = {
		.choice = b->choice,
		.changes = b->changes,
		.position = p->position,
		.nonce = b->nonce,
		.height = b->height,
		.tokens = p->tokens,
		.reputation = p->reputation,
		.reason = {p->text, p->size},
		.marks = mark_store_get(e->ballots.marks, p->position),
	};

	if (e->ballots.hidden) {
		const struct hidden_ballot *h = &e->ballots.hidden[p->position];

		record.encrypted = (struct bytes){
			(const uint8_t *)&h->encrypted, sizeof(h->encrypted)};
		record.signer = h->signer;
		record.spoiled = h->spoiled;
	}
	b->pending = 0;
	governance_key_ballot(&out->key, p->number, b->account);
	ballot_record_write(&out->w, &record);
	emit(out);
}

static void flush_proposal(struct output *out, struct entry *e)
{
	e->pending_record = 0;
	governance_key_proposal(&out->key, e->p.number);
	proposal_record_write(&out->w, &e->p);
	emit(out);
	/* The record remains, empty, if the opening has removed all sets. */
	e->has_thresholds_record |= e->p.rules.further.count > 0;
	if (!e->has_thresholds_record)
		return;
	governance_key_vote(&out->key, RECORD_THRESHOLDS, e->p.number);
	thresholds_record_write(&out->w, &e->p.rules.further);
	emit(out);
}

static void flush_texts(struct output *out, struct entry *e,
			const struct pending *p)
{
	const struct bytes title = {p->text, p->title_size};
	const struct bytes description = {p->text + p->title_size,
					  p->size - p->title_size};

	e->pending_texts = 0;
	governance_key_texts(&out->key, p->number);
	texts_record_write(&out->w, title, description);
	emit(out);
}

static void flush_actions(struct output *out, struct entry *e,
			  const struct pending *p)
{
	e->pending_actions = 0;
	governance_key_actions(&out->key, p->number);
	write_bytes(&out->w, p->text, p->size);
	emit(out);
}

static void flush_act(struct output *out, struct act_entry *a)
{
	a->pending = 0;
	governance_key_act(&out->key, a->act.number);
	act_record_write(&out->w, a);
	emit(out);
}

static void flush_register(struct output *out, struct register_entry *e)
{
	e->pending = 0;
	governance_key_register_act(&out->key, e->act.number);
	register_act_record_write(&out->w, &e->act);
	emit(out);
}

static void flush_reason(struct output *out, struct entry *e,
			 const struct pending *p)
{
	e->pending_reason = 0;
	governance_key_reason(&out->key, p->number);
	reason_record_write(&out->w, (struct bytes){p->text, p->size});
	emit(out);
}

static void flush_veto(struct output *out, const struct entry *e,
		       const struct pending *p)
{
	uint8_t place = 0;

	while (e->vetoes.account[place] != p->account)
		place++;
	governance_key_veto(&out->key, p->number, p->account);
	veto_record_write(&out->w, place, (struct bytes){p->text, p->size});
	emit(out);
}

static void flush_carried(struct output *out, const struct entry *e,
			  const struct pending *p)
{
	struct carried *carried = carry_of(&e->carry, p->account);

	carried->pending = 0;
	governance_key_carried(&out->key, p->number, p->account);
	carried_record_write(&out->w, &carried->power);
	emit(out);
}

static void flush_edges(struct governance *g, struct output *out,
			uint32_t account)
{
	struct edge_owner *owner = &g->edges.owner[account];
	struct edges_record *record = &out->edges;

	owner->pending = 0;
	record->last_serial = owner->last_serial;
	record->change_epoch = owner->change_epoch;
	record->changes = owner->changes;
	record->count = 0;
	for (uint32_t i = owner->first_out; i != EDGE_NONE;
	     i = g->edges.pool[i].next_out) {
		const struct edge *edge = &g->edges.pool[i];

		if (!edge_is_needed(edge, out->oldest))
			continue;
		assert(record->count < EDGES_KEPT_MAX);
		record->edge[record->count++] = *edge;
	}
	governance_key_edges(&out->key, account);
	edges_record_write(&out->w, record);
	emit(out);
}

static void flush_watch(struct output *out, struct entry *e)
{
	e->watching.pending = 0;
	governance_key_watch(&out->key, e->p.number);
	watch_record_write(&out->w, e);
	emit(out);
}

static void flush_minutes(struct output *out, struct entry *e)
{
	e->pending_minutes = 0;
	governance_key_vote(&out->key, RECORD_MINUTES, e->p.number);
	minutes_record_write(&out->w, e->minutes);
	emit(out);
}

static void flush_progress(struct output *out, struct entry *e)
{
	e->pending_progress = 0;
	governance_key_vote(&out->key, RECORD_PROGRESS, e->p.number);
	progress_record_write(&out->w, e->progress);
	emit(out);
	if (!e->progress->terms.apply)
		return;
	governance_key_vote(&out->key, RECORD_COUNT_TERMS, e->p.number);
	count_terms_write(&out->w, &e->progress->terms);
	emit(out);
}

static void flush_trustees(struct output *out, struct entry *e)
{
	e->pending_trustees = 0;
	governance_key_vote(&out->key, RECORD_TRUSTEES, e->p.number);
	hidden_record_write(&out->w, e->hidden);
	emit(out);
}

static void flush_alerts(struct governance *g, struct output *out)
{
	struct watchers *w = &g->watchers;

	if (w->funnels_pending) {
		w->funnels_pending = false;
		governance_key_watch(&out->key, 0);
		funnels_record_write(&out->w, &w->funnels);
		emit(out);
	}
	if (w->replays_pending) {
		w->replays_pending = false;
		governance_key_single(&out->key, RECORD_REPLAYS);
		replays_record_write(&out->w, &w->replays);
		emit(out);
	}
	for (; w->alerts_flushed < w->alert_count; w->alerts_flushed++) {
		const struct alert *a = &w->alerts[w->alerts_flushed];

		governance_key_alert(&out->key, a->number);
		alert_record_write(&out->w, a);
		emit(out);
	}
}

static void flush_candidate(struct output *out, struct candidate *x)
{
	x->pending = 0;
	governance_key_candidate(&out->key, x->account);
	candidate_record_write(&out->w, x);
	emit(out);
}

static void flush_offence(struct output *out, struct offence *o)
{
	o->pending = 0;
	governance_key_offence(&out->key, o->account);
	offence_record_write(&out->w, o);
	emit(out);
}

static void flush_pending(struct governance *g, struct output *out,
			  struct pending *p)
{
	struct entry *e = entry_of(g, p->number);

	switch (p->kind) {
	case PENDING_BALLOT:
		flush_ballot(out, e, p);
		break;
	case PENDING_PROPOSAL:
		flush_proposal(out, e);
		retiring_note(g, e);
		break;
	case PENDING_TEXTS:
		flush_texts(out, e, p);
		break;
	case PENDING_ACTIONS:
		flush_actions(out, e, p);
		break;
	case PENDING_REASON:
		flush_reason(out, e, p);
		break;
	case PENDING_CARRIED:
		flush_carried(out, e, p);
		break;
	case PENDING_EDGES:
		flush_edges(g, out, p->account);
		break;
	case PENDING_WATCH:
		flush_watch(out, e);
		break;
	case PENDING_PROGRESS:
		flush_progress(out, e);
		break;
	case PENDING_TRUSTEES:
		flush_trustees(out, e);
		break;
	case PENDING_PART:
		governance_key_part(&out->key, p->number, p->account);
		parts_flush(&out->w, e, p->account);
		emit(out);
		break;
	case PENDING_MINUTES:
		flush_minutes(out, e);
		break;
	case PENDING_VETO:
		flush_veto(out, e, p);
		break;
	case PENDING_ACT:
		flush_act(out, g->acts.list[p->number - 1]);
		break;
	case PENDING_REGISTER:
		flush_register(out, g->roll.list[p->number - 1]);
		break;
	case PENDING_CANDIDATE:
		flush_candidate(out, candidate_of(&g->candidates, p->account));
		break;
	case PENDING_OFFENCE:
		flush_offence(out, offence_of(&g->offences, p->account));
		break;
	case PENDING_LINK:
	case PENDING_CHAIN:
	case PENDING_BATCH:
	case PENDING_ANCHOR:
	case PENDING_CHAIN_DEPOSIT:
	case PENDING_WITHDRAWAL:
	case PENDING_OUTCOME:
	case PENDING_ROTATION:
	case PENDING_CLAIM:
		chain_record_write(g, p, &out->key, &out->w);
		emit(out);
		break;
	}
	free(p->text);
	p->text = NULL;
}

/* Sorted so many at a time: a host that wants few must not wait for the order
 * of all. */
#define PLACE_BYTES 2u
#define SORTED_MAX  (1u << 8 * PLACE_BYTES)
#define FETCH_AHEAD 8u

/* By key, so that neighbours in the state tree and in the store follow each
 * other. Nothing but speed hangs on it: the low bits of numbers will do. */
static uint64_t rank_of(const struct pending *p)
{
	return (uint64_t)p->kind << 43 | (uint64_t)(p->number & 0x7ffff) << 24 |
	       (p->account & 0xffffff);
}

static void sort_next(struct governance *g)
{
	struct pending_order *o = &g->pending_order;
	const uint32_t left = g->pending_count - g->pending_flushed;

	o->first = g->pending_flushed;
	o->count = left < SORTED_MAX ? left : SORTED_MAX;
	o->next = 0;
	if (o->count > o->room) {
		o->room = o->count;
		o->list = mem_resize(o->list, 2 * sizeof(*o->list) * o->room);
	}
	for (uint32_t i = 0; i < o->count; i++)
		o->list[i] =
			rank_of(&g->pending[o->first + i]) * SORTED_MAX + i;
	radix_sort(o->list, o->list + o->count, o->count, PLACE_BYTES);
}

static struct pending *sorted_at(const struct governance *g, uint32_t at)
{
	const struct pending_order *o = &g->pending_order;

	return &g->pending[o->first + o->list[at] % SORTED_MAX];
}

/* Behind the pending itself, which was asked for earlier. */
static void fetch_ballot(const struct governance *g, const struct pending *p)
{
	if (p->kind == PENDING_BALLOT)
		prefetch(&entry_of(g, p->number)->ballots.list[p->position]);
}

static struct pending *next_pending(struct governance *g)
{
	struct pending_order *o = &g->pending_order;

	if (o->next == o->count)
		sort_next(g);
	if (o->next + 2 * FETCH_AHEAD < o->count) {
		const struct pending *p =
			sorted_at(g, o->next + 2 * FETCH_AHEAD);

		prefetch(p);
		prefetch(&p->title_size); /* It may span two lines. */
		fetch_ballot(g, sorted_at(g, o->next + FETCH_AHEAD));
	}
	return sorted_at(g, o->next++);
}

static bool flush_slice(struct governance *g, struct output *out,
			uint32_t budget)
{
	for (; g->pending_flushed < g->pending_count; budget--) {
		if (budget == 0)
			return false;
		flush_pending(g, out, next_pending(g));
		g->pending_flushed++;
	}
	g->pending_flushed = 0;
	g->pending_count = 0;
	return true;
}

/* What there is once. */
static void flush_single(struct governance *g, struct output *out)
{
	if (g->params_pending) {
		governance_key_single(&out->key, RECORD_PARAMS);
		params_record_write(&out->w, &g->params, &g->settings);
		emit(out);
		governance_key_single(&out->key, RECORD_SUPPLEMENT);
		params_supplement_write(&out->w, &g->params, &g->settings);
		if (out->w.size > 0)
			emit(out);
	}
	if (g->settings_pending) {
		governance_key_single(&out->key, RECORD_SETTINGS);
		settings_record_write(&out->w, &g->settings);
		emit(out);
	}
	if (g->roll.registrars_pending) {
		governance_key_single(&out->key, RECORD_REGISTRARS);
		registrars_write(&out->w, &g->settings.registrars);
		emit(out);
	}
	if (g->roll_state.is_pending) {
		governance_key_single(&out->key, RECORD_ROLL);
		roll_record_write(&out->w, g);
		emit(out);
		g->roll_state.is_pending = false;
	}
	if (g->gap.is_pending) {
		governance_key_single(&out->key, RECORD_GAP);
		gap_record_write(&out->w, g);
		emit(out);
		g->gap.is_pending = false;
	}
	if (g->named_trustees_pending) {
		governance_key_single(&out->key, RECORD_NAMED);
		named_trustees_write(
			&out->w, named_trustees_keys(&g->settings.trustees));
		emit(out);
	}
	if (g->globals_pending) {
		governance_key_single(&out->key, RECORD_GLOBALS);
		globals_record_write(&out->w, g);
		emit(out);
	}
	g->params_pending = false;
	g->settings_pending = false;
	g->roll.registrars_pending = false;
	g->named_trustees_pending = false;
	g->globals_pending = false;
}

static void flush_offices(struct governance *g, struct output *out)
{
	for (uint32_t i = 0; i < OFFICES_MAX; i++) {
		if ((g->offices_pending >> i & 1) == 0)
			continue;
		governance_key_vote(&out->key, RECORD_OFFICE, i);
		office_record_write(&out->w, &g->offices[i]);
		emit(out);
	}
	g->offices_pending = 0;
}

static void flush_meetings(struct governance *g, struct output *out)
{
	struct deadline next;

	while (deadlines_first(&g->meetings.changed, &next)) {
		const struct meeting *m = meeting_of(g, next.number);

		deadlines_clear(&g->meetings.changed, m->number);
		governance_key_vote(&out->key, RECORD_MEETING, m->number);
		meeting_record_write(&out->w, m);
		emit(out);
		if (!m->has_terms)
			continue;
		governance_key_vote(&out->key, RECORD_ITEM_TERMS, m->number);
		item_terms_record_write(&out->w, m);
		emit(out);
	}
}

static void flush_validators(struct governance *g, struct output *out)
{
	struct validators *v = &g->validators;

	for (; v->flushed < v->count + v->vacant; v->flushed++) {
		if (v->flushed == 0) /* The genesis says it. */
			continue;
		governance_key_term(&out->key, v->flushed);
		if (v->flushed < v->count)
			term_record_write(&out->w, v->terms[v->flushed]);
		else
			term_record_write_vacant(&out->w, v->flushed);
		emit(out);
	}
	if (v->presence_pending) {
		governance_key_single(&out->key, RECORD_PRESENCE);
		validators_record_write(&out->w, v);
		emit(out);
	}
	v->presence_pending = false;
}

bool governance_flush_some(struct governance *g,
			   void (*sink)(void *context, struct bytes key,
					struct bytes value),
			   void *context, uint32_t budget)
{
	struct output out;

	work_finish(g);
	output_init(&out, g, sink, context);
	return flush_accounts(g, &out, budget) && flush_slice(g, &out, budget);
}

void governance_flush(struct governance *g,
		      void (*sink)(void *context, struct bytes key,
				   struct bytes value),
		      void *context)
{
	struct output out;

	work_finish(g);
	output_init(&out, g, sink, context);
	flush_accounts(g, &out, UINT32_MAX);
	flush_slice(g, &out, UINT32_MAX);
	flush_alerts(g, &out);
	flush_single(g, &out);
	flush_offices(g, &out);
	flush_meetings(g, &out);
	while (review_flush_next(g, &out.key, &out.w))
		emit(&out);
	flush_validators(g, &out);
}

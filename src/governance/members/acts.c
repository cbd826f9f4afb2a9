/* Life cycle of the acts of the membership register. SPEC members 3. */
#include "base/arena.h"
#include "governance/internal.h"
#include "governance/members/departure.h"
#include "governance/members/records.h"

#include <stdlib.h>

void register_fini(struct member_register *r)
{
	for (uint32_t i = 0; i < r->count; i++) {
		register_act_fini(&r->list[i]->act);
		free(r->list[i]);
	}
	free(r->list);
	free(r->joins);
	reserved_keys_fini(r);
	deadlines_fini(&r->deadlines);
	deadlines_fini(&r->reviews);
}

struct register_act *register_act_of(const struct governance *g,
				     uint32_t number)
{
	return number >= 1 && number <= g->roll.count
		       ? &g->roll.list[number - 1]->act
		       : NULL;
}

const struct register_act *governance_register_act(const struct governance *g,
						   uint32_t number)
{
	return register_act_of(g, number);
}

uint32_t governance_register_count(const struct governance *g)
{
	return g->roll.count;
}

uint32_t governance_register_pending(const struct governance *g)
{
	return g->roll.newest_pending;
}

bool register_act_is_pending(const struct register_act *a)
{
	return a->state == REGISTER_OPEN || a->state == REGISTER_DELAYED;
}

const struct register_effect *register_effect_of(const struct register_act *a)
{
	static const struct register_effect *const EFFECTS[] = {
		[REGISTER_INVITE] = &INVITE_EFFECT,
		[REGISTER_WITHDRAW] = &WITHDRAW_EFFECT,
		[REGISTER_REPLACE] = &REPLACE_EFFECT,
		[REGISTER_EXCLUDE] = &REMOVE_EFFECT,
		[REGISTER_LEAVE] = &REMOVE_EFFECT,
		[REGISTER_LINK] = &LINK_EFFECT,
	};

	return EFFECTS[a->kind];
}

/* ---- Lists ---- */

static void list_replacement(struct governance *g, struct register_act *a)
{
	struct member_profile *p = member_profile(g, a->member);

	a->previous_replacement = p->last_replacement;
	p->last_replacement = a->number;
}

/* Whether an executed replacement is known to have introduced the act's key. */
static bool is_key_accounted_for(const struct governance *g,
				 const struct register_act *a)
{
	for (const struct register_act *other = register_act_of(
		     g, governance_profile(g, a->member)->last_replacement);
	     other; other = register_act_of(g, other->previous_replacement))
		if (public_key_equal(&other->new_key, &a->new_key))
			return true;
	return false;
}

/* Before version 9, the record of an overturned replacement does not show
 * whether it was stopped or undone. It was undone if the account has had its
 * key, unless a repetition of the act introduced that key. */
void register_list_old_undone(struct governance *g)
{
	for (uint32_t number = g->roll.count; number > 0; number--) {
		struct register_act *a = register_act_of(g, number);
		uint32_t holder = NO_ACCOUNT;

		if (a->kind == REGISTER_REPLACE &&
		    a->state == REGISTER_OVERTURNED && !a->has_guardians &&
		    accounts_find(&g->accounts, &holder, &a->new_key) &&
		    holder == a->member && !is_key_accounted_for(g, a))
			list_replacement(g, a);
	}
}

static void enlist(struct governance *g, struct register_act *a)
{
	struct member_profile *p =
		a->member == NO_ACCOUNT ? NULL : member_profile(g, a->member);

	if (p) {
		a->previous = p->last_act;
		p->last_act = a->number;
		if (a->is_departure)
			p->last_departure = a->number;
	}
	if (act_gives_access(a)) {
		struct member_profile *author = member_profile(g, a->author);

		a->previous_invite = author->last_invite;
		author->last_invite = a->number;
	}
	if ((a->kind == REGISTER_REPLACE && a->state == REGISTER_DONE) ||
	    replacement_was_undone(a))
		list_replacement(g, a);
	reserved_keys_keep(&g->roll, a);
	if (!register_act_is_pending(a))
		return;
	reserved_keys_add(&g->roll, a);
	if (p) {
		a->previous_pending = p->last_pending;
		p->last_pending = a->number;
	}
	a->older = g->roll.newest_pending;
	if (a->older > 0)
		register_act_of(g, a->older)->newer = a->number;
	g->roll.newest_pending = a->number;
}

static void delist(struct governance *g, struct register_act *a)
{
	reserved_keys_keep(&g->roll, a);
	reserved_keys_remove(&g->roll, a);
	if (a->member != NO_ACCOUNT) {
		uint32_t *at = &member_profile(g, a->member)->last_pending;

		while (*at != a->number)
			at = &register_act_of(g, *at)->previous_pending;
		*at = a->previous_pending;
	}
	if (a->older > 0)
		register_act_of(g, a->older)->newer = a->newer;
	if (a->newer > 0)
		register_act_of(g, a->newer)->older = a->older;
	else
		g->roll.newest_pending = a->older;
	a->older = a->newer = a->previous_pending = 0;
}

struct register_act *register_add(struct governance *g,
				  const struct register_act *like)
{
	struct member_register *r = &g->roll;
	struct register_entry *e = mem_alloc(sizeof(*e));

	if (r->count == r->room) {
		r->room = 2 * r->room + 8;
		r->list = mem_resize(r->list,
				     r->room * sizeof(struct register_entry *));
	}
	r->list[r->count++] = e;
	e->act = *like;
	e->act.number = r->count;
	enlist(g, &e->act);
	return &e->act;
}

/* ---- States ---- */

/* SPEC members 5.2. */
void register_arm(struct governance *g, const struct register_act *a)
{
	bool pending = register_act_is_pending(a);

	if (a->kind != REGISTER_WITHDRAW)
		roles_review(g,
			     a->member == NO_ACCOUNT ? a->author : a->member);
	if ((pending || a->holds_seat) && governance_open_appeal(g, a) == 0)
		deadlines_set(&g->roll.deadlines, a->number,
			      pending ? a->due_ms : a->appeal_until_ms);
	else
		deadlines_clear(&g->roll.deadlines, a->number);
}

void register_become(struct governance *g, struct register_act *a,
		     enum register_state to, uint64_t due_ms)
{
	const struct governance_event event = {
		.kind = EVENT_REGISTER,
		.account = a->member == NO_ACCOUNT ? a->author : a->member,
		.from = a->number,
		.amount = to,
	};
	bool was_pending = register_act_is_pending(a);

	a->state = to;
	a->due_ms = due_ms;
	if (to != REGISTER_DONE)
		a->holds_seat = false;
	if (was_pending && !register_act_is_pending(a))
		delist(g, a);
	if (a->kind == REGISTER_INVITE && !register_act_is_pending(a)) {
		free(a->keys);
		a->keys = NULL;
	}
	register_arm(g, a);
	pending_register(g, a->number);
	event_add(g, &event);
	if (a->is_departure)
		departure_note_state(g, a);
}

static void carry_out(struct governance *g, struct register_act *a)
{
	const struct register_effect *effect = register_effect_of(a);

	a->failure = effect->check(g, a, g->advance.time_ms, NULL);
	if (!a->failure)
		effect->carry_out(g, a);
	if (!a->failure && rule_applies(g, PROTOCOL_HALT_EXTENSION))
		a->appeal_until_ms =
			later(g->advance.time_ms,
			      governance_param_global(
				      &g->params, PARAM_REGISTER_APPEAL_MS));
	register_become(g, a, a->failure ? REGISTER_FAILED : REGISTER_DONE,
			g->advance.time_ms);
	if (a->kind == REGISTER_REPLACE && !a->failure) {
		list_replacement(g, a);
		registrars_follow_keys(g);
		council_follow_keys(g);
	}
}

static uint64_t delay_of(const struct governance *g,
			 const struct register_act *a)
{
	if (a->is_contested)
		return governance_param_global(
			&g->params, PARAM_REGISTER_CONTESTED_DELAY_MS);
	if (a->kind == REGISTER_REPLACE && !a->is_own)
		return governance_param_global(&g->params,
					       PARAM_REGISTER_REPLACE_DELAY_MS);
	if (a->kind == REGISTER_EXCLUDE)
		return governance_param_global(&g->params,
					       PARAM_REGISTER_EXCLUDE_DELAY_MS);
	return 0;
}

void register_consider(struct governance *g, struct register_act *a)
{
	uint64_t delay_ms = delay_of(g, a);

	if (!register_is_approved(g, a))
		return;
	if (delay_ms == 0 && governance_open_appeal(g, a) == 0)
		carry_out(g, a);
	else
		register_become(g, a, REGISTER_DELAYED,
				later(g->advance.time_ms, delay_ms));
}

/* The full length of the period that is running for the act. */
static uint64_t period_of(const struct governance *g,
			  const struct register_act *a)
{
	if (a->state == REGISTER_DELAYED)
		return delay_of(g, a);
	return governance_param_global(&g->params,
				       a->state == REGISTER_OPEN
					       ? PARAM_REGISTER_EXPIRY_MS
					       : PARAM_REGISTER_APPEAL_MS);
}

bool register_extend(struct governance *g, struct register_act *a)
{
	const struct halt *h = &g->halt;
	const uint64_t appeal_ms =
		a->state == REGISTER_DONE ? governance_appeal_end_ms(g, a) : 0;

	if (register_act_is_pending(a))
		a->due_ms = later(a->due_ms, halt_restart_ms(h, a->due_ms,
							     period_of(g, a)));
	else if (appeal_ms > h->since_ms)
		a->appeal_until_ms =
			later(appeal_ms,
			      halt_restart_ms(h, appeal_ms, period_of(g, a)));
	else
		return false;
	register_arm(g, a);
	pending_register(g, a->number);
	return true;
}

/* The replacement can no longer be appealed. */
static void release_seat(struct governance *g, struct register_act *a)
{
	a->holds_seat = false;
	register_arm(g, a);
	pending_register(g, a->number);
	registrars_follow_keys(g);
}

/* SPEC members 3.2. The registrars and guardians may have changed since the act
 * was approved. */
bool register_do_next_due(struct governance *g)
{
	struct register_act *a;
	struct deadline due;

	if (!deadlines_first(&g->roll.deadlines, &due) ||
	    due.time_ms > g->advance.time_ms)
		return false;
	a = register_act_of(g, due.number);
	if (a->holds_seat)
		release_seat(g, a);
	else if (a->state == REGISTER_DELAYED && register_is_approved(g, a))
		carry_out(g, a);
	else
		register_become(g, a, REGISTER_EXPIRED, g->advance.time_ms);
	return true;
}

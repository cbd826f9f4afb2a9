/* The table of offices: definitions, transactions and loading. SPEC offices 1.
 */
#include "governance/offices/offices.h"

#include <string.h>

const struct office *governance_office(const struct governance *g,
				       uint32_t slot)
{
	assert(slot < OFFICES_MAX);
	return &g->offices[slot];
}

/* Also finds an abolished office. The name "" gives the first free slot. */
static struct office *slot_of(const struct governance *g, const char *name)
{
	for (uint32_t i = 0; i < OFFICES_MAX; i++)
		if (strcmp(g->offices[i].rules.name, name) == 0)
			return &g->offices[i];
	return NULL;
}

struct office *office_find(const struct governance *g, const char *name)
{
	struct office *o = slot_of(g, name);

	return o && (o->rules.seats > 0 || office_kind_of(name) != OFFICE_NAMED)
		       ? o
		       : NULL;
}

struct office *office_of_election(const struct governance *g,
				  const struct election_definition *d)
{
	return d->office == OFFICE_NONE
		       ? NULL
		       : office_find(g, election_office_title(d));
}

void office_touch(struct governance *g, const struct office *o)
{
	g->offices_pending |= 1U << (o - g->offices);
}

void office_report(struct governance *g, const struct office *o,
		   enum office_change change, uint32_t account)
{
	const bool is_of_election =
		change == OFFICE_NOMINATED || change == OFFICE_ENDORSED ||
		change == OFFICE_UNENDORSED || change == OFFICE_ELECTED ||
		change == OFFICE_SHORTLISTING;
	const struct governance_event event = {
		.kind = EVENT_OFFICE,
		.proposal = is_of_election ? o->election : 0,
		.account = account,
		.from = change,
		.amount = (uint64_t)(o - g->offices),
	};

	office_touch(g, o);
	event_add(g, &event);
}

void office_supersede(struct governance *g, struct office *o)
{
	handover_release(g, o);
	office_fini(o);
	o->changed_ms = g->advance.time_ms;
	o->election = 0;
	o->is_routine = false;
	o->reserved_ms = 0;
	office_touch(g, o);
}

enum err office_check_action(const struct governance *g,
			     const struct action_list *actions,
			     const struct office_rules *rules,
			     struct err_text *text)
{
	uint32_t needed = 0;

	if (rules->seats == 0 && !office_find(g, rules->name))
		return err_set(text, ERR_UNKNOWN_OFFICE,
			       "no office is named \"%s\"", rules->name);
	if (slot_of(g, rules->name))
		return ERR_OK;
	for (uint32_t i = 0; i < OFFICES_MAX; i++) {
		const char *name = g->offices[i].rules.name;

		needed += *name != '\0';
		if (*name && office_names_match(name, rules->name))
			return err_set(text, ERR_ACTION_NOT_ALLOWED,
				       "the office \"%s\" was defined before; "
				       "use that spelling",
				       name);
	}
	for (uint32_t i = 0; i < actions->count; i++)
		needed += actions->list[i].kind == ACTION_OFFICE &&
			  !slot_of(g, actions->list[i].office.name);
	if (needed > OFFICES_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "the limit is %u office names; reuse the name "
			       "of an abolished office",
			       OFFICES_MAX - OFFICES_BUILT_IN);
	return ERR_OK;
}

static struct office *define(struct governance *g,
			     const struct office_rules *rules)
{
	struct office *o = slot_of(g, rules->name);

	if (!o)
		o = slot_of(g, "");
	assert(o);

	const bool keeps_election = scope_survives(g, o, rules);

	if (office_kind_of(rules->name) == OFFICE_NAMED)
		seats_reduce(g, o, rules->seats);
	o->rules = *rules;
	if (rules->term_ms == 0) {
		o->ends_ms = 0;
		for (uint32_t i = 0; i < OFFICE_SEATS_MAX; i++)
			o->seats[i].ends_ms = 0;
	}
	if (!keeps_election)
		office_supersede(g, o);
	return o;
}

void governance_found_office(struct governance *g,
			     const struct office_rules *rules)
{
	define(g, rules);
}

static void begin_term(struct governance *g, struct office *o)
{
	o->size = office_keys(o, &g->settings).count;
	o->ends_ms = o->rules.term_ms > 0
			     ? later(g->advance.time_ms, o->rules.term_ms)
			     : 0;
	office_supersede(g, o);
}

void offices_commit(struct governance *g, const struct action_list *actions)
{
	if (!rule_applies(g, PROTOCOL_OFFICES))
		return;
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind == ACTION_OFFICE)
			office_report(g, define(g, &a->office),
				      a->office.seats > 0 ? OFFICE_DEFINED
							  : OFFICE_ABOLISHED,
				      NO_ACCOUNT);
		else if (a->kind == ACTION_DISMISS)
			dismissal_apply(g, &a->dismiss);
		else if (a->kind == ACTION_COUNCIL ||
			 a->kind == ACTION_REGISTRARS)
			begin_term(g,
				   &g->offices[a->kind == ACTION_REGISTRARS]);
	}
}

enum err office_tx_check(const struct governance *g,
			 const struct governance_context *ctx,
			 const struct payload_office *p, struct err_text *text)
{
	const enum err err = office_check_form(p, text);
	const struct office *o = office_find(g, p->name);

	if (err)
		return err;
	if (!o && p->step != OFFICE_DEFINE)
		return err_set(text, ERR_UNKNOWN_OFFICE, "\"%s\"", p->name);
	if (roles_are_suspended(
		    g, ctx->account,
		    p->step == OFFICE_ENDORSE ||
			    (p->step == OFFICE_STAND &&
			     office_kind_of(p->name) == OFFICE_NAMED)))
		return err_set(
			text, ERR_UNAUTHORISED,
			"the account's key was recovered without its "
			"guardians; wait until that can no longer be appealed");
	if (p->step == OFFICE_DEFINE)
		return founder_check_define(g, ctx->account, &p->rules, text);
	if (p->step == OFFICE_STAND || p->step == OFFICE_ENDORSE)
		return nomination_check(g, o, ctx->account, p, text);
	if (seat_find(g, o, ctx->account) == NO_SEAT &&
	    !(p->step == OFFICE_APPOINT &&
	      founder_may_appoint(g, o, ctx->account)))
		return err_set(text, ERR_UNAUTHORISED,
			       "the account has no seat in the office \"%s\"",
			       p->name);
	return p->step == OFFICE_APPOINT ? appointment_check(g, o, ctx->account,
							     &p->account, text)
					 : ERR_OK;
}

void office_tx_apply(struct governance *g, const struct governance_context *ctx,
		     const struct payload_office *p)
{
	struct office *o = office_find(g, p->name);

	if (p->step == OFFICE_DEFINE)
		office_report(g, define(g, &p->rules), OFFICE_DEFINED,
			      NO_ACCOUNT);
	else if (p->step == OFFICE_RESIGN)
		seat_vacate(g, o, seat_find(g, o, ctx->account),
			    OFFICE_RESIGNED);
	else if (p->step == OFFICE_APPOINT)
		appointment_apply(g, o, ctx->account, &p->account);
	else
		nomination_apply(g, o, ctx->account, p);
}

static bool has_known_accounts(const struct governance *g,
			       const struct office *o)
{
	const uint32_t count = g->accounts.count;

	for (uint32_t i = 0; i < OFFICE_SEATS_MAX; i++) {
		const struct office_seat *s = &o->seats[i];

		if ((s->holder != NO_ACCOUNT && s->holder >= count) ||
		    (s->choice != NO_ACCOUNT && s->choice >= count))
			return false;
	}
	for (uint32_t i = 0; i < o->dismissal_count; i++)
		if (o->dismissals[i].account >= count)
			return false;
	for (uint32_t i = 0; i < o->endorsement_count; i++)
		if (o->endorsements[i].candidate >= count ||
		    o->endorsements[i].endorser >= count)
			return false;
	return true;
}

bool office_load(struct governance *g, uint32_t slot, struct bytes value)
{
	if (slot >= OFFICES_MAX ||
	    !office_record_read(&g->offices[slot], slot, value))
		return false;

	const struct office *o = &g->offices[slot];
	const struct entry *e = entry_of(g, o->election);

	return has_known_accounts(g, o) &&
	       (o->election == 0 ||
		(e && e->p.election.office == office_kind_of(o->rules.name)));
}

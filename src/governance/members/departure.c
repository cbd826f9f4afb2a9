#include "governance/members/departure.h"

#include "base/span.h"
#include "governance/authority/protection.h"
#include "governance/delegation/delegate.h"

#include <string.h>

const char *departure_cause(const char *ground)
{
	if (strncmp(ground, "Death:", strlen("Death:")) == 0)
		return "death";
	if (strncmp(ground, "Resignation:", strlen("Resignation:")) == 0)
		return "resignation";
	return NULL;
}

static const struct register_act *last_report(const struct governance *g,
					      uint32_t account)
{
	return register_act_of(g,
			       governance_profile(g, account)->last_departure);
}

bool departure_is_reported(const struct governance *g, uint32_t account)
{
	const struct register_act *a = last_report(g, account);

	return a && (a->state == REGISTER_DELAYED || a->state == REGISTER_DONE);
}

/* The ground decides, so that no exclusion can look like a death and yet deny
 * the member the objection. */
void departure_classify(const struct governance *g, struct register_act *a)
{
	a->is_departure = a->kind == REGISTER_EXCLUDE &&
			  rule_applies(g, PROTOCOL_DEPARTURES) &&
			  protection_applies(g) && departure_cause(a->ground);
}

static bool is_executed(const struct governance *g, uint32_t number)
{
	const struct proposal *p = governance_proposal(g, number);

	return p && p->state == STATE_EXECUTED;
}

/* A general appeal also overturns true reports. It bars a repetition only if
 * that would suspend a proxy whom the appeal has restored. */
static bool overturn_bars(const struct governance *g,
			  const struct register_act *a)
{
	struct governance_delegation list[LIMIT_DELEGATIONS];

	return is_executed(g, a->appeal) || is_executed(g, a->own_appeal) ||
	       governance_delegations(g, list, a->member) > 0;
}

/* A retraction counts, because registrars could otherwise suspend a proxy for
 * the opening of each vote, and retract before the member can object. */
static bool was_stopped(const struct governance *g,
			const struct register_act *a)
{
	return a->state == REGISTER_OBJECTED ||
	       (a->state == REGISTER_OVERTURNED && overturn_bars(g, a)) ||
	       (a->state == REGISTER_RETRACTED && register_is_approved(g, a));
}

enum err departure_check(const struct governance *g,
			 const struct register_act *a, struct err_text *text)
{
	const struct register_act *last = last_report(g, a->member);
	const uint64_t bar_ms =
		governance_param_global(&g->params, PARAM_REGISTER_APPEAL_MS);
	char span[SPAN_BYTES];

	if (!last || !was_stopped(g, last) ||
	    g->advance.time_ms >= later(last->due_ms, bar_ms))
		return ERR_OK;
	err_set(text, ERR_UNAUTHORISED,
		"act %u reported this member's death or resignation, "
		"and was stopped less than %s ago; wait, or propose an "
		"ordinary exclusion",
		last->number, span_text(span, bar_ms));
	return err_advise(
		text, ERR_UNAUTHORISED,
		"an exclusion is ordinary if its --reason begins with "
		"neither \"Death:\" nor \"Resignation:\"");
}

void departure_note_state(struct governance *g, const struct register_act *a)
{
	if (a->state == REGISTER_DELAYED)
		delegations_suspend(g, a->member);
	else if (a->state != REGISTER_DONE)
		delegations_resume(g, a->member);
}

/* The readable course of a sequence. Accounts appear as @INDEX. */
#include "tests/generator/authority/world.h"

#include "governance/members/general_appeal.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

static double day_of(uint64_t time_ms)
{
	return (double)(time_ms - WORLD_START_MS) / (double)MS_DAY;
}

void trace(const struct world *w, const char *format, ...)
{
	va_list arguments;

	if (!w->sequence->is_traced)
		return;
	printf("day %8.4f  ", day_of(w->now_ms));
	va_start(arguments, format);
	vprintf(format, arguments);
	va_end(arguments);
	putchar('\n');
	fflush(stdout);
}

void violate(struct world *w, const char *format, ...)
{
	struct sequence *s = w->sequence;
	va_list arguments;

	if (world_has_failed(w))
		return;
	va_start(arguments, format);
	vsnprintf(s->violation, sizeof(s->violation), format, arguments);
	va_end(arguments);
	trace(w, "VIOLATION: %s", s->violation);
}

/* Ballots appear in the tally, and the other omitted kinds as events. */
void trace_payload(const struct world *w, uint32_t account,
		   const struct payload *p)
{
	if (p->kind == PAYLOAD_VETO)
		trace(w, "@%u vetoes #%u", account, p->veto.proposal);
	else if (p->kind != PAYLOAD_VOTE && p->kind != PAYLOAD_SUBMIT &&
		 p->kind != PAYLOAD_REGISTER_ACT && p->kind != PAYLOAD_OFFICE &&
		 p->kind != PAYLOAD_MEETING &&
		 !payload_kind_is_automatic(p->kind))
		trace(w, "@%u sends %s", account, payload_kind_name(p->kind));
}

static void trace_action(const struct world *w, uint32_t number,
			 const struct action *a)
{
	struct election_definition d;

	if (a->kind == ACTION_PARAMETER)
		trace(w, "#%u   %.*s=%" PRIu64, number,
		      (int)a->parameter.key.size, a->parameter.key.data,
		      a->parameter.value);
	else if (a->kind == ACTION_APPEAL && a->appeal.act == APPEAL_GENERAL)
		trace(w, "#%u   general appeal", number);
	else if (a->kind == ACTION_APPEAL)
		trace(w, "#%u   appeal against act %u", number, a->appeal.act);
	else if (a->kind == ACTION_APPEAL_RESULT)
		trace(w, "#%u   appeal against the result of #%u", number,
		      a->appeal_result.proposal);
	else if (world_election(w, number, &d))
		trace(w, "#%u   election of %s: %u seats by %s", number,
		      d.office ? election_office_title(&d) : "options", d.seats,
		      count_method_name(d.method));
	else
		trace(w, "#%u   %s", number, action_kind_name(a->kind));
}

static void trace_state(const struct world *w, const struct proposal *p,
			const struct governance_event *e)
{
	struct action storage[ACTIONS_MAX];
	const struct action_list actions = world_actions(w, p->number, storage);
	const struct power_sum *cast = p->tally.choice;

	if (e->state == STATE_SUBMITTED) {
		trace(w, "#%u submitted by @%u: %s, %s, days %.4f to %.4f",
		      p->number, p->proposer, proposal_type_name(p->type),
		      privacy_name(p->privacy), day_of(p->voting_start_ms),
		      day_of(p->voting_end_ms));
		for (uint32_t i = 0; i < actions.count; i++)
			trace_action(w, p->number, &actions.list[i]);
		return;
	}
	if (e->state == STATE_PASSED || e->state == STATE_REJECTED ||
	    (e->state == STATE_QUEUED && e->from != STATE_PASSED))
		trace(w, "#%u tally: %u for, %u against, %u abstaining of %u",
		      p->number, cast[0].voters, cast[1].voters, cast[2].voters,
		      p->total.voters);
	trace(w, "#%u %s %s", p->number, proposal_state_name(e->state),
	      proposal_reason_text(p->reason));
}

static void trace_act(const struct world *w, const struct register_act *a,
		      uint32_t state)
{
	const bool is_personal = a->member != NO_ACCOUNT;

	trace(w, "act %u by @%u: %s %s%u, %s", a->number, a->author,
	      register_kind_name(a->kind), is_personal ? "@" : "",
	      is_personal ? a->member : a->count, register_state_name(state));
}

void trace_event(const struct world *w, const struct governance_event *e)
{
	if (e->kind == EVENT_STATE)
		trace_state(w, governance_proposal(w->g, e->proposal), e);
	else if (e->kind == EVENT_REGISTER)
		trace_act(w, governance_register_act(w->g, e->from),
			  (uint32_t)e->amount);
	else if (e->kind == EVENT_MEETING)
		trace(w, "meeting %" PRIu64 ": %s @%d #%u", e->amount,
		      meeting_event_name(e->from), (int)e->account,
		      e->proposal);
	else if (e->kind == EVENT_OFFICE)
		trace(w, "office %s: %s @%d",
		      governance_office(w->g, (uint32_t)e->amount)->rules.name,
		      office_change_name(e->from), (int)e->account);
}

/* Forecast of a vote's base and of the members who cannot vote in it, from the
 * present register. SPEC authority 2.5. */
#include "governance/authority/eligibility.h"

#include "governance/authority/protection.h"
#include "governance/authority/roll.h"
#include "governance/meetings/meetings.h"

void eligibility_plan(const struct governance *g, struct proposal *out,
		      const struct action_list *actions, uint64_t opens_ms)
{
	const uint64_t now_ms = g->advance.time_ms;

	*out = (struct proposal){
		.type = TYPE_STANDARD,
		.state = STATE_SUBMITTED,
		.submitted_ms = now_ms,
		.voting_start_ms = opens_ms > now_ms ? opens_ms : now_ms,
	};
	rules_from_params(&out->rules, &g->params, out->type);
	protection_classify_actions(g, actions, out);
	out->electorate_ms = electorate_time_of(g, actions, now_ms);
	roll_set_cutoff(g, out, out->electorate_ms > 0);
}

static void note_refusal(struct vote_forecast *f, const struct governance *g,
			 const struct proposal *p, uint32_t account)
{
	const enum voter_verdict verdict =
		eligibility_of(g, p, account, KEY_CURRENT).verdict;

	if (verdict == VOTER_KEY_TOO_NEW)
		f->new_keys++;
	else if (verdict == VOTER_MUST_ACCEPT)
		f->without_access += f->kind != VOTE_ROLL;
	else if (verdict == VOTER_ADMITTED ||
		 !eligibility_is_listed(g, account))
		return;
	else if (verdict == VOTER_ON_PROBATION)
		f->on_probation++;
	else
		f->without_access += member_is_invitation(g, account);
}

static struct vote_forecast count(const struct governance *g,
				  const struct proposal *p)
{
	const struct snapshot at = eligibility_snapshot(g, p);
	struct vote_forecast f = {.kind = eligibility_kind(p)};

	for (uint32_t i = 0; i < g->accounts.count; i++) {
		struct power power;
		const enum base_place place =
			eligibility_place(g, &at, i, &power);

		f.total += place != NOT_IN_TOTAL;
		f.base += place == IN_BASE;
		note_refusal(&f, g, p, i);
	}
	return f;
}

struct vote_forecast
eligibility_forecast_actions(const struct governance *g,
			     const struct action_list *actions,
			     uint64_t opens_ms)
{
	struct proposal planned;

	eligibility_plan(g, &planned, actions, opens_ms);
	return count(g, &planned);
}

struct vote_forecast eligibility_forecast(const struct governance *g,
					  const struct proposal *p)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	if (p->state != STATE_DRAFT)
		return count(g, p);
	contents_actions(entry_of(g, p->number), &actions, storage);
	return eligibility_forecast_actions(g, &actions, p->starts_ms);
}

#include "cli/governance/calls.h"

#include "base/clock.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/sign.h"
#include "governance/authority/protection.h"
#include "governance/authority/short_vote.h"
#include "governance/elections/definition.h"

#include <stdio.h>
#include <string.h>

void calls_show_attendance(const json_t *tally)
{
	const json_t *attendance = json_object_get(tally, "attendance");
	const uint64_t more_ms = json_get_number(tally, "continuation_ms");
	const char *state = json_get_text(tally, "state");

	if (json_get_number(tally, "continued_from_ms") > 0)
		printf("short    too few members had voted by %s, so voting "
		       "was extended by %s under the usual quorum\n",
		       show_time(json_get_number(tally, "continued_from_ms")),
		       show_duration(more_ms));
	if (!json_is_object(attendance))
		return;
	printf("short    attendance %s, needs %s own ballots to end on time "
	       "%s\n",
	       show_count(json_get_number(attendance, "reached")),
	       show_count(json_get_number(attendance, "required")),
	       show_mark(json_get_flag(attendance, "met")));
	if (!json_get_flag(attendance, "met") &&
	    (strcmp(state, "submitted") == 0 || strcmp(state, "voting") == 0))
		printf("         otherwise voting continues for %s under the "
		       "usual quorum\n",
		       show_duration(more_ms));
}

void calls_show_repetition(const json_t *tally)
{
	const uint64_t halvings = json_get_number(tally, "quorum_halvings");
	const uint64_t until_ms = json_get_number(tally, "repeat_until_ms");

	if (halvings > 0)
		printf("call     the quorum was halved %s, after as many "
		       "attempts that missed it\n",
		       show_some(halvings, "time"));
	if (until_ms > clock_wall_ms())
		printf("repeat   for a second call with half the quorum, %s "
		       "before %s\n",
		       json_object_get(tally, "election")
			       ? "run `bcai-gov office elect` again, which "
				 "keeps the candidates,"
			       : "submit the same actions again",
		       show_time(until_ms));
}

static uint64_t period_of(const json_t *params, uint32_t type, const char *rule)
{
	char name[PARAM_NAME_BYTES];

	(void)snprintf(name, sizeof(name), "%s.%s", proposal_type_name(type),
		       rule);
	return rules_listed_param(params, name);
}

/* Without a chosen start, only the ledger knows when nominations end. */
static bool may_be_short(const json_t *params, const struct payload_submit *s)
{
	struct election_definition d;
	const uint64_t start_ms =
		s->starts_ms ? s->starts_ms
			     : clock_wall_ms() +
				       period_of(params, s->type, "delay_ms");

	return (!s->starts_ms && election_of_actions(&d, &s->actions) &&
		d.office != OFFICE_NONE) ||
	       period_is_short(clock_span_ms(start_ms, s->ends_ms),
			       period_of(params, s->type, "voting_ms"));
}

void calls_note_short_vote(struct cli *cli, const struct payload_submit *s)
{
	if (s->ends_ms == 0 || s->type == TYPE_EMERGENCY ||
	    cli_signs_offline(cli))
		return;

	json_t *params = rules_lookup(cli, "params.list", NULL);
	const uint64_t default_ms = period_of(params, s->type, "voting_ms");

	if (rules_listed_param(params, "members.protection") &&
	    may_be_short(params, s))
		cli_note(cli,
			 "note: a vote of less than %s ends on time only if %s "
			 "cast their own ballots; otherwise it "
			 "continues for %s",
			 show_duration(default_ms < SHORT_VOTE_MS
					       ? default_ms
					       : SHORT_VOTE_MS),
			 protection_concerns_authority(&s->actions)
				 ? "two thirds of the members, plus one for "
				   "each vote by proxy,"
				 : "more than half of the members",
			 show_duration(default_ms));
	json_decref(params);
}

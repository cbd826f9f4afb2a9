#include "cli/governance/calls.h"

#include "base/network_time.h"
#include "cli/core/render.h"
#include "cli/signing/obstacle.h"
#include "cli/signing/sign.h"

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
	if (until_ms > network_time_ms())
		printf("repeat   for a second call with half the quorum, %s "
		       "before %s\n",
		       json_object_get(tally, "election")
			       ? "run `bcai-gov office elect` again, which "
				 "keeps the candidates,"
			       : "submit the same actions again",
		       show_time(until_ms));
}

void calls_note_short_vote(struct cli *cli, const struct payload_submit *s)
{
	json_auto_t *f = s->ends_ms == 0 || cli_signs_offline(cli)
				 ? NULL
				 : obstacle_forecast(cli, s);

	if (json_get_number(f, "continuation_ms") > 0)
		cli_note(cli,
			 "note: this short vote ends on time only if %s of %s "
			 "cast their own ballots; otherwise it continues for "
			 "%s; ballots of new members can raise that number",
			 show_count(json_get_number(f, "attendance_required")),
			 show_some(json_get_number(f, "base"), "member"),
			 show_duration(json_get_number(f, "continuation_ms")));
}

#include "cli/signing/early_end_notes.h"

#include "cli/core/network_rules.h"

#include <inttypes.h>
#include <stdio.h>

void early_end_note_ballot(struct cli *cli, const json_t *standing,
			   const struct ballot *ballot)
{
	if (!json_get_flag(standing, "may_end_early") ||
	    !json_get_flag(standing, "may_vote") ||
	    !choice_name(ballot->choice))
		return;

	const uint32_t state = cli_named(
		json_get_text(json_object_get(standing, "deciding_choices"),
			      choice_name(ballot->choice)),
		proposal_state_name);

	if (state == STATE_PASSED || state == STATE_REJECTED)
		cli_note(cli,
			 "the node reports that this ballot decides proposal "
			 "#%" PRIu32 ": it %s, voting ends immediately, and no "
			 "ballot can be changed afterwards",
			 ballot->proposal,
			 state == STATE_PASSED ? "passes" : "is rejected");
	else
		cli_note(cli,
			 "voting on proposal #%" PRIu32 " ends as soon as its "
			 "outcome is certain; you can change this ballot only "
			 "until then",
			 ballot->proposal);
}

static bool may_end_early(struct cli *cli, const struct payload *p,
			  const json_t *preview)
{
	if (!json_get_flag(preview, "may_end_early"))
		return false;
	if (p->kind == PAYLOAD_SUBMIT)
		return p->submit.ends_ms == 0 &&
		       p->submit.privacy == PRIVACY_PUBLIC;
	if (p->kind != PAYLOAD_PUBLISH)
		return false;

	json_auto_t *draft = rules_lookup(
		cli, "proposal.get",
		cli_params_number("proposal", p->publish.proposal));

	return json_get_flag(draft, "may_end_early");
}

void early_end_note_proposal(struct cli *cli, const struct payload *payload,
			     const json_t *preview)
{
	if (may_end_early(cli, payload, preview))
		fputs("the vote ends as soon as its outcome is certain, and at "
		      "the latest after its voting period\n",
		      stderr);
}

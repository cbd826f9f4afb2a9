#include "admin/proven/recount_outcome.h"

#include "governance/authority/short_vote.h"

bool outcome_was_decided(const struct proposal *p)
{
	if (p->state == STATE_CANCELLED)
		return p->reason == REASON_VETOED ||
		       p->reason == REASON_APPEALED;
	return p->state != STATE_EXPIRED ||
	       p->reason == REASON_NOT_CARRIED_OUT ||
	       p->reason == REASON_ABANDONED ||
	       p->reason == REASON_MAY_HAVE_RUN;
}

static bool can_end_undecided(const struct recounted_vote *vote)
{
	const struct proposal *p = vote->proposal;

	if (vote->decision || p->reason <= REASON_NOT_APPROVED)
		return false;
	if (p->reason == REASON_ROLL_DOUBLED && !p->conditions.is_on_authority)
		return false;
	/* Only a vote with a token has no number of eligible voters. */
	if (p->reason == REASON_READING_LOST && p->total.voters > 0)
		return false;
	if (!proposal_is_hidden(p))
		return p->reason != REASON_NOT_DECRYPTED &&
		       p->reason != REASON_NO_KEY;
	return p->tally.choice[CHOICE_HIDDEN - 1].voters ==
	       tally_voters(&p->tally);
}

/* SPEC authority 2.6. */
static bool lacks_attendance(const struct recounted_vote *vote, uint64_t base)
{
	struct proposal p = *vote->proposal;

	p.conditions.own_ballots = vote->own_ballots;
	return short_vote_needs_attendance(&p) &&
	       vote->own_ballots < short_vote_quorum(&p, base);
}

static enum err refute(const struct proposal *p, const char *finding,
		       const char *reason, struct err_text *text)
{
	return err_set(text, ERR_CHECK_FAILED,
		       "the certified outcome (%s) does not follow from the "
		       "ballots: %s%s",
		       proposal_state_name(p->state), finding, reason);
}

static enum err check_decision(const struct recounted_vote *vote,
			       struct err_text *text)
{
	const struct proposal *p = vote->proposal;
	const bool is_rejected = p->state == STATE_REJECTED;
	/* A secret vote below its quorum is rejected without decryption. */
	const struct tally tally =
		is_rejected ? tally_at_best(&p->tally) : p->tally;
	struct tally_result result;

	tally_evaluate(&result, &tally, &p->rules, &p->total.power);

	enum proposal_reason reason = proposal_reason_of(result.verdict);

	if (lacks_attendance(vote, (uint64_t)result.base))
		return refute(p, "too few members attended the short vote", "",
			      text);
	if (!reason && proposal_is_election(p)) {
		if (!vote->decision)
			return refute(p, "the marks must be counted", "", text);
		reason = vote->decision->rejection;
	}
	if (is_rejected ? vote->lacks_rules || (reason && reason == p->reason)
			: !reason)
		return ERR_OK;
	return refute(p, reason ? "they reject it with: " : "they pass it",
		      proposal_reason_text(reason), text);
}

static bool has_fitting_reason(const struct proposal *p)
{
	if (p->state == STATE_PASSED || p->state == STATE_QUEUED ||
	    p->state == STATE_EXECUTED)
		return p->reason == REASON_NONE;
	return p->state != STATE_DRAFT && p->state != STATE_SUBMITTED;
}

enum err outcome_check(const struct recounted_vote *vote, struct err_text *text)
{
	if (!has_fitting_reason(vote->proposal))
		return refute(vote->proposal,
			      "no vote ends with this state and reason", "",
			      text);
	if (outcome_was_decided(vote->proposal))
		return check_decision(vote, text);
	if (can_end_undecided(vote))
		return ERR_OK;
	return refute(vote->proposal, "the vote must have a result", "", text);
}

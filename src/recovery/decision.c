#include "recovery/decision.h"

bool recovery_is_validator(enum recovery_role role)
{
	return role != ROLE_OBSERVER && role != ROLE_WITHOUT_LOG;
}

bool recovery_is_alone(enum recovery_role role)
{
	return role == ROLE_OWN_QUORUM || role == ROLE_ONLY_VALIDATOR;
}

/* No other validator can contradict a quorum alone, so weaker signs count. */
static enum doubt evidence_alone(const struct recovery_facts *f)
{
	if (f->has_claim || (f->is_log_unknown && f->has_proven_height))
		return DOUBT_PEER_AHEAD;
	if (f->has_later_copy)
		return DOUBT_LATER_BACKUP;
	return f->is_log_unknown || f->is_log_outdated ? DOUBT_SIGN_LOG
						       : DOUBT_NONE;
}

static enum doubt find_evidence(const struct recovery_facts *f)
{
	if (f->has_later_set)
		return DOUBT_LATER_SET;
	if (!recovery_is_validator(f->role))
		return f->role == ROLE_WITHOUT_LOG ? DOUBT_NO_SIGN_LOG
						   : DOUBT_NONE;
	if (f->lacks_blocks)
		return DOUBT_LOST_BLOCKS;
	if (f->has_conflict)
		return DOUBT_CONFLICT;
	if (recovery_is_alone(f->role))
		return evidence_alone(f);
	if (f->has_later_copy)
		return DOUBT_LATER_BACKUP;
	return f->is_log_unknown ? DOUBT_SIGN_LOG : DOUBT_NONE;
}

/* Whether every node that may have later blocks is known, and has responded.
 * Observers may predate the election of other validators, so they cannot
 * replace the operator's statement if the sign log is unknown. */
static bool have_all_responded(const struct recovery_facts *f)
{
	if (f->has_disconnected_peer || f->has_silent_validator)
		return false;
	return f->is_declared_sole || f->role == ROLE_OWN_QUORUM ||
	       (f->has_configured_peer && !f->is_log_unknown);
}

static bool may_sign_alone(const struct recovery_facts *f, enum doubt evidence)
{
	if (f->is_applying)
		return false;
	if (f->is_confirmed)
		return true;
	if (f->quiet == QUIET_SHORT)
		return false;
	switch (evidence) {
	case DOUBT_NONE:
		return true;
	case DOUBT_SIGN_LOG:
		return have_all_responded(f);
	case DOUBT_PEER_AHEAD: /* An unproven claim alone expires. */
		return f->quiet == QUIET_CLAIM_EXPIRED && !f->is_log_unknown &&
		       !f->is_log_outdated;
	case DOUBT_NO_SIGN_LOG:
	case DOUBT_LATER_BACKUP:
	case DOUBT_CONFLICT:
	case DOUBT_LOST_BLOCKS:
	case DOUBT_LATER_SET:
		break;
	}
	return false;
}

bool recovery_stops_signing(const struct recovery_facts *f)
{
	return f->has_later_set || f->has_conflict || f->has_later_copy ||
	       f->is_outvoted;
}

static bool may_sign(const struct recovery_facts *f, enum doubt evidence)
{
	if (!recovery_is_validator(f->role) || recovery_stops_signing(f))
		return false;
	return recovery_is_alone(f->role) ? may_sign_alone(f, evidence)
					  : f->has_listened;
}

/* Within the tolerance, the other validators have every finalised block. */
static enum recovery_risk find_risk(const struct recovery_facts *f,
				    enum doubt evidence)
{
	return (evidence == DOUBT_SIGN_LOG || evidence == DOUBT_NO_SIGN_LOG) &&
			       !recovery_is_alone(f->role) &&
			       !f->exceeds_tolerance
		       ? RISK_DOUBLE_SIGN
		       : RISK_ROLLBACK;
}

struct recovery_decision recovery_decide(const struct recovery_facts *f)
{
	const enum doubt evidence = find_evidence(f);
	struct recovery_decision d = {.evidence = evidence,
				      .may_sign = may_sign(f, evidence),
				      .risk = RISK_NONE};

	/* An outvoted node must rejoin, so it has nothing to confirm. */
	if (evidence == DOUBT_NONE || f->is_outvoted)
		return d;
	d.risk = find_risk(f, evidence);
	d.gives_up_peers =
		recovery_is_alone(f->role) || evidence == DOUBT_SIGN_LOG;
	d.abandons_epochs = evidence == DOUBT_LATER_SET;
	/* The log has the finalization of an epoch proof, too. */
	d.replaces_log = recovery_is_validator(f->role) &&
			 (evidence == DOUBT_LOST_BLOCKS || d.abandons_epochs);
	/* Only a restart makes every module forget the abandoned blocks. */
	d.restarts = d.replaces_log || d.abandons_epochs ||
		     evidence == DOUBT_PEER_AHEAD;
	d.records_gap =
		recovery_is_validator(f->role) && d.risk == RISK_ROLLBACK;
	return d;
}

/* A view with a finalization is never skipped, so every later vote supports a
 * descendant of its block. Any other root can have a sibling in a later view.
 */
bool recovery_is_vote_abandoned(const struct later_vote *v)
{
	if (v->is_root_certified)
		return v->time_ms < v->root_time_ms ||
		       v->height <= v->root_height;
	return v->time_ms < v->gap_until_ms &&
	       v->gap_until_ms <= v->root_time_ms;
}

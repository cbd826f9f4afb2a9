#include "recovery/state.h"

static enum recovery_quiet quiet_of(uint32_t still_s)
{
	if (still_s >= RECOVERY_CLAIM_S)
		return QUIET_CLAIM_EXPIRED;
	return still_s >= RECOVERY_LISTEN_S ? QUIET_LISTENED : QUIET_SHORT;
}

struct recovery_decision recovery_assess(const struct recovery_state *s,
					 const struct recovery_observation *v)
{
	struct recovery_facts f = v->facts;

	f.lacks_blocks = s->lacking_s >= RECOVERY_LISTEN_S;
	f.has_conflict = s->saved.conflict_height > 0;
	f.is_log_outdated = s->saved.is_outdated;
	f.has_claim = s->saved.peer_height > v->final_height;
	f.exceeds_tolerance = recovery_exceeds_tolerance(s, v->voters);
	f.is_outvoted = s->is_outvoted;
	f.is_confirmed = s->saved.is_confirmed;
	f.is_declared_sole = s->was_sole;
	f.has_listened = s->up_s >= RECOVERY_LISTEN_S;
	f.is_applying = s->height < v->final_height;
	f.quiet = quiet_of(s->still_s);
	return recovery_decide(&f);
}

bool recovery_is_paused(const struct recovery_state *s,
			const struct recovery_facts *observed)
{
	struct recovery_facts f = *observed;

	f.has_conflict = s->saved.conflict_height > 0;
	f.is_outvoted = s->is_outvoted;
	return s->is_held || s->restarts || f.awaits_backups ||
	       recovery_stops_signing(&f);
}

bool recovery_refutes_log(const struct recovery_state *s, bool has_later_set)
{
	return has_later_set || s->saved.conflict_height > 0 ||
	       s->saved.is_outdated;
}

const struct abandoned_peer *
recovery_find_abandoned(const struct recovery_state *s,
			const struct public_key *peer)
{
	for (uint32_t i = 0; i < s->abandoned.count; i++) {
		if (public_key_equal(&s->abandoned.list[i].key, peer))
			return &s->abandoned.list[i];
	}
	return NULL;
}

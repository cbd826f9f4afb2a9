/* Planted faults inside consensus, whose private header conflicts with the
 * headers of planted.c. */
#include "consensus/state.h"
#include "tests/nodesim/planted.h"
#include "tests/nodesim/sim.h"

/* A stale sign log needs only as many responses as an intact log. */
WRAP(recall_run);
void wrap_recall_run(struct consensus *c)
{
	c->recall.is_confirmed |= planted == PLANTED_STALE_LOG_NEEDS_NO_QUORUM;
	real_recall_run(c);
}

static bool hides_nullify;

WRAP(recall_answer);
enum err wrap_recall_answer(struct consensus *c,
			    const struct consensus_event *ev)
{
	hides_nullify = planted == PLANTED_RECALL_OMITS_NULLIFY;

	const enum err e = real_recall_answer(c, ev);

	hides_nullify = false;
	return e;
}

WRAP(slot_vote);
bool wrap_slot_vote(const struct slot *s, uint32_t voter, enum vote_kind kind,
		    struct statement *out, struct signature *signature)
{
	return !(hides_nullify && kind == VOTE_NULLIFY) &&
	       real_slot_vote(s, voter, kind, out, signature);
}

/* Short votes, which end on time only if enough members attend. Otherwise a
 * proposer could choose an hour at which the others are away.
 * SPEC authority 2.6.
 *
 * Attendance counts the ballots that members signed themselves, with any
 * choice. It decides when voting ends, while the usual thresholds decide the
 * result. A vote with too few such ballots continues once, for
 * `continuation_ms`, and keeps its ballots. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_SHORT_VOTE_H
#define BCAI_GOVERNANCE_AUTHORITY_SHORT_VOTE_H

#include "governance/proposals/proposal.h"

#define SHORT_VOTE_MS (3 * MS_DAY)

struct entry;
struct governance;

static inline bool period_is_short(uint64_t voting_ms, uint64_t default_ms)
{
	return voting_ms < SHORT_VOTE_MS && voting_ms < default_ms;
}

/* Whether the vote is short, and has not been continued. */
bool short_vote_needs_attendance(const struct proposal *p);
/* The own ballots that it then needs from a base of that many members. */
uint64_t short_vote_quorum(const struct proposal *p, uint64_t base);
/* Whether the vote has that many own ballots. */
bool short_vote_is_attended(const struct governance *g,
			    const struct proposal *p);
/* Whether it ended on time, and less than a third of its base may have carried
 * it. SPEC authority 2.11. */
bool short_vote_may_be_minority(const struct governance *g,
				const struct proposal *p);
/* Keep the wait for the opening block from making a vote short. */
void short_vote_open(struct proposal *p, const struct proposal *planned);
/* Note a ballot that `signer` casts for `voter`, before it is stored and after
 * recent_ballots_note. */
void short_vote_note_ballot(const struct governance *g, struct entry *e,
			    uint32_t voter, uint32_t signer);
/* Call at the end of voting. Returns true if voting continues. */
bool short_vote_continue(struct governance *g, struct entry *e);

#endif

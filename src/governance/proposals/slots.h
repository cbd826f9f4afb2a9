/* Limits on the number of open proposals in the network.
 *
 * Ordinary proposals are refused at the limit. From version 9 on,
 * constitutional proposals and appeals have reserved voting slots, and wait in
 * a queue while all of those are taken, so that no group of accounts can keep
 * them from a vote. Under member protection, elections of offices and the
 * general appeal never wait, and other undated proposals overflow into the
 * constitutional queue. SPEC governance 7, authority 2.7. */
#ifndef BCAI_GOVERNANCE_PROPOSALS_SLOTS_H
#define BCAI_GOVERNANCE_PROPOSALS_SLOTS_H

#include "governance/meetings/state.h"
#include "governance/offices/rules.h"
#include "governance/proposals/deadlines.h"
#include "governance/proposals/proposal.h"

struct action_list;
struct entry;
struct governance;

enum slot_kind { SLOT_CONSTITUTIONAL, SLOT_APPEAL, SLOT_OWN, SLOT_ORDINARY };

/* The most votes that are open at once, including those in their own slots.
 * Appeals against results are extra, but occur only where heads count, and an
 * account there has far fewer versions. */
#define SLOTS_MAX (LIMIT_VOTES_OPEN + OFFICES_MAX + MEETING_SLOTS + 1U)

struct reserved_slots {
	struct deadlines queue; /* submitted proposals, by planned start */
	uint32_t voting;
};

/* The kind of slot that a proposal would get if it were submitted now. */
enum slot_kind slots_choose(const struct governance *g,
			    const struct proposal *p,
			    const struct action_list *actions);
/* Record that choice in a proposal that is being submitted. */
void slots_assign(const struct governance *g, struct entry *e);

/* Check that the network can take one more proposal of this kind from the
 * account. Fails with ERR_TOO_MANY_OPEN. */
enum err slots_check(const struct governance *g, uint32_t account,
		     enum slot_kind kind, bool guaranteed,
		     struct err_text *text) MUST_USE;

/* Count a proposal according to its state, and set its deadline; undo that. */
void slots_enlist(struct governance *g, const struct proposal *p);
void slots_delist(struct governance *g, const struct proposal *p);

/* The earliest deadline of any proposal, except those that wait for a slot.
 * Returns false if there is none. */
bool slots_next_deadline(const struct governance *g, struct deadline *out);

/* Whether the proposal is submitted and no slot is free for it. */
bool slots_keep_waiting(const struct governance *g, const struct proposal *p);

#endif

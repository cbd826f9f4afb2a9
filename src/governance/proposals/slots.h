/* Limits on the number of open proposals in the network.
 *
 * Ordinary proposals are refused at the limit. From version 9 on,
 * constitutional proposals and appeals have reserved voting slots, and wait in
 * a queue while all of those are taken, so that no group of accounts can keep
 * them from a vote. SPEC governance 7. */
#ifndef BCAI_GOVERNANCE_PROPOSALS_SLOTS_H
#define BCAI_GOVERNANCE_PROPOSALS_SLOTS_H

#include "governance/proposals/deadlines.h"
#include "governance/proposals/proposal.h"

struct governance;

enum slot_kind { SLOT_CONSTITUTIONAL, SLOT_APPEAL, SLOT_ORDINARY };

struct reserved_slots {
	struct deadlines queue; /* submitted proposals, by planned start */
	uint32_t voting;
};

enum slot_kind slot_kind_of(const struct proposal *p);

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

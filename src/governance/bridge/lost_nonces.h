/* Gateway nonces that the network may have used in blocks that a restore has
 * lost. SPEC authority 4.1. */
#ifndef BCAI_GOVERNANCE_BRIDGE_LOST_NONCES_H
#define BCAI_GOVERNANCE_BRIDGE_LOST_NONCES_H

#include "governance/bridge/mainchain.h"

/* Whether there is a gap, and the chain batch was created after it. */
bool batch_follows_gap(const struct governance *g, const struct chain_batch *b);
/* Whether the gateway has another chain batch under this nonce. */
bool batch_has_taken_nonce(const struct chain_batch *b);
/* Whether there is a gap, and no execution shows that the gateway's lost nonces
 * end before this nonce. */
bool nonce_may_be_lost(const struct governance *g, uint64_t chain,
		       uint64_t nonce);
/* Whether the chain batch has a proposal that was submitted before the gap. */
bool batch_proposal_precedes_gap(const struct governance *g,
				 const struct chain_batch *b);
/* Whether the chain batch belongs to a proposal that is in doubt. */
bool batch_is_in_doubt(const struct governance *g, const struct chain_batch *b);
/* Whether the gateway may have another chain batch under its nonce: it is
 * unsettled, and no quorum has reported it as delayed. */
bool batch_nonce_is_open(const struct governance *g,
			 const struct chain_batch *b);
/* The main chain's first chain batch with an open nonce, if that nonce may be
 * lost; otherwise NULL. Withdrawals wait for it. */
const struct chain_batch *lost_nonce_first_open(const struct governance *g);

/* ---- Internal to governance ---- */

/* Whether an outcome on the main chain may still show that waiting withdrawals
 * were paid. */
bool lost_nonce_is_unsettled(const struct governance *g);
/* Whether an open withdrawal may have been paid under a nonce that the state
 * does not know. */
bool withdrawal_may_be_paid(const struct governance *g,
			    const struct chain_withdrawal *x);
/* Whether the network itself may have released stake under the nonce of this
 * settled chain batch, in lost blocks. */
bool release_may_be_lost(const struct governance *g,
			 const struct chain_batch *b);

#endif

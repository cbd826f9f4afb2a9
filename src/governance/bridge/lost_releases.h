/* Settlement of the stake that the vault released in blocks that a restore has
 * lost. Internal to governance. SPEC authority 4.1. */
#ifndef BCAI_GOVERNANCE_BRIDGE_LOST_RELEASES_H
#define BCAI_GOVERNANCE_BRIDGE_LOST_RELEASES_H

#include "governance/bridge/mainchain.h"

/* Whether a gap of this length can contain a withdrawal and its payment. */
bool gap_may_hide_withdrawals(const struct governance *g, uint64_t length_ms);
/* Record the releases under a lost nonce as paid withdrawals. Returns the
 * amount that withdrawals and the owners' stake have covered. */
uint64_t lost_releases_settle(struct governance *g, const struct chain_batch *b,
			      struct bytes list);
/* Refuse a transfer while the stake may still be debited for a lost release. */
enum err lost_releases_check_transfer(const struct governance *g,
				      uint64_t time_ms, struct err_text *text);
/* Whether an anchor is due, so that an idle network resumes its transfers. */
bool lost_releases_need_anchor(const struct governance *g,
			       uint64_t last_anchor_ms);

/* Defined in chain_stake.c. The first creates a waiting withdrawal of stake
 * that has left the account, and returns its number. */
uint32_t withdrawal_begin(struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_withdraw *w);
void withdrawal_was_paid(struct governance *g, uint32_t number, uint64_t nonce);

#endif

/* Settlement of the stake that the vault released in blocks that a restore has
 * lost. SPEC authority 4.1. */
#ifndef BCAI_GOVERNANCE_BRIDGE_LOST_RELEASES_H
#define BCAI_GOVERNANCE_BRIDGE_LOST_RELEASES_H

#include "governance/bridge/mainchain.h"

#define RELEASE_SIGNATURE  "release(address,uint64)"
#define RELEASE_BYTES	   (EVM_ADDRESS_BYTES + 8U + PUBLIC_KEY_BYTES)
#define RELEASES_BYTES_MAX (LIMIT_ACTIONS * RELEASE_BYTES)

/* A call of the vault's `release`. */
struct stake_release {
	struct evm_address to;
	uint64_t amount;
	struct public_key owner; /* zeros if the call names no account */
};

struct stake_release release_of(const struct governance *g,
				const struct chain_withdrawal *x);
/* The call data. The owner follows the arguments, and the vault ignores it. */
void release_call_write(struct writer *w, const struct stake_release *release);
bool release_call_read(struct stake_release *out, struct bytes data);
/* Append a release to the list of a chain report. */
void releases_add(struct writer *list, const struct stake_release *release);
struct stake_release release_at(struct bytes list, size_t index);
/* Whether the list is well-formed, and its amounts add up to `total`. */
bool releases_are_valid(struct bytes list, uint64_t total);

/* ---- Internal to governance ---- */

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

/* Calls that the treasury or its Safe makes, and the validators' reports that
 * the treasury can make them. SPEC main-chain 5. */
#ifndef BCAI_GOVERNANCE_BRIDGE_TREASURY_CALLS_H
#define BCAI_GOVERNANCE_BRIDGE_TREASURY_CALLS_H

#include "governance/bridge/mainchain.h"
#include "governance/proposals/actions.h"

struct chain_entry;

/* Count a validator's report of kind SEEN_TREASURY. */
void treasury_report_apply(struct governance *g, struct chain_entry *c,
			   uint32_t seat, struct bytes report);
/* Forget the treasury of a chain that is closed. */
void treasury_forget(struct chain_entry *c);

/* Check the treasury call that is action `number` of its proposal. */
enum err treasury_call_check(const struct chain_state *c,
			     enum proposal_type type,
			     const struct action_call *call, uint32_t number,
			     struct err_text *text) MUST_USE;
/* Return true and the payment if the call is an ERC-20 transfer. */
bool treasury_call_payment(struct action_transfer *out,
			   const struct action_call *call);

/* The most bytes that the encoding adds to the call's own data. */
#define TREASURY_CALL_BYTES 196U
/* Encode the gateway's call of the treasury. Its data is appended to `w`. */
struct chain_call treasury_call_encode(struct writer *w,
				       const struct chain_contracts *ours,
				       enum proposal_type type,
				       const struct action_call *call);

#endif

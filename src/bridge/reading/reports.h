/* Reporting of finalised contract events to the ledger. */
#ifndef BCAI_BRIDGE_READING_REPORTS_H
#define BCAI_BRIDGE_READING_REPORTS_H

#include "governance/payload.h"

struct bridge_chain;
struct err_text;

void reports_look(struct bridge_chain *c);
void reports_say(struct bridge_chain *c, const struct payload *p);
/* The number of unsettled events seen up to that block. */
uint64_t reports_open(const struct bridge_chain *c, enum chain_seen kind,
		      uint64_t block);
/* The outcomes up to `block` that are deliberately not reported yet (see
 * freeze_defers_outcome()). reports_open() does not count them. */
uint64_t reports_deferred(const struct bridge_chain *c, uint64_t block);
/* Whether such an outcome shows that the nonce was cancelled, or that the
 * state's own chain batch failed under it. */
bool reports_defers_own(const struct bridge_chain *c, uint64_t nonce);
/* Read the logs again from that block, unless that was done recently. */
void reports_read_again(struct bridge_chain *c, uint64_t from);
/* Whether the gateway has an anchor that this network did not create. */
bool reports_forged_anchor(const struct bridge_chain *c, struct err_text *text);
/* Whether the chain has executed a chain batch of the proposal that the state
 * still records as not executed. */
bool reports_contradict(const struct bridge_chain *c, uint32_t proposal);
bool reports_problem(const struct bridge_chain *c, struct err_text *text);
void reports_free(struct bridge_chain *c);

#endif

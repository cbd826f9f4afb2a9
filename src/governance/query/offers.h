/* Queries for steps that clients offer a member. Each runs the ledger's check
 * on the transaction that a client would send with the account's current key.
 */
#ifndef BCAI_GOVERNANCE_QUERY_OFFERS_H
#define BCAI_GOVERNANCE_QUERY_OFFERS_H

#include "governance/governance.h"

bool offer_is_admitted(const struct governance *g, uint32_t account,
		       const struct payload *payload);
bool offer_act_appeal(const struct governance *g, uint32_t account,
		      uint32_t act);
bool offer_result_appeal(const struct governance *g, uint32_t account,
			 const struct proposal *p);

#endif

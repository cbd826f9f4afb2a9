/* The rules of authority that a network lacks, and the proposal that adds them.
 * This is advice for clients, and no part of the protocol. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_EXPOSURE_H
#define BCAI_GOVERNANCE_AUTHORITY_EXPOSURE_H

#include "governance/governance.h"

struct exposure {
	bool needs_upgrade;
	bool needs_protection;
	/* False if nothing is needed, or if the next step is scheduled. */
	bool has_remedy;
	/* The next step. An upgrade comes first, because earlier versions
	 * refuse a proposal that names members.protection. */
	enum proposal_type type;
	struct action action;
	uint32_t proposal; /* already submitted for that step, or 0 */
};

/* `height` is that of the last block. */
struct exposure exposure_of(const struct governance *g, uint64_t height);
/* The expired invitations that PROTOCOL_LISTED_INVITATIONS would make members;
 * 0 once it applies. Linear in the number of accounts. */
uint32_t exposure_expired_members(const struct governance *g);

#endif

/* A registrar's removal of a former member's name. SPEC members 2.5. */
#ifndef BCAI_GOVERNANCE_MEMBERS_NAME_REMOVAL_H
#define BCAI_GOVERNANCE_MEMBERS_NAME_REMOVAL_H

#include "governance/governance.h"

enum err name_removal_check(const struct governance *g, uint32_t sender,
			    const struct public_key *member,
			    struct err_text *text) MUST_USE;
void name_removal_apply(struct governance *g, const struct public_key *member);

#endif

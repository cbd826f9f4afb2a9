/* The proposals that the council cannot veto, because they replace the council
 * or the registrars. SPEC offices 2, authority 2.4. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_VETO_H
#define BCAI_GOVERNANCE_AUTHORITY_VETO_H

#include "governance/governance.h"

struct entry;

bool veto_is_barred(const struct governance *g, const struct entry *e);

#endif

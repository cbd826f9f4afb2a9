/* The floors of parameters under member protection, which keep the remedies
 * against registrars usable. SPEC authority 2.4. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_FLOORS_H
#define BCAI_GOVERNANCE_AUTHORITY_FLOORS_H

#include "governance/governance.h"
#include "governance/settings.h"

/* `staged` has the settings of `g` after `actions`. Returns
 * ERR_PARAMETER_BOUNDS if an action breaks a floor. If the actions enable
 * protection, earlier pending changes that break a floor are dropped. */
enum err floors_enforce(struct settings *staged, const struct governance *g,
			const struct action_list *actions,
			struct err_text *text) MUST_USE;

#endif

/* The notice and privacy of resolutions under member protection, which no other
 * proposal type may undercut. SPEC authority 2.1. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_RESOLUTIONS_H
#define BCAI_GOVERNANCE_AUTHORITY_RESOLUTIONS_H

#include "governance/governance.h"

/* Whether protection would treat the proposal as a resolution: it is one, or it
 * has a `text` action. */
bool resolution_is_contained(uint32_t type, const struct action_list *actions);
/* The privacy modes, as bits, that are at least as private as one of
 * `standard_modes`. */
uint64_t resolution_modes(uint64_t standard_modes);

/* The shortest delay from the submission of any proposal to its vote. */
uint64_t resolution_delay_ms(const struct governance *g, uint32_t type,
			     const struct action_list *actions);
/* dates_check() with that delay. */
MUST_USE enum err resolution_check_dates(const struct governance *g,
					 uint32_t type,
					 const struct action_list *actions,
					 uint64_t now_ms, uint64_t starts_ms,
					 uint64_t ends_ms,
					 struct err_text *text);
MUST_USE enum err resolution_check_privacy(const struct governance *g,
					   uint32_t type,
					   const struct action_list *actions,
					   uint32_t privacy,
					   struct err_text *text);

#endif

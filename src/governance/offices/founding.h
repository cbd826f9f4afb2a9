/* The limits on offices that a founder defines without a vote. This check reads
 * no state, so `setup` applies it to its genesis too. SPEC authority 2.3. */
#ifndef BCAI_GOVERNANCE_OFFICES_FOUNDING_H
#define BCAI_GOVERNANCE_OFFICES_FOUNDING_H

#include "governance/offices/rules.h"
#include "governance/params.h"

/* Members who check every few days must be able to stand. */
#define DEFAULT_NOMINATION_MS (3 * MS_DAY)

/* `named` counts the names of named offices, including this definition's. */
MUST_USE enum err founder_check_rules(const struct governance_params *params,
				      const struct office_rules *rules,
				      uint32_t named, struct err_text *text);

#endif

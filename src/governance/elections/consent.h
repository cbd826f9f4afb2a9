/* The consent of candidates for an office. SPEC elections 1.4. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_CONSENT_H
#define BCAI_GOVERNANCE_ELECTIONS_CONSENT_H

#include "governance/governance.h"

MUST_USE enum err consent_check(const struct governance *g,
				const struct governance_context *ctx,
				const struct payload_consent *c,
				struct err_text *text);
void consent_apply(struct governance *g, const struct governance_context *ctx,
		   const struct payload_consent *c);

struct entry;

/* Record the answer of the candidate `account`, who is that option. */
void consent_set(struct governance *g, struct entry *e, uint32_t option,
		 uint32_t account, bool accept);

#endif

/* The voting power that supports each option of an election.
 *
 * An option with restricted actions wins only if it would also have passed as
 * an ordinary proposal. SPEC elections 1.3. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_SUPPORT_H
#define BCAI_GOVERNANCE_ELECTIONS_SUPPORT_H

#include "governance/elections/definition.h"
#include "governance/voting/marked.h"

struct support;

/* NULL if no option has restricted actions. Release it with free(). */
struct support *support_new(const struct election_definition *d);
void support_add(struct support *s, const struct marked_ballot *b);
/* Evaluate an option after all ballots have been added. An option without
 * restricted actions always passes. */
enum tally_verdict support_verdict(const struct support *s,
				   const struct proposal *p, uint32_t option);

#endif

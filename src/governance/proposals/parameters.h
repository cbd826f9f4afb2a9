/* The parameter of the early end of votes. X is as in param_info.h. */
#ifndef BCAI_GOVERNANCE_PROPOSALS_PARAMETERS_H
#define BCAI_GOVERNANCE_PROPOSALS_PARAMETERS_H

#include "base/protocol.h"
#include "governance/param_info.h"

#define PARAM_EARLY_END_TABLE(X)                                               \
	X(VOTE_EARLY_END, "vote.early_end", FLAG, 0, 1, 0, 0, 0, NORMAL,       \
	  GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,           \
	  PROTOCOL_EARLY_END,                                                  \
	  "1 if a public yes/no vote without a chosen end ends as soon as "    \
	  "the "                                                               \
	  "remaining voters cannot change its outcome; no effect with "        \
	  "members.equal or a token")

#endif

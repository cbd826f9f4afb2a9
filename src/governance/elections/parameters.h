/* Parameters of elections from protocol version 10. SPEC elections 4.2. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_PARAMETERS_H
#define BCAI_GOVERNANCE_ELECTIONS_PARAMETERS_H

#include "base/protocol.h"

#define PARAM_MIN_SUPPORT_DEFAULT 1000U

/* X as in param_info.h. */
#define PARAM_ELECTIONS_TABLE(X)                                               \
	X(ELECTION_MIN_SUPPORT, "election.min_support_bp", SHARE, 0, 5000,     \
	  PARAM_MIN_SUPPORT_DEFAULT, 0, 0, NORMAL, GLOBAL, ON_OTHER,           \
	  NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL, PROTOCOL_WINNER_SUPPORT,    \
	  "share of the votes that a candidate or a project with "             \
	  "actions must exceed to win; applies from protocol version "         \
	  "10")

#endif

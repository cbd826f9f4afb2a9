/* Parameters of elections from protocol version 10. SPEC elections 4.2. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_PARAMETERS_H
#define BCAI_GOVERNANCE_ELECTIONS_PARAMETERS_H

#include "base/protocol.h"

#define PARAM_MIN_SUPPORT_DEFAULT 1000U

/* X as in params_later.h. */
#define PARAM_ELECTIONS_TABLE(X)                                               \
	X(ELECTION_MIN_SUPPORT, "election.min_support_bp", "bp", 0, 5000,      \
	  PARAM_MIN_SUPPORT_DEFAULT, 0, PARAM_NORMAL, PROTOCOL_WINNER_SUPPORT, \
	  "share of the votes that a candidate or a project with "             \
	  "actions must exceed to win; applies from protocol version "         \
	  "10")

#endif

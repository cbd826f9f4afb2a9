/* The parameter that enables member protection. X is as in params_later.h. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_PARAMETERS_H
#define BCAI_GOVERNANCE_AUTHORITY_PARAMETERS_H

#include "base/protocol.h"

#define PARAM_AUTHORITY_TABLE(X)                                               \
	X(MEMBERS_PROTECTION, "members.protection", "0 or 1", 0, 1, 0, 0,      \
	  PARAM_NORMAL, PROTOCOL_MEMBER_PROTECTION,                            \
	  "1 stops a proposer from choosing the voters, rules or hour of a "   \
	  "vote; needs members.equal, and cannot be turned off")

#endif

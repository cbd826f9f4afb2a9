/* Parameters of proxies and offices. X is as in param_info.h. */
#ifndef BCAI_GOVERNANCE_ASSOCIATION_PARAMETERS_H
#define BCAI_GOVERNANCE_ASSOCIATION_PARAMETERS_H

#include "base/protocol.h"

#define PARAM_PROXIES_TABLE(X)                                                 \
	X(DELEGATION_MAX_PROXIES, "delegation.max_proxies", ACCOUNTS, 0, 1000, \
	  0, 0, 0, NORMAL, GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL,             \
	  BY_PARAMETER, PROTOCOL_PROXY_CAP,                                    \
	  "maximum number of accounts that can delegate directly to one "      \
	  "account; 0 means no limit")

#define PARAM_OFFICES_TABLE(X)                                                 \
	X(COUNCIL_VETO_SUCCESSORS, "council.veto_successors", AUTO_FLAG, 0, 2, \
	  0, 0, 0, NORMAL, GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL,             \
	  BY_CONSTITUTIONAL, PROTOCOL_OFFICES,                                 \
	  "whether the council can veto an election of the council: 1 yes, 2 " \
	  "no, 0 only without members.equal; applies from protocol version "   \
	  "10")

#endif

/* Test replacement for src/governance/params_later.h: the parameter tables of a
 * hypothetical future release, each with one more parameter. */
#ifndef BCAI_GOVERNANCE_PARAMS_LATER_H
#define BCAI_GOVERNANCE_PARAMS_LATER_H

#include "governance/association_parameters.h"
#include "governance/authority/parameters.h"
#include "governance/elections/parameters.h"
#include "governance/hidden/parameters.h"
#include "governance/members/parameters.h"
#include "governance/power/parameters.h"
#include "governance/proposals/parameters.h"
#include "governance/statute_parameters.h"

#define PARAM_LATER_TABLE(X)                                                   \
	PARAM_MEMBERS_TABLE(X)                                                 \
	PARAM_STATUTES_TABLE(X)                                                \
	PARAM_ELECTIONS_TABLE(X)                                               \
	PARAM_PROXIES_TABLE(X)                                                 \
	PARAM_OFFICES_TABLE(X)                                                 \
	PARAM_HIDDEN_TABLE(X)                                                  \
	PARAM_POWER_TABLE(X)                                                   \
	PARAM_AUTHORITY_TABLE(X)                                               \
	PARAM_EARLY_END_TABLE(X)                                               \
	X(LATER_SAMPLE, "later.sample", MS, 0, 100, 7, 50, 0, EMERGENCY,       \
	  GLOBAL, ON_OTHER, NEEDS_NONE, BY_EMERGENCY, 1000,                    \
	  "what nobody thought of before")

#define NETWORK_PARAM_LATER_TABLE(X)                                           \
	X(LATER_PACE, "later.pace", BLOCKS, 1, 100, 3, FIXED, NEEDS_NONE,      \
	  BY_PARAMETER, "what no network needed before")

#endif

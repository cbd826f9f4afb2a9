/* Parameters added after the first release.
 *
 * To add a parameter, append its row here; there is no other list. The tables
 * in params.h and network_params.h cannot grow, because every genesis
 * stores all of their values. A parameter from this file is stored in the
 * genesis and the state only if it differs from its default. The default must
 * therefore never change, and must give the behaviour from before the parameter
 * existed, unless its rule checks the protocol version. SPEC governance 12. */
#ifndef BCAI_GOVERNANCE_PARAMS_LATER_H
#define BCAI_GOVERNANCE_PARAMS_LATER_H

#include "governance/elections/parameters.h"
#include "governance/members/parameters.h"
#include "governance/statute_parameters.h"

#define PARAM_PROXIES_TABLE(X)                                                 \
	X(DELEGATION_MAX_PROXIES, "delegation.max_proxies", "accounts", 0,     \
	  1000, 0, 0, PARAM_NORMAL, PROTOCOL_PROXY_CAP,                        \
	  "maximum number of accounts that can delegate directly to one "      \
	  "account; 0 means no limit")

#define PARAM_OFFICES_TABLE(X)                                                 \
	X(COUNCIL_VETO_SUCCESSORS, "council.veto_successors", "0, 1 or 2", 0,  \
	  2, 0, 0, PARAM_NORMAL, PROTOCOL_OFFICES,                             \
	  "whether the council can veto an election of the council: 1 yes, 2 " \
	  "no, 0 only without members.equal; applies from protocol version "   \
	  "10")

/* X(symbol, name, unit, min, max, default, step, class, since, sentence)
 * step, class: as in struct governance_param_info
 * since: first protocol version in which the value may differ from the default
 * A per-type parameter needs seven rows, "standard.NAME" first. */
#define PARAM_LATER_TABLE(X)                                                   \
	PARAM_MEMBERS_TABLE(X)                                                 \
	PARAM_STATUTES_TABLE(X)                                                \
	PARAM_ELECTIONS_TABLE(X)                                               \
	PARAM_PROXIES_TABLE(X)                                                 \
	PARAM_OFFICES_TABLE(X)

/* X(symbol, name, unit, min, max, default, sentence) */
#define NETWORK_PARAM_LATER_TABLE(X)

#endif

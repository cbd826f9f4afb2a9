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

#include "governance/association_parameters.h"
#include "governance/authority/parameters.h"
#include "governance/elections/parameters.h"
#include "governance/hidden/parameters.h"
#include "governance/members/parameters.h"
#include "governance/power/parameters.h"
#include "governance/proposals/parameters.h"
#include "governance/statute_parameters.h"

/* X is as in param_info.h.
 * A per-type parameter needs seven rows, "standard.NAME" first. */
#define PARAM_LATER_TABLE(X)                                                   \
	PARAM_MEMBERS_TABLE(X)                                                 \
	PARAM_STATUTES_TABLE(X)                                                \
	PARAM_ELECTIONS_TABLE(X)                                               \
	PARAM_PROXIES_TABLE(X)                                                 \
	PARAM_OFFICES_TABLE(X)                                                 \
	PARAM_HIDDEN_TABLE(X)                                                  \
	PARAM_POWER_TABLE(X)                                                   \
	PARAM_AUTHORITY_TABLE(X)                                               \
	PARAM_EARLY_END_TABLE(X)

/* X is as in network_params.h. */
#define NETWORK_PARAM_LATER_TABLE(X)

#endif

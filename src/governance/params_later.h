/* Parameters that came after the first release. To add one, add its line at the
 * end: nothing else holds a list of them.
 *
 * The tables of params.h and ledger/network_params.h are closed, since each of
 * their values stands in every genesis. One of these stands in a genesis and in
 * the state only where it is not at its default. So its default never changes,
 * and means what was done before it came. SPEC governance 12. */
#ifndef BCAI_GOVERNANCE_PARAMS_LATER_H
#define BCAI_GOVERNANCE_PARAMS_LATER_H

#include "governance/members/parameters.h"

/* X(symbol, name, unit, min, max, default, step, class, since, sentence)
 * step, class: as in struct governance_param_info
 * since: the version of the protocol from which on it may be another value
 * One for each type of proposal is seven lines, "standard.NAME" first. */
#define PARAM_LATER_TABLE(X) PARAM_MEMBERS_TABLE(X)

/* X(symbol, name, unit, min, max, default, sentence) */
#define NETWORK_PARAM_LATER_TABLE(X)

#endif

/* Parameters of voting power from a token. SPEC token-power 2. */
#ifndef BCAI_GOVERNANCE_POWER_PARAMETERS_H
#define BCAI_GOVERNANCE_POWER_PARAMETERS_H

#include "base/protocol.h"

/* X as in param_info.h. */
#define PARAM_POWER_TABLE(X)                                                   \
	X(POWER_TOKEN, "power.token", FLAG, 0, 1, 0, 0, 0, FIXED, GLOBAL,      \
	  ON_OTHER, NEEDS_CONSTITUTIONAL, BY_PARAMETER, PROTOCOL_TOKEN_POWER,  \
	  "1 takes voting power from the token that the genesis names")        \
	X(POWER_SUPPLY, "power.supply", TOKENS, 0, LIMIT_STAKE_TOTAL, 0, 0, 0, \
	  NORMAL, GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,   \
	  PROTOCOL_TOKEN_POWER,                                                \
	  "total voting power of a token whose supply is not read")            \
	X(POWER_OUTAGE_MS, "power.outage_ms", MS, 3 * MS_SECOND, MS_DAY,       \
	  360 * MS_SECOND, 0, 0, NORMAL, GLOBAL, ON_OTHER,                     \
	  NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL, PROTOCOL_TOKEN_POWER,       \
	  "time without a confirmed call to the token after which open "       \
	  "votes are extended")                                                \
	X(POWER_HOLD_MAX_MS, "power.hold_max_ms", MS, MS_SECOND, 365 * MS_DAY, \
	  30 * MS_DAY, 0, 0, NORMAL, GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL,   \
	  BY_CONSTITUTIONAL, PROTOCOL_TOKEN_POWER,                             \
	  "longest extension of open votes for one outage of the token's "     \
	  "RPC endpoints")                                                     \
	X(HOLDER_PER_EPOCH, "holder.per_epoch", ACCOUNTS, 1, 1000000, 20000,   \
	  0, 0, NORMAL, GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL,                \
	  BY_CONSTITUTIONAL, PROTOCOL_TOKEN_POWER,                             \
	  "number of new holder accounts in a governance epoch after which "   \
	  "the minimum power for another account doubles")

#endif

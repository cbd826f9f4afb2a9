/* Parameters of hidden votes. X is as in params_later.h. SPEC hidden-votes 4.1.
 */
#ifndef BCAI_GOVERNANCE_HIDDEN_PARAMETERS_H
#define BCAI_GOVERNANCE_HIDDEN_PARAMETERS_H

#include "base/protocol.h"

#define PARAM_PRIVACY_ROW(X, TYPE, type, max)                                  \
	X(TYPE##_PRIVACY, type ".privacy", "set", 1, max, (max)&3, 0,          \
	  PARAM_NORMAL, PROTOCOL_HIDDEN_VOTES,                                 \
	  "permitted privacy modes, as a sum: 1 public, 2 sealed, 4 secret")

#define PARAM_HIDDEN_TABLE(X)                                                  \
	PARAM_PRIVACY_ROW(X, STANDARD, "standard", 7)                          \
	PARAM_PRIVACY_ROW(X, TECHNICAL, "technical", 7)                        \
	PARAM_PRIVACY_ROW(X, EMERGENCY, "emergency", 1)                        \
	PARAM_PRIVACY_ROW(X, CONSTITUTIONAL, "constitutional", 7)              \
	PARAM_PRIVACY_ROW(X, TREASURY, "treasury", 7)                          \
	PARAM_PRIVACY_ROW(X, PARAMETER, "parameter", 7)                        \
	PARAM_PRIVACY_ROW(X, CROSSCHAIN, "crosschain", 7)                      \
	PARAM_PRIVACY_ROW(X, OFFICE, "office", 7)                              \
	X(TRUSTEE_WAIT_MS, "trustee.wait_ms", "ms", MS_SECOND, 90 * MS_DAY,    \
	  7 * MS_DAY, 0, PARAM_NORMAL, PROTOCOL_HIDDEN_VOTES,                  \
	  "time without progress by its trustees after which a hidden vote "   \
	  "expires")                                                           \
	X(TRUSTEE_ROUND_MS, "trustee.round_ms", "ms", MS_SECOND, 30 * MS_DAY,  \
	  60 * MS_SECOND, 0, PARAM_NORMAL, PROTOCOL_HIDDEN_VOTES,              \
	  "time that the remaining trustees have for a round of key "          \
	  "generation once enough trustees have completed it")                 \
	X(TRUSTEE_WORK, "trustee.work_per_ms", "units", 1, 16, 4, 0,           \
	  PARAM_NORMAL, PROTOCOL_HIDDEN_VOTES,                                 \
	  "work per millisecond of block time for decrypting ballots; a unit " \
	  "costs about one signature verification")

#endif

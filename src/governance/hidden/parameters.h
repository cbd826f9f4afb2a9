/* Parameters of hidden votes. X is as in param_info.h. SPEC hidden-votes 4.1.
 */
#ifndef BCAI_GOVERNANCE_HIDDEN_PARAMETERS_H
#define BCAI_GOVERNANCE_HIDDEN_PARAMETERS_H

#include "base/protocol.h"

#define PARAM_PRIVACY_SENTENCE                                                 \
	"permitted privacy modes, as a sum: 1 public, 2 sealed, 4 secret"

#define PARAM_PRIVACY_ROW(X, TYPE, type, max)                                  \
	X(TYPE##_PRIVACY, type ".privacy", PRIVACY, 1, max, (max)&3, 0, 0,     \
	  NORMAL, TYPE, ON_TRUSTEES, NEEDS_OWN_TYPE, BY_RULE_CHANGE,           \
	  PROTOCOL_HIDDEN_VOTES, PARAM_PRIVACY_SENTENCE)

#define PARAM_HIDDEN_TABLE(X)                                                  \
	PARAM_PRIVACY_ROW(X, STANDARD, "standard", 7)                          \
	PARAM_PRIVACY_ROW(X, TECHNICAL, "technical", 7)                        \
	PARAM_PRIVACY_ROW(X, EMERGENCY, "emergency", 1)                        \
	PARAM_PRIVACY_ROW(X, CONSTITUTIONAL, "constitutional", 7)              \
	PARAM_PRIVACY_ROW(X, TREASURY, "treasury", 7)                          \
	PARAM_PRIVACY_ROW(X, PARAMETER, "parameter", 7)                        \
	PARAM_PRIVACY_ROW(X, CROSSCHAIN, "crosschain", 7)                      \
	X(OFFICE_PRIVACY, "office.privacy", PRIVACY, 1, 7, 3, 0, 0, NORMAL,    \
	  GLOBAL, ON_TRUSTEES, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,        \
	  PROTOCOL_HIDDEN_VOTES, PARAM_PRIVACY_SENTENCE)                       \
	X(TRUSTEE_WAIT_MS, "trustee.wait_ms", MS, MS_SECOND, 90 * MS_DAY,      \
	  7 * MS_DAY, 0, 0, NORMAL, GLOBAL, ON_TRUSTEES, NEEDS_CONSTITUTIONAL, \
	  BY_CONSTITUTIONAL, PROTOCOL_HIDDEN_VOTES,                            \
	  "time without progress by its trustees after which a hidden vote "   \
	  "expires")                                                           \
	X(TRUSTEE_ROUND_MS, "trustee.round_ms", MS, MS_SECOND, 30 * MS_DAY,    \
	  60 * MS_SECOND, 0, 0, NORMAL, GLOBAL, ON_TRUSTEES,                   \
	  NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL, PROTOCOL_HIDDEN_VOTES,      \
	  "time that the remaining trustees have for a round of key "          \
	  "generation once enough trustees have completed it")                 \
	X(TRUSTEE_WORK, "trustee.work_per_ms", UNITS, 1, 16, 4, 0, 0, NORMAL,  \
	  GLOBAL, ON_TRUSTEES, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,        \
	  PROTOCOL_HIDDEN_VOTES,                                               \
	  "work per millisecond of block time for decrypting ballots; a unit " \
	  "costs about one signature verification")

#endif

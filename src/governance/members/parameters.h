/* Parameters introduced in protocol version 6. SPEC members 11. */
#ifndef BCAI_GOVERNANCE_MEMBERS_PARAMETERS_H
#define BCAI_GOVERNANCE_MEMBERS_PARAMETERS_H

#include "base/protocol.h"

#define PARAM_DATES 3 /* rows for each type */

/* SPEC members 8. X as below. */
#define PARAM_DATES_TABLE(X, TYPE, type, most)                                 \
	X(TYPE##_DELAY_MAX_MS, type ".delay_max_ms", MS, 0, 365 * MS_DAY,      \
	  most, 0, 0, NORMAL, TYPE, ON_OTHER, NEEDS_OWN_TYPE, BY_RULE_CHANGE,  \
	  PROTOCOL_VOTE_DATES,                                                 \
	  "longest delay from submission to the start of voting that a "       \
	  "proposer can choose")                                               \
	X(TYPE##_VOTING_MIN_MS, type ".voting_min_ms", MS, 0, 90 * MS_DAY, 0,  \
	  0, 0, NORMAL, TYPE, ON_OTHER, NEEDS_OWN_TYPE, BY_RULE_CHANGE,        \
	  PROTOCOL_VOTE_DATES,                                                 \
	  "shortest voting period that a proposer can choose; 0 means the "    \
	  "type's voting_ms")                                                  \
	X(TYPE##_VOTING_MAX_MS, type ".voting_max_ms", MS, 0, 90 * MS_DAY,     \
	  most, 0, 0, NORMAL, TYPE, ON_OTHER, NEEDS_OWN_TYPE, BY_RULE_CHANGE,  \
	  PROTOCOL_VOTE_DATES,                                                 \
	  "longest voting period that a proposer can choose")

/* X as in param_info.h. */
#define PARAM_MEMBERS_TABLE(X)                                                 \
	X(MEMBERS_EQUAL, "members.equal", FLAG, 0, 1, 0, 0, 0, FIXED, GLOBAL,  \
	  ON_OTHER, NEEDS_CONSTITUTIONAL, BY_PARAMETER, PROTOCOL_EQUAL_VOTES,  \
	  "1 gives every member exactly one vote; 0 weights votes by stake "   \
	  "and reputation")                                                    \
	X(REGISTER_REPLACE_DELAY_MS, "register.replace_delay_ms", MS,          \
	  MS_SECOND, 90 * MS_DAY, 3 * MS_DAY, 7 * MS_DAY, 3 * MS_DAY, NORMAL,  \
	  GLOBAL, ON_REGISTER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,        \
	  PROTOCOL_MEMBERS,                                                    \
	  "delay before an approved key replacement takes effect, during "     \
	  "which the old key can object")                                      \
	X(REGISTER_EXCLUDE_DELAY_MS, "register.exclude_delay_ms", MS,          \
	  MS_SECOND, 365 * MS_DAY, 14 * MS_DAY, 30 * MS_DAY, 14 * MS_DAY,      \
	  NORMAL, GLOBAL, ON_REGISTER, NEEDS_CONSTITUTIONAL,                   \
	  BY_CONSTITUTIONAL, PROTOCOL_MEMBERS,                                 \
	  "delay before an approved exclusion takes effect")                   \
	X(REGISTER_EXPIRY_MS, "register.expiry_ms", MS, MS_SECOND,             \
	  365 * MS_DAY, 14 * MS_DAY, 30 * MS_DAY, 0, NORMAL, GLOBAL,           \
	  ON_REGISTER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,                \
	  PROTOCOL_MEMBERS,                                                    \
	  "time after which an unapproved act of the membership register "     \
	  "expires")                                                           \
	X(REGISTER_APPEAL_MS, "register.appeal_ms", MS, MS_SECOND,             \
	  365 * MS_DAY, 30 * MS_DAY, 30 * MS_DAY, 14 * MS_DAY, NORMAL, GLOBAL, \
	  ON_REGISTER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,                \
	  PROTOCOL_MEMBERS,                                                    \
	  "time during which a completed act of the membership register can "  \
	  "be appealed")                                                       \
	X(REGISTER_MAX_PER_EPOCH, "register.max_per_epoch", ACTS, 1, 100000,   \
	  1000, 0, 0, NORMAL, GLOBAL, ON_REGISTER, NEEDS_CONSTITUTIONAL,       \
	  BY_CONSTITUTIONAL, PROTOCOL_MEMBERS,                                 \
	  "maximum number of acts that one registrar can propose per "         \
	  "governance epoch")                                                  \
	X(INVITATION_EXPIRY_MS, "invitation.expiry_ms", MS, MS_SECOND,         \
	  365 * MS_DAY, 90 * MS_DAY, 0, 0, NORMAL, GLOBAL, ON_REGISTER,        \
	  NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL, PROTOCOL_MEMBERS,           \
	  "maximum validity period of an invitation")                          \
	X(INVITATION_MAX_PER_EPOCH, "invitation.max_per_epoch", INVITATIONS,   \
	  0, 1000000, 5000, 0, 0, NORMAL, GLOBAL, ON_REGISTER,                 \
	  NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL, PROTOCOL_MEMBERS,           \
	  "maximum number of invitations that one registrar can propose per "  \
	  "governance epoch")                                                  \
	X(NAME_MAX_PER_EPOCH, "name.max_per_epoch", NAMES, 1, 100, 3, 0, 0,    \
	  NORMAL, GLOBAL, ON_OTHER, NEEDS_NONE, BY_PARAMETER, PROTOCOL_NAMES,  \
	  "maximum number of name changes per account and governance epoch")   \
	X(PROPOSAL_LONG_PER_EPOCH, "proposal.long_per_epoch", DESCRIPTIONS, 0, \
	  100, 4, 0, 0, EMERGENCY, GLOBAL, ON_OTHER, NEEDS_NONE, BY_EMERGENCY, \
	  PROTOCOL_LONG_DESCRIPTIONS,                                          \
	  "maximum number of descriptions larger than 16 KiB per account and " \
	  "governance epoch")                                                  \
	PARAM_DATES_TABLE(X, STANDARD, "standard", 90 * MS_DAY)                \
	PARAM_DATES_TABLE(X, TECHNICAL, "technical", 90 * MS_DAY)              \
	PARAM_DATES_TABLE(X, EMERGENCY, "emergency", 0)                        \
	PARAM_DATES_TABLE(X, CONSTITUTIONAL, "constitutional", 90 * MS_DAY)    \
	PARAM_DATES_TABLE(X, TREASURY, "treasury", 90 * MS_DAY)                \
	PARAM_DATES_TABLE(X, PARAMETER, "parameter", 90 * MS_DAY)              \
	PARAM_DATES_TABLE(X, CROSSCHAIN, "crosschain", 90 * MS_DAY)

#endif

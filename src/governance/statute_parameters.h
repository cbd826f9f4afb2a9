/* Parameters introduced in protocol version 9. SPEC members 11. */
#ifndef BCAI_GOVERNANCE_STATUTE_PARAMETERS_H
#define BCAI_GOVERNANCE_STATUTE_PARAMETERS_H

#include "base/protocol.h"

/* X as in param_info.h. */
#define PARAM_AGAINST_ROW(X, TYPE, type)                                       \
	X(TYPE##_QUORUM_AGAINST, type ".quorum_counts_against", FLAG, 0, 1, 0, \
	  0, 0, NORMAL, TYPE, ON_OTHER, NEEDS_OWN_TYPE, BY_RULE_CHANGE,        \
	  PROTOCOL_STATUTE_RULES,                                              \
	  "1 if ballots against count towards the quorum, otherwise 0")

#define PARAM_STATUTES_TABLE(X)                                                \
	X(BYTES_PER_EPOCH, "account.bytes_per_epoch", BYTES, LIMIT_TX_BYTES,   \
	  UINT32_MAX, UINT64_C(2) << 20, 0, 0, EMERGENCY, GLOBAL, ON_OTHER,    \
	  NEEDS_CONSTITUTIONAL, BY_EMERGENCY, PROTOCOL_BYTE_BUDGET,            \
	  "total size of the transactions that one account can send per "      \
	  "governance epoch, not counting ballots, objections and appeals")    \
	X(HALT_MIN_MS, "halt.min_ms", MS, 10 * MS_SECOND, 365 * MS_DAY,        \
	  10 * MS_SECOND, 0, 0, NORMAL, GLOBAL, ON_OTHER,                      \
	  NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL, PROTOCOL_HALT_EXTENSION,    \
	  "gaps between blocks up to this length never extend running "        \
	  "deadlines; the consensus timing can raise the limit")               \
	X(REGISTER_PROBATION_MS, "register.probation_ms", MS, 0, 365 * MS_DAY, \
	  30 * MS_DAY, 30 * MS_DAY, 14 * MS_DAY, NORMAL, GLOBAL, ON_REGISTER,  \
	  NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL, PROTOCOL_ELECTORATES,       \
	  "time until a change of the membership counts in appeals and in "    \
	  "votes on the registrars and their rules")                           \
	X(REGISTER_CONTESTED_DELAY_MS, "register.contested_delay_ms", MS,      \
	  MS_SECOND, 365 * MS_DAY, 14 * MS_DAY, 30 * MS_DAY, 14 * MS_DAY,      \
	  NORMAL, GLOBAL, ON_REGISTER, NEEDS_CONSTITUTIONAL,                   \
	  BY_CONSTITUTIONAL, PROTOCOL_KEY_RECOVERY,                            \
	  "delay before a key replacement that was repeated after an "         \
	  "objection takes effect, during which the old key can appeal")       \
	X(INVITATION_MAY_VOTE, "invitation.may_vote", FLAG, 0, 1, 0, 0, 0,     \
	  NORMAL, GLOBAL, ON_REGISTER, NEEDS_CONSTITUTIONAL,                   \
	  BY_CONSTITUTIONAL, PROTOCOL_ELECTORATES,                             \
	  "1 if a person who was invited before a vote opened can accept and " \
	  "vote in it; applies only with members.equal")                       \
	X(VOTE_FIXED_END, "vote.fixed_end", FLAG, 0, 1, 0, 0, 0, NORMAL,       \
	  GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,           \
	  PROTOCOL_STATUTE_RULES,                                              \
	  "1 if a vote with a chosen end is neither extended by a late "       \
	  "change of outcome nor ended early")                                 \
	X(VOTE_IGNORE_UNOPPOSED, "vote.ignore_unopposed", FLAG, 0, 1, 0, 0, 0, \
	  NORMAL, GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,   \
	  PROTOCOL_STATUTE_RULES,                                              \
	  "1 if passing without a ballot against is not a late change of "     \
	  "outcome, and raises no late-swing or quorum-sniping alert")         \
	X(EMERGENCY_COUNCIL_ONLY, "emergency.council_only", FLAG, 0, 1, 0, 0,  \
	  0, NORMAL, EMERGENCY, ON_OTHER, NEEDS_OWN_TYPE, BY_RULE_CHANGE,      \
	  PROTOCOL_STATUTE_RULES,                                              \
	  "1 if only council members can submit emergency proposals")          \
	X(DETECT_GROWTH_MEMBERS, "detect.growth_members", ACCOUNTS, 1,         \
	  LIMIT_ACCOUNTS, 3, 0, 0, NORMAL, GLOBAL, ON_OTHER, NEEDS_NONE,       \
	  BY_PARAMETER, PROTOCOL_GROWTH_ALERT,                                 \
	  "minimum number of new members within register.appeal_ms for a "     \
	  "membership-growth alert")                                           \
	X(DETECT_GROWTH_BP, "detect.growth_bp", SHARE, 1, 1000000, 2500, 0, 0, \
	  NORMAL, GLOBAL, ON_OTHER, NEEDS_NONE, BY_PARAMETER,                  \
	  PROTOCOL_GROWTH_ALERT,                                               \
	  "number of new members, as a share of the other members, that "      \
	  "raises a membership-growth alert")                                  \
	PARAM_AGAINST_ROW(X, STANDARD, "standard")                             \
	PARAM_AGAINST_ROW(X, TECHNICAL, "technical")                           \
	PARAM_AGAINST_ROW(X, EMERGENCY, "emergency")                           \
	PARAM_AGAINST_ROW(X, CONSTITUTIONAL, "constitutional")                 \
	PARAM_AGAINST_ROW(X, TREASURY, "treasury")                             \
	PARAM_AGAINST_ROW(X, PARAMETER, "parameter")                           \
	PARAM_AGAINST_ROW(X, CROSSCHAIN, "crosschain")                         \
	X(ELECTION_WORK, "election.work_per_block", UNITS, 64,                 \
	  UINT64_C(1) << 26, UINT64_C(1) << 19, 0, 0, NORMAL, GLOBAL,          \
	  ON_OTHER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,                   \
	  PROTOCOL_ELECTION_COUNTS,                                            \
	  "work that each block spends on counting elections")

#endif

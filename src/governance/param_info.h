/* The descriptor of a parameter. Every column of its table row is mandatory:
 *
 *   X(symbol, name, unit, min, max, default, step, floor, class, type, subject,
 *     thresholds, proposal types, since, sentence)
 *
 * A row omits the prefixes PARAM_UNIT_, PARAM_ and TYPE_. The type is GLOBAL
 * unless the parameter governs one proposal type. */
#ifndef BCAI_GOVERNANCE_PARAM_INFO_H
#define BCAI_GOVERNANCE_PARAM_INFO_H

#include "governance/types.h"

#define PARAM_NAME_BYTES 48
/* The value of an OPTIONAL_SHARE that is not set: 1 more than 100%. */
#define PARAM_SHARE_UNSET 10001U

/* X(symbol, name in JSON, notation in param_value.c) */
#define PARAM_UNITS(X)                                                         \
	X(NUMBER, "", NUMBER)                                                  \
	X(WEIGHT, "weight", NUMBER)                                            \
	X(MS, "ms", DURATION)                                                  \
	X(SHARE, "bp", SHARE)                                                  \
	X(MAJORITY, "bp", MAJORITY)                                            \
	X(OPTIONAL_SHARE, "bp or unset", OPTIONAL_SHARE)                       \
	X(TOKENS, "micro-tokens", TOKENS)                                      \
	X(POINTS, "milli-points", POINTS)                                      \
	X(FLAG, "0 or 1", FLAG)                                                \
	X(AUTO_FLAG, "0, 1 or 2", AUTO_FLAG)                                   \
	X(MECHANISM, "mechanism", MECHANISM)                                   \
	X(PRIVACY, "set", PRIVACY)                                             \
	X(ACCOUNTS, "accounts", COUNT)                                         \
	X(ACTS, "acts", COUNT)                                                 \
	X(BLOCKS, "blocks", COUNT)                                             \
	X(BYTES, "bytes", COUNT)                                               \
	X(CHECKPOINTS, "checkpoints", COUNT)                                   \
	X(DELEGATIONS, "delegations", COUNT)                                   \
	X(DESCRIPTIONS, "descriptions", COUNT)                                 \
	X(HOPS, "hops", COUNT)                                                 \
	X(INVITATIONS, "invitations", COUNT)                                   \
	X(NAMES, "names", COUNT)                                               \
	X(PROPOSALS, "proposals", COUNT)                                       \
	X(TIMES, "times", COUNT)                                               \
	X(TRANSACTIONS, "transactions", COUNT)                                 \
	X(UNITS, "units", COUNT)                                               \
	X(VOTES, "votes", COUNT)

enum param_unit {
#define PARAM_UNIT_ENUM(symbol, name, notation) PARAM_UNIT_##symbol,
	PARAM_UNITS(PARAM_UNIT_ENUM)
#undef PARAM_UNIT_ENUM
};

/* The unit's name in JSON. */
const char *param_unit_name(enum param_unit unit);

enum param_class {
	PARAM_NORMAL,
	PARAM_FIXED,	 /* only the genesis sets it */
	PARAM_EMERGENCY, /* emergency proposals and the council can change it */
};

/* Votes on the register have their own electorate, and votes on the trustees
 * can always be public. */
enum param_subject {
	PARAM_ON_OTHER,
	PARAM_ON_REGISTER,
	PARAM_ON_TRUSTEES,
};

/* The thresholds that a change requires besides those of the proposal's
 * declared type. SPEC authority 1.1. */
enum param_thresholds {
	PARAM_NEEDS_NONE,
	/* A voting rule of one proposal type. */
	PARAM_NEEDS_OWN_TYPE,
	/* A voting rule that all types share. This includes every rule on who
	 * can vote, propose or veto, and with what power. */
	PARAM_NEEDS_CONSTITUTIONAL,
};

/* The proposal types that can contain a change. */
#define PARAM_BY_PARAMETER	(1U << TYPE_PARAMETER)
#define PARAM_BY_CONSTITUTIONAL (1U << TYPE_CONSTITUTIONAL)
#define PARAM_BY_EMERGENCY	(PARAM_BY_PARAMETER | 1U << TYPE_EMERGENCY)
#define PARAM_BY_RULE_CHANGE	(PARAM_BY_PARAMETER | PARAM_BY_CONSTITUTIONAL)

struct governance_param_info {
	char name[PARAM_NAME_BYTES]; /* "standard.voting_ms" */
	const char *sentence;
	uint64_t value_default;
	uint64_t min;
	uint64_t max;
	uint64_t step;	/* the largest single change; 0: any */
	uint64_t floor; /* under member protection; SPEC authority 2.4 */
	enum param_unit unit;
	enum param_class class;
	enum param_subject subject;
	enum param_thresholds thresholds;
	unsigned proposal_types; /* PARAM_BY_... */
	uint32_t since;		 /* its first protocol version; 0: always */
	uint32_t type;		 /* the proposal type that it governs, or 0 */
};

#endif

/* The words of governance: types, mechanisms, states, choices.
 * Shapes only; the rules stand in governance.h.
 *
 * Numbers of enums are part of the protocol: they are signed, hashed and
 * stored. */
#ifndef BCAI_GOVERNANCE_TYPES_H
#define BCAI_GOVERNANCE_TYPES_H

#include "base/bytes.h"
#include "base/limits.h"
#include "base/u256.h"
#include "crypto/evm.h"
#include "crypto/sign.h"

#include <stdbool.h>
#include <stdint.h>

/* An index that is no account's. */
#define NO_ACCOUNT UINT32_MAX

enum proposal_type {
	TYPE_STANDARD = 1,
	TYPE_TECHNICAL = 2,
	TYPE_EMERGENCY = 3,
	TYPE_CONSTITUTIONAL = 4,
	TYPE_TREASURY = 5,
	TYPE_PARAMETER = 6,
	TYPE_CROSSCHAIN = 7,
};
#define PROPOSAL_TYPES 7

enum mechanism {
	MECHANISM_TOKEN = 1,
	MECHANISM_QUADRATIC = 2,
	MECHANISM_REPUTATION = 3,
	MECHANISM_HYBRID = 4,
	MECHANISM_HEADS = 5, /* by members.equal; no type chooses it */
};

enum proposal_state {
	STATE_DRAFT = 1,
	STATE_SUBMITTED = 2,
	STATE_VOTING = 3,
	STATE_PASSED = 4,
	STATE_REJECTED = 5,
	STATE_CANCELLED = 6,
	STATE_EXPIRED = 7,
	STATE_QUEUED = 8, /* passed; its actions wait for the timelock */
	STATE_EXECUTED = 9,
	STATE_EXECUTION_FAILED = 10,
	STATE_COUNTING = 11,   /* an election, between voting and its result */
	STATE_DECRYPTING = 12, /* a hidden vote, between voting and its tally */
};
#define PROPOSAL_STATES 12

/* Sealed and secret votes are hidden votes. SPEC hidden-votes 1. */
enum privacy {
	PRIVACY_PUBLIC = 0,
	PRIVACY_SEALED = 1,
	PRIVACY_SECRET = 2,
};

enum choice {
	CHOICE_FOR = 1,
	CHOICE_AGAINST = 2,
	CHOICE_ABSTAIN = 3,
	CHOICE_HIDDEN = 4, /* an encrypted ballot that has not been opened */
};
/* The choices that a voter has, and the same with CHOICE_HIDDEN. */
#define CHOICES		 3
#define RECORDED_CHOICES 4

static inline bool choice_is_known(uint32_t choice)
{
	return choice >= 1 && choice <= CHOICES;
}

enum delegation_kind {
	DELEGATION_FULL = 1,
	DELEGATION_CONDITIONAL = 2,
	DELEGATION_LIMITED = 3,
};
#define DELEGATION_TYPES_ALL ((1u << PROPOSAL_TYPES) - 1)

/* "standard", "token-weighted", "voting", "for", "full"; NULL for a number that
 * is none. The other way: 0 for an unknown word. */
const char *proposal_type_name(uint32_t type);
uint32_t proposal_type_from_name(const char *name);
const char *mechanism_name(uint32_t mechanism);
const char *proposal_state_name(uint32_t state);
const char *choice_name(uint32_t choice);
/* Like choice_name, and "hidden" for CHOICE_HIDDEN. */
const char *recorded_choice_name(uint32_t choice);
/* "public" for 0, "sealed" or "secret"; NULL for other numbers. */
const char *privacy_name(uint32_t privacy);
const char *delegation_kind_name(uint32_t kind);

#endif

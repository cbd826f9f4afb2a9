/* Where one account stands in a vote: what it weighs, why that is nothing, who
 * votes with its power, and whose it carries. For readers; it decides nothing.
 *
 * A vote that has not opened is told with the powers of now and the delegations
 * that last until its start. */
#ifndef BCAI_GOVERNANCE_QUERY_VOTER_POWER_H
#define BCAI_GOVERNANCE_QUERY_VOTER_POWER_H

#include "governance/governance.h"

/* X(symbol, name, the one thing to do about it) */
#define OBSTACLES(X)                                                           \
	X(EXCLUDED, "excluded", "ask_registrar")                               \
	X(NO_MEMBER, "no_member", "ask_registrar")                             \
	X(INVITED, "invited", "accept_invitation")                             \
	X(NEW_KEY, "new_key", "next_vote")                                     \
	X(CAME_LATER, "came_later", "next_vote")                               \
	X(NO_REPUTATION, "no_reputation", "earn_reputation")                   \
	X(MATURING, "maturing", "wait")                                        \
	X(TOO_LITTLE_STAKE, "too_little_stake", "get_stake")

enum obstacle_kind {
	OBSTACLE_NONE,
#define OBSTACLE_ENUM(symbol, name, remedy) OBSTACLE_##symbol,
	OBSTACLES(OBSTACLE_ENUM)
#undef OBSTACLE_ENUM
};

/* Why an account has no say. */
struct obstacle {
	enum obstacle_kind kind;
	uint64_t until_ms; /* OBSTACLE_MATURING: when enough counts */
	uint64_t stake;	   /* OBSTACLE_TOO_LITTLE_STAKE: what it lacks */
};

/* In any vote that opened now. */
struct obstacle governance_obstacle(const struct governance *g,
				    uint32_t account);

struct loan {
	struct power power;
	uint32_t delegate;
	uint32_t carrier;   /* who voted with it; NO_ACCOUNT: nobody so far */
	enum choice choice; /* the carrier's */
};

/* Delegations that are looked at for an account that has not voted. */
#define VOTER_POWER_SCAN_MAX 4096u

struct voter_power {
	struct obstacle obstacle;
	bool may_vote;	    /* now, if only with a weight of nothing */
	struct power total; /* of everybody: for tally_weight */
	struct power own;
	struct loan loans[LIMIT_DELEGATIONS + 1]; /* none once it has voted */
	uint32_t loan_count;
	/* What it carries, or would with a ballot now, before any cap. */
	struct power borrowed;
	bool knows_borrowed; /* false: more than VOTER_POWER_SCAN_MAX lead to it
			      */
};

/* The proposal must be submitted or in voting. */
void governance_voter_power(const struct governance *g, struct voter_power *out,
			    const struct proposal *p, uint32_t account);

/* The stake that one of the account's delegations takes along in the votes it
 * applies to, were they opened at that time. */
uint64_t governance_lent_stake(const struct governance *g, uint32_t account,
			       uint32_t serial, uint64_t time_ms);

#endif

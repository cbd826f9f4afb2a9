/* Read-only query for one account's voting power on a proposal.
 *
 * It reports the account's weight, the reason if the weight is zero, who votes
 * with its power, and the power delegated to it. For a vote that has not
 * opened, it uses the current powers and the delegations that last until the
 * start. */
#ifndef BCAI_GOVERNANCE_QUERY_VOTER_POWER_H
#define BCAI_GOVERNANCE_QUERY_VOTER_POWER_H

#include "governance/authority/eligibility.h"

/* X(symbol, name, suggested remedy) */
#define OBSTACLES(X)                                                           \
	X(EXCLUDED, "excluded", "ask_registrar")                               \
	X(NO_MEMBER, "no_member", "ask_registrar")                             \
	X(INVITED, "invited", "accept_invitation")                             \
	X(NEW_KEY, "new_key", "next_vote")                                     \
	X(CAME_LATER, "came_later", "next_vote")                               \
	X(PROBATION, "probation", "next_vote")                                 \
	X(NO_REPUTATION, "no_reputation", "earn_reputation")                   \
	X(MATURING, "maturing", "wait")                                        \
	X(TOO_LITTLE_STAKE, "too_little_stake", "get_stake")                   \
	X(POWER_UNKNOWN, "power_unknown", "request_power")                     \
	X(NO_LINK, "no_link", "ask_registrar")                                 \
	X(PENDING_KEY, "pending_key", "next_vote")

enum obstacle_kind {
	OBSTACLE_NONE,
#define OBSTACLE_ENUM(symbol, name, remedy) OBSTACLE_##symbol,
	OBSTACLES(OBSTACLE_ENUM)
#undef OBSTACLE_ENUM
};

/* The reason why an account has no voting power. */
struct obstacle {
	enum obstacle_kind kind;
	uint64_t until_ms; /* the end of the wait, if it has one */
	uint64_t stake;	   /* OBSTACLE_TOO_LITTLE_STAKE: what it lacks */
};

/* An account's mature stake, or a holder's current power. */
struct holding {
	uint64_t stake;
	bool is_eligible;
	bool is_unknown; /* the holder has no current power; `stake` is 0 */
	uint8_t scale;	 /* of the reading of that power */
};

struct holding governance_holding(const struct governance *g, uint32_t account);

/* In any vote that opened now. */
struct obstacle governance_obstacle(const struct governance *g,
				    uint32_t account);

/* The earliest time of a proposal, or of an appealed act, on which an invited
 * member is no longer on probation. SPEC members 5.4. */
uint64_t governance_probation_end_ms(const struct governance *g,
				     uint32_t account);

/* The same for a recovered key that cannot vote on this proposal because of the
 * probation. Otherwise 0. */
uint64_t governance_key_wait_end_ms(const struct governance *g,
				    const struct proposal *p, uint32_t account);

/* Whether the account is a holder that may have power in this open vote, but
 * has not requested it. Most holders request it only when they vote. */
bool governance_awaits_power(const struct governance *g,
			     const struct proposal *p, uint32_t account);

/* Whether the account has no ballot on a proposal in voting and can still cast
 * it: with its current key, with a former key, after accepting a link,
 * or after requesting its power. */
bool governance_can_still_vote(const struct governance *g,
			       const struct proposal *p, uint32_t account);

/* Whether the account would be eligible if voting on this submitted proposal
 * opened now. */
bool governance_would_be_eligible(const struct governance *g,
				  const struct proposal *p, uint32_t account);

struct loan {
	struct power power;
	uint32_t delegate;
	uint32_t carrier;   /* who voted with it; NO_ACCOUNT: nobody so far */
	enum choice choice; /* the carrier's */
	/* The delegates in order, up to the carrier or the depth limit. */
	uint32_t chain[LIMIT_DELEGATION_DEPTH];
	uint32_t chain_length;
	bool is_stranded; /* none of them has cast it, or can cast it */
};

/* Maximum number of delegations examined for an account that has not voted. */
#define VOTER_POWER_SCAN_MAX 4096u
#define VOTER_PRINCIPALS_MAX 64u

struct voter_power {
	struct obstacle obstacle;
	bool may_vote;		 /* now, even if with zero weight */
	bool is_recent;		 /* its ballot would make a result wait */
	bool ignores_delegation; /* it was made with a recently recovered key */
	struct power total;	 /* of everybody: for tally_weight */
	struct power own;
	struct loan loans[LIMIT_DELEGATIONS + 1]; /* none once it has voted */
	uint32_t loan_count;
	/* Delegated power that the account uses, or would use if it voted now,
	 * before any cap. */
	struct power borrowed;
	bool knows_borrowed; /* false: more than VOTER_POWER_SCAN_MAX lead to it
			      */
	/* The members whose votes make up `borrowed`. Empty without one vote
	 * per member, if they are too many, or if the cap reduces them. */
	uint32_t principals[VOTER_PRINCIPALS_MAX];
	uint32_t principal_count;
	/* In a secret vote: the missing ballots that it can cast as a proxy. */
	uint32_t proxy_ballots_left;
};

/* The proposal must be submitted or in voting. */
void governance_voter_power(const struct governance *g, struct voter_power *out,
			    const struct proposal *p, uint32_t account);

/* The same for the holder of one of the account's keys. */
void governance_key_power(const struct governance *g, struct voter_power *out,
			  const struct proposal *p, uint32_t account,
			  enum signing_key key);

/* The stake that one of the account's delegations would transfer in the votes
 * to which it applies, if they opened at the given time. */
uint64_t governance_lent_stake(const struct governance *g, uint32_t account,
			       uint32_t serial, uint64_t time_ms);

/* Whether delegates have cast all of the account's power in an open vote. */
bool governance_is_represented(const struct governance *g,
			       const struct proposal *p, uint32_t account);

/* The delegated stake that an account would cast as the only voter. It can
 * depend on the proposal type. */
struct reach {
	uint64_t stake;			   /* the maximum, before the cap */
	uint64_t counted_min, counted_max; /* after the cap */
};

/* For a vote that opens at the given time. Returns false if more than
 * VOTER_POWER_SCAN_MAX delegations lead to the account. */
bool governance_reach(const struct governance *g, struct reach *out,
		      uint32_t account, uint64_t time_ms);

#endif

/* One proposal: what everybody may read of it, and its life as one table.
 *
 * Texts are not here: they go out in records and are read from storage. */
#ifndef BCAI_GOVERNANCE_PROPOSAL_H
#define BCAI_GOVERNANCE_PROPOSAL_H

#include "crypto/group_types.h"
#include "crypto/hash.h"
#include "crypto/sign.h"
#include "governance/accounts/snapshot.h"
#include "governance/authority/conditions.h"
#include "governance/voting/tally.h"
#include "governance/elections/summary.h"

/* Why a proposal ended as it did. Stored. */
enum proposal_reason {
	REASON_NONE = 0,
	REASON_NO_POWER = 1,
	REASON_BELOW_QUORUM = 2,
	REASON_BELOW_FLOOR = 3,
	REASON_NOT_APPROVED = 4,
	REASON_BY_PROPOSER = 5,
	REASON_DRAFT_EXPIRED = 6,
	REASON_BELOW_STAKE = 7, /* of the proposer; cancelled by anybody */
	REASON_VETOED = 9,	/* by the council */
	REASON_EXECUTION = 8,	/* an action could not be done: `failure` */
	REASON_NOT_CARRIED_OUT = 10, /* its chain batch was cancelled */
	REASON_ABANDONED = 11, /* its chain was closed; the result is unknown */
	REASON_NO_WINNER = 12, /* of an election */
	REASON_NO_KEY = 13,    /* the trustees of a hidden vote made none */
	REASON_NOT_DECRYPTED = 14,
	REASON_TOO_MANY_CANDIDATES = 15, /* for a hidden ballot */
	REASON_TOO_MANY_MEMBERS = 16,	 /* for a secret vote */
	REASON_ROLL_DOUBLED = 17,
	REASON_REPLACED = 18,	 /* by another call for the same office */
	REASON_NO_MAJORITY = 19, /* for a single seat */
	REASON_KEY_LOST = 20,	 /* too few trustees still have their seeds */
	REASON_MEETING_CANCELLED = 21,
	REASON_READING_LOST = 22,
	REASON_MAY_HAVE_RUN = 23, /* on its chain, during a gap */
	REASON_APPEALED = 24,	  /* as a waiting result */
	REASON_WITHDRAWN = 25,	  /* by the chair, who may have amended it */
};

#define REASON_LAST REASON_WITHDRAWN

struct proposal {
	uint32_t number; /* 1, 2, 3, ... in order of creation */
	uint32_t proposer;
	uint64_t nonce; /* of the transaction that created it */
	struct hash id;
	struct hash text_hash;
	struct hash actions_hash;
	uint32_t action_count;
	enum proposal_type type;
	enum proposal_state state;
	enum proposal_reason reason;
	struct rules rules; /* the type's; frozen when voting opens */
	struct vote_conditions conditions;

	uint64_t created_ms;
	uint64_t expires_ms;	  /* of the draft; 0 if it never was one */
	uint64_t submitted_ms;	  /* 0 before */
	uint64_t voting_start_ms; /* planned until voting opens; 0 for drafts */
	uint64_t voting_end_ms;	  /* planned until voting opens; 0 for drafts */
	uint64_t ended_ms;	  /* of the final state; 0 before */
	uint64_t deposit;	  /* micro-tokens that it locks now */
	uint64_t burnt;		  /* of it, that the treasury has now */
	uint64_t least_stake;	  /* below it anybody may cancel an open one */
	uint32_t ratifies;	  /* an act of the council; 0: none */
	bool overridden;	  /* no veto counts any more */
	uint64_t execute_after_ms; /* of what is queued, or was; else 0 */
	bool on_chain; /* queued: a chain batch of its chain carries it out */
	enum err failure; /* why it could not be executed */

	uint64_t starts_ms, ends_ms; /* the dates it asked for; 0: none */
	uint32_t appeals; /* against this act of the register; 0: none */
	/* For a vote on the register or on authority: the membership from
	 * before this time votes. Otherwise 0. SPEC members 5.4. */
	uint64_t electorate_ms;

	/* Frozen by the block that opened voting; zeros before. */
	uint64_t snapshot_height;
	uint32_t snapshot_epoch;
	struct power_sum total; /* of everybody eligible */

	struct tally tally;
	struct election_summary election;

	enum privacy privacy;
	struct group_point
		vote_key; /* of a hidden vote; zeros until it exists */
};

static inline bool proposal_is_hidden(const struct proposal *p)
{
	return p->privacy != PRIVACY_PUBLIC;
}

static inline bool proposal_is_election(const struct proposal *p)
{
	return p->election.options > 0 || p->election.office != OFFICE_NONE;
}

/* Every other vote that trusts guardians has an electorate time, so a list vote
 * needs no condition of its own. SPEC authority 3. */
static inline bool proposal_is_list_vote(const struct proposal *p)
{
	return p->conditions.trusts_guardians && p->electorate_ms == 0;
}

/* REASON_NONE for TALLY_PASSES. */
enum proposal_reason proposal_reason_of(enum tally_verdict verdict);
/* "quorum not met"; "" for REASON_NONE; NULL for a number that is none. */
const char *proposal_reason_text(uint32_t reason);

/* H("bcai-gov/text/1", u32 size || title || u32 size || description). */
void proposal_text_hash(struct hash *out, struct bytes title,
			struct bytes description);
/* H("bcai-gov/proposal/1", genesis || proposer || u64 nonce || u8 type ||
 * actions hash || text hash), followed by u8 privacy in a hidden vote. An
 * amended draft's id changes with them. */
void proposal_compute_id(struct hash *out, const struct hash *genesis,
			 const struct public_key *proposer,
			 const struct proposal *p);
/* H("bcai-gov/proposal-ids/1", the ids one behind the other). */
void proposal_ids_hash(struct hash *out, const struct hash *ids,
		       uint32_t count);

/* The snapshot of a proposal that was opened. */
void proposal_snapshot(struct snapshot *out, const struct proposal *p);
/* Whether voting ends at the chosen time, regardless of the ballots. */
bool proposal_has_fixed_end(const struct proposal *p);
/* Submitted or in voting. */
bool proposal_is_open(const struct proposal *p);
/* Whether its ballots must stay in the state: in voting, decrypting or
 * counting. */
bool proposal_needs_ballots(const struct proposal *p);
/* Whether it is a hidden vote whose trustees have generated the key. */
bool proposal_has_key(const struct proposal *p);
/* Whether voting cannot open yet because that key is missing. */
bool proposal_awaits_key(const struct proposal *p);
/* Voting opened once: the snapshot is there. */
bool proposal_was_opened(const struct proposal *p);
/* Whether its voting, or else the proposal, had ended by that past time. */
bool proposal_was_closed_at(const struct proposal *p, uint64_t time_ms);
/* The block time at which the proposal expires, opens or ends. Returns 0 if it
 * has no deadline, and UINT64_MAX while it awaits its key or its chair. */
uint64_t proposal_deadline_ms(const struct proposal *p);
/* Could its actions still be executed, or its candidates be taken over? */
bool proposal_needs_actions(const struct proposal *p);
/* May a proposal go from one state to the other? `from` 0 is its creation. */
bool proposal_may_become(uint32_t from, enum proposal_state to);

#endif

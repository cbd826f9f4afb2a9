/* Eligibility: who may vote in a vote, with which key, and why not.
 *
 * Under member protection a vote is of one of two kinds (SPEC authority 2.2):
 *
 * - A list vote is a resolution or the election of a named office. Every listed
 *   member votes, including a member who gets a link or a new key only now.
 * - A roll vote is every other vote. It ignores the admissions, exclusions and
 *   key recoveries since its cut-off, because a registrar may have forged them.
 *
 * A list vote has a cut-off too. It refuses nobody for it, but a ballot that a
 * roll vote would refuse is "recent", and makes the result wait.
 *
 * The answer has two parts. Whether an account counts is fixed by the vote's
 * snapshot (accounts_power_at), so tallies never change afterwards. Whether a
 * key may cast that account's ballot depends on the register as it is now.
 * Before a vote opens, the snapshot is the one that the present state would
 * give. This module checks neither the state of the vote nor the ballot. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_ELIGIBILITY_H
#define BCAI_GOVERNANCE_AUTHORITY_ELIGIBILITY_H

#include "governance/governance.h"

struct edge;

enum electorate_kind {
	/* Without protection, an emergency vote, or a resolution that was
	 * submitted before PROTOCOL_LIST_VOTES. */
	VOTE_ORDINARY,
	VOTE_LIST,
	VOTE_ROLL, /* also a vote on the register without protection */
};

enum electorate_kind eligibility_kind(const struct proposal *p);
/* "list" or "roll"; NULL for an ordinary vote. */
const char *electorate_kind_name(enum electorate_kind kind);

enum signing_key {
	KEY_CURRENT,
	KEY_FORMER,  /* the one that `former_key` names below */
	KEY_PENDING, /* of an approved replacement; SPEC members 6.9 */
};

enum voter_verdict {
	VOTER_ADMITTED,
	VOTER_NOT_COUNTED,  /* no member, or no power, at the snapshot */
	VOTER_ON_PROBATION, /* joined at or after a roll vote's cut-off */
	VOTER_MUST_ACCEPT,  /* counts, and has a link that works */
	VOTER_NEEDS_LINK,   /* counts, and has none */
	VOTER_KEY_TOO_NEW,
	VOTER_KEY_REPLACED,
	VOTER_KEY_PENDING, /* not a first ballot in a list vote */
};

struct eligibility {
	enum voter_verdict verdict;
	bool counts; /* the account has power in the vote */
	/* The earlier key that casts the ballot in a roll vote, or NULL. */
	const struct public_key *former_key;
	/* After a refusal: the earliest opening of a vote of this kind in which
	 * it does not apply, or 0 if no wait causes it. */
	uint64_t until_ms;
};

/* The proposal must be submitted, in voting, or from eligibility_plan. */
struct eligibility eligibility_of(const struct governance *g,
				  const struct proposal *p, uint32_t account,
				  enum signing_key key);
/* The same for the signer of a ballot, as an error with its explanation. */
MUST_USE enum err eligibility_check(const struct governance *g,
				    const struct governance_context *ctx,
				    const struct proposal *p,
				    struct err_text *text);
/* Whether the signer may replace `cast`, which it signed as a proxy. */
MUST_USE enum err eligibility_check_proxy(const struct governance *g,
					  const struct governance_context *ctx,
					  const struct proposal *p,
					  const struct governance_ballot *cast,
					  struct err_text *text);
bool eligibility_may_replace(const struct governance *g,
			     const struct proposal *p, uint32_t account,
			     const struct governance_ballot *cast);

/* Whether `p` is a list vote, and a roll vote with its cut-off would refuse the
 * member or the key. A later appeal or key change can alter the answer. */
bool eligibility_is_recent(const struct governance *g, const struct proposal *p,
			   uint32_t account, bool by_pending_key);
/* The same for a delegation and its principal. */
bool eligibility_delegation_is_recent(const struct governance *g,
				      const struct proposal *p,
				      const struct edge *delegation);

/* Whether the rules of list votes govern proposals that are submitted now. */
bool eligibility_has_list(const struct governance *g);
/* Whether the account would count in a list vote that opened now. */
bool eligibility_is_listed(const struct governance *g, uint32_t account);

/* The vote's snapshot or, until it opens, the expected one. */
struct snapshot eligibility_snapshot(const struct governance *g,
				     const struct proposal *p);

/* An account's place in the total of a snapshot. SPEC authority 2.5. */
enum base_place { NOT_IN_TOTAL, IN_BASE, OUTSIDE_BASE };

/* Sets `power` to what the account adds to the total. */
enum base_place eligibility_place(const struct governance *g,
				  const struct snapshot *at, uint32_t account,
				  struct power *power);

/* Fill `out` with what eligibility needs of a vote on these actions that is
 * submitted now and opens at `opens_ms`. */
void eligibility_plan(const struct governance *g, struct proposal *out,
		      const struct action_list *actions, uint64_t opens_ms);

#endif

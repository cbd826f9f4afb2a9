/* Forecasts of a vote: its rules, dates and voters at the opening, and any
 * cause for which no ballots can pass it. SPEC meetings 7.3.
 *
 * This module has no rule of its own. It calls the functions that later submit,
 * open and close the vote, on a copy of the state with a later time. A forecast
 * assumes honest trustees, no halt and no further transaction, except that a
 * chair opens an item as early as possible. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_FORECAST_H
#define BCAI_GOVERNANCE_AUTHORITY_FORECAST_H

#include "governance/authority/eligibility.h"
#include "governance/meetings/meeting.h"

#define FORECAST_REFUSED_MAX 32U

enum vote_obstacle {
	VOTE_OBSTACLE_NONE,
	VOTE_OBSTACLE_TOO_MANY_MEMBERS, /* for a secret vote */
	VOTE_OBSTACLE_NO_SEAT,
	VOTE_OBSTACLE_ROLL_DOUBLES,
	VOTE_OBSTACLE_QUORUM,
	VOTE_OBSTACLE_VETOED,
	/* Attendance or the chair can end the vote before the roll doubles. */
	VOTE_OBSTACLE_ROLL_DOUBLES_LATER,
};

/* NULL for VOTE_OBSTACLE_NONE and for an unknown number. */
const char *vote_obstacle_name(uint32_t obstacle);

/* A vote that has not been submitted. Its actions have passed
 * actions_check_form. */
struct vote_plan {
	enum proposal_type type;
	enum privacy privacy;
	struct hash text_hash;
	struct action_list actions;
	uint64_t starts_ms, ends_ms; /* 0: the default */
	bool is_item;		     /* of a meeting that begins at starts_ms */
};

struct vote_forecast {
	/* The proposal with the rules, dates and total of its opening. */
	struct proposal vote;
	enum vote_obstacle obstacle;
	/* Only for a plan: an opening without the obstacle, in whole minutes,
	 * or 0 if waiting does not help. With up to 4,096 accounts, the first
	 * such minute is at most a thousandth of the probation earlier. */
	uint64_t retry_ms;
	/* Only for a submitted election: it is cancelled unless somebody
	 * stands. */
	bool lacks_candidates;
	/* A pending decision or register act can change the forecast. */
	bool is_provisional;
	/* Only for a plan: clients refuse to submit it. */
	bool is_blocked;
	struct item_terms terms;
	uint32_t awaited; /* see item_plan_awaited */

	/* Numbers of members; 0 unless heads count. */
	uint32_t base;
	uint32_t voters; /* who can cast a ballot, if necessary with a link */
	uint32_t quorum; /* the highest of all sets */
	uint32_t attendance; /* that a short vote needs to end on time */
	/* Listed members who have not accepted a link. In a roll vote, only
	 * those who could not vote even after accepting. */
	uint32_t without_access;
	uint32_t on_probation;
	uint32_t new_keys; /* only a former key can vote */
	/* The first accounts of the last two groups. */
	uint32_t refused[FORECAST_REFUSED_MAX], refused_count;
};

/* `now_ms` is the expected time of the next block. Where heads count, the first
 * two functions are linear in the number of accounts. */

void forecast_plan(struct vote_forecast *out, const struct governance *g,
		   const struct vote_plan *plan, uint64_t now_ms);
/* The proposal is a draft, submitted or in voting. In voting, only `vote`,
 * `obstacle` and `is_provisional` are set, and the quorum is not examined. */
void forecast_proposal(struct vote_forecast *out, const struct governance *g,
		       const struct proposal *p, uint64_t now_ms);

/* The end of a proposal in voting, if no further ballot is cast. It includes
 * the continuation of a short vote, and the extension by a detector alert. */
uint64_t forecast_end_ms(const struct governance *g, const struct proposal *p);

/* Only the rules of a plan that is submitted in the latest block. */
struct rules forecast_rules(const struct governance *g,
			    const struct vote_plan *plan);
/* Only the rules, dates, seats and candidates of a submitted proposal that
 * becomes due at `opens_ms`. */
void forecast_opening(struct vote_forecast *out, const struct governance *g,
		      const struct proposal *p, uint64_t opens_ms);

#endif

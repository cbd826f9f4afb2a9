/* The recount's model of one vote, and the steps that fill and evaluate it. */
#ifndef BCAI_NODESIM_RECOUNT_POLL_H
#define BCAI_NODESIM_RECOUNT_POLL_H

#include "counting/count.h"
#include "governance/governance.h"
#include "tests/nodesim/sim.h"

#define POLL_OPTIONS_MAX 32U

typedef unsigned __int128 wide;

struct poll_account {
	/* As of the snapshot. An ineligible account has no power. */
	struct power own;
	bool is_eligible, is_outside_base;
	uint32_t delegate; /* of the effective delegation, or NO_ACCOUNT */
	struct {
		uint32_t delegate;
		uint64_t amount;
	} limited[LIMIT_DELEGATIONS];
	uint32_t limited_count;

	/* The last ballot. */
	unsigned order;			  /* of its transaction; 0: no ballot */
	uint32_t choice;		  /* enum choice */
	uint32_t marks[POLL_OPTIONS_MAX]; /* by option; 0: no mark */
	struct power delegated;
	uint64_t weight; /* in an election; 0 without marks */
};

struct poll {
	struct proposal proposal; /* as of the opening */
	struct count_rules rules; /* no options in a motion */
	struct tally tally;
	uint32_t outside_base;
	uint32_t count;
	struct poll_account accounts[];
};

#define EACH_ACCOUNT(a, poll)                                                  \
	for (__auto_type(a) = (poll)->accounts;                                \
	     (a) < (poll)->accounts + (poll)->count; (a)++)

/* Read the ballots from the finalised transactions. Hidden ballots get the
 * choices that their voters encrypted, if `is_decrypted`. */
void poll_collect_ballots(struct poll *poll, bool is_decrypted);
/* Assign the delegated power, and set the tally and the weights. */
void poll_add_up(struct poll *poll);
/* REASON_NONE if the tally passes. */
enum proposal_reason poll_verdict(const struct poll *poll);

/* The sum of weight times mark; 0 for a withdrawn option. */
wide poll_total(const struct poll *poll, uint32_t option);
/* The winners in order of election, by any method and by particular methods. */
struct count_list poll_winners(const struct poll *poll);
struct count_list poll_stv(const struct poll *poll);
struct count_list poll_meek(const struct poll *poll);
struct count_list poll_equal_shares(const struct poll *poll);

#endif

/* Voters who cast their ballots at the same moment. Nodes store such ballots in
 * runs and pages (db/ballot_pages.h), which single ballots never reach. */
#ifndef BCAI_NODESIM_CROWD_H
#define BCAI_NODESIM_CROWD_H

#include "tests/nodesim/host.h"

/* Enough to fill more than one page. */
#define CROWD_MAX 240U

/* Add an account with little voting power to the genesis. */
const struct secret_key *crowd_add_account(void);
/* Add this many voters to the genesis. */
void crowd_add_voters(unsigned count);
/* The same with a number that the seed chooses. */
void crowd_plan(void);

/* Let all voters vote through this node on a proposal that is open there.
 * Returns false if there is no such proposal, or the node does not respond. */
bool crowd_vote(struct host *h);
/* Let some voters submit many transactions to this node, if it responds. Only
 * the first calls of a run have an effect, to bound the CPU time. */
void crowd_burst(struct host *h);
/* Start or stop voting through random nodes. */
void crowd_generate(bool is_on);

#endif

/* The common steps of the scenarios with a secret vote of several members. */
#ifndef BCAI_NODESIM_SECRET_H
#define BCAI_NODESIM_SECRET_H

#include "tests/nodesim/sealed.h"

/* Prepare a network with one vote for each member, and with `count` voters. */
void secret_plan(uint32_t count);
/* Submit a secret motion, and wait until every voter's ballot is finalised. */
const struct sealed_vote *secret_hold_vote(void);
/* Wait for the end of the vote, and compare its tally with the ballots. */
void secret_expect_result(const struct sealed_vote *vote);

#endif

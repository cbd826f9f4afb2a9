/* A naive recount of the voters and the quorum's base of protected votes. */
#ifndef BCAI_TESTS_GENERATOR_WALK_ROLL_H
#define BCAI_TESTS_GENERATOR_WALK_ROLL_H

#include "governance/governance.h"

/* Whether the figures of every open, protected vote equal the recount. */
bool walk_roll_is_true(const struct governance *g);

#endif

/* One action of each kind, every field set, for tests of codec and rules. */
#ifndef BCAI_TESTS_ACTION_SAMPLES_H
#define BCAI_TESTS_ACTION_SAMPLES_H

#include "governance/proposals/actions.h"

/* The kinds before the election, which cannot share a list with others. */
#define ACTION_SAMPLES (ACTION_ELECTION - 1)

/* In order of their kinds, 1 to ACTION_SAMPLES. */
void action_samples(struct action out[ACTION_SAMPLES]);

#endif

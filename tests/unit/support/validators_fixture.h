/* Fixture of a network whose validators propose blocks and are voted in and
 * out. The epoch changes when the next validator set is ready. */
#ifndef BCAI_TESTS_VALIDATORS_FIXTURE_H
#define BCAI_TESTS_VALIDATORS_FIXTURE_H

#include "tests/unit/support/governance_fixture.h"

#define ROUNDS 12u /* enough for a validator to count as absent */
#define NOBODY 99u

struct net {
	struct test_gov n;
	struct map map;
	uint32_t epoch; /* of the last block */
};

struct public_key validator_key_of(uint32_t validator);
/* Each validator has weight 100. */
void net_init(struct net *t, uint32_t validators, uint32_t protocol);
void net_fini(struct net *t);
/* One block, 10 ms after the last. */
void net_begin(struct net *t, uint32_t proposer);
void net_end(struct net *t);
/* Run `count` rounds in which every validator except `down` proposes. */
void net_rounds(struct net *t, uint32_t count, uint32_t down);
/* Within a block. */
enum err net_try_weigh(struct net *t, uint32_t validator, uint64_t weight);
void net_weigh(struct net *t, uint32_t validator, uint64_t weight);
/* In a block of its own. */
void net_decide(struct net *t, uint32_t validator, uint64_t weight);
/* The validator's weight in the next set, or 0 if it is not in that set or
 * there is no next set. */
uint64_t next_weight(const struct net *t, uint32_t validator);

#endif

/* Fixture of a node that has data for every RPC method, and the history behind
 * that data. */
#ifndef BCAI_TESTS_TALKATIVE_FIXTURE_H
#define BCAI_TESTS_TALKATIVE_FIXTURE_H

#include "tests/unit/support/admin_fixture.h"

#define TALKATIVE_CHAIN 31337u

/* Backend for a server whose context is a struct fake. It omits the JSON that
 * the node builds itself: audit_tail and simulate. */
extern const struct admin_backend TALKATIVE;
struct fake *talkative_open(void);
void talkative_close(struct fake *f);

/* Proposal 1 is in voting, with a ballot and a veto; account 16 has delegated;
 * there is no chain. */
void history_begin(void);
/* The vote has ended. A chain is open, with a settled chain batch, a signed one
 * and a confirmed anchor. The council has acted, and stake is in transit. The
 * only validator is to get weight 2, but has not signed that rotation for the
 * gateway. */
void history_go_on(void);
/* The validator signs the rotation and gets the new weight. */
void history_turn(void);
/* Replace the network by one with a membership register. Account 1 is the
 * registrar, has issued one invitation, and proposes to exclude account 2,
 * whose guardian it is. */
void history_of_members(void);
void history_end(void);

#endif

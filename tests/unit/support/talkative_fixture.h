/* A node that has something to tell to every question, and the history that it
 * tells of. */
#ifndef BCAI_TESTS_TALKATIVE_FIXTURE_H
#define BCAI_TESTS_TALKATIVE_FIXTURE_H

#include "tests/unit/support/admin_fixture.h"

#define TALKATIVE_CHAIN 31337u

/* For a server with a struct fake as its context. It does not write what the
 * node itself writes as JSON: audit_tail, simulate. */
extern const struct admin_backend TALKATIVE;
struct fake *talkative_open(void);
void talkative_close(struct fake *f);

/* Proposal 1 is in voting, with a ballot and a veto; account 16 has delegated;
 * there is no chain. */
void history_begin(void);
/* It has ended; a chain is open, with a batch that is settled, one that is
 * signed, a confirmed anchor; the council has acted, stake is on its way. The
 * only validator is to get weight 2, and has not signed that for the gateway.
 */
void history_go_on(void);
/* He signs, and has it. */
void history_turn(void);
/* In its place another network, with a register: account 1 is its registrar,
 * has invited one, and wants to exclude account 2, whose guardian it is. */
void history_of_members(void);
void history_end(void);

#endif

/* A club for tests of version 6. Every block is also applied to a ledger that
 * was read back from the records before it, and both must come to the same
 * root.
 *
 * People are numbers, as for account_key. The first MEMBERS are in the genesis,
 * as "member-0" and so on. 0, 1 and 2 are registrars, of whom two must approve;
 * 3 is the council. */
#ifndef BCAI_TESTS_MEMBERS_FIXTURE_H
#define BCAI_TESTS_MEMBERS_FIXTURE_H

#include "governance/members/members.h"
#include "governance/payload.h"
#include "tests/unit/support/ledger_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define MEMBERS	  9
#define VALIDATOR 1000
#define DELAY_MS  3000 /* of replacements and exclusions */

extern struct world *club;

/* The genesis alone, for world_start; then that of a club with one vote for
 * each member, or with tokens, started. */
void club_plan(uint32_t protocol);
int club_of_heads(void **state);
int club_of_tokens(void **state);
int club_close(void **state);
#define HEADS(test)                                                            \
	cmocka_unit_test_setup_teardown(test, club_of_heads, club_close)
#define TOKENS(test)                                                           \
	cmocka_unit_test_setup_teardown(test, club_of_tokens, club_close)

const struct governance *gov(void);
uint32_t index_of(uint32_t who);
enum member_state state_of(uint32_t who);
const struct proposal *proposal_of(uint32_t number);
const struct register_act *act_of(uint32_t number);
struct bytes words(const char *text);

/* A block that much later, in steps or without transactions. */
void club_begin(uint64_t later_ms);
enum err club_apply(uint32_t who, struct payload payload);
void club_end(void);
void club_wait(uint64_t ms);

/* A block of one transaction: its result, or why it has none. */
enum err club_send(uint32_t who, struct payload payload);
#define assert_gets(who, payload, err)                                         \
	assert_int_equal(club_send(who, payload), err)
#define assert_does(who, payload) assert_gets(who, payload, ERR_OK)

/* Payloads; lists last until the next of their kind is made. */
struct key_list keys_of(uint32_t first, uint32_t count);
struct payload name_is(const char *name);
struct payload accept_as(uint32_t who, const char *name);
struct payload guardians(uint32_t first, uint32_t count, uint32_t threshold);
struct payload invite(uint32_t first, uint32_t count);
struct payload withdraw(uint32_t first, uint32_t count);
struct payload replace(uint32_t who, uint32_t by);
struct payload exclude(uint32_t who);
struct payload approve(uint32_t act);
struct payload object(uint32_t act);
struct payload resign(void);
struct payload propose(enum proposal_type type, struct action action);
struct payload set_parameter(enum proposal_type type, const char *key,
			     uint64_t value);
struct payload appeal(uint32_t act);
struct payload ballot(uint32_t proposal, enum choice choice);
struct payload delegate_to(uint32_t who);
struct payload pay(uint32_t who, uint64_t amount);

/* Registrars 0 and 1 approve it; returns the act's number. */
uint32_t enact(struct payload act);

/* Submitted and in voting; returns its number. */
uint32_t open_vote(uint32_t who, struct payload proposal);

/* Until the proposal has ended; before that, 0, 1 and 2 vote so. */
enum proposal_state see_out(uint32_t number);
enum proposal_state decide(uint32_t number, enum choice choice);

#endif

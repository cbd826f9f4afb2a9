/* Fixture for tests of the membership rules: a club with a membership register.
 * Every block is also applied to a ledger reloaded from the preceding records,
 * and both ledgers must reach the same state root.
 *
 * People are identified by numbers, as in account_key. The first MEMBERS are in
 * the genesis, named "member-0" and so on. 0, 1 and 2 are registrars, of whom
 * two must approve; 3 is the council. */
#ifndef BCAI_TESTS_MEMBERS_FIXTURE_H
#define BCAI_TESTS_MEMBERS_FIXTURE_H

#include "base/protocol.h"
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

#define CONTESTED_MS 10000 /* delay of a contested replacement */

extern struct world *club;
/* The second ledger is reloaded before every n-th block (default: 1). */
extern uint32_t club_reload_interval;

/* club_plan prepares only the genesis, for world_start. The following functions
 * also start the club, with one vote per member or with tokens. `state` points
 * to a pointer to the protocol version. */
void club_plan(uint32_t protocol);
int club_of_heads(void **state);
int club_of_tokens(void **state);
int club_close(void **state);
#define CLUB_TEST(version, test, setup)                                        \
	{                                                                      \
#test "_v" #version, test, setup, club_close, &(uint32_t)      \
		{                                                              \
			version                                                \
		}                                                              \
	}
#define HEADS_IN(version, test)	 CLUB_TEST(version, test, club_of_heads)
#define TOKENS_IN(version, test) CLUB_TEST(version, test, club_of_tokens)
/* Run the test with the first and with the second generation of the rules. */
#define HEADS(test)  HEADS_IN(6, test), HEADS_IN(9, test)
#define TOKENS(test) TOKENS_IN(6, test), TOKENS_IN(9, test)

bool club_runs_version_9(void);
/* Pass a proposal to upgrade to version 9, or from there to 10. Later,
 * club_upgrade activates that version, which takes one second of block time. */
void club_schedule_upgrade(void);
void club_upgrade(void);

const struct governance *gov(void);
uint32_t index_of(uint32_t who);
enum member_state state_of(uint32_t who);
const struct proposal *proposal_of(uint32_t number);
const struct register_act *act_of(uint32_t number);
struct bytes words(const char *text);
bool is_key_of(const struct public_key *key, uint32_t who);

/* A block that much later, either built in steps or empty. */
void club_begin(uint64_t later_ms);
enum err club_apply(uint32_t who, struct payload payload);
void club_end(void);
void club_wait(uint64_t ms);
/* The same, for a block that records lost history. */
void club_restore(uint64_t ms);

/* Apply a block with one transaction. Returns its result, or the reason why it
 * was not included. */
enum err club_send(uint32_t who, struct payload payload);
#define assert_gets(who, payload, err)                                         \
	assert_int_equal(club_send(who, payload), err)
#define assert_does(who, payload) assert_gets(who, payload, ERR_OK)

/* Payload builders. A list stays valid until the next list of its kind is
 * built. */
struct key_list keys_of(uint32_t first, uint32_t count);
struct payload name_is(const char *name);
struct payload accept_as(uint32_t who, const char *name);
struct payload guardians(uint32_t first, uint32_t count, uint32_t threshold);
struct payload invite(uint32_t first, uint32_t count);
struct payload withdraw(uint32_t first, uint32_t count);
struct payload replace(uint32_t who, uint32_t by);
struct payload link_wallet(uint32_t wallet, bool recovery);
/* The new key sends this payload. */
struct payload recover_by_wallet(uint32_t who, uint32_t wallet);
struct payload exclude(uint32_t who);
struct payload approve(uint32_t act);
struct payload object(uint32_t act);
struct payload resign(void);
struct payload propose(enum proposal_type type, struct action action);
struct payload set_parameter(enum proposal_type type, const char *key,
			     uint64_t value);
struct payload appeal(uint32_t act);
struct payload elect(uint32_t first, uint32_t count, uint32_t threshold);
struct payload ballot(uint32_t proposal, enum choice choice);
struct payload delegate_to(uint32_t who);
struct payload pay(uint32_t who, uint64_t amount);

/* Registrars 0 and 1 approve the act. Returns its number. */
uint32_t enact(struct payload act);
/* The same, and wait until the act is done. */
uint32_t carry_through(struct payload act);
/* `who` appeals against the act, and the appeal passes. */
void overturn(uint32_t who, uint32_t act);

/* Submit a proposal and open its vote. Returns its number. */
uint32_t open_vote(uint32_t who, struct payload proposal);

/* Run until the proposal has ended, optionally after 0, 1 and 2 have voted with
 * the given choice. */
enum proposal_state see_out(uint32_t number);
enum proposal_state decide(uint32_t number, enum choice choice);

#endif

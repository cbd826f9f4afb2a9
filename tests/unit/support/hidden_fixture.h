/* Fixture for tests of hidden votes, in the club of members_fixture.h. Trustee
 * i is the person VALIDATOR + i, and its seed is the byte i followed by zeros.
 */
#ifndef BCAI_TESTS_HIDDEN_FIXTURE_H
#define BCAI_TESTS_HIDDEN_FIXTURE_H

#include "governance/hidden/ballot.h"
#include "governance/hidden/hidden.h"
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/members_fixture.h"

#define TRUSTEES 4U
#define ROUND_MS 3000U
#define WAIT_MS	 60000U
#define NOBODY	 UINT32_MAX

/* The data of the last message_of, and of the last encrypted ballot. */
extern uint8_t message[TRUSTEE_MESSAGE_BYTES];
extern uint8_t field[HIDDEN_FIELD_BYTES];

uint64_t *parameters(void);
/* No two groups of members have the same stake, so counts have no ties. */
void plan(uint32_t validators);
uint32_t latest(void);
const struct hidden_vote *record_of(uint32_t number);
const struct trustee *trustee_of(uint32_t number, uint32_t index);
struct payload message_of(uint32_t number, uint32_t index);
struct payload seed_lost(uint32_t number);
/* One block with the messages of all awaited trustees but one. */
void round_without(uint32_t number, uint32_t absent);
void run_until(uint32_t number, enum hidden_phase phase);
void wait_until(uint64_t time_ms);
void open_voting(uint32_t number);
void end_voting(uint32_t number);
void assert_ended(uint32_t number, enum proposal_state state,
		  enum proposal_reason reason);
/* A digit for each trustee's fault. */
const char *faults(uint32_t number);
/* Valid until the next call. */
struct payload encrypted(uint32_t who, uint32_t number, struct ballot plain,
			 const struct count_rules *rules);
struct payload hidden(uint32_t who, uint32_t number, enum choice choice);
void vote_and_end(uint32_t number, uint32_t voters);
struct record *stored(struct governance_key key);
struct ballot_record stored_ballot(uint32_t number, uint32_t who);
struct payload election(enum count_method method, uint32_t options,
			struct count_rules *rules);
/* Valid until the next call. */
struct ballot marked(const struct count_rules *rules, uint32_t who);
/* With so many points, a plaintext has room for seven candidates. */
struct payload council_election(uint32_t listed, struct count_rules *rules);

#endif

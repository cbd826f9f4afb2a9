/* Ballots: who may vote and when, replacement, and many in one transaction. */
#include "tests/unit/support/governance_fixture.h"

#include "base/protocol.h"
#include "governance/records/records.h"
#include "governance/voting/ballots.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static struct bytes repeat(char c, size_t count)
{
	static char many[LIMIT_REASON_BYTES + 1];

	memset(many, c, sizeof(many));
	return (struct bytes){(const uint8_t *)many, count};
}

static void admission_refuses_votes_once_the_end_has_passed(void **state)
{
	const struct ballot ballot = {.proposal = 1, .choice = CHOICE_FOR};
	const struct payload vote = {.kind = PAYLOAD_VOTE,
				     .vote = {&ballot, 1}};
	struct governance_context ctx = {.account = ALICE, .nonce = 99};
	struct test_gov n;

	(void)state;
	gov_init_five(&n);
	gov_open(&n, ALICE, TYPE_EMERGENCY);
	ctx.time_ms = gov_see(&n, 1)->voting_end_ms - 1;
	assert_int_equal(governance_check(n.g, &ctx, &vote, NULL), ERR_OK);
	ctx.time_ms++;
	assert_int_equal(governance_check(n.g, &ctx, &vote, NULL),
			 ERR_NOT_VOTING);
	gov_fini(&n);
}

static void who_may_vote_is_decided_by_stake_or_reputation(void **state)
{
	struct test_gov n;

	(void)state;
	gov_init_five(&n);
	gov_open(&n, ALICE, TYPE_TECHNICAL);
	assert_int_equal(gov_vote(&n, CAROL, 1, CHOICE_FOR), ERR_OK);
	assert_int_equal(gov_vote(&n, DAVE, 1, CHOICE_FOR), ERR_OK);
	assert_int_equal(gov_vote(&n, ERIN, 1, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	assert_true(governance_account(n.g, DAVE)->eligible);
	assert_false(governance_account(n.g, ERIN)->eligible);
	gov_fini(&n);
	gov_init_five(&n);
	gov_account(&n, 1, 0); /* vote.min_stake exactly */
	assert_true(governance_account(n.g, 5)->eligible);
	assert_null(governance_account(n.g, 6));
	gov_fini(&n);
}

static void a_later_ballot_replaces_the_earlier_one(void **state)
{
	const struct governance_ballot *b;
	const struct tally *t;
	struct test_gov n;
	uint32_t position = 9;

	(void)state;
	gov_init_five(&n);
	gov_open(&n, ALICE, TYPE_STANDARD);
	gov_vote(&n, BOB, 1, CHOICE_FOR);
	gov_vote(&n, ALICE, 1, CHOICE_FOR);
	gov_sleep(&n, 5);
	gov_vote(&n, BOB, 1, CHOICE_AGAINST);
	t = &gov_see(&n, 1)->tally;
	assert_int_equal(t->choice[0].voters, 1);
	assert_int_equal(t->choice[1].voters, 1);
	assert_int_equal(t->choice[1].power.tokens, 20000 * TOKEN);
	assert_int_equal(t->choice[1].power.reputation, 85 * POINT);
	assert_int_equal(governance_ballot_count(n.g, 1), 2);
	b = governance_ballot_of(n.g, 1, BOB, &position);
	assert_int_equal(position, 0);
	assert_ptr_equal(b, governance_ballot_at(n.g, 1, 0));
	assert_int_equal(b->choice, CHOICE_AGAINST);
	assert_int_equal(b->changes, 1);
	assert_int_equal(b->height, n.height);
	assert_int_equal(governance_ballot_at(n.g, 1, 1)->account, ALICE);
	assert_null(governance_ballot_at(n.g, 1, 2));
	assert_null(governance_ballot_at(n.g, 2, 0));
	assert_null(governance_ballot_of(n.g, 1, CAROL, NULL));
	assert_null(governance_ballot_of(n.g, 2, CAROL, NULL));
	assert_int_equal(governance_ballot_count(n.g, 2), 0);
	assert_int_equal(governance_account(n.g, BOB)->voted, 1);
	assert_true(governance_ballot_weight(n.g, gov_see(&n, 1), BOB) ==
		    power_quadratic(20000 * TOKEN));
	gov_fini(&n);
}

static void a_ballot_is_replaced_at_most_16_times(void **state)
{
	struct test_gov n;

	(void)state;
	gov_init_five(&n);
	gov_open(&n, ALICE, TYPE_STANDARD);
	for (uint32_t i = 0; i < 17; i++)
		assert_int_equal(gov_vote(&n, BOB, 1, 1 + i % 3), ERR_OK);
	assert_int_equal(gov_vote(&n, BOB, 1, CHOICE_FOR),
			 ERR_TOO_MANY_CHANGES);
	assert_int_equal(governance_ballot_at(n.g, 1, 0)->changes, 16);
	assert_int_equal(governance_ballot_at(n.g, 1, 0)->choice,
			 CHOICE_AGAINST);
	gov_fini(&n);
}

static void an_older_nonce_does_not_replace_a_ballot(void **state)
{
	struct test_gov n;

	(void)state;
	gov_init_five(&n);
	gov_open(&n, ALICE, TYPE_STANDARD);
	n.nonce = 40;
	assert_int_equal(gov_vote(&n, BOB, 1, CHOICE_FOR), ERR_OK);
	n.nonce = 39;
	assert_int_equal(gov_vote(&n, BOB, 1, CHOICE_AGAINST),
			 ERR_OLDER_BALLOT);
	n.nonce = 40;
	assert_int_equal(gov_vote(&n, BOB, 1, CHOICE_AGAINST),
			 ERR_OLDER_BALLOT);
	n.nonce = 41;
	assert_int_equal(gov_vote(&n, BOB, 1, CHOICE_AGAINST), ERR_OK);
	gov_fini(&n);
}

/* Bob's paper on `voted`, with the hash of the ids of `read`. */
static enum err cast_paper(struct test_gov *n, const uint32_t voted[2],
			   const uint32_t read[2], bool with_id)
{
	struct ballot ballots[2] = {{voted[0], CHOICE_FOR},
				    {voted[1], CHOICE_AGAINST}};
	struct payload p = {PAYLOAD_VOTE, .vote = {ballots, 2, true}};

	hash_two(&p.vote.ids_hash, "bcai-gov/proposal-ids/1",
		 &gov_see(n, read[0])->id, &gov_see(n, read[1])->id);
	ballots[1].has_id = with_id;
	ballots[1].id = gov_see(n, read[1])->id;
	return gov_apply(n, BOB, &p, NULL);
}

static void one_hash_names_what_was_read(void **state)
{
	static const struct {
		const char *name;
		uint32_t protocol, voted[2], read[2];
		enum err want;
		bool with_id;
	} CASES[] = {
		{"the right hash", PROTOCOL_IDS_HASH, {1, 2}, {1, 2}, ERR_OK},
		{"in any order", PROTOCOL_IDS_HASH, {2, 1}, {2, 1}, ERR_OK},
		{"another text",
		 PROTOCOL_IDS_HASH,
		 {1, 2},
		 {1, 3},
		 ERR_OTHER_PROPOSAL},
		{"another order",
		 PROTOCOL_IDS_HASH,
		 {1, 2},
		 {2, 1},
		 ERR_OTHER_PROPOSAL},
		{"no such proposal",
		 PROTOCOL_IDS_HASH,
		 {1, 4},
		 {1, 2},
		 ERR_UNKNOWN_PROPOSAL},
		{"a draft", PROTOCOL_IDS_HASH, {1, 3}, {1, 3}, ERR_NOT_VOTING},
		{"an id beside it",
		 PROTOCOL_IDS_HASH,
		 {1, 2},
		 {1, 2},
		 ERR_MALFORMED,
		 true},
		{"too early",
		 PROTOCOL_IDS_HASH - 1,
		 {1, 2},
		 {1, 2},
		 ERR_MALFORMED},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct test_gov n;

		gov_init(&n, NULL);
		governance_set_protocol(n.g, CASES[i].protocol);
		gov_account(&n, 5000, 0);
		gov_account(&n, 5000, 0);
		gov_open(&n, ALICE, TYPE_STANDARD);
		gov_open(&n, ALICE, TYPE_STANDARD);
		gov_submit(&n, ALICE, TYPE_STANDARD, true, NULL);
		if (cast_paper(&n, CASES[i].voted, CASES[i].read,
			       CASES[i].with_id) != CASES[i].want)
			fail_msg("%s: %s", CASES[i].name, n.text.text);
		for (uint32_t number = 1; number <= 2; number++)
			assert_int_equal(governance_ballot_count(n.g, number),
					 CASES[i].want == ERR_OK);
		gov_fini(&n);
	}
}

static void a_hash_that_was_taken_fits_no_other_paper(void **state)
{
	static const uint32_t TAKEN[] = {1, 2}, TURNED[] = {2, 1},
			      OTHER[] = {1, 3};
	struct ballot first = {1, CHOICE_FOR};
	struct payload shorter = {PAYLOAD_VOTE, .vote = {&first, 1, true}};
	struct test_gov n;

	(void)state;
	gov_init(&n, NULL);
	governance_set_protocol(n.g, PROTOCOL_IDS_HASH);
	gov_account(&n, 5000, 0);
	gov_account(&n, 5000, 0);
	for (int i = 0; i < 3; i++)
		gov_open(&n, ALICE, TYPE_STANDARD);
	hash_two(&shorter.vote.ids_hash, "bcai-gov/proposal-ids/1",
		 &gov_see(&n, 1)->id, &gov_see(&n, 2)->id);
	/* Twice, for what was refused must not be remembered either. */
	for (int i = 0; i < 2; i++)
		assert_int_equal(cast_paper(&n, TAKEN, OTHER, false),
				 ERR_OTHER_PROPOSAL);
	assert_int_equal(cast_paper(&n, TAKEN, TAKEN, false), ERR_OK);
	assert_int_equal(cast_paper(&n, TURNED, TAKEN, false),
			 ERR_OTHER_PROPOSAL);
	assert_int_equal(cast_paper(&n, OTHER, TAKEN, false),
			 ERR_OTHER_PROPOSAL);
	assert_int_equal(cast_paper(&n, TAKEN, OTHER, false),
			 ERR_OTHER_PROPOSAL);
	assert_int_equal(gov_apply(&n, BOB, &shorter, NULL),
			 ERR_OTHER_PROPOSAL);
	/* Without a hash nothing of a vote's field for it was checked. */
	shorter.vote.has_ids_hash = false;
	assert_int_equal(gov_apply(&n, BOB, &shorter, NULL), ERR_OK);
	shorter.vote.has_ids_hash = true;
	assert_int_equal(gov_apply(&n, BOB, &shorter, NULL),
			 ERR_OTHER_PROPOSAL);
	assert_int_equal(cast_paper(&n, TAKEN, TAKEN, false), ERR_OK);
	gov_fini(&n);
}

/* Their low bits, by which slots are told apart, are all the same. */
static void ballots_of_accounts_that_look_alike_are_found(void **state)
{
	enum { COUNT = 3000 };
	struct ballots b = {0};
	uint32_t account[2 * COUNT];
	uint32_t x = 0;

	(void)state;
	for (uint32_t i = 0; i < 2 * COUNT; i++) {
		account[i] = x << 8; /* No value comes again within 65,536. */
		x = (x * 25173 + 13849) & 0xffff;
	}
	for (uint32_t i = 0; i < COUNT; i++) {
		struct governance_ballot one = {0};

		ballot_set(&one, account[i], CHOICE_FOR, 0);
		assert_null(ballots_find(&b, account[i]));
		ballots_add(&b, &one);
	}
	for (uint32_t i = 0; i < COUNT; i++) {
		assert_ptr_equal(ballots_find(&b, account[i]), &b.list[i]);
		assert_null(ballots_find(&b, account[COUNT + i]));
	}
	ballots_fini(&b);
}

static void one_transaction_carries_ballots_for_128_proposals(void **state)
{
	struct ballot ballots[LIMIT_TX_BALLOTS + 1] = {0};
	struct payload vote = {.kind = PAYLOAD_VOTE,
			       .vote = {ballots, LIMIT_TX_BALLOTS}};
	struct governance_params params;
	struct test_gov n;
	size_t events;

	(void)state;
	gov_params(&params);
	assert_int_equal(
		governance_param_set(&params, "proposal.max_open", 200, NULL),
		ERR_OK);
	params.value[PARAM_PROPOSAL_MAX_PER_EPOCH] = 200;
	gov_init(&n, &params);
	gov_account(&n, 5000, 0);
	for (uint32_t i = 0; i < LIMIT_TX_BALLOTS; i++) {
		gov_submit(&n, 0, TYPE_EMERGENCY, false, NULL);
		ballots[i].proposal = i + 1;
		ballots[i].choice = CHOICE_FOR;
	}
	gov_sleep(&n, 1);
	governance_events(n.g, &events);
	assert_int_equal(events, LIMIT_TX_BALLOTS);

	/* All or nothing: the last of them is wrong. */
	ballots[LIMIT_TX_BALLOTS - 1].proposal = 999;
	assert_int_equal(gov_apply(&n, 0, &vote, NULL), ERR_UNKNOWN_PROPOSAL);
	ballots[LIMIT_TX_BALLOTS - 1].proposal = 1;
	assert_int_equal(gov_apply(&n, 0, &vote, NULL), ERR_DUPLICATE_BALLOT);
	assert_string_equal(n.text.text, "proposal 1");
	ballots[LIMIT_TX_BALLOTS - 1].proposal = LIMIT_TX_BALLOTS - 1;
	assert_int_equal(gov_apply(&n, 0, &vote, NULL), ERR_DUPLICATE_BALLOT);
	ballots[LIMIT_TX_BALLOTS - 1].proposal = LIMIT_TX_BALLOTS;
	vote.vote.count++;
	assert_int_equal(gov_apply(&n, 0, &vote, NULL), ERR_TOO_LARGE);
	vote.vote.count--;
	ballots[3].reason = repeat('r', LIMIT_REASON_BYTES + 1);
	assert_int_equal(gov_apply(&n, 0, &vote, NULL), ERR_TOO_LARGE);
	ballots[3].reason = text_of("\x01");
	assert_int_equal(gov_apply(&n, 0, &vote, NULL), ERR_MALFORMED);
	for (uint32_t i = 1; i <= LIMIT_TX_BALLOTS; i++)
		assert_int_equal(governance_ballot_count(n.g, i), 0);
	assert_int_equal(governance_account(n.g, 0)->voted, 0);

	ballots[3].reason = repeat('r', LIMIT_REASON_BYTES);
	assert_int_equal(gov_apply(&n, 0, &vote, NULL), ERR_OK);
	for (uint32_t i = 1; i <= LIMIT_TX_BALLOTS; i++)
		assert_int_equal(governance_ballot_count(n.g, i), 1);
	assert_int_equal(governance_account(n.g, 0)->voted, LIMIT_TX_BALLOTS);
	gov_fini(&n);
}

#define MANY_VOTERS 600u

static void count_ballot(void *context, struct bytes key, struct bytes value)
{
	uint8_t(*seen)[MANY_VOTERS] = context;
	struct reader r;
	uint32_t number;

	(void)value;
	reader_init(&r, key.data, key.size);
	if (read_u8(&r) != RECORD_BALLOT)
		return;
	number = read_u32(&r);
	seen[number - 1][read_u32(&r)]++;
}

/* More than are sorted at a time, and the last ones while the first go out. */
static void each_of_many_ballots_is_flushed_once(void **state)
{
	static uint8_t seen[LIMIT_TX_BALLOTS][MANY_VOTERS];
	struct ballot ballots[LIMIT_TX_BALLOTS] = {0};
	const struct payload vote = {.kind = PAYLOAD_VOTE,
				     .vote = {ballots, LIMIT_TX_BALLOTS}};
	struct test_gov n;

	(void)state;
	gov_init(&n, NULL);
	for (uint32_t i = 0; i < MANY_VOTERS; i++)
		gov_account(&n, 5000, 0);
	gov_account(&n, 50000000, 0); /* Without it no vote is settled. */
	for (uint32_t i = 0; i < LIMIT_TX_BALLOTS; i++) {
		ballots[i].proposal =
			gov_submit(&n, i, TYPE_EMERGENCY, false, NULL);
		ballots[i].choice = CHOICE_FOR + i % CHOICES;
	}
	gov_sleep(&n, 1);
	for (uint32_t i = 0; i < MANY_VOTERS; i++) {
		assert_int_equal(gov_apply(&n, i, &vote, NULL), ERR_OK);
		if (i == MANY_VOTERS - 10)
			assert_false(governance_flush_some(n.g, count_ballot,
							   seen, 70000));
	}
	governance_flush(n.g, count_ballot, seen);
	for (uint32_t i = 0; i < LIMIT_TX_BALLOTS * MANY_VOTERS; i++)
		assert_int_equal(seen[i / MANY_VOTERS][i % MANY_VOTERS], 1);
	gov_fini(&n);
}

TEST_SUITE(test_governance_ballots)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			admission_refuses_votes_once_the_end_has_passed),
		cmocka_unit_test(
			who_may_vote_is_decided_by_stake_or_reputation),
		cmocka_unit_test(a_later_ballot_replaces_the_earlier_one),
		cmocka_unit_test(a_ballot_is_replaced_at_most_16_times),
		cmocka_unit_test(an_older_nonce_does_not_replace_a_ballot),
		cmocka_unit_test(one_hash_names_what_was_read),
		cmocka_unit_test(a_hash_that_was_taken_fits_no_other_paper),
		cmocka_unit_test(ballots_of_accounts_that_look_alike_are_found),
		cmocka_unit_test(
			one_transaction_carries_ballots_for_128_proposals),
		cmocka_unit_test(each_of_many_ballots_is_flushed_once),
	};

	return cmocka_run_group_tests_name("governance ballots", tests, NULL,
					   NULL);
}

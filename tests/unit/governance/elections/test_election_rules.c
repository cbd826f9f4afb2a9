/* Tests that an election obeys the rules of its type and protocol version. The
 * fixture also applies every block to a reloaded state. */
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/members_fixture.h"

#include <string.h>

#include "tests/unit/support/suite.h"

static void set(const char *key, uint64_t value)
{
	assert_int_equal(genesis_param_set(&club->genesis, key, value, NULL),
			 ERR_OK);
}

static void plan(enum mechanism mechanism)
{
	club_plan(PROTOCOL_ELECTIONS);
	set("constitutional.mechanism", mechanism);
}

/* Option 1 dissolves the council, and option 2 keeps it. */
static struct payload election(enum count_method method)
{
	definition_begin(method, 2)->default_option =
		method == COUNT_SCHULZE ? 2 : 0;
	definition_attach(0, (struct action){.kind = ACTION_COUNCIL}, 1);
	return propose(TYPE_CONSTITUTIONAL, definition_action());
}

/* A ballot is an option, '=' for both options equally, or '>' or '<' for a
 * ranking of option 1 above or below option 2. */
static enum proposal_reason hold(enum count_method method, const char *ballots)
{
	const uint32_t number = open_vote(0, election(method));

	for (uint32_t who = 0; ballots[who]; who++) {
		const char c = ballots[who];
		const uint8_t marks[] = {0, c == '<' ? 2 : 1, 1,
					 c == '>' ? 2 : 1};
		const struct ballot b = {
			.proposal = number,
			.choice = CHOICE_FOR,
			.marks = {marks + (c == '2' ? 2 : 0),
				  c == '1' || c == '2' ? 2 : 4}};

		assert_does(who, vote(&b));
	}

	const bool executed = see_out(number) == STATE_EXECUTED;

	assert_int_equal(executed, proposal_of(number)->reason == REASON_NONE);
	club_wait(1);
	return proposal_of(number)->reason;
}

static void opponents_do_not_complete_the_quorum(void **state)
{
	(void)state;
	plan(MECHANISM_TOKEN);
	set("constitutional.quorum_bp", 5000);
	world_start(club);
	assert_int_equal(hold(COUNT_SINGLE, "11112"), REASON_BELOW_QUORUM);
	assert_int_equal(hold(COUNT_APPROVAL, "11112"), REASON_BELOW_QUORUM);
	assert_int_equal(hold(COUNT_APPROVAL, "1111="), REASON_NONE);
	assert_int_equal(hold(COUNT_SCHULZE, "1111="), REASON_BELOW_QUORUM);
	assert_int_equal(hold(COUNT_SCHULZE, "1111<"), REASON_BELOW_QUORUM);
	assert_int_equal(hold(COUNT_SCHULZE, "1111>"), REASON_NONE);
	assert_does(8, delegate_to(0));
	assert_int_equal(hold(COUNT_SINGLE, "11112"), REASON_NONE);
}

static void opponents_count_if_the_statutes_say_so(void **state)
{
	(void)state;
	plan(MECHANISM_TOKEN);
	set("constitutional.quorum_bp", 5000);
	set("constitutional.quorum_counts_against", 1);
	world_start(club);
	assert_int_equal(hold(COUNT_SINGLE, "11112"), REASON_NONE);
}

/* Eight small accounts outweigh the only large one quadratically. */
static void opponents_do_not_complete_the_token_floor(void **state)
{
	(void)state;
	plan(MECHANISM_QUADRATIC);
	set("tokens_floor_bp", 5000);
	club->genesis.accounts[8].stake *= 9;
	world_start(club);
	assert_int_equal(hold(COUNT_SINGLE, "111111112"), REASON_BELOW_FLOOR);
}

/* Exactly three quarters, of which the count's weights lose a fraction. */
static void hybrid_support_is_not_rounded(void **state)
{
	(void)state;
	plan(MECHANISM_HYBRID);
	set("constitutional.approval_bp", 7500);
	for (uint32_t i = 0; i < MEMBERS; i++)
		club->genesis.accounts[i].reputation = 0;
	club->genesis.accounts[6].stake *= 2;
	club->genesis.accounts[8].stake *= 5;
	world_start(club);
	assert_int_equal(hold(COUNT_SINGLE, "1111112"), REASON_NONE);
}

static void a_simple_majority_cannot_stall_counts(void **state)
{
	const char *key = "election.work_per_block";

	(void)state;
	assert_gets(0, set_parameter(TYPE_PARAMETER, key, 64),
		    ERR_ACTION_NOT_ALLOWED);
	assert_does(0, set_parameter(TYPE_CONSTITUTIONAL, key, 64));
}

static void a_technical_option_cannot_move_assets(void **state)
{
	static const char *const functions[] = {
		"transfer(address,uint256)",
		"transferFrom(address,address,uint256)",
		"approve(address,uint256)",
		"increaseAllowance(address,uint256)",
		"safeTransferFrom(address,address,uint256)",
		"safeTransferFrom(address,address,uint256,bytes)",
		"safeTransferFrom(address,address,uint256,uint256,bytes)",
		("safeBatchTransferFrom(address,address,uint256[],uint256[],"
		 "bytes)"),
		"setApprovalForAll(address,bool)",
		"increaseApproval(address,uint256)",
		"burn(uint256)",
		"send(address,uint256,bytes)",
		"authorizeOperator(address)",
		"transferAndCall(address,uint256)",
		"transferAndCall(address,uint256,bytes)",
		"approveAndCall(address,uint256)",
		"approveAndCall(address,uint256,bytes)",
		"withdraw(uint256,address,address)",
		"redeem(uint256,address,address)",
		"approve(address,address,uint160,uint48)",
	};
	const struct election_definition *d = definition_begin(COUNT_SINGLE, 2);
	struct hash hash;
	struct action call = {
		ACTION_CALL,
		.call = {.chain = 1, .target = {{1}}, .gas = 50000}};

	(void)state;
	for (size_t i = 0; i < sizeof(functions) / sizeof(*functions); i++) {
		keccak256(&hash, functions[i], strlen(functions[i]));
		for (size_t size = 3; size <= 5; size++) {
			call.call.data = (struct bytes){hash.b, size};
			definition_attach(1, call, 1);
			assert_int_equal(
				election_check_type(d, TYPE_TECHNICAL,
						    PROTOCOL_ELECTIONS, NULL),
				size < 4 ? ERR_OK : ERR_ACTION_NOT_ALLOWED);
		}
	}
}

static void elections_begin_with_the_upgrade(void **state)
{
	(void)state;
	club_schedule_upgrade();
	assert_gets(0, election(COUNT_SINGLE), ERR_MALFORMED);
	assert_gets(0, definition_ballot(1, 0, 1), ERR_MALFORMED);
	club_upgrade();
	assert_int_equal(hold(COUNT_SINGLE, "11112"), REASON_NONE);
}

#define CLOSING(test) cmocka_unit_test_teardown(test, club_close)

TEST_SUITE(test_election_rules)
{
	const struct CMUnitTest tests[] = {
		CLOSING(opponents_do_not_complete_the_quorum),
		CLOSING(opponents_count_if_the_statutes_say_so),
		CLOSING(opponents_do_not_complete_the_token_floor),
		CLOSING(hybrid_support_is_not_rounded),
		TOKENS_IN(9, a_simple_majority_cannot_stall_counts),
		cmocka_unit_test(a_technical_option_cannot_move_assets),
		HEADS_IN(8, elections_begin_with_the_upgrade),
	};

	return crypto_init() ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}

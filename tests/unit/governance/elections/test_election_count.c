/* Counting of elections over blocks. The fixture also applies every block to a
 * ledger reloaded from the records, and compares the state roots. */
#include "counting/encoding.h"
#include "governance/bridge/mainchain.h"
#include "governance/elections/counter.h"
#include "governance/elections/definition.h"
#include "governance/elections/progress.h"
#include "governance/voting/closed.h"
#include "governance/voting/marked.h"
#include "tests/unit/support/members_fixture.h"

#include <stdlib.h>
#include <string.h>

#include "tests/unit/support/suite.h"

#define OPTIONS	   5U
#define SLOW	   UINT64_C(1024)
#define FAST	   (UINT64_C(1) << 19)
#define COUNCILLOR 3U

static struct election_definition definition;

static void set(const char *key, uint64_t value)
{
	assert_int_equal(genesis_param_set(&club->genesis, key, value, NULL),
			 ERR_OK);
}

static void start(enum mechanism mechanism, uint64_t work_per_block)
{
	club_plan(PROTOCOL_ELECTIONS);
	for (uint32_t i = 0; i < MEMBERS; i++) {
		club->genesis.accounts[i].stake += TOKEN * 7001 * i;
		club->genesis.accounts[i].reputation += POINT * (i % 4);
	}
	if (mechanism == MECHANISM_HEADS)
		genesis_preset_members(&club->genesis);
	else
		set("standard.mechanism", mechanism);
	set("election.work_per_block", work_per_block);
	world_start(club);
}

static void define(enum count_method method)
{
	static const char *const labels[OPTIONS] = {"A", "B", "C", "D", "E"};
	const bool is_budget = count_method_is_budget(method);

	definition = (struct election_definition){
		.method = method,
		.max_score = method == COUNT_SCORE ? 9 : 0,
		.points = method == COUNT_POINTS ? 99 : 0,
		.budget = is_budget ? 9 : 0,
		.option_count = OPTIONS,
	};
	if (!is_budget)
		definition.seats = method == COUNT_IRV ? 1 : 2;
	for (uint32_t i = 0; i < OPTIONS; i++) {
		definition.options[i].label = words(labels[i]);
		definition.options[i].cost = is_budget ? 2 + i : 0;
	}
}

/* Open that many elections of the definition in the same block. */
static void open_elections(uint32_t count)
{
	const enum proposal_type type =
		definition.office ? TYPE_CONSTITUTIONAL : TYPE_STANDARD;
	struct action action;
	struct arena arena;

	arena_init(&arena, LIMIT_TX_BYTES);
	assert_int_equal(election_pack(&action, &arena, &definition, NULL),
			 ERR_OK);
	club_begin(1);
	for (uint32_t i = 0; i < count; i++)
		assert_int_equal(club_apply(i % MEMBERS, propose(type, action)),
				 ERR_OK);
	club_end();
	arena_fini(&arena);
	assert_null(governance_election_progress(gov(), 1));
	club_wait(proposal_of(1)->voting_start_ms - club->time_ms);
}

/* Three consecutive options, or one for a single choice. */
static struct marks marks_from(uint32_t first)
{
	const enum count_method method = definition.method;
	const bool approves =
		method == COUNT_APPROVAL || count_method_is_budget(method);
	struct marks m = {.count = method == COUNT_SINGLE ? 1 : 3};

	for (uint32_t i = 0; i < m.count; i++)
		m.list[i] = (struct count_mark){(first + i) % OPTIONS,
						approves ? 1 : i + 1};
	return m;
}

static enum err mark(uint32_t who, uint32_t number, uint32_t first)
{
	const struct marks m = marks_from(first);
	struct ballot b = {.proposal = number, .choice = CHOICE_FOR};
	uint8_t buffer[MARKS_BYTES_MAX];

	assert_int_equal(marks_encode(&b.marks, buffer, m.list, m.count, NULL),
			 ERR_OK);
	return club_apply(who, vote(&b));
}

static void end_voting(void)
{
	club_wait(proposal_of(1)->voting_end_ms - club->time_ms);
}

/* Everybody marks the options from B on, and voting ends. */
static void hold_elections(uint32_t count)
{
	open_elections(count);
	club_begin(1);
	for (uint32_t i = 0; i < count * MEMBERS; i++)
		assert_int_equal(mark(i % MEMBERS, 1 + i / MEMBERS, 1), ERR_OK);
	club_end();
	end_voting();
}

static const struct election_progress *progress(uint32_t number)
{
	return governance_election_progress(gov(), number);
}

/* Make the blocks that an idle network would make. Returns their number. */
static uint64_t finish(uint32_t number)
{
	uint64_t blocks = 0;

	for (; proposal_of(number)->state == STATE_COUNTING; blocks++) {
		const uint64_t wait_ms =
			governance_next_deadline_ms(gov()) - club->time_ms;

		assert_in_range(wait_ms, 1, 25);
		assert_null(governance_closed(gov(), number));
		club_wait(wait_ms);
	}
	assert_non_null(governance_closed(gov(), number));
	return blocks;
}

/* The only record of its kind. */
static struct record *stored(enum governance_record kind)
{
	size_t i = 0;

	while (club->disk.records[i].key[0] != kind)
		assert_true(++i < club->disk.count);
	return &club->disk.records[i];
}

/* The ballot of member i counts with the power of all m with voter_of[m] = i.
 */
static struct count *count_naively(const uint32_t voter_of[MEMBERS])
{
	struct power power[MEMBERS] = {0};
	struct count_rules rules;
	struct count *c;

	election_count_rules(&rules, &definition);
	memcpy(rules.tie_order, progress(1)->tie_order, OPTIONS);
	assert_int_equal(count_new(&c, &rules, NULL), ERR_OK);
	for (uint32_t i = 0; i < MEMBERS; i++)
		if (voter_of[i] != NO_ACCOUNT)
			power_add(&power[voter_of[i]],
				  &governance_account(gov(), i)->power);
	for (uint32_t i = 0; i < MEMBERS; i++) {
		const struct marks m = marks_from(i);
		const struct count_ballot b = {
			marked_weight(proposal_of(1), &power[i]), m.list,
			m.count};

		assert_int_equal(count_add(c, &b, NULL), ERR_OK);
	}
	assert_int_equal(count_start(c, NULL), ERR_OK);
	assert_true(count_run(c, UINT64_MAX));
	return c;
}

static void assert_result(const struct count *c)
{
	uint8_t expected[COUNT_RESULT_BYTES(OPTIONS)];
	const struct bytes record = value_of(stored(RECORD_COUNT_RESULT));
	struct writer w;
	struct hash hash;

	writer_init(&w, expected, sizeof(expected));
	count_result_write(&w, count_result(c), OPTIONS);
	assert_int_equal(record.size, w.size);
	assert_memory_equal(record.data, expected, w.size);
	progress_result_hash(&hash, record);
	assert_true(hash_equal(&hash, &progress(1)->result_hash));
	assert_memory_equal(&progress(1)->winners, &count_result(c)->winners,
			    sizeof(struct count_list));
}

static void compare_with_naive_count(enum count_method method,
				     enum mechanism mechanism)
{
	/* The chain 3, 2, 1, 0 is cut by 2's ballot. 5 overrides 4 by
	 * abstaining. */
	static const uint32_t voter_of[MEMBERS] = {
		0, 0, 2, 2, 4, NO_ACCOUNT, 6, NO_ACCOUNT, 8};

	start(mechanism, SLOW);
	define(method);
	for (uint32_t who = 1; who <= 5; who += who == 3 ? 2 : 1)
		assert_does(who, delegate_to(who - 1));
	open_elections(1);
	club_begin(1);
	assert_int_equal(mark(0, 1, 3), ERR_OK); /* It is replaced below. */
	for (uint32_t who = 0; who < MEMBERS; who += 2)
		assert_int_equal(mark(who, 1, who), ERR_OK);
	assert_int_equal(club_apply(5, ballot(1, CHOICE_ABSTAIN)), ERR_OK);
	assert_int_equal(club_apply(7, ballot(1, CHOICE_AGAINST)), ERR_OK);
	club_end();

	struct count *c = count_naively(voter_of);
	const uint64_t work =
		4096 + 7 * 64 + marks_from(0).count * 5 * 8 + count_work(c);

	end_voting();
	/* Changes after the end of voting have no effect. */
	assert_does(1, mechanism == MECHANISM_HEADS ? delegate_to(8)
						    : pay(8, 30000 * TOKEN));
	assert_int_equal(2 + finish(1), (work + SLOW - 1) / SLOW);
	assert_int_equal(progress(1)->work, work);
	assert_int_equal(proposal_of(1)->state, STATE_PASSED);
	assert_result(c);
	count_free(c);
	club_wait(1);
	club_close(NULL);
}

static void delegation_with_override_equals_a_naive_count(void **state)
{
	(void)state;
	for (enum count_method m = 0; count_method_name(m); m++)
		for (enum mechanism k = 1; k <= MECHANISM_HEADS; k++)
			compare_with_naive_count(m, k);
}

static void a_small_election_ends_at_once_with_an_anchored_result(void **state)
{
	static const uint8_t b_and_c[32] = {[31] = 6};
	uint8_t payload[OUTCOME_PAYLOAD_BYTES_MAX];
	struct hash proof[OUTCOME_PROOF_MAX];
	uint64_t announced = 0;
	uint32_t depth;

	(void)state;
	start(MECHANISM_HEADS, FAST);
	define(COUNT_STV);
	hold_elections(1);
	assert_int_equal(finish(1), 0);
	for (size_t i = 0; i < club->up.event_count; i++)
		if (club->up.events[i].kind == EVENT_COUNTED)
			announced += club->up.events[i].amount;
	assert_int_equal(announced, 2);
	assert_int_equal(governance_next_deadline_ms(gov()), 0);
	assert_true(is_retired(&club->disk, stored(RECORD_ACTIONS)));

	struct ledger *again = reload(club);
	struct hash root;
	struct hash leaf;

	assert_int_equal(
		governance_outcome_prove(gov(), 1, 0, payload, proof, &depth),
		224);
	assert_memory_equal(payload + 160, b_and_c, 32);
	assert_memory_equal(payload + 192, &progress(1)->result_hash, 32);
	keccak256(&leaf, payload, sizeof(payload));
	keccak256(&leaf, leaf.b, HASH_BYTES);
	governance_outcome_root(ledger_governance(again), &root);
	assert_true(hash_equal(&root, &leaf));
	ledger_free(&again);
}

static void counts_share_the_allowance_and_the_rest_wait(void **state)
{
	const uint32_t last = COUNTER_RUNNING_MAX + 2;
	const uint64_t allowance = COUNTER_RUNNING_MAX * SLOW;

	(void)state;
	start(MECHANISM_HEADS, allowance);
	define(COUNT_STV);
	hold_elections(last);
	for (uint32_t i = 1; i <= last; i++)
		assert_int_equal(progress(i)->work,
				 i <= COUNTER_RUNNING_MAX ? SLOW : 0);
	assert_int_equal(governance_open_count(gov()), 0);
	for (uint64_t blocks = 1; !progress(last)->counted; blocks++) {
		uint64_t sum = 0;

		for (uint32_t i = 1; i <= last; i++)
			sum += progress(i)->work;
		assert_int_equal(sum, blocks * allowance);
		club_wait(1);
	}
}

static void a_restarted_node_recomputes_in_slices(void **state)
{
	uint64_t slices = 0;

	(void)state;
	start(MECHANISM_HEADS, 2 * SLOW);
	define(COUNT_STV);
	hold_elections(1);
	ledger_free(&club->l);
	club->l = reload(club);
	begin(club, 1);
	while (!ledger_work_some(club->l, 1))
		slices++;
	assert_int_equal(progress(1)->work, 4 * SLOW);
	assert_true(slices >= 4 * SLOW / 256);
}

static void a_count_can_be_vetoed_but_not_cancelled(void **state)
{
	const struct payload cancel = {PAYLOAD_CANCEL,
				       .cancel = {.proposal = 1}};
	const struct payload veto = {PAYLOAD_VETO, .veto = {1, words("No")}};
	const struct action override = {ACTION_OVERRIDE, .override = {1}};

	(void)state;
	start(MECHANISM_HEADS, SLOW);
	define(COUNT_STV);
	hold_elections(1);
	assert_gets(0, cancel, ERR_WRONG_STATE);
	assert_gets(1, ballot(1, CHOICE_AGAINST), ERR_NOT_VOTING);
	assert_does(COUNCILLOR, veto);
	club_wait(400 * MS_DAY); /* A halt neither ends nor reopens it. */
	assert_true(finish(1) > 0);
	assert_int_equal(proposal_of(1)->reason, REASON_VETOED);
	open_vote(0, propose(TYPE_CONSTITUTIONAL, override));
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, ballot(2, CHOICE_FOR));
	assert_int_equal(see_out(2), STATE_EXECUTED);
	assert_int_equal(see_out(1), STATE_PASSED);
	assert_int_equal(progress(1)->winners.count, 2);
	club_wait(1);
}

static void an_election_without_winners_is_rejected(void **state)
{
	(void)state;
	start(MECHANISM_TOKEN, SLOW);
	define(COUNT_STV);
	definition.office = OFFICE_REGISTRARS;
	definition.threshold = 1;
	for (uint32_t i = 0; i < OPTIONS; i++)
		definition.options[i].account = account_key(i);
	hold_elections(1); /* No candidate consents. */
	assert_true(proposal_of(1)->deposit > 0);
	finish(1);
	assert_int_equal(proposal_of(1)->state, STATE_REJECTED);
	assert_int_equal(proposal_of(1)->reason, REASON_NO_WINNER);
	assert_int_equal(proposal_of(1)->deposit + proposal_of(1)->burnt, 0);
	club_wait(1);
}

static void a_rejected_election_is_not_counted(void **state)
{
	(void)state;
	start(MECHANISM_HEADS, SLOW);
	define(COUNT_STV);
	open_elections(1);
	assert_int_equal(decide(1, CHOICE_AGAINST), STATE_REJECTED);
	club_wait(1);
	assert_false(progress(1)->counted);
	assert_int_equal(progress(1)->work, 0);
}

/* Load the state with another progress record, or without it if it is empty. */
static enum err load_with(struct bytes replacement)
{
	struct ledger *l = ledger_open(&club->hash, &club->genesis);
	struct disk *d = &club->disk;
	enum err err = ERR_OK;

	qsort(d->records, d->count, sizeof(*d->records), record_compare);
	for (const struct record *r = d->records;
	     !err && r < d->records + d->count; r++) {
		const struct bytes value = r->key[0] == RECORD_PROGRESS
						   ? replacement
						   : value_of(r);

		if (value.size > 0 && !is_retired(d, r) &&
		    !(r->key[0] == RECORD_BALLOT && progress(1)->counted))
			err = ledger_load(l, key_of(r), value, NULL);
	}
	if (!err)
		err = ledger_load_finish(l, NULL);
	ledger_free(&l);
	return err;
}

/* Only the exact encoding of the current record may load. */
static void try_record(const struct election_progress *p)
{
	uint8_t raw[PROGRESS_RECORD_BYTES_MAX] = {0};
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	progress_record_write(&w, p);
	for (size_t size = 0; size <= w.size + 1; size++)
		assert_int_equal(load_with((struct bytes){raw, size}),
				 p == progress(1) && size == w.size
					 ? ERR_OK
					 : ERR_DATA_DAMAGED);
}

#define REFUSE(change)                                                         \
	do {                                                                   \
		struct election_progress p = *progress(1);                     \
                                                                               \
		(change);                                                      \
		try_record(&p);                                                \
	} while (0)

static void damaged_records_are_refused(void **state)
{
	(void)state;
	start(MECHANISM_HEADS, SLOW);
	define(COUNT_STV);
	hold_elections(1);
	try_record(progress(1));
	REFUSE(p.tie_order[0] = p.tie_order[1]);
	REFUSE(p.tie_order[0] = OPTIONS);
	REFUSE(p.tie_order[p.options++] = OPTIONS);
	REFUSE(p.counted = true);
	finish(1);
	try_record(progress(1));
	REFUSE(p.counted = false);
	REFUSE(p.winners.count = 0);
	REFUSE(p.winners.options[0] = 4);
	REFUSE(p.winners.options[p.winners.count++] = 1);
}

#define CLOSING(test) cmocka_unit_test_teardown(test, club_close)

TEST_SUITE(test_election_count)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(delegation_with_override_equals_a_naive_count),
		CLOSING(a_small_election_ends_at_once_with_an_anchored_result),
		CLOSING(counts_share_the_allowance_and_the_rest_wait),
		CLOSING(a_restarted_node_recomputes_in_slices),
		CLOSING(a_count_can_be_vetoed_but_not_cancelled),
		CLOSING(an_election_without_winners_is_rejected),
		CLOSING(a_rejected_election_is_not_counted),
		CLOSING(damaged_records_are_refused),
	};

	return crypto_init() ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}

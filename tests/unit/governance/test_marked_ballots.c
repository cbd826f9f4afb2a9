/* Tests of ballots with marks. The fixture also applies every block to a ledger
 * that is reloaded from the records. SPEC elections 2. */
#include "tests/unit/support/members_fixture.h"

#include "governance/accounts/budget.h"
#include "governance/elections/definition.h"
#include "governance/voting/mark_store.h"
#include "governance/voting/marked.h"

#include <stdlib.h>

#include "tests/unit/support/suite.h"

#define BYTES(literal)                                                         \
	((struct bytes){(const uint8_t *)(literal), sizeof(literal) - 1})
#define NO_MARKS BYTES("")
#define ONLY_A	 BYTES("\0\1")
#define A_THEN_B BYTES("\0\1\1\2")
#define B_THEN_A BYTES("\0\2\1\1")

#define FUNDED 100U /* the first account that a transfer creates */

static void assert_bytes(struct bytes actual, struct bytes expected)
{
	assert_int_equal(actual.size, expected.size);
	if (expected.size > 0)
		assert_memory_equal(actual.data, expected.data, expected.size);
}

static enum err submit_election(enum proposal_type type,
				enum count_method method)
{
	const struct election_definition d = {
		.method = method,
		.seats = 1,
		.max_score = method == COUNT_SCORE ? 5 : 0,
		.option_count = 3,
		.options = {{words("A")}, {words("B")}, {words("C")}},
	};
	struct action action;
	struct arena arena;
	enum err err;

	arena_init(&arena, LIMIT_MESSAGE_BYTES);
	assert_int_equal(election_pack(&action, &arena, &d, NULL), ERR_OK);
	err = club_send(0, propose(type, action));
	arena_fini(&arena);
	return err;
}

static uint32_t open_election(enum count_method method)
{
	assert_int_equal(submit_election(TYPE_STANDARD, method), ERR_OK);
	club_wait(MS_SECOND);
	return governance_proposal_count(gov());
}

static struct payload chosen(uint32_t number, enum choice choice,
			     struct bytes marks)
{
	static struct ballot kept;

	kept = (struct ballot){number, choice, .marks = marks};
	return vote(&kept);
}

static struct payload marked(uint32_t number, struct bytes marks)
{
	return chosen(number, CHOICE_FOR, marks);
}

static void assert_not_admitted(struct payload payload, const char *cause)
{
	const struct tx tx =
		tx_of(1, ledger_nonces(club->l, index_of(1)).base, payload);
	struct err_text why = {""};

	assert_int_equal(ledger_admit(club->l, NULL, &tx, club->time_ms, &why),
			 ERR_MALFORMED);
	if (!strstr(why.text, cause))
		fail_msg("\"%s\" lacks \"%s\"", why.text, cause);
}

static void assert_refused(struct payload payload, const char *cause)
{
	assert_not_admitted(payload, cause);
	assert_gets(1, payload, ERR_MALFORMED);
}

static void set(const char *name, uint64_t value)
{
	assert_int_equal(genesis_param_set(&club->genesis, name, value, NULL),
			 ERR_OK);
}

/* ---- Encodings ---- */

static void encoding_sorts_and_omits_zeros(void **state)
{
	struct count_mark list[] = {{255, 300}, {7, 0}, {0, 1}};
	uint8_t buffer[MARKS_BYTES_MAX];
	struct bytes out;

	(void)state;
	assert_int_equal(marks_encode(&out, buffer, list, 3, NULL), ERR_OK);
	assert_bytes(out, BYTES("\x00\x01\xff\xac\x02"));
	list[2].option = 7;
	assert_int_equal(marks_encode(&out, buffer, list, 3, NULL),
			 ERR_MALFORMED);
	list[2].option = COUNT_OPTIONS_MAX;
	assert_int_equal(marks_encode(&out, buffer, list, 3, NULL),
			 ERR_MALFORMED);
}

static void whatever_decodes_is_canonical(void **state)
{
	static const uint8_t ALPHABET[] = {0x00, 0x01, 0x80, 0xff};
	uint8_t raw[7];
	uint8_t buffer[MARKS_BYTES_MAX];
	uint32_t valid = 0;

	(void)state;
	/* The digits of n in bijective base 4 give every string once. */
	for (uint32_t n = 1; n <= 21844; n++) {
		struct bytes in = {raw, 0};
		struct bytes out;
		struct marks m;

		for (uint32_t rest = n; rest > 0; rest = (rest - 1) / 4)
			raw[in.size++] = ALPHABET[(rest - 1) % 4];
		if (marks_decode(&m, in, NULL))
			continue;
		assert_int_equal(
			marks_encode(&out, buffer, m.list, m.count, NULL),
			ERR_OK);
		assert_bytes(out, in);
		valid++;
	}
	/* With one, two and three marks. */
	assert_int_equal(valid, 4 * 31 + 6 * 49 + 4 * 7);
}

#define FIELDS                                                                 \
	"\0\1\2\3\4\5\1r" /* of a record, from the changes to the reason */

static void only_marks_extend_a_record(void **state)
{
	const struct bytes valid[] = {BYTES("\1" FIELDS),
				      BYTES("\1" FIELDS "\2\0\1")};
	const struct bytes invalid[] = {
		BYTES("\1" FIELDS "\0"),     BYTES("\1" FIELDS "\2\0"),
		BYTES("\1" FIELDS "\2\0\0"), BYTES("\1" FIELDS "\2\0\1\1"),
		BYTES("\2" FIELDS "\2\0\1"),
	};
	struct ballot_record record;
	uint8_t again[32];
	struct writer w;

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(ballot_record_read(&record, valid[i]), ERR_OK);
		assert_bytes(record.marks, i ? ONLY_A : NO_MARKS);
		writer_init(&w, again, sizeof(again));
		ballot_record_write(&w, &record);
		assert_bytes((struct bytes){again, w.size}, valid[i]);
	}
	for (size_t i = 0; i < sizeof(invalid) / sizeof(*invalid); i++)
		assert_int_equal(ballot_record_read(&record, invalid[i]),
				 ERR_DATA_DAMAGED);
}

static void changing_marks_uses_bounded_memory(void **state)
{
	const struct power own = {0};
	uint8_t raw[2][MARKS_BYTES_MAX];
	struct mark_store *store = NULL;

	(void)state;
	mark_store_set(&store, 9, NO_MARKS, &own);
	assert_null(store);
	for (size_t size = 2; size <= MARKS_BYTES_MAX; size++) {
		for (uint32_t i = 0; i < 2; i++) {
			memset(raw[i], (uint8_t)(size + i), size);
			mark_store_set(&store, 5 * i, NO_MARKS, &own);
			mark_store_set(&store, 5 * i,
				       (struct bytes){raw[i], size}, &own);
		}
		assert_bytes(mark_store_get(store, 0),
			     (struct bytes){raw[0], size});
		assert_bytes(mark_store_get(store, 5),
			     (struct bytes){raw[1], size});
		assert_true(mark_store_bytes(store) < 2 * (4 * size));
	}
	assert_bytes(mark_store_get(store, 3), NO_MARKS);
	assert_bytes(mark_store_get(store, 6), NO_MARKS);
	mark_store_free(&store);
}

/* ---- Validity ---- */

static void marks_need_version_9(void **state)
{
	(void)state;
	assert_refused(marked(open_vote(0, submit()), ONLY_A),
		       "marks requires protocol version 9");
}

static void refusals_name_their_cause(void **state)
{
	const uint32_t ordinary = open_vote(0, submit());
	const uint32_t ranked = open_election(COUNT_STV);
	const uint32_t scored = open_election(COUNT_SCORE);
	const struct ballot both[] = {{ordinary, CHOICE_FOR},
				      {ranked, CHOICE_FOR}};

	(void)state;
	assert_refused(marked(ordinary, ONLY_A), "is not an election");
	assert_refused((struct payload){PAYLOAD_VOTE, .vote = {both, 2}},
		       "proposal 2 is an election");
	assert_refused(chosen(ranked, CHOICE_AGAINST, ONLY_A), "only a ballot");
	assert_refused(chosen(ranked, CHOICE_ABSTAIN, ONLY_A), "only a ballot");
	assert_refused(marked(ranked, BYTES("\1\1\0\2")), "ascending");
	assert_refused(marked(ranked, BYTES("\3\1")), "last option is 3");
	assert_refused(marked(ranked, BYTES("\0\1\1\1")), "several options");
	assert_refused(marked(scored, BYTES("\0\6")), "maximum is 5");
	assert_int_equal(governance_ballot_total(gov()), 0);
}

static void admission_checks_marks_while_voting_opens(void **state)
{
	(void)state;
	club_plan(PROTOCOL_BALLOT_MARKS);
	set("standard.delay_ms", 0);
	world_start(club);
	assert_int_equal(submit_election(TYPE_STANDARD, COUNT_STV), ERR_OK);
	assert_int_equal(proposal_of(1)->state, STATE_SUBMITTED);
	assert_not_admitted(marked(1, NO_MARKS), "is an election");
	assert_not_admitted(marked(1, BYTES("\3\1")), "last option is 3");
}

static void a_change_of_marks_is_a_free_but_limited_change(void **state)
{
	const struct bytes each[] = {A_THEN_B, B_THEN_A, NO_MARKS, ONLY_A};
	const uint32_t number = open_election(COUNT_STV);

	(void)state;
	for (uint32_t i = 0; i <= LIMIT_BALLOT_CHANGES; i++) {
		const struct bytes marks = each[i % 4];
		const struct payload p =
			chosen(number, marks.size ? CHOICE_FOR : CHOICE_AGAINST,
			       marks);

		assert_true(budget_exempts(gov(), index_of(1), &p,
					   2 * MARKS_BYTES_MAX));
		assert_does(1, p);
		assert_int_equal(club->up.events[0].kind, EVENT_BALLOT);
		assert_int_equal(club->up.events[0].changes, i);
		assert_bytes(governance_ballot_marks(gov(), number, 0), marks);
	}
	assert_gets(1, marked(number, ONLY_A), ERR_TOO_MANY_CHANGES);
	assert_bytes(governance_ballot_marks(gov(), number, 0), A_THEN_B);
}

/* Load the ledger with other marks in the ballots of one proposal. */
static enum err load_with(uint32_t number, struct bytes marks)
{
	struct ledger *l = ledger_open(&club->hash, &club->genesis);
	struct disk *d = &club->disk;
	enum err err = ERR_OK;

	qsort(d->records, d->count, sizeof(*d->records), record_compare);
	for (size_t i = 0; !err && i < d->count; i++) {
		const struct bytes key = key_of(&d->records[i]);
		struct bytes value = value_of(&d->records[i]);
		struct ballot_record record;
		uint8_t altered[64];
		struct writer w;

		if (key.data[0] == RECORD_BALLOT && key.data[4] == number) {
			assert_int_equal(ballot_record_read(&record, value),
					 ERR_OK);
			record.marks = marks;
			writer_init(&w, altered, sizeof(altered));
			ballot_record_write(&w, &record);
			value = (struct bytes){altered, w.size};
		}
		err = ledger_load(l, key, value, NULL);
	}
	if (!err)
		err = ledger_load_finish(l, NULL);
	ledger_free(&l);
	return err;
}

static void loading_checks_marks_against_the_proposal(void **state)
{
	(void)state;
	assert_does(1, marked(open_vote(0, submit()), NO_MARKS));
	assert_does(1, marked(open_election(COUNT_STV), ONLY_A));
	assert_int_equal(load_with(2, B_THEN_A), ERR_OK);
	assert_int_equal(load_with(2, BYTES("\3\1")), ERR_DATA_DAMAGED);
	assert_int_equal(load_with(2, NO_MARKS), ERR_DATA_DAMAGED);
	assert_int_equal(load_with(1, ONLY_A), ERR_DATA_DAMAGED);
}

/* ---- Weights ---- */

/* 0 without marks. A reloaded ledger must return the same ballot. */
static uint64_t weight_at(uint32_t position)
{
	struct ledger *loaded = reload(club);
	struct marked_ballot ours = {0};
	struct marked_ballot theirs = {0};

	governance_marked_ballot(gov(), &ours, 1, position);
	governance_marked_ballot(ledger_governance(loaded), &theirs, 1,
				 position);
	ledger_free(&loaded);
	assert_true(power_is_same(&ours.power, &theirs.power));
	assert_memory_equal(&ours.marks, &theirs.marks, sizeof(ours.marks));
	return ours.weight;
}

static void start_with_three_delegations(uint64_t cap_bp, bool heads)
{
	club_plan(PROTOCOL_BALLOT_MARKS);
	if (heads)
		genesis_preset_members(&club->genesis);
	set("standard.mechanism", MECHANISM_TOKEN);
	set("standard.carry_cap_bp", cap_bp);
	world_start(club);
	for (uint32_t who = 1; who <= 3; who++)
		assert_does(who, delegate_to(who + 1));
	assert_does(4, marked(open_election(COUNT_STV), A_THEN_B));
}

static void a_ballot_overrides_the_delegate(void **state)
{
	(void)state;
	start_with_three_delegations(BP_ONE, true);
	assert_int_equal(weight_at(0), 4);
	assert_does(3, ballot(1, CHOICE_ABSTAIN));
	assert_does(2, marked(1, B_THEN_A));
	assert_int_equal(weight_at(0), 1);
	assert_int_equal(weight_at(1), 0);
	assert_int_equal(weight_at(2), 2);
	assert_int_equal(see_out(1), STATE_PASSED);
	assert_true(option_set_has(&proposal_of(1)->election.winners, 1));
}

static void weights_follow_the_snapshot_and_the_cap(void **state)
{
	(void)state;
	start_with_three_delegations(BP_ONE / 10, false);
	assert_does(4, pay(5, 40000 * TOKEN));
	assert_does(4, marked(1, ONLY_A));
	assert_int_equal(weight_at(0), (50000 + 45000) * TOKEN);
}

static void hybrid_weights_fit_a_count(void **state)
{
	struct proposal p = {
		.rules = {MECHANISM_HYBRID, LIMIT_HYBRID_WEIGHT,
			  LIMIT_HYBRID_WEIGHT},
		.total.power = {LIMIT_STAKE_TOTAL - 1, 0,
				LIMIT_REPUTATION_TOTAL - 1},
	};
	const struct power third = {LIMIT_STAKE_TOTAL / 3, 0,
				    LIMIT_REPUTATION_TOTAL / 3};

	(void)state;
	assert_int_equal(marked_weight(&p, &p.total.power),
			 UINT64_C(1000000000000000000));
	assert_int_equal(marked_weight(&p, &third),
			 UINT64_C(333333333333333333));
	p.total.power = (struct power){0};
	assert_int_equal(marked_weight(&p, &p.total.power), 0);
}

/* ---- The end of voting ---- */

static bool ends_with_alert(uint32_t number, enum detector kind)
{
	see_out(number);
	for (uint32_t i = 1; i <= governance_alert_count(gov()); i++) {
		const struct alert *a = governance_alert(gov(), i);

		if (a->proposal == number && a->kind == kind)
			return true;
	}
	return false;
}

static void only_acceptance_moves_the_end(void **state)
{
	const uint32_t number = open_election(COUNT_STV);
	const uint64_t end_ms = proposal_of(number)->voting_end_ms;

	(void)state;
	assert_int_equal(submit_election(TYPE_EMERGENCY, COUNT_STV),
			 ERR_ACTION_NOT_ALLOWED);
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, marked(number, A_THEN_B));
	club_wait(end_ms - 1 - club->time_ms);
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, marked(number, B_THEN_A));
	assert_int_equal(proposal_of(number)->voting_end_ms, end_ms);
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, ballot(number, CHOICE_AGAINST));
	assert_true(proposal_of(number)->voting_end_ms > end_ms);
}

/* Two similar accounts mark only A, and the second then changes its marks. */
static bool is_sybil_burst(enum count_method method, struct bytes changed)
{
	const uint32_t number = open_election(method);

	assert_does(FUNDED, marked(number, ONLY_A));
	assert_does(FUNDED + 1, marked(number, ONLY_A));
	assert_does(FUNDED + 1, marked(number, changed));
	return ends_with_alert(number, DETECT_SYBIL);
}

static void a_sybil_burst_needs_a_common_leading_option(void **state)
{
	(void)state;
	club_plan(PROTOCOL_BALLOT_MARKS);
	set("detect.sybil_accounts", 2);
	set("proposal.deposit", 0);
	world_start(club);
	assert_does(1, pay(FUNDED, 1000 * TOKEN));
	assert_does(1, pay(FUNDED + 1, 1000 * TOKEN));
	club_wait(MS_DAY);
	assert_true(is_sybil_burst(COUNT_STV, A_THEN_B));
	assert_false(is_sybil_burst(COUNT_STV, B_THEN_A));
	assert_false(is_sybil_burst(COUNT_SCHULZE, B_THEN_A));
	assert_true(is_sybil_burst(COUNT_SCORE, BYTES("\0\5\1\4")));
	assert_false(is_sybil_burst(COUNT_SCORE, BYTES("\0\4\1\5")));
}

static void dormant_accounts_that_mark_options_raise_no_alert(void **state)
{
	(void)state;
	club_plan(PROTOCOL_BALLOT_MARKS);
	set("detect.dormant_accounts", 2);
	set("detect.history", 1);
	set("detect.history_min", 1);
	world_start(club);
	decide(open_vote(0, submit()), CHOICE_FOR);
	assert_does(5, ballot(open_vote(0, submit()), CHOICE_FOR));
	see_out(2);
	open_election(COUNT_STV);
	open_election(COUNT_STV);
	for (uint32_t who = 0; who < 3; who++) {
		assert_does(who, marked(3, who ? A_THEN_B : B_THEN_A));
		assert_does(who, ballot(4, CHOICE_AGAINST));
	}
	assert_false(ends_with_alert(3, DETECT_DORMANT));
	assert_true(ends_with_alert(4, DETECT_DORMANT));
}

#define OWN_CLUB(test) cmocka_unit_test_teardown(test, club_close)

TEST_SUITE(test_marked_ballots)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(encoding_sorts_and_omits_zeros),
		cmocka_unit_test(whatever_decodes_is_canonical),
		cmocka_unit_test(only_marks_extend_a_record),
		cmocka_unit_test(changing_marks_uses_bounded_memory),
		TOKENS_IN(8, marks_need_version_9),
		TOKENS_IN(9, refusals_name_their_cause),
		OWN_CLUB(admission_checks_marks_while_voting_opens),
		HEADS_IN(9, a_change_of_marks_is_a_free_but_limited_change),
		TOKENS_IN(9, loading_checks_marks_against_the_proposal),
		OWN_CLUB(a_ballot_overrides_the_delegate),
		OWN_CLUB(weights_follow_the_snapshot_and_the_cap),
		cmocka_unit_test(hybrid_weights_fit_a_count),
		TOKENS_IN(9, only_acceptance_moves_the_end),
		OWN_CLUB(a_sybil_burst_needs_a_common_leading_option),
		OWN_CLUB(dormant_accounts_that_mark_options_raise_no_alert),
	};

	return crypto_init() ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests of an election's layout, validity and JSON form, and of the payload
 * detector on options. SPEC elections 1. */
#include "base/hex.h"
#include "governance/detectors/detect_payload.h"
#include "proto/codec_tx.h"
#include "tests/unit/support/action_samples.h"
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/suite.h"

#define TEXT(literal)                                                          \
	((struct bytes){(const uint8_t *)(literal), sizeof(literal) - 1})

static struct action sample(enum action_kind kind)
{
	struct action samples[ACTION_SAMPLES];

	action_samples(samples);
	return samples[kind - 1];
}

static struct action payment(const char *amount)
{
	struct action a = {ACTION_TRANSFER,
			   .transfer = {.chain = 1, .to = {{7}}}};

	assert_true(u256_parse_amount(&a.transfer.amount, amount));
	return a;
}

static void assert_refused(const struct election_definition *d,
			   const char *cause)
{
	struct err_text why = {""};

	if (!election_check(d, &why) || !strstr(why.text, cause))
		fail_msg("expected \"%s\", not \"%s\"", cause, why.text);
}

static struct election_definition *council(void)
{
	struct election_definition *d = definition_begin(COUNT_STV, 40);

	d->office = OFFICE_COUNCIL;
	d->seats = 3;
	d->threshold = 2;
	d->threshold_delayed = 1;
	for (uint32_t i = 0; i < d->option_count; i++)
		d->options[i].account.b[0] = (uint8_t)(i + 1);
	return d;
}

/* Each project costs 0.01 coins. */
static struct election_definition *budget(uint32_t projects)
{
	struct election_definition *d =
		definition_begin(COUNT_GREEDY, projects);

	d->decimals = 2;
	d->asset_decimals = 18;
	d->unit = TEXT("ETH");
	for (uint32_t i = 0; i < projects; i++)
		definition_attach(i, payment("1e16"), 1);
	return d;
}

static void the_layout_is_that_of_the_specification(void **state)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 2);
	char digits[256];

	(void)state;
	d->options[0].label = TEXT("A");
	d->options[1].label = TEXT("B");
	definition_attach(1, (struct action){ACTION_TEXT, .text = {TEXT("Go")}},
			  1);

	struct bytes layout = definition_action().election.definition;

	hex_encode(digits, layout.data, layout.size);
	assert_string_equal(digits, "020001000000000000000000000000"
				    "0000000000000000000000000000000000000002"
				    "000000014100000000000000000000000000000000"
				    "000000014200000000000000000000000000000008"
				    "010100000002476f");
	while (layout.size-- > 0)
		assert_false(election_read(d, layout));
}

static void invalid_rules_are_refused_with_their_cause(void **state)
{
	struct election_definition *d = council();

	(void)state;
	d->seats = 33;
	assert_refused(d, "33 seats");
	council()->seats = 65539;
	assert_refused(d, "number of seats");
	council()->threshold = 4;
	assert_refused(d, "the threshold must");
	council()->threshold_delayed = 3;
	assert_refused(d, "the delayed threshold must");
	council()->office = OFFICE_REGISTRARS;
	assert_refused(d, "only to the council");
	council()->options[5].account.b[0] = 1;
	assert_refused(d, "option 6: option 1 has the same account");
	council()->options[5].account.b[0] = 0;
	assert_refused(d, "needs an account");
	council()->options[5].label = TEXT("Option 2");
	assert_refused(d, "same label");
	council()->options[5].label = TEXT("a\nb");
	assert_refused(d, "single line");
	council()->options[5].description = TEXT("\033[2J");
	assert_refused(d, "plain UTF-8");
	council()->unit = TEXT("EUR");
	assert_refused(d, "only to a budget");
	council()->asset_decimals = 6;
	assert_refused(d, "budget with payments");
	definition_attach(0, sample(ACTION_TEXT), 1);
	assert_refused(d, "cannot have actions");
}

static void options_cannot_nest_or_avoid_a_majority(void **state)
{
	struct election_definition *d = definition_begin(COUNT_SINGLE, 2);

	(void)state;
	definition_attach(0, definition_action(), 1);
	assert_refused(d, "election needs a proposal of its own");
	definition_attach(0, sample(ACTION_OVERRIDE), 1);
	assert_refused(d, "override needs");
	definition_attach(0, sample(ACTION_APPEAL), 1);
	assert_refused(d, "appeal needs");
	definition_attach(0, sample(ACTION_TEXT), 0);
	assert_refused(d, "invalid encoding");
	definition_attach(0, sample(ACTION_PARAMETER), 1);
	d->seats = 2;
	assert_refused(d, "need one seat");
	d->seats = 1;
	d->method = COUNT_SCHULZE;
	assert_refused(d, "need one seat");
	d->default_option = 1;
	assert_refused(d, "cannot have actions");
	d->default_option = 2;

	const struct action two[] = {definition_action(), sample(ACTION_TEXT)};
	const struct action_list one = {two, 1};

	assert_int_equal(
		actions_check_form(&(struct action_list){two, 2}, NULL),
		ERR_MALFORMED);
	assert_int_equal(actions_check(&one, TYPE_PARAMETER, 9, NULL), ERR_OK);
	assert_int_equal(actions_check(&one, TYPE_PARAMETER, 8, NULL),
			 ERR_MALFORMED);
	assert_int_equal(actions_check(&one, TYPE_STANDARD, 9, NULL),
			 ERR_ACTION_NOT_ALLOWED);
}

static void every_result_of_a_budget_can_be_paid(void **state)
{
	struct election_definition *d = budget(65);
	struct action other = payment("1e16");

	(void)state;
	assert_refused(d, "could have 65 payments");
	d->budget = 64;
	definition_action();
	definition_attach(9, payment("5e15"), 2);
	assert_refused(d, "could have 65 payments");
	d->budget = 63;
	definition_action();
	definition_attach(9, payment("10000000000000001"), 1);
	assert_refused(d, "option 10: the payments must add up");
	other.transfer.amount.b[15] = 1; /* the cost plus 2^128 */
	definition_attach(9, other, 1);
	assert_refused(d, "must add up");
	other.transfer.has_token = true;
	definition_attach(9, other, 1);
	assert_refused(d, "same asset");
	other.transfer.chain = 2;
	definition_attach(9, other, 1);
	assert_refused(d, "on one chain");
	definition_attach(9, sample(ACTION_REPUTATION), 1);
	assert_refused(d, "cannot mix");
	budget(2)->asset_decimals = 6;
	assert_refused(d, "must be 18");
	budget(33);
	for (uint32_t i = 0; i < 33; i++)
		definition_attach(i, sample(ACTION_TEXT), 16);
	assert_refused(d, "528 actions");
}

static void assert_same(const struct action *a, const struct action *b)
{
	assert_int_equal(a->election.definition.size,
			 b->election.definition.size);
	assert_memory_equal(a->election.definition.data,
			    b->election.definition.data,
			    a->election.definition.size);
}

static void assert_round_trips(void)
{
	const struct action action = definition_action();
	const struct payload p = {PAYLOAD_SUBMIT,
				  .submit = {.type = TYPE_TREASURY,
					     .title = TEXT("T"),
					     .actions = {&action, 1}}};
	const struct hash genesis = {{0}};
	struct arena arena;
	struct bytes body;
	struct writer w;
	struct tx tx;

	arena_init(&arena, (size_t)CODEC_TX_ARENA_BYTES);
	assert_int_equal(codec_tx_encode_body(&body, &arena, &p,
					      &(struct public_key){{1}}, 1, 1,
					      NULL),
			 ERR_OK);
	writer_init(&w, arena_alloc(&arena, body.size + TX_ENVELOPE_BYTES),
		    body.size + TX_ENVELOPE_BYTES);
	tx_join(&w, body, &(struct signature){{0}});

	const struct bytes raw = {w.data, w.size};

	assert_int_equal(
		codec_tx_decode_as(&tx, &arena, &genesis, raw, 8, NULL),
		ERR_MALFORMED);
	assert_int_equal(
		codec_tx_decode_as(&tx, &arena, &genesis, raw, 9, NULL),
		ERR_OK);
	assert_same(&action, tx.payload.submit.actions.list);
	arena_fini(&arena);
}

static void definitions_survive_encoding(void **state)
{
	struct election_definition *d = budget(COUNT_OPTIONS_MAX);
	uint8_t description[400];

	(void)state;
	memset(description, 'x', sizeof(description));
	d->budget = 64;
	d->points = 10;
	d->max_choices = 256;
	d->stop_at_first_misfit = true;
	for (uint32_t i = 0; i < COUNT_OPTIONS_MAX; i++)
		d->options[i].description =
			(struct bytes){description, sizeof(description)};
	assert_round_trips();
	council();
	assert_round_trips();
	definition_begin(COUNT_SCHULZE, ACTION_SAMPLES + 1)->default_option = 1;
	for (uint32_t kind = 1; kind <= ACTION_SAMPLES; kind++)
		if (kind != ACTION_APPEAL && kind != ACTION_OVERRIDE)
			definition_attach(kind, sample(kind), 1);
	assert_round_trips();
}

static void assert_finding(struct bytes description,
			   enum payload_finding finding, uint32_t option)
{
	const struct action action = definition_action();
	const struct payload_view view = {
		.type = TYPE_TREASURY,
		.protocol = 9,
		.description = description,
		.actions = &(struct action_list){&action, 1}};
	struct alert alert = {0};

	assert_int_equal(detect_payload(&view, &alert),
			 finding != FINDING_NONE);
	assert_int_equal((uint32_t)alert.figure[1], finding);
	assert_int_equal((uint32_t)alert.figure[2], option);
}

static void the_payload_detector_reads_every_option(void **state)
{
	const struct bytes address =
		TEXT("0x9900000000000000000000000000000000000000");
	struct election_definition *d = budget(COUNT_OPTIONS_MAX);
	struct action other = payment("1e16");

	(void)state;
	d->budget = 5;
	assert_finding(TEXT(""), FINDING_NONE, 0);
	assert_finding(address, FINDING_DISAGREES, 1);
	d->options[255].description = address;
	assert_finding(TEXT(""), FINDING_DISAGREES, 256);
	other.transfer.to.b[0] = 0x99;
	definition_attach(255, other, 1);
	assert_finding(TEXT(""), FINDING_NONE, 0);
	other.transfer.to.b[9] = 1;
	definition_attach(200, other, 1);
	assert_finding(TEXT(""), FINDING_RESEMBLES, 201);
	council()->options[39].account = (struct public_key){{30, 0, 1}};
	assert_finding(TEXT(""), FINDING_RESEMBLES, 30);
}

static void a_corrupt_summary_is_refused(void **state)
{
	/* Offset and value. The first case changes nothing. */
	static const uint8_t CASES[][2] = {{0, 1},  {0, 0},  {0, 11}, {1, 1},
					   {3, 1},  {5, 4},  {5, 0},  {6, 9},
					   {38, 1}, {70, 4}, {70, 3}};
	const struct election_summary valid = {.options = 3,
					       .seats = 1,
					       .office = OFFICE_COUNCIL,
					       .consented = {{3}},
					       .winners = {{1}}};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct election_summary back;
		uint8_t bytes[128];
		struct writer w;
		struct reader r;

		writer_init(&w, bytes, sizeof(bytes));
		election_summary_write(&w, &valid);
		bytes[CASES[i][0]] = CASES[i][1];
		reader_init(&r, bytes, w.size);
		election_summary_read(&r, &back);
		assert_int_equal(reader_done(&r), i == 0);
	}
}

TEST_SUITE(test_election_definition)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_corrupt_summary_is_refused),
		cmocka_unit_test(the_layout_is_that_of_the_specification),
		cmocka_unit_test(invalid_rules_are_refused_with_their_cause),
		cmocka_unit_test(options_cannot_nest_or_avoid_a_majority),
		cmocka_unit_test(every_result_of_a_budget_can_be_paid),
		cmocka_unit_test(definitions_survive_encoding),
		cmocka_unit_test(the_payload_detector_reads_every_option),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* What a validator says by itself: its nonces, and when it tries again. */
#include "node/mempool/own_txs.h"

#include "base/arena.h"
#include "base/clock.h"
#include "consensus/evidence.h"

#include <ev.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

/* This program's clocks, in place of the machine's: a test puts them on. */
static uint64_t now_ms = 1000000;

uint64_t clock_mono_ms(void)
{
	return now_ms;
}

uint64_t clock_mono_us(void)
{
	return now_ms * 1000;
}

uint64_t clock_wall_ms(void)
{
	return now_ms;
}

static void the_lowest_nonce_that_is_free_is_taken(void **state)
{
	const struct nonce_window window = {.base = 10, .used = 0x6};
	const uint64_t taken[] = {10, 13};
	uint64_t nonce;

	(void)state;
	assert_true(own_txs_choose_nonce(&nonce, &window, NULL, 0));
	assert_int_equal(nonce, 10);
	assert_true(own_txs_choose_nonce(&nonce, &window, taken, 2));
	assert_int_equal(nonce, 14);
}

static void a_full_window_has_none(void **state)
{
	const struct nonce_window window = {.base = 5, .used = UINT64_MAX - 1};
	const uint64_t taken[] = {5};
	uint64_t nonce;

	(void)state;
	assert_true(own_txs_choose_nonce(&nonce, &window, NULL, 0));
	assert_int_equal(nonce, 5);
	assert_false(own_txs_choose_nonce(&nonce, &window, taken, 1));
}

static void refusals_are_waited_out_ever_longer(void **state)
{
	(void)state;
	assert_int_equal(own_txs_wait_ms(1), 1000);
	assert_int_equal(own_txs_wait_ms(2), 2000);
	assert_int_equal(own_txs_wait_ms(6), 32000);
	for (unsigned i = 7; i < 100; i++)
		assert_int_equal(own_txs_wait_ms(i), 60000);
}

/* ---- With a pool of transactions ---- */

struct world {
	struct ev_loop *loop;
	struct workers *workers;
	struct txpool *pool;
	struct own_txs *own_txs;
	struct secret_key *key;
	bool token_is_busy;
	struct hash genesis;
	enum err admits; /* what the state says of any */
	unsigned admitted;
	unsigned decided;
	uint64_t ticket;	 /* of the last that was answered */
	uint64_t valid_until_ms; /* of the last that was admitted */
};

static bool never(void *context)
{
	(void)context;
	return false;
}

static enum err admit(void *context, const struct tx *tx, struct err_text *text)
{
	struct world *w = context;

	(void)text;
	w->valid_until_ms = tx->valid_until_ms;
	w->admitted++;
	return w->admits;
}

static enum txpool_limit unlimited(void *context, const struct tx *tx)
{
	(void)context;
	(void)tx;
	return TXPOOL_UNLIMITED;
}

static uint64_t no_height_to_await(void *context, uint64_t ticket)
{
	(void)context;
	(void)ticket;
	return 0;
}

static uint64_t height_zero(void *context)
{
	(void)context;
	return 0;
}

static bool is_from_validator(void *context, const struct tx *tx)
{
	(void)context;
	(void)tx;
	return true;
}

static const struct txpool_rules RULES = {
	.admit = admit,
	.is_from_validator = is_from_validator,
	.limit_of = unlimited,
	.height_to_await = no_height_to_await,
	.durable_height = height_zero,
};

static bool find_none(void *context, uint64_t ticket, const struct hash *id,
		      struct txpool_outcome *out)
{
	(void)context;
	(void)ticket;
	(void)id;
	(void)out;
	return false;
}

static void answer(void *context, uint64_t ticket,
		   const struct txpool_outcome *outcome)
{
	struct world *w = context;

	assert_true(own_txs_is_ticket(ticket));
	w->ticket = ticket;
	own_txs_answer(w->own_txs, outcome, ticket);
}

static void ready(void *context)
{
	(void)context;
}

static struct nonce_window nonces(void *context)
{
	(void)context;
	return (struct nonce_window){0, 0};
}

static void decided(void *context)
{
	((struct world *)context)->decided++;
}

/* Block time is an hour ahead of the clocks. */
static uint64_t network_ms(void *context)
{
	(void)context;
	return now_ms + 3600000;
}

static bool sign(void *context, struct signature *out, const struct hash *id)
{
	const struct world *w = context;

	sign_message(out, w->key, id->b, HASH_BYTES);
	return !w->token_is_busy;
}

static int set_up(void **state)
{
	struct world *w = mem_alloc(sizeof(*w));
	struct txpool_config pool = {.bytes_max = 1u << 20,
				     .context = w,
				     .is_syncing = never,
				     .rules = &RULES,
				     .find_final = find_none,
				     .answer = answer,
				     .ready = ready};
	struct own_txs_config own_txs = {.context = w,
					 .nonces = nonces,
					 .sign = sign,
					 .now_ms = network_ms,
					 .decided = decided};

	assert_int_equal(crypto_init(), ERR_OK);
	w->loop = ev_loop_new(0);
	w->key = secret_key_new();
	pool.workers = w->workers = workers_new(w->loop, 1, 1u << 20);
	own_txs.txpool = w->pool = txpool_new(&pool);
	own_txs.account = secret_key_public(w->key);
	own_txs.genesis = &w->genesis;
	w->own_txs = own_txs_new(&own_txs);
	*state = w;
	return 0;
}

static int tear_down(void **state)
{
	struct world *w = *state;

	workers_free(&w->workers);
	txpool_free(&w->pool);
	own_txs_free(&w->own_txs);
	secret_key_free(&w->key);
	ev_loop_destroy(w->loop);
	free(w);
	return 0;
}

static struct payload word(uint64_t chain)
{
	struct payload p = {.kind = PAYLOAD_CHAIN_WORD};

	p.chain_word.chain = chain;
	memset(&p.chain_word.contracts, 1, sizeof(p.chain_word.contracts));
	return p;
}

static void finish(struct world *w, enum err refused, enum err code)
{
	struct txpool_outcome outcome = {
		.refused = refused, .height = 1, .code = (uint32_t)code};
	const struct tx *tx;

	while (!(tx = txpool_peek(w->pool))) {
		txpool_flush(w->pool);
		ev_run(w->loop, EVRUN_ONCE);
	}
	outcome.id = tx->id;
	txpool_pop(w->pool, 1, 1);
	txpool_decided(w->pool, &outcome);
}

static void a_thing_is_said_once_and_then_stands(void **state)
{
	struct world *w = *state;
	const struct payload p = word(1), other = word(2);

	for (int i = 0; i < 3; i++)
		assert_false(own_txs_say(w->own_txs, &p));
	assert_int_equal(w->admitted, 1);
	assert_true(w->valid_until_ms > network_ms(NULL));
	assert_false(own_txs_say(w->own_txs, &other));
	assert_int_equal(w->admitted, 2);
	finish(w, ERR_OK, ERR_OK);
	assert_true(own_txs_say(w->own_txs, &p));
	assert_false(own_txs_say(w->own_txs, &other));
	assert_int_equal(w->admitted, 2);
	assert_int_equal(w->decided, 1);
}

static void a_transaction_waits_unchanged_for_its_signature(void **state)
{
	struct world *w = *state;
	const struct payload p = word(1), other = word(2);
	const uint64_t requested_ms = network_ms(NULL);

	w->token_is_busy = true;
	assert_false(own_txs_say(w->own_txs, &other));
	own_txs_take_back(w->own_txs, &other);
	assert_false(own_txs_say(w->own_txs, &p));
	now_ms += 500;
	assert_false(own_txs_say(w->own_txs, &other));
	own_txs_on_signature(w->own_txs);
	assert_int_equal(w->admitted, 0);
	w->token_is_busy = false;
	own_txs_on_signature(w->own_txs);
	assert_int_equal(w->valid_until_ms, requested_ms + 600000);
	finish(w, ERR_OK, ERR_OK);
	assert_true(own_txs_say(w->own_txs, &p));
}

static void what_is_settled_need_not_be_said(void **state)
{
	struct world *w = *state;
	const struct payload p = word(1);

	w->admits = ERR_CHAIN_SETTLED;
	assert_false(own_txs_say(w->own_txs, &p));
	assert_true(own_txs_say(w->own_txs, &p));
	assert_int_equal(w->admitted, 1);
}

/* It is said again after that long, and not before. */
static void assert_waits(struct world *w, const struct payload *p, uint64_t ms)
{
	unsigned before = w->admitted;

	now_ms += ms - 1;
	assert_false(own_txs_say(w->own_txs, p));
	assert_int_equal(w->admitted, before);
	now_ms++;
	assert_false(own_txs_say(w->own_txs, p));
	assert_int_equal(w->admitted, before + 1);
}

static void a_refusal_is_told_and_waited_out(void **state)
{
	struct world *w = *state;
	const struct payload p = word(1);

	assert_false(own_txs_say(w->own_txs, &p));
	finish(w, ERR_OK, ERR_WRONG_STATE);
	assert_int_equal(own_txs_problem(w->own_txs, &p), ERR_WRONG_STATE);
	assert_waits(w, &p, 1000);
	finish(w, ERR_OK, ERR_WRONG_STATE);
	assert_waits(w, &p, 2000);
}

static void a_declaration_that_loses_races_is_repeated_soon(void **state)
{
	static const unsigned WAITS_MS[] = {1000, 2000, 4000, 4000, 4000};
	struct world *w = *state;
	const struct payload p = word(1);

	assert_false(own_txs_say(w->own_txs, &p));
	for (size_t i = 0; i < sizeof(WAITS_MS) / sizeof(WAITS_MS[0]); i++) {
		finish(w, ERR_OK, ERR_NOT_LEVEL);
		assert_waits(w, &p, WAITS_MS[i]);
	}
}

/* Request the step once a minute, which outlasts any pause between attempts. */
static void repeat(struct world *w, const struct payload *p, unsigned times)
{
	for (unsigned i = 0; i < times; i++) {
		now_ms += 60000;
		assert_false(own_txs_say(w->own_txs, p));
	}
}

static void a_persistent_refusal_is_explained_while_it_lasts(void **state)
{
	struct world *w = *state;
	const struct payload p = word(7);
	char text[ERR_TEXT_BYTES];

	w->admits = ERR_BUSY;
	repeat(w, &p, 5);
	w->admits = ERR_NOT_VALIDATOR;
	repeat(w, &p, 3);
	assert_false(own_txs_explain(w->own_txs, text));
	repeat(w, &p, 1);
	assert_true(own_txs_explain(w->own_txs, text));
	assert_non_null(strstr(text, "attestation for chain 7 is refused"));
	assert_non_null(strstr(text, error_info(ERR_NOT_VALIDATOR)->sentence));
	/* Nothing requests the step any more. */
	now_ms += 21000;
	assert_false(own_txs_explain(w->own_txs, text));
	w->admits = ERR_OK;
	repeat(w, &p, 1);
	assert_true(own_txs_explain(w->own_txs, text));
	finish(w, ERR_OK, ERR_OK);
	assert_false(own_txs_explain(w->own_txs, text));
}

static void a_refused_link_is_explained_before_its_consequences(void **state)
{
	struct world *w = *state;
	const struct payload p = word(1);
	struct payload link = {.kind = PAYLOAD_LINK};
	char text[ERR_TEXT_BYTES];

	memset(&link.link.address, 1, sizeof(link.link.address));
	w->admits = ERR_ADDRESS_TAKEN;
	for (int i = 0; i < 4; i++) {
		repeat(w, &p, 1);
		assert_false(own_txs_say(w->own_txs, &link));
	}
	assert_true(own_txs_explain(w->own_txs, text));
	assert_non_null(strstr(text, "link of its chain key is refused"));
}

static void a_nonce_that_was_used_is_soon_another(void **state)
{
	struct world *w = *state;
	const struct payload p = word(1);

	assert_false(own_txs_say(w->own_txs, &p));
	for (int i = 0; i < 3; i++) {
		finish(w, ERR_REPLAY, ERR_OK);
		assert_waits(w, &p, 100);
	}
}

static void only_what_nobody_says_any_more_is_forgotten(void **state)
{
	struct world *w = *state;
	const struct payload said = word(1), under_way = word(2);
	struct payload other = word(3);

	assert_false(own_txs_say(w->own_txs, &said));
	finish(w, ERR_OK, ERR_OK);
	assert_false(own_txs_say(w->own_txs, &under_way));
	/* Each new thing is an occasion to forget old ones. */
	now_ms += 60000;
	assert_false(own_txs_say(w->own_txs, &other));
	assert_true(own_txs_say(w->own_txs, &said));
	now_ms += 60001;
	other = word(4);
	assert_false(own_txs_say(w->own_txs, &other));
	assert_int_equal(w->admitted, 4);
	assert_false(own_txs_say(w->own_txs, &under_way));
	assert_int_equal(w->admitted, 4);
	assert_false(own_txs_say(w->own_txs, &said));
	assert_int_equal(w->admitted, 5);
}

static void what_was_taken_back_is_said_anew(void **state)
{
	struct world *w = *state;
	const struct payload p = word(1);

	assert_false(own_txs_say(w->own_txs, &p));
	finish(w, ERR_OK, ERR_OK);
	own_txs_take_back(w->own_txs, &p);
	assert_false(own_txs_say(w->own_txs, &p));
	assert_int_equal(w->admitted, 2);
}

/* Whichever piece it is. */
static void a_validator_is_accused_once(void **state)
{
	struct world *w = *state;
	struct evidence e = {.kind = EVIDENCE_TWO_NOTARIZE, .signer = 1};
	uint8_t raw[4][512];
	struct payload p[4];

	for (int i = 0; i < 4; i++) {
		struct writer writer;

		e.view = (uint64_t)i;
		e.signer += i == 2;
		e.epoch += i == 3;
		writer_init(&writer, raw[i], sizeof(raw[i]));
		evidence_write(&writer, &e);
		p[i] = (struct payload){.kind = PAYLOAD_EVIDENCE,
					.evidence.raw = {raw[i], writer.size}};
	}
	for (int i = 0; i < 4; i++)
		assert_false(own_txs_say(w->own_txs, &p[i]));
	/* The second is about the same one as the first. */
	assert_int_equal(w->admitted, 3);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_lowest_nonce_that_is_free_is_taken),
		cmocka_unit_test(a_full_window_has_none),
		cmocka_unit_test(refusals_are_waited_out_ever_longer),
		cmocka_unit_test_setup_teardown(
			a_transaction_waits_unchanged_for_its_signature, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			a_thing_is_said_once_and_then_stands, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			what_is_settled_need_not_be_said, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_refusal_is_told_and_waited_out, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_declaration_that_loses_races_is_repeated_soon, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			a_persistent_refusal_is_explained_while_it_lasts,
			set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_refused_link_is_explained_before_its_consequences,
			set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_nonce_that_was_used_is_soon_another, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			only_what_nobody_says_any_more_is_forgotten, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			what_was_taken_back_is_said_anew, set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_validator_is_accused_once,
						set_up, tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

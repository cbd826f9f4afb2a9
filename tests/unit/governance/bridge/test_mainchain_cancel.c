/* Tests of chain batches in exceptional cases: early cancellation, foreign
 * chain batches, settlement out of order, and lost keys. SPEC main-chain 5 and
 * 9. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"
#include "crypto/evm_word.h"
#include "governance/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void start(struct test_chain *c, uint32_t protocol)
{
	chain_init_open(c, NULL);
	chain_open_now(c, CHAIN_OTHER);
	governance_set_protocol(c->n.g, protocol);
	governance_note_block(c->n.g, 0, 0);
	gov_sleep(&c->n, 10);
	c->blocks = c->restarts = true;
}

static const struct chain_batch *batch(const struct test_chain *c,
				       uint64_t nonce)
{
	return governance_batch(c->n.g, CHAIN_MAIN, nonce);
}

static uint32_t decide(struct test_chain *c, uint32_t type)
{
	const struct action call = call_on(CHAIN_MAIN);

	return chain_decide(c, type, &call, 1);
}

/* Sign as the first `seats` validators. */
static void sign(struct test_chain *c, uint32_t seats, enum chain_kind kind,
		 uint64_t number)
{
	for (uint32_t i = 0; i < seats; i++)
		assert_int_equal(chain_sign(c, i, CHAIN_MAIN, kind, number),
				 ERR_OK);
}

/* The next validator set is built only from recently active validators. */
static void all_propose(struct test_chain *c)
{
	for (uint32_t i = 0; i < c->seats; i++) {
		governance_note_block(c->n.g, governance_running_epoch(c->n.g),
				      i);
		gov_sleep(&c->n, 1);
	}
}

/* Give validator 1 that weight, which changes the signers of both gateways. */
static void turn(struct test_chain *c, uint64_t weight)
{
	uint64_t epoch = governance_main_chain(c->n.g)->epoch + 1;

	all_propose(c);
	chain_weigh(c, 1, weight);
	chain_next_block(c, false, 10);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_sign_turn(c, i, CHAIN_OTHER, epoch),
				 ERR_OK);
	chain_turn(c, epoch);
}

static enum err say_taken(struct test_chain *c, uint32_t seat, uint64_t chain,
			  uint64_t nonce)
{
	const struct payload p = {.kind = PAYLOAD_CHAIN_REPORT,
				  .chain_report = {.chain = chain,
						   .kind = SEEN_TAKEN,
						   .number = nonce}};

	return chain_report(c, seat, &p);
}

static void take(struct test_chain *c, uint64_t chain, uint64_t nonce)
{
	for (uint32_t i = 0; i < 3; i++) {
		assert_null(governance_batch(c->n.g, chain, nonce));
		assert_int_equal(say_taken(c, i, chain, nonce), ERR_OK);
	}
	assert_true(governance_batch(c->n.g, chain, nonce)->foreign);
}

static bool said_taken(const struct test_chain *c, uint32_t seat,
		       uint64_t nonce)
{
	return governance_chain_reported(c->n.g, CHAIN_MAIN, SEEN_TAKEN, nonce,
					 seat);
}

/* ---- Calls ---- */

static void an_implementation_is_stored_but_not_in_the_digest(void **state)
{
	struct action a = call_on(CHAIN_MAIN);
	const struct action_list one = {&a, 1};
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct hash plain;
	uint8_t *memory;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_CANCELLATION);
	decide(&c, TYPE_TECHNICAL);
	plain = batch(&c, 0)->signatures.digest;
	chain_fini(&c);

	start(&c, PROTOCOL_CANCELLATION);
	a.call.implementation = test_address(0x44);
	chain_decide(&c, TYPE_TECHNICAL, &a, 1);
	assert_int_equal(
		governance_batch_calls(c.n.g, batch(&c, 0), calls, &memory), 1);
	assert_true(evm_address_equal(&calls[0].implementation,
				      &a.call.implementation));
	free(memory);
	assert_true(hash_equal(&batch(&c, 0)->signatures.digest, &plain));

	governance_set_protocol(c.n.g, PROTOCOL_VALIDATOR_CHANGES);
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, &a, 1, NULL),
			 ERR_MALFORMED);
	assert_non_null(strstr(c.n.text.text, "version 4"));
	assert_int_equal(actions_check(&one, TYPE_TECHNICAL,
				       PROTOCOL_VALIDATOR_CHANGES, &c.n.text),
			 ERR_MALFORMED);
	assert_non_null(strstr(c.n.text.text, "requires protocol version 4"));
	chain_fini(&c);
}

static void
only_the_constitution_calls_a_vault_and_not_the_main_one(void **state)
{
	struct action a = call_on(CHAIN_OTHER);
	uint32_t number;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_VALIDATOR_CHANGES);
	a.call.target = test_contracts(0x10).vault;
	assert_int_equal(chain_propose(&c, TYPE_CONSTITUTIONAL, &a, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	governance_set_protocol(c.n.g, PROTOCOL_CANCELLATION);
	assert_int_equal(chain_propose(&c, TYPE_CROSSCHAIN, &a, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	number = chain_decide(&c, TYPE_CONSTITUTIONAL, &a, 1);
	chain_settle(&c, CHAIN_OTHER, 0, CHAIN_EXECUTED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
	a.call.chain = CHAIN_MAIN;
	assert_int_equal(chain_propose(&c, TYPE_CONSTITUTIONAL, &a, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	chain_fini(&c);
}

static enum err call_vault(struct test_chain *c, uint32_t type,
			   const char *function)
{
	struct action a = call_on(CHAIN_MAIN);
	struct hash selector;

	keccak256(&selector, function, strlen(function));
	a.call.target = test_contracts(0x10).vault;
	a.call.data = (struct bytes){selector.b, 4};
	return chain_propose(c, type, &a, 1, NULL);
}

static void the_constitution_sweeps_the_main_vault(void **state)
{
	static const char SWEEP[] = "sweep(address,address,uint256)";
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_VALIDATOR_CHANGES);
	assert_int_equal(call_vault(&c, TYPE_CONSTITUTIONAL, SWEEP),
			 ERR_ACTION_NOT_ALLOWED);
	governance_set_protocol(c.n.g, PROTOCOL_CANCELLATION);
	assert_int_equal(call_vault(&c, TYPE_TECHNICAL, SWEEP),
			 ERR_ACTION_NOT_ALLOWED);
	assert_int_equal(
		call_vault(&c, TYPE_CONSTITUTIONAL, "release(address,uint64)"),
		ERR_ACTION_NOT_ALLOWED);
	assert_int_equal(call_vault(&c, TYPE_CONSTITUTIONAL, SWEEP), ERR_OK);
	chain_fini(&c);
}

/* The number of anchors this long after another checkpoint. */
static uint32_t anchors_after(struct test_chain *c, uint64_t ms)
{
	const struct hash some = {{1}};

	governance_note_checkpoint(c->n.g, c->n.height, &some, &some);
	gov_sleep(&c->n, ms);
	return governance_anchor_count(c->n.g);
}

static void new_signers_and_an_idle_week_each_cause_an_anchor(void **state)
{
	struct test_chain c;

	(void)state;
	for (uint32_t does = 0; does <= 1; does++) {
		start(&c, does ? PROTOCOL_IDLE_ANCHORS
			       : PROTOCOL_VALIDATOR_CHANGES);
		turn(&c, 2);
		assert_int_equal(anchors_after(&c, 10), does);
		assert_int_equal(anchors_after(&c, 6 * MS_DAY), does);
		assert_int_equal(anchors_after(&c, MS_DAY), 2 * does);
		gov_sleep(&c.n, 8 * MS_DAY);
		assert_int_equal(governance_anchor_count(c.n.g), 2 * does);
		chain_fini(&c);
	}
}

static void settle_anchor(struct test_chain *c, uint32_t index)
{
	const struct payload p =
		chain_seen(CHAIN_MAIN, SEEN_ANCHOR,
			   governance_anchor_at(c->n.g, index)->data.height);

	for (uint32_t i = 0;
	     governance_anchor_at(c->n.g, index)->settled.outcome ==
	     CHAIN_PENDING;
	     i++)
		assert_int_equal(chain_report(c, i, &p), ERR_OK);
}

static void an_inherited_anchor_is_followed_by_one_more(void **state)
{
	struct test_chain c;

	(void)state;
	for (uint32_t more = 0; more <= 1; more++) {
		start(&c, PROTOCOL_IDLE_ANCHORS);
		turn(&c, 2);
		assert_int_equal(anchors_after(&c, 10), 1);
		turn(&c, 1);
		/* A restart would require the records of the later versions. */
		c.restarts = false;
		governance_set_protocol(c.n.g,
					PROTOCOL_INHERITED_ANCHORS - 1 + more);
		assert_int_equal(anchors_after(&c, 10), 1);
		settle_anchor(&c, 0);
		assert_int_equal(anchors_after(&c, 10), 1 + more);
		settle_anchor(&c, more);
		assert_int_equal(anchors_after(&c, 10), 1 + more);
		chain_fini(&c);
	}
}

static void a_chain_batch_is_found_by_its_digest_of_any_epoch(void **state)
{
	struct hash first;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_VALIDATOR_CHANGES);
	decide(&c, TYPE_TECHNICAL);
	decide(&c, TYPE_TECHNICAL);
	first = batch(&c, 0)->signatures.digest;
	turn(&c, 2);
	assert_true(governance_batch_is(c.n.g, batch(&c, 0), &first));
	assert_true(governance_batch_is(c.n.g, batch(&c, 0),
					&batch(&c, 0)->signatures.digest));
	assert_false(governance_batch_is(c.n.g, batch(&c, 0),
					 &batch(&c, 0)->cancel.digest));
	assert_false(governance_batch_is(c.n.g, batch(&c, 1), &first));
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_true(governance_batch_is(c.n.g, batch(&c, 0), &first));
	chain_fini(&c);
}

/* ---- Cancelled early ---- */

static void more_than_two_thirds_cancel_a_certified_batch(void **state)
{
	uint32_t number;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_VALIDATOR_CHANGES);
	number = decide(&c, TYPE_TECHNICAL);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_WRONG_STATE);
	governance_set_protocol(c.n.g, PROTOCOL_CANCELLATION);
	sign(&c, 2, CHAIN_CANCEL, 0);
	sign(&c, 3, CHAIN_BATCH, 0);
	assert_true(batch(&c, 0)->certified);
	assert_false(batch(&c, 0)->cancelling);
	assert_int_equal(chain_sign(&c, 2, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_OK);
	assert_true(batch(&c, 0)->cancelling);
	assert_true(batch(&c, 0)->cancel_certified);
	assert_int_equal(chain_sign(&c, 3, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_WRONG_STATE);
	turn(&c, 2);
	assert_true(batch(&c, 0)->cancelling);
	assert_false(batch(&c, 0)->cancel_certified);
	/* The other certificate reached the chain first. */
	assert_int_equal(gov_see(&c.n, number)->state, STATE_QUEUED);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_CHAIN_SETTLED);
	chain_fini(&c);
}

static void an_incomplete_cancellation_ends_with_its_epoch(void **state)
{
	uint32_t number;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_CANCELLATION);
	number = decide(&c, TYPE_EMERGENCY);
	sign(&c, 2, CHAIN_CANCEL, 0);
	turn(&c, 2);
	assert_false(batch(&c, 0)->cancelling);
	assert_int_equal(batch(&c, 0)->cancel.count, 0);
	/* 4 of 5 validators cannot certify an emergency, but they can cancel
	 * it. */
	sign(&c, 3, CHAIN_CANCEL, 0);
	assert_true(batch(&c, 0)->cancelling);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_CANCELLED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXPIRED);
	chain_fini(&c);
}

/* ---- Foreign chain batches ---- */

static void a_nonce_used_by_others_gets_a_foreign_chain_batch(void **state)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	uint8_t *memory;
	uint32_t number;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_VALIDATOR_CHANGES);
	assert_int_equal(say_taken(&c, 0, CHAIN_MAIN, 0), ERR_MALFORMED);
	governance_set_protocol(c.n.g, PROTOCOL_CANCELLATION);
	assert_int_equal(say_taken(&c, 0, 7, 0), ERR_UNKNOWN_BATCH);
	assert_int_equal(say_taken(&c, 0, CHAIN_MAIN, 1), ERR_TOO_FAR);
	take(&c, CHAIN_MAIN, 0);
	assert_int_equal(say_taken(&c, 3, CHAIN_MAIN, 0), ERR_CHAIN_SETTLED);
	assert_false(said_taken(&c, 0, 1));
	assert_true(batch(&c, 0)->cancelling);
	assert_int_equal(
		governance_batch_calls(c.n.g, batch(&c, 0), calls, &memory), 0);
	free(memory);
	assert_false(governance_batch_is(c.n.g, batch(&c, 0),
					 &batch(&c, 0)->signatures.digest));
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_WRONG_STATE);
	sign(&c, 3, CHAIN_CANCEL, 0);
	assert_true(batch(&c, 0)->cancel_certified);
	number = decide(&c, TYPE_TECHNICAL);
	assert_int_equal(batch(&c, 1)->proposal, number);
	chain_fini(&c);
}

static void restore(struct test_chain *c)
{
	gap_begin(c->n.g,
		  (struct history_gap){c->n.time_ms, c->n.time_ms + 10});
	gov_sleep(&c->n, 10);
}

/* Return a payment that has passed and waits for its timelock. */
static uint32_t queue_payment(struct test_chain *c)
{
	const struct action pay = pay_on(CHAIN_MAIN, 1);
	uint32_t number = 0;

	assert_int_equal(chain_propose(c, TYPE_TREASURY, &pay, 1, &number),
			 ERR_OK);
	gov_finish(&c->n, number);
	for (uint32_t i = ALICE; i <= DAVE; i++)
		assert_int_equal(gov_vote(&c->n, i, number, CHOICE_FOR),
				 ERR_OK);
	gov_finish(&c->n, number);
	return number;
}

static void a_restore_never_repeats_a_payment(void **state)
{
	static const struct {
		uint64_t taken_on;
		uint32_t restores;
		bool expires;
	} CASES[] = {{CHAIN_MAIN, 1, true},
		     {CHAIN_MAIN, 2, true},
		     {CHAIN_MAIN, 0, false},
		     {CHAIN_OTHER, 1, false}};
	struct test_chain c;

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(*CASES); i++) {
		start(&c, PROTOCOL_HISTORY_GAPS);

		const uint32_t number = queue_payment(&c);

		if (CASES[i].restores > 0)
			restore(&c);
		take(&c, CASES[i].taken_on, 0);
		if (CASES[i].restores > 1)
			restore(&c);
		gov_finish(&c.n, number);
		assert_int_equal(gov_see(&c.n, number)->reason,
				 CASES[i].expires ? REASON_MAY_HAVE_RUN
						  : REASON_NONE);
		assert_int_equal(!governance_batch_of(c.n.g, number),
				 CASES[i].expires);

		const uint32_t repeated = decide(&c, TYPE_TECHNICAL);

		assert_non_null(governance_batch_of(c.n.g, repeated));
		chain_fini(&c);
	}
}

static void a_restore_never_repeats_a_replacement(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);

	const uint32_t number = decide(&c, TYPE_TECHNICAL);

	chain_batch_postpone(c.n.g, chain_batch_of(c.n.g, CHAIN_MAIN, 0));
	sign(&c, 3, CHAIN_CANCEL, 0);
	restore(&c);
	take(&c, CHAIN_MAIN, 1);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_CANCELLED);
	assert_null(batch(&c, 2));
	assert_int_equal(gov_see(&c.n, number)->reason, REASON_MAY_HAVE_RUN);
	chain_fini(&c);
}

static void a_foreign_batch_has_any_outcome_and_is_never_signed(void **state)
{
	static const enum chain_outcome ENDS[] = {CHAIN_EXECUTED, CHAIN_FAILED,
						  CHAIN_CANCELLED};
	enum chain_kind kind;
	struct hash digest;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_CANCELLATION);
	for (uint64_t n = 0; n < 3; n++) {
		take(&c, CHAIN_OTHER, n);
		chain_settle(&c, CHAIN_OTHER, n, ENDS[n]);
		assert_int_equal(governance_chain(c.n.g, CHAIN_OTHER)->settled,
				 n + 1);
		assert_int_equal(chain_sign(&c, 0, CHAIN_OTHER, CHAIN_BATCH, n),
				 ERR_CHAIN_SETTLED);
		assert_true(governance_batch_again(c.n.g, CHAIN_OTHER, n, &kind,
						   &digest));
		assert_int_equal(kind, CHAIN_CANCEL);
		assert_int_equal(
			chain_sign_as(&c, 0, CHAIN_OTHER, kind, n, &digest),
			ERR_OK);
	}
	turn(&c, 2);
	chain_restart(&c);
	chain_fini(&c);
}

static void taken_reports_are_reset_by_a_new_nonce_or_epoch(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_CANCELLATION);
	assert_int_equal(say_taken(&c, 2, CHAIN_MAIN, 0), ERR_OK);
	assert_int_equal(say_taken(&c, 2, CHAIN_MAIN, 0), ERR_CHAIN_SETTLED);
	assert_true(said_taken(&c, 2, 0));
	assert_false(said_taken(&c, 1, 0));
	decide(&c, TYPE_TECHNICAL);
	assert_false(said_taken(&c, 2, 0));
	assert_false(said_taken(&c, 2, 1));
	assert_int_equal(say_taken(&c, 2, CHAIN_MAIN, 1), ERR_OK);
	turn(&c, 2);
	chain_restart(&c);
	assert_false(said_taken(&c, 2, 1));
	chain_fini(&c);
}

static void withdraw(struct test_chain *c, uint64_t amount)
{
	const struct payload p = {
		.kind = PAYLOAD_WITHDRAW,
		.withdraw = {.to = test_address(0x55), .amount = amount}};

	assert_int_equal(gov_apply(&c->n, BOB, &p, NULL), ERR_OK);
}

static void a_foreign_batch_postpones_no_deadline(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_CANCELLATION);
	chain_deposit_of(&c, BOB, TOKEN);
	withdraw(&c, TOKEN);
	gov_sleep(&c.n, MS_DAY - MS_SECOND);
	take(&c, CHAIN_MAIN, 0);
	c.n.g->params.value[PARAM_EXECUTION_WINDOW] = MS_HOUR / 2;
	gov_sleep(&c.n, MS_SECOND);
	assert_int_equal(batch(&c, 1)->deadline_s,
			 (c.n.time_ms + MS_HOUR / 2) / MS_SECOND);
	chain_fini(&c);
}

static void assert_damage(struct test_chain *c, uint8_t *byte, uint8_t flip)
{
	*byte ^= flip;
	assert_int_not_equal(map_try_load(&c->disk, c->n.g), ERR_OK);
	*byte ^= flip;
	assert_int_equal(map_try_load(&c->disk, c->n.g), ERR_OK);
}

static uint8_t *flags_of(const struct test_chain *c, uint64_t nonce)
{
	struct governance_key key;
	struct map_record *record;
	struct reader r;

	governance_key_chain_batch(&key, CHAIN_MAIN, nonce);
	record = map_find(&c->disk, key.data, key.size);
	reader_init(&r, record->value, record->size);
	for (int i = 0; i < 5; i++)
		read_varint(&r);
	return record->value + record->size - reader_left(&r);
}

static void impossible_records_are_refused(void **state)
{
	enum { EMERGENCY = 1, CANCELLING = 4, FOREIGN = 128 };
	struct governance_key key;
	struct map_record *record;
	uint8_t *seats;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_CANCELLATION);
	take(&c, CHAIN_MAIN, 0);
	decide(&c, TYPE_TECHNICAL);
	sign(&c, 3, CHAIN_CANCEL, 1);
	assert_int_equal(say_taken(&c, 0, CHAIN_MAIN, 2), ERR_OK);
	assert_damage(&c, flags_of(&c, 0), CANCELLING);
	assert_damage(&c, flags_of(&c, 0), EMERGENCY);
	assert_damage(&c, flags_of(&c, 1), CANCELLING);
	assert_damage(&c, flags_of(&c, 1), FOREIGN);
	governance_key_chain(&key, CHAIN_MAIN);
	record = map_find(&c.disk, key.data, key.size);
	seats = &record->value[record->size - 9];
	assert_int_equal(*seats, 1);
	assert_damage(&c, seats, 0x01); /* nobody */
	assert_damage(&c, seats, 0x06); /* enough to have decided */
	assert_damage(&c, seats, 0x10); /* a fifth validator of four */
	chain_fini(&c);
}

/* ---- Out of order ---- */

static void chain_batches_are_settled_in_any_order(void **state)
{
	uint32_t held, urgent;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_CANCELLATION);
	chain_deposit_of(&c, BOB, 100 * TOKEN);
	held = decide(&c, TYPE_TECHNICAL);
	withdraw(&c, 40 * TOKEN);
	withdraw(&c, 20 * TOKEN);
	gov_sleep(&c.n, MS_DAY);
	withdraw(&c, TOKEN);
	gov_sleep(&c.n, MS_DAY);
	urgent = decide(&c, TYPE_EMERGENCY);
	chain_settle(&c, CHAIN_MAIN, 3, CHAIN_EXECUTED);
	assert_int_equal(gov_see(&c.n, urgent)->state, STATE_EXECUTED);
	chain_settle(&c, CHAIN_MAIN, 2, CHAIN_EXECUTED);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 99 * TOKEN);
	assert_int_equal(governance_main_chain(c.n.g)->leaving, 60 * TOKEN);
	turn(&c, 2);
	gov_sleep(&c.n, 7 * MS_DAY);
	assert_false(batch(&c, 0)->cancelling);
	assert_false(batch(&c, 3)->cancelling);
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_FAILED);
	chain_settle(&c, CHAIN_MAIN, 5, CHAIN_EXECUTED);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 0);
	c.restarts = false; /* A restart would recount them. */
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_int_equal(gov_see(&c.n, held)->state, STATE_EXECUTED);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 4);
	chain_settle(&c, CHAIN_MAIN, 4, CHAIN_CANCELLED);
	assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
			 WITHDRAWAL_RETURNED);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 6);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 79 * TOKEN);
	assert_int_equal(governance_main_chain(c.n.g)->leaving, 0);
	chain_fini(&c);
}

static void a_deposit_refund_survives_a_cancellation(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_VALIDATOR_CHANGES);
	chain_deposit_of(&c, 500, 7);
	gov_sleep(&c.n, MS_DAY);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_CANCELLED);
	assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
			 WITHDRAWAL_RETURNED);

	governance_set_protocol(c.n.g, PROTOCOL_CANCELLATION);
	chain_deposit_of(&c, 500, 9);
	gov_sleep(&c.n, MS_DAY);
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_CANCELLED);
	assert_int_equal(governance_withdrawal(c.n.g, 2)->state,
			 WITHDRAWAL_WAITING);
	assert_int_equal(governance_main_chain(c.n.g)->leaving, 9);
	gov_sleep(&c.n, MS_DAY);
	chain_settle(&c, CHAIN_MAIN, 2, CHAIN_EXECUTED);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 7);
	/* A transfer that the token refuses is retried infrequently. */
	chain_deposit_of(&c, 500, 5);
	gov_sleep(&c.n, MS_DAY);
	chain_settle(&c, CHAIN_MAIN, 3, CHAIN_FAILED);
	gov_sleep(&c.n, 29 * MS_DAY);
	assert_null(batch(&c, 4));
	gov_sleep(&c.n, 2 * MS_DAY);
	chain_settle(&c, CHAIN_MAIN, 4, CHAIN_EXECUTED);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 7);
	chain_fini(&c);
}

static void stolen_stake_is_written_off(void **state)
{
	const struct payload more = {
		.kind = PAYLOAD_WITHDRAW,
		.withdraw = {.to = test_address(0x55), .amount = TOKEN}};
	struct payload p = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_VALIDATOR_CHANGES);
	p.chain_report.amount = 4 * TOKEN;
	assert_int_equal(chain_report(&c, 0, &p), ERR_MALFORMED);
	governance_set_protocol(c.n.g, PROTOCOL_CANCELLATION);
	chain_deposit_of(&c, BOB, 5 * TOKEN);
	withdraw(&c, 2 * TOKEN);
	take(&c, CHAIN_MAIN, 0);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_report(&c, i, &p), ERR_OK);
	assert_int_equal(governance_main_chain(c.n.g)->vault, TOKEN);
	assert_int_equal(gov_apply(&c.n, BOB, &more, NULL), ERR_VAULT_SHORT);
	chain_deposit_of(&c, BOB, 2 * TOKEN);
	withdraw(&c, TOKEN);
	chain_fini(&c);
}

/* ---- Lost keys ---- */

static void link_anew(struct test_chain *c, uint32_t seat)
{
	evm_key_free(&c->keys[seat]);
	c->keys[seat] = test_evm_key((uint8_t)(70 + seat));
	assert_int_equal(chain_link(c, VALIDATOR + seat, c->keys[seat]),
			 ERR_OK);
	chain_next_block(c, false, 10);
}

static uint64_t make_anchor(struct test_chain *c)
{
	while (governance_anchor_count(c->n.g) == 0) {
		governance_note_checkpoint(c->n.g, c->n.height, &test_genesis,
					   &test_genesis);
		gov_sleep(&c->n, 10);
	}
	return governance_anchor_at(c->n.g, 0)->data.height;
}

static void an_uncertified_rotation_blocks_nothing_after_it(void **state)
{
	uint64_t height;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_CANCELLATION);
	decide(&c, TYPE_TECHNICAL);
	link_anew(&c, 2);
	link_anew(&c, 3);
	for (uint32_t i = 0; i < 4; i++)
		assert_int_equal(chain_sign_turn(&c, i, CHAIN_MAIN, 2),
				 i < 2 ? ERR_OK : ERR_BAD_SIGNATURE);
	chain_next_block(&c, false, MS_HOUR / 6);
	chain_next_block(&c, true, 10);
	assert_int_equal(governance_main_chain(c.n.g)->epoch, 2);
	/* The first link created the set; the second must wait for another
	 * set. */
	assert_int_equal(chain_sign(&c, 3, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_BAD_SIGNATURE);
	sign(&c, 3, CHAIN_BATCH, 0);
	assert_true(batch(&c, 0)->certified);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	height = make_anchor(&c);
	sign(&c, 3, CHAIN_ANCHOR, height);
	assert_true(governance_anchor(c.n.g, height)->certified);

	all_propose(&c);
	chain_next_block(&c, false, MS_DAY);
	assert_null(governance_rotation(c.n.g, CHAIN_MAIN, 3));
	chain_next_block(&c, false, 10);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_sign_turn(&c, i, CHAIN_OTHER, 3),
				 ERR_OK);
	chain_turn(&c, 3);
	turn(&c, 2);
	sign(&c, 4, CHAIN_ANCHOR, height);
	assert_false(governance_rotation(c.n.g, CHAIN_MAIN, 2)->certified);
	chain_fini(&c);
}

static void large_calls_are_valid_in_a_block_but_not_admitted(void **state)
{
	static const uint8_t data[LIMIT_CALL_BYTES];
	struct action calls[9];
	struct payload p = {.kind = PAYLOAD_SUBMIT,
			    .submit = {.type = TYPE_TECHNICAL,
				       .title = text_of("Large calls"),
				       .actions = {calls, 8}}};
	struct governance_context ctx = {.account = ALICE, .admits = true};
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_CALL_DATA_LIMIT - 1);
	ctx.height = c.n.height;
	ctx.time_ms = c.n.time_ms;
	for (size_t i = 0; i < 9; i++) {
		calls[i] = call_on(CHAIN_MAIN);
		calls[i].call.data = (struct bytes){data, sizeof(data)};
	}
	calls[8].call.data.size = 1;
	assert_int_equal(governance_check(c.n.g, &ctx, &p, NULL), ERR_OK);
	p.submit.actions.count = 9;
	assert_int_equal(governance_check(c.n.g, &ctx, &p, NULL),
			 ERR_TOO_LARGE);
	chain_decide(&c, TYPE_TECHNICAL, calls, 9);
	assert_non_null(batch(&c, 0));
	chain_fini(&c);
}

/* Write bind(network), inside `upgrades` nested calls of upgradeToAndCall. */
static void write_bind(struct writer *w, const struct hash *network,
		       unsigned upgrades)
{
	for (; upgrades > 0; upgrades--) {
		write_bytes(w, "\x4f\x1e\xf2\x86", 4);
		word_write_u64(w, 0xc0de);
		word_write_u64(w, 2 * EVM_WORD_BYTES);
		word_write_u64(w, (upgrades - 1) * (4 + 3 * EVM_WORD_BYTES) +
					  4 + HASH_BYTES);
	}
	write_bytes(w, "\x70\x91\x52\xa1", 4);
	word_write_hash(w, network);
}

static void binding_another_network_is_not_admitted_or_signed(void **state)
{
	static const struct hash OTHER = {{1}};
	static const struct {
		const struct hash *network;
		unsigned upgrades;
		size_t missing_bytes;
		uint8_t target;
		enum err result;
	} cases[] = {
		{&OTHER, 0, 0, 0x10, ERR_ACTION_NOT_ALLOWED},
		{&OTHER, 1, 0, 0x10, ERR_ACTION_NOT_ALLOWED},
		{&OTHER, 2, 0, 0x10, ERR_ACTION_NOT_ALLOWED},
		{&test_genesis, 0, 0, 0x10, ERR_OK},
		{&test_genesis, 1, 0, 0x10, ERR_OK},
		{&OTHER, 0, 0, 0x99, ERR_OK}, /* a third party's contract */
		{&OTHER, 0, 1, 0x10, ERR_OK}, /* the gateway rejects these */
		{&OTHER, 1, 1, 0x10, ERR_OK},
		{&OTHER, 1, 90, 0x10, ERR_OK},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct action call = call_on(CHAIN_MAIN);
		const struct payload p = {
			.kind = PAYLOAD_SUBMIT,
			.submit = {.type = TYPE_CONSTITUTIONAL,
				   .title = text_of("Bind"),
				   .actions = {&call, 1}}};
		struct governance_context ctx = {.account = ALICE,
						 .admits = true};
		struct test_chain c;
		uint8_t data[256];
		struct writer w;

		writer_init(&w, data, sizeof(data));
		write_bind(&w, cases[i].network, cases[i].upgrades);
		call.call.target = test_address(cases[i].target);
		call.call.data =
			(struct bytes){data, w.size - cases[i].missing_bytes};
		start(&c, PROTOCOL_CANCELLATION);
		ctx.height = c.n.height;
		ctx.time_ms = c.n.time_ms;
		assert_int_equal(governance_check(c.n.g, &ctx, &p, NULL),
				 cases[i].result);
		chain_decide(&c, TYPE_CONSTITUTIONAL, &call, 1);
		assert_int_equal(
			governance_batch_check(c.n.g, batch(&c, 0), NULL),
			cases[i].result);
		chain_fini(&c);
	}
}

TEST_SUITE(test_mainchain_cancel)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			binding_another_network_is_not_admitted_or_signed),
		cmocka_unit_test(
			an_implementation_is_stored_but_not_in_the_digest),
		cmocka_unit_test(
			only_the_constitution_calls_a_vault_and_not_the_main_one),
		cmocka_unit_test(
			a_chain_batch_is_found_by_its_digest_of_any_epoch),
		cmocka_unit_test(more_than_two_thirds_cancel_a_certified_batch),
		cmocka_unit_test(
			an_incomplete_cancellation_ends_with_its_epoch),
		cmocka_unit_test(
			a_nonce_used_by_others_gets_a_foreign_chain_batch),
		cmocka_unit_test(
			a_foreign_batch_has_any_outcome_and_is_never_signed),
		cmocka_unit_test(
			taken_reports_are_reset_by_a_new_nonce_or_epoch),
		cmocka_unit_test(a_restore_never_repeats_a_payment),
		cmocka_unit_test(a_restore_never_repeats_a_replacement),
		cmocka_unit_test(a_foreign_batch_postpones_no_deadline),
		cmocka_unit_test(the_constitution_sweeps_the_main_vault),
		cmocka_unit_test(
			new_signers_and_an_idle_week_each_cause_an_anchor),
		cmocka_unit_test(an_inherited_anchor_is_followed_by_one_more),
		cmocka_unit_test(stolen_stake_is_written_off),
		cmocka_unit_test(impossible_records_are_refused),
		cmocka_unit_test(chain_batches_are_settled_in_any_order),
		cmocka_unit_test(a_deposit_refund_survives_a_cancellation),
		cmocka_unit_test(
			an_uncertified_rotation_blocks_nothing_after_it),
		cmocka_unit_test(
			large_calls_are_valid_in_a_block_but_not_admitted),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests_name("cancellations", tests, NULL, NULL);
}

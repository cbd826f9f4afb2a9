/* Tests of vouching in a node: when a validator relies on vouches instead of
 * verifying signatures, and how it handles a false vouch. SPEC consensus 18. */
#include "tests/unit/support/node_fixture.h"

#include "base/protocol.h"
#include "ledger/vouch.h"
#include "node/driver/drive.h"
#include "node/driver/evidence.h"
#include "node/mempool/verify_load.h"
#include "node/mempool/vouching.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#define VOTERS 4u
#define ME     3u
/* The batches come from validator 0, so the assignment order is 1, 2, 3. */
#define NOT_MY_SHARE 3u
#define MY_SHARE     5u

static const uint64_t WEIGHTS[VOTERS] = {1, 1, 1, 1};

static struct vouch told[8];
static size_t told_count;

static void note_vouch(struct host *h, const struct public_key *peer,
		       uint8_t kind, struct bytes body)
{
	struct reader r;

	(void)h;
	(void)peer;
	if (kind != WIRE_VOUCH)
		return;
	assert_true(told_count < 8);
	reader_init(&r, body.data, body.size);
	vouch_read(&r, &told[told_count++]);
	assert_true(reader_done(&r));
}

static bool are_linked(struct scene *s, void *context)
{
	(void)context;
	for (size_t i = 0; i < ME; i++) {
		if (!net_peer_is_up(s->node->net, &s->b.keys[i]))
			return false;
	}
	return true;
}

static struct scene *begin(const char *checks, uint32_t version)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);

	assert_int_equal(config_set_value(s->config, "check_signatures", checks,
					  CONFIG_FLAG, NULL),
			 ERR_OK);
	scene_set_protocol(s, version);
	s->txs = VOUCHING_TXS_MIN;
	for (size_t i = 0; i < ME; i++)
		scene_connect(s, i);
	s->b.hosts[0].hook = note_vouch;
	told_count = 0;
	scene_wait(s, are_linked, NULL);
	return s;
}

static void say(struct scene *s, size_t from, size_t signer, struct vouch v)
{
	uint8_t body[VOUCH_BYTES];
	struct writer w;

	vouch_sign(&v, s->b.hosts[signer].key);
	writer_init(&w, body, sizeof(body));
	vouch_write(&w, &v);
	scene_say(s, from, WIRE_VOUCH, (struct bytes){body, w.size});
}

static void vouch(struct scene *s, size_t from, const struct batch_ref *ref)
{
	say(s, from, from, (struct vouch){.digest = ref->digest});
}

static struct pooled_batch *find(struct scene *s, const struct batch_ref *ref)
{
	struct pooled_batch *b = batchpool_find(s->node->batches, &ref->digest);

	assert_non_null(b);
	return b;
}

static bool is_judged(struct scene *s, void *ref)
{
	const enum batch_state state = find(s, ref)->state;

	return state == BATCH_HELD || state == BATCH_INVALID;
}

static enum batch_state fate(struct scene *s, struct batch_ref *ref)
{
	scene_wait(s, is_judged, ref);
	return find(s, ref)->state;
}

static struct batch_ref send_batch(struct scene *s, uint64_t sequence)
{
	struct batch_ref ref;

	scene_say(s, 0, WIRE_BATCH, scene_batch(s, sequence, &ref));
	return ref;
}

/* Send a batch, preceded by the vouches of validators 0 and 1. */
static struct batch_ref send_vouched(struct scene *s, uint64_t sequence)
{
	struct batch_ref ref;
	const struct bytes raw = scene_batch(s, sequence, &ref);

	vouch(s, 0, &ref);
	vouch(s, 1, &ref);
	scene_say(s, 0, WIRE_BATCH, raw);
	return ref;
}

/* A bit for each validator. */
static unsigned convicted(const struct scene *s)
{
	unsigned bits = 0;

	for (uint32_t i = 0; i < VOTERS; i++)
		bits |= evidence_kept(s->node, 0, i, EVIDENCE_FALSE_VOUCH) << i;
	return bits;
}

static bool has_told(struct scene *s, void *context)
{
	(void)s;
	(void)context;
	return told_count > 0;
}

/* The forged transactions prove that this node verified nothing. */
static void a_vouched_batch_is_accepted_but_not_vouched_for(void **state)
{
	struct scene *s = begin("share", PROTOCOL_VOUCHING);
	struct batch_ref before, after, own;

	(void)state;
	s->forged = true;
	before = send_vouched(s, NOT_MY_SHARE);
	after = send_batch(s, NOT_MY_SHARE + 3);
	vouch(s, 0, &after);
	vouch(s, 2, &after);
	assert_int_equal(fate(s, &before), BATCH_HELD);
	assert_int_equal(fate(s, &after), BATCH_HELD);
	assert_int_equal(vouching_believed(s->node), 2 * VOUCHING_TXS_MIN);
	s->forged = false;
	own = send_batch(s, MY_SHARE + 3);
	assert_false(find(s, &own)->deferred);
	scene_wait(s, has_told, NULL);
	assert_int_equal(told_count, 1);
	assert_true(hash_equal(&told[0].digest, &own.digest));
	assert_true(vouch_verify(&told[0], &s->b.keys[ME]));
	assert_int_equal(vouching_checked(s->node), VOUCHING_TXS_MIN);
	scene_free(s);
}

static void one_validator_is_not_enough_and_is_convicted(void **state)
{
	struct scene *s = begin("share", PROTOCOL_VOUCHING);
	struct batch_ref ref;

	(void)state;
	s->forged = true;
	ref = send_batch(s, NOT_MY_SHARE);
	vouch(s, 0, &ref);
	vouch(s, 0, &ref);
	say(s, 1, 1, (struct vouch){.epoch = 1, .digest = ref.digest});
	say(s, 2, 0, (struct vouch){.digest = ref.digest});
	say(s, VOTERS, VOTERS, (struct vouch){.digest = ref.digest});
	/* A flood does not evict the vouches that the node has counted. */
	for (uint8_t i = 0; i < 200; i++)
		say(s, 0, 0, (struct vouch){.digest = {{i}}});
	assert_int_equal(fate(s, &ref), BATCH_INVALID);
	assert_int_equal(convicted(s), 1);
	assert_string_equal(scene_blame(s, 2),
			    "sent an invalid vouch message: bad_signature");
	vouch(s, 1, &ref);
	assert_int_equal(convicted(s), 3);
	assert_int_equal(told_count, 0);
	scene_free(s);
}

static void a_convicted_validator_is_not_trusted_again(void **state)
{
	struct scene *s = begin("share", PROTOCOL_VOUCHING);
	struct batch_ref first, second;

	(void)state;
	s->forged = true;
	first = send_batch(s, NOT_MY_SHARE);
	second = send_batch(s, NOT_MY_SHARE + 3);
	vouch(s, 1, &first);
	batchpool_step_in(s->node->batches, &first.digest);
	assert_int_equal(fate(s, &first), BATCH_INVALID);
	assert_int_equal(convicted(s), 2);
	vouch(s, 1, &second);
	vouch(s, 2, &second);
	assert_int_equal(fate(s, &second), BATCH_INVALID);
	assert_int_equal(convicted(s), 6);
	scene_free(s);
}

static void a_node_that_verifies_everything_finds_the_forgery(void **state)
{
	static const struct {
		const char *checks;
		uint32_t version;
		unsigned convicted;
	} CASES[] = {
		{"all", PROTOCOL_VOUCHING, 3},
		/* The node has spare capacity. */
		{"auto", PROTOCOL_VOUCHING, 3},
		{"share", PROTOCOL_VOUCHING - 1, 0},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct scene *s = begin(CASES[i].checks, CASES[i].version);
		struct batch_ref ref;

		s->forged = true;
		ref = send_vouched(s, NOT_MY_SHARE);
		assert_int_equal(fate(s, &ref), BATCH_INVALID);
		assert_int_equal(convicted(s), CASES[i].convicted);
		scene_free(s);
	}
}

static void transactions_beyond_a_vouch_are_verified_by_all(void **state)
{
	(void)state;
	for (int is_long = 0; is_long < 2; is_long++) {
		struct scene *s = begin("share", PROTOCOL_VOUCHING);
		struct batch_ref ref;

		s->newer = !is_long;
		s->forged = is_long;
		s->text_bytes = is_long ? LIMIT_VOUCHED_TX_BYTES : 4;
		ref = send_vouched(s, NOT_MY_SHARE);
		assert_int_equal(fate(s, &ref), BATCH_INVALID);
		/* The modified transactions no longer have valid signatures. */
		assert_int_equal(convicted(s), is_long ? 0 : 3);
		scene_free(s);
	}
}

static void a_forgery_after_an_uncovered_transaction_is_found(void **state)
{
	struct scene *s = begin("share", PROTOCOL_VOUCHING);
	uint8_t *buffer = arena_alloc(&s->arena, LIMIT_BATCH_BYTES);
	struct batch_ref ref = {.sequence = NOT_MY_SHARE};
	struct batch_builder b;
	struct bytes raw, body;

	(void)state;
	batch_begin(&b, buffer, LIMIT_BATCH_BYTES, &s->genesis, 0,
		    ref.sequence);
	for (unsigned i = 0; i < VOUCHING_TXS_MIN; i++) {
		struct tx tx = {0};

		s->text_bytes = i == 0 ? LIMIT_VOUCHED_TX_BYTES : 4;
		tx.raw = scene_tx(s, &tx.id);
		((uint8_t *)(uintptr_t)tx.raw.data)[tx.raw.size - 1] ^=
			i % 5 == 0;
		assert_int_equal(tx_split(&body, &tx.signature, tx.raw, NULL),
				 ERR_OK);
		assert_true(batch_add(&b, &tx));
	}
	raw = batch_seal(&b, &ref.digest, s->b.hosts[0].key);
	vouch(s, 0, &ref);
	scene_say(s, 0, WIRE_BATCH, raw);
	assert_int_equal(fate(s, &ref), BATCH_INVALID);
	assert_int_equal(convicted(s), 1);
	scene_free(s);
}

static bool has_work(struct scene *s, void *context)
{
	(void)context;
	return batchpool_has_work(s->node->batches);
}

static void a_batch_without_vouches_is_verified_after_a_delay(void **state)
{
	struct scene *s = begin("share", PROTOCOL_VOUCHING);
	struct batch_ref ref = send_batch(s, NOT_MY_SHARE);

	(void)state;
	assert_true(find(s, &ref)->deferred);
	scene_wait(s, has_work, NULL);
	assert_true(find(s, &ref)->checked);
	scene_wait(s, has_told, NULL);
	scene_free(s);
}

static void a_batch_listed_by_a_block_is_verified_immediately(void **state)
{
	struct scene *s = begin("share", PROTOCOL_VOUCHING);
	struct made_block b;
	unsigned deferred = 0;

	(void)state;
	scene_recall(s);
	scene_block(s, &b, NULL);
	for (size_t i = 0; i < MADE_BATCHES; i++) {
		scene_say(s, 0, WIRE_BATCH, b.batches[i]);
		deferred += find(s, &b.refs[i])->deferred;
	}
	assert_true(deferred > 0);
	scene_propose(s, b.header.proposer, &b, b.header.proposer, NULL);
	drive_answer_asks(s->node);
	for (size_t i = 0; i < MADE_BATCHES; i++)
		assert_false(find(s, &b.refs[i])->deferred);
	for (size_t i = 0; i < MADE_BATCHES; i++) {
		assert_int_equal(fate(s, &b.refs[i]), BATCH_HELD);
		assert_true(find(s, &b.refs[i])->checked);
	}
	scene_free(s);
}

static void a_batch_arriving_after_its_block_is_not_delayed(void **state)
{
	struct scene *s = begin("share", PROTOCOL_VOUCHING);
	struct made_block b;

	(void)state;
	scene_recall(s);
	scene_block(s, &b, NULL);
	scene_propose(s, b.header.proposer, &b, b.header.proposer, NULL);
	drive_answer_asks(s->node);
	for (size_t i = 0; i < MADE_BATCHES; i++) {
		scene_say(s, 0, WIRE_BATCH, b.batches[i]);
		assert_false(find(s, &b.refs[i])->deferred);
	}
	scene_free(s);
}

static void batches_of_one_origin_stay_in_order(void **state)
{
	struct scene *s = begin("share", PROTOCOL_VOUCHING);
	struct batch_ref first = send_vouched(s, 3),
			 second = send_vouched(s, 6), refs[2];

	(void)state;
	assert_int_equal(fate(s, &first), BATCH_HELD);
	assert_int_equal(fate(s, &second), BATCH_HELD);
	assert_int_equal(batchpool_collect(s->node->batches, refs, 2), 2);
	find(s, &first)->withheld = true;
	assert_int_equal(batchpool_collect(s->node->batches, refs, 2), 0);
	find(s, &first)->withheld = false;
	scene_free(s);
}

/* Feed the given rate per second for one second, in steps of 10 ms. Returns
 * whether the last step was an overload. */
static bool is_too_much(struct verify_load *s, uint64_t *now_us, uint32_t rate)
{
	bool is_loaded = false;

	for (int i = 0; i < 100; i++)
		is_loaded = verify_load_add(s, rate / 100, *now_us += 10000);
	return is_loaded;
}

static void load_is_arrival_rate_times_verification_time(void **state)
{
	uint64_t now_us = 1000000;
	struct verify_load s;

	(void)state;
	verify_load_init(&s, 2);
	verify_load_measure(&s, 100000, 5000000, 0);
	assert_int_equal(verify_load_cost_us(&s, 100) / 100, 50);
	/* A single burst does not overload an idle node. */
	assert_false(verify_load_add(&s, 4096, now_us));
	assert_true(verify_load_add(&s, 1, now_us));
	assert_false(is_too_much(&s, &now_us, 8000));
	assert_true(is_too_much(&s, &now_us, 16000));
	assert_true(is_too_much(&s, &now_us, 1000000));
	assert_false(is_too_much(&s, &now_us, 1000));
	/* Other processes use the CPUs. */
	verify_load_measure(&s, 100000, 20000000, 0);
	assert_true(is_too_much(&s, &now_us, 8000));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			a_vouched_batch_is_accepted_but_not_vouched_for),
		cmocka_unit_test(one_validator_is_not_enough_and_is_convicted),
		cmocka_unit_test(a_convicted_validator_is_not_trusted_again),
		cmocka_unit_test(
			a_node_that_verifies_everything_finds_the_forgery),
		cmocka_unit_test(
			transactions_beyond_a_vouch_are_verified_by_all),
		cmocka_unit_test(
			a_batch_without_vouches_is_verified_after_a_delay),
		cmocka_unit_test(
			a_forgery_after_an_uncovered_transaction_is_found),
		cmocka_unit_test(
			a_batch_listed_by_a_block_is_verified_immediately),
		cmocka_unit_test(
			a_batch_arriving_after_its_block_is_not_delayed),
		cmocka_unit_test(batches_of_one_origin_stay_in_order),
		cmocka_unit_test(load_is_arrival_rate_times_verification_time),
	};

	return cmocka_run_group_tests_name("vouching", tests, NULL, NULL);
}

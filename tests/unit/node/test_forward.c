/* Tests of transaction forwarding by an observer: which refusals reach its
 * client. */
#include "tests/unit/support/node_fixture.h"

#include "admin/client.h"
#include "admin/json/json.h"
#include "base/clock.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS	 4u
#define OBSERVER VOTERS

/* A transaction that was forwarded to a validator while a client waits for
 * it. */
struct waiting {
	struct scene *s;
	struct admin_client *client;
	struct hash tx;
};

static bool are_up(struct scene *s, void *context)
{
	struct net_counters counters;

	net_counters(s->node->net, &counters);
	return counters.validators_up == *(const uint32_t *)context;
}

static void wait_for_peers(struct scene *s, uint32_t count)
{
	scene_wait(s, are_up, &count);
}

/* NULL if the transaction is unknown or the client has received a response. */
static const struct tx_way *way_of(const struct waiting *w)
{
	struct tx_way *way;

	txpool_find(w->s->node->txpool, &w->tx, &way);
	return way;
}

static bool is_forwarded(struct scene *s, void *context)
{
	const struct tx_way *way = way_of(context);

	(void)s;
	return way && voter_set_count(&way->tried) > 0;
}

static struct waiting submit(const uint64_t *weights)
{
	struct waiting w = {.s = scene_new(weights, VOTERS, OBSERVER)};
	char path[FILE_PATH_BYTES];
	char *line;
	struct bytes raw;
	size_t size;

	for (size_t i = 0; i < VOTERS; i++)
		scene_connect(w.s, i);
	wait_for_peers(w.s, VOTERS);
	raw = scene_tx(w.s, &w.tx);
	size = ADMIN_SUBMIT_LINE_BYTES(raw.size);
	line = mem_alloc(size);
	size = admin_submit_line(line, size, 1, raw, true, 60000);
	assert_int_equal(file_path(path, w.s->folder, "admin.sock"), ERR_OK);
	assert_int_equal(admin_client_open(&w.client, path, NULL), ERR_OK);
	/* Validator 0 is the last to be asked. */
	w.s->node->forward.turn = 1;
	admin_client_queue(w.client, line, size);
	assert_int_equal(admin_client_pump(w.client), ERR_OK);
	free(line);
	scene_wait(w.s, is_forwarded, &w);
	return w;
}

static void end(struct waiting *w)
{
	admin_client_close(&w->client);
	scene_free(w->s);
}

static void refuse(struct waiting *w, size_t from, enum err code)
{
	const struct wire_tx_result m = {.id = w->tx, .code = (int32_t)code};

	scene_say(w->s, from, WIRE_TX_RESULT,
		  wire_encode_tx_result(&w->s->arena, &m));
}

/* Each validator receives the transaction once and responds with its error. */
static void let_refuse(struct waiting *w, const enum err *reasons)
{
	const struct tx_way *way;

	for (size_t i = 0; i < VOTERS && (way = way_of(w)); i++)
		refuse(w, way->at, reasons[way->at]);
}

static enum err told(struct waiting *w)
{
	struct bytes line;
	json_t *answer;
	enum err code;

	while (!admin_client_line(w->client, &line)) {
		ev_run(w->s->b.loop, EVRUN_NOWAIT);
		assert_int_equal(admin_client_pump(w->client), ERR_OK);
	}
	answer = json_loadb((const char *)line.data, line.size, 0, NULL);
	code = (enum err)json_get_number(json_object_get(answer, "error"),
					 "code");
	json_decref(answer);
	return code;
}

/* Pretend that the first `rate_limited` arrived 10 s ago, if there was any. */
static void age_limit(const struct waiting *w)
{
	struct tx_way *way;

	txpool_find(w->s->node->txpool, &w->tx, &way);
	if (way->limited_ms > 0)
		way->limited_ms = clock_mono_ms() - 10000;
}

static void refusals_count_by_validator_weight(void **state)
{
	static const struct {
		const char *name;
		uint64_t weights[VOTERS];
		enum err reasons[VOTERS];
		enum err told;
	} ROWS[] = {
		{"three who are a third of the weight",
		 {7, 1, 1, 1},
		 {ERR_UNKNOWN_PROPOSAL, ERR_NOT_VOTING, ERR_NOT_VOTING,
		  ERR_NOT_VOTING},
		 ERR_UNKNOWN_PROPOSAL},
		{"two who are more",
		 {3, 2, 2, 3},
		 {ERR_UNKNOWN_PROPOSAL, ERR_NOT_VOTING, ERR_NOT_VOTING,
		  ERR_WRONG_STATE},
		 ERR_NOT_VOTING},
		{"each says something else",
		 {3, 3, 4, 3},
		 {ERR_UNKNOWN_PROPOSAL, ERR_NOT_VOTING, ERR_NOT_ELIGIBLE,
		  ERR_WRONG_STATE},
		 ERR_NOT_ELIGIBLE},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		struct waiting w = submit(ROWS[i].weights);

		let_refuse(&w, ROWS[i].reasons);
		if (way_of(&w))
			fail_msg("%s: no answer", ROWS[i].name);
		if (told(&w) != ROWS[i].told)
			fail_msg("%s: the wrong reason", ROWS[i].name);
		end(&w);
	}
}

static void repeated_refusals_by_one_validator_count_once(void **state)
{
	const uint64_t weights[VOTERS] = {1, 1, 1, 1};
	struct waiting w = submit(weights);
	const uint32_t first = way_of(&w)->at;

	(void)state;
	/* The transaction has moved to the next validator, which can refuse
	 * only for itself. */
	for (int i = 0; i < 8; i++)
		refuse(&w, first, ERR_NOT_VOTING);
	assert_non_null(way_of(&w));
	assert_int_not_equal(way_of(&w)->at, first);
	refuse(&w, way_of(&w)->at, ERR_NOT_VOTING);
	assert_int_equal(told(&w), ERR_NOT_VOTING);
	end(&w);
}

static void the_only_connected_validator_also_counts_once(void **state)
{
	const uint64_t weights[VOTERS] = {1, 1, 1, 1};
	struct waiting w = submit(weights);
	uint32_t at = way_of(&w)->at;

	(void)state;
	for (uint32_t i = 0; i < VOTERS; i++) {
		if (i != at)
			host_stop(&w.s->b.hosts[i]);
	}
	wait_for_peers(w.s, 1);
	for (int i = 0; i < 8; i++)
		refuse(&w, at, ERR_NOT_VOTING);
	assert_non_null(way_of(&w));
	/* Nor is its rate limit reported. */
	refuse(&w, at, ERR_RATE_LIMITED);
	age_limit(&w);
	refuse(&w, at, ERR_RATE_LIMITED);
	assert_non_null(way_of(&w));
	end(&w);
}

static void ignore_tx(void *context, const struct tx *tx)
{
	(void)context;
	(void)tx;
}

/* Let the current attempt time out. */
static void time_out(const struct waiting *w)
{
	txpool_stale(w->s->node->txpool, UINT64_MAX, 0, ignore_tx, NULL);
	forward_stale(w->s->node);
}

/* Refuse until the transaction is dropped, reaches `silent`, or ends a round.
 */
static void limit_until(struct waiting *w, uint32_t silent)
{
	const struct tx_way *way;

	while ((way = way_of(w)) && way->is_unanswered && way->at != silent)
		refuse(w, way->at, ERR_RATE_LIMITED);
}

static void a_lasting_rate_limit_reaches_the_client(void **state)
{
	const uint64_t weights[VOTERS] = {1, 1, 1, 1};
	struct waiting w = submit(weights);

	(void)state;
	limit_until(&w, OBSERVER);
	assert_non_null(way_of(&w));
	age_limit(&w);
	time_out(&w);
	limit_until(&w, OBSERVER);
	assert_null(way_of(&w));
	assert_int_equal(told(&w), ERR_RATE_LIMITED);
	end(&w);
}

static void
a_rate_limit_is_not_reported_while_a_validator_is_silent(void **state)
{
	const uint64_t weights[VOTERS] = {1, 1, 1, 1};
	struct waiting w = submit(weights);

	(void)state;
	/* Validator 2 refuses at first, then accepts, and then disconnects. */
	limit_until(&w, OBSERVER);
	while (way_of(&w)->at != 2 || !way_of(&w)->is_unanswered) {
		time_out(&w);
		limit_until(&w, 2);
	}
	for (int i = 0; i < 16; i++) {
		if (i == 8) {
			host_stop(&w.s->b.hosts[2]);
			wait_for_peers(w.s, VOTERS - 1);
		}
		age_limit(&w);
		time_out(&w);
		limit_until(&w, 2);
		assert_non_null(way_of(&w));
	}
	end(&w);
}

static void busy_is_reported_once_no_validator_has_a_copy(void **state)
{
	const uint64_t weights[VOTERS] = {1, 1, 1, 1};
	const enum err busy[VOTERS] = {ERR_BUSY, ERR_BUSY, ERR_BUSY, ERR_BUSY};
	struct waiting w = submit(weights);

	(void)state;
	let_refuse(&w, busy);
	assert_null(way_of(&w));
	assert_int_equal(told(&w), ERR_BUSY);
	end(&w);

	w = submit(weights);
	time_out(&w);
	let_refuse(&w, busy);
	assert_non_null(way_of(&w));
	end(&w);
}

/* Refuse until the observer gives up, skipping its wait for a block. */
static enum err refuse_to_the_end(struct waiting *w)
{
	struct tx_way *way;

	while (txpool_find(w->s->node->txpool, &w->tx, &way)) {
		if (!way->is_unanswered)
			time_out(w);
		if (way->verdict_ms > 0)
			way->verdict_ms -= FORWARD_LIMITED_MS;
		refuse(w, way->at, ERR_NOT_VOTING);
	}
	return told(w);
}

static void a_refusal_is_uncertain_while_a_copy_may_be_held(void **state)
{
	enum { SILENT, STOPPED, NEW_EPOCH, BUSY, CASES };
	const uint64_t weights[VOTERS] = {1, 1, 1, 1};

	(void)state;
	for (int first = 0; first < CASES; first++) {
		struct waiting w = submit(weights);

		if (first == SILENT)
			time_out(&w);
		else if (first == NEW_EPOCH)
			txpool_forget_ways(w.s->node->txpool);
		else
			refuse(&w, way_of(&w)->at,
			       first == BUSY ? ERR_BUSY : ERR_SHUTTING_DOWN);
		assert_int_equal(refuse_to_the_end(&w),
				 first == BUSY ? ERR_NOT_VOTING : ERR_TIMEOUT);
		end(&w);
	}
}

static void a_skipped_copy_decides_only_for_a_permanent_reason(void **state)
{
	const enum err skipped[] = {ERR_EXPIRED, ERR_KEY_REPLACED};
	const enum err reported[] = {ERR_EXPIRED, ERR_TIMEOUT};
	const uint64_t weights[VOTERS] = {1, 1, 1, 1};

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		struct waiting w = submit(weights);
		const struct txpool_outcome skip = {.id = w.tx,
						    .refused = skipped[i]};

		time_out(&w);
		txpool_decided(w.s->node->txpool, &skip);
		assert_int_equal(told(&w), reported[i]);
		end(&w);
	}
}

static bool has_batch(struct scene *s, void *context)
{
	(void)context;
	return batchpool_count(s->node->batches) > 0;
}

static void a_sealed_transaction_is_pending_after_a_restart(void **state)
{
	const uint64_t weights[VOTERS] = {1, 1, 1, 1};
	struct waiting w = {.s = scene_new(weights, VOTERS, 0)};

	(void)state;
	/* The batch is written immediately only if a ticket waits for it. */
	txpool_submit(w.s->node->txpool, scene_tx(w.s, &w.tx), false, 1, NULL);
	scene_wait(w.s, has_batch, NULL);
	scene_restart(w.s);
	assert_non_null(way_of(&w));
	assert_int_equal(txpool_ready_count(w.s->node->txpool), 0);
	scene_free(w.s);
}

/* --- Relays: one validator, which is offline, and two other observers --- */

#define ORIGIN 2u
#define RELAY  3u

static bool is_connected(struct scene *s, void *key)
{
	return net_peer_is_up(s->node->net, key);
}

static void offer(struct scene *s, size_t from, uint8_t hops)
{
	scene_say(s, from, WIRE_RELAY_OFFER, (struct bytes){&hops, 1});
}

/* A node whose only path to the validator is RELAY. */
static struct scene *scene_with_relay(uint8_t hops)
{
	const uint64_t weight = 1;
	struct scene *s = scene_new(&weight, 1, 1);

	for (size_t i = ORIGIN; i <= RELAY; i++) {
		s->b.hosts[i].key = secret_key_new();
		s->b.keys[i] = *secret_key_public(s->b.hosts[i].key);
		s->b.count++;
		scene_connect(s, i);
		scene_wait(s, is_connected, &s->b.keys[i]);
	}
	offer(s, RELAY, hops);
	return s;
}

static void relay(struct scene *s, size_t from, struct bytes tx,
		  uint8_t hops_left)
{
	uint8_t *body = arena_alloc(&s->arena, 1 + tx.size);

	body[0] = hops_left;
	memcpy(&body[1], tx.data, tx.size);
	scene_say(s, from, WIRE_TX_RELAY, (struct bytes){body, 1 + tx.size});
}

struct arrivals {
	unsigned txs, results;
	uint8_t hops_left;
	int32_t code;
};

static void note_arrival(struct host *h, const struct public_key *peer,
			 uint8_t kind, struct bytes body)
{
	struct arrivals *a = h->hook_context;
	struct wire_tx_result m;
	struct arena arena;

	(void)peer;
	if (kind == WIRE_TX_RELAY) {
		a->txs++;
		a->hops_left = body.data[0];
	}
	if (kind != WIRE_TX_RESULT)
		return;
	wire_arena_init(&arena, body.size);
	assert_int_equal(wire_decode_tx_result(&m, &arena, body, NULL), ERR_OK);
	a->results++;
	a->code = m.code;
	arena_fini(&arena);
}

static void watch(struct scene *s, size_t index, struct arrivals *a)
{
	s->b.hosts[index].hook = note_arrival;
	s->b.hosts[index].hook_context = a;
}

static bool is_nonzero(struct scene *s, void *count)
{
	(void)s;
	return *(unsigned *)count > 0;
}

static void a_relay_passes_a_transaction_on_once_within_its_hops(void **state)
{
	struct scene *s = scene_with_relay(2);
	struct arrivals at_origin = {0}, at_relay = {0};
	struct hash id;
	struct bytes tx;

	(void)state;
	watch(s, ORIGIN, &at_origin);
	watch(s, RELAY, &at_relay);
	offer(s, ORIGIN, 1);
	/* Too few hops are left for the first. */
	relay(s, ORIGIN, scene_tx(s, &id), 1);
	scene_wait(s, is_nonzero, &at_origin.results);
	assert_int_equal(at_origin.code, ERR_NOT_READY);
	tx = scene_tx(s, &id);
	for (int i = 0; i < 20; i++)
		relay(s, i ? RELAY : ORIGIN, tx, 2);
	scene_wait(s, is_nonzero, &at_relay.txs);
	assert_int_equal(at_relay.txs, 1);
	assert_int_equal(at_relay.hops_left, 1);
	assert_int_equal(at_origin.txs, 0);
	assert_int_equal(s->node->tx_relay.txs, 1);
	scene_free(s);
}

static void a_peer_gets_only_its_share_of_a_relay(void **state)
{
	struct scene *s = scene_with_relay(1);
	struct arrivals at_origin = {0};
	struct hash id;

	(void)state;
	watch(s, ORIGIN, &at_origin);
	/* One peer's share is then two small transactions. */
	((struct config *)(uintptr_t)s->node->config)->pool_bytes = 32 * 5000;
	for (int i = 0; i < 3; i++)
		relay(s, ORIGIN, scene_tx(s, &id), 1);
	assert_int_equal(s->node->tx_relay.txs, 2);
	offer(s, ORIGIN, 1);
	relay(s, RELAY, scene_tx(s, &id), 1);
	assert_true(tx_relay_is_for_peer(s->node, &id));
	scene_wait(s, is_nonzero, &at_origin.results);
	assert_int_equal(at_origin.code, ERR_BUSY);
	scene_free(s);
}

static void a_first_sender_cannot_reduce_the_hops(void **state)
{
	struct scene *s = scene_with_relay(1);
	struct arrivals at_relay = {0};
	struct hash id;
	const struct bytes tx = scene_tx(s, &id);

	(void)state;
	watch(s, RELAY, &at_relay);
	relay(s, ORIGIN, tx, 1);
	relay(s, ORIGIN, tx, 3);
	scene_wait(s, is_nonzero, &at_relay.txs);
	assert_int_equal(at_relay.hops_left, 2);
	scene_free(s);
}

static void rejected_transactions_do_not_use_up_the_shared_rate(void **state)
{
	struct scene *s = scene_with_relay(1);
	struct hash id;
	const struct bytes tx = scene_tx(s, &id);
	uint8_t *garbage = arena_alloc(&s->arena, tx.size);

	(void)state;
	((struct config *)(uintptr_t)s->node->config)->connection_rate = 2;
	memcpy(garbage, tx.data, tx.size);
	garbage[8] ^= 1; /* A byte of the account's key. */
	relay(s, ORIGIN, (struct bytes){garbage, tx.size}, 1);
	assert_int_equal(s->node->tx_relay.txs, 0);
	relay(s, ORIGIN, tx, 1);
	assert_true(tx_relay_is_for_peer(s->node, &id));
	scene_free(s);
}

static void a_relay_does_not_pass_on_a_forgery(void **state)
{
	struct scene *s = scene_with_relay(1);
	struct arrivals at_origin = {0}, at_relay = {0};
	struct hash id;
	const struct bytes tx = scene_tx(s, &id);

	(void)state;
	watch(s, ORIGIN, &at_origin);
	watch(s, RELAY, &at_relay);
	((uint8_t *)(uintptr_t)tx.data)[tx.size - 9] ^= 1;
	relay(s, ORIGIN, tx, 1);
	scene_wait(s, is_nonzero, &at_origin.results);
	assert_int_equal(at_origin.code, ERR_BAD_SIGNATURE);
	assert_int_equal(at_relay.txs + s->node->tx_relay.txs, 0);
	scene_free(s);
}

static void only_a_lasting_refusal_by_a_relay_is_reported(void **state)
{
	struct waiting w = {.s = scene_with_relay(1)};
	struct arrivals at_origin = {0}, at_relay = {0};
	struct tx_way *way;

	(void)state;
	watch(w.s, ORIGIN, &at_origin);
	watch(w.s, RELAY, &at_relay);
	relay(w.s, ORIGIN, scene_tx(w.s, &w.tx), 1);
	scene_wait(w.s, is_nonzero, &at_relay.txs);
	refuse(&w, RELAY, ERR_RATE_LIMITED);
	assert_non_null(txpool_find(w.s->node->txpool, &w.tx, &way));
	way->relay_refused_ms -= FORWARD_LIMITED_MS;
	offer(w.s, RELAY, 1);
	time_out(&w);
	refuse(&w, RELAY, ERR_RATE_LIMITED);
	scene_wait(w.s, is_nonzero, &at_origin.results);
	assert_int_equal(at_origin.code, ERR_RATE_LIMITED);
	scene_free(w.s);
}

static void busy_from_the_only_relay_is_reported_immediately(void **state)
{
	struct waiting w = {.s = scene_with_relay(1)};
	struct arrivals at_origin = {0}, at_relay = {0};

	(void)state;
	watch(w.s, ORIGIN, &at_origin);
	watch(w.s, RELAY, &at_relay);
	relay(w.s, ORIGIN, scene_tx(w.s, &w.tx), 1);
	scene_wait(w.s, is_nonzero, &at_relay.txs);
	refuse(&w, RELAY, ERR_BUSY);
	assert_null(way_of(&w));
	scene_wait(w.s, is_nonzero, &at_origin.results);
	assert_int_equal(at_origin.code, ERR_BUSY);
	scene_free(w.s);
}

static void a_relay_that_was_silent_leaves_the_outcome_unknown(void **state)
{
	struct waiting w = {.s = scene_with_relay(1)};
	struct arrivals at_origin = {0}, at_relay = {0};
	struct tx_way *way;

	(void)state;
	watch(w.s, ORIGIN, &at_origin);
	watch(w.s, RELAY, &at_relay);
	relay(w.s, ORIGIN, scene_tx(w.s, &w.tx), 1);
	scene_wait(w.s, is_nonzero, &at_relay.txs);
	time_out(&w);
	txpool_find(w.s->node->txpool, &w.tx, &way);
	way->relay_refused_ms = clock_mono_ms() - FORWARD_LIMITED_MS;
	refuse(&w, RELAY, ERR_NOT_VOTING);
	scene_wait(w.s, is_nonzero, &at_origin.results);
	assert_int_equal(at_origin.code, ERR_TIMEOUT);
	scene_free(w.s);
}

/* The batches of a large block do not fit into a sync response. */
static void an_observer_takes_missing_batches_from_a_relay(void **state)
{
	struct scene *s = scene_with_relay(1);
	struct made_block b;

	(void)state;
	scene_block(s, &b, NULL);
	scene_tell_blocks(s, RELAY, &b, 1, 0,
			  scene_certificate(s, VOTE_FINALIZE, 1, &b.digest, 1));
	for (size_t i = 0; i < MADE_BATCHES; i++)
		scene_say(s, RELAY, WIRE_BATCH, b.batches[i]);
	assert_non_null(batchpool_find(s->node->batches, &b.refs[0].digest));
	scene_free(s);
}

static bool is_at_height_one(struct scene *s, void *context)
{
	(void)context;
	return commit_durable_height(s->node) == 1;
}

static void one_validator_cannot_cause_the_advice_to_wipe(void **state)
{
	const uint64_t weights[VOTERS] = {1, 1, 1, 1};
	struct scene *s = scene_new(weights, VOTERS, OBSERVER);
	const struct wire_tip tip = {.height = 1, .digest = {{1}}};
	struct made_block b;

	(void)state;
	scene_block(s, &b, NULL);
	scene_tell_blocks(
		s, 0, &b, 1, MADE_BATCHES,
		scene_certificate(s, VOTE_FINALIZE, 1, &b.digest, 0x7));
	scene_wait(s, is_at_height_one, NULL);
	for (size_t i = 0; i < 2; i++) {
		scene_say(s, i, WIRE_TIP, wire_encode_tip(&s->arena, &tip));
		assert_int_equal(history_conflict(s->node), i);
	}
	scene_free(s);
}

TEST_SUITE(test_forward)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			a_relay_passes_a_transaction_on_once_within_its_hops),
		cmocka_unit_test(a_peer_gets_only_its_share_of_a_relay),
		cmocka_unit_test(a_first_sender_cannot_reduce_the_hops),
		cmocka_unit_test(
			rejected_transactions_do_not_use_up_the_shared_rate),
		cmocka_unit_test(a_relay_does_not_pass_on_a_forgery),
		cmocka_unit_test(only_a_lasting_refusal_by_a_relay_is_reported),
		cmocka_unit_test(
			an_observer_takes_missing_batches_from_a_relay),
		cmocka_unit_test(one_validator_cannot_cause_the_advice_to_wipe),
		cmocka_unit_test(
			a_refusal_is_uncertain_while_a_copy_may_be_held),
		cmocka_unit_test(
			a_skipped_copy_decides_only_for_a_permanent_reason),
		cmocka_unit_test(
			a_sealed_transaction_is_pending_after_a_restart),
		cmocka_unit_test(
			a_relay_that_was_silent_leaves_the_outcome_unknown),
		cmocka_unit_test(busy_is_reported_once_no_validator_has_a_copy),
		cmocka_unit_test(
			busy_from_the_only_relay_is_reported_immediately),
		cmocka_unit_test(refusals_count_by_validator_weight),
		cmocka_unit_test(repeated_refusals_by_one_validator_count_once),
		cmocka_unit_test(the_only_connected_validator_also_counts_once),
		cmocka_unit_test(a_lasting_rate_limit_reaches_the_client),
		cmocka_unit_test(
			a_rate_limit_is_not_reported_while_a_validator_is_silent),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

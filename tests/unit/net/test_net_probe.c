/* Probes and remembered admission on a private node, with real sockets. */
#include "tests/unit/support/net_fixture.h"

#include "base/clock.h"
#include "base/hex.h"
#include "crypto/keystore.h"
#include "net/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PATIENCE_MS 60000U
#define PROOF_BYTES ((size_t)WIRE_EPOCH_PROOF_BYTES_MAX)

/* FOUNDER knows only itself as a validator. The others also know LATER. */
enum { FOUNDER, LATER, SENTRY, HOSTS };

static struct scene {
	struct bench bench;
	char folder[32], book[64];
	unsigned proofs;
	bool is_proof_valid;
	void *context, *raw, *monitor; /* a hand-made probe */
} t;
static const uint8_t PROOF[PROOF_BYTES + 1];

static struct net *founder(void)
{
	return t.bench.hosts[FOUNDER].net;
}

static void on_refusal(void *context, const struct public_key *peer)
{
	const struct host *h = context;

	net_send_proof(h->net, peer, (struct bytes){PROOF, PROOF_BYTES});
}

static void on_proof(void *context, struct bytes body)
{
	(void)context;
	assert_true(body.size == 1 || body.size == PROOF_BYTES);
	t.proofs++;
	if (t.is_proof_valid)
		net_set_neighbours(founder(), &t.bench.keys[LATER], 1);
}

static void start_founder(void)
{
	struct net_config c = bench_config(&t.bench, FOUNDER);

	if (t.bench.hosts[FOUNDER].listen[0])
		c.listen = t.bench.hosts[FOUNDER].listen;
	c.validator_count = 1;
	c.admit_strangers = false;
	c.is_private = true;
	c.book_path = t.book;
	c.callbacks.on_proof = on_proof;
	host_stop(&t.bench.hosts[FOUNDER]);
	host_start(&t.bench, FOUNDER, &c);
}

static void start_dialler(size_t index, size_t peer)
{
	struct net_config c = bench_config(&t.bench, index);
	char hex[2 * PUBLIC_KEY_BYTES + 1];
	const char *address = host_address(&t.bench, peer), *key = hex;

	hex_encode(hex, t.bench.keys[LATER].b, PUBLIC_KEY_BYTES);
	c.validator_count = 2;
	c.bootstrap = c.sentries = &address;
	c.bootstrap_count = 1;
	c.sentry_count = peer == SENTRY;
	c.protected_keys = &key;
	c.protected_count = index == SENTRY;
	c.callbacks.on_peer_refuses = on_refusal;
	host_start(&t.bench, index, &c);
}

static int set_up(void **state)
{
	t = (struct scene){.folder = "/tmp/probe-XXXXXX",
			   .context = zmq_ctx_new()};
	assert_non_null(mkdtemp(t.folder));
	snprintf(t.book, sizeof(t.book), "%s/peers.json", t.folder);
	bench_init(&t.bench, HOSTS);
	start_founder();
	*state = &t.bench;
	return 0;
}

static int tear_down(void **state)
{
	if (t.raw) {
		zmq_socket_monitor(t.raw, NULL, 0);
		zmq_close(t.monitor);
		zmq_close(t.raw);
	}
	zmq_ctx_term(t.context);
	bench_fini(*state);
	unlink(t.book);
	return rmdir(t.folder);
}

static bool admits(size_t index)
{
	return book_accepts(&founder()->book, &t.bench.keys[index], false,
			    clock_wall_ms());
}

static bool has_proofs(struct bench *b, void *count)
{
	(void)b;
	return t.proofs >= *(unsigned *)count;
}

static void wait_for_proofs(unsigned count)
{
	assert_true(bench_run(&t.bench, has_proofs, &count, PATIENCE_MS));
}

static void a_refused_validator_is_admitted_by_its_proof(void **state)
{
	struct net_peer_info refused[NET_REFUSED_MAX];
	struct net_counters counters;

	start_dialler(LATER, FOUNDER);
	wait_for_proofs(2);
	net_counters(founder(), &counters);
	assert_int_equal(counters.handshakes_admitted, 0);
	assert_int_equal(net_refused_peers(founder(), refused), 1);
	assert_true(public_key_equal(&refused[0].key, &t.bench.keys[LATER]));
	t.is_proof_valid = true;
	assert_true(bench_connect(*state, FOUNDER, LATER, PATIENCE_MS));
	assert_int_equal(net_refused_peers(founder(), refused), 0);
}

static void a_proof_lifts_only_an_automatic_ban(void **state)
{
	const struct public_key *key = &t.bench.keys[LATER];

	peer_penalise(founder(), peer_get(founder(), key), NET_PENALTY_LIMIT,
		      "sent invalid blocks");
	t.is_proof_valid = true;
	start_dialler(LATER, FOUNDER);
	assert_true(
		bench_connect(*state, FOUNDER, LATER, NET_BANNED_US_MS / 2));
	assert_int_equal(net_peer_ban(founder(), key, 0), ERR_OK);
	net_set_validators(founder(), t.bench.keys, 2);
	assert_false(admits(LATER));
}

static void a_peer_is_found_at_its_previous_address(void **state)
{
	struct net *later;
	struct peer *p;

	t.is_proof_valid = true;
	start_dialler(LATER, FOUNDER);
	assert_true(bench_connect(*state, FOUNDER, LATER, PATIENCE_MS));
	host_stop(&t.bench.hosts[FOUNDER]);
	unlink(t.book);
	/* Keep the dealer at an outdated address. */
	later = t.bench.hosts[LATER].net;
	p = peer_find(later, &t.bench.keys[FOUNDER]);
	book_configure(&later->book, &p->key, "127.0.0.1", later->own.port);
	peer_disconnect(later, p, "moved");
	dial_tick(later, clock_mono_ms());
	p->dealer->redial_ms = UINT64_MAX;
	start_founder();
	assert_true(bench_connect(*state, FOUNDER, LATER, PATIENCE_MS));
}

static void a_sentry_introduces_its_validator_and_is_remembered(void **state)
{
	t.is_proof_valid = true;
	start_dialler(SENTRY, FOUNDER);
	start_dialler(LATER, SENTRY);
	assert_true(bench_connect(*state, FOUNDER, LATER, PATIENCE_MS));
	net_set_epoch(founder(), 1, 100);
	start_founder();
	assert_true(admits(SENTRY));
	/* The validator may have left its sentry in the meantime. */
	assert_false(sentry_hides(peer_find(founder(), &t.bench.keys[LATER])));
	assert_true(bench_connect(*state, FOUNDER, LATER, PATIENCE_MS));
	assert_true(sentry_hides(peer_find(founder(), &t.bench.keys[LATER])));
	net_set_epoch(founder(), 2, 200);
	assert_false(admits(SENTRY));
}

static void a_validator_introduces_its_transport_key(void **state)
{
	const uint8_t seed[SEED_BYTES] = {99};
	struct secret_key *transport = secret_key_from_seed(seed);
	struct key_info info = {.public_key = t.bench.keys[LATER]};
	struct host *h = &t.bench.hosts[LATER];

	assert_int_equal(transport_cert_issue(&info.cert, h->key,
					      secret_key_public(transport), 1,
					      NULL),
			 ERR_OK);
	secret_key_free(&transport);
	secret_key_free(&h->key);
	h->key = secret_key_with_transport(&info, seed);
	t.is_proof_valid = true;
	start_dialler(LATER, FOUNDER);
	assert_true(bench_connect(*state, FOUNDER, LATER, PATIENCE_MS));
}

static void a_former_sentry_cannot_replay_a_list(void **state)
{
	struct address_record later = {.host = "127.0.0.1"};

	start_dialler(SENTRY, FOUNDER);
	start_dialler(LATER, SENTRY);
	assert_true(bench_connect(*state, SENTRY, LATER, PATIENCE_MS));
	later.port = founder()->own.port;
	later.time_ms = clock_wall_ms() + 1;
	address_sign(&later, &founder()->genesis, t.bench.hosts[LATER].key);
	net_set_validators(founder(), t.bench.keys, 2);
	book_learn(&founder()->book, &later, &later.key, later.time_ms);
	wait_for_proofs(t.proofs + 2);
	assert_false(admits(SENTRY));
}

static void remember_later(void)
{
	net_set_validators(founder(), t.bench.keys, 2);
	net_set_declared(founder(), &t.bench.keys[LATER], "new.invalid", 2);
	net_set_epoch(founder(), 3, 300);
	start_founder();
}

static void validators_are_remembered_until_the_node_has_caught_up(void **state)
{
	const struct public_key *key = &t.bench.keys[LATER];
	struct net_peer_info info;

	remember_later();
	/* The replay passes epochs with and without the validator. */
	net_set_validators(founder(), t.bench.keys, 2);
	net_set_declared(founder(), key, "old.invalid", 1);
	net_set_validators(founder(), t.bench.keys, 1);
	net_set_epoch(founder(), 3, 299);
	start_founder();
	assert_true(admits(LATER));
	assert_true(bench_info(*state, FOUNDER, key, &info));
	assert_string_equal(info.address, "new.invalid:2");
	net_set_epoch(founder(), 3, 300);
	assert_false(admits(LATER));
	assert_false(
		zap_admits(founder()->zap, peer_find(founder(), key)->user_id));
	start_founder();
	assert_false(admits(LATER));
}

static void a_rollback_or_the_operator_ends_the_memory(void **state)
{
	(void)state;
	remember_later();
	net_set_epoch(founder(), 0, 301);
	assert_false(admits(LATER));
	remember_later();
	assert_int_equal(net_peer_remove(founder(), &t.bench.keys[LATER]),
			 ERR_OK);
	assert_false(admits(LATER));
}

static bool is_saved(struct bench *b, void *context)
{
	(void)b;
	(void)context;
	return access(t.book, F_OK) == 0;
}

static void a_change_of_admission_is_saved_without_delay(void **state)
{
	founder()->saved_ms = clock_mono_ms() + NET_HOUR_MS;
	net_set_validators(founder(), t.bench.keys, 2);
	net_set_epoch(founder(), 1, 100);
	assert_true(bench_run(*state, is_saved, NULL, PATIENCE_MS));
}

/* --- Bounds --- */

/* The founder's event loop does not run meanwhile. */
static void expect_event(int expected, long timeout_ms)
{
	zmq_pollitem_t item = {.socket = t.monitor, .events = ZMQ_POLLIN};
	int event, value;

	assert_int_equal(zmq_poll(&item, 1, timeout_ms), 1);
	assert_true(socket_monitor_read(t.monitor, &event, &value));
	assert_int_equal(event, expected);
}

static void connect_raw(void)
{
	const struct net *n = founder();
	char endpoint[NET_ADDRESS_BYTES + 8];

	t.raw = socket_dealer(t.context, n->probes.curve_secret,
			      n->probes.curve_public, n->curve_public);
	socket_set(t.raw, ZMQ_IMMEDIATE, 0);
	socket_set(t.raw, ZMQ_RECONNECT_IVL, PATIENCE_MS);
	zmq_socket_monitor(t.raw, "inproc://raw",
			   ZMQ_EVENT_HANDSHAKE_SUCCEEDED |
				   ZMQ_EVENT_DISCONNECTED);
	t.monitor = zmq_socket(t.context, ZMQ_PAIR);
	zmq_connect(t.monitor, "inproc://raw");
	snprintf(endpoint, sizeof(endpoint), "tcp://%s", n->listen);
	zmq_connect(t.raw, endpoint);
	expect_event(ZMQ_EVENT_HANDSHAKE_SUCCEEDED, PATIENCE_MS);
}

static struct bytes introduction_of(size_t proof_size)
{
	static uint8_t data[INTRODUCTION_HEAD_BYTES + PROOF_BYTES];
	struct writer w;

	writer_init(&w, data, sizeof(data));
	introduction_write(&w, founder(), (struct bytes){PROOF, proof_size});
	return (struct bytes){data, w.size};
}

static void a_probe_delivers_one_message_and_receives_nothing(void **state)
{
	const struct bytes frame = introduction_of(1);
	struct net_peer_info refused[NET_REFUSED_MAX];
	uint8_t byte = WIRE_PING;

	connect_raw();
	zmq_send(t.raw, frame.data, frame.size, 0);
	zmq_send(t.raw, frame.data, frame.size, 0);
	zmq_send(t.raw, &byte, 1, 0);
	wait_for_proofs(1);
	expect_event(ZMQ_EVENT_DISCONNECTED, INCOMING_SILENT_MS / 2);
	bench_sleep(*state, 100);
	assert_int_equal(t.proofs, 1);
	assert_int_equal(zmq_recv(t.raw, &byte, 1, ZMQ_DONTWAIT), -1);
	/* The record's owner has made no handshake. */
	assert_int_equal(net_refused_peers(founder(), refused), 0);
}

static void a_malformed_introduction_is_dropped(void **state)
{
	struct bytes frame = introduction_of(1);
	uint64_t serial = 0;

	(void)state;
	while (frame.size-- > 0)
		introduction_receive(founder(), ++serial, frame);
	introduction_receive(founder(), ++serial,
			     introduction_of(PROOF_BYTES + 1));
	assert_int_equal(t.proofs, 0);
	assert_int_equal(founder()->counters.malformed, serial);
}

static void a_silent_probe_is_closed(void **state)
{
	(void)state;
	connect_raw();
	incoming_cut_silent(founder()->incoming,
			    clock_mono_ms() + INCOMING_SILENT_MS);
	expect_event(ZMQ_EVENT_DISCONNECTED, INCOMING_SILENT_MS / 2);
}

static void a_large_probe_is_closed_while_the_loop_is_stalled(void **state)
{
	(void)state;
	if (getenv("EMULATOR")) {
		puts("reason: the emulator truncates TCP_INFO");
		skip();
	}
	connect_raw();
	for (int i = 3; i >= 0; i--)
		zmq_send(t.raw, PROOF, PROOF_BYTES, i ? ZMQ_SNDMORE : 0);
	expect_event(ZMQ_EVENT_DISCONNECTED, INCOMING_SILENT_MS / 2);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_SUITE(test_net_probe)
{
	const struct CMUnitTest tests[] = {
		TEST(a_refused_validator_is_admitted_by_its_proof),
		TEST(a_proof_lifts_only_an_automatic_ban),
		TEST(a_peer_is_found_at_its_previous_address),
		TEST(a_sentry_introduces_its_validator_and_is_remembered),
		TEST(validators_are_remembered_until_the_node_has_caught_up),
		TEST(a_rollback_or_the_operator_ends_the_memory),
		TEST(a_change_of_admission_is_saved_without_delay),
		TEST(a_probe_delivers_one_message_and_receives_nothing),
		TEST(a_malformed_introduction_is_dropped),
		TEST(a_validator_introduces_its_transport_key),
		TEST(a_former_sentry_cannot_replay_a_list),
		TEST(a_silent_probe_is_closed),
		TEST(a_large_probe_is_closed_while_the_loop_is_stalled),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Tests of two processes with one key, of transport keys, and of the addresses
 * that nodes check and share. Host 0 is the peer, host 1 the first process,
 * host 2 its copy. */
#include "tests/unit/support/net_fixture.h"

#include "base/clock.h"
#include "crypto/keystore.h"
#include "net/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PATIENCE_MS 30000u
#define PEER	    0u
#define FIRST	    1u
#define COPY	    2u

static unsigned outranked[HOSTS_MAX];
static bool signing[HOSTS_MAX];
static struct bench bench;
/* The key of a process that has a transport key, or NULL. */
static struct secret_key *attached[HOSTS_MAX];

static size_t index_of(const void *host)
{
	return (size_t)((const struct host *)host - bench.hosts);
}

static bool signs(void *context)
{
	return signing[index_of(context)];
}

static void on_outranked(void *context, const char *text)
{
	assert_non_null(strstr(text, "127.0.0.1"));
	outranked[index_of(context)]++;
}

/* Dialling and the checks advance with the tick, normally once a second. */
static void tick_fast(size_t index)
{
	struct ev_timer *tick = &bench.hosts[index].net->tick;

	tick->repeat = 0.05;
	ev_timer_again(bench.loop, tick);
}

/* Start a process with the key of host FIRST. */
static void start(size_t index, bool is_signing, const char *advertise)
{
	struct net_config c = bench_config(&bench, index);
	const char *bootstrap = host_address(&bench, PEER);

	signing[index] = is_signing;
	c.key = attached[index] ? attached[index] : bench.hosts[FIRST].key;
	c.advertise = advertise;
	c.bootstrap = &bootstrap;
	c.bootstrap_count = 1;
	c.callbacks.signs = signs;
	c.callbacks.on_outranked = on_outranked;
	host_start(&bench, index, &c);
	tick_fast(index);
}

static struct net *net_of(size_t index)
{
	return bench.hosts[index].net;
}

static struct peer *first_at_peer(void)
{
	return peer_find(net_of(PEER), &bench.keys[FIRST]);
}

/* Whether the peer has both links with that host's process. */
static bool is_linked(struct bench *b, void *host)
{
	const struct peer *p = first_at_peer();
	const struct net *n = ((struct host *)host)->net;

	return p->route && p->dealer && p->dealer->link.state == LINK_UP &&
	       memcmp(&p->instance, &n->instance, sizeof(p->instance)) == 0 &&
	       net_peer_is_up(n, &b->keys[PEER]);
}

static void wait_linked(size_t index)
{
	assert_true(
		bench_run(&bench, is_linked, &bench.hosts[index], PATIENCE_MS));
}

static int setup(void **state)
{
	(void)state;
	memset(outranked, 0, sizeof(outranked));
	bench_init(&bench, 3);
	bench_start(&bench, PEER);
	tick_fast(PEER);
	return 0;
}

static int teardown(void **state)
{
	(void)state;
	bench_fini(&bench);
	for (size_t i = 0; i < HOSTS_MAX; i++)
		secret_key_free(&attached[i]);
	return 0;
}

static bool is_nonzero(struct bench *b, void *count)
{
	(void)b;
	return *(unsigned *)count > 0;
}

static void the_first_process_keeps_its_links_and_its_address(void **state)
{
	struct net_peer_info info;

	(void)state;
	start(FIRST, true, NULL);
	wait_linked(FIRST);
	net_of(FIRST)->started_ms -= 1000;
	start(COPY, true, NULL);
	assert_true(
		bench_run(&bench, is_nonzero, &outranked[COPY], PATIENCE_MS));
	assert_non_null(strstr(net_duplicate(net_of(COPY))->text,
			       bench.hosts[FIRST].listen));
	assert_non_null(strstr(net_duplicate(net_of(FIRST))->text,
			       bench.hosts[COPY].listen));
	assert_int_equal(outranked[FIRST], 0);
	assert_true(is_linked(&bench, &bench.hosts[FIRST]));
	assert_int_equal(bench.hosts[PEER].downs + bench.hosts[COPY].ups, 0);
	assert_true(bench_info(&bench, PEER, &bench.keys[FIRST], &info));
	assert_string_equal(info.address, bench.hosts[FIRST].listen);
	/* Other peers may have accepted the copy's record. */
	assert_true(net_of(FIRST)->own.time_ms > net_of(COPY)->own.time_ms);
}

static void a_validator_displaces_an_older_copy_that_cannot_sign(void **state)
{
	(void)state;
	start(COPY, false, NULL);
	wait_linked(COPY);
	net_of(COPY)->started_ms -= 1000;
	start(FIRST, true, NULL);
	wait_linked(FIRST);
	assert_int_equal(outranked[FIRST], 0);
	assert_true(net_duplicate(net_of(COPY))->outranks);
}

static bool has_rival(struct bench *b, void *context)
{
	(void)b;
	(void)context;
	return first_at_peer()->rival.hello_ms > 0;
}

/* The connections of a machine that has lost power stay open. */
static void a_move_from_a_dead_machine_is_no_duplicate(void **state)
{
	(void)state;
	start(FIRST, true, NULL);
	wait_linked(FIRST);
	loop_leave(net_of(FIRST));
	ev_timer_stop(bench.loop, &net_of(FIRST)->tick);
	bench_sleep(&bench, 20);
	start(COPY, true, NULL);
	assert_true(bench_run(&bench, has_rival, NULL, PATIENCE_MS));
	duplicate_tick(net_of(PEER), clock_mono_ms() + 4000);
	/* Redial before the new address is known. The old process still
	 * completes handshakes. */
	dealers_reap(net_of(PEER));
	dial_tick(net_of(PEER), clock_mono_ms());
	wait_linked(COPY);
	assert_int_equal(net_duplicate(net_of(COPY))->proven_ms, 0);
}

static void send_notice(struct wire_duplicate *m)
{
	struct arena arena;
	const struct path path = {.id_size = 0};
	struct net *n = net_of(FIRST);

	arena_init(&arena, LIMIT_DECODE_BYTES);
	m->relayed = true;
	duplicate_on_notice(n, peer_find(n, &bench.keys[PEER]), &path,
			    wire_encode_duplicate(&arena, m));
	arena_fini(&arena);
}

/* Sign with the layout of SPEC wire 2.8. */
static void sign_notice(struct wire_duplicate *m, size_t signer)
{
	uint8_t layout[128];
	struct hash digest;
	struct writer w;

	writer_init(&w, layout, sizeof(layout));
	write_bytes(&w, net_of(FIRST)->genesis.b, HASH_BYTES);
	write_bytes(&w, m->instance.b, WIRE_INSTANCE_BYTES);
	write_u64(&w, m->uptime_ms);
	write_u8(&w, m->signs);
	write_u32(&w, 0);
	write_u64(&w, m->address_ms);
	write_bytes(&w, m->echo_instance.b, WIRE_INSTANCE_BYTES);
	write_u64(&w, m->echo_uptime_ms);
	hash_bytes(&digest, "bcai-gov/duplicate/1", layout, w.size);
	sign_message(&m->signature, bench.hosts[signer].key, digest.b,
		     HASH_BYTES);
}

static void a_peer_cannot_forge_reflect_or_replay_a_notice(void **state)
{
	enum { FORGED, REFLECTED, OF_EARLIER_PROCESS, STALE, GENUINE };

	(void)state;
	start(FIRST, true, NULL);
	wait_linked(FIRST);
	net_of(FIRST)->started_ms -= 20000;
	for (int i = FORGED; i <= GENUINE; i++) {
		struct wire_duplicate m = {
			.step = 3,
			.seen = {(const uint8_t *)"127.0.0.1", 9},
			.instance = {{1}},
			.uptime_ms = UINT32_MAX,
			.signs = true,
			.echo_instance = net_of(FIRST)->instance,
			.echo_uptime_ms =
				i == STALE ? 0
					   : clock_mono_ms() -
						     net_of(FIRST)->started_ms};

		if (i == REFLECTED)
			m.instance = net_of(FIRST)->instance;
		if (i == OF_EARLIER_PROCESS)
			m.echo_instance.b[0] ^= 1;
		sign_notice(&m, i == FORGED ? PEER : FIRST);
		send_notice(&m);
		assert_int_equal(outranked[FIRST], i == GENUINE);
		assert_int_equal(net_duplicate(net_of(FIRST))->proven_ms > 0,
				 i == GENUINE);
	}
}

/* Whether FIRST gives way to a process with that instance and uptime. */
static bool gives_way(uint8_t own_id, uint64_t own_ms, uint8_t other_id,
		      uint64_t other_ms)
{
	struct net *n = net_of(FIRST);
	struct wire_duplicate m = {.step = 1,
				   .instance = {{other_id}},
				   .uptime_ms = other_ms,
				   .signs = true,
				   .echo_instance = {{own_id}},
				   .echo_uptime_ms = own_ms};

	sign_notice(&m, FIRST);
	n->instance = m.echo_instance;
	n->started_ms = clock_mono_ms() - own_ms;
	send_notice(&m);
	return net_duplicate(n)->outranks;
}

static void processes_that_start_together_do_not_both_give_way(void **state)
{
	(void)state;
	start(FIRST, true, NULL);
	wait_linked(FIRST);
	/* Process 1 has started 50 ms before process 2. */
	assert_false(gives_way(2, 1070, 1, 1120));
	assert_false(gives_way(1, 1200, 2, 1000));
	assert_true(gives_way(2, 1000, 1, 9000));
}

static bool is_undiallable(struct bench *b, void *why)
{
	b->hosts[FIRST].net->reach.next_ms = 0; /* Skip the pause. */
	return net_is_undiallable(b->hosts[FIRST].net, why);
}

static void an_advertised_address_of_another_node_is_reported(void **state)
{
	struct err_text why;

	(void)state;
	start(FIRST, true, bench.hosts[PEER].listen);
	assert_true(bench_run(&bench, is_undiallable, &why, PATIENCE_MS));
	assert_non_null(strstr(why.text, bench.hosts[PEER].listen));
	assert_non_null(strstr(why.text, "another node or service responds"));
}

static bool is_confirmed(struct bench *b, void *context)
{
	(void)context;
	return !b->hosts[FIRST].net->reach.checks;
}

static void the_node_or_a_peer_confirms_a_correct_address(void **state)
{
	(void)state;
	for (int by_peer = 0; by_peer < 2; by_peer++) {
		struct net_config c = bench_config(&bench, FIRST);
		struct net *n;

		host_start(&bench, FIRST, &c);
		tick_fast(FIRST);
		n = net_of(FIRST);
		n->reach.checks = true;
		n->seen.port = n->own.port;
		if (by_peer) {
			n->seen.port = 9; /* The node's own attempts fail. */
			assert_true(bench_run(&bench, is_nonzero,
					      &n->reach.failures, PATIENCE_MS));
			assert_int_equal(
				net_peer_add(net_of(PEER),
					     host_address(&bench, FIRST), NULL),
				ERR_OK);
		}
		assert_true(bench_run(&bench, is_confirmed, NULL, PATIENCE_MS));
		assert_int_equal(n->reach.failure != NULL, by_peer);
		host_stop(&bench.hosts[FIRST]);
	}
}

static void a_peer_confirms_a_name_that_resolves_differently_here(void **state)
{
	struct net *n;

	(void)state;
	start(FIRST, true, NULL);
	wait_linked(FIRST);
	n = net_of(FIRST);
	n->reach = (struct reach){.checks = true,
				  .addresses = {1, {"127.0.1.1"}},
				  .next_ms = UINT64_MAX};
	assert_true(bench_run(&bench, is_confirmed, NULL, PATIENCE_MS));
}

static void a_validator_that_nobody_dials_is_reported(void **state)
{
	struct net_config c = bench_config(&bench, FIRST);
	const char *bootstrap = host_address(&bench, PEER);
	struct err_text why;

	(void)state;
	c.listen = NULL;
	c.bootstrap = &bootstrap;
	c.bootstrap_count = 1;
	host_start(&bench, FIRST, &c);
	assert_true(bench_connect(&bench, PEER, FIRST, PATIENCE_MS));
	for (size_t i = PEER; i <= FIRST; i++) {
		reach_tick(net_of(i), clock_mono_ms());
		assert_false(net_is_undiallable(net_of(i), &why));
		reach_tick(net_of(i), clock_mono_ms() + 30000);
		assert_int_equal(net_is_undiallable(net_of(i), &why),
				 i == FIRST);
	}
	assert_non_null(strstr(why.text, "advertises no address"));
}

static void loopback_addresses_stay_on_their_machine(void **state)
{
	static const char *const NUMBERS[] = {"192.0.2.1", "127.0.0.1"};
	struct address_record record = {.host = "127.0.0.1", .port = 9};
	struct net *n = net_of(PEER);
	struct wire_address w;
	struct peer *p;

	(void)state;
	start(FIRST, true, NULL);
	wait_linked(FIRST);
	p = first_at_peer();
	record.time_ms = clock_wall_ms();
	address_sign(&record, &n->genesis, bench.hosts[COPY].key);
	address_to_wire(&w, &record);
	for (int is_local = 0; is_local < 2; is_local++) {
		snprintf(p->number, sizeof(p->number), "%s", NUMBERS[is_local]);
		gossip_learn(n, &w, &p->key);
		assert_int_equal(
			book_has_address(book_find(&n->book, &record.key)),
			is_local);
		peer_clear_outbox(n, p);
		gossip_send_sample(n, p);
		assert_int_equal(net_queued_bytes(n, &p->key, NET_CONTROL) > 0,
				 is_local);
	}
}

static struct transport_cert
issue(size_t issuer, const struct secret_key *transport, uint64_t time_ms)
{
	struct transport_cert cert;

	assert_int_equal(transport_cert_issue(&cert, bench.hosts[issuer].key,
					      secret_key_public(transport),
					      time_ms, NULL),
			 ERR_OK);
	return cert;
}

/* Give a process the transport key that FIRST has certified at that time. */
static const struct transport_cert *attach(size_t index, uint8_t time_ms)
{
	const uint8_t seed[SEED_BYTES] = {time_ms};
	struct secret_key *key = secret_key_from_seed(seed);
	const struct key_info info = {.public_key = bench.keys[FIRST],
				      .cert = issue(FIRST, key, time_ms)};

	secret_key_free(&key);
	attached[index] = secret_key_with_transport(&info, seed);
	return secret_key_cert(attached[index]);
}

static bool is_set(struct bench *b, void *value)
{
	(void)b;
	return *(uint64_t *)value > 0;
}

static void a_sentry_list_ends_with_its_transport_key(void **state)
{
	const struct transport_cert *cert = attach(FIRST, 20);
	struct net *peer = net_of(PEER);
	struct sentry_list stolen;

	(void)state;
	attach(COPY, 10);
	start(COPY, true, NULL);
	wait_linked(COPY);
	net_of(COPY)->sentry.own =
		(struct sentry_list){.count = 1, .keys = {bench.keys[COPY]}};
	net_of(COPY)->sentry.other_ms = UINT64_MAX - 1;
	sentry_tick(net_of(COPY), clock_mono_ms());
	ev_timer_stop(bench.loop, &net_of(COPY)->tick);
	ev_timer_stop(bench.loop, &peer->tick);
	assert_true(bench_run(&bench, is_set,
			      &first_at_peer()->sentry.list.time_ms,
			      PATIENCE_MS));
	host_stop(&bench.hosts[COPY]);
	stolen = first_at_peer()->sentry.list;
	assert_int_equal(stolen.time_ms, UINT64_MAX);
	book_certify(&peer->book, &bench.keys[FIRST], cert, 0, 0);
	sentry_tick(peer, clock_mono_ms());
	assert_false(sentry_hides(first_at_peer()));
	assert_false(book_is_listed(&peer->book, &bench.keys[COPY]));

	/* The owner receives the list from a peer that still has it. */
	first_at_peer()->sentry.list = stolen;
	start(FIRST, true, NULL);
	assert_true(bench_run(&bench, is_set, &net_of(FIRST)->sentry.other_ms,
			      PATIENCE_MS));
	assert_int_equal(net_of(FIRST)->sentry.other_ms, 10);
}

static void expect_detection(void)
{
	start(FIRST, true, NULL);
	wait_linked(FIRST);
	net_of(FIRST)->started_ms -= 1000;
	start(COPY, true, NULL);
	assert_true(bench_run(&bench, is_set,
			      &net_of(FIRST)->duplicate.proven_ms,
			      PATIENCE_MS));
	assert_int_equal(outranked[FIRST], 0);
}

static void a_node_with_a_transport_key_detects_its_old_key_file(void **state)
{
	(void)state;
	attach(FIRST, 10);
	expect_detection();
}

static void
a_certificate_for_the_key_of_another_node_is_dialled_once(void **state)
{
	const struct public_key *issuer = &bench.keys[COPY];
	struct transport_cert cert = issue(COPY, bench.hosts[FIRST].key, 10);
	struct net *n = net_of(PEER);

	(void)state;
	start(FIRST, true, NULL);
	book_configure(&n->book, issuer, "127.0.0.1", net_of(FIRST)->own.port);
	book_certify(&n->book, issuer, &cert, 0, 0);
	assert_true(bench_run(&bench, is_set, &n->counters.hello_refused,
			      PATIENCE_MS));
	dial_tick(n, clock_mono_ms());
	assert_null(peer_find(n, issuer)->dealer);
	cert = issue(COPY, bench.hosts[COPY].key, 20);
	book_certify(&n->book, issuer, &cert, 0, 0);
	dial_tick(n, clock_mono_ms());
	assert_non_null(peer_find(n, issuer)->dealer);
}

static void a_peer_named_after_a_transport_key_hides_no_duplicate(void **state)
{
	(void)state;
	attach(FIRST, 10);
	peer_get(net_of(PEER), &attach(COPY, 10)->key)->is_admitted = true;
	expect_detection();
}

static void
announcements_start_again_for_the_next_missing_validator(void **state)
{
	struct net *n;

	(void)state;
	attach(FIRST, 10);
	start(FIRST, true, NULL);
	n = net_of(FIRST);
	certified_tick(n, clock_mono_ms() + 2000);
	assert_int_equal(n->announcements, 1);
	net_set_validators(n, &bench.keys[FIRST], 1);
	certified_tick(n, clock_mono_ms());
	assert_int_equal(n->announcements, 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

TEST_SUITE(test_net_duplicate)
{
	const struct CMUnitTest tests[] = {
		TEST(the_first_process_keeps_its_links_and_its_address),
		TEST(a_validator_displaces_an_older_copy_that_cannot_sign),
		TEST(a_move_from_a_dead_machine_is_no_duplicate),
		TEST(a_peer_cannot_forge_reflect_or_replay_a_notice),
		TEST(an_advertised_address_of_another_node_is_reported),
		TEST(the_node_or_a_peer_confirms_a_correct_address),
		TEST(a_peer_confirms_a_name_that_resolves_differently_here),
		TEST(processes_that_start_together_do_not_both_give_way),
		TEST(a_validator_that_nobody_dials_is_reported),
		TEST(a_sentry_list_ends_with_its_transport_key),
		TEST(a_node_with_a_transport_key_detects_its_old_key_file),
		TEST(a_certificate_for_the_key_of_another_node_is_dialled_once),
		TEST(a_peer_named_after_a_transport_key_hides_no_duplicate),
		TEST(announcements_start_again_for_the_next_missing_validator),
		TEST(loopback_addresses_stay_on_their_machine),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Sentries and tunnels, with real sockets. */
#include "tests/unit/support/net_fixture.h"

#include "base/clock.h"
#include "base/hex.h"
#include "net/internal.h"

#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PATIENCE_MS 60000u
#define LARGE_COUNT 8u

/* The first three are validators. FIRST and SECOND are the sentries of HIDDEN,
 * and THIRD is the sentry of FAR. */
enum { OPEN, HIDDEN, FAR, FIRST, SECOND, THIRD, STRANGER, HOSTS };

static uint8_t large[LIMIT_MESSAGE_BYTES];

static struct net_config config_of(struct bench *b, size_t index)
{
	struct net_config c = bench_config(b, index);

	c.loop = b->hosts[index].loop;
	c.validator_count = FIRST;
	return c;
}

/* Start a node that dials `peer`, as a sentry of `validator` unless that is
 * HOSTS. */
static void start_public(struct bench *b, size_t index, size_t peer,
			 size_t validator)
{
	struct net_config c = config_of(b, index);
	const char *address = host_address(b, peer);
	char hex[2 * PUBLIC_KEY_BYTES + 1];
	const char *key = hex;

	hex_encode(hex, b->keys[validator].b, PUBLIC_KEY_BYTES);
	c.bootstrap = &address;
	c.bootstrap_count = 1;
	c.protected_keys = &key;
	c.protected_count = validator != HOSTS;
	host_start(b, index, &c);
}

static void start_hidden(struct bench *b, size_t index, size_t first,
			 size_t last)
{
	struct net_config c = config_of(b, index);
	const char *sentries[] = {host_address(b, first),
				  host_address(b, last)};
	const char *ignored = host_address(b, OPEN);

	c.sentries = sentries;
	c.sentry_count = first == last ? 1 : 2;
	c.bootstrap = &ignored;
	c.bootstrap_count = 1;
	host_start(b, index, &c);
}

static struct net_peer_info info_of(struct bench *b, size_t at, size_t peer)
{
	struct net_peer_info info = {.state = NET_PEER_KNOWN};

	bench_info(b, at, &b->keys[peer], &info);
	return info;
}

static bool has_both_links(struct bench *b, void *context)
{
	const size_t *pair = context;

	return info_of(b, pair[0], pair[1]).outbound &&
	       info_of(b, pair[1], pair[0]).outbound;
}

static void wait_for_links(struct bench *b, size_t one, size_t other)
{
	size_t pair[] = {one, other};

	assert_true(bench_run(b, has_both_links, pair, PATIENCE_MS));
}

static int set_up(void **state)
{
	struct bench *b = calloc(1, sizeof(*b));
	struct net_config c;

	bench_init(b, HOSTS);
	c = config_of(b, OPEN);
	host_start(b, OPEN, &c);
	start_public(b, FIRST, OPEN, HIDDEN);
	start_public(b, SECOND, OPEN, HIDDEN);
	*state = b;
	return 0;
}

static int tear_down(void **state)
{
	bench_fini(*state);
	free(*state);
	return 0;
}

static void send_to(struct bench *b, size_t from, size_t to, uint8_t kind,
		    const void *data, size_t size)
{
	assert_int_equal(net_send(b->hosts[from].net, &b->keys[to], NET_BATCH,
				  kind, data, size),
			 ERR_OK);
}

static bool has_received(struct bench *b, void *context)
{
	const size_t *host_and_count = context;

	return b->hosts[host_and_count[0]].received >= host_and_count[1];
}

/* Wait until `to` has processed everything that `from` has sent. */
static void drain(struct bench *b, size_t from, size_t to)
{
	size_t wanted[] = {to, b->hosts[to].received + 1};

	send_to(b, from, to, WIRE_BATCH, "", 1);
	assert_true(bench_run(b, has_received, wanted, PATIENCE_MS));
}

static void expect_large(struct host *h, const struct public_key *peer,
			 uint8_t kind, struct bytes body)
{
	(void)h;
	(void)peer;
	(void)kind;
	assert_int_equal(body.size, sizeof(large));
	assert_int_equal(memcmp(body.data, large, body.size), 0);
}

static void the_largest_messages_pass_each_sentry_once(void **state)
{
	struct bench *b = *state;
	size_t wanted[] = {FAR, LARGE_COUNT};

	start_public(b, THIRD, FIRST, FAR);
	start_hidden(b, HIDDEN, FIRST, FIRST);
	start_hidden(b, FAR, THIRD, THIRD);
	wait_for_links(b, FIRST, THIRD);
	wait_for_links(b, HIDDEN, FAR);
	random_bytes(large, sizeof(large));
	b->hosts[FAR].hook = expect_large;
	for (size_t i = 0; i < LARGE_COUNT; i++)
		send_to(b, HIDDEN, FAR, WIRE_BATCH, large, sizeof(large));
	assert_true(bench_run(b, has_received, wanted, PATIENCE_MS));
	assert_true(
		public_key_equal(&b->hosts[FAR].last_peer, &b->keys[HIDDEN]));
	for (size_t i = 0; i < STRANGER; i++) {
		const bool is_on_route = i == FIRST || i == THIRD || i == FAR;
		struct net_counters counters;

		net_counters(b->hosts[i].net, &counters);
		assert_int_equal(counters.bytes_in / sizeof(large),
				 is_on_route ? LARGE_COUNT : 0);
	}
	assert_int_equal(b->hosts[FIRST].received, 0);
}

static void run_host(struct bench *b, size_t index, uint64_t began_ms)
{
	assert_true(clock_mono_ms() < began_ms + PATIENCE_MS);
	ev_run(b->hosts[index].loop, EVRUN_NOWAIT);
	clock_sleep_ms(1);
}

/* Each node of the path runs only until it has passed the message on, so a
 * detour or a round trip would never complete. */
static void pass_along(struct bench *b, const size_t *path, size_t hops)
{
	/* More than the control traffic, and less than one write of libzmq. */
	const size_t size = 7000, target = path[hops];
	const uint64_t received = b->hosts[target].received;
	const uint64_t began_ms = clock_mono_ms();
	size_t ends[] = {path[0], target};

	while (!has_both_links(b, ends)) {
		for (size_t i = 0; i < STRANGER; i++)
			run_host(b, i, began_ms);
	}
	send_to(b, path[0], target, WIRE_BATCH, large, size);
	for (const size_t *at = path; at < path + hops; at++) {
		const uint64_t sent = info_of(b, at[0], at[1]).bytes_out;

		while (info_of(b, at[0], at[1]).bytes_out < sent + size)
			run_host(b, at[0], began_ms);
	}
	while (b->hosts[target].received == received)
		run_host(b, target, began_ms);
}

static void each_sentry_adds_one_hop(void **state)
{
	const size_t separate[] = {HIDDEN, FAR, THIRD};
	struct bench *b = *state;

	for (size_t i = 0; i < 3; i++)
		b->hosts[separate[i]].loop = ev_loop_new(EVFLAG_AUTO);
	start_public(b, THIRD, FIRST, FAR);
	start_hidden(b, HIDDEN, FIRST, FIRST);
	start_hidden(b, FAR, THIRD, THIRD);
	pass_along(b, (size_t[]){HIDDEN, FIRST, THIRD, FAR}, 3);
	pass_along(b, (size_t[]){FAR, THIRD, OPEN}, 2);
	pass_along(b, (size_t[]){OPEN, THIRD, FAR}, 2);
	for (size_t i = 0; i < 3; i++) {
		host_stop(&b->hosts[separate[i]]);
		ev_loop_destroy(b->hosts[separate[i]].loop);
	}
}

static bool has_address(struct bench *b, size_t at, size_t peer)
{
	const struct book_entry *e =
		book_find(&b->hosts[at].net->book, &b->keys[peer]);

	return e && book_has_address(e);
}

/* The validator has no sentries yet, so its HELLO contains its address. */
static void a_sentry_withholds_an_address_that_it_knows(void **state)
{
	struct bench *b = *state;

	assert_true(bench_connect(b, OPEN, FIRST, PATIENCE_MS));
	host_stop(&b->hosts[OPEN]);
	start_public(b, HIDDEN, FIRST, HOSTS);
	assert_true(bench_connect(b, HIDDEN, FIRST, PATIENCE_MS));
	assert_false(has_address(b, FIRST, HIDDEN));
	/* As if the record dated from before the node became a sentry. */
	assert_int_equal(book_learn(&b->hosts[FIRST].net->book,
				    &b->hosts[HIDDEN].net->own,
				    &b->keys[HIDDEN], clock_wall_ms()),
			 BOOK_NEWER);
	host_stop(&b->hosts[HIDDEN]);
	start_public(b, STRANGER, FIRST, HOSTS);
	for (int i = 0; i < 6000 && !has_address(b, STRANGER, OPEN); i++)
		bench_sleep(b, 10);
	assert_true(has_address(b, STRANGER, OPEN));
	assert_false(has_address(b, STRANGER, HIDDEN));
}

static bool has_error(struct bench *b, void *text)
{
	return !net_peer_is_up(b->hosts[OPEN].net, &b->keys[HIDDEN]) &&
	       strstr(info_of(b, OPEN, HIDDEN).last_error, text) != NULL;
}

static void either_sentry_is_enough_and_there_is_no_other_route(void **state)
{
	struct bench *b = *state;

	start_hidden(b, HIDDEN, FIRST, SECOND);
	assert_string_equal(b->hosts[HIDDEN].listen, "");
	assert_int_equal(
		net_peer_add(b->hosts[HIDDEN].net, host_address(b, OPEN), NULL),
		ERR_PEER_ADDRESS);
	wait_for_links(b, OPEN, HIDDEN);
	host_stop(&b->hosts[FIRST]);
	for (int i = 0; i < 600 && b->hosts[OPEN].received == 0; i++) {
		net_broadcast_validators(b->hosts[HIDDEN].net, NET_CONSENSUS,
					 WIRE_VOTE, "", 1);
		bench_sleep(b, 100);
	}
	assert_true(b->hosts[OPEN].received > 0);
	host_stop(&b->hosts[SECOND]);
	assert_true(bench_run(b, has_error, (char[]){"none of its sentries"},
			      PATIENCE_MS));
}

static void a_validator_can_give_up_its_sentries(void **state)
{
	struct bench *b = *state;

	start_hidden(b, HIDDEN, FIRST, SECOND);
	wait_for_links(b, OPEN, HIDDEN);
	host_stop(&b->hosts[HIDDEN]);
	assert_true(bench_run(b, has_error,
			      (char[]){"not connected to its sentry"},
			      PATIENCE_MS));
	host_stop(&b->hosts[FIRST]);
	host_stop(&b->hosts[SECOND]);
	start_public(b, HIDDEN, OPEN, HOSTS);
	wait_for_links(b, OPEN, HIDDEN);
	assert_string_equal(info_of(b, OPEN, HIDDEN).address,
			    b->hosts[HIDDEN].listen);
}

static void sentries_are_admitted_once_their_validator_is_elected(void **state)
{
	struct bench *b = *state;
	struct net_config c = config_of(b, FAR);
	const char *peer = host_address(b, OPEN);

	c.admit_strangers = false;
	c.bootstrap = &peer;
	c.bootstrap_count = 1;
	c.validators = (struct public_key[]){b->keys[OPEN], b->keys[FAR]};
	c.validator_count = 2;
	host_start(b, FAR, &c);
	start_hidden(b, HIDDEN, FIRST, FIRST);
	wait_for_links(b, OPEN, HIDDEN);
	wait_for_links(b, OPEN, FAR);
	assert_false(net_peer_is_up(b->hosts[FAR].net, &b->keys[FIRST]));
	net_set_neighbours(b->hosts[FAR].net, &b->keys[HIDDEN], 1);
	wait_for_links(b, FAR, HIDDEN);
	assert_false(net_peer_is_up(b->hosts[FAR].net, &b->keys[SECOND]));
}

static void send_tunnel(struct bench *b, size_t from, uint8_t operation,
			uint32_t number, const void *data, size_t size)
{
	uint8_t body[16 * 1024];
	struct writer w;

	writer_init(&w, body, sizeof(body));
	write_u8(&w, operation);
	write_u64(&w, 7);
	write_u32(&w, number);
	write_bytes(&w, data, size);
	send_to(b, from, FIRST, WIRE_TUNNEL, body, w.size);
}

/* Send four windows of data to the sentry FIRST, numbered from `number`, and
 * return the number of bytes that it has queued or sent to the target. */
static uint64_t push(struct bench *b, size_t from, size_t origin, size_t target,
		     uint32_t number)
{
	const struct public_key route[] = {b->keys[origin], b->keys[target],
					   b->keys[target]};
	const struct net_peer_info before = info_of(b, FIRST, target);
	struct net_peer_info after;

	send_tunnel(b, from, TUNNEL_OPEN, 0, route, sizeof(route));
	for (uint32_t i = 0; i < 4 * TUNNEL_WINDOW_BYTES / 8192; i++)
		send_tunnel(b, from, TUNNEL_DATA, number + i, large, 8192);
	drain(b, from, FIRST);
	after = info_of(b, FIRST, target);
	return after.bytes_out + after.queue_bytes[NET_CONSENSUS] -
	       before.bytes_out - before.queue_bytes[NET_CONSENSUS];
}

static void
a_sentry_relays_only_for_validators_and_within_the_window(void **state)
{
	struct bench *b = *state;
	struct net_config c = config_of(b, HIDDEN);
	const char *sentry = host_address(b, FIRST);
	uint64_t began_ms, reopened = 0;

	/* The validator has its own loop, so that it can stop responding. As a
	 * guest it sends no list, so nobody else opens a tunnel to it. */
	c.loop = ev_loop_new(EVFLAG_AUTO);
	c.guest = true;
	c.sentries = &sentry;
	c.sentry_count = 1;
	host_start(b, HIDDEN, &c);
	start_public(b, STRANGER, FIRST, HOSTS);
	start_public(b, FAR, FIRST, HOSTS);
	wait_for_links(b, FAR, FIRST);
	assert_true(bench_connect(b, STRANGER, FIRST, PATIENCE_MS));
	assert_true(bench_connect(b, OPEN, FIRST, PATIENCE_MS));
	for (int i = 0; i < 6000 && !info_of(b, FIRST, HIDDEN).inbound; i++) {
		ev_run(c.loop, EVRUN_NOWAIT);
		bench_sleep(b, 10);
	}
	assert_true(push(b, STRANGER, OPEN, HIDDEN, 1) < 8192);
	assert_true(push(b, FAR, FAR, OPEN, 1) < 8192);
	bench_sleep(b, 200); /* until the sentry accepts another OPEN */
	assert_true(push(b, FAR, FAR, HIDDEN, 2) < 8192);
	bench_sleep(b, 200);
	assert_in_range(push(b, FAR, FAR, HIDDEN, 1), TUNNEL_WINDOW_BYTES / 2,
			TUNNEL_WINDOW_BYTES);
	began_ms = clock_mono_ms();
	for (int i = 0; i < 12; i++) {
		bench_sleep(b, 50);
		reopened += push(b, FAR, FAR, HIDDEN, 1);
	}
	assert_true(reopened / (uint64_t)TUNNEL_WINDOW_BYTES <=
		    5 + (clock_mono_ms() - began_ms) / 1000);
	host_stop(&b->hosts[HIDDEN]);
	ev_loop_destroy(c.loop);
}

static bool is_banned(struct bench *b, void *context)
{
	(void)context;
	return info_of(b, OPEN, FIRST).state == NET_PEER_BANNED;
}

/* Send OPEN a list of FAR, through FIRST. */
static void send_list(struct bench *b, size_t signer, uint64_t time_ms,
		      const struct public_key *sentry)
{
	const struct hash genesis = config_of(b, OPEN).genesis;
	struct signature signature;
	struct hash digest;
	uint8_t data[256];
	struct writer w;

	writer_init(&w, data, sizeof(data));
	write_bytes(&w, genesis.b, HASH_BYTES);
	write_bytes(&w, b->keys[FAR].b, PUBLIC_KEY_BYTES);
	write_u64(&w, time_ms);
	write_u8(&w, 1);
	write_bytes(&w, sentry->b, PUBLIC_KEY_BYTES);
	hash_bytes(&digest, "bcai-gov/sentries/1", data, w.size);
	sign_message(&signature, b->hosts[signer].key, digest.b, HASH_BYTES);
	write_bytes(&w, signature.b, SIGNATURE_BYTES);
	data[HASH_BYTES - 1] = 0; /* the operation precedes the list */
	assert_true(bench_connect(b, FIRST, OPEN, PATIENCE_MS));
	send_to(b, FIRST, OPEN, WIRE_SENTRIES, data + HASH_BYTES - 1,
		w.size - HASH_BYTES + 1);
}

static void a_listed_key_neither_blocks_its_negation_nor_stays(void **state)
{
	struct bench *b = *state;
	struct public_key negation = b->keys[STRANGER];
	struct net_peer_info info;

	negation.b[PUBLIC_KEY_BYTES - 1] ^= 0x80;
	send_list(b, FAR, 1, &negation);
	drain(b, FIRST, OPEN);
	assert_true(bench_info(b, OPEN, &negation, &info));
	start_public(b, STRANGER, OPEN, HOSTS);
	assert_true(bench_connect(b, STRANGER, OPEN, PATIENCE_MS));
	send_list(b, FAR, 2, &b->keys[THIRD]);
	drain(b, FIRST, OPEN);
	assert_false(bench_info(b, OPEN, &negation, &info));
}

static bool is_refused(struct bench *b, void *context)
{
	(void)context;
	return net_peer_bans_us(b->hosts[OPEN].net, &b->keys[HIDDEN]);
}

/* A sentry can forge the refusal, so it must not end the attempts. */
static void a_refused_tunnel_is_dialled_again(void **state)
{
	struct bench *b = *state;
	struct net_counters counters = {0};

	start_hidden(b, HIDDEN, FIRST, SECOND);
	assert_int_equal(net_peer_ban(b->hosts[HIDDEN].net, &b->keys[OPEN], 0),
			 ERR_OK);
	assert_true(bench_run(b, is_refused, NULL, PATIENCE_MS));
	for (int i = 0; i < 400 && counters.handshakes_banned < 2; i++) {
		bench_sleep(b, 100);
		net_counters(b->hosts[HIDDEN].net, &counters);
	}
	assert_true(counters.handshakes_banned >= 2);
}

/* Duplicate libzmq's descriptor of the route. */
static int socket_of(const struct net *n, const struct route *r)
{
	struct route named = {.id_size = 0};
	int fd = 0;

	assert_true(r->from[0]);
	while (strcmp(named.from, r->from) != 0) {
		assert_true(++fd < 1024);
		route_name(n, &named, fd, "localhost");
	}
	return dup(fd);
}

static bool is_shut_down(int fd)
{
	return poll(&(struct pollfd){.fd = fd}, 1, 0) == 1;
}

static bool has_refused_hello(struct bench *b, void *context)
{
	(void)context;
	return b->hosts[HIDDEN].net->counters.hello_refused > 0;
}

static void a_refused_hello_closes_its_tunnel(void **state)
{
	struct bench *b = *state;
	struct signature *signature = &b->hosts[OPEN].net->own.signature;
	struct path path;
	struct peer *p;
	struct net *n;
	int fd;

	start_hidden(b, HIDDEN, FIRST, FIRST);
	wait_for_links(b, OPEN, HIDDEN);
	n = b->hosts[HIDDEN].net;
	p = peer_find(n, &b->keys[OPEN]);
	fd = socket_of(n, p->route);
	/* The descriptor once belonged to another tunnel, or to TCP. */
	route_cut(n, NULL, fd, "localhost");
	route_cut(n, p->route, fd, "127.0.0.1");
	assert_false(is_shut_down(fd));

	signature->b[0] ^= 1;
	path.id_size = p->route->id_size;
	memcpy(path.id, p->route->id, path.id_size);
	path_greet(n, p, &path);
	assert_true(bench_run(b, has_refused_hello, NULL, PATIENCE_MS));
	assert_true(is_shut_down(fd));
	close(fd);

	signature->b[0] ^= 1;
	for (int i = 0; i < 6000 && !p->route; i++)
		bench_sleep(b, 10);
	assert_non_null(p->route);
}

static void a_forged_sentry_list_bans_its_sender(void **state)
{
	struct bench *b = *state;

	send_list(b, FIRST, 1, &b->keys[FIRST]);
	assert_true(bench_run(b, is_banned, NULL, PATIENCE_MS));
	assert_string_equal(info_of(b, OPEN, FAR).last_error,
			    "no known address");
}

/* The sanitizers' build finds reads beyond a message. */
static void random_tunnel_messages_leave_the_validator_reachable(void **state)
{
	struct bench *b = *state;
	const struct public_key route[] = {b->keys[HIDDEN], b->keys[OPEN],
					   b->keys[OPEN]};
	unsigned seed = 1;
	uint32_t number = 0;

	start_hidden(b, HIDDEN, FIRST, FIRST);
	wait_for_links(b, OPEN, HIDDEN);
	for (int i = 0; i < 2000; i++) {
		const uint8_t operation = (uint8_t)(rand_r(&seed) % 5);
		const size_t cut =
			rand_r(&seed) % 2
				? 0
				: (size_t)rand_r(&seed) % (sizeof(route) + 1);

		number = operation == TUNNEL_OPEN ? 0 : number + 1;
		send_tunnel(b, HIDDEN, operation, number, route,
			    sizeof(route) - cut);
	}
	drain(b, HIDDEN, FIRST);
	wait_for_links(b, OPEN, HIDDEN);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_SUITE(test_net_sentry)
{
	const struct CMUnitTest tests[] = {
		TEST(the_largest_messages_pass_each_sentry_once),
		TEST(each_sentry_adds_one_hop),
		TEST(a_sentry_withholds_an_address_that_it_knows),
		TEST(either_sentry_is_enough_and_there_is_no_other_route),
		TEST(a_validator_can_give_up_its_sentries),
		TEST(sentries_are_admitted_once_their_validator_is_elected),
		TEST(a_sentry_relays_only_for_validators_and_within_the_window),
		TEST(a_listed_key_neither_blocks_its_negation_nor_stays),
		TEST(a_refused_tunnel_is_dialled_again),
		TEST(a_refused_hello_closes_its_tunnel),
		TEST(a_forged_sentry_list_bans_its_sender),
		TEST(random_tunnel_messages_leave_the_validator_reachable),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

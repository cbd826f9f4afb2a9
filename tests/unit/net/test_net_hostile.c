/* What strangers and liars can do to a node: nothing. Each test ends with two
 * honest validators talking to each other. */
#include "base/arena.h"
#include "net/genesis.h"
#include "tests/unit/support/net_fixture.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "net/address.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>
#include <zmq.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PATIENCE_MS 10000u
#define STRANGER    2 /* host 2 is never started: its key is the stranger's */

static int setup(void **state)
{
	struct bench *b = mem_alloc(sizeof(*b));

	bench_init(b, 4);
	*state = b;
	return 0;
}

static int teardown(void **state)
{
	struct bench *b = *state;

	bench_fini(b);
	free(b);
	return 0;
}

/* Hosts 0 and 1 are validators, the others strangers. */
static void start_validator(struct bench *b, size_t index, bool admit)
{
	struct net_config c = bench_config(b, index);
	const char *bootstrap[1];

	c.validator_count = 2;
	c.admit_strangers = admit;
	if (index > 0) {
		bootstrap[0] = host_address(b, 0);
		c.bootstrap = bootstrap;
		c.bootstrap_count = 1;
	}
	host_start(b, index, &c);
}

static bool has_one(struct bench *b, void *context)
{
	const struct host *h = context;

	(void)b;
	return h->received > 0;
}

static void assert_validators_still_talk(struct bench *b)
{
	if (!b->hosts[1].net)
		start_validator(b, 1, true);
	assert_true(bench_connect(b, 0, 1, PATIENCE_MS));
	b->hosts[1].received = 0;
	assert_int_equal(net_send(b->hosts[0].net, &b->keys[1], NET_CONSENSUS,
				  WIRE_VOTE, "v", 1),
			 ERR_OK);
	assert_true(bench_run(b, has_one, &b->hosts[1], PATIENCE_MS));
}

/* A client without the transport's manners. */
struct raw {
	void *context;
	void *socket;
};

static void raw_open(struct raw *r, struct bench *b,
		     const struct secret_key *key,
		     const struct public_key *server, const char *routing_id)
{
	uint8_t secret[CURVE_KEY_BYTES], own[CURVE_KEY_BYTES];
	uint8_t theirs[CURVE_KEY_BYTES];
	char endpoint[NET_ADDRESS_BYTES + 8];
	int zero = 0;

	r->context = zmq_ctx_new();
	r->socket = zmq_socket(r->context, ZMQ_DEALER);
	zmq_setsockopt(r->socket, ZMQ_LINGER, &zero, sizeof(zero));
	if (routing_id)
		zmq_setsockopt(r->socket, ZMQ_ROUTING_ID, routing_id,
			       strlen(routing_id));
	if (key) {
		curve_secret_from_sign(secret, key);
		assert_true(
			curve_public_from_sign(own, secret_key_public(key)));
		assert_true(curve_public_from_sign(theirs, server));
		zmq_setsockopt(r->socket, ZMQ_CURVE_SECRETKEY, secret, 32);
		zmq_setsockopt(r->socket, ZMQ_CURVE_PUBLICKEY, own, 32);
		zmq_setsockopt(r->socket, ZMQ_CURVE_SERVERKEY, theirs, 32);
	}
	snprintf(endpoint, sizeof(endpoint), "tcp://%s", b->hosts[0].listen);
	assert_int_equal(zmq_connect(r->socket, endpoint), 0);
}

static void raw_close(struct raw *r)
{
	zmq_close(r->socket);
	zmq_ctx_term(r->context);
}

static void raw_send(struct raw *r, uint8_t kind, const void *body, size_t size,
		     int flags)
{
	uint8_t *frame = mem_alloc(size + 1);

	frame[0] = kind;
	if (size > 0)
		memcpy(frame + 1, body, size);
	assert_int_equal(zmq_send(r->socket, frame, size + 1, flags), size + 1);
	free(frame);
}

/* The next message; of size 0 when none comes. In one buffer. */
static struct bytes raw_read(struct bench *b, struct raw *r,
			     unsigned patience_ms)
{
	static uint8_t frame[2048];
	uint64_t end = clock_mono_ms() + patience_ms;

	while (clock_mono_ms() < end) {
		int size =
			zmq_recv(r->socket, frame, sizeof(frame), ZMQ_DONTWAIT);

		if (size > 0)
			return (struct bytes){frame, (size_t)size};
		bench_sleep(b, 20);
	}
	return (struct bytes){frame, 0};
}

/* The kind of the next message, or 0. */
static uint8_t raw_receive(struct bench *b, struct raw *r, unsigned patience_ms)
{
	struct bytes frame = raw_read(b, r, patience_ms);

	return frame.size > 0 ? frame.data[0] : 0;
}

/* A HELLO that names `named` and has a record signed by `signer`. */
static void raw_hello(struct raw *r, const struct public_key *named,
		      const struct secret_key *signer, uint32_t protocol)
{
	struct wire_hello h = {.protocol = protocol,
			       .key = *named,
			       .build.protocols = {1, PROTOCOL_VERSION}};
	struct address_record record = {.time_ms = 5};
	struct arena arena;
	struct bytes body;

	memset(h.genesis.b, 0x5a, HASH_BYTES);
	address_sign(&record, &h.genesis, signer);
	address_to_wire(&h.address, &record);
	h.version.data = (const uint8_t *)"9.9";
	h.version.size = 3;
	wire_arena_init(&arena, 1000);
	body = wire_encode_hello(&arena, &h);
	raw_send(r, WIRE_HELLO, body.data, body.size, 0);
	arena_fini(&arena);
}

static void a_client_with_manners_is_let_in(void **state)
{
	struct bench *b = *state;
	struct raw r;

	start_validator(b, 0, true);
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[STRANGER], b->hosts[STRANGER].key,
		  NET_PROTOCOL_VERSION);
	assert_int_equal(raw_receive(b, &r, PATIENCE_MS), WIRE_HELLO);
	assert_true(net_peer_is_up(b->hosts[0].net, &b->keys[STRANGER]));
	raw_send(&r, WIRE_TX_FORWARD, "tx", 2, 0);
	assert_true(bench_run(b, has_one, &b->hosts[0], PATIENCE_MS));
	raw_close(&r);
	assert_validators_still_talk(b);
}

static void a_stranger_stays_out_when_the_policy_says_so(void **state)
{
	struct bench *b = *state;
	struct net_counters counters;
	struct raw r;

	start_validator(b, 0, false);
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[STRANGER], b->hosts[STRANGER].key,
		  NET_PROTOCOL_VERSION);
	assert_int_equal(raw_receive(b, &r, 1500), 0);
	assert_false(net_peer_is_up(b->hosts[0].net, &b->keys[STRANGER]));
	net_counters(b->hosts[0].net, &counters);
	assert_true(counters.handshakes_refused > 0);
	assert_int_equal(counters.handshakes_admitted, 0);
	raw_close(&r);
	assert_validators_still_talk(b);
}

static void a_client_without_a_key_stays_out(void **state)
{
	struct bench *b = *state;
	struct net_counters counters;
	struct raw r;

	start_validator(b, 0, true);
	raw_open(&r, b, NULL, NULL, NULL);
	raw_hello(&r, &b->keys[STRANGER], b->hosts[STRANGER].key,
		  NET_PROTOCOL_VERSION);
	assert_int_equal(raw_receive(b, &r, 1000), 0);
	net_counters(b->hosts[0].net, &counters);
	assert_int_equal(counters.handshakes_admitted, 0);
	assert_int_equal(counters.peers_up, 0);
	raw_close(&r);
	assert_validators_still_talk(b);
}

static bool reports_wrong_key(struct bench *b, void *context)
{
	struct net_peer_info info;

	(void)context;
	return bench_info(b, 1, &b->keys[3], &info) &&
	       strstr(info.last_error, "wrong key");
}

static void a_client_that_expects_another_server_gets_nowhere(void **state)
{
	struct bench *b = *state;
	struct net_config c;
	char wrong[2 * PUBLIC_KEY_BYTES + NET_ADDRESS_BYTES];
	const char *bootstrap[1] = {wrong};

	start_validator(b, 0, true);
	memcpy(b->hosts[3].listen, b->hosts[0].listen, NET_ADDRESS_BYTES);
	snprintf(wrong, sizeof(wrong), "%s", host_address(b, 3));
	c = bench_config(b, 1);
	c.validator_count = 0;
	c.bootstrap = bootstrap;
	c.bootstrap_count = 1;
	host_start(b, 1, &c);
	bench_sleep(b, 1500);
	assert_true(bench_run(b, reports_wrong_key, NULL, PATIENCE_MS));
	assert_false(net_peer_is_up(b->hosts[1].net, &b->keys[3]));
	host_stop(&b->hosts[1]);
	assert_validators_still_talk(b);
}

static bool refused_a_hello(struct bench *b, void *context)
{
	struct net_counters counters;

	(void)context;
	net_counters(b->hosts[0].net, &counters);
	return counters.hello_refused > 0;
}

static void nobody_speaks_in_another_s_name(void **state)
{
	struct bench *b = *state;
	struct raw r;

	start_validator(b, 0, true);
	/* With a record that the other really signed, as gossip hands out. */
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[1], b->hosts[1].key, NET_PROTOCOL_VERSION);
	raw_send(&r, WIRE_VOTE, "v", 1, 0);
	assert_true(bench_run(b, refused_a_hello, NULL, PATIENCE_MS));
	bench_sleep(b, 500);
	assert_false(net_peer_is_up(b->hosts[0].net, &b->keys[1]));
	assert_int_equal(b->hosts[0].received, 0);
	raw_close(&r);
	/* With its own record under the other's name. */
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[STRANGER], b->hosts[1].key,
		  NET_PROTOCOL_VERSION);
	raw_send(&r, WIRE_VOTE, "v", 1, 0);
	bench_sleep(b, 500);
	assert_int_equal(b->hosts[0].received, 0);
	raw_close(&r);
	assert_validators_still_talk(b);
}

static void nothing_is_heard_before_a_hello(void **state)
{
	struct bench *b = *state;
	struct net_counters counters;
	struct raw r;

	start_validator(b, 0, true);
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_send(&r, WIRE_VOTE, "v", 1, 0);
	/* It is asked to introduce itself. */
	assert_int_equal(raw_receive(b, &r, PATIENCE_MS), WIRE_HELLO);
	assert_int_equal(b->hosts[0].received, 0);
	net_counters(b->hosts[0].net, &counters);
	assert_int_equal(counters.unexpected, 1);
	raw_close(&r);
	assert_validators_still_talk(b);
}

static void another_protocol_version_is_told_so(void **state)
{
	struct bench *b = *state;
	struct net_peer_info info;
	struct raw r;

	start_validator(b, 0, true);
	raw_open(&r, b, b->hosts[1].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[1], b->hosts[1].key, NET_PROTOCOL_VERSION + 1);
	assert_int_equal(raw_receive(b, &r, PATIENCE_MS), WIRE_HELLO);
	assert_true(bench_info(b, 0, &b->keys[1], &info));
	assert_non_null(strstr(info.last_error,
			       "runs version 9.9 (wire protocol 2), but this "
			       "node runs 1.2.3 (wire protocol 1)"));
	assert_int_equal(b->hosts[0].ups, 0);
	raw_close(&r);
	assert_validators_still_talk(b);
}

static void a_claimed_routing_id_takes_nobody_s_place(void **state)
{
	struct bench *b = *state;
	struct raw first, second;

	start_validator(b, 0, true);
	raw_open(&first, b, b->hosts[STRANGER].key, &b->keys[0], "same");
	raw_hello(&first, &b->keys[STRANGER], b->hosts[STRANGER].key,
		  NET_PROTOCOL_VERSION);
	assert_int_equal(raw_receive(b, &first, PATIENCE_MS), WIRE_HELLO);
	raw_open(&second, b, b->hosts[3].key, &b->keys[0], "same");
	raw_hello(&second, &b->keys[3], b->hosts[3].key, NET_PROTOCOL_VERSION);
	raw_send(&second, WIRE_TX_FORWARD, "2", 1, 0);
	bench_sleep(b, 300);
	assert_int_equal(b->hosts[0].received, 0);
	assert_int_equal(net_send(b->hosts[0].net, &b->keys[STRANGER],
				  NET_CONTROL, WIRE_TIP, "t", 1),
			 ERR_OK);
	while (raw_receive(b, &first, 1000) != WIRE_TIP)
		;
	/* Gone is gone: whoever takes the id now is still not the first. */
	raw_close(&first);
	raw_close(&second);
	bench_sleep(b, 100);
	raw_open(&second, b, b->hosts[3].key, &b->keys[0], "same");
	raw_send(&second, WIRE_TX_FORWARD, "2", 1, 0);
	bench_sleep(b, 300);
	assert_int_equal(b->hosts[0].received, 0);
	raw_close(&second);
	assert_validators_still_talk(b);
}

static bool counted_malformed(struct bench *b, void *context)
{
	struct net_counters counters;

	(void)context;
	net_counters(b->hosts[0].net, &counters);
	return counters.malformed > 0;
}

static void messages_of_several_frames_are_cut_off(void **state)
{
	struct bench *b = *state;
	struct net_counters counters;
	struct raw r;

	start_validator(b, 0, true);
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[STRANGER], b->hosts[STRANGER].key,
		  NET_PROTOCOL_VERSION);
	assert_int_equal(raw_receive(b, &r, PATIENCE_MS), WIRE_HELLO);
	for (int i = 0; i < 1000; i++)
		raw_send(&r, WIRE_VOTE, "v", 1, ZMQ_SNDMORE);
	raw_send(&r, WIRE_VOTE, "v", 1, 0);
	assert_true(bench_run(b, counted_malformed, NULL, PATIENCE_MS));
	bench_sleep(b, 500);
	assert_int_equal(b->hosts[0].received, 0);
	net_counters(b->hosts[0].net, &counters);
	assert_int_equal(counters.malformed, 1);
	raw_close(&r);
	assert_validators_still_talk(b);
}

static void an_empty_and_an_unknown_message_are_survived(void **state)
{
	struct bench *b = *state;
	struct raw r;

	start_validator(b, 0, true);
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[STRANGER], b->hosts[STRANGER].key,
		  NET_PROTOCOL_VERSION);
	assert_int_equal(raw_receive(b, &r, PATIENCE_MS), WIRE_HELLO);
	raw_send(&r, 255, "?", 1, 0);
	assert_true(bench_run(b, has_one, &b->hosts[0], PATIENCE_MS));
	assert_int_equal(b->hosts[0].last_kind, 255);
	zmq_send(r.socket, "", 0, 0);
	raw_send(&r, WIRE_HELLO, "\xff\xff", 2, 0);
	raw_send(&r, WIRE_PING, "\xff\xff", 2, 0);
	raw_send(&r, WIRE_ADDRESSES, "\xff\xff", 2, 0);
	raw_send(&r, WIRE_GENESIS_REQUEST, "\xff\xff", 2, 0);
	bench_sleep(b, 300);
	raw_close(&r);
	assert_validators_still_talk(b);
}

static void an_oversized_frame_ends_the_connection_only(void **state)
{
	struct bench *b = *state;
	uint8_t *large = mem_alloc(3u << 20);
	struct raw r;

	start_validator(b, 0, true);
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[STRANGER], b->hosts[STRANGER].key,
		  NET_PROTOCOL_VERSION);
	assert_int_equal(raw_receive(b, &r, PATIENCE_MS), WIRE_HELLO);
	raw_send(&r, WIRE_TX_FORWARD, large, 3u << 20, 0);
	bench_sleep(b, 500);
	assert_int_equal(b->hosts[0].received, 0);
	free(large);
	raw_close(&r);
	assert_validators_still_talk(b);
}

static bool all_counted(struct bench *b, void *context)
{
	const uint64_t *sent = context;
	struct net_counters counters;

	net_counters(b->hosts[0].net, &counters);
	return b->hosts[0].received + counters.unexpected == *sent;
}

static void a_flood_is_limited(void **state)
{
	struct bench *b = *state;
	struct net_counters counters = {0};
	uint64_t began, seconds, sent = 0;
	struct raw r;

	start_validator(b, 0, true);
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[STRANGER], b->hosts[STRANGER].key,
		  NET_PROTOCOL_VERSION);
	assert_int_equal(raw_receive(b, &r, PATIENCE_MS), WIRE_HELLO);
	began = clock_mono_ms();
	/* A busy machine may send too slowly for a flood, for a while. */
	for (int round = 0; round < 20 && counters.unexpected == 0; round++) {
		for (int i = 0; i < 60000; i++, sent++) {
			raw_send(&r, WIRE_TX_FORWARD, "tx", 2, 0);
			if (i % 50 == 0)
				ev_run(b->loop, EVRUN_NOWAIT);
		}
		assert_true(bench_run(b, all_counted, &sent, 6 * PATIENCE_MS));
		net_counters(b->hosts[0].net, &counters);
	}
	seconds = (clock_mono_ms() - began) / 1000 + 1;
	/* 32 MiB a second, a message being as dear as 2 KiB. */
	assert_true(b->hosts[0].received <= 16384 * (1 + seconds));
	assert_true(counters.unexpected > 0);
	raw_close(&r);
	assert_validators_still_talk(b);
}

/* More than the library takes from a connection without us, and then its end,
 * and so long nobody looks. */
static void a_connection_that_ends_while_its_messages_wait(void **state)
{
	struct bench *b = *state;
	struct raw r;

	start_validator(b, 0, true);
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	raw_hello(&r, &b->keys[STRANGER], b->hosts[STRANGER].key,
		  NET_PROTOCOL_VERSION);
	assert_int_equal(raw_receive(b, &r, PATIENCE_MS), WIRE_HELLO);
	for (int i = 0; i < 500; i++)
		raw_send(&r, WIRE_TX_FORWARD, "tx", 2, ZMQ_DONTWAIT);
	usleep(200000);
	raw_close(&r);
	sleep(12);
	assert_validators_still_talk(b);
}

static void strangers_fill_only_their_own_places(void **state)
{
	struct bench *b = *state;
	struct net_config c = bench_config(b, 0);
	struct net_counters counters;
	struct raw r[2];

	c.validator_count = 2;
	c.limits.inbound_max = 1;
	host_start(b, 0, &c);
	for (size_t i = 0; i < 2; i++) {
		size_t who = STRANGER + i;

		raw_open(&r[i], b, b->hosts[who].key, &b->keys[0], NULL);
		raw_hello(&r[i], &b->keys[who], b->hosts[who].key,
			  NET_PROTOCOL_VERSION);
		assert_int_equal(raw_receive(b, &r[i], 1500),
				 i == 0 ? WIRE_HELLO : 0);
	}
	assert_validators_still_talk(b);
	net_counters(b->hosts[0].net, &counters);
	assert_int_equal(counters.validators_up, 1);
	assert_int_equal(counters.peers_up, 2);
	raw_close(&r[0]);
	raw_close(&r[1]);
}

/* Raw TCP. */

static int tcp_open(const struct bench *b)
{
	struct sockaddr_in to = {.sin_family = AF_INET};
	int fd = socket(AF_INET, SOCK_STREAM, 0);

	to.sin_port =
		htons((uint16_t)atoi(strrchr(b->hosts[0].listen, ':') + 1));
	to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	assert_true(fd >= 0);
	assert_int_equal(connect(fd, (struct sockaddr *)&to, sizeof(to)), 0);
	return fd;
}

static void garbage_on_the_port_is_ignored(void **state)
{
	static const char GREETING[] = "\xff\0\0\0\0\0\0\0\x01\x7f\x03";
	struct bench *b = *state;
	uint8_t garbage[4096];
	int fds[6];

	start_validator(b, 0, true);
	for (size_t i = 0; i < sizeof(garbage); i++)
		garbage[i] = (uint8_t)(i * 7 + i / 256);
	for (int i = 0; i < 6; i++) {
		ssize_t n;

		fds[i] = tcp_open(b);
		if (i % 2) /* as if it were ZMTP at first */
			n = send(fds[i], GREETING, sizeof(GREETING) - 1,
				 MSG_NOSIGNAL);
		n = send(fds[i], garbage, sizeof(garbage), MSG_NOSIGNAL);
		(void)n;
		bench_sleep(b, 20);
	}
	for (int i = 0; i < 6; i++)
		close(fds[i]);
	assert_validators_still_talk(b);
}

#define HALF_OPEN 2000

/* Whether the node has closed the connection whose descriptor is `context`. */
static bool is_closed(struct bench *b, void *context)
{
	const int *fd = context;
	char bytes[64];
	ssize_t n;

	(void)b;
	do
		n = recv(*fd, bytes, sizeof(bytes), MSG_DONTWAIT);
	while (n > 0);
	return n == 0 || errno == ECONNRESET;
}

static void thousands_of_half_open_connections_stop_nobody(void **state)
{
	struct bench *b = *state;
	int *fds = mem_alloc(HALF_OPEN * sizeof(*fds));
	struct rlimit limit;
	int count = 0;

	start_validator(b, 0, true); /* raises the limit */
	getrlimit(RLIMIT_NOFILE, &limit);
	if (limit.rlim_cur < 2 * HALF_OPEN + 500) {
		print_message("skipped: only %lu descriptors\n",
			      (unsigned long)limit.rlim_cur);
		free(fds);
		skip();
	}
	for (; count < HALF_OPEN; count++)
		fds[count] = tcp_open(b);
	assert_validators_still_talk(b);
	/* They are thrown out when the handshake does not come. */
	for (int i = 0; i < HALF_OPEN; i++) {
		assert_true(bench_run(b, is_closed, &fds[i], PATIENCE_MS));
		close(fds[i]);
	}
	free(fds);
	assert_validators_still_talk(b);
}

/* The genesis, fetched by a thread while the loop turns. */

struct fetching {
	const char *address;
	struct hash expected;
	uint64_t timeout_ms;
	const struct secret_key *key;
	enum err result;
	struct err_text why;
	uint8_t *data;
	size_t size;
	atomic_bool done;
};

static enum err keep_file(void *context, const char *peer, struct bytes file,
			  struct err_text *why)
{
	struct fetching *f = context;

	(void)peer;
	(void)why;
	f->data = mem_copy(file.data, file.size);
	f->size = file.size;
	return ERR_OK;
}

static void *fetch(void *argument)
{
	struct fetching *f = argument;
	const struct net_genesis_order order = {.peers = &f->address,
						.peer_count = 1,
						.expected = &f->expected,
						.key = f->key,
						.timeout_ms = f->timeout_ms,
						.context = f,
						.take = keep_file};
	struct net_genesis_outcome outcome;

	f->result = net_fetch_genesis_first(&outcome, &order, &f->why);
	atomic_store(&f->done, true);
	return NULL;
}

static bool fetch_is_done(struct bench *b, void *context)
{
	struct fetching *f = context;

	(void)b;
	return atomic_load(&f->done);
}

static void run_fetch(struct bench *b, struct fetching *f)
{
	pthread_t thread;

	f->why.text[0] = '\0';
	atomic_store(&f->done, false);
	assert_int_equal(pthread_create(&thread, NULL, fetch, f), 0);
	while (!bench_run(b, fetch_is_done, f, 50))
		;
	pthread_join(thread, NULL);
}

static void start_with_genesis(struct bench *b, const uint8_t *file,
			       size_t size, bool admit)
{
	struct net_config c = bench_config(b, 0);

	c.validator_count = 2;
	c.genesis_file.data = file;
	c.genesis_file.size = size;
	c.admit_strangers = admit;
	host_start(b, 0, &c);
}

static void a_newcomer_fetches_the_genesis_in_chunks(void **state)
{
	struct bench *b = *state;
	size_t size = 5000001;
	uint8_t *file = mem_alloc(size);
	struct fetching f = {.timeout_ms = PATIENCE_MS};

	for (size_t i = 0; i < size; i++)
		file[i] = (uint8_t)(i * i >> 8);
	start_with_genesis(b, file, size, true);
	memset(f.expected.b, 0x5a, HASH_BYTES);
	f.address = host_address(b, 0);
	run_fetch(b, &f);
	assert_int_equal(f.result, ERR_OK);
	assert_int_equal(f.size, size);
	assert_memory_equal(f.data, file, size);
	free(f.data);
	host_stop(&b->hosts[0]);
	free(file);
}

static void ask_for_genesis(struct raw *r, uint64_t offset)
{
	struct wire_genesis_request m = {.offset = offset, .size = 1000};
	struct arena arena;
	struct bytes body;

	memset(m.genesis.b, 0x5a, HASH_BYTES);
	wire_arena_init(&arena, 1000);
	body = wire_encode_genesis_request(&arena, &m);
	raw_send(r, WIRE_GENESIS_REQUEST, body.data, body.size, 0);
	arena_fini(&arena);
}

static void nothing_behind_the_genesis_is_given(void **state)
{
	struct bench *b = *state;
	struct wire_genesis_chunk chunk;
	uint8_t file[100] = {0};
	struct arena arena;
	struct bytes frame;
	struct raw r;

	start_with_genesis(b, file, sizeof(file), true);
	raw_open(&r, b, b->hosts[STRANGER].key, &b->keys[0], NULL);
	ask_for_genesis(&r, sizeof(file) + 1);
	ask_for_genesis(&r, 60);
	/* The first question has no answer. */
	frame = raw_read(b, &r, PATIENCE_MS);
	assert_true(frame.size > 1 && frame.data[0] == WIRE_GENESIS_CHUNK);
	wire_arena_init(&arena, frame.size);
	assert_int_equal(wire_decode_genesis_chunk(
				 &chunk, &arena,
				 (struct bytes){frame.data + 1, frame.size - 1},
				 NULL),
			 ERR_OK);
	assert_int_equal(chunk.offset, 60);
	assert_int_equal(chunk.data.size, 40);
	arena_fini(&arena);
	raw_close(&r);
	host_stop(&b->hosts[0]);
}

static void a_genesis_that_cannot_be_had_is_explained(void **state)
{
	struct bench *b = *state;
	struct fetching f = {.timeout_ms = 1500};
	uint8_t file[10] = {0};

	memset(f.expected.b, 0x22, HASH_BYTES);
	start_with_genesis(b, file, sizeof(file), true);
	f.address = host_address(b, 0);
	run_fetch(b, &f);
	assert_int_equal(f.result, ERR_PEER_WRONG_NETWORK);
	assert_non_null(strstr(f.why.text, "runs network 5a5a5a5a5a5a"));
	/* Another key than the one that is there. */
	memcpy(b->hosts[3].listen, b->hosts[0].listen, NET_ADDRESS_BYTES);
	f.address = host_address(b, 3);
	run_fetch(b, &f);
	assert_int_equal(f.result, ERR_TIMEOUT);
	assert_non_null(strstr(f.why.text, "a different key"));
	f.address = "nonsense";
	run_fetch(b, &f);
	assert_int_equal(f.result, ERR_PEER_ADDRESS);
	/* Nothing to give. */
	host_stop(&b->hosts[0]);
	memset(f.expected.b, 0x5a, HASH_BYTES);
	start_with_genesis(b, NULL, 0, true);
	f.address = host_address(b, 0);
	run_fetch(b, &f);
	assert_int_equal(f.result, ERR_NOT_FOUND);
	/* No strangers; but its own validators may fetch. */
	host_stop(&b->hosts[0]);
	start_with_genesis(b, file, sizeof(file), false);
	f.address = host_address(b, 0);
	run_fetch(b, &f);
	assert_int_equal(f.result, ERR_TIMEOUT);
	assert_non_null(strstr(f.why.text, "unknown peers"));
	f.key = b->hosts[1].key;
	run_fetch(b, &f);
	assert_int_equal(f.result, ERR_OK);
	free(f.data);
	/* Banned. */
	assert_int_equal(net_peer_ban(b->hosts[0].net, &b->keys[1], 60),
			 ERR_OK);
	run_fetch(b, &f);
	assert_int_equal(f.result, ERR_PEER_BANNED);
	host_stop(&b->hosts[0]);
}

/* Host 0 is private. Hosts 0 and 1 are validators. */
static void start_private(struct bench *b)
{
	static const char GENESIS[] = "the founders' names";
	struct net_config c = bench_config(b, 0);

	c.validator_count = 2;
	c.admit_strangers = false;
	c.is_private = true;
	c.genesis_file =
		(struct bytes){(const uint8_t *)GENESIS, sizeof(GENESIS)};
	host_start(b, 0, &c);
}

static void raw_request_genesis(struct raw *r)
{
	struct wire_genesis_request request = {.size = 100};
	struct arena arena;
	struct bytes body;

	memset(request.genesis.b, 0x5a, HASH_BYTES);
	wire_arena_init(&arena, 1000);
	body = wire_encode_genesis_request(&arena, &request);
	raw_send(r, WIRE_GENESIS_REQUEST, body.data, body.size, 0);
	arena_fini(&arena);
}

/* Connect as that host, and fetch the genesis. */
static void raw_enter(struct raw *r, struct bench *b, size_t index)
{
	uint8_t kind;

	raw_open(r, b, b->hosts[index].key, &b->keys[0], NULL);
	raw_hello(r, &b->keys[index], b->hosts[index].key,
		  NET_PROTOCOL_VERSION);
	raw_request_genesis(r);
	do {
		kind = raw_receive(b, r, PATIENCE_MS);
		assert_int_not_equal(kind, 0);
	} while (kind != WIRE_GENESIS_CHUNK);
	assert_true(net_peer_is_up(b->hosts[0].net, &b->keys[index]));
}

static bool has_no_peer(struct bench *b, void *context)
{
	struct net_counters counters;

	(void)context;
	net_counters(b->hosts[0].net, &counters);
	return counters.peers_up == 0;
}

/* The open connection of that host gets nothing more, and is not heard. */
static void assert_shut_out(struct raw *r, struct bench *b, size_t index)
{
#define KIND_NUMBER(symbol, number, ...) number,
	static const uint8_t KINDS[] = {WIRE_KINDS(KIND_NUMBER)};
#undef KIND_NUMBER

	assert_true(bench_run(b, has_no_peer, NULL, PATIENCE_MS));
	while (raw_receive(b, r, 300) != 0)
		;
	/* Alone, because a refused HELLO would close the connection first. */
	raw_request_genesis(r);
	assert_int_equal(raw_receive(b, r, 1000), 0);
	raw_hello(r, &b->keys[index], b->hosts[index].key,
		  NET_PROTOCOL_VERSION);
	for (size_t i = 0; i < sizeof(KINDS); i++)
		raw_send(r, KINDS[i], "", 0, 0);
	assert_int_equal(raw_receive(b, r, 1000), 0);
	assert_int_equal(b->hosts[0].received, 0);
	assert_true(has_no_peer(b, NULL));
	raw_close(r);
}

static void a_private_node_shuts_out_a_removed_peer(void **state)
{
	struct bench *b = *state;
	char key[2 * PUBLIC_KEY_BYTES + 1];
	struct net_peer_info info;
	struct raw r;

	start_private(b);
	hex_encode(key, b->keys[STRANGER].b, PUBLIC_KEY_BYTES);
	assert_int_equal(net_peer_add(b->hosts[0].net, key, NULL), ERR_OK);
	raw_enter(&r, b, STRANGER);
	assert_true(bench_info(b, 0, &b->keys[STRANGER], &info));
	assert_true(info.is_added);
	assert_int_equal(net_peer_remove(b->hosts[0].net, &b->keys[STRANGER]),
			 ERR_OK);
	assert_shut_out(&r, b, STRANGER);
}

static void a_private_node_shuts_out_a_former_validator(void **state)
{
	struct bench *b = *state;
	struct raw r;

	start_private(b);
	raw_enter(&r, b, 1);
	net_set_validators(b->hosts[0].net, b->keys, 1);
	assert_shut_out(&r, b, 1);
}

static void a_private_node_dials_no_discovered_address(void **state)
{
	struct bench *b = *state;
	struct net_peer_info info;

	start_private(b);
	start_validator(b, 1, true);
	assert_true(bench_connect(b, 0, 1, PATIENCE_MS));
	net_set_validators(b->hosts[0].net, b->keys, 1);
	assert_true(bench_run(b, has_no_peer, NULL, PATIENCE_MS));
	b->hosts[0].ups = 0;
	bench_sleep(b, 2500);
	assert_true(bench_info(b, 0, &b->keys[1], &info));
	assert_string_equal(info.address, b->hosts[1].listen);
	assert_int_equal(info.state, NET_PEER_KNOWN);
	assert_int_equal(b->hosts[0].ups, 0);
}

#define NET_TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

TEST_SUITE(test_net_hostile)
{
	const struct CMUnitTest tests[] = {
		NET_TEST(a_client_with_manners_is_let_in),
		NET_TEST(a_stranger_stays_out_when_the_policy_says_so),
		NET_TEST(a_private_node_shuts_out_a_removed_peer),
		NET_TEST(a_private_node_shuts_out_a_former_validator),
		NET_TEST(a_private_node_dials_no_discovered_address),
		NET_TEST(a_client_without_a_key_stays_out),
		NET_TEST(a_client_that_expects_another_server_gets_nowhere),
		NET_TEST(nobody_speaks_in_another_s_name),
		NET_TEST(nothing_is_heard_before_a_hello),
		NET_TEST(another_protocol_version_is_told_so),
		NET_TEST(a_claimed_routing_id_takes_nobody_s_place),
		NET_TEST(messages_of_several_frames_are_cut_off),
		NET_TEST(an_empty_and_an_unknown_message_are_survived),
		NET_TEST(an_oversized_frame_ends_the_connection_only),
		NET_TEST(a_flood_is_limited),
		NET_TEST(a_connection_that_ends_while_its_messages_wait),
		NET_TEST(strangers_fill_only_their_own_places),
		NET_TEST(garbage_on_the_port_is_ignored),
		NET_TEST(thousands_of_half_open_connections_stop_nobody),
		NET_TEST(a_newcomer_fetches_the_genesis_in_chunks),
		NET_TEST(nothing_behind_the_genesis_is_given),
		NET_TEST(a_genesis_that_cannot_be_had_is_explained),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

#include "net/genesis_fetch.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/log.h"
#include "base/transfer_timer.h"
#include "net/internal.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GENESIS_BYTES_MAX (UINT64_C(256) * 1024 * 1024)
#define GIVE_BYTES_PER_S  (UINT64_C(32) * 1024 * 1024)
#define WINDOW_CHUNKS	  8u
#define STALL_MS	  500u
/* Least time between two lookups, or two rounds over a host's addresses. */
#define RETRY_MS 1000U

struct bytes genesis_answer(struct net *n, struct bytes body)
{
	struct wire_genesis_request r;
	struct wire_genesis_chunk c = {.genesis = n->genesis,
				       .is_private = n->is_private};
	uint64_t left;

	if (wire_decode_genesis_request(&r, &n->arena, body, NULL) != ERR_OK) {
		n->counters.malformed++;
		return (struct bytes){0};
	}
	if (hash_equal(&r.genesis, &n->genesis))
		c.total = n->genesis_file.size;
	if (r.offset > c.total || r.size > WIRE_CHUNK_BYTES_MAX)
		return (struct bytes){0};
	left = c.total - r.offset;
	c.offset = r.offset;
	if (r.offset == 0 && c.total > 0)
		c.grant_sites = (struct bytes){(const uint8_t *)n->grant_sites,
					       strlen(n->grant_sites)};
	c.data.size = r.size < left ? r.size : (size_t)left;
	if (c.data.size > 0)
		c.data.data = n->genesis_file.data + r.offset;
	if (!bucket_take(&n->genesis_bytes, clock_mono_ms(),
			 c.data.size + c.grant_sites.size + 256,
			 GIVE_BYTES_PER_S, GIVE_BYTES_PER_S))
		return (struct bytes){0};
	arena_reset(&n->arena);
	n->arena.limit = 2 * WIRE_CHUNK_BYTES_MAX;
	return wire_encode_genesis_chunk(&n->arena, &c);
}

/* Fetching, with sockets of its own. */

struct fetch {
	void *context;
	void *socket;
	void *monitor;
	struct hash expected;
	struct arena arena;
	uint8_t *data; /* `total` bytes once total is known */
	uint64_t total;
	uint64_t have;	/* bytes in place */
	uint64_t asked; /* bytes asked for */
	bool begun;	/* total is known */
	bool connected;
	bool is_port_open, is_private;
	char grant_sites[NET_GRANT_SITES_BYTES];
	int refusal; /* status of the handshake, or 0 */
	const struct secret_key *key;
	struct public_key node_id;
	struct transport_cert cert;
	const struct public_key *server; /* in one of those two */
	char host[ADDRESS_HOST_BYTES];
	uint16_t port;
	struct lookup *lookup;
	struct resolved addresses; /* empty until the host is resolved */
	unsigned attempts;	   /* addresses dialled, counting repetitions */
	uint64_t tried_ms;	   /* start of the latest lookup or attempt */
	bool has_failed;	   /* the latest attempt */
	int fd;			   /* of the latest connection */
	bool has_gap;	 /* requests were lost, so later chunks are discarded */
	bool is_refused; /* the latest attempt, before a connection was made */
	bool has_failed_lookup;
	uint64_t timeout_ms;
	struct transfer_pace pace;
	struct transfer_timer download, chunk;
};

static bool ask_at(struct fetch *f, uint64_t offset)
{
	const struct wire_genesis_request r = {f->expected, offset,
					       WIRE_CHUNK_BYTES_MAX};
	uint8_t frame[128] = {WIRE_GENESIS_REQUEST};
	struct bytes body;

	arena_reset(&f->arena);
	body = wire_encode_genesis_request(&f->arena, &r);
	memcpy(frame + 1, body.data, body.size);
	return zmq_send(f->socket, frame, 1 + body.size, ZMQ_DONTWAIT) >= 0;
}

static void ask(struct fetch *f)
{
	if (f->asked < f->have)
		f->asked = f->have;
	while (f->asked < f->have + WINDOW_CHUNKS * WIRE_CHUNK_BYTES_MAX &&
	       (f->begun ? f->asked < f->total : f->asked == 0)) {
		if (!ask_at(f, f->asked))
			return;
		f->asked += WIRE_CHUNK_BYTES_MAX;
	}
}

static enum err begin(struct fetch *f, uint64_t total, struct err_text *why)
{
	if (total == 0)
		return err_set(why, ERR_NOT_FOUND,
			       "the peer does not serve a genesis file");
	if (total > GENESIS_BYTES_MAX)
		return err_set(why, ERR_PEER_MALFORMED,
			       "the peer announced a genesis file that exceeds "
			       "the size limit");
	f->total = total;
	f->begun = true;
	f->download.max_bytes += total;
	f->data = malloc((size_t)total);
	if (!f->data)
		return err_set(why, ERR_NO_MEMORY,
			       "the peer's genesis file of %zu bytes does not "
			       "fit into the available memory",
			       (size_t)total);
	return ERR_OK;
}

/* The text goes into config.yaml, so it may have only the characters of hosts
 * and URLs. */
static void take_grant_sites(struct fetch *f, struct bytes sites)
{
	static const char PERMITTED[] =
		"abcdefghijklmnopqrstuvwxyz0123456789 ,.-_:/[]"
		"ABCDEFGHIJKLMNOPQRSTUVWXYZ";

	memset(f->grant_sites, 0, sizeof(f->grant_sites));
	if (sites.size > 0 && sites.size < sizeof(f->grant_sites))
		memcpy(f->grant_sites, sites.data, sites.size);
	if (strspn(f->grant_sites, PERMITTED) != sites.size)
		f->grant_sites[0] = '\0';
}

static enum err take_chunk(struct fetch *f, struct bytes body,
			   struct err_text *why)
{
	struct wire_genesis_chunk c;
	char theirs[2 * HASH_BYTES + 1], ours[2 * HASH_BYTES + 1];
	enum err e = wire_decode_genesis_chunk(&c, &f->arena, body, why);

	if (e != ERR_OK)
		return e;
	if (!hash_equal(&c.genesis, &f->expected)) {
		/* In full: a slip of the finger may be in the last digit. */
		hex_encode(theirs, c.genesis.b, HASH_BYTES);
		hex_encode(ours, f->expected.b, HASH_BYTES);
		return err_set(why, ERR_PEER_WRONG_NETWORK,
			       "the peer runs network %s, not %s", theirs,
			       ours);
	}
	f->is_private = c.is_private;
	if (c.offset == 0)
		take_grant_sites(f, c.grant_sites);
	if (!f->begun)
		e = begin(f, c.total, why);
	if (e != ERR_OK)
		return e;
	if (c.total != f->total || c.offset > f->total ||
	    c.data.size > f->total - c.offset)
		return err_set(why, ERR_PEER_MALFORMED,
			       "the peer sent a genesis chunk with an "
			       "inconsistent size or offset");
	f->has_gap |= c.offset > f->have;
	if (c.offset != f->have || c.data.size == 0)
		return ERR_OK; /* Asked for twice. */
	memcpy(f->data + f->have, c.data.data, c.data.size);
	f->have += c.data.size;
	f->has_gap |= c.data.size < WIRE_CHUNK_BYTES_MAX;
	return ERR_OK;
}

static enum err receive(struct fetch *f, struct err_text *why)
{
	enum err e = ERR_OK;
	zmq_msg_t m;

	zmq_msg_init(&m);
	while (e == ERR_OK && zmq_msg_recv(&m, f->socket, ZMQ_DONTWAIT) >= 0) {
		const uint8_t *data = zmq_msg_data(&m);
		size_t size = zmq_msg_size(&m);

		if (size == 0 || data[0] != WIRE_GENESIS_CHUNK)
			continue;
		arena_reset(&f->arena);
		f->arena.limit = wire_arena_limit(size);
		e = take_chunk(f, (struct bytes){data + 1, size - 1}, why);
	}
	zmq_msg_close(&m);
	return e;
}

static void watch(struct fetch *f)
{
	int event, value;

	while (socket_monitor_read(f->monitor, &event, &value)) {
		if (event == ZMQ_EVENT_CONNECTED) {
			f->is_port_open = true;
			f->fd = value;
		} else if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED) {
			f->connected = true;
		} else if (event == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH) {
			f->refusal = value;
		} else {
			/* libzmq closes a silent attempt only after its own
			 * timeout, and does not report the cause. */
			f->is_refused |= event == ZMQ_EVENT_CLOSED &&
					 clock_mono_ms() - f->tried_ms <
						 NET_CONNECT_MS * 3 / 4;
			f->has_failed = f->has_gap = true;
			f->fd = -1;
		}
	}
}

static const char *place_of(char out[RESOLVE_PLACE_BYTES],
			    const struct fetch *f)
{
	return resolve_place(out, f->host, f->port, &f->addresses, f->attempts);
}

enum err fetch_explain(const struct fetch *f, struct err_text *why)
{
	char address[RESOLVE_PLACE_BYTES];

	if (f->addresses.count == 0)
		return err_set(why, ERR_TIMEOUT,
			       "cannot resolve the host name %.160s", f->host);
	place_of(address, f);
	if (f->refusal)
		return err_set(why, ERR_TIMEOUT,
			       "%.160s is not accepting unknown peers at "
			       "present (status %d)",
			       address, f->refusal);
	if (!f->is_port_open)
		return err_set(why, ERR_TIMEOUT,
			       f->is_refused
				       ? "cannot connect to %.160s: connection "
					 "refused, or no route to the host"
				       : "timeout connecting to %.160s: the "
					 "host is offline, or a firewall drops "
					 "the connection",
			       address);
	if (!f->connected)
		return err_set(
			why, ERR_TIMEOUT,
			"no handshake with %.100s: its port is open, but the "
			"node has a different key or peer key (see `key show "
			"node` there), or does not accept unknown peers",
			address);
	return err_set(why, ERR_TIMEOUT,
		       "timeout downloading the genesis file from %.160s: "
		       "received %llu of %llu bytes",
		       address, (unsigned long long)f->have,
		       (unsigned long long)f->total);
}

static enum err open_socket(struct fetch *f, const char *number,
			    struct err_text *why)
{
	uint8_t secret[CURVE_KEY_BYTES], own[CURVE_KEY_BYTES];
	uint8_t theirs[CURVE_KEY_BYTES];
	char endpoint[NET_ADDRESS_BYTES + 8];
	struct net shell = {.context = f->context};

	curve_secret_from_sign(secret, f->key);
	if (!curve_public_from_sign(own, secret_key_public(f->key)) ||
	    !curve_public_from_sign(theirs, f->server))
		return err_set(why, ERR_PEER_ADDRESS,
			       "the key is not a valid Ed25519 public key");
	f->socket = socket_dealer(f->context, secret, own, theirs);
	secret_wipe(secret, sizeof(secret));
	if (!f->socket)
		return err_set(why, ERR_IO, "cannot create a socket: %s",
			       zmq_strerror(errno));
	f->monitor = socket_monitor(
		&shell, f->socket,
		ZMQ_EVENT_CONNECTED | ZMQ_EVENT_HANDSHAKE_SUCCEEDED |
			ZMQ_EVENT_HANDSHAKE_FAILED_AUTH | ZMQ_EVENT_CLOSED |
			ZMQ_EVENT_DISCONNECTED);
	snprintf(endpoint, sizeof(endpoint), "tcp://%s:%u", number,
		 (unsigned)f->port);
	if (!f->monitor || zmq_connect(f->socket, endpoint) != 0)
		return err_set(why, ERR_IO, "cannot connect to %.160s: %s",
			       endpoint, zmq_strerror(errno));
	return ERR_OK;
}

static void close_socket(struct fetch *f)
{
	if (f->monitor)
		zmq_socket_monitor(f->socket, NULL, 0);
	if (f->monitor)
		zmq_close(f->monitor);
	if (f->socket)
		zmq_close(f->socket);
	f->monitor = f->socket = NULL;
	f->fd = -1;
}

/* A failed lookup is repeated, because a container's name appears only when the
 * container starts. */
static void look_up(struct fetch *f, uint64_t now_ms)
{
	if (!f->lookup && (!f->tried_ms || now_ms >= f->tried_ms + RETRY_MS)) {
		f->lookup = lookup_start(f->host);
		f->tried_ms = now_ms;
	}
	if (f->lookup &&
	    lookup_poll(f->lookup, &f->addresses) != LOOKUP_PENDING) {
		lookup_drop(&f->lookup);
		f->has_failed_lookup = f->addresses.count == 0;
	}
}

/* The addresses share the timeout, so that a silent one does not use it up. */
static bool should_dial_next(const struct fetch *f, uint64_t timeout_ms,
			     uint64_t now_ms)
{
	const unsigned count = f->addresses.count;
	const uint64_t waited_ms = now_ms - f->tried_ms;

	if (count < 2 || f->attempts == 0)
		return count > f->attempts;
	if (f->connected || f->refusal)
		return false;
	if (f->has_failed)
		return f->attempts < count || waited_ms >= RETRY_MS;
	return waited_ms >= timeout_ms / count;
}

static enum err dial(struct fetch *f, uint64_t timeout_ms, uint64_t now_ms,
		     struct err_text *why)
{
	if (f->addresses.count == 0)
		look_up(f, now_ms);
	if (!should_dial_next(f, timeout_ms, now_ms))
		return ERR_OK;
	close_socket(f);
	f->has_failed = f->is_refused = false;
	f->tried_ms = now_ms;
	f->asked = 0;
	return open_socket(
		f, f->addresses.numbers[f->attempts++ % f->addresses.count],
		why);
}

static struct transfer_sample sample(const struct fetch *f)
{
	const uint64_t bytes = meter_socket_bytes(f->fd);

	return (struct transfer_sample){clock_mono_ms(), bytes, bytes};
}

/* A busy peer drops requests. Without evidence of that, only one chunk is
 * requested again, because the others may be on their way. */
static void ask_again_if_stalled(struct fetch *f, struct transfer_sample s)
{
	struct transfer_pace pace = f->pace;

	if (!transfer_timer_expired(&f->chunk, &pace, s))
		return;
	if (f->has_gap)
		f->asked = f->have;
	else if (f->asked > f->have)
		ask_at(f, f->have);
	f->has_gap = false;
	transfer_timer_start(&f->chunk, s, STALL_MS, GENESIS_BYTES_MAX);
}

enum err fetch_step(struct fetch *f, struct err_text *why)
{
	char place[RESOLVE_PLACE_BYTES];
	enum err e = ERR_OK;

	if (f->socket) {
		watch(f);
		e = receive(f, why);
	}
	if (e != ERR_OK || (f->begun && f->have == f->total))
		return e;

	const struct transfer_sample s = sample(f);

	if (transfer_timer_expired(&f->download, &f->pace, s))
		return fetch_explain(f, why);
	if (f->refusal == 400)
		return err_set(why, ERR_PEER_BANNED,
			       "%.160s has banned this key",
			       place_of(place, f));
	e = dial(f, f->timeout_ms, s.now_ms, why);
	if (e == ERR_OK && f->socket) {
		ask_again_if_stalled(f, s);
		ask(f);
	}
	return e;
}

int fetch_poll_items(zmq_pollitem_t out[FETCH_POLL_ITEMS],
		     const struct fetch *f)
{
	if (!f->socket)
		return 0;
	out[0] = (zmq_pollitem_t){f->socket, 0, ZMQ_POLLIN, 0};
	out[1] = (zmq_pollitem_t){f->monitor, 0, ZMQ_POLLIN, 0};
	return FETCH_POLL_ITEMS;
}

struct fetch_progress fetch_progress(const struct fetch *f)
{
	struct fetch_progress p = {
		.notes = {f->is_port_open, f->connected, f->is_private,
			  f->addresses.count == 0},
		.is_turned_away =
			f->has_failed_lookup || f->refusal ||
			(f->has_failed && f->attempts >= f->addresses.count),
		.received_bytes = f->download.credited_bytes,
		.file = {f->data, f->have == f->total ? (size_t)f->total : 0},
	};

	memcpy(p.notes.grant_sites, f->grant_sites, sizeof(f->grant_sites));
	return p;
}

enum err fetch_new(struct fetch **out, void *context,
		   const struct net_genesis_order *order, const char *peer,
		   struct err_text *why)
{
	struct fetch *f = mem_alloc(sizeof(*f));
	char host_port[NET_ADDRESS_BYTES];
	enum err e = net_address_parse(&f->node_id, host_port, peer, why);

	f->context = context;
	f->expected = *order->expected;
	f->timeout_ms = order->timeout_ms;
	f->fd = -1;
	arena_init(&f->arena, LIMIT_DECODE_BYTES);
	if (e == ERR_OK && !peer_key_parse(&f->node_id, &f->cert, peer))
		e = ERR_PEER_ADDRESS;
	if (e == ERR_OK)
		e = address_split(f->host, &f->port, host_port);
	*out = f;
	if (e != ERR_OK) {
		fetch_free(out);
		return e;
	}
	f->key = secret_key_transport(order->key);
	f->server = transport_cert_key(&f->cert, &f->node_id);
	if (resolve_number(f->addresses.numbers[0], f->host))
		f->addresses.count = 1;
	transfer_timer_start(&f->download, sample(f), f->timeout_ms,
			     WIRE_CHUNK_BYTES_MAX);
	transfer_timer_start(&f->chunk, sample(f), STALL_MS, GENESIS_BYTES_MAX);
	return ERR_OK;
}

void fetch_free(struct fetch **fetch)
{
	struct fetch *f = *fetch;

	if (!f)
		return;
	*fetch = NULL;
	close_socket(f);
	lookup_drop(&f->lookup);
	arena_fini(&f->arena);
	free(f->data);
	free(f);
}

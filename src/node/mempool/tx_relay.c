/* Relaying of transactions between observers. SPEC wire 5.8.
 *
 * A relay verifies a peer's transaction and keeps it in its own mempool, so it
 * forwards each transaction at its own pace, however often it receives it. The
 * origin learns of success from the finalised block. */
#include "node/state.h"

#include "node/mempool/tx_relay.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "crypto/keyed_uthash.h"
#include "node/mempool/admission.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>

#define OFFER_AGAIN_MS 2000u
#define OFFER_LIFE_MS  7000u
/* Peers get these fractions of the mempool and of the rate that a validator
 * allows this node. The rest is reserved for this node's own clients. */
#define POOL_DIVISOR 4u
#define RATE_DIVISOR 2u
/* One peer gets this fraction of the peers' bytes. */
#define PEER_DIVISOR 8u
/* An upper bound for the mempool's and this module's memory per transaction. */
#define TX_OVERHEAD_BYTES 2048u

/* A peer that has transactions in this node's mempool. */
struct relay_client {
	struct public_key key;
	size_t txs, bytes;
	UT_hash_handle hh;
};

struct attempt {
	struct public_key relay;
	bool refused;
};

/* A pooled transaction that came from a peer or went to a relay. */
struct relayed {
	struct hash id;
	struct relay_client *client; /* NULL: from this node's own client */
	size_t cost;
	uint8_t hops_left; /* further relays that it may pass */
	uint32_t turn;
	struct attempt attempts[RELAY_OFFERS_MAX];
	size_t attempt_count;
	bool has_more_attempts; /* than the list can take */
	UT_hash_handle hh;
};

static void send_offer(struct node *n, const struct public_key *peer,
		       uint8_t hops)
{
	if (net_send(n->net, peer, wire_kind_class(WIRE_RELAY_OFFER),
		     WIRE_RELAY_OFFER, &hops, 1) != ERR_OK)
		n->tx_relay.offered_ms = 0; /* Repeat it in the next second. */
}

/* --- Offers --- */

static void remove_offer(struct tx_relay_state *s, size_t at)
{
	s->offer_count--;
	memmove(&s->offers[at], &s->offers[at + 1],
		(s->offer_count - at) * sizeof(s->offers[0]));
}

static size_t find_offer(const struct tx_relay_state *s,
			 const struct public_key *peer)
{
	size_t at = 0;

	while (at < s->offer_count &&
	       !public_key_equal(&s->offers[at].peer, peer))
		at++;
	return at;
}

/* Anyone can connect and claim a short path, so the origin counts first. */
static bool is_better(const struct relay_offer *a, const struct relay_offer *b)
{
	return a->origin != b->origin ? a->origin < b->origin
				      : a->hops < b->hops;
}

static void add_offer(struct tx_relay_state *s, const struct relay_offer *offer)
{
	size_t at = 0;

	while (at < s->offer_count && !is_better(offer, &s->offers[at]))
		at++;
	if (at == RELAY_OFFERS_MAX)
		return;
	if (s->offer_count < RELAY_OFFERS_MAX)
		s->offer_count++;
	memmove(&s->offers[at + 1], &s->offers[at],
		(s->offer_count - 1 - at) * sizeof(*offer));
	s->offers[at] = *offer;
}

void tx_relay_on_offer(struct node *n, const struct public_key *peer,
		       struct bytes body)
{
	struct tx_relay_state *s = &n->tx_relay;
	const size_t at = find_offer(s, peer);
	struct relay_offer offer = {
		.peer = *peer,
		.origin = (uint8_t)net_peer_origin(n->net, peer),
		.heard_ms = clock_mono_ms()};

	if (body.size != 1) {
		net_peer_penalise(n->net, peer, 20,
				  "sent a malformed relay offer");
		return;
	}
	offer.hops = body.data[0];
	if (at < s->offer_count && s->offers[at].hops == offer.hops &&
	    s->offers[at].origin == offer.origin) {
		s->offers[at] = offer;
		return;
	}
	if (at < s->offer_count)
		remove_offer(s, at);
	if (offer.hops > 0 && offer.hops <= RELAY_HOPS_MAX)
		add_offer(s, &offer);
}

static bool reaches_validator(const struct node *n)
{
	for (uint32_t i = 0; i < n->voters.count; i++) {
		if (net_peer_is_up(n->net, &n->voters.voters[i].key))
			return true;
	}
	return false;
}

bool tx_relay_has_path(const struct node *n)
{
	return node_is_validator(n) || n->tx_relay.offer_count > 0 ||
	       reaches_validator(n);
}

const struct public_key *tx_relay_best(const struct node *n)
{
	const struct tx_relay_state *s = &n->tx_relay;

	return s->offer_count > 0 ? &s->offers[0].peer : NULL;
}

/* Observers that have lost their path raise each other's count to the limit,
 * and then withdraw their offers. */
static uint8_t own_hops(const struct node *n)
{
	uint8_t least = RELAY_HOPS_MAX;

	if (node_is_validator(n))
		return 0;
	if (reaches_validator(n))
		return 1;
	for (size_t i = 0; i < n->tx_relay.offer_count; i++) {
		if (n->tx_relay.offers[i].hops < least)
			least = n->tx_relay.offers[i].hops;
	}
	return least < RELAY_HOPS_MAX ? (uint8_t)(least + 1) : 0;
}

static void offer_if_due(struct node *n, uint64_t now_ms)
{
	struct tx_relay_state *s = &n->tx_relay;
	const uint8_t hops = own_hops(n);

	if (hops == s->offered &&
	    (hops == 0 || now_ms < s->offered_ms + OFFER_AGAIN_MS))
		return;
	s->offered = hops;
	s->offered_ms = now_ms;
	net_broadcast_peers(n->net, wire_kind_class(WIRE_RELAY_OFFER),
			    WIRE_RELAY_OFFER, &hops, 1);
}

void tx_relay_on_peer_up(struct node *n, const struct public_key *peer)
{
	if (n->tx_relay.offered > 0)
		send_offer(n, peer, n->tx_relay.offered);
	else
		offer_if_due(n, clock_mono_ms());
}

void tx_relay_on_peer_down(struct node *n, const struct public_key *peer)
{
	const size_t at = find_offer(&n->tx_relay, peer);

	if (at < n->tx_relay.offer_count)
		remove_offer(&n->tx_relay, at);
}

/* --- The table of transactions --- */

static struct relayed *find(const struct node *n, const struct hash *id)
{
	struct relayed *r;

	HASH_FIND(hh, n->tx_relay.by_id, id, sizeof(*id), r);
	return r;
}

static struct relayed *add(struct tx_relay_state *s, const struct hash *id,
			   uint8_t hops_left)
{
	struct relayed *r = mem_alloc(sizeof(*r));

	r->id = *id;
	r->hops_left = hops_left;
	HASH_ADD(hh, s->by_id, id, sizeof(r->id), r);
	return r;
}

static void forget(struct tx_relay_state *s, struct relayed *r)
{
	struct relay_client *client = r->client;

	if (client) {
		s->txs--;
		s->bytes -= r->cost;
		client->bytes -= r->cost;
	}
	if (client && --client->txs == 0) {
		HASH_DEL(s->clients, client);
		free(client);
	}
	HASH_DEL(s->by_id, r);
	free(r);
}

static bool is_pooled(const struct node *n, const struct hash *id)
{
	struct tx_way *way;

	return txpool_find(n->txpool, id, &way) != NULL;
}

void tx_relay_on_second(struct node *n)
{
	struct tx_relay_state *s = &n->tx_relay;
	const uint64_t now = clock_mono_ms();
	struct relayed *r, *next;

	for (size_t i = s->offer_count; i-- > 0;) {
		if (now > s->offers[i].heard_ms + OFFER_LIFE_MS)
			remove_offer(s, i);
	}
	offer_if_due(n, now);
	HASH_ITER (hh, s->by_id, r, next) {
		if (!is_pooled(n, &r->id))
			forget(s, r);
	}
}

void tx_relay_close(struct node *n)
{
	struct relayed *r, *next;

	HASH_ITER (hh, n->tx_relay.by_id, r, next)
		forget(&n->tx_relay, r);
}

/* --- Sending to a relay --- */

static struct attempt *find_attempt(struct relayed *r,
				    const struct public_key *peer)
{
	for (size_t i = 0; i < r->attempt_count; i++) {
		if (public_key_equal(&r->attempts[i].relay, peer))
			return &r->attempts[i];
	}
	return NULL;
}

static void note_attempt(struct relayed *r, const struct public_key *peer)
{
	struct attempt *a = find_attempt(r, peer);

	if (!a && r->attempt_count < RELAY_OFFERS_MAX)
		a = &r->attempts[r->attempt_count++];
	if (a)
		*a = (struct attempt){*peer, false};
	else
		r->has_more_attempts = true;
}

/* `client` is the peer that sent the transaction, or NULL. */
static bool is_usable(const struct relay_offer *o, uint8_t hops_left,
		      const struct public_key *client)
{
	return o->hops <= hops_left &&
	       !(client && public_key_equal(client, &o->peer));
}

static const struct relay_offer *next_offer(const struct tx_relay_state *s,
					    struct relayed *r)
{
	for (size_t i = 0; i < s->offer_count; i++) {
		const struct relay_offer *o =
			&s->offers[r->turn++ % s->offer_count];

		if (is_usable(o, r->hops_left,
			      r->client ? &r->client->key : NULL))
			return o;
	}
	return NULL;
}

bool tx_relay_send(struct node *n, const struct tx *tx)
{
	struct relayed *r = find(n, &tx->id);
	const struct relay_offer *offer;
	struct tx_way *way;
	uint8_t *body;
	enum err e;

	if (n->tx_relay.offer_count == 0)
		return false;
	if (!r)
		r = add(&n->tx_relay, &tx->id, RELAY_HOPS_MAX);
	offer = next_offer(&n->tx_relay, r);
	if (!offer)
		return false;
	body = mem_alloc(1 + tx->raw.size);
	body[0] = (uint8_t)(r->hops_left - 1);
	memcpy(&body[1], tx->raw.data, tx->raw.size);
	e = net_send(n->net, &offer->peer, wire_kind_class(WIRE_TX_RELAY),
		     WIRE_TX_RELAY, body, 1 + tx->raw.size);
	free(body);
	if (e != ERR_OK)
		return false;
	note_attempt(r, &offer->peer);
	txpool_find(n->txpool, &tx->id, &way);
	way->copies++;
	return true;
}

bool tx_relay_all_refused(const struct node *n, const struct hash *id)
{
	const struct relayed *r = find(n, id);

	for (size_t i = 0; r && i < r->attempt_count; i++) {
		if (!r->attempts[i].refused)
			return false;
	}
	return !r || !r->has_more_attempts;
}

/* Validate the transaction against this node's own state. */
static enum err check_again(struct node *n, const struct tx *pooled,
			    struct err_text *text)
{
	struct arena arena;
	struct tx tx;
	enum err e;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	e = codec_tx_decode_known(&tx, &arena, &pooled->id, pooled->raw,
				  protocol_version_supported(), text);
	if (e == ERR_OK)
		e = ADMISSION_RULES.admit(n, &tx, text);
	arena_fini(&arena);
	return e;
}

/* Whether every peer that received the transaction has rejected it, for as long
 * as a passing rate limit can last. */
static bool stays_refused(const struct node *n, const struct relayed *r,
			  const struct tx_way *way)
{
	return clock_mono_ms() >= way->relay_refused_ms + FORWARD_LIMITED_MS &&
	       tx_relay_all_refused(n, &r->id) &&
	       voter_set_count(&way->refused) == voter_set_count(&way->sent);
}

/* Whether no peer has kept the transaction, and no relay is left to try. */
static bool has_no_way_left(const struct node *n, struct relayed *r,
			    const struct tx_way *way)
{
	for (size_t i = 0; i < n->tx_relay.offer_count; i++) {
		const struct relay_offer *o = &n->tx_relay.offers[i];

		if (is_usable(o, r->hops_left,
			      r->client ? &r->client->key : NULL) &&
		    !find_attempt(r, &o->peer))
			return false;
	}
	return way->copies == 0;
}

/* A relay can lie. Its rejection ends the transaction only if this node's state
 * confirms it, or if there is no other way left. */
static void on_refusal(struct node *n, struct relayed *r,
		       const struct public_key *peer,
		       const struct wire_tx_result *m)
{
	const enum err code = error_from_number(m->code);
	struct err_text text = {""};
	struct txpool_outcome outcome = {.id = m->id, .text = text.text};
	char label[NODE_LABEL_BYTES];
	struct tx_way *way;
	const struct tx *tx = txpool_find(n->txpool, &m->id, &way);

	if (way->relay_refused_ms == 0)
		way->relay_refused_ms = clock_mono_ms();
	if (code == ERR_BUSY && has_no_way_left(n, r, way)) {
		outcome.refused = err_set(&text, code, "every relay is busy");
		outcome.retry_after_ms = FORWARD_RETRY_MS;
	} else if (forward_is_own_trouble(code) && code != ERR_RATE_LIMITED) {
		return;
	} else if (code != ERR_RATE_LIMITED &&
		   check_again(n, tx, &text) == code) {
		outcome.refused = code;
	} else if (stays_refused(n, r, way)) {
		outcome.refused = err_set(
			&text, code, "reported by relay %s, not verified: %.*s",
			label_of_key(label, n, peer), (int)m->text.size,
			m->text.size > 0 ? (const char *)m->text.data : "");
		outcome.retry_after_ms =
			code == ERR_RATE_LIMITED ? FORWARD_RETRY_MS : 0;
	}
	if (outcome.refused != ERR_OK)
		txpool_give_up(n->txpool, &outcome);
}

void tx_relay_on_result(struct node *n, const struct public_key *peer,
			const struct wire_tx_result *m)
{
	struct relayed *r = find(n, &m->id);
	struct attempt *a = r ? find_attempt(r, peer) : NULL;
	struct tx_way *way;

	/* This node has verified the encoding and the signature itself. */
	if (!a || a->refused || m->code == ERR_OK ||
	    m->code == ERR_BAD_SIGNATURE || m->code == ERR_MALFORMED)
		return;
	a->refused = true;
	txpool_find(n->txpool, &m->id, &way);
	forward_note_response(way, m->code);
	/* The transaction itself may have used the nonce or replaced the key.
	 */
	if (m->code == ERR_REPLAY || m->code == ERR_KEY_REPLACED) {
		(void)txpool_drop_if_used(n->txpool, &m->id);
		return;
	}
	on_refusal(n, r, peer, m);
}

/* --- Relaying for a peer --- */

/* A transaction that cannot leave would make this node report a halt. */
static bool can_deliver(const struct node *n, const struct public_key *client,
			uint8_t hops_left)
{
	for (size_t i = 0; i < n->tx_relay.offer_count; i++) {
		if (is_usable(&n->tx_relay.offers[i], hops_left, client))
			return true;
	}
	return reaches_validator(n);
}

static uint64_t peers_rate(const struct node *n)
{
	return (n->config->connection_rate + 1) / RATE_DIVISOR;
}

static bool has_capacity(struct node *n, const struct relay_client *client,
			 size_t cost)
{
	struct tx_relay_state *s = &n->tx_relay;
	const size_t share = n->config->pool_bytes / POOL_DIVISOR;
	const uint64_t rate = peers_rate(n);

	if (client && (client->txs >= RELAY_PEER_TXS ||
		       client->bytes + cost > share / PEER_DIVISOR))
		return false;
	return s->txs < RELAY_TXS && s->bytes + cost <= share &&
	       (rate == 0 ||
		bucket_take(&s->rate, clock_mono_ms(), 1, rate, rate));
}

static enum err reserve(struct node *n, const struct public_key *peer,
			const struct hash *id, struct bytes body)
{
	struct tx_relay_state *s = &n->tx_relay;
	const size_t cost = body.size + TX_OVERHEAD_BYTES;
	struct relay_client *client;
	struct relayed *r = find(n, id);

	if (r)
		forget(s, r); /* It has left the mempool. */
	if (!can_deliver(n, peer, body.data[0]))
		return ERR_NOT_READY;
	HASH_FIND(hh, s->clients, peer, sizeof(*peer), client);
	if (!has_capacity(n, client, cost))
		return ERR_BUSY;
	if (!client) {
		client = mem_alloc(sizeof(*client));
		client->key = *peer;
		HASH_ADD(hh, s->clients, key, sizeof(client->key), client);
	}
	r = add(s, id, body.data[0]);
	r->client = client;
	r->cost = cost;
	client->txs++;
	client->bytes += cost;
	s->txs++;
	s->bytes += cost;
	return ERR_OK;
}

void tx_relay_on_tx(struct node *n, const struct public_key *peer,
		    struct bytes body)
{
	struct txpool_outcome outcome = {.refused = ERR_MALFORMED,
					 .is_invalid = true};
	struct signature signature;
	struct bytes raw, signed_part;
	struct relayed *r;

	if (body.size == 0 || body.data[0] >= RELAY_HOPS_MAX) {
		forward_report(n, peer, &outcome);
		return;
	}
	raw = (struct bytes){&body.data[1], body.size - 1};
	if (node_is_validator(n)) {
		forward_on_tx(n, peer, raw);
		return;
	}
	if (tx_split(&signed_part, &signature, raw, NULL) != ERR_OK) {
		forward_report(n, peer, &outcome);
		return;
	}
	tx_compute_id(&outcome.id, &n->genesis_hash, signed_part);
	if (is_pooled(n, &outcome.id)) {
		/* The first sender may have understated the remaining hops. */
		r = find(n, &outcome.id);
		if (r && r->hops_left < body.data[0])
			r->hops_left = body.data[0];
		return;
	}
	outcome.refused = reserve(n, peer, &outcome.id, body);
	if (outcome.refused != ERR_OK) {
		outcome.is_invalid = false;
		forward_report(n, peer, &outcome);
		return;
	}
	txpool_submit(n->txpool, raw, true, FORWARD_TICKET | RELAY_TICKET,
		      serve_submissions(n, peer));
	if (is_pooled(n, &outcome.id))
		return;
	/* Rejected transactions cost a peer nothing, so they must not use up
	 * the rate that all peers share. */
	bucket_give_back(&n->tx_relay.rate, 1, peers_rate(n));
	/* The outcome of a transaction that cannot be decoded has no id. */
	r = find(n, &outcome.id);
	if (r) {
		forget(&n->tx_relay, r);
		outcome.refused = ERR_MALFORMED;
		forward_report(n, peer, &outcome);
	}
}

void tx_relay_answer(struct node *n, const struct txpool_outcome *outcome)
{
	struct relayed *r = find(n, &outcome->id);
	struct public_key peer;

	if (!r || !r->client)
		return;
	peer = r->client->key;
	forget(&n->tx_relay, r);
	forward_report(n, &peer, outcome);
}

bool tx_relay_is_for_peer(const struct node *n, const struct hash *id)
{
	const struct relayed *r = find(n, id);

	return r && r->client;
}

/* An observer's way of sealing: hand each transaction to a validator, and to
 * another one when that one refuses it or does not make it final in time. A
 * validator's side: admit it, and say so when it is refused.
 *
 * One validator's word is not enough to tell a client that its transaction is
 * refused: it may lie, lag behind, or have no room. Validators of more than f
 * weight must give the same reason, or all of them some reason. Even then the
 * outcome is unknown if an attempt got no response, because a validator accepts
 * silently. */
#include "node/state.h"

#include "node/mempool/forward.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "net/codec.h"
#include "node/sync/serve.h"

#include <string.h>

#define AGAIN_MS 2000

/* --- An observer's side --- */

/* The next one that has not been tried in this round; NULL: none is up. */
static const struct public_key *next_validator(struct node *n,
					       struct tx_way *way)
{
	for (uint32_t i = 0; i < n->voters.count; i++) {
		uint32_t v = (n->forward.turn + i) % n->voters.count;
		const struct public_key *key = &n->voters.voters[v].key;

		if (voter_set_has(&way->tried, v) ||
		    !net_peer_is_up(n->net, key))
			continue;
		way->at = v;
		return key;
	}
	return NULL;
}

static bool send_tx(struct node *n, const struct tx *tx, struct tx_way *way)
{
	const struct public_key *peer = next_validator(n, way);

	if (!peer)
		return false;
	if (net_send(n->net, peer, wire_kind_class(WIRE_TX_FORWARD),
		     WIRE_TX_FORWARD, tx->raw.data, tx->raw.size) != ERR_OK)
		return false;
	voter_set_add(&way->tried, way->at);
	voter_set_add(&way->sent, way->at);
	/* The previous validator may have accepted it. */
	if (way->is_unanswered) {
		memset(&way->refused, 0, sizeof(way->refused));
		way->limited_ms = 0;
	}
	way->is_unanswered = true;
	way->copies++;
	return true;
}

void forward_ready(struct node *n)
{
	const struct tx *tx;
	struct tx_way *way;

	while ((tx = txpool_peek(n->txpool))) {
		txpool_find(n->txpool, &tx->id, &way);
		/* A peer's transaction must not hold up the queue. */
		if (!send_tx(n, tx, way) && !tx_relay_send(n, tx) &&
		    !tx_relay_is_for_peer(n, &tx->id))
			return; /* Tried again every second. */
		txpool_pop(n->txpool, 0, clock_mono_ms());
	}
}

bool forward_reaches_quorum(const struct node *n)
{
	uint64_t weight = 0;

	for (uint32_t i = 0; i < n->voters.count; i++) {
		if (net_peer_is_up(n->net, &n->voters.voters[i].key))
			weight += n->voters.voters[i].weight;
	}
	return weight >= electorate_quorum(&n->voters);
}

/* Send to a validator that has not been tried in this round. If this node does
 * not reach a quorum, a round ends with a relay. In the next round, the
 * validator that has the transaction now is last. */
static void send_again(void *context, const struct tx *tx)
{
	struct node *n = context;
	struct tx_way *way;

	if (txpool_drop_if_used(n->txpool, &tx->id))
		return;
	txpool_find(n->txpool, &tx->id, &way);
	if (send_tx(n, tx, way))
		return;
	memset(&way->tried, 0, sizeof(way->tried));
	if (!forward_reaches_quorum(n) && tx_relay_send(n, tx))
		return;
	voter_set_add(&way->tried, way->at);
	if (send_tx(n, tx, way))
		return;
	memset(&way->tried, 0, sizeof(way->tried));
	if (!send_tx(n, tx, way))
		log_debug(NODE, "cannot forward a transaction: no validator is "
				"reachable");
}

static bool builds_batches(const struct node *n)
{
	return node_is_validator(n) && !n->forward.lacks_token;
}

static void follow_token(struct node *n, uint64_t now_ms)
{
	const bool lacked_token = n->forward.lacks_token;

	n->forward.lacks_token = signer_state(n->signer, NULL) == TOKEN_FAILS;
	if (!lacked_token || !builds_batches(n))
		return;
	txpool_take_back(n->txpool, now_ms);
}

void forward_stale(struct node *n)
{
	uint64_t now = clock_mono_ms();

	follow_token(n, now);
	if (builds_batches(n)) {
		n->forward.waits_ms = 0;
		return;
	}
	if (txpool_count(n->txpool) == 0)
		n->forward.waits_ms = 0;
	else if (n->forward.waits_ms == 0)
		n->forward.waits_ms = now;
	n->forward.turn++; /* Another one than before. */
	forward_ready(n);
	if (now > AGAIN_MS)
		txpool_stale(n->txpool, now - AGAIN_MS, now, send_again, n);
}

bool forward_is_own_trouble(enum err e)
{
	int number = (int)e;

	return e == ERR_BUSY || e == ERR_RATE_LIMITED ||
	       e == ERR_ALREADY_KNOWN || e == ERR_SHUTTING_DOWN ||
	       e == ERR_NOT_READY || e == ERR_NO_MEMORY ||
	       e == ERR_RPC_INTERNAL || (number >= 700 && number < 800);
}

static void add_refusal(struct tx_way *way, enum err code)
{
	uint32_t i = 0;

	while (i < way->refusal_count && way->refusals[i].voter != way->at)
		i++;
	if (i == way->refusal_count)
		way->refusals = mem_resize(way->refusals,
					   ++way->refusal_count *
						   sizeof(way->refusals[0]));
	way->refusals[i] = (struct tx_refusal){way->at, code};
}

static uint64_t weight_of(const struct node *n, const struct tx_way *way,
			  enum err code)
{
	uint64_t weight = 0;

	for (uint32_t i = 0; i < way->refusal_count; i++) {
		if (way->refusals[i].code == code)
			weight +=
				n->voters.voters[way->refusals[i].voter].weight;
	}
	return weight;
}

/* The reason that most give, when it may be told; ERR_OK: not yet. */
static enum err verdict(const struct node *n, const struct tx_way *way)
{
	enum err best = ERR_OK;
	uint64_t most = 0;

	for (uint32_t i = 0; i < way->refusal_count; i++) {
		uint64_t weight = weight_of(n, way, way->refusals[i].code);

		if (weight > most) {
			most = weight;
			best = way->refusals[i].code;
		}
	}
	return most > electorate_faulty(&n->voters) ||
			       way->refusal_count == n->voters.count
		       ? best
		       : ERR_OK;
}

static void note_refused(struct tx_way *way, enum err code)
{
	voter_set_add(&way->refused, way->at);
	if (code == ERR_RATE_LIMITED && way->limited_ms == 0)
		way->limited_ms = clock_mono_ms();
}

/* A rate limit can last for hours (allowance.h), so the client must learn of
 * it. Every validator that received the transaction must have refused it,
 * because otherwise it may still be finalised. SPEC wire 5.3. */
static bool stays_limited(const struct node *n, const struct tx_way *way)
{
	return way->limited_ms > 0 &&
	       clock_mono_ms() - way->limited_ms >= FORWARD_LIMITED_MS &&
	       voter_set_count(&way->refused) == voter_set_count(&way->sent) &&
	       electorate_weight(&n->voters, &way->refused) >
		       electorate_faulty(&n->voters);
}

/* Whether validators of more than f weight have refused the transaction, and no
 * peer has kept it. */
static bool is_kept_nowhere(const struct node *n, const struct tx_way *way)
{
	return way->copies == 0 &&
	       electorate_weight(&n->voters, &way->refused) >
		       electorate_faulty(&n->voters);
}

/* A copy that was accepted usually reaches a block soon, which gives the client
 * a certain outcome. */
static bool awaits_copy(struct tx_way *way)
{
	if (way->verdict_ms == 0)
		way->verdict_ms = clock_mono_ms();
	return way->copies > 0 &&
	       clock_mono_ms() - way->verdict_ms < FORWARD_LIMITED_MS;
}

void forward_note_response(struct tx_way *way, int32_t code)
{
	if (way->copies > 0 &&
	    !error_leaves_outcome_unknown(error_from_number(code)))
		way->copies--;
}

static void on_refusal(struct node *n, const struct wire_tx_result *m,
		       const struct tx *tx, struct tx_way *way)
{
	struct txpool_outcome outcome = {.id = m->id};
	enum err code = error_from_number(m->code);
	char text[WIRE_TEXT_BYTES_MAX + 1] = "";

	note_refused(way, code);
	if (!forward_is_own_trouble(code))
		add_refusal(way, code);
	outcome.refused = verdict(n, way);
	if (outcome.refused != ERR_OK && awaits_copy(way))
		return;
	if (outcome.refused == ERR_OK && send_tx(n, tx, way))
		return;
	if (outcome.refused == ERR_OK && code == ERR_BUSY &&
	    is_kept_nowhere(n, way)) {
		outcome.refused = ERR_BUSY;
		outcome.retry_after_ms = FORWARD_RETRY_MS;
	}
	if (outcome.refused == ERR_OK && stays_limited(n, way) &&
	    tx_relay_all_refused(n, &m->id)) {
		outcome.refused = ERR_RATE_LIMITED;
		outcome.retry_after_ms = FORWARD_RETRY_MS;
	}
	if (outcome.refused == ERR_OK) {
		/* All have been tried; send_again() starts the next round. */
		log_debug(NODE, "no further validator is available for a "
				"rejected transaction; retrying later");
		return;
	}
	if (outcome.refused == code && m->text.size > 0)
		memcpy(text, m->text.data, m->text.size);
	outcome.text = text;
	txpool_give_up(n->txpool, &outcome);
}

void forward_on_result(struct node *n, const struct public_key *peer,
		       struct bytes body)
{
	struct wire_tx_result m;
	const struct tx *tx;
	struct tx_way *way;

	if (builds_batches(n) ||
	    wire_decode_tx_result(&m, node_arena_in(n, body.size), body,
				  NULL) != ERR_OK)
		return;
	tx = txpool_find(n->txpool, &m.id, &way);
	if (!tx || m.code == ERR_OK)
		return;
	if (!voter_set_has(&way->tried, way->at) ||
	    !public_key_equal(peer, &n->voters.voters[way->at].key)) {
		tx_relay_on_result(n, peer, &m);
		return;
	}
	if (way->is_unanswered)
		forward_note_response(way, m.code);
	way->is_unanswered = false;
	/* The transaction itself may have used the nonce or replaced the key.
	 * This node's own state decides, now or when the block has arrived. */
	if (m.code == ERR_REPLAY || m.code == ERR_KEY_REPLACED)
		(void)txpool_drop_if_used(n->txpool, &m.id);
	else if (m.code != ERR_NOT_LEVEL ||
		 !txpool_drop_if_used(n->txpool, &m.id))
		on_refusal(n, &m, tx, way);
}

/* --- A validator's side --- */

void forward_on_tx(struct node *n, const struct public_key *peer,
		   struct bytes body)
{
	struct forward_slot *slot;
	uint64_t number = n->forward.next++;

	if (!builds_batches(n))
		return; /* The sender tries the next validator. */
	slot = &n->forward.slots[number % FORWARD_SLOTS];
	slot->number = number;
	slot->peer = *peer;
	txpool_submit(n->txpool, body, false, FORWARD_TICKET | number,
		      serve_submissions(n, peer));
}

bool forward_is_ticket(uint64_t ticket)
{
	return ticket & FORWARD_TICKET;
}

void forward_answer(struct node *n, uint64_t ticket,
		    const struct txpool_outcome *outcome)
{
	uint64_t number = ticket & ~FORWARD_TICKET;
	const struct forward_slot *slot =
		&n->forward.slots[number % FORWARD_SLOTS];

	if (ticket & RELAY_TICKET)
		tx_relay_answer(n, outcome);
	else if (slot->number == number)
		forward_report(n, &slot->peer, outcome);
}

void forward_report(struct node *n, const struct public_key *peer,
		    const struct txpool_outcome *outcome)
{
	struct wire_tx_result m = {.id = outcome->id,
				   .code = (int32_t)outcome->refused};
	char text[WIRE_TEXT_BYTES_MAX];
	struct bytes body;

	if (outcome->refused == ERR_OK)
		return;
	/* The error code proves no fault, because the ledger's rules use the
	 * same codes, and the peer has checked them against another state. */
	if (outcome->is_invalid)
		net_peer_penalise(n->net, peer, 20,
				  "forwarded an invalid transaction");
	if (outcome->text)
		m.text = wire_text(text, outcome->text);
	body = wire_encode_tx_result(node_arena(n, 1024), &m);
	if (net_send(n->net, peer, wire_kind_class(WIRE_TX_RESULT),
		     WIRE_TX_RESULT, body.data, body.size) != ERR_OK)
		log_debug(NET, "failed to send the rejection of a forwarded "
			       "transaction");
}

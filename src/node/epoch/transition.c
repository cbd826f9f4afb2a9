/* The transition between consensus epochs. Once the last block of an epoch is
 * applied, the state defines the new validator set, and a new consensus
 * instance starts from that block. */
#include "node/state.h"

#include "node/epoch/transition.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "ledger/epoch_seal.h"
#include "node/driver/clocks.h"
#include "node/driver/drive.h"
#include "node/driver/payload.h"
#include "node/driver/sign_recovery.h"
#include "node/epoch/candidate.h"
#include "node/epoch/later_epoch.h"
#include "node/epoch/upgrade.h"
#include "node/mempool/seal.h"
#include "node/monitor/hooks.h"
#include "node/sync/serve.h"
#include "node/sync/sync.h"

#include <stdlib.h>
#include <string.h>

/* Minimum interval between responses to a peer that is still in an old
 * epoch. */
#define TELL_MS 100u

/* --- The end-of-epoch proof --- */

void transition_write_seal(struct commit_item *item, const struct epoch_seal *s)
{
	struct writer w;

	item->seal_size = epoch_seal_size(s);
	item->seal = mem_alloc(item->seal_size);
	writer_init(&w, item->seal, item->seal_size);
	epoch_seal_write(&w, s);
	assert(!w.bad);
	item->end.size = certificate_size(&s->certificate);
	item->end.data = item->seal + item->seal_size - item->end.size;
}

void transition_seal(const struct node *n, struct commit_item *item,
		     const struct certificate *c)
{
	struct epoch_seal *s = mem_alloc(sizeof(*s));
	struct hash at = c->what.digest;
	uint32_t i = EPOCH_SEAL_HEADERS_MAX;
	const struct block_header *h;

	/* Collect headers from the certified block down to the item. */
	while (i > 1 && !hash_equal(&at, &item->digest) &&
	       (h = consensus_block(n->consensus, &at))) {
		s->headers[--i] = *h;
		at = h->parent;
	}
	if (hash_equal(&at, &item->digest)) {
		s->headers[--i] = item->header;
		s->count = EPOCH_SEAL_HEADERS_MAX - i;
		memmove(s->headers, &s->headers[i],
			s->count * sizeof(s->headers[0]));
		s->certificate = *c;
		transition_write_seal(item, s);
	}
	free(s);
}

static void send_end(struct node *n, const struct public_key *peer,
		     struct bytes end)
{
	if (net_send(n->net, peer, wire_kind_class(WIRE_CERTIFICATE),
		     WIRE_CERTIFICATE, end.data, end.size) != ERR_OK)
		log_debug(CONSENSUS, "failed to send the certificate that ends "
				     "a consensus epoch");
}

void transition_is_due(struct node *n, const struct commit_item *item)
{
	const struct bytes end = item->end;

	epoch_is_over(n, &item->header);
	if (!n->epoch.due)
		return;
	free(n->transition.end);
	n->transition.end = end.data ? mem_copy(end.data, end.size) : NULL;
	n->transition.end_size = end.size;
	if (end.data &&
	    !item->synced) /* If synced, the others moved on long ago. */
		net_broadcast_validators(n->net,
					 wire_kind_class(WIRE_CERTIFICATE),
					 WIRE_CERTIFICATE, end.data, end.size);
}

static void tell_stored(struct node *n, const struct public_key *peer,
			uint32_t epoch)
{
	struct loaded_seal *l;

	if (!serve_may_read(n, peer) ||
	    blockstore_load_seal(n->store, &l, epoch) != ERR_OK)
		return;
	serve_charge(n, peer, epoch_seal_size(&l->seal));
	send_end(n, peer, l->end);
	free(l);
}

static bool has_validated(const struct node *n, const struct public_key *peer,
			  uint32_t epoch)
{
	struct electorate room;
	const struct electorate *e = epoch_voters(n, epoch, &room);

	return e && electorate_find(e, peer) >= 0;
}

void transition_tell(struct node *n, const struct public_key *peer,
		     uint32_t epoch)
{
	int voter = electorate_find(&n->voters, peer);
	uint64_t *told_ms = voter < 0 ? &n->transition.told_ms[VOTERS_MAX]
				      : &n->transition.told_ms[voter];
	uint64_t now = clock_mono_ms();

	if (epoch >= n->voters.epoch || now < *told_ms + TELL_MS ||
	    !has_validated(n, peer, epoch))
		return;
	*told_ms = now;
	if (epoch + 1 == n->voters.epoch && n->transition.end)
		send_end(n, peer,
			 (struct bytes){n->transition.end,
					n->transition.end_size});
	else
		tell_stored(n, peer, epoch);
}

/* --- The transition --- */

/* Reset the remaining data that is keyed by validator index. */
static void forget_indexes(struct node *n)
{
	memset(n->transition.told_ms, 0, sizeof(n->transition.told_ms));
	clocks_on_epoch(n);
	payload_on_epoch(n);
	pacing_reset(&n->pacing);
	late_votes_clear(&n->late_votes);
}

static void tell_net(struct node *n)
{
	struct public_key keys[VOTERS_MAX];

	for (uint32_t i = 0; i < n->voters.count; i++)
		keys[i] = n->voters.voters[i].key;
	net_set_validators(n->net, keys, n->voters.count);
	epoch_look(n);
	serve_turn(n);
}

static void begin(struct node *n, const struct consensus_config *c)
{
	enum err e = drive_begin(n, c);

	if (e != ERR_OK)
		node_fail(n, e, "keys/sign.log contains an invalid record");
	recovery_on_transition(n, c->log_is_old);
	drive_start(n);
	sync_turn(n);
	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct public_key *key = &n->voters.voters[i].key;

		if (i != n->me && net_peer_is_up(n->net, key))
			sign_recovery_on_peer(n, key);
	}
}

void transition_if_due(struct node *n)
{
	struct electorate old;
	struct consensus_config c;
	bool observed = !node_is_validator(n);

	if (!n->epoch.due || n->stopping ||
	    /* The node stops for the upgrade once earlier blocks are
	     * durable. */
	    upgrade_is_beyond(n, ledger_last_block(n->ledger)->height + 1))
		return;
	old = n->voters;
	if (!epoch_enter_next(n))
		return;
	later_epoch_on_transition(n);
	drive_configure(n, &c);
	consensus_config_next(&c, n->consensus);
	c.recalls = c.recalls || observed;
	/* The responses of the recovery came from validators that had lost the
	 * sealing block too, so they do not cover the next epoch. */
	if (c.root.time_ms < n->recovery.returned_until_ms)
		c.recalls = c.log_is_old = true;
	c.is_new_epoch = observed && own_txs_precede(n->own_txs, c.root.height);
	drive_on_epoch(n, &old);
	forget_indexes(n);
	sign_recovery_turn(n, &old);
	monitor_on_turn(n, &old);
	txpool_forget_ways(n->txpool);
	if (observed && node_is_validator(n))
		txpool_take_back(n->txpool, clock_mono_ms());
	/* A former validator's batches count for only one further epoch. */
	if (observed && !node_is_validator(n))
		txpool_forget_batches(n->txpool, 0);
	batchpool_set_origins(n->batches, n->epoch.origins,
			      n->epoch.origin_count);
	tell_net(n);
	sync_on_new_epoch(n);
	log_info(NODE,
		 "consensus epoch %u begins after height %llu with %u "
		 "validators",
		 n->voters.epoch, (unsigned long long)c.root.height,
		 n->voters.count);
	candidate_turned(n, observed);
	begin(n, &c);
	node_update_work(n);
	epoch_deliver_buffered(n);
	seal_consider(n);
}

void transition_fini(struct node *n)
{
	free(n->transition.end);
	n->transition.end = NULL;
}

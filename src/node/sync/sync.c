/* Catching up: fetch finalised blocks from peers, verify, hand to commit.
 *
 * An answer is a hash-linked run of blocks from the one after our last, headers
 * up to one that a finalization names, and that certificate. One signature
 * check of a quorum covers them all. Many batches are checked by workers, while
 * the loop applies the answer before; nothing is imported until all hold.
 *
 * What a peer claims to have is worth a question, no more: a validator stops
 * voting only for a height that is proven, or believed (claims.h). */
#include "node/state.h"

#include "node/sync/sync.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "ledger/epoch_seal.h"
#include "net/codec.h"
#include "net/inflow.h"
#include "node/commit/commit.h"
#include "node/driver/bandwidth.h"
#include "node/driver/drive.h"
#include "node/epoch/later_epoch.h"
#include "node/epoch/transition.h"
#include "node/peers/peer_health.h"
#include "node/sync/batchcheck.h"
#include "node/sync/serve.h"

#include <stdlib.h>
#include <string.h>

#define TICK_S		  0.2
#define ANSWER_TIMEOUT_MS 1500
/* Who did not answer is asked last for so long. */
#define SILENT_MS 10000
/* A peer that has extended its timeout in vain is also asked last for this
 * multiple of the extension. */
#define WASTE_FACTOR 10
/* Heights that net was told, in case a tip was lost. */
#define LOOK_MS		1000
#define LOOK_MAX	192
#define TELL_INTERVAL_S 0.05
#define EAGER_MS	200
/* Validators learn of blocks from consensus. In a set of this size or more,
 * they receive tips less often, which saves a third of their messages. */
#define LARGE_SET	 8u
#define LARGE_SET_TIP_MS 1000u
/* So far behind is behind. */
#define BEHIND_BLOCKS 2
/* Of batches that wait to be applied. */
#define QUEUED_BYTES (8u * LIMIT_MESSAGE_BYTES)
/* No network reaches this view, and consensus can add its window to it. */
#define VIEW_MAX (UINT64_MAX / 2)

/* --- Telling --- */

static struct bytes encode_tip(struct node *n)
{
	/* Only what can be served. */
	const struct wire_tip m = {.height = commit_durable_height(n),
				   .digest = n->commit.durable_digest,
				   .epoch = n->commit.durable_epoch,
				   .view = n->commit.durable_view};

	return wire_encode_tip(node_arena(n, 0), &m);
}

static void send_tip_to_validators(struct node *n)
{
	const uint64_t now = clock_mono_ms();
	struct bytes tip;

	if (!n->sync.owes_tip || now < n->sync.next_tip_ms)
		return;
	n->sync.owes_tip = false;
	if (node_is_validator(n) && n->voters.count >= LARGE_SET)
		n->sync.next_tip_ms = now + LARGE_SET_TIP_MS;
	tip = encode_tip(n);
	net_broadcast_validators(n->net, wire_kind_class(WIRE_TIP), WIRE_TIP,
				 tip.data, tip.size);
}

static void on_tell(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;
	const struct bytes body = encode_tip(n);

	(void)loop;
	(void)events;
	net_broadcast_observers(n->net, wire_kind_class(WIRE_TIP), WIRE_TIP,
				body.data, body.size);
	n->sync.owes_tip = true;
	send_tip_to_validators(n);
}

void sync_tell_peer(struct node *n, const struct public_key *peer)
{
	const struct bytes tip = encode_tip(n);

	if (net_send(n->net, peer, wire_kind_class(WIRE_TIP), WIRE_TIP,
		     tip.data, tip.size) != ERR_OK)
		sync_tell(n);
}

void sync_tell_eagerly(struct node *n, const struct public_key *peer)
{
	struct eager_peer *list = n->sync.eager, *place = list;

	for (struct eager_peer *p = list; p < list + SYNC_EAGER_MAX; p++) {
		if (public_key_equal(&p->key, peer)) {
			place = p;
			break;
		}
		if (p->until_ms < place->until_ms)
			place = p;
	}
	*place = (struct eager_peer){*peer, clock_mono_ms() + EAGER_MS};
}

static void tell_eager_peers(struct node *n)
{
	const uint64_t now = clock_mono_ms();
	struct bytes tip = {NULL, 0};

	for (size_t i = 0; i < SYNC_EAGER_MAX; i++) {
		struct eager_peer *p = &n->sync.eager[i];

		if (p->until_ms <= now)
			continue;
		if (!tip.data)
			tip = encode_tip(n);
		if (net_send(n->net, &p->key, wire_kind_class(WIRE_TIP),
			     WIRE_TIP, tip.data, tip.size) != ERR_OK)
			p->until_ms = 0;
	}
}

void sync_tell(struct node *n)
{
	tell_eager_peers(n);
	if (ev_is_active(&n->sync.tell))
		return;
	ev_timer_set(&n->sync.tell, TELL_INTERVAL_S, 0.);
	ev_timer_start(n->loop, &n->sync.tell);
}

/* --- Asking --- */

/* A quorum, this one included; for an observer anybody. */
static bool has_heard(const struct node *n)
{
	uint64_t heard = claims_weight(&n->sync.claims);

	if (!node_is_validator(n))
		return heard > 0 ||
		       claims_highest(&n->sync.claims, clock_mono_ms()) > 0;
	return heard + n->voters.voters[n->me].weight >=
	       electorate_quorum(&n->voters);
}

uint64_t sync_proven(const struct node *n)
{
	const uint64_t pruned = stranded_proven(n);
	const uint64_t later = later_epoch_height(n);
	const uint64_t remote = pruned > later ? pruned : later;

	return remote > n->sync.proven ? remote : n->sync.proven;
}

/* Up to which height others have blocks, as far as that is believed. An
 * observer that hears of no validators has only claims to go by. */
static void set_target(struct node *n)
{
	const uint64_t proven = sync_proven(n);
	uint64_t target = claims_believed(&n->sync.claims);

	if (target == 0 && !node_is_validator(n))
		target = claims_highest(&n->sync.claims, clock_mono_ms());
	n->sync.target = target > proven ? target : proven;
	if (!n->sync.has_entered)
		n->sync.entry = n->sync.target;
	n->sync.has_entered = n->sync.has_entered || has_heard(n);
}

/* An observer has no vote to lose, and asks whoever claims to have more. */
static bool should_ask(const struct node *n)
{
	return n->sync.syncing || !node_is_validator(n);
}

static bool is_far_behind(const struct node *n)
{
	return n->sync.target >= commit_final_height(n) + BEHIND_BLOCKS;
}

/* The height of another history is of no use to a validator. An observer keeps
 * requesting blocks, because that is how it notices the conflict. */
static bool has_other_history(const struct node *n,
			      const struct public_key *peer)
{
	return node_is_validator(n) && quarantine_conflict(n, peer) > 0 &&
	       electorate_find(&n->voters, peer) >= 0;
}

static void look_at_peers(struct node *n)
{
	struct net_peer_info *peers;
	uint64_t now = clock_mono_ms();
	size_t count;

	if (now < n->sync.looked_ms + LOOK_MS)
		return;
	n->sync.looked_ms = now;
	peers = mem_take(LOOK_MAX * sizeof(*peers));
	count = net_peers(n->net, peers, LOOK_MAX);
	for (size_t i = 0; i < count && i < LOOK_MAX; i++) {
		if (peers[i].state != NET_PEER_UP ||
		    has_other_history(n, &peers[i].key))
			continue;
		claims_note_at_least(&n->sync.claims, &peers[i].key,
				     peers[i].height);
		claims_note_first(&n->sync.claims, &peers[i].key,
				  peers[i].first);
	}
	free(peers);
}

/* The height up to which this node needs nothing. A block may be final here
 * without its body: the sign log kept its header and the store was lost. Once
 * all others have applied it, only their stores have it. */
static uint64_t needs_above(const struct node *n)
{
	return commit_lacks_body(n) ? n->commit.queue->header.height - 1
				    : commit_final_height(n);
}

static bool is_turning(const struct node *n)
{
	return n->commit.final_seals &&
	       n->commit.final_epoch == n->voters.epoch;
}

static void ask(struct node *n)
{
	const uint64_t above = needs_above(n);
	const struct wire_sync_request m = {.from_height = above + 1,
					    .max_blocks = WIRE_SYNC_BLOCKS_MAX};
	const struct public_key *peer =
		claims_pick(&n->sync.claims, above, clock_mono_ms());
	struct bytes body;

	/* Who signs what is behind it is known when it is applied. What leads
	 * up to it may be final without its body, which only stores have. */
	if (!peer || (is_turning(n) && !commit_lacks_body(n)))
		return;
	n->sync.asked = *peer;
	body = wire_encode_sync_request(node_arena(n, 0), &m);
	if (net_send(n->net, peer, wire_kind_class(WIRE_SYNC_REQUEST),
		     WIRE_SYNC_REQUEST, body.data, body.size) != ERR_OK)
		return;
	n->sync.asked_ms = clock_mono_ms();
	transfer_timer_start(&n->sync.timer, net_inflow(n->net, peer),
			     ANSWER_TIMEOUT_MS, (uint64_t)LIMIT_MESSAGE_BYTES);
}

static void tell_behind(struct node *n)
{
	struct lasting *behind = &n->sync.behind;

	if (n->sync.syncing && lasting_is_due(behind, clock_mono_ms()))
		log_info(NODE,
			 "catching up: this node is at height %llu, peers are "
			 "at height %llu",
			 (unsigned long long)commit_final_height(n),
			 (unsigned long long)n->sync.target);
	else if (!n->sync.syncing && lasting_is_over(behind))
		log_info(NODE, "caught up at height %llu",
			 (unsigned long long)commit_final_height(n));
}

static void tell_consensus(struct node *n)
{
	struct consensus_event ev = {.kind = CONSENSUS_SYNCING,
				     .syncing = n->sync.syncing};

	drive_event(n, &ev);
}

static void set_syncing(struct node *n, bool syncing)
{
	if (n->sync.syncing == syncing)
		return;
	n->sync.syncing = syncing;
	tell_behind(n);
	tell_consensus(n);
}

void sync_turn(struct node *n)
{
	if (n->sync.syncing)
		tell_consensus(n);
}

/* Whether to request blocks. The queue is limited to what can be applied soon.
 * A missing body is requested regardless, because the queue cannot shrink
 * without it, and the response adds no block. */
static bool has_room(const struct node *n)
{
	size_t bytes = 0;

	if (drive_is_full(n))
		return false;
	if (commit_lacks_body(n))
		return true;
	if (commit_is_full(n))
		return false;
	for (const struct commit_item *item = n->commit.queue; item;
	     item = item->next) {
		for (size_t i = 0; item->batches && i < item->batch_count; i++)
			bytes += item->batches[i].size;
	}
	return bytes < QUEUED_BYTES;
}

bool sync_is_overdue(struct node *n, struct transfer_timer *timer,
		     const struct public_key *peer)
{
	return transfer_timer_expired(timer, &n->sync.pace,
				      net_inflow(n->net, peer));
}

/* A better peer replaces the request, unless a validator's response is
 * arriving.
 */
static bool is_worth_waiting(struct node *n)
{
	struct sync_state *s = &n->sync;

	if (sync_is_overdue(n, &s->timer, &s->asked))
		return false;
	return (transfer_timer_is_receiving(&s->timer) &&
		electorate_find(&n->voters, &s->asked) >= 0) ||
	       !claims_has_better(&s->claims, &s->asked, needs_above(n),
				  clock_mono_ms());
}

static void demote_asked_peer(struct sync_state *s)
{
	const uint64_t extension_ms = transfer_timer_extension_ms(&s->timer);

	claims_silent(&s->claims, &s->asked,
		      clock_mono_ms() + SILENT_MS +
			      WASTE_FACTOR * extension_ms);
}

static void ask_if_free(struct node *n)
{
	if (n->sync.checking || (n->sync.asked_ms && is_worth_waiting(n)))
		return;
	if (n->sync.asked_ms)
		demote_asked_peer(&n->sync);
	n->sync.asked_ms = 0;
	if (has_room(n))
		ask(n);
}

/* A tip can overtake the votes of its block, and the response to a request
 * would repeat all the batches of that block. */
static bool awaits_votes(struct node *n)
{
	const uint64_t now = clock_mono_ms();
	const uint64_t height = commit_final_height(n);

	if (claims_highest(&n->sync.claims, now) <= height)
		return false;
	if (n->sync.awaited_height != height + 1) {
		n->sync.awaited_height = height + 1;
		n->sync.awaited_until_ms = now + bandwidth_transit_ms(n);
	}
	return now < n->sync.awaited_until_ms;
}

/* A validator that is a block or two behind hears the rest from consensus, and
 * votes meanwhile; one that stands still, or is far behind, does not. */
static void on_tick(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;
	bool still = n->sync.seen_height == commit_final_height(n);
	bool lacks = commit_lacks_body(n);

	(void)loop;
	(void)events;
	if (commit_is_blocked(n))
		node_update_work(n);
	send_tip_to_validators(n);
	look_at_peers(n);
	set_target(n);
	if (!is_far_behind(n))
		set_syncing(n, false);
	else if (still || !node_is_validator(n))
		set_syncing(n, true);
	tell_behind(n);
	verify_log_progress(n);
	stranded_tick(n);
	if (should_ask(n) || (still && !awaits_votes(n)) ||
	    (lacks && n->sync.lacked))
		ask_if_free(n);
	n->sync.seen_height = commit_final_height(n);
	n->sync.lacked = lacks;
	commit_run(n); /* Asks again for what did not come. */
}

void sync_init(struct node *n)
{
	claims_init(&n->sync.claims, &n->voters);
	stranded_init(n, &n->sync.claims);
	ev_timer_init(&n->sync.tell, on_tell, 0, 0);
	n->sync.tell.data = n;
	ev_timer_init(&n->sync.tick, on_tick, TICK_S, TICK_S);
	n->sync.tick.data = n;
	ev_timer_start(n->loop, &n->sync.tick);
}

void sync_fini(struct node *n)
{
	claims_fini(&n->sync.claims);
	free(n->sync.ahead_data);
	ev_timer_stop(n->loop, &n->sync.tell);
	ev_timer_stop(n->loop, &n->sync.tick);
}

void sync_on_tip(struct node *n, const struct public_key *peer, uint64_t height)
{
	if (has_other_history(n, peer)) {
		claims_note(&n->sync.claims, peer, 0);
		set_target(n);
		return;
	}
	claims_note(&n->sync.claims, peer, height);
	claims_note_first(&n->sync.claims, peer, net_peer_first(n->net, peer));
	if (height > n->sync.target)
		set_target(n);
	if (!node_is_validator(n) && height > commit_final_height(n))
		ask_if_free(n);
}

/* Its greeting told its height. */
void sync_on_peer_up(struct node *n)
{
	n->sync.looked_ms = 0;
	look_at_peers(n);
	set_target(n);
	if (should_ask(n))
		ask_if_free(n);
}

bool sync_is_level(const struct node *n)
{
	uint64_t height = commit_durable_height(n);

	/* A block or two are on their way while there are votes, but what was
	 * there before this node must be here. */
	return !n->sync.syncing && !later_epoch_is_proven(n) &&
	       height + BEHIND_BLOCKS >= n->sync.target &&
	       (height >= n->sync.entry || height >= n->sync.target);
}

bool sync_is_current(const struct node *n)
{
	return sync_is_level(n) && has_heard(n) && !recovery_holds(n);
}

bool sync_is_whole(const struct node *n)
{
	return sync_is_level(n) && (n->sync.has_entered || has_heard(n));
}

void sync_on_peer_down(struct node *n, const struct public_key *peer)
{
	claims_drop(&n->sync.claims, peer);
	serve_forget(n, peer);
	if (public_key_equal(peer, &n->sync.asked))
		n->sync.asked_ms = 0;
	set_target(n);
}

void sync_behind(struct node *n, uint64_t height)
{
	if (height <= n->sync.proven)
		return;
	n->sync.proven = height;
	set_target(n);
}

void sync_on_new_epoch(struct node *n)
{
	n->sync.proven = 0;
	set_target(n);
}

void sync_continue(struct node *n)
{
	if (!is_far_behind(n))
		set_syncing(n, false);
	if (should_ask(n))
		ask_if_free(n);
}

/* --- Taking an answer --- */

static enum err check_links(struct node *n, const struct wire_sync_blocks *m,
			    struct block_header *headers, struct hash *digests,
			    struct err_text *text)
{
	struct hash parent = n->commit.final_digest;
	uint64_t height = commit_final_height(n);
	/* The last block of an epoch is view 0 of the next. */
	uint64_t view = n->commit.final_epoch == n->voters.epoch
				? n->commit.final_view
				: 0;
	size_t total = m->count + m->header_count;

	for (size_t i = 0; i < total; i++) {
		struct bytes raw = i < m->count ? m->blocks[i].header
						: m->headers[i - m->count];
		struct reader r;

		reader_init(&r, raw.data, raw.size);
		block_header_read(&r, &headers[i]);
		if (!reader_done(&r) || headers[i].height != ++height ||
		    headers[i].epoch != n->voters.epoch ||
		    !hash_equal(&headers[i].parent, &parent))
			return err_set(text, ERR_BAD_BLOCK,
				       "block %zu of the response does not "
				       "extend the chain",
				       i);
		/* Only a faulty quorum finalizes such a block. */
		if (headers[i].view <= view || headers[i].view > VIEW_MAX)
			return err_set(text, ERR_BAD_BLOCK,
				       "block %llu has the invalid view %llu "
				       "after view %llu",
				       (unsigned long long)height,
				       (unsigned long long)headers[i].view,
				       (unsigned long long)view);
		view = headers[i].view;
		block_digest(&digests[i], &n->genesis_hash, &headers[i]);
		parent = digests[i];
	}
	return ERR_OK;
}

static enum err check_finalization(struct node *n, struct certificate *c,
				   struct bytes raw, const struct hash *last,
				   uint64_t view)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	certificate_read(&r, c);
	if (!reader_done(&r) || c->what.kind != VOTE_FINALIZE ||
	    c->what.view != view || !hash_equal(&c->what.digest, last))
		return ERR_BAD_CERTIFICATE;
	return certificate_verify(c, &n->voters, &n->genesis_hash, drive_verify,
				  n);
}

static enum err read_refs(struct commit_item *item, struct bytes payload,
			  struct batch_ref *refs, struct err_text *text)
{
	struct hash root = {{0}};
	size_t count = 0;

	if (payload.size > 0) {
		struct reader r;
		enum err e;

		reader_init(&r, payload.data, payload.size);
		e = payload_read(&r, refs, &count, text);
		if (e != ERR_OK)
			return e;
		if (!reader_done(&r) || count == 0)
			return ERR_MALFORMED;
		payload_root(&root, refs, count);
		item->refs = mem_copy(refs, count * sizeof(*refs));
	}
	item->batch_count = (uint32_t)count;
	return hash_equal(&root, &item->header.payload) ? ERR_OK
							: ERR_BAD_BLOCK;
}

/* They are not checked yet: `check` is told of them. */
static enum err take_batches(struct node *n, struct commit_item *item,
			     struct batchcheck *check,
			     const struct wire_sync_block *m,
			     struct err_text *text)
{
	if (m->batch_count == 0 && item->batch_count > 0)
		return ERR_OK; /* Too large to travel along. */
	if (m->batch_count != item->batch_count)
		return err_set(text, ERR_BAD_BLOCK,
			       "a block in the response has the wrong number "
			       "of batches");
	item->batches =
		mem_alloc((m->batch_count + 1) * sizeof(*item->batches));
	for (size_t i = 0; i < m->batch_count; i++) {
		const struct batch_ref *ref = &item->refs[i];
		const struct public_key *origin = epoch_origin(n, ref->origin);

		if (!origin)
			return err_set(text, ERR_BAD_BLOCK,
				       "a batch is not signed by its origin");
		item->batches[i].size = m->batches[i].size;
		item->batches[i].data =
			mem_copy(m->batches[i].data, m->batches[i].size);
		batchcheck_add(check, item->batches[i], ref, origin);
	}
	return ERR_OK;
}

/* An answer; it outlasts its message while workers check its batches. */
struct import {
	struct node *n;
	struct public_key peer;
	size_t count, header_count;
	struct block_header
		headers[WIRE_SYNC_BLOCKS_MAX + WIRE_SYNC_HEADERS_MAX];
	struct hash digests[WIRE_SYNC_BLOCKS_MAX + WIRE_SYNC_HEADERS_MAX];
	struct commit_item items[WIRE_SYNC_BLOCKS_MAX];
	struct certificate certificate;
	struct bytes raw_certificate;		    /* owned */
	struct batchcheck *batches;		    /* owned */
	struct batch_ref refs[LIMIT_BLOCK_BATCHES]; /* of one block */
};

static struct import *import_new(struct node *n, const struct public_key *peer,
				 const struct wire_sync_blocks *m)
{
	struct import *im = mem_alloc(sizeof(*im));

	im->n = n;
	im->peer = *peer;
	im->count = m->count;
	im->header_count = m->header_count;
	im->raw_certificate.data =
		mem_copy(m->certificate.data, m->certificate.size);
	im->raw_certificate.size = m->certificate.size;
	im->batches = batchcheck_new(&n->genesis_hash);
	return im;
}

static void import_free(struct import *im)
{
	for (size_t i = 0; i < im->count; i++)
		commit_item_fini(&im->items[i]);
	batchcheck_free(&im->batches);
	free((void *)im->raw_certificate.data);
	free(im);
}

/* All but the batches themselves. */
static enum err check_answer(struct node *n, struct import *im,
			     const struct wire_sync_blocks *m,
			     struct err_text *text)
{
	enum err e = check_links(n, m, im->headers, im->digests, text);

	if (e == ERR_OK && later_epoch_excludes(n, &im->headers[m->count - 1]))
		return err_set(text, ERR_BAD_BLOCK,
			       "the blocks conflict with the proven end of "
			       "their consensus epoch");
	/* More cannot be kept, nor stand there while a third is honest. */
	if (e == ERR_OK && block_seals(&im->headers[m->count - 1]) &&
	    m->header_count >= EPOCH_SEAL_HEADERS_MAX)
		return err_set(text, ERR_BAD_BLOCK,
			       "the response has too many headers (%zu) after "
			       "the end of a consensus epoch",
			       m->header_count);
	if (e == ERR_OK)
		e = check_finalization(
			n, &im->certificate, im->raw_certificate,
			&im->digests[m->count + m->header_count - 1],
			im->headers[m->count + m->header_count - 1].view);
	for (size_t i = 0; e == ERR_OK && i < m->count; i++) {
		struct commit_item *item = &im->items[i];

		/* What is behind the end of an epoch is another one's. */
		if (i + 1 < m->count && block_seals(&im->headers[i]))
			return err_set(text, ERR_BAD_BLOCK,
				       "the response continues after its block "
				       "%zu, which ends a consensus epoch",
				       i);
		item->header = im->headers[i];
		item->digest = im->digests[i];
		item->synced = true;
		e = read_refs(item, m->blocks[i].payload, im->refs, text);
		if (e == ERR_OK)
			e = take_batches(n, item, im->batches, &m->blocks[i],
					 text);
	}
	return e;
}

/* This node must be able to serve and to prove what it imports, so no block may
 * be without a finalization not far behind it. One that headers led to is kept
 * until its block is imported. */
static void keep_certificate(struct node *n, struct import *im)
{
	struct commit_item *last = &im->items[im->count - 1];
	struct sync_state *s = &n->sync;

	for (size_t i = 0; s->ahead_data && i < im->count; i++) {
		if (!hash_equal(&s->ahead, &im->digests[i]))
			continue;
		im->items[i].certificate = s->ahead_data;
		im->items[i].certificate_size = s->ahead_size;
		s->ahead_data = NULL;
	}
	if (im->header_count == 0) {
		free(last->certificate);
		last->certificate = mem_copy(im->raw_certificate.data,
					     im->raw_certificate.size);
		last->certificate_size = im->raw_certificate.size;
		return;
	}
	free(s->ahead_data);
	s->ahead = im->digests[im->count + im->header_count - 1];
	s->ahead_data =
		mem_copy(im->raw_certificate.data, im->raw_certificate.size);
	s->ahead_size = im->raw_certificate.size;
}

/* The last block ends its epoch: headers and certificate say that it is final.
 */
static void keep_seal(struct import *im)
{
	struct epoch_seal *s = mem_alloc(sizeof(*s));

	s->count = (uint32_t)im->header_count + 1;
	memcpy(s->headers, &im->headers[im->count - 1],
	       s->count * sizeof(s->headers[0]));
	s->certificate = im->certificate;
	transition_write_seal(&im->items[im->count - 1], s);
	free(s);
}

static void import_all(struct node *n, struct import *im)
{
	const struct commit_item *last = &im->items[im->count - 1];
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};

	keep_certificate(n, im);
	ev.imported.root.seals = block_seals(&last->header);
	if (ev.imported.root.seals)
		keep_seal(im);
	if (im->header_count == 0 || ev.imported.root.seals)
		ev.imported.certificate = &im->certificate;
	ev.imported.root.view = last->header.view;
	ev.imported.root.height = last->header.height;
	ev.imported.root.time_ms = last->header.time_ms;
	ev.imported.root.digest = last->digest;
	drive_note_signers(n, &im->certificate,
			   last->header.height + im->header_count);
	for (size_t i = 0; i < im->count; i++)
		commit_push(n, &im->items[i]);
	im->count = 0; /* They are the queue's. */
	drive_event(n, &ev);
	commit_run(n);
}

static enum err fill_one(struct node *n, const struct commit_item *item,
			 const struct wire_sync_block *m,
			 struct batch_ref *refs, struct err_text *text)
{
	struct commit_item got = {.header = item->header};
	struct batchcheck *check = batchcheck_new(&n->genesis_hash);
	enum err e = read_refs(&got, m->payload, refs, text);

	if (e == ERR_OK)
		e = take_batches(n, &got, check, m, text);
	if (e == ERR_OK)
		e = batchcheck_now(check, text);
	batchcheck_free(&check);
	if (e != ERR_OK) {
		commit_item_fini(&got);
		return e;
	}
	commit_fill(n, item, &got);
	return ERR_OK;
}

/* Bodies for blocks that are final here and lack them. Their digests are
 * agreed already; nothing else is taken from the answer. */
static enum err fill_queue(struct node *n, const struct wire_sync_blocks *m,
			   struct err_text *text)
{
	struct batch_ref *refs = mem_alloc(LIMIT_BLOCK_BATCHES * sizeof(*refs));
	const struct commit_item *item = n->commit.queue;
	enum err e = ERR_OK;

	for (size_t i = 0; e == ERR_OK && item && i < m->count; i++) {
		struct bytes raw = m->blocks[i].header;
		struct block_header header;
		struct hash digest;
		struct reader r;

		reader_init(&r, raw.data, raw.size);
		block_header_read(&r, &header);
		while (item && item->header.height < header.height)
			item = item->next;
		block_digest(&digest, &n->genesis_hash, &header);
		if (reader_done(&r) && item && !item->synced &&
		    hash_equal(&digest, &item->digest) &&
		    !blockpool_find(n->blocks, &digest))
			e = fill_one(n, item, &m->blocks[i], refs, text);
	}
	free(refs);
	return e;
}

static void refuse_answer(struct node *n, const struct public_key *peer,
			  enum err e, const struct err_text *text)
{
	if (lasting_is_due(&n->sync.bad_answers, clock_mono_ms()))
		log_warn(NODE, "rejected a block sync response: %s: %s",
			 error_name(e), text->text);
	/* This node's own blocks may be the wrong ones, so ask another peer. */
	if ((later_epoch_is_proven(n) || history_conflict(n) > 0) &&
	    electorate_find(later_epoch_validators(n), peer) >= 0)
		claims_silent(&n->sync.claims, peer,
			      clock_mono_ms() + SILENT_MS);
	else
		net_peer_penalise(n->net, peer, 50, PENALTY_INVALID_BLOCKS);
}

static void fill(struct node *n, const struct public_key *peer,
		 const struct wire_sync_blocks *m)
{
	struct err_text text = {""};
	enum err e = fill_queue(n, m, &text);

	if (e == ERR_OK) {
		commit_run(n);
		return;
	}
	refuse_answer(n, peer, e, &text);
}

/* Consensus, or another answer, may have been faster than the workers. */
static bool still_follows(const struct node *n, const struct import *im)
{
	return hash_equal(&im->headers[0].parent, commit_final_digest(n)) &&
	       im->headers[0].epoch == n->voters.epoch && !is_turning(n);
}

static bool may_import(struct node *n, const struct import *im)
{
	return rollback_permits_import(n, &im->peer, &im->digests[0],
				       &im->headers[im->count - 1]);
}

static void on_checked(void *context, enum err e, const struct err_text *text)
{
	struct import *im = context;
	struct node *n = im->n;

	if (n->sync.checking == im)
		n->sync.checking = NULL;
	if (!n->stopping && e != ERR_OK) {
		refuse_answer(n, &im->peer, e, text);
	} else if (!n->stopping && still_follows(n, im) && may_import(n, im)) {
		claims_answered(&n->sync.claims, &im->peer);
		import_all(n, im);
	}
	import_free(im);
	if (!n->stopping)
		sync_continue(n);
}

/* No question is asked while workers have an answer, so only one that was asked
 * for goes there. */
static void take_answer(struct node *n, const struct public_key *peer,
			const struct wire_sync_blocks *m, bool asked_for)
{
	struct import *im = import_new(n, peer, m);
	struct err_text text = {""};
	enum err e = check_answer(n, im, m, &text);

	/* The request stays open, so that its timeout paces the next one. */
	if (e == ERR_OK && !may_import(n, im)) {
		if (asked_for)
			n->sync.asked_ms = clock_mono_ms();
		import_free(im);
		return;
	}
	if (e == ERR_OK && asked_for &&
	    batchcheck_start(im->batches, n->workers, on_checked, im)) {
		n->sync.checking = im;
		return;
	}
	if (e == ERR_OK)
		e = batchcheck_now(im->batches, &text);
	on_checked(im, e, &text);
}

void sync_on_blocks(struct node *n, const struct public_key *peer,
		    struct bytes body)
{
	struct wire_sync_blocks m;
	struct err_text text = {""};
	bool asked_for =
		n->sync.asked_ms && public_key_equal(peer, &n->sync.asked);
	struct reader r;
	struct block_header first;
	enum err e = wire_decode_sync_blocks(
		&m, node_arena_in(n, 2 * body.size), body, &text);

	if (e != ERR_OK || m.count == 0) {
		net_peer_penalise(n->net, peer, 20,
				  "sent a malformed sync response");
		return;
	}
	if (asked_for) {
		transfer_pace_note(&n->sync.pace, body.size,
				   clock_mono_ms() - n->sync.asked_ms);
		n->sync.asked_ms = 0;
	}
	reader_init(&r, m.blocks[0].header.data, m.blocks[0].header.size);
	block_header_read(&r, &first);
	/* Consensus was faster, or wants what is behind it. */
	if (first.height <= commit_final_height(n) && commit_lacks_body(n))
		fill(n, peer, &m);
	if (first.height == commit_final_height(n) + 1 && !is_turning(n))
		take_answer(n, peer, &m, asked_for);
}

const struct public_key *sync_pick_peer(struct node *n, uint64_t height)
{
	return claims_pick(&n->sync.claims, height, clock_mono_ms());
}

uint64_t sync_claimed_height(const struct node *n,
			     const struct public_key *peer)
{
	return claims_of(&n->sync.claims, peer);
}

/* What others are served with: runs of final blocks for those that catch up,
 * and single batches.
 *
 * A request is small and its answer large, so each peer has a share of bytes,
 * looked at before anything is read; a validator's is wider, and all who are
 * none have one together, too. A request for blocks waits for its share, the
 * newest in place of an older one, and for the answer before it to be sent. */
#include "node/state.h"

#include "node/sync/serve.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "crypto/keyed_uthash.h"
#include "net/codec.h"
#include "net/outflow.h"
#include "node/commit/commit.h"

#include <stdlib.h>
#include <string.h>

/* An answer gets no further block from here on, and is never above the second
 * with its blocks; headers and the certificate have the rest of a message. */
#define ENOUGH_BYTES (320u * 1024u)
#define ANSWER_BYTES (896u * 1024u)
/* A connected validator has usually received the batches of this many last
 * blocks. */
#define RECENT_BLOCKS 16u
/* Around a block, a header or a batch on the wire, at most. */
#define FRAME_BYTES 16u
/* What reading one block or batch costs beside its bytes. */
#define READ_BYTES     4096u
#define SHARE_BYTES    (INT64_C(16) * 1024 * 1024) /* a second, and at once */
#define VALIDATOR_WIDE 8
#define STRANGERS_WIDE 4
#define LATER_S	       0.02

/* The minimum charge, in reads, for a response with a packed block: reading it
 * may hash all headers of its pack. */
#define PACK_READS 128u

_Static_assert(ANSWER_BYTES +
			       WIRE_SYNC_HEADERS_MAX *
				       (BLOCK_HEADER_BYTES + FRAME_BYTES) +
			       WIRE_CERTIFICATE_BYTES_MAX + 2 * FRAME_BYTES <=
		       LIMIT_MESSAGE_BYTES,
	       "an answer fits a message");

struct served {
	struct public_key key;
	struct share share;
	bool validator;
	uint64_t up_height; /* of this node, when the peer connected */
	struct bucket submissions;
	struct wire_sync_request waiting; /* from_height 0: none */
	UT_hash_handle hh;
};

static void fill(struct share *s, int64_t wide, uint64_t now_ms)
{
	int64_t most = wide * SHARE_BYTES;
	uint64_t passed = now_ms - s->filled_ms;

	if (s->filled_ms == 0 || passed > 60000)
		s->left = most;
	else
		s->left += (int64_t)passed * most / 1000;
	if (s->left > most)
		s->left = most;
	s->filled_ms = now_ms;
}

static struct served *get(struct node *n, const struct public_key *peer)
{
	struct served *s;

	HASH_FIND(hh, n->serve.by_key, peer, sizeof(*peer), s);
	if (s)
		return s;
	s = mem_alloc(sizeof(*s));
	s->key = *peer;
	s->validator = electorate_find(&n->voters, peer) >= 0;
	HASH_ADD(hh, n->serve.by_key, key, sizeof(s->key), s);
	return s;
}

void serve_on_peer_up(struct node *n, const struct public_key *peer)
{
	get(n, peer)->up_height = commit_final_height(n);
}

void serve_turn(struct node *n)
{
	struct served *s, *next;

	HASH_ITER (hh, n->serve.by_key, s, next)
		s->validator = electorate_find(&n->voters, &s->key) >= 0;
}

struct bucket *serve_submissions(struct node *n, const struct public_key *peer)
{
	return &get(n, peer)->submissions;
}

static bool has_share(struct node *n, struct served *s)
{
	uint64_t now = clock_mono_ms();

	fill(&s->share, s->validator ? VALIDATOR_WIDE : 1, now);
	fill(&n->serve.strangers, STRANGERS_WIDE, now);
	return s->share.left > 0 &&
	       (s->validator || n->serve.strangers.left > 0);
}

static void charge(struct node *n, struct served *s, size_t bytes)
{
	s->share.left -= (int64_t)bytes;
	if (!s->validator)
		n->serve.strangers.left -= (int64_t)bytes;
}

bool serve_may_read(struct node *n, const struct public_key *peer)
{
	struct served *s = get(n, peer);

	if (!has_share(n, s))
		return false;
	charge(n, s, READ_BYTES);
	return true;
}

void serve_charge(struct node *n, const struct public_key *peer, size_t bytes)
{
	charge(n, get(n, peer), bytes);
}

struct answer {
	struct node *n;
	struct arena arena;
	struct wire_sync_blocks m;
	struct wire_sync_block blocks[WIRE_SYNC_BLOCKS_MAX];
	struct bytes headers[WIRE_SYNC_HEADERS_MAX];
	size_t bytes;
	size_t reads;
	/* If not 0, recent blocks go without batches beyond this size, because
	 * a second copy would delay the votes on a slow link. */
	uint64_t recent_bytes;
	bool has_packed;
	uint32_t epoch; /* of the last block added */
	bool ends;	/* its epoch */
};

static struct bytes keep(struct arena *a, const void *data, size_t size)
{
	uint8_t *copy = arena_alloc(a, size);

	if (!copy)
		return (struct bytes){NULL, 0};
	memcpy(copy, data, size);
	return (struct bytes){copy, size};
}

static struct bytes keep_header(struct arena *a, const struct block_header *h)
{
	uint8_t raw[BLOCK_HEADER_BYTES];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	block_header_write(&w, h);
	return keep(a, raw, w.size);
}

static struct bytes keep_payload(struct arena *a, const struct stored_block *b)
{
	uint8_t raw[PAYLOAD_BYTES_MAX];
	struct writer w;

	if (b->ref_count == 0)
		return (struct bytes){NULL, 0};
	writer_init(&w, raw, sizeof(raw));
	payload_write(&w, b->refs, b->ref_count);
	return keep(a, raw, w.size);
}

/* Batches travel with their block while they fit; else they are asked for
 * one by one. */
static void add_batches(struct answer *a, const struct stored_block *b,
			struct wire_sync_block *out)
{
	struct bytes *list =
		arena_alloc(&a->arena, (b->ref_count + 1) * sizeof(*list));
	size_t bytes = 0;

	for (size_t i = 0; list && i < b->ref_count; i++) {
		struct store_key key = key_batch(&b->refs[i]);
		uint8_t *value;
		size_t size;

		if (blockstore_get(a->n->store, &key, &value, &size) != ERR_OK)
			return;
		list[i] = keep(&a->arena, value, size);
		free(value);
		bytes += size + FRAME_BYTES;
		if (!list[i].data || a->bytes + bytes > ANSWER_BYTES ||
		    (a->recent_bytes > 0 && a->bytes + bytes > a->recent_bytes))
			return;
	}
	if (!list)
		return;
	a->bytes += bytes;
	out->batches = list;
	out->batch_count = b->ref_count;
}

/* False: the answer ends before it. Batches that come one by one are verified
 * transaction by transaction, so a block that has no room for them here waits
 * to be the first of the next answer. */
static bool add_block(struct answer *a, uint64_t height)
{
	struct wire_sync_block *out = &a->blocks[a->m.count];
	struct loaded_block b;
	bool added;

	if (blockstore_load(a->n->store, &b, height) != ERR_OK)
		return false;
	a->reads += 1 + b.block.ref_count;
	a->has_packed |= b.is_packed;
	memset(out, 0, sizeof(*out));
	out->header = keep_header(&a->arena, &b.block.header);
	out->payload = keep_payload(&a->arena, &b.block);
	a->bytes += out->header.size + out->payload.size + FRAME_BYTES;
	add_batches(a, &b.block, out);
	added = a->m.count == 0 || a->recent_bytes > 0 ||
		out->batch_count == b.block.ref_count;
	if (added) {
		a->epoch = b.block.header.epoch;
		a->ends = block_seals(&b.block.header);
		a->m.count++;
	}
	loaded_block_fini(&b);
	return added;
}

struct found_certificate {
	uint64_t height;
	uint64_t limit;
	uint8_t *data;
	size_t size;
};

static bool take_first(void *context, struct bytes key, struct bytes value)
{
	struct found_certificate *f = context;

	f->height = key_height(key);
	f->data = mem_copy(value.data, value.size);
	f->size = value.size;
	return false;
}

/* The last one up to the limit; what comes before it was taken for nothing. */
static bool take_last(void *context, struct bytes key, struct bytes value)
{
	struct found_certificate *f = context;

	if (key_height(key) > f->limit)
		return false;
	free(f->data);
	take_first(f, key, value);
	return true;
}

static enum err scan_finalizations(struct node *n, uint64_t from, size_t most,
				   store_visit visit,
				   struct found_certificate *f)
{
	const struct store_key key = key_finalization(from);

	return store_scan(n->store, (struct bytes){(const uint8_t *)"f", 1},
			  (struct bytes){key.data, key.size}, most, visit, f,
			  NULL);
}

/* Headers behind the last block, up to the one that is certified. */
static bool add_headers(struct answer *a, uint64_t last, uint64_t certified)
{
	for (uint64_t h = last + 1; h <= certified; h++) {
		struct loaded_block b;

		if (blockstore_load(a->n->store, &b, h) != ERR_OK)
			return false;
		a->reads++;
		a->has_packed |= b.is_packed;
		a->headers[a->m.header_count++] =
			keep_header(&a->arena, &b.block.header);
		loaded_block_fini(&b);
	}
	return true;
}

/* No finalization of the epoch names a block behind `last`: what ended it does.
 * Headers lead to its last block, and from there to the one that is certified.
 */
static bool close_with_seal(struct answer *a, uint64_t last)
{
	const struct epoch_seal *s;
	struct loaded_seal *l;
	bool good;

	if (blockstore_load_seal(a->n->store, &l, a->epoch) != ERR_OK)
		return false;
	s = &l->seal;
	good = s->headers[s->count - 1].height - last <=
		       WIRE_SYNC_HEADERS_MAX &&
	       add_headers(a, last, s->headers[0].height - 1);
	for (uint32_t i = s->headers[0].height == last; good && i < s->count;
	     i++)
		a->headers[a->m.header_count++] =
			keep_header(&a->arena, &s->headers[i]);
	if (good)
		a->m.certificate = keep(&a->arena, l->end.data, l->end.size);
	free(l);
	return good;
}

/* The first queued block with a finalization, if the queue directly follows the
 * stored blocks. A finalization may contain this node's own vote, which must be
 * durable before it is sent. */
static const struct commit_item *find_queued_proof(const struct node *n)
{
	const struct commit_item *item = n->commit.queue;

	if (!item || item->header.height != commit_durable_height(n) + 1)
		return NULL;
	while (item && !item->certificate)
		item = item->next;
	if (item && item->release_after > n->drive.durable_position)
		return NULL;
	return item;
}

/* Prove the stored blocks with the finalization of a block that is not applied.
 * Its body may be lost everywhere, for example after all nodes have restored a
 * backup. Validators would then stay at different heights without this. */
static bool close_with_queue(struct answer *a, uint64_t last)
{
	const struct commit_item *proof = find_queued_proof(a->n);

	if (!proof || proof->header.epoch != a->epoch ||
	    proof->header.height - last > WIRE_SYNC_HEADERS_MAX ||
	    !add_headers(a, last, commit_durable_height(a->n)))
		return false;
	for (const struct commit_item *item = a->n->commit.queue;
	     item != proof->next; item = item->next)
		a->headers[a->m.header_count++] =
			keep_header(&a->arena, &item->header);
	a->m.certificate =
		keep(&a->arena, proof->certificate, proof->certificate_size);
	return true;
}

static bool is_of_epoch(const struct found_certificate *f, uint32_t epoch)
{
	struct certificate c;
	struct reader r;

	reader_init(&r, f->data, f->size);
	certificate_read(&r, &c);
	return reader_done(&r) && c.what.epoch == epoch;
}

/* The answer ends at the last of its blocks that a certificate names, so that
 * whoever takes it keeps one at least every WIRE_SYNC_BLOCKS_MAX blocks. When
 * there is none among them, headers lead to the next that there is. */
static bool close_answer(struct answer *a, uint64_t first, uint64_t last)
{
	struct found_certificate f = {.limit = last};

	if (scan_finalizations(a->n, first, 0, take_last, &f) != ERR_OK)
		return false;
	if (f.data)
		last = f.height;
	else if (scan_finalizations(a->n, last, 1, take_first, &f) != ERR_OK)
		return false;
	if (!f.data && close_with_queue(a, last))
		return true;
	if (!f.data || !is_of_epoch(&f, a->epoch)) {
		free(f.data);
		return close_with_seal(a, last);
	}
	if (f.height > last && f.height - last > WIRE_SYNC_HEADERS_MAX) {
		free(f.data);
		return false;
	}
	a->m.count = last - first + 1;
	a->m.certificate = keep(&a->arena, f.data, f.size);
	free(f.data);
	return add_headers(a, last, f.height);
}

static void send_answer(struct node *n, struct served *s, struct answer *a)
{
	struct bytes out = wire_encode_sync_blocks(&a->arena, &a->m);

	if (!out.data)
		return;
	charge(n, s, out.size);
	if (net_send(n->net, &s->key, wire_kind_class(WIRE_SYNC_BLOCKS),
		     WIRE_SYNC_BLOCKS, out.data, out.size) != ERR_OK)
		log_debug(NET, "failed to send a block sync response");
}

static void answer(struct node *n, struct served *s)
{
	const struct wire_sync_request m = s->waiting;
	uint64_t last = commit_durable_height(n), height = m.from_height;
	struct answer *a;

	s->waiting.from_height = 0;
	if (height > last || height <= commit_base(n))
		return;
	a = mem_alloc(sizeof(*a));
	a->n = n;
	arena_init(&a->arena, 4 * LIMIT_MESSAGE_BYTES);
	a->m.blocks = a->blocks;
	a->m.headers = a->headers;
	a->m.height = last;
	if (s->validator && height > s->up_height &&
	    last - height < RECENT_BLOCKS)
		a->recent_bytes = net_outflow(n->net, &s->key).window_bytes / 4;
	while (height <= last && !a->ends && a->m.count < m.max_blocks &&
	       a->m.count < WIRE_SYNC_BLOCKS_MAX && a->bytes < ENOUGH_BYTES &&
	       add_block(a, height))
		height++;
	if (a->m.count > 0 && close_answer(a, m.from_height, height - 1))
		send_answer(n, s, a);
	if (a->has_packed && a->reads < PACK_READS)
		a->reads = PACK_READS;
	charge(n, s, a->reads * READ_BYTES);
	arena_fini(&a->arena);
	free(a);
}

/* True when it must be looked at again. */
static bool try(struct node *n, struct served *s)
{
	if (s->waiting.from_height == 0)
		return false;
	if (!has_share(n, s) || net_queued_bytes(n->net, &s->key, NET_SYNC) > 0)
		return true;
	answer(n, s);
	return false;
}

static void on_later(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;
	struct served *s, *next;
	bool again = false;

	(void)events;
	HASH_ITER (hh, n->serve.by_key, s, next)
		again = try(n, s) || again;
	if (!again)
		ev_timer_stop(loop, w);
}

void serve_init(struct node *n)
{
	ev_timer_init(&n->serve.later, on_later, LATER_S, LATER_S);
	n->serve.later.data = n;
}

void serve_forget(struct node *n, const struct public_key *peer)
{
	struct served *s;

	HASH_FIND(hh, n->serve.by_key, peer, sizeof(*peer), s);
	if (!s)
		return;
	HASH_DEL(n->serve.by_key, s);
	free(s);
}

void serve_fini(struct node *n)
{
	while (n->serve.by_key)
		serve_forget(n, &n->serve.by_key->key);
	ev_timer_stop(n->loop, &n->serve.later);
}

void serve_on_request(struct node *n, const struct public_key *peer,
		      struct bytes body)
{
	struct served *s = get(n, peer);
	struct wire_sync_request m;

	if (wire_decode_sync_request(&m, node_arena_in(n, body.size), body,
				     NULL) != ERR_OK) {
		net_peer_penalise(n->net, peer, 20,
				  "sent a malformed sync request");
		return;
	}
	s->waiting = m;
	if (try(n, s))
		ev_timer_start(n->loop, &n->serve.later);
}

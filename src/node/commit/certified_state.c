/* The state at the newest certified checkpoint, for state proofs.
 *
 * At each checkpoint the state tree is pinned (for Merkle paths) and a read
 * view of the store is opened (for records). Both are released when a later
 * checkpoint is certified, or checkpoint.ms afterwards if a client has yet to
 * continue a partial response. Neither survives a restart, and an idle network
 * makes no new checkpoint. Therefore blocks that schedule no checkpoint, and a
 * clean shutdown, store an undo list from which the checkpoint's state can be
 * reconstructed:
 *
 *   !undo  u64 height of the state that the list applies to, undo list */
#include "node/commit/certified_state.h"

#include "base/clock.h"
#include "base/log.h"
#include "ledger/statetree_undo.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/state.h"
#include "node/sync/sync.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define PASTS_MAX 8u
/* Superseded checkpoints that are kept: the early ones of one checkpoint.ms. */
#define KEPT_MAX 8U
/* Partial responses that are remembered for each checkpoint. */
#define TOKENS_MAX 256U
/* Tree pieces freed per event-loop iteration; takes about 0.5 ms. */
#define SWEEP_PIECES	 4096u
#define UNDO_BLOCK_BYTES (32u << 10)
#define UNDO_STOP_BYTES	 (512u << 10)

static const struct store_key KEY_UNDO = {"!undo", 5};

/* The state at a checkpoint. */
struct past {
	uint64_t height;
	uint32_t version; /* of the tree */
	struct hash root;
	struct admin_bytes certificate; /* Owned; empty until certified. */
	/* Owned. NULL until the checkpoint's block is written. Shows the store
	 * at that block, or at a later block to which `undo` applies. */
	struct store *view;
	struct admin_bytes undo;     /* Owned. */
	uint64_t undo_height;	     /* of the last list that was stored */
	uint32_t tokens[TOKENS_MAX]; /* of partial responses, oldest first */
	size_t token_count;
	uint64_t kept_until_ms; /* once it is superseded */
};

struct certified_state {
	struct past
		pasts[PASTS_MAX]; /* ascending; only the first is certified */
	size_t count;
	struct past kept[KEPT_MAX]; /* ascending */
	size_t kept_count;
	struct ev_timer sweep;
	struct admin_genesis genesis; /* Owns the head. */
};

static struct past *newest(struct certified_state *c)
{
	return c->count > 0 ? &c->pasts[c->count - 1] : NULL;
}

static struct past *find(struct certified_state *c, uint64_t height)
{
	for (size_t i = 0; i < c->count; i++) {
		if (c->pasts[i].height == height)
			return &c->pasts[i];
	}
	return NULL;
}

/* A checkpoint for which proofs can be made, or NULL. */
static struct past *find_provable(struct certified_state *c, uint64_t height)
{
	for (size_t i = 0; i < c->kept_count; i++) {
		if (c->kept[i].height == height)
			return &c->kept[i];
	}
	return c->count > 0 && c->pasts[0].height == height ? c->pasts : NULL;
}

static uint64_t applied_height(const struct node *n)
{
	return ledger_last_block(n->ledger)->height;
}

static void on_sweep(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;

	(void)loop;
	(void)events;
	if (!statetree_sweep_some(ledger_tree(n->ledger), SWEEP_PIECES))
		node_arm(n, w, clock_mono_ms());
}

static void release(struct node *n, struct past *p)
{
	statetree_unpin(ledger_tree(n->ledger), p->version);
	store_close(&p->view);
	free(p->certificate.data);
	free(p->undo.data);
	node_arm(n, &n->certified->sweep, clock_mono_ms());
}

static void drop(struct node *n, size_t at)
{
	struct certified_state *c = n->certified;
	struct past *p = &c->pasts[at];

	release(n, p);
	memmove(p, p + 1, (--c->count - at) * sizeof(*p));
}

static void drop_oldest_kept(struct node *n)
{
	struct certified_state *c = n->certified;

	release(n, c->kept);
	memmove(c->kept, c->kept + 1, --c->kept_count * sizeof(*c->kept));
}

/* A client that needs all its keys at one checkpoint would otherwise never
 * finish if its requests take longer than the interval of early checkpoints. */
static void supersede_oldest(struct node *n)
{
	struct certified_state *c = n->certified;

	if (c->pasts[0].token_count == 0) {
		drop(n, 0);
		return;
	}
	if (c->kept_count == KEPT_MAX)
		drop_oldest_kept(n);
	c->pasts[0].kept_until_ms =
		clock_mono_ms() +
		ledger_params(n->ledger)->value[NETWORK_CHECKPOINT_MS];
	c->kept[c->kept_count++] = c->pasts[0];
	memmove(c->pasts, c->pasts + 1, --c->count * sizeof(*c->pasts));
}

/* Read the record that the tree value `value` represents. */
static enum err read_record(const struct past *p, struct admin_bytes *out,
			    struct bytes key,
			    const struct statetree_value *value)
{
	const struct store_key stored = key_state(key);
	struct bytes known = {value->b, value->size};
	enum err e;

	if (value->size == HASH_BYTES)
		known = undo_find((struct bytes){p->undo.data, p->undo.size},
				  key);
	if (known.data) {
		*out = (struct admin_bytes){mem_copy(known.data, known.size),
					    known.size};
		return ERR_OK;
	}
	e = blockstore_get(p->view, &stored, &out->data, &out->size);
	return e == ERR_NOT_FOUND ? ERR_DATA_DAMAGED : e;
}

/* ---- Checkpoints ---- */

struct viewing {
	uint64_t height;
	struct store *view;
};

static void on_viewed(struct node *n, struct pending_write *w)
{
	struct viewing *v = w->subject;
	struct past *p = find(n->certified, v->height);

	if (p)
		p->view = v->view;
	else
		store_close(&v->view);
	free(v);
}

void certified_state_on_checkpoint(struct node *n, uint64_t height)
{
	struct certified_state *c = n->certified;
	struct write_job *job;
	struct viewing *v;
	struct past *p;

	if (find(c, height))
		return; /* Already pinned at startup. */
	/* Drop from the middle: the oldest are certified next, unless the node
	 * is catching up, in which case the newest are needed. */
	if (c->count == PASTS_MAX)
		drop(n, PASTS_MAX / 2);
	p = &c->pasts[c->count++];
	*p = (struct past){.height = height, .undo_height = height};
	p->version = statetree_pin(ledger_tree(n->ledger), &p->root);
	v = mem_alloc(sizeof(*v));
	v->height = height;
	job = write_job_new();
	job->view = &v->view;
	drive_write(n, &job, on_viewed, v, NULL);
}

void certified_state_on_certificate(struct node *n, uint64_t height)
{
	const struct store_key key = key_checkpoint(height);
	struct certified_state *c = n->certified;
	struct past *p = find(c, height);
	struct checkpoint checkpoint;
	struct reader r;

	if (!p || p->certificate.data ||
	    blockstore_get(n->store, &key, &p->certificate.data,
			   &p->certificate.size))
		return;
	reader_init(&r, p->certificate.data, p->certificate.size);
	checkpoint_read(&r, &checkpoint);
	while (c->pasts[0].height < height)
		supersede_oldest(n);
	if (hash_equal(&checkpoint.state_root, &c->pasts[0].root))
		return;
	log_warn(STORAGE,
		 "cannot reconstruct the state of checkpoint %" PRIu64
		 " from the store; state proofs are unavailable until the next "
		 "checkpoint",
		 height);
	drop(n, 0);
}

bool certified_state_lacks_view(const struct node *n)
{
	const struct past *p = newest(n->certified);

	return p && !p->view;
}

/* ---- Undo lists ---- */

struct undoing {
	const struct past *past;
	struct writer w;
};

static bool add_undo(void *context, struct bytes key,
		     const struct statetree_value *before)
{
	struct undoing *u = context;
	struct admin_bytes record = {NULL, 0};

	if (before && read_record(u->past, &record, key, before))
		return false;
	undo_write(&u->w, key, (struct bytes){record.data, record.size});
	free(record.data);
	return !u->w.bad;
}

static void put_undo(struct node *n, struct store_batch *to, size_t bytes_max)
{
	struct past *p = newest(n->certified);
	struct undoing u = {.past = p};

	if (!p || !p->view || p->undo_height == applied_height(n) ||
	    p->height != ledger_checkpoint_height(n->ledger))
		return;
	writer_init(&u.w, mem_resize(NULL, bytes_max), bytes_max);
	write_u64(&u.w, applied_height(n));
	if (statetree_each_change(ledger_tree(n->ledger), add_undo, &u)) {
		blockstore_put(to, &KEY_UNDO, u.w.data, u.w.size);
		p->undo_height = applied_height(n);
	}
	free(u.w.data);
}

void certified_state_on_block(struct node *n, struct store_batch *to)
{
	if (ledger_checkpoint_deadline_ms(n->ledger) == 0)
		put_undo(n, to, UNDO_BLOCK_BYTES);
}

/* Open a view of the current store, which has all applied blocks. Returns false
 * if no stored undo list leads from there to the checkpoint. */
static bool view_store(struct node *n, struct past *p)
{
	struct admin_bytes undo = {NULL, 0};
	struct reader r;

	if (p->height != applied_height(n)) {
		if (blockstore_get(n->store, &KEY_UNDO, &undo.data, &undo.size))
			return false;
		reader_init(&r, undo.data, undo.size);
		if (read_u64(&r) != applied_height(n)) {
			free(undo.data);
			return false;
		}
		undo.size = reader_left(&r);
		memmove(undo.data, read_lend(&r, undo.size), undo.size);
	}
	free(p->undo.data);
	store_close(&p->view);
	p->undo = undo;
	p->undo_height = applied_height(n);
	p->view = store_view(n->store);
	return true;
}

/* Renew the view, because an old view prevents the store from freeing space. */
void certified_state_on_second(struct node *n)
{
	struct certified_state *c = n->certified;
	struct past *p = newest(c);

	while (c->kept_count > 0 && c->kept[0].kept_until_ms <= clock_mono_ms())
		drop_oldest_kept(n);
	if (p && p->view && commit_durable_height(n) == applied_height(n) &&
	    p->undo_height == applied_height(n))
		view_store(n, p);
}

/* ---- Start and end ---- */

static void describe_genesis(struct admin_genesis *out, const struct node *n)
{
	const size_t size = genesis_head_size(n->genesis);
	struct writer w;

	writer_init(&w, mem_alloc(size), size);
	genesis_write_head(&w, n->genesis);
	out->chain_id = n->genesis->chain_id;
	out->head = (struct bytes){w.data, w.size};
	out->file = n->genesis_file;
	genesis_accounts_hash(&out->accounts_hash, n->genesis);
}

void certified_state_open(struct node *n)
{
	struct certified_state *c = mem_alloc(sizeof(*c));
	struct past p = {.height = ledger_checkpoint_height(n->ledger)};

	n->certified = c;
	ev_timer_init(&c->sweep, on_sweep, 0, 0);
	c->sweep.data = n;
	describe_genesis(&c->genesis, n);
	if (view_store(n, &p) &&
	    undo_pin(ledger_tree(n->ledger), &p.version, &p.root,
		     (struct bytes){p.undo.data, p.undo.size})) {
		c->pasts[c->count++] = p;
		certified_state_on_certificate(n, p.height);
	} else {
		store_close(&p.view);
		free(p.undo.data);
		log_info(NODE, "state proofs are unavailable until the next "
			       "checkpoint; on an idle network, any "
			       "transaction triggers a checkpoint");
	}
}

struct bytes certified_state_undo_at_start(const struct node *n)
{
	const struct past *p = newest(n->certified);

	return p ? (struct bytes){p->undo.data, p->undo.size}
		 : (struct bytes){NULL, 0};
}

static void write_last_undo(struct node *n)
{
	struct store_batch batch;
	const struct store_batch *list[] = {&batch};
	struct err_text text = {""};

	store_batch_init(&batch);
	put_undo(n, &batch, UNDO_STOP_BYTES);
	if (batch.count > 0 && store_write(n->store, list, 1, true, &text))
		log_warn(STORAGE,
			 "failed to save the undo list, so state proofs will "
			 "be unavailable after a restart until the next "
			 "checkpoint: %s",
			 text.text);
	store_batch_fini(&batch);
}

void certified_state_close(struct node *n)
{
	struct certified_state *c = n->certified;

	if (!n->stopped_by && !ledger_is_in_block(n->ledger))
		write_last_undo(n);
	while (c->count > 0)
		drop(n, 0);
	while (c->kept_count > 0)
		drop_oldest_kept(n);
	ev_timer_stop(n->loop, &c->sweep);
	free((void *)c->genesis.head.data);
	free(c);
	n->certified = NULL;
}

/* ---- For readers ---- */

const struct admin_genesis *backend_genesis(void *ctx)
{
	const struct node *n = ctx;

	return &n->certified->genesis;
}

static void describe(struct admin_certified *out, const struct node *n,
		     const struct past *p)
{
	const bool in_block = ledger_is_in_block(n->ledger);

	*out = (struct admin_certified){
		.height = p->height,
		.certificate = {p->certificate.data, p->certificate.size},
		.node_height = applied_height(n) + in_block,
		.current = !in_block &&
			   p->height == ledger_checkpoint_height(n->ledger) &&
			   ledger_checkpoint_deadline_ms(n->ledger) == 0,
	};
}

enum err backend_certified(void *ctx, struct admin_certified *out,
			   struct err_text *text)
{
	const struct node *n = ctx;
	const struct past *p = &n->certified->pasts[0];
	const bool in_block = ledger_is_in_block(n->ledger);

	out->stalled = n->certified->count == 0 && !in_block &&
		       !n->commit.root_due && sync_is_current(n) &&
		       ledger_checkpoint_deadline_ms(n->ledger) == 0;
	if (n->certified->count == 0)
		return err_set(text, ERR_NOT_READY,
			       "the node started without the state of "
			       "checkpoint %" PRIu64
			       "; proofs are available from the next "
			       "checkpoint, which any transaction triggers",
			       ledger_checkpoint_height(n->ledger));
	if (!p->view || (p->height > 0 && !p->certificate.data))
		return err_set(text, ERR_NOT_READY,
			       "checkpoint %" PRIu64 " has no certificate yet",
			       p->height);
	describe(out, n, p);
	return ERR_OK;
}

static void forget_token(struct past *p, size_t at)
{
	memmove(&p->tokens[at], &p->tokens[at + 1],
		(--p->token_count - at) * sizeof(*p->tokens));
}

void backend_suspend_proof(void *ctx, uint64_t height, uint32_t token)
{
	const struct node *n = ctx;
	struct past *p = find_provable(n->certified, height);

	if (p->token_count == TOKENS_MAX)
		forget_token(p, 0);
	p->tokens[p->token_count++] = token;
}

bool backend_resume_proof(void *ctx, struct admin_certified *out,
			  uint64_t height, uint32_t token)
{
	const struct node *n = ctx;
	struct past *p = find_provable(n->certified, height);

	for (size_t i = 0; p && i < p->token_count; i++) {
		if (p->tokens[i] != token)
			continue;
		forget_token(p, i);
		describe(out, n, p);
		return true;
	}
	return false;
}

enum err backend_prove(void *ctx, uint64_t height, struct admin_bytes *record,
		       struct statetree_proof *path, struct arena *arena,
		       struct bytes key)
{
	const struct node *n = ctx;
	const struct past *p = find_provable(n->certified, height);
	enum err e = statetree_prove_pinned(ledger_tree(n->ledger), path, arena,
					    p->version, key);

	*record = (struct admin_bytes){NULL, 0};
	if (e || path->leaf_size != key.size ||
	    memcmp(path->leaf, key.data, key.size) != 0)
		return e;
	return read_record(p, record, key, &path->value);
}

/* Pruning in a running node, in rounds. A round first waits for the writer, so
 * that every block is either stored or reported to pruning_on_block. Then, for
 * each step, a background job plans the deletions, the event loop removes from
 * the plan whatever is still needed, and the writer applies the rest. */
#include "node/pruning/internal.h"

#include "base/arena.h"
#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "db/checkpoint_note.h"
#include "db/retired_records.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/sync/snapshots.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define STEP_REST_MS 10u
/* Between rounds: a hundredth of `keep`, within these. */
#define ROUND_REST_MS_MIN 500u
#define ROUND_REST_MS_MAX 60000u
/* Start a new round above this count, because every step checks each entry. */
#define RELISTED_MAX 4096u
#define PEERS_MAX    256u /* connected peers are listed first */
/* Time after the start for peers to connect. */
#define CONNECT_MS	  3000u
#define HALT_PAUSE_MS_MAX 600000u

static void end_round(struct node *n, bool more)
{
	struct prune_state *p = &n->keep->pruning;
	uint64_t rest_ms = n->config->keep_ms / 100;

	if (rest_ms < ROUND_REST_MS_MIN)
		rest_ms = ROUND_REST_MS_MIN;
	if (rest_ms > ROUND_REST_MS_MAX)
		rest_ms = ROUND_REST_MS_MAX;
	p->in_round = false;
	p->relisted_count = 0;
	auto_compact_consider(n);
	if (n->config->keep_ms > 0 || p->mark.swept < commit_base(n))
		node_arm(n, &p->timer, clock_mono_ms() + (more ? 0 : rest_ms));
}

static void on_written(struct node *n, struct pending_write *w)
{
	struct prune_state *p = &n->keep->pruning;

	if (w->dropped)
		return;
	p->deleting = false;
	auto_compact_consider(n);
	if (p->step.more && p->relisted_count < RELISTED_MAX)
		node_arm(n, &p->timer, clock_mono_ms() + STEP_REST_MS);
	else
		end_round(n, p->step.more);
}

static void spare_listed(void *context, struct pooled_block *b)
{
	for (uint32_t i = 0; i < b->ref_count; i++)
		prune_step_spare_batch(context, &b->refs[i].digest);
}

/* A former validator's own batch is not pooled, but may hold the only copy of
 * accepted transactions. */
static bool is_pending(const struct node *n, const struct batch_ref *ref)
{
	const struct store_key mark = key_unfinished(ref);

	return batchpool_find(n->batches, &ref->digest) ||
	       (ref->origin == n->epoch.origin && txpool_count(n->txpool) > 0 &&
		blockstore_has(n->store, &mark));
}

/* This node may have voted for a block because the store had its batches. */
static void delete_batches(struct node *n, struct prune_state *p)
{
	struct prune_step *s = &p->step;

	if (s->batch_count == 0)
		return;
	blockpool_each(n->blocks, spare_listed, s);
	for (size_t i = 0; i < p->relisted_count; i++)
		prune_step_spare_batch(s, &p->relisted[i]);
	for (size_t i = s->batch_count; i-- > 0;) {
		const struct batch_ref ref = s->batches[i];

		if (is_pending(n, &ref))
			prune_step_spare_batch(s, &ref.digest);
		else
			blockstore_delete_batch(&s->changes, &ref);
	}
}

/* The page of retired anchors that was read last. */
struct page_cache {
	uint32_t number; /* 0: none */
	bool is_read;
	struct anchor_page page;
};

/* Also returns true if the page that decides this cannot be read. */
static bool may_be_anchored(const struct node *n, struct page_cache *cache,
			    uint64_t height)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct retired_id id = {RECORD_ANCHOR_PAGE,
				      governance_anchor_page_of(g, height)};
	uint8_t *data;
	size_t size;

	if (id.number == 0)
		return governance_anchor(g, height) != NULL;
	if (cache->number != id.number) {
		cache->number = id.number;
		cache->is_read = !retired_get(n->store, &data, &size, id) &&
				 !anchor_page_read(&cache->page,
						   governance_anchors_summary(
							   g, id.number),
						   (struct bytes){data, size});
		free(data);
	}
	return !cache->is_read ||
	       anchor_page_find(&cache->page, height) < ANCHOR_PAGE_ANCHORS;
}

/* This node may have been the only one to form the certificate. Its vote lets
 * the other validators form it again. */
static void keep_own_vote(const struct node *n, struct prune_step *s,
			  uint64_t height)
{
	const struct store_key key = key_checkpoint(height);
	struct checkpoint_certificate c;
	uint32_t me, position = 0;
	struct reader r;
	uint8_t *raw;
	size_t size;

	if (height + PRUNE_NOTE_BLOCKS < s->mark.swept ||
	    blockstore_get(n->store, &key, &raw, &size) != ERR_OK)
		return;
	reader_init(&r, raw, size);
	checkpoint_certificate_read(&r, &c);
	me = reader_done(&r) ? epoch_me(n, c.checkpoint.epoch)
			     : CONSENSUS_OBSERVER;
	if (me != CONSENSUS_OBSERVER && voter_set_has(&c.voters, me)) {
		for (uint32_t i = 0; i < me; i++)
			position += voter_set_has(&c.voters, i);
		checkpoint_note_put(&s->changes, &n->genesis_hash,
				    &c.checkpoint, &c.signatures[position]);
	}
	free(raw);
}

static void delete_checkpoints(const struct node *n, struct prune_step *s)
{
	struct page_cache *cache = mem_alloc(sizeof(*cache));
	uint64_t highest = 0;

	for (size_t i = 0; i < s->checkpoints.count; i++) {
		const uint64_t height = s->checkpoints.list[i];

		if (may_be_anchored(n, cache, height))
			continue;
		/* The list repeats the heights that have a term proof. */
		if (height > highest) {
			highest = height;
			keep_own_vote(n, s, height);
		}
		blockstore_delete_checkpoint(&s->changes, height);
	}
	free(cache);
}

static void write_step(struct node *n, struct prune_state *p)
{
	struct prune_step *s = &p->step;
	struct write_job *job = write_job_new();

	delete_batches(n, p);
	delete_checkpoints(n, s);
	/* A compaction may have ended since the step began. */
	s->mark.dead_bytes = p->mark.dead_bytes + s->bytes;
	p->mark = s->mark;
	prune_mark_put(&s->changes, &p->mark);
	job->changes = s->changes;
	store_batch_init(&s->changes);
	if (commit_base(n) == 0 && s->base > 0) {
		log_info(STORAGE,
			 "pruning started: deleting blocks older than %s",
			 n->config->keep);
		p->checks_archives = true;
	}
	if (s->bytes > 0)
		log_debug(STORAGE, "pruning up to height %" PRIu64,
			  p->mark.swept);
	/* Publish the new base before the first record is deleted. */
	commit_set_base(n, s->base);
	net_set_first(n->net, s->base + 1);
	p->deleting = true;
	drive_write(n, &job, on_written, NULL, NULL);
}

static void tell_trouble(struct prune_state *p, enum err e, const char *text)
{
	err_set(&p->trouble, e, "%s", e ? text : "");
	if (e && lasting_is_due(&p->failing, clock_mono_ms()))
		log_error(STORAGE, "pruning failed: %s: %s",
			  error_info(e)->sentence, text);
	else if (!e && lasting_is_over(&p->failing))
		log_info(STORAGE, "pruning resumed");
}

static void note_waiting(const struct node *n, struct prune_state *p)
{
	const struct snapshot_file *newest = snapshots_newest(n);

	if (p->step.wanted <= (newest ? newest->head->header.height : 0))
		p->waits_since_ms = 0;
	else if (p->waits_since_ms == 0 || p->step.base > commit_base(n))
		p->waits_since_ms = clock_mono_ms();
}

static void on_planned(void *context, enum err e, const char *text)
{
	struct node *n = context;
	struct prune_state *p = &n->keep->pruning;
	const struct prune_step *s = &p->step;
	bool notes = s->mark.noted > p->mark.noted;
	/* Check again: a peer may have started to fetch an older snapshot. */
	uint64_t allowed =
		snapshots_allow_pruning(n, s->wanted ? s->wanted : s->base);

	if (!e && !notes)
		note_waiting(n, p);
	if (e || !notes)
		tell_trouble(p, e, text);
	if (e || (s->base > commit_base(n) && s->base > allowed) ||
	    (!notes && s->mark.swept == p->mark.swept))
		end_round(n, false);
	else
		write_step(n, p);
}

static enum err plan(void *context, const atomic_bool *stop,
		     struct err_text *text)
{
	struct node *n = context;

	(void)stop;
	return prune_step_plan(&n->keep->pruning.step, text);
}

/* A block expires only when it is old by all three of: the newest block's time,
 * the wall clock, and a clock that cannot jump. */
static uint64_t old_until_ms(const struct node *n, struct prune_state *p)
{
	const uint64_t mono = clock_mono_ms(), keep = n->config->keep_ms;
	uint64_t now = clock_wall_ms();

	if (keep == 0)
		return 0;
	p->mark.clock_ms =
		forecast_clock(p->mark.clock_ms, now, mono - p->clock_mono_ms);
	p->clock_mono_ms = mono;
	if (mono < p->resumes_ms)
		return 0;
	if (now > p->mark.clock_ms)
		now = p->mark.clock_ms;
	if (now > commit_durable_time_ms(n))
		now = commit_durable_time_ms(n);
	return now > keep ? now - keep : 0;
}

static void begin_step(struct node *n, struct prune_state *p)
{
	const struct snapshot_file *newest = snapshots_newest(n);

	p->step.until_ms = old_until_ms(n, p);
	p->step.allowed = snapshots_allow_pruning(
		n, newest ? newest->head->header.height : 0);
	p->step.mark = p->mark;
	p->step.base = commit_base(n);
	background_job_start(&p->chore, n->loop, plan, on_planned, n);
}

static void on_settled(struct node *n, struct pending_write *w)
{
	if (w->dropped)
		return;
	n->keep->pruning.step.tip = commit_durable_height(n);
	begin_step(n, &n->keep->pruning);
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;
	struct prune_state *p = &n->keep->pruning;
	struct write_job *nothing;

	(void)loop;
	(void)events;
	if (p->in_round) {
		begin_step(n, p);
		return;
	}
	p->in_round = true;
	nothing = write_job_new();
	drive_write(n, &nothing, on_settled, NULL, NULL);
}

/* After a gap longer than `keep`, all earlier blocks expire together. Peers
 * first need time to fetch the last of them, and their certificates. */
static void pause_after_halt(const struct node *n, struct prune_state *p)
{
	const uint64_t block_ms = ledger_last_block(n->ledger)->time_ms;
	const uint64_t keep = n->config->keep_ms;

	if (block_ms - p->block_ms > keep)
		p->resumes_ms = clock_mono_ms() + (keep / 2 < HALT_PAUSE_MS_MAX
							   ? keep / 2
							   : HALT_PAUSE_MS_MAX);
	p->block_ms = block_ms;
}

void pruning_on_block(struct node *n, const struct batch_ref *refs,
		      size_t count)
{
	struct prune_state *p = &n->keep->pruning;

	pause_after_halt(n, p);
	if (!p->in_round)
		return;
	if (p->relisted_count + count > p->relisted_room) {
		p->relisted_room = 2 * p->relisted_room + count;
		p->relisted = mem_resize(
			p->relisted, p->relisted_room * sizeof(*p->relisted));
	}
	for (size_t i = 0; i < count; i++)
		p->relisted[p->relisted_count++] = refs[i].digest;
}

bool pruning_has_batch(const struct node *n, const struct batch_ref *ref)
{
	const struct prune_state *p = &n->keep->pruning;

	if (p->deleting && prune_step_has_batch(&p->step, &ref->digest))
		return false;
	return blockstore_has_batch(n->store, ref);
}

bool pruning_sees_archive(const struct node *n)
{
	struct net_peer_info *peers =
		mem_resize(NULL, PEERS_MAX * sizeof(*peers));
	const size_t count = net_peers(n->net, peers, PEERS_MAX);
	bool found = false;

	/* A release without pruning reports the first height 0. */
	for (size_t i = 0; i < count && i < PEERS_MAX && !found; i++)
		found = peers[i].state == NET_PEER_UP && peers[i].first <= 1 &&
			peers[i].height >= commit_base(n);
	free(peers);
	return found;
}

/* The check continues after the first step, because nodes that start pruning
 * together still appear to each other as archive nodes. */
static void check_archives(const struct node *n, struct prune_state *p)
{
	if (!p->checks_archives ||
	    clock_mono_ms() < p->opened_ms + CONNECT_MS ||
	    pruning_sees_archive(n))
		return;
	p->checks_archives = false;
	log_warn(STORAGE,
		 "this node has pruned the blocks up to height %" PRIu64
		 ", and no connected peer keeps all blocks; without an archive "
		 "node, old receipts are lost and the history cannot be "
		 "replayed; set keep: all on a node that still has all blocks, "
		 "and keep older backups",
		 commit_base(n));
}

void pruning_on_second(struct node *n)
{
	check_archives(n, &n->keep->pruning);
	auto_compact_on_second(n);
	usage_on_second(n);
}

/* The ageing clock runs only while `keep` is set. Otherwise it would lag by the
 * whole time without pruning. */
static void set_clock(struct node *n, struct prune_state *p)
{
	const uint64_t wall = clock_wall_ms(),
		       block = commit_durable_time_ms(n);
	const bool runs = n->config->keep_ms > 0;
	struct write_job *job;

	p->clock_mono_ms = clock_mono_ms();
	if (runs == (p->mark.clock_ms > 0))
		return;
	p->mark.clock_ms = !runs ? 0 : wall > block ? wall : block;
	job = write_job_new();
	prune_mark_put(&job->changes, &p->mark);
	drive_write(n, &job, NULL, NULL, NULL);
}

enum err pruning_open(struct node *n, struct err_text *text)
{
	struct prune_state *p;
	enum err e;

	n->keep = mem_alloc(sizeof(*n->keep));
	p = &n->keep->pruning;
	ev_timer_init(&p->timer, on_timer, 0, 0);
	p->timer.data = n;
	p->opened_ms = clock_mono_ms();
	p->block_ms = ledger_last_block(n->ledger)->time_ms;
	p->step.store = n->store;
	p->step.genesis = &n->genesis_hash;
	strcpy(p->step.journal, node_path(n, "anchors.log"));
	e = prune_mark_read(&p->mark, n->store, commit_base(n), text);
	if (!e)
		e = usage_open(n, text);
	if (e)
		return e;
	set_clock(n, p);
	auto_compact_open(n);
	auto_pack_open(n);
	end_round(n, true);
	return ERR_OK;
}

void pruning_close(struct node *n)
{
	struct pruning *k = n->keep;

	if (!k)
		return;
	auto_pack_close(n);
	ev_timer_stop(n->loop, &k->pruning.timer);
	background_job_cancel(&k->pruning.chore);
	background_job_cancel(&k->reclaim.chore);
	background_job_cancel(&k->sampling);
	prune_step_fini(&k->pruning.step);
	free(k->pruning.relisted);
	free(k);
	n->keep = NULL;
}

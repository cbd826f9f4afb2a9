#include "world.h"

#include "base/arena.h"
#include "base/assert.h"

#include <stdlib.h>
#include <string.h>

#define TICK_MS	  250u
#define DRIFT_MS  500u
#define BEGAN_MS  UINT64_C(1700000000000)
#define IMPORT_AT 64u
#define TELL_MS	  100u
#define HURRY_MS  20u
#define LOOKS_MAX 200u /* For a second; who still needs it asks again. */

static const struct electorate *voters_of(const struct world *w,
					  const struct instance *i)
{
	return &epoch_of(w, i->epoch)->voters;
}

/* The index of who in the epoch of this instance, or CONSENSUS_OBSERVER. */
static uint32_t seat_of(const struct world *w, const struct instance *i,
			uint32_t who)
{
	return epoch_of(w, i->epoch)->seat[who];
}

static const struct block_header *last_header(const struct instance *i)
{
	return &i->store.commits[i->store.count].header;
}

/* The block that ends its epoch is here and not applied. */
static bool is_at_end(const struct instance *i)
{
	return last_header(i)->epoch == i->epoch && block_seals(last_header(i));
}

static uint64_t wall_ms(const struct world *w, const struct instance *i)
{
	return BEGAN_MS + w->now_ms + (uint64_t)i->skew_ms;
}

/* --- Disk --- */

static void disk_append(struct disk *d, struct bytes record)
{
	struct log_record *r;

	if (d->count == d->capacity) {
		d->capacity = d->capacity ? 2 * d->capacity : 64;
		d->records = mem_resize(d->records,
					d->capacity * sizeof(*d->records));
	}
	r = &d->records[d->count++];
	r->size = record.size;
	r->data = mem_copy(record.data, record.size);
}

static void disk_cut(struct disk *d, size_t count)
{
	while (d->count > count)
		free(d->records[--d->count].data);
}

static uint64_t sync_time(struct world *w, struct disk *d)
{
	uint64_t at =
		w->now_ms + random_below(&w->random, w->config.disk_max_ms + 1);

	if (at > d->sync_ms)
		d->sync_ms = at;
	return d->sync_ms;
}

static void keep_records(struct world *w, struct instance *i,
			 const struct consensus_update *up)
{
	struct happens *h;

	for (size_t k = 0; k < up->record_count; k++)
		disk_append(&i->disk, up->records[k]);
	if (up->log_position != i->disk.base + i->disk.count)
		world_fail(w, "node %u: log position %llu for %llu records",
			   i->id, (unsigned long long)up->log_position,
			   (unsigned long long)(i->disk.base + i->disk.count));
	if (up->record_count == 0)
		return;
	h = world_schedule(w, sync_time(w, &i->disk), HAPPENS_LOG_SYNC, i);
	h->number = up->log_position;
}

static void send(struct world *w, struct instance *i, uint32_t to,
		 struct blob *blob)
{
	if (i->actor == ACTOR_HONEST)
		world_post(w, i, to, blob);
	else
		actor_post(w, i, to, blob);
	blob_release(blob);
}

/* Nothing leaves before the log is durable up to its position. */
static void release(struct world *w, struct instance *i)
{
	size_t sent = 0;

	while (sent < i->outbox_count &&
	       i->outbox[sent].release_after <= i->disk.durable) {
		send(w, i, i->outbox[sent].to, i->outbox[sent].blob);
		sent++;
	}
	if (sent == 0)
		return;
	i->outbox_count -= sent;
	memmove(i->outbox, i->outbox + sent,
		i->outbox_count * sizeof(*i->outbox));
}

static void queue(struct instance *i, uint64_t release_after, uint32_t to,
		  struct blob *blob)
{
	struct waiting *out;

	if (i->outbox_count == i->outbox_capacity) {
		i->outbox_capacity = 2 * i->outbox_capacity + 64;
		i->outbox = mem_resize(i->outbox,
				       i->outbox_capacity * sizeof(*i->outbox));
	}
	out = &i->outbox[i->outbox_count++];
	out->release_after = release_after;
	out->to = to;
	out->blob = blob;
}

static void queue_messages(const struct world *w, struct instance *i,
			   const struct consensus_update *up)
{
	const struct epoch *e = epoch_of(w, i->epoch);

	for (size_t k = 0; k < up->message_count; k++) {
		const struct consensus_message *m = &up->messages[k];

		queue(i, m->release_after,
		      m->to == CONSENSUS_ALL ? m->to : e->who[m->to],
		      blob_encode(m, i->epoch, i->who));
	}
}

/* --- Store --- */

/* The headers from what the certificate covers down to the block. */
static void keep_behind(struct world *w, const struct instance *i,
			struct commit *c, const struct hash *covered,
			const struct commit *source)
{
	const struct hash *digest = covered;

	if (source) {
		c->behind_count = source->behind_count;
		c->behind = mem_copy(source->behind,
				     c->behind_count * sizeof(*c->behind));
		return;
	}
	while (!hash_equal(digest, &c->digest)) {
		const struct block_header *h = consensus_block(i->core, digest);

		if (!h) {
			world_fail(w, "node %u: no seal of epoch %u", i->id,
				   i->epoch);
			return;
		}
		c->behind = mem_resize(c->behind, (c->behind_count + 1) *
							  sizeof(*c->behind));
		c->behind[c->behind_count++] = *h;
		digest = &h->parent;
	}
}

/* `source` is where it was imported from, or NULL. */
static void store_add(struct world *w, struct instance *i,
		      const struct block_header *header,
		      const struct hash *digest,
		      const struct certificate *certificate,
		      const struct commit *source)
{
	struct commit *c;

	if (header->height != i->store.count + 1 ||
	    header->height >= WORLD_HEIGHTS) {
		world_fail(w, "node %u: height %llu after %zu", i->id,
			   (unsigned long long)header->height, i->store.count);
		return;
	}
	c = &i->store.commits[++i->store.count];
	if (i->store.count > i->store.most)
		i->store.most = i->store.count;
	free(c->certificate);
	free(c->behind);
	memset(c, 0, sizeof(*c));
	c->header = *header;
	c->digest = *digest;
	if (certificate && (block_seals(header) ||
			    hash_equal(&certificate->what.digest, digest))) {
		struct writer writer;

		c->certificate_size = certificate_size(certificate);
		c->certificate = mem_alloc(c->certificate_size);
		writer_init(&writer, c->certificate, c->certificate_size);
		certificate_write(&writer, certificate);
	}
	i->finalised |= payload_batches(&header->payload);
	i->batches |= payload_batches(&header->payload);
	if (!block_seals(header))
		return;
	keep_behind(w, i, c, &certificate->what.digest, source);
	monitor_sealed(w, i, c);
	(void)world_schedule(
		w, w->now_ms + random_below(&w->random, w->config.apply_max_ms),
		HAPPENS_TURN, i);
}

static void store_sync_later(struct world *w, struct instance *i)
{
	struct happens *h = world_schedule(w, sync_time(w, &i->disk),
					   HAPPENS_STORE_SYNC, i);

	h->number = i->store.count;
}

static void count_finalised(struct instance *i)
{
	i->finalised = 0;
	for (size_t k = 1; k <= i->store.count; k++)
		i->finalised |=
			payload_batches(&i->store.commits[k].header.payload);
}

/* --- Answers to the core --- */

/* Where next sets lapse a leader sometimes does not reach this one, and goes on
 * without. Which it is in the block's place may not be known yet. */
static void name_next(struct world *w, const struct instance *i,
		      uint64_t height, struct consensus_event *ev)
{
	uint64_t count = i->store.count;

	if (!epoch_may_end(w, i->epoch, count) ||
	    epoch_lapses(w, i->epoch, height) !=
		    epoch_lapses(w, i->epoch, count + 1))
		return;
	ev->built.nothing = false;
	if (w->config.next_blocks == 0 || random_percent(&w->random, 50))
		epoch_next_set(w, &ev->built.set_change, i->epoch, height);
}

static void answer_build(struct world *w, struct instance *i,
			 const struct consensus_ask *ask)
{
	struct consensus_event ev = {.kind = CONSENSUS_BUILT};
	const struct hash *digest = &ask->digest;
	uint64_t batches = i->batches & ~i->finalised;
	uint64_t height = consensus_root(i->core)->height + 1;
	struct happens *h;

	for (; !hash_equal(digest, &consensus_root(i->core)->digest);
	     height++) {
		const struct block_header *at =
			consensus_block(i->core, digest);

		if (!at) {
			world_fail(w, "node %u: asked to build on the unknown",
				   i->id);
			return;
		}
		batches &= ~payload_batches(&at->payload);
		digest = &at->parent;
	}
	ev.built.view = ask->view;
	ev.built.nothing = batches == 0 && !ask->may_be_empty;
	ev.built.time_ms = wall_ms(w, i);
	if (batches != 0)
		payload_make(&ev.built.payload, 0, batches);
	name_next(w, i, height, &ev);
	if (i->actor == ACTOR_BAD_PAYLOAD)
		payload_make(&ev.built.payload,
			     random_percent(&w->random, 50)
				     ? PAYLOAD_MARK_BAD
				     : PAYLOAD_MARK_MISSING,
			     1);
	/* Too early, or a set that has lapsed, or that nobody knows. */
	if (i->actor == ACTOR_BAD_PAYLOAD && w->config.epoch_blocks > 0 &&
	    random_percent(&w->random, 50)) {
		memset(&ev.built.payload, 0, sizeof(ev.built.payload));
		epoch_next_set(w, &ev.built.set_change,
			       i->epoch + (uint32_t)random_below(&w->random, 2),
			       height > 1 ? height - 1 : height);
	}
	if (w->config.build_max_ms == 0) {
		host_step(w, i, &ev);
		return;
	}
	h = world_schedule(
		w, w->now_ms + random_below(&w->random, w->config.build_max_ms),
		HAPPENS_BUILT, i);
	h->number = ev.built.nothing;
	h->header.epoch = i->epoch;
	h->header.set_change = ev.built.set_change;
	h->header.view = ev.built.view;
	h->header.time_ms = ev.built.time_ms;
	h->header.payload = ev.built.payload;
}

static void answer_payload(struct world *w, struct instance *i,
			   const struct consensus_ask *ask)
{
	uint64_t batches = payload_batches(&ask->header.payload);
	uint64_t delay = 0;
	struct happens *h;

	if (ask->header.payload.b[1] == PAYLOAD_MARK_MISSING)
		return;
	if ((batches & ~i->batches) != 0)
		delay = 2 + random_below(&w->random, 10);
	if (!w->calm && random_percent(&w->random, 2))
		delay += random_below(&w->random, 6 * w->config.delta_ms);
	h = world_schedule(w, w->now_ms + delay, HAPPENS_VERDICT, i);
	h->header = ask->header;
}

/* From whoever is in reach and has it. */
static void answer_block(struct world *w, struct instance *i,
			 const struct consensus_ask *ask)
{
	uint32_t first =
		(uint32_t)random_below(&w->random, w->config.instances);

	for (uint32_t k = 0; k < w->config.instances; k++) {
		struct instance *other =
			&w->instances[(first + k) % w->config.instances];
		const struct block_header *found = NULL;
		struct happens *h;

		if (!other->alive || other == i ||
		    other->actor == ACTOR_SILENT ||
		    w->group[other->id] != w->group[i->id])
			continue;
		found = consensus_block(other->core, &ask->digest);
		for (size_t n = other->store.count; !found && n > 0; n--) {
			if (hash_equal(&other->store.commits[n].digest,
				       &ask->digest))
				found = &other->store.commits[n].header;
		}
		if (!found)
			continue;
		h = world_schedule(w, w->now_ms + 2 * w->config.delay_max_ms,
				   HAPPENS_BLOCK, i);
		h->header = *found;
		return;
	}
}

static void answer(struct world *w, struct instance *i,
		   const struct consensus_ask *ask)
{
	switch (ask->kind) {
	case ASK_BUILD:
		answer_build(w, i, ask);
		break;
	case ASK_PAYLOAD:
		answer_payload(w, i, ask);
		break;
	case ASK_BLOCK:
		answer_block(w, i, ask);
		break;
	}
}

/* --- Steps --- */

static void arm_timer(struct world *w, struct instance *i, uint64_t timer_ms)
{
	if (timer_ms == CONSENSUS_NEVER) {
		i->timer_order = 0;
		return;
	}
	if (i->timer_order != 0 && i->timer_ms == timer_ms)
		return;
	i->timer_ms = timer_ms;
	i->timer_order = world_schedule(w, timer_ms, HAPPENS_TIMER, i)->order;
}

static void say_judgements(const struct world *w, const struct instance *i,
			   const struct consensus_update *up)
{
	char text[CONSENSUS_JUDGEMENT_TEXT];

	for (size_t k = 0; k < up->judgement_count; k++) {
		consensus_judgement_text(text, &up->judgements[k]);
		world_say(w, i, "%s", text);
	}
}

/* Whether the core that is about to run is one of `config.unadapted`. */
static bool is_unadapted;

static void select_instance(const struct world *w, const struct instance *i)
{
	is_unadapted = w->config.unadapted >> (i - w->instances) & 1;
}

struct slot;
void __real_latency_certified(struct consensus *c, const struct slot *s,
			      enum vote_kind kind);
void __wrap_latency_certified(struct consensus *c, const struct slot *s,
			      enum vote_kind kind);

/* An unadapted core gets no latency samples. */
void __wrap_latency_certified(struct consensus *c, const struct slot *s,
			      enum vote_kind kind)
{
	if (!is_unadapted)
		__real_latency_certified(c, s, kind);
}

/* What can be concluded is concluded at once: with no news and at the same
 * moment a core has nothing to add. */
static void check_concluded(struct world *w, struct instance *i)
{
	struct consensus_event ev = {.kind = CONSENSUS_TIMER,
				     .now_ms = w->now_ms,
				     .wall_ms = wall_ms(w, i),
				     .explain = w->trace != NULL,
				     .log_durable = i->disk.durable};
	struct consensus_update up;
	enum err err;

	if (w->failed || (i->timer_order != 0 && i->timer_ms <= w->now_ms))
		return;
	select_instance(w, i);
	err = consensus_step(i->core, &ev, &up);
	(void)err;
	say_judgements(w, i, &up);
	if (up.record_count + up.message_count + up.finalised_count +
		    up.ask_count >
	    0)
		world_fail(w,
			   "node %u left for later: %zu records, %zu messages, "
			   "%zu blocks, %zu asks",
			   i->id, up.record_count, up.message_count,
			   up.finalised_count, up.ask_count);
}

/* The order of the contract: persist, send, commit, arm the timer. */
void host_step(struct world *w, struct instance *i,
	       const struct consensus_event *ev)
{
	static struct consensus_ask kept[8][64];
	struct consensus_ask *asks = kept[i->depth];
	struct consensus_event timed = *ev;
	struct consensus_update up;
	size_t ask_count;
	enum err err;

	if (w->failed)
		return;
	timed.now_ms = w->now_ms;
	timed.wall_ms = wall_ms(w, i);
	timed.explain = w->trace != NULL;
	timed.log_durable = i->disk.durable;
	w->steps++;
	select_instance(w, i);
	err = consensus_step(i->core, &timed, &up);
	(void)err; /* For counters; the update says it all. */
	if (i->lent && consensus_is_recovered(i->core))
		host_forget_records(i);
	say_judgements(w, i, &up);
	monitor_update(w, i, &up);
	keep_records(w, i, &up);
	queue_messages(w, i, &up);
	for (size_t k = 0; k < up.finalised_count; k++)
		store_add(w, i, &up.finalised[k].header,
			  &up.finalised[k].digest, up.finalised[k].certificate,
			  NULL);
	if (up.finalised_count > 0)
		store_sync_later(w, i);
	i->behind = up.behind;
	arm_timer(w, i, up.timer_ms);
	ask_count = up.ask_count;
	assert(ask_count <= 64 && i->depth < 7);
	if (ask_count > 0)
		memcpy(asks, up.asks, ask_count * sizeof(*asks));
	i->depth++;
	for (size_t k = 0; k < ask_count && !w->failed; k++)
		answer(w, i, &asks[k]);
	i->depth--;
	if (i->depth == 0 && w->steps % 8 == 0)
		check_concluded(w, i);
	release(w, i);
}

static void tell_work(struct world *w, struct instance *i, bool more)
{
	bool work = (i->batches & ~i->finalised) != 0 ||
		    epoch_may_end(w, i->epoch, i->store.count);
	struct consensus_event ev = {.kind = CONSENSUS_WORK, .work = work};

	if (!i->alive || w->failed || (work == i->work && !(more && work)))
		return;
	i->work = work;
	host_step(w, i, &ev);
}

static bool read_proposal(struct world *w, struct instance *i, struct reader *r,
			  struct consensus_event *ev)
{
	static struct certificate held[CONSENSUS_PROOFS_MAX];
	static const struct certificate *proofs[CONSENSUS_PROOFS_MAX];
	struct block_proposal *p = &ev->proposal;
	struct statement what;
	uint32_t count;

	block_header_read(r, &p->header);
	read_copy(r, p->signature.b, SIGNATURE_BYTES);
	count = read_u8(r);
	for (uint32_t k = 0; k < count && k < CONSENSUS_PROOFS_MAX; k++) {
		certificate_read(r, &held[k]);
		if (r->bad)
			return false;
		if (!consensus_wants_certificate(i->core, &held[k]) ||
		    certificate_verify(&held[k], voters_of(w, i), &w->genesis,
				       fake_verify, NULL) != ERR_OK)
			continue;
		proofs[p->proof_count++] = &held[k];
	}
	p->proofs = proofs;
	memset(&what, 0, sizeof(what));
	what.kind = VOTE_PROPOSAL;
	what.epoch = p->header.epoch;
	what.view = p->header.view;
	block_digest(&what.digest, &w->genesis, &p->header);
	return consensus_wants_proposal(i->core, p) &&
	       statement_verify(&what, p->header.proposer, &p->signature,
				voters_of(w, i), &w->genesis, fake_verify,
				NULL) == ERR_OK;
}

static bool read_message(struct world *w, struct instance *i,
			 const struct blob *b, struct consensus_event *ev)
{
	struct reader r;

	reader_init(&r, b->data, b->size);
	switch (b->kind) {
	case MESSAGE_PROPOSAL:
		ev->kind = CONSENSUS_PROPOSAL;
		return read_proposal(w, i, &r, ev) && reader_done(&r);
	case MESSAGE_VOTE:
		ev->kind = CONSENSUS_VOTE;
		vote_read(&r, &ev->vote);
		return reader_done(&r) &&
		       consensus_wants_vote(i->core, &ev->vote) &&
		       statement_verify(&ev->vote.what, ev->vote.voter,
					&ev->vote.signature, voters_of(w, i),
					&w->genesis, fake_verify,
					NULL) == ERR_OK;
	case MESSAGE_CERTIFICATE:
		ev->kind = CONSENSUS_CERTIFICATE;
		certificate_read(&r, &ev->certificate);
		return reader_done(&r) &&
		       consensus_wants_certificate(i->core, &ev->certificate) &&
		       certificate_verify(&ev->certificate, voters_of(w, i),
					  &w->genesis, fake_verify,
					  NULL) == ERR_OK;
	case MESSAGE_RECORDS:
		ev->kind = CONSENSUS_RECORDS;
		ev->records = (struct bytes){b->data, b->size};
		return consensus_records_verify(ev->records, i->voter,
						voters_of(w, i), &w->genesis,
						fake_verify, NULL) == ERR_OK;
	case MESSAGE_REQUEST:
	case MESSAGE_RECALL:
		ev->kind = b->kind == MESSAGE_RECALL ? CONSENSUS_RECALL
						     : CONSENSUS_REQUEST;
		ev->request.epoch = read_u32(&r);
		ev->request.view = read_u64(&r);
		return reader_done(&r);
	}
	return false;
}

/* --- Sync --- */

/* Who has at least so many blocks more. */
static const struct instance *sync_source(const struct world *w,
					  const struct instance *i, size_t more)
{
	size_t need = i->store.count + more;
	const struct instance *best = NULL;

	for (uint32_t k = 0; k < w->config.instances; k++) {
		const struct instance *other = &w->instances[k];

		if (other == i || !other->alive ||
		    other->actor != ACTOR_HONEST ||
		    w->group[other->id] != w->group[i->id] ||
		    other->store.durable < need)
			continue;
		if (!best || other->store.durable > best->store.durable)
			best = other;
	}
	return best;
}

static void import(struct world *w, struct instance *i,
		   const struct instance *source)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};
	size_t last = i->store.count + IMPORT_AT;
	struct certificate certificate;
	const struct commit *c;
	struct reader r;

	if (is_at_end(i))
		return;
	if (last > source->store.durable)
		last = source->store.durable;
	for (size_t k = i->store.count + 1; k < last; k++) {
		if (block_seals(&source->store.commits[k].header))
			last = k;
	}
	while (last > i->store.count &&
	       !source->store.commits[last].certificate)
		last--;
	if (last == i->store.count)
		return;
	c = &source->store.commits[last];
	reader_init(&r, c->certificate, c->certificate_size);
	certificate_read(&r, &certificate);
	while (i->store.count < last && !w->failed) {
		const struct commit *next =
			&source->store.commits[i->store.count + 1];

		store_add(w, i, &next->header, &next->digest, &certificate,
			  next);
	}
	store_sync_later(w, i);
	world_say(w, i, "imports up to height %zu", last);
	ev.imported.root.view = c->header.view;
	ev.imported.root.height = c->header.height;
	ev.imported.root.time_ms = c->header.time_ms;
	ev.imported.root.digest = c->digest;
	ev.imported.root.seals = block_seals(&c->header);
	ev.imported.certificate = &certificate;
	host_step(w, i, &ev);
}

/* --- Messages of other epochs --- */

/* Who still speaks in an epoch that is over is told how it ended. */
static void tell_end(struct world *w, struct instance *i, const struct blob *b)
{
	const struct epoch *next = epoch_of(w, b->epoch + 1);
	const struct commit *last = &i->store.commits[next->root_height];

	if (i->actor != ACTOR_HONEST || b->kind == MESSAGE_CERTIFICATE ||
	    (i->told_ms[b->from] != 0 &&
	     w->now_ms < i->told_ms[b->from] + TELL_MS))
		return;
	i->told_ms[b->from] = w->now_ms;
	queue(i, i->disk.base + i->disk.count, b->from,
	      blob_new(MESSAGE_CERTIFICATE, b->epoch, i->who, last->certificate,
		       last->certificate_size));
	release(w, i);
}

/* Kept for the next epoch, which others have begun: what ended this one may be
 * had from them. */
static void keep_early(struct world *w, struct instance *i, struct blob *b)
{
	const struct instance *source = sync_source(w, i, 1);

	if (i->early_count < WORLD_EARLY) {
		b->references++;
		i->early[i->early_count++] = b;
	}
	if (!source || w->now_ms < i->hurried_ms + HURRY_MS)
		return;
	i->hurried_ms = w->now_ms;
	import(w, i, source);
}

static void forget_early(struct instance *i)
{
	while (i->early_count > 0)
		blob_release(i->early[--i->early_count]);
}

static void deliver_early(struct world *w, struct instance *i)
{
	struct blob *early[WORLD_EARLY];
	uint32_t count = i->early_count;

	memcpy(early, i->early, count * sizeof(early[0]));
	i->early_count = 0;
	for (uint32_t k = 0; k < count; k++) {
		if (!w->failed && early[k]->epoch >= i->epoch)
			host_deliver(w, i, early[k]);
		blob_release(early[k]);
	}
}

void host_deliver(struct world *w, struct instance *i, struct blob *b)
{
	struct consensus_event ev;

	memset(&ev, 0, sizeof(ev));
	ev.from = seat_of(w, i, b->from);
	if (i->actor != ACTOR_HONEST)
		actor_hears(w, i, b);
	if (b->epoch > i->epoch) {
		keep_early(w, i, b);
		return;
	}
	if (b->epoch < i->epoch) {
		tell_end(w, i, b);
		return;
	}
	if (!read_message(w, i, b, &ev))
		return;
	host_step(w, i, &ev);
	tell_work(w, i, false);
}

/* --- Life --- */

/* All that an instance of this epoch has to be told but its root. */
static bool configure(struct world *w, struct instance *i, uint32_t number,
		      struct consensus_config *config)
{
	const struct epoch *e = epoch_begin(w, number, i->store.count);

	if (!e)
		return false;
	i->epoch = number;
	i->voter = e->seat[i->who];
	memset(config, 0, sizeof(*config));
	consensus_config_defaults(config);
	config->genesis = w->genesis;
	config->voters = &e->voters;
	config->me = i->voter;
	config->delta_ms = w->config.delta_ms;
	config->delta_max_ms = 16 * w->config.delta_ms;
	select_instance(w, i);
	config->heartbeat_ms = w->config.heartbeat_ms;
	config->interval_ms = w->config.interval_ms;
	config->drift_ms = DRIFT_MS;
	config->window = w->config.window;
	config->announcers = w->config.announcers;
	config->log_position = i->disk.base + i->disk.count;
	config->recalls = w->config.recalls;
	config->sign = fake_sign;
	config->context = &w->keys[i->who];
	return true;
}

static bool make_core(struct world *w, struct instance *i)
{
	struct consensus_config config;
	const struct commit *last = &i->store.commits[i->store.count];
	bool begins = i->store.count > 0 && block_seals(&last->header);
	struct certificate certificate;
	struct block_header genesis;

	if (!configure(w, i,
		       i->store.count == 0 ? WORLD_FIRST_EPOCH
					   : last->header.epoch + begins,
		       &config))
		return false;
	if (i->store.count == 0) {
		block_genesis(&genesis, &config.root.digest, &w->genesis,
			      BEGAN_MS);
		config.root.time_ms = BEGAN_MS;
	} else {
		config.root.view = begins ? 0 : last->header.view;
		config.root.height = last->header.height;
		config.root.time_ms = last->header.time_ms;
		config.root.digest = last->digest;
		if (last->certificate && !begins) {
			struct reader r;

			reader_init(&r, last->certificate,
				    last->certificate_size);
			certificate_read(&r, &certificate);
			config.root_certificate = &certificate;
		}
	}
	i->core = consensus_new(&config);
	return true;
}

void host_forget_records(struct instance *i)
{
	for (size_t k = 0; k < i->lent_count; k++)
		free((void *)i->lent[k].data);
	free(i->lent);
	i->lent = NULL;
	i->lent_count = 0;
}

/* Copies: the disk is compacted while the core may read them again. */
static void lend_records(struct world *w, struct instance *i)
{
	i->lent_count = i->disk.count;
	i->lent = mem_alloc((i->lent_count + 1) * sizeof(*i->lent));
	for (size_t k = 0; k < i->lent_count; k++) {
		const struct log_record *r = &i->disk.records[k];

		i->lent[k].data = mem_copy(r->data, r->size);
		i->lent[k].size = r->size;
	}
	if (consensus_recover(i->core, i->lent, i->lent_count) != ERR_OK)
		world_fail(w, "node %u: its records are not recovered", i->id);
}

static void link_peers(struct world *w, struct instance *i)
{
	for (uint32_t k = 0; k < w->config.instances; k++) {
		struct instance *other = &w->instances[k];
		struct consensus_event ev = {.kind = CONSENSUS_PEER,
					     .from = seat_of(w, i, other->who)};

		if (other->who == i->who || !other->alive ||
		    w->group[other->id] != w->group[i->id])
			continue;
		host_step(w, i, &ev);
		ev.from = seat_of(w, other, i->who);
		host_step(w, other, &ev);
	}
}

/* The state has the block that ends the epoch, and knows who validates now. */
static void turn(struct world *w, struct instance *i)
{
	struct consensus_event ev = {.kind = CONSENSUS_START};
	const struct commit *last = &i->store.commits[i->store.count];
	struct consensus_config config;

	if (!is_at_end(i))
		return;
	if (i->turn_height <= i->store.durable) {
		i->turn_height = i->store.count;
		i->turn_position = i->disk.base + i->disk.count;
	}
	queue(i, i->disk.base + i->disk.count, CONSENSUS_ALL,
	      blob_new(MESSAGE_CERTIFICATE, i->epoch, i->who, last->certificate,
		       last->certificate_size));
	if (!configure(w, i, i->epoch + 1, &config))
		return;
	consensus_config_next(&config, i->core);
	consensus_free(&i->core);
	i->core = consensus_new(&config);
	if (i->lent &&
	    consensus_recover(i->core, i->lent, i->lent_count) != ERR_OK)
		world_fail(w, "node %u: its records are not recovered", i->id);
	world_say(w, i, "begins epoch %u%s", i->epoch,
		  i->voter == CONSENSUS_OBSERVER ? " as an observer" : "");
	i->timer_order = 0;
	i->syncing = false;
	i->behind = false;
	i->work = false;
	host_step(w, i, &ev);
	if (config.recalls)
		link_peers(w, i);
	tell_work(w, i, false);
	deliver_early(w, i);
}

void host_start(struct world *w, struct instance *i)
{
	struct consensus_event ev = {.kind = CONSENSUS_START};

	assert(!i->core);
	i->life++;
	i->alive = true;
	i->syncing = false;
	i->work = false;
	i->timer_order = 0;
	if (!make_core(w, i))
		return;
	lend_records(w, i);
	world_say(w, i, "starts at height %zu with %zu records", i->store.count,
		  i->disk.count);
	host_step(w, i, &ev);
	link_peers(w, i);
	tell_work(w, i, false);
	(void)world_schedule(w, w->now_ms + random_below(&w->random, TICK_MS),
			     HAPPENS_TICK, i);
}

void host_crash(struct world *w, struct instance *i)
{
	size_t durable = (size_t)(i->disk.durable - i->disk.base);
	size_t lost = i->disk.count - durable;

	/* What is said in an epoch is written behind the end of the last. */
	if (i->store.durable < i->turn_height &&
	    i->disk.base + i->disk.count > i->turn_position)
		disk_cut(&i->disk, (size_t)(i->turn_position - i->disk.base));
	lost = i->disk.count - durable;
	i->turn_height = 0;
	forget_early(i);
	i->alive = false;
	i->life++;
	consensus_free(&i->core);
	host_forget_records(i);
	disk_cut(&i->disk,
		 durable + (size_t)random_below(&w->random, lost + 1));
	i->disk.durable = i->disk.base + i->disk.count;
	i->disk.sync_ms = 0;
	i->store.count = i->store.durable;
	count_finalised(i);
	for (size_t k = 0; k < i->outbox_count; k++)
		blob_release(i->outbox[k].blob);
	i->outbox_count = 0;
	world_say(w, i, "crashes; %zu records unsynced, %zu of them lost", lost,
		  durable + lost - i->disk.count);
}

void host_back_up(struct world *w, struct instance *i)
{
	struct backup *b = &i->backup;

	host_drop_backup(i);
	b->taken = true;
	b->height = i->store.durable;
	b->base = i->disk.base;
	b->count = (size_t)(i->disk.durable - i->disk.base);
	b->records = mem_alloc((b->count + 1) * sizeof(*b->records));
	for (size_t k = 0; k < b->count; k++) {
		b->records[k].size = i->disk.records[k].size;
		b->records[k].data = mem_copy(i->disk.records[k].data,
					      i->disk.records[k].size);
	}
	world_say(w, i, "is copied at height %zu", b->height);
}

void host_drop_backup(struct instance *i)
{
	for (size_t k = 0; k < i->backup.count; k++)
		free(i->backup.records[k].data);
	free(i->backup.records);
	memset(&i->backup, 0, sizeof(i->backup));
}

/* What the lost machine had sent and nobody has is gone with it. */
static void drop_sent(struct world *w, const struct instance *i)
{
	for (size_t k = 0; k < w->heap_count; k++) {
		if (w->heap[k].kind == HAPPENS_DELIVERY &&
		    w->heap[k].blob->from == i->who)
			w->heap[k].life = UINT32_MAX;
	}
}

void host_restore_all(struct world *w, struct instance *i)
{
	const struct backup *b = &i->backup;

	assert(!i->alive);
	if (!b->taken)
		return;
	host_restore(w, i, b->height);
	disk_cut(&i->disk, 0);
	for (size_t k = 0; k < b->count; k++)
		disk_append(&i->disk, (struct bytes){b->records[k].data,
						     b->records[k].size});
	i->disk.base = b->base;
	i->disk.durable = b->base + b->count;
	drop_sent(w, i);
	monitor_forget(w, i->who);
	i->is_old = true;
	world_say(w, i, "is its old copy from now on");
}

void host_restore(struct world *w, struct instance *i, size_t height)
{
	assert(!i->alive);
	if (height >= i->store.count)
		return;
	world_say(w, i, "store goes back to height %zu", height);
	i->store.count = i->store.durable = height;
	count_finalised(i);
}

static bool is_kept(const struct world *w, const struct instance *i)
{
	for (uint32_t k = 0; k < w->config.instances; k++) {
		const struct instance *other = &w->instances[k];

		if (other != i && other->actor == ACTOR_HONEST &&
		    other->store.durable >= i->store.count)
			return true;
	}
	return false;
}

/* What no other honest one has on its disk becomes final once more, in later
 * views. The smallest window has no room for them. */
void host_lose_store(struct world *w, struct instance *i)
{
	size_t height = 0;

	if (w->config.window < 32 && !is_kept(w, i))
		return;
	if (i->alive)
		host_crash(w, i);
	if (random_percent(&w->random, 30))
		height = (size_t)random_below(&w->random, i->store.count + 1);
	host_restore(w, i, height);
	(void)world_schedule(w, w->now_ms + 100, HAPPENS_RESTART, i);
}

/* Nothing could be written: the node ends, and is started again and again. */
static void fail_to_write(struct world *w, struct instance *i)
{
	world_say(w, i, "cannot write");
	host_crash(w, i);
	(void)world_schedule(w, w->now_ms + 50 + random_below(&w->random, 200),
			     HAPPENS_RESTART, i);
}

/* --- Ticks --- */

/* One that is a block behind hears of it from consensus; when it stands still
 * it asks. */
static void sync_tick(struct world *w, struct instance *i)
{
	struct consensus_event ev = {.kind = CONSENSUS_SYNCING};
	const struct instance *source = sync_source(w, i, 1);

	if (source && (i->syncing || i->seen_count == i->store.count))
		import(w, i, source);
	i->seen_count = i->store.count;
	source = sync_source(w, i, i->behind ? 1 : 2);
	if ((source != NULL) == i->syncing)
		return;
	i->syncing = source != NULL;
	ev.syncing = i->syncing;
	host_step(w, i, &ev);
}

/* Drop what the core says will not be needed, when its root is durable. */
static void compact(struct instance *i)
{
	size_t durable = (size_t)(i->disk.durable - i->disk.base);
	uint64_t from =
		consensus_log_from(i->core, consensus_root(i->core)->view);
	size_t kept = 0;

	if (i->store.durable != i->store.count || durable != i->disk.count)
		return;
	for (size_t k = 0; k < i->disk.count; k++) {
		struct log_record r = i->disk.records[k];
		struct bytes record = {r.data, r.size};

		if (consensus_record_reaches(record, i->epoch, from))
			i->disk.records[kept++] = r;
		else
			free(r.data);
	}
	i->disk.base += i->disk.count - kept;
	i->disk.count = kept;
}

/* An observer hands its batches to those who can propose them. */
static void forward(struct world *w, const struct instance *i)
{
	uint64_t batches = i->batches & ~i->finalised;

	if (i->voter != CONSENSUS_OBSERVER || batches == 0)
		return;
	for (uint32_t k = 0; k < w->config.instances; k++) {
		const struct instance *other = &w->instances[k];

		if (other->alive && w->group[other->id] == w->group[i->id] &&
		    seat_of(w, i, other->who) != CONSENSUS_OBSERVER)
			world_schedule(w, w->now_ms + 1, HAPPENS_BATCH, other)
				->number = batches;
	}
}

static void tick(struct world *w, struct instance *i)
{
	(void)world_schedule(w, w->now_ms + TICK_MS, HAPPENS_TICK, i);
	sync_tick(w, i);
	forward(w, i);
	if (random_percent(&w->random, 2))
		compact(i);
	if (i->actor != ACTOR_HONEST)
		actor_tick(w, i);
}

/* Where next sets lapse the state may be some blocks behind what is final. */
static uint64_t applied_height(struct world *w, const struct instance *i)
{
	uint64_t behind =
		w->config.next_blocks > 0 ? random_below(&w->random, 3) : 0;

	return i->store.count > behind ? i->store.count - behind : 0;
}

/* Does the state at this height say who is next when the block has its place?
 */
static bool knows_next(const struct world *w, const struct instance *i,
		       uint64_t applied, const struct block_header *h,
		       const struct hash *next)
{
	const struct block_header *parent =
		consensus_block(i->core, &h->parent);

	if (!epoch_may_end(w, i->epoch, applied))
		return false;
	return epoch_lapses(w, i->epoch, h->height) <=
		       epoch_lapses(w, i->epoch, applied + 1) ||
	       (parent && block_seals(parent) &&
		hash_equal(next, &h->set_change));
}

/* By the state as applied. One that names a set that is not there is judged
 * later: this node may only be behind. */
static bool judge(struct world *w, const struct instance *i,
		  const struct happens *asked, enum payload_verdict *verdict)
{
	const struct block_header *h = &asked->header;
	struct happens *again;
	struct hash next;
	uint64_t applied;

	*verdict = h->payload.b[1] == PAYLOAD_MARK_BAD ? PAYLOAD_INVALID
						       : PAYLOAD_VALID;
	if (!block_seals(h))
		return true;
	if (h->epoch != i->epoch || h->view <= consensus_root(i->core)->view)
		return false;
	applied = applied_height(w, i);
	epoch_next_set(w, &next, i->epoch, applied + 1);
	if (!knows_next(w, i, applied, h, &next)) {
		if (asked->number == LOOKS_MAX)
			return false;
		again = world_schedule(w, w->now_ms + 5, HAPPENS_VERDICT, i);
		again->header = *h;
		again->number = asked->number + 1;
		return false;
	}
	if (!hash_equal(&next, &h->set_change))
		*verdict = PAYLOAD_INVALID;
	return true;
}

void host_happens(struct world *w, struct instance *i, const struct happens *h)
{
	struct consensus_event ev;

	memset(&ev, 0, sizeof(ev));
	switch (h->kind) {
	case HAPPENS_TIMER:
		if (h->order != i->timer_order)
			return;
		i->timer_order = 0;
		ev.kind = CONSENSUS_TIMER;
		host_step(w, i, &ev);
		break;
	case HAPPENS_LOG_SYNC:
		if (i->full) {
			fail_to_write(w, i);
			return;
		}
		if (h->number > i->disk.durable)
			i->disk.durable = h->number;
		release(w, i);
		return;
	case HAPPENS_STORE_SYNC:
		if (i->full) {
			fail_to_write(w, i);
			return;
		}
		while (i->store.durable < h->number && !w->failed)
			monitor_commit(w, i, ++i->store.durable);
		return;
	case HAPPENS_VERDICT:
		ev.kind = CONSENSUS_PAYLOAD;
		block_digest(&ev.payload.digest, &w->genesis, &h->header);
		i->batches |= payload_batches(&h->header.payload);
		if (!judge(w, i, h, &ev.payload.verdict))
			return;
		host_step(w, i, &ev);
		break;
	case HAPPENS_BLOCK:
		ev.kind = CONSENSUS_BLOCK;
		ev.block = h->header;
		host_step(w, i, &ev);
		break;
	case HAPPENS_BUILT:
		if (h->header.epoch != i->epoch)
			return;
		ev.kind = CONSENSUS_BUILT;
		ev.built.set_change = h->header.set_change;
		ev.built.view = h->header.view;
		ev.built.nothing = h->number != 0;
		ev.built.time_ms = h->header.time_ms;
		ev.built.payload = h->header.payload;
		host_step(w, i, &ev);
		break;
	case HAPPENS_BATCH:
		i->batches |= h->number;
		if (i->alive)
			tell_work(w, i, true);
		return;
	case HAPPENS_TICK:
		tick(w, i);
		break;
	case HAPPENS_TURN:
		turn(w, i);
		return;
	case HAPPENS_DELIVERY:
	case HAPPENS_CRASH:
	case HAPPENS_RESTART:
	case HAPPENS_PARTITION:
	case HAPPENS_HEAL:
	case HAPPENS_CLOCK:
	case HAPPENS_SLOW:
	case HAPPENS_FULL:
	case HAPPENS_LOSS:
		return;
	}
	tell_work(w, i, false);
}

/* Download of a state snapshot from all peers that have it. Each chunk is
 * verified on arrival and written at its offset, so a later run can resume from
 * the contents of the file. SPEC snapshots 4.2. */
#include "statesync/steps.h"

#include "base/clock.h"

#include <inttypes.h>
#include <stdlib.h>

/* Retry interval for a peer that did not have the snapshot's head. */
#define HEAD_AGAIN_MS 500u
/* Give up after this time without a peer that has or is creating the
 * snapshot. */
#define DESERTED_MS 1200u
/* At most this many heads of several parts are downloaded concurrently, because
 * they are unverified until they are complete. */
#define LONG_HEADS_MAX 4u
#define HERE	       UINT64_MAX

struct download {
	struct join_peers *sources;
	const struct join_source *by;
	struct snapshot_file *file; /* NULL: no head yet */
	uint64_t *asked_ms;	    /* by chunk; 0: never; or HERE */
	uint32_t fresh;		    /* all below it were asked for */
	uint32_t missing;
	uint64_t had, have; /* bytes */
	uint64_t moved_ms;  /* when `have` last grew by a full chunk, to: */
	uint64_t moved_to;
	struct snapshot_parts heads[JOIN_PEERS_MAX]; /* by source; incomplete */
	struct err_text *text;
};

static bool is_chosen(const struct download *d, const struct snapshot_head *h)
{
	return hash_equal(&h->certificate.checkpoint.state_root,
			  &d->by->offer.state_root) &&
	       hash_equal(&h->certificate.checkpoint.block,
			  &d->by->offer.block) &&
	       epoch_chain_certifies(&d->by->lineage, &h->certificate);
}

static void note_here(struct download *d, uint32_t chunk)
{
	d->asked_ms[chunk] = HERE;
	d->missing--;
	d->have += d->file->head->chunks[chunk].size;
}

/* Find the chunks that are already complete, by their hashes. */
static void take_stock(struct download *d)
{
	const struct snapshot_head *head = d->file->head;
	uint8_t *room = mem_alloc(SNAPSHOT_CHUNK_BYTES_MAX);

	free(d->asked_ms);
	d->asked_ms = mem_alloc(head->count * sizeof(*d->asked_ms));
	d->missing = head->count;
	d->fresh = 0;
	d->have = 0;
	for (uint32_t i = 0; i < head->count; i++) {
		const struct bytes raw = {room, head->chunks[i].size};

		if (snapshot_file_read(d->file, room, i, NULL) == ERR_OK &&
		    snapshot_chunk_holds(&head->chunks[i], raw))
			note_here(d, i);
	}
	free(room);
	d->had = d->moved_to = d->have;
	d->moved_ms = clock_mono_ms();
	d->sources->result->resumed = head->count - d->missing;
}

/* ---- Heads ---- */

static bool has_cut(const struct join_source *p,
		    const struct snapshot_head *head)
{
	return p->has_head && hash_equal(&p->cut, &head->cut);
}

static size_t support(const struct join_peers *s,
		      const struct snapshot_head *head)
{
	size_t count = 0;

	for (size_t i = 0; i < s->count; i++)
		count += has_cut(&s->list[i], head);
	return count;
}

static bool serves(const struct download *d, const struct join_source *p)
{
	return d->file && has_cut(p, d->file->head);
}

static enum err begin_file(struct download *d, const struct snapshot_head *head)
{
	const struct join_order *order = d->sources->order;
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, order->data_dir, JOIN_SNAPSHOT);

	/* Pending responses refer to a different chunk list. */
	for (size_t i = 0; i < d->sources->count; i++) {
		struct join_source *p = &d->sources->list[i];

		for (size_t k = 0; serves(d, p) && k < JOIN_SOURCE_ASKS; k++)
			ask_clear(&p->asks[k]);
	}
	snapshot_file_close(&d->file);
	if (!e)
		e = snapshot_file_begin(&d->file, path, head,
					&order->genesis_hash, d->text);
	if (!e)
		take_stock(d);
	return e;
}

static bool is_stalled(const struct download *d, uint64_t times)
{
	return clock_mono_ms() >
	       d->moved_ms + times * d->sources->order->patience_ms;
}

/* A peer can split a correct state into chunks that no other peer serves. The
 * majority's split is chosen as long as no progress is lost. Later, a split is
 * abandoned only if its peers do not deliver. */
static bool takes_over(struct download *d, const struct snapshot_head *head)
{
	struct join_peers *s = d->sources;

	if (!d->file || hash_equal(&head->cut, &d->file->head->cut))
		return !d->file;
	if (!is_stalled(d, 1))
		return d->have == 0 &&
		       support(s, head) > support(s, d->file->head);
	for (size_t i = 0; i < s->count; i++) {
		if (serves(d, &s->list[i]))
			join_source_drop(s, &s->list[i],
					 "listed different chunks than other "
					 "peers and did not send them");
	}
	return true;
}

static enum err take_head(struct download *d, struct join_source *p,
			  struct bytes raw)
{
	struct join_peers *s = d->sources;
	struct err_text why = {"it does not match the certified checkpoint"};
	struct snapshot_head *head;
	enum err e = ERR_OK;

	if (snapshot_head_read(&head, &s->order->genesis_hash, raw, &why) ||
	    !is_chosen(d, head)) {
		join_source_drop(s, p, "sent an invalid state snapshot: %s",
				 why.text);
	} else if (p->has_head && !has_cut(p, head)) {
		join_source_drop(s, p, "sent two conflicting chunk lists");
	} else {
		p->has_head = true;
		p->cut = head->cut;
		if (takes_over(d, head))
			e = begin_file(d, head);
	}
	snapshot_head_free(&head);
	return e;
}

static size_t incomplete_heads(const struct download *d)
{
	size_t count = 0;

	for (size_t i = 0; i < d->sources->count; i++)
		count += d->heads[i].count > 0;
	return count;
}

static void ask_part(struct download *d, struct join_source *p, uint32_t index)
{
	join_source_ask(d->sources, p, &p->asks[0],
			(struct snapshot_question){SNAPSHOT_HEAD,
						   d->by->offer.height, index});
}

static enum err ask_head(struct download *d, struct join_source *p)
{
	struct snapshot_parts *parts = &d->heads[p - d->sources->list];
	struct ask *ask = &p->asks[0];
	enum err e = ERR_OK;

	if (ask_is_open(ask))
		return ERR_OK;
	/* The earlier parts are gone if the peer was disconnected meanwhile. */
	if (ask->state == ASK_HERE && ask->question.index == parts->count) {
		ask->state = ASK_NONE;
		if (!snapshot_parts_add(parts, ask->answer)) {
			e = take_head(d, p,
				      (struct bytes){parts->data, parts->size});
		} else if (incomplete_heads(d) <= LONG_HEADS_MAX) {
			ask_part(d, p, parts->count);
			return ERR_OK;
		}
	} else if (clock_mono_ms() > ask->sent_ms + HEAD_AGAIN_MS) {
		ask_part(d, p, 0);
	}
	snapshot_parts_clear(parts);
	return e;
}

/* ---- Chunks ---- */

static bool is_asked_of(const struct join_source *p, uint32_t chunk)
{
	for (size_t i = 0; i < JOIN_SOURCE_ASKS; i++) {
		if (p->asks[i].state != ASK_FREE &&
		    p->asks[i].question.index == chunk)
			return true;
	}
	return false;
}

static bool is_with_anybody(const struct download *d, uint32_t chunk)
{
	for (size_t i = 0; i < d->sources->count; i++) {
		const struct join_source *p = &d->sources->list[i];

		if (serves(d, p) && is_asked_of(p, chunk))
			return true;
	}
	return false;
}

/* A repeated request would only compete with the chunks that are arriving. */
static bool is_link_busy(const struct download *d)
{
	for (size_t i = 0; i < d->sources->count; i++) {
		const struct join_source *p = &d->sources->list[i];

		for (size_t k = 0; serves(d, p) && k < JOIN_SOURCE_ASKS; k++) {
			if (ask_is_arriving(&p->asks[k]) ||
			    p->asks[k].state == ASK_HERE)
				return true;
		}
	}
	return false;
}

/* Pick a chunk that has not been requested yet, or else an overdue chunk. */
static bool pick(struct download *d, const struct join_source *p,
		 uint32_t *chunk)
{
	const uint32_t count = d->file->head->count;
	const uint64_t now = clock_mono_ms();

	while (d->fresh < count && d->asked_ms[d->fresh] != 0)
		d->fresh++;
	*chunk = d->fresh;
	for (uint32_t i = 0; *chunk == count && i < count; i++) {
		if (d->asked_ms[i] != HERE && !is_asked_of(p, i) &&
		    ((now > d->asked_ms[i] + JOIN_OVERDUE_MS &&
		      !is_link_busy(d)) ||
		     !is_with_anybody(d, i)))
			*chunk = i;
	}
	if (*chunk < count)
		d->asked_ms[*chunk] = now;
	return *chunk < count;
}

/* On a slow link, request one chunk at a time, or all would be overdue. */
static void note_pace(struct download *d, struct join_source *p,
		      const struct ask *ask)
{
	const uint64_t now = clock_mono_ms();

	d->sources->chunk_ms = now;
	transfer_pace_note(&d->sources->pace, ask->answer.size,
			   now - ask->sent_ms);
	if (now > ask->sent_ms + JOIN_OVERDUE_MS)
		p->window = 0;
	else if (p->window + 1 < JOIN_SOURCE_ASKS)
		p->window++;
	if (d->have >= d->moved_to + SNAPSHOT_CHUNK_BYTES_MAX) {
		d->moved_to = d->have;
		d->moved_ms = now;
	}
}

static enum err take_chunk(struct download *d, struct join_source *p,
			   const struct ask *ask)
{
	const struct join_teller *teller = &d->sources->order->teller;
	const struct snapshot_head *head = d->file->head;
	const uint32_t chunk = ask->question.index;
	enum err e;

	if (ask->state == ASK_NONE) {
		join_source_name(
			d->sources, p,
			"stopped serving the snapshot during the download");
		join_source_forget(p);
		if (++p->broken_offers >= BROKEN_OFFERS_MAX)
			join_source_drop(
				d->sources, p,
				"repeatedly stopped serving the snapshot");
		return ERR_OK;
	}
	if (!snapshot_chunk_holds(&head->chunks[chunk], ask->answer)) {
		join_source_drop(d->sources, p,
				 "sent an invalid chunk (number %u)", chunk);
		return ERR_OK;
	}
	note_pace(d, p, ask);
	if (d->asked_ms[chunk] == HERE)
		return ERR_OK;
	e = snapshot_file_write(d->file, chunk, ask->answer.data, d->text);
	note_here(d, chunk);
	p->peer->chunks++;
	teller->progress(teller->context, d->had, d->have, head->bytes);
	return e;
}

static enum err ask_chunks(struct download *d, struct join_source *p)
{
	struct snapshot_question q = {SNAPSHOT_CHUNK, d->by->offer.height, 0};
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < JOIN_SOURCE_ASKS; i++) {
		struct ask *ask = &p->asks[i];

		if (ask_is_open(ask))
			continue;
		if (ask->question.topic == SNAPSHOT_CHUNK)
			e = take_chunk(d, p, ask);
		ask_clear(ask);
		if (i <= p->window && serves(d, p) && pick(d, p, &q.index))
			join_source_ask(d->sources, p, ask, q);
	}
	return e;
}

/* ---- All of it ---- */

/* Report a peer that has not contributed and has not been reported yet. */
static void name_idle(const struct download *d, struct join_source *p)
{
	if (p->offer.height > 0 && p->offer.height < d->by->offer.height &&
	    !p->has_head)
		join_source_name(
			d->sources, p,
			"offered an older snapshot, at height %" PRIu64,
			p->offer.height);
	for (size_t i = 0; i < JOIN_SOURCE_ASKS; i++) {
		if (p->asks[i].state == ASK_SENT &&
		    !ask_is_arriving(&p->asks[i]) &&
		    clock_mono_ms() >= p->asks[i].began_ms + JOIN_OVERDUE_MS &&
		    clock_mono_ms() >= p->heard_ms + JOIN_OVERDUE_MS / 2)
			join_source_name(d->sources, p, "stopped responding");
	}
}

/* A "none" response takes one round trip. A peer that keeps sending it is not
 * waited for. */
static bool gives_hope(const struct join_source *p)
{
	const struct ask *ask = &p->asks[0];

	return p->has_head ||
	       (ask_is_open(ask) &&
		(!p->lacked_head || p->heard_ms > ask->began_ms));
}

static enum err fetch(struct download *d)
{
	struct join_peers *s = d->sources;
	uint64_t hoped_ms = clock_mono_ms();
	enum err e = ERR_OK;

	while (!e && (!d->file || d->missing > 0)) {
		join_peers_turn(s);
		for (size_t i = 0; !e && i < s->count; i++) {
			struct join_source *p = &s->list[i];

			if (!join_source_is_usable(s, p)) {
				snapshot_parts_clear(&d->heads[i]);
				continue;
			}
			p->lacked_head |= p->asks[0].state == ASK_NONE;
			e = serves(d, p) ? ask_chunks(d, p) : ask_head(d, p);
			if (gives_hope(p) && is_stalled(d, MAKING_PATIENCE))
				join_source_drop(s, p,
						 "did not send the snapshot "
						 "that it offered");
			if (gives_hope(p))
				hoped_ms = clock_mono_ms();
		}
		if (!e && clock_mono_ms() > hoped_ms + DESERTED_MS)
			e = ERR_NO_SOURCE;
	}
	return e;
}

enum err download(struct join_peers *s, struct snapshot_file **file,
		  const struct join_source *by, struct err_text *text)
{
	struct download d = {.sources = s,
			     .by = by,
			     .file = *file,
			     .moved_ms = clock_mono_ms(),
			     .text = text};
	enum err e;

	join_peers_forget(s);
	if (d.file && is_chosen(&d, d.file->head))
		take_stock(&d);
	else
		snapshot_file_close(&d.file);
	e = fetch(&d);
	for (size_t i = 0; !e && i < s->count; i++)
		name_idle(&d, &s->list[i]);
	for (size_t i = 0; i < s->count; i++)
		snapshot_parts_clear(&d.heads[i]);
	join_peers_forget(s);
	free(d.asked_ms);
	*file = d.file;
	return e;
}

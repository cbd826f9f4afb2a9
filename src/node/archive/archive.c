#include "node/archive/internal.h"

#include "base/clock.h"
#include "node/commit/commit.h"

#include <stdlib.h>

#define TICK_S 0.1

_Static_assert(ARCHIVE_PLACES_MAX <= ADMIN_OLDER_IDS, "all places are told");

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct archive *a = w->data;

	(void)events;
	search_look(a);
	fetch_look(a);
	archive_server_look(a);
	fetch_queue_expire(a);
	if (!a->wants && !a->orders)
		ev_timer_stop(loop, w);
}

void archive_stir(struct archive *a)
{
	if (ev_is_pending(&a->timer))
		return;
	ev_timer_stop(a->node->loop, &a->timer);
	ev_timer_set(&a->timer, 0., TICK_S);
	ev_timer_start(a->node->loop, &a->timer);
}

void archive_open(struct node *n)
{
	struct archive *a = mem_alloc(sizeof(*a));

	a->node = n;
	a->opened_ms = clock_mono_ms();
	ev_timer_init(&a->timer, on_timer, 0., TICK_S);
	a->timer.data = a;
	n->archive = a;
}

void archive_close(struct node *n)
{
	struct archive *a = n->archive;

	if (!a)
		return;
	ev_timer_stop(n->loop, &a->timer);
	background_job_cancel(&a->fetch.chore);
	transfer_end(&a->fetch.transfer);
	transfer_end(&a->search.transfer);
	block_range_fini(&a->fetch.fallback.excerpt);
	fetch_queue_free(a);
	archive_server_free(a);
	free(a);
	n->archive = NULL;
}

void archive_on_answer(struct node *n, const struct public_key *peer,
		       struct bytes body)
{
	struct archive *a = n->archive;
	struct archive_message m;

	if (!archive_answer_read(&m, body)) {
		net_peer_penalise(n->net, peer, 20,
				  "malformed archive response");
		return;
	}
	if (a->search.state == SEARCH_ASKING)
		transfer_take(a, &a->search.transfer, peer, &m);
	if (a->fetch.state == FETCH_ASKING)
		transfer_take(a, &a->fetch.transfer, peer, &m);
	if (a->fetch.state == FETCH_CONFIRMING)
		witnesses_take(&a->fetch.witnesses, peer, &m);
	archive_stir(a);
}

/* --- Where to read --- */

static enum err borrow(struct node *n, struct shelf *out,
		       const struct archive_question *q, struct err_text *text)
{
	const struct fetch_item *w;
	enum err e;

	*out = (struct shelf){.store = n->store};
	if (q->height == 0 || q->height > commit_base(n))
		return ERR_OK;
	e = fetch_queue_get(n->archive, &w, q, text);
	if (e)
		return e;
	out->store = w->excerpt.store;
	out->outcomes = &w->excerpt.outcomes;
	out->told_by = w->confirmed ? NULL : &w->source;
	out->has_unverified_account =
		!w->confirmed && w->excerpt.unmatched &&
		((w->excerpt.unmatched >> (q->height - w->excerpt.first)) & 1);
	return ERR_OK;
}

enum err archive_block(struct node *n, struct shelf *out, uint64_t height,
		       struct err_text *text)
{
	const uint64_t left = commit_base(n) + 1 - height;
	const struct archive_question q = {
		.topic = ARCHIVE_EXCERPT,
		.height = height,
		.count = (uint8_t)(left < ARCHIVE_BLOCKS_MAX
					   ? left
					   : ARCHIVE_BLOCKS_MAX),
	};

	return borrow(n, out, &q, text);
}

uint64_t archive_next_height(const struct node *n, uint64_t height)
{
	const uint64_t next = sources_next_height(n->archive, height);

	return next <= commit_base(n) ? next : commit_base(n) + 1;
}

enum err archive_checkpoint(struct node *n, struct shelf *out, uint64_t height,
			    struct err_text *text)
{
	const struct archive_question q = {.topic = ARCHIVE_CHECKPOINT,
					   .height = height};
	const struct store_key key = key_checkpoint(height);

	*out = (struct shelf){.store = n->store};
	return blockstore_has(n->store, &key) ? ERR_OK
					      : borrow(n, out, &q, text);
}

static enum err find_older(struct node *n, struct shelf *out, uint64_t *height,
			   const struct hash *id, struct err_text *text)
{
	const struct archive_question q = {.topic = ARCHIVE_PLACES,
					   .height = commit_base(n),
					   .id = *id,
					   .begins = ARCHIVE_DIGITS};
	const struct fetch_item *w;
	struct tx_way *way;
	enum err e;

	/* A transaction in the mempool has an unused nonce, so no block has
	 * it. */
	if (commit_base(n) == 0 || txpool_find(n->txpool, id, &way))
		return ERR_NOT_FOUND;
	e = fetch_queue_get(n->archive, &w, &q, text);
	if (e)
		return e;
	*height = w->places.list[0].height;
	if (w->places.count > 0)
		return ERR_OK;
	out->searched_from = w->searched_from;
	return err_set(text, ERR_NOT_FOUND, "%s", w->why.text);
}

enum err archive_tx(struct node *n, struct shelf *out, const struct hash *id,
		    struct err_text *text)
{
	uint64_t height;
	uint32_t index;
	enum err e;

	*out = (struct shelf){.store = n->store};
	if (commit_base(n) == 0)
		return ERR_OK;
	e = blockstore_find_tx(n->store, id, &height, &index);
	if (e == ERR_NOT_FOUND)
		e = find_older(n, out, &height, id, text);
	return e ? e : archive_block(n, out, height, text);
}

/* --- For the admin socket --- */

static enum err fetch_ids(struct node *n, struct admin_fetched *out,
			  const struct admin_need *need)
{
	struct archive_question q = {.topic = ARCHIVE_PLACES,
				     .height = commit_base(n)};
	const struct fetch_item *w;
	enum err e;

	if (!archive_question_set_id(&q, need->begins, need->ends))
		return ERR_OK;
	e = fetch_queue_get(n->archive, &w, &q, NULL);
	if (e)
		return e;
	/* Blocks pruned since the search began have not been searched. */
	out->searched_from =
		w->question.height < q.height ? q.height + 1 : w->searched_from;
	out->is_told = out->searched_from == 1 && !w->confirmed;
	out->told_by = w->source;
	out->id_count = w->places.count;
	for (uint32_t i = 0; i < w->places.count; i++)
		out->ids[i] = w->places.list[i].id;
	return ERR_OK;
}

enum err archive_fetch(void *ctx, struct admin_fetched *out,
		       const struct admin_need *need, struct err_text *text)
{
	struct node *n = ctx;
	struct shelf shelf = {.store = n->store};
	enum err e = ERR_OK;

	if (commit_base(n) == 0)
		return ERR_OK;
	switch (need->kind) {
	case ADMIN_NEED_BLOCK:
		e = archive_block(n, &shelf, need->height, text);
		break;
	case ADMIN_NEED_CHECKPOINT:
		e = archive_checkpoint(n, &shelf, need->height, text);
		break;
	case ADMIN_NEED_TX:
		e = archive_tx(n, &shelf, &need->tx, text);
		break;
	case ADMIN_NEED_IDS:
		return fetch_ids(n, out, need);
	}
	out->searched_from = shelf.searched_from;
	out->is_older = shelf.store != n->store;
	out->is_told = shelf.told_by != NULL;
	if (shelf.told_by)
		out->told_by = *shelf.told_by;
	return e;
}

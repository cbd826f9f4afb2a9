/* Transfer of one response from one peer, in pieces and with a deadline. */
#include "node/archive/internal.h"

#include "base/clock.h"
#include "base/log.h"
#include "net/inflow.h"

#include <stdlib.h>
#include <string.h>

#define PATIENCE_MS 10000u /* limit for a peer that sends "later", */
#define PIECE_MS    1000u  /* plus this for each piece */
/* The time for a slow link. A shunned peer has no such limit, because all other
 * peers were tried first. */
#define SLOW_LINK_MS 30000u
#define AHEAD_MS     (SILENCE_MS / 2)

void transfer_send(struct archive *a, const struct public_key *peer,
		   const struct archive_question *q, uint32_t offset)
{
	const struct archive_message m = {.question = *q, .offset = offset};
	uint8_t raw[ARCHIVE_HEAD_BYTES];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	archive_request_write(&w, &m);
	if (net_send(a->node->net, peer, wire_kind_class(WIRE_ARCHIVE_REQUEST),
		     WIRE_ARCHIVE_REQUEST, raw, w.size) != ERR_OK)
		log_debug(NET, "cannot send an archive request");
}

static void await_piece(struct archive *a, struct transfer *t)
{
	t->heard_ms = 0;
	transfer_timer_start(&t->timer, net_inflow(a->node->net, &t->peer),
			     SILENCE_MS, ARCHIVE_PIECE_BYTES);
}

/* Repeat only after a "later" response, or the peer would send everything
 * twice. */
static void ask(struct archive *a, struct transfer *t)
{
	t->asked_ms = clock_mono_ms();
	t->requested = t->size;
	await_piece(a, t);
	transfer_send(a, &t->peer, &t->question, t->size);
}

/* A server discards a document of which no piece is requested for SILENCE_MS,
 * and one piece can take longer. It refuses an offset beyond the end. */
static void ask_ahead(struct archive *a, struct transfer *t, uint64_t now)
{
	const uint64_t next = t->requested + ARCHIVE_PIECE_BYTES;

	if (t->question.topic != ARCHIVE_EXCERPT ||
	    now < t->asked_ms + AHEAD_MS ||
	    next >= (t->data ? t->total : ARCHIVE_DOCUMENT_BYTES))
		return;
	t->asked_ms = now;
	t->requested = (uint32_t)next;
	transfer_send(a, &t->peer, &t->question, t->requested);
}

enum err transfer_begin(struct archive *a, struct transfer *t,
			struct asked *asked, const struct archive_question *q,
			uint64_t until_ms)
{
	const uint64_t now = clock_mono_ms();
	enum err e;

	transfer_end(t);
	if (until_ms && now >= until_ms)
		return ERR_NOT_FOUND;
	e = sources_next(a, &t->peer, asked, q);
	if (e)
		return e;
	t->question = *q;
	t->question.height = sources_height_for(a, &t->peer, q);
	t->began_ms = t->checked_ms = now;
	if (!until_ms)
		t->spare_ms = sources_is_shunned(a, &t->peer) ? UINT64_MAX
							      : SLOW_LINK_MS;
	t->until_ms = until_ms ? until_ms : now + PATIENCE_MS;
	ask(a, t);
	return ERR_OK;
}

static bool is_whole(const struct transfer *t)
{
	return t->data && t->size == t->total;
}

void transfer_take(struct archive *a, struct transfer *t,
		   const struct public_key *peer,
		   const struct archive_message *m)
{
	if (t->refused || is_whole(t) || !public_key_equal(peer, &t->peer) ||
	    !archive_question_equal(&m->question, &t->question))
		return;
	/* The peer has postponed a request that was sent ahead. */
	if (m->status == ARCHIVE_LATER && m->offset > t->size &&
	    m->offset <= t->requested)
		t->requested =
			m->offset > ARCHIVE_PIECE_BYTES
				? m->offset - (uint32_t)ARCHIVE_PIECE_BYTES
				: 0;
	if (m->offset != t->size)
		return;
	t->heard_ms = clock_mono_ms();
	if (m->status == ARCHIVE_LATER)
		return;
	t->refused = m->status == ARCHIVE_NONE ||
		     (t->data && m->total != t->total) ||
		     (m->total > ARCHIVE_PIECE_BYTES &&
		      t->question.topic != ARCHIVE_EXCERPT);
	if (t->refused)
		return;
	t->total = m->total;
	if (!t->data)
		t->data = mem_resize(NULL, (size_t)t->total + 1);
	if (m->piece.size > 0)
		memcpy(t->data + t->size, m->piece.data, m->piece.size);
	t->size += (uint32_t)m->piece.size;
	t->until_ms += PIECE_MS;
	if (t->size <= t->requested)
		await_piece(a, t);
	else if (!is_whole(t))
		ask(a, t);
}

/* Time in which a piece is arriving does not count towards the deadline.
 * Returns true if the peer is silent or too slow. */
static bool follow_piece(struct archive *a, struct transfer *t, uint64_t now)
{
	const uint64_t passed_ms = now - t->checked_ms;
	const bool is_overdue =
		!t->heard_ms && sync_is_overdue(a->node, &t->timer, &t->peer);

	t->checked_ms = now;
	if (t->heard_ms || !transfer_timer_is_receiving(&t->timer))
		return is_overdue;
	if (passed_ms <= t->spare_ms) {
		t->spare_ms -= passed_ms;
		t->until_ms += passed_ms;
	}
	ask_ahead(a, t, now);
	return false;
}

static enum err conclude(struct archive *a, const struct transfer *t,
			 bool wasted_time)
{
	if (wasted_time)
		sources_shun(a, &t->peer);
	return is_whole(t) ? ERR_OK : ERR_NOT_FOUND;
}

enum err transfer_look(struct archive *a, struct transfer *t)
{
	const uint64_t now = clock_mono_ms(), took_ms = now - t->began_ms;
	const uint64_t pieces = t->size / ARCHIVE_PIECE_BYTES;
	const bool slow = took_ms >= SILENCE_MS + pieces * PIECE_MS;

	if (is_whole(t))
		return conclude(a, t, slow);
	if (t->refused || !net_peer_is_up(a->node->net, &t->peer))
		return conclude(a, t, slow || pieces > 0);
	/* Earlier peers may have used up nearly all of the time. */
	if (follow_piece(a, t, now) || now >= t->until_ms)
		return conclude(a, t, took_ms >= OPINIONS_MS / 2);
	if (t->heard_ms && now >= t->heard_ms + ASK_AGAIN_MS)
		ask(a, t);
	return ERR_BUSY;
}

void transfer_end(struct transfer *t)
{
	free(t->data);
	memset(t, 0, sizeof(*t));
}

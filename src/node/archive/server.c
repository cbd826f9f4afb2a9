/* Server for the archive requests of peers. A thread builds one response at a
 * time. The event loop sends it in pieces, and charges the reading and sending
 * to the peer's share. */
#include "node/archive/internal.h"

#include "base/clock.h"
#include "base/log.h"
#include "node/archive/response.h"
#include "node/commit/commit.h"
#include "node/sync/serve.h"

#include <stdlib.h>
#include <utlist.h>

#define ORDERS_MAX	 64u /* Validators are served beyond that. */
#define ORDERS_OF_A_PEER 3u
#define THREAD_COST	 ((size_t)16 * 1024)
#define LATER_MS	 500u /* Deadline for sending a "later" response. */
#define YIELD_MS	 1000u

struct order {
	enum order_state { ORDER_WAITING, ORDER_MAKING, ORDER_MADE } state;
	struct archive *archive;
	struct public_key peer;
	struct archive_question question;
	struct archive_response document;
	uint32_t sent; /* bytes of it */
	bool of_validator;
	uint64_t came_ms;  /* monotonic */
	uint64_t since_ms; /* when it was asked for last, or a piece went */
	bool told;	   /* "later" was sent */
	struct order *prev, *next;
};

static void send_answer(struct node *n, const struct public_key *peer,
			const struct archive_message *m)
{
	const size_t size = ARCHIVE_HEAD_BYTES + m->piece.size;
	struct writer w;

	/* Charging a disconnected peer would recreate its share. */
	if (!net_peer_is_up(n->net, peer))
		return;
	writer_init(&w, mem_resize(NULL, size), size);
	archive_answer_write(&w, m);
	serve_charge(n, peer, w.size);
	if (net_send(n->net, peer, wire_kind_class(WIRE_ARCHIVE), WIRE_ARCHIVE,
		     w.data, w.size) != ERR_OK)
		log_debug(NET, "cannot send an archive response");
	free(w.data);
}

static void send_status(const struct order *o, enum archive_status status)
{
	const struct archive_message m = {.question = o->question,
					  .status = (uint8_t)status};

	send_answer(o->archive->node, &o->peer, &m);
}

static void forget(struct archive *a, struct order *o)
{
	DL_DELETE(a->orders, o);
	free(o->document.w.data);
	free(o);
}

static void send_piece(struct order *o)
{
	const struct writer *w = &o->document.w;
	struct archive_message m = {.question = o->question,
				    .offset = o->sent,
				    .total = (uint32_t)w->size};

	m.piece = (struct bytes){w->data + o->sent, archive_piece_size(&m)};
	send_answer(o->archive->node, &o->peer, &m);
	o->sent += (uint32_t)m.piece.size;
	o->since_ms = clock_mono_ms();
	if (o->sent == m.total)
		forget(o->archive, o);
}

/* From a view: blocks may be pruned meanwhile. */
static enum err make(void *context, const atomic_bool *stop,
		     struct err_text *text)
{
	struct order *o = context;
	struct store *view = store_view(o->archive->node->store);
	enum err e = archive_response_make(&o->document, view, &o->question,
					   &o->archive->outcomes, stop);

	(void)text;
	store_close(&view);
	return e;
}

static void on_made(void *context, enum err e, const char *text)
{
	struct order *o = context;
	struct archive *a = o->archive;

	(void)text;
	o->state = ORDER_MADE;
	if (net_peer_is_up(a->node->net, &o->peer))
		serve_charge(a->node, &o->peer, THREAD_COST + o->document.cost);
	if (e) {
		send_status(o, ARCHIVE_NONE);
		forget(a, o);
	} else {
		send_piece(o);
	}
	archive_stir(a);
}

/* Only an excerpt has several pieces and stays in memory until its peer has
 * fetched them. Validators have a separate memory budget. */
static bool has_room(const struct archive *a, const struct order *wanted)
{
	const struct order *o;
	size_t held = 0;

	if (wanted->question.topic != ARCHIVE_EXCERPT)
		return true;
	DL_FOREACH (a->orders, o) {
		if (o->state != ORDER_MADE)
			continue;
		if (public_key_equal(&o->peer, &wanted->peer))
			return false;
		if (o->of_validator == wanted->of_validator)
			held += o->document.w.size;
	}
	return held < ARCHIVE_DOCUMENT_BYTES;
}

/* Confirmation requests go first, then requests of validators. Their head start
 * is bounded, so that they cannot starve the others. */
static uint64_t turn_ms(const struct order *o)
{
	return o->came_ms + (o->of_validator ? 0 : YIELD_MS) +
	       (o->question.topic == ARCHIVE_WITNESS ? 0 : 2 * YIELD_MS);
}

static void make_next(struct archive *a)
{
	struct order *o, *first = NULL;

	DL_FOREACH (a->orders, o)
		if (o->state == ORDER_WAITING &&
		    (!first || turn_ms(o) < turn_ms(first)) && has_room(a, o))
			first = o;
	if (!first)
		return;
	first->state = ORDER_MAKING;
	background_job_start(&a->making, a->node->loop, make, on_made, first);
}

void archive_server_look(struct archive *a)
{
	const uint64_t now = clock_mono_ms();
	struct order *o, *next;

	if (!a->making)
		make_next(a);
	DL_FOREACH_SAFE(a->orders, o, next)
	{
		if (o->state != ORDER_MAKING &&
		    now >= o->since_ms + SILENCE_MS) {
			forget(a, o);
		} else if (o->state != ORDER_MADE && !o->told &&
			   now >= o->came_ms + LATER_MS) {
			o->told = true;
			send_status(o, ARCHIVE_LATER);
		}
	}
}

void archive_server_free(struct archive *a)
{
	background_job_cancel(&a->making);
	free(a->outcomes.list);
	while (a->orders)
		forget(a, a->orders);
}

/* --- Requests --- */

static struct order *find(const struct archive *a,
			  const struct public_key *peer,
			  const struct archive_question *q)
{
	struct order *o = a->orders;

	while (o && !(public_key_equal(&o->peer, peer) &&
		      archive_question_equal(&o->question, q)))
		o = o->next;
	return o;
}

/* False: there is no room for it now. */
static bool enter(struct archive *a, const struct public_key *peer,
		  const struct archive_question *q)
{
	const bool of_validator = electorate_find(&a->node->voters, peer) >= 0;
	uint32_t all = 0, own = 0;
	struct order *o;

	DL_FOREACH (a->orders, o) {
		all++;
		own += public_key_equal(&o->peer, peer);
	}
	if (own >= ORDERS_OF_A_PEER || (all >= ORDERS_MAX && !of_validator))
		return false;
	o = mem_alloc(sizeof(*o));
	o->archive = a;
	o->peer = *peer;
	o->question = *q;
	o->of_validator = of_validator;
	o->came_ms = o->since_ms = clock_mono_ms();
	DL_APPEND(a->orders, o);
	archive_stir(a);
	return true;
}

/* Fast path, so that a peer that polls for a new transaction is not queued. */
static bool is_nowhere(const struct node *n, const struct archive_question *q)
{
	uint64_t height;
	uint32_t index;
	enum err e;

	if (q->topic != ARCHIVE_PLACES || q->begins != ARCHIVE_DIGITS)
		return false;
	e = blockstore_find_tx(n->store, &q->id, &height, &index);
	return e ? e == ERR_NOT_FOUND : height > q->height;
}

/* True: *m is the answer. */
static bool take_request(struct node *n, const struct public_key *peer,
			 struct archive_message *m)
{
	struct order *o = find(n->archive, peer, &m->question);

	m->status = ARCHIVE_LATER;
	if (o && o->state == ORDER_WAITING)
		o->since_ms = clock_mono_ms();
	if (!serve_may_read(n, peer))
		return true;
	if (o && o->state == ORDER_MADE && m->offset == o->sent) {
		send_piece(o);
		return false;
	}
	if (o)
		return true;
	if (m->offset > 0 || m->question.height > commit_durable_height(n))
		m->status = ARCHIVE_NONE;
	else if (is_nowhere(n, &m->question))
		m->status = ARCHIVE_HERE;
	else
		return !enter(n->archive, peer, &m->question);
	return true;
}

void archive_on_request(struct node *n, const struct public_key *peer,
			struct bytes body)
{
	struct archive_message m;

	if (!archive_request_read(&m, body))
		net_peer_penalise(n->net, peer, 20,
				  "malformed archive request");
	else if (take_request(n, peer, &m))
		send_answer(n, peer, &m);
}

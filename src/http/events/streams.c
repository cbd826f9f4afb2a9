/* Server-sent event streams.
 *
 * A stream is a cursor. It reads from the feed, or from the node's store if its
 * position is older than the feed. It reads only when its socket accepts data,
 * so nothing accumulates for a slow reader. */
#include "http/events/streams.h"

#include "base/arena.h"
#include "base/assert.h"
#include "http/events/audience.h"
#include "http/server.h"
#include "http/events/status.h"
#include "http/events/tallies.h"

#include <utlist.h>

#define SLICE_STREAMS	24u
#define SLICE_TALLIES	6u
#define SLICE_PAUSE_S	0.002
#define KEEP_ALIVE_MS	20000u /* plus up to 50% of jitter */
#define RETRY_MS	1000u
#define RETRY_SPREAD_MS 4000u /* plus 1 ms for each open stream */
#define FETCH_AGAIN_S	0.25
/* Divides the interval of keep-alives during a meeting, so that a phone notices
 * a dead connection well within a countdown. */
#define MEETING_SPEED_UP 4.
/* Limits on the work of sharing one page with other streams: events filtered
 * and bytes copied. */
#define SHARE_EVENTS 65536u
#define SHARE_BYTES  (256u << 10)

enum stream_state {
	STREAM_WRITING,	  /* the library is sending its output */
	STREAM_LISTENING, /* at the feed's end, in the audience */
	STREAM_WATCHING,  /* the same, and waits for tallies */
	STREAM_DUE,	  /* has more to write, and waits for its slice */
	STREAM_BEHIND,	  /* waits to fetch a page from the store */
	STREAM_FETCHING,
	STREAM_RESTING, /* the node is fetching a block from peers */
	STREAM_STATES,
};

struct stream {
	struct streams *all;
	struct request *request; /* whose `held` is being written */
	size_t written;
	enum stream_state state;
	struct listener listener;
	struct cursor cursor;
	uint64_t status_seen;
	bool owes_id;
	bool has_ended;
	struct buffer *error; /* sent before the stream ends */
	double alive_s;	      /* between keep-alives, outside a meeting */
	bool is_in_meeting;
	ev_timer timer;
	struct stream *prev, *next; /* of the same state */
};

struct streams {
	struct ev_loop *loop;
	struct calls *calls;
	const _Atomic uint64_t *height;
	struct feed *feed; /* NULL while nobody listens */
	struct tallies *tallies, *proofs;
	struct status *status; /* NULL while no stream has that type */
	struct audience audience;
	struct stream *in[STREAM_STATES];
	uint32_t count, tally_listeners, proof_listeners, status_listeners;
	uint32_t unswept;   /* watching streams that may lack a tally */
	struct waiter page; /* of the one stream that is fetching */
	uint64_t page_round;
	ev_timer slice;
};

static uint32_t random_below(uint32_t bound)
{
	uint32_t value;

	random_bytes(&value, sizeof(value));
	return value % bound;
}

/* --- States --- */

static bool wants(const struct stream *s, uint32_t type)
{
	return s->listener.filter.types >> type & 1;
}

static bool wants_tallies(const struct stream *s)
{
	return wants(s, EVENT_TALLY) || wants(s, EVENT_PROOF);
}

static bool is_in_audience(const struct stream *s)
{
	return s->state == STREAM_LISTENING || s->state == STREAM_WATCHING;
}

static void plan_slice(struct streams *all)
{
	if (!ev_is_active(&all->slice))
		ev_timer_again(all->loop, &all->slice);
}

static void leave_state(struct stream *s)
{
	struct streams *all = s->all;

	DL_DELETE(all->in[s->state], s);
	if (s->state == STREAM_FETCHING)
		calls_cancel(all->calls, &all->page);
	if (is_in_audience(s)) {
		/* No event since it began listening matched its filter, except
		 * perhaps a tally. */
		const struct cursor end = feed_end(all->feed);

		audience_leave(&all->audience, &s->listener);
		if (s->state == STREAM_LISTENING)
			s->cursor.next_notice = end.next_notice;
		if (place_is_before(s->cursor.next, end.next))
			s->cursor.next = end.next;
	}
}

static void set_state(struct stream *s, enum stream_state state)
{
	struct streams *all = s->all;

	leave_state(s);
	s->state = state;
	DL_APPEND(all->in[state], s);
	if (state == STREAM_WRITING)
		request_resume(s->request);
	else if (is_in_audience(s))
		audience_join(&all->audience, &s->listener);
	else
		plan_slice(all);
}

static void wake(void *arg, bool is_personal)
{
	struct stream *s = arg;

	set_state(s, STREAM_DUE);
	if (is_personal) {
		DL_DELETE(s->all->in[STREAM_DUE], s);
		DL_PREPEND(s->all->in[STREAM_DUE], s);
	}
}

void stream_end(struct stream *s, const struct answer *why)
{
	if (why && !s->has_ended)
		s->error = buffer_share(why->body);
	s->has_ended = true;
	if (s->state != STREAM_WRITING)
		set_state(s, STREAM_WRITING);
}

/* Takes ownership of `text`. */
static void set_output(struct stream *s, struct buffer *text)
{
	s->written = 0;
	request_hold(s->request, text->size > 0 ? text : NULL);
	buffer_drop(&text);
}

/* --- Catching up --- */

/* All events of the given types between two positions. */
struct page {
	uint64_t types;
	struct place from, end;
	size_t count;
	struct event events[PAGE_EVENTS];
};

static bool page_serves(const struct page *p, const struct stream *s)
{
	return !(s->listener.filter.types & EVENT_STORED_TYPES & ~p->types) &&
	       !place_is_before(s->cursor.next, p->from) &&
	       place_is_before(s->cursor.next, p->end);
}

/* Returns the bytes that the stream has to write now. */
static size_t read_page(struct stream *s, const struct page *p)
{
	struct request *r = s->request;

	s->written = 0;
	for (size_t i = 0; i < p->count; i++) {
		const struct event *event = &p->events[i];

		if (!place_is_before(event->place, s->cursor.next) &&
		    filter_passes(&s->listener.filter, event))
			request_hold_more(r, event->text->data,
					  event->text->size);
	}
	s->cursor.next = p->end;
	if (r->held || s->owes_id || feed_has(s->all->feed, p->end))
		set_state(s, STREAM_DUE);
	return r->held ? r->held->size : 0;
}

/* After a restart, thousands of streams lag at the same time, and fetching for
 * each in turn would never catch up. A fetched page is therefore given to every
 * lagging stream that can use it. */
static void share_page(struct streams *all, const struct page *p)
{
	struct stream *s = all->in[STREAM_BEHIND], *next;
	size_t events = 0, bytes = 0;

	for (; s && events < SHARE_EVENTS && bytes < SHARE_BYTES; s = next) {
		next = s->next;
		if (!page_serves(p, s))
			continue;
		events += p->count;
		bytes += read_page(s, p);
	}
}

static void take_page(struct stream *s, const json_t *answer)
{
	const json_t *events = json_object_get(answer, "events");
	struct page p = {.types = s->listener.filter.types,
			 .from = s->cursor.next,
			 .end = place_of(answer),
			 .count = json_array_size(events)};

	assert(p.count <= PAGE_EVENTS);
	for (size_t i = 0; i < p.count; i++)
		event_init(&p.events[i], json_array_get(events, i));
	read_page(s, &p);
	set_state(s, s->state == STREAM_DUE ? STREAM_WRITING : STREAM_BEHIND);
	share_page(s->all, &p);
	for (size_t i = 0; i < p.count; i++)
		buffer_drop(&p.events[i].text);
}

static void on_page(void *arg, const struct answer *answer)
{
	struct streams *all = arg;
	struct stream *s = all->in[STREAM_FETCHING];
	json_t *page = answer_result(answer);

	if (page) {
		take_page(s, page);
	} else if (answer->code == ERR_BUSY) {
		set_state(s, STREAM_RESTING);
		ev_timer_stop(all->loop, &s->timer);
		ev_timer_set(&s->timer, FETCH_AGAIN_S, s->timer.repeat);
		ev_timer_start(all->loop, &s->timer);
	} else {
		stream_end(s, answer);
	}
	json_decref(page);
}

static void fetch_page(struct stream *s)
{
	const struct question q = {
		.method = PUBLIC_EVENTS,
		.params = page_params(s->listener.filter.types, s->cursor.next),
		.is_shared = true,
		.round = &s->all->page_round,
	};

	set_state(s, STREAM_FETCHING);
	calls_ask(s->all->calls, &s->all->page, &q);
}

/* --- Writing --- */

static void gather(struct stream *s);

/* Tallies are due for most streams at the same moment, and writing them all
 * quickly would delay requests. A few streams therefore get theirs in each
 * slice. The others stay in the audience, so other events do not wait. */
static void sweep(struct streams *all)
{
	for (unsigned i = 0; i < SLICE_TALLIES && all->unswept > 0; i++) {
		struct stream *s = all->in[STREAM_WATCHING];

		all->unswept = s ? all->unswept - 1 : 0;
		if (!s)
			return;
		set_state(s, STREAM_WATCHING); /* last, and at the feed's end */
		gather(s);
		if (s->request->held)
			set_state(s, STREAM_WRITING);
	}
}

/* The pause between slices leaves CPU time for requests and consensus. */
static void on_slice(struct ev_loop *loop, ev_timer *w, int events)
{
	struct streams *all = w->data;

	(void)events;
	for (unsigned i = 0; i < SLICE_STREAMS && all->in[STREAM_DUE]; i++)
		set_state(all->in[STREAM_DUE], STREAM_WRITING);
	sweep(all);
	if (all->in[STREAM_BEHIND] && !all->in[STREAM_FETCHING])
		fetch_page(all->in[STREAM_BEHIND]);
	if (all->in[STREAM_DUE] || all->in[STREAM_BEHIND] || all->unswept > 0)
		ev_timer_again(loop, w);
	else
		ev_timer_stop(loop, w);
}

static void add_status(struct stream *s, struct buffer *text)
{
	if (s->owes_id)
		s->status_seen = 0;
	if (!wants(s, EVENT_STATUS) || s->has_ended)
		return;
	status_read(s->all->status, text, &s->status_seen);
	if (s->is_in_meeting == status_has_meeting(s->all->status))
		return;
	s->is_in_meeting = !s->is_in_meeting;
	s->timer.repeat =
		s->alive_s / (s->is_in_meeting ? MEETING_SPEED_UP : 1.);
	ev_timer_again(s->all->loop, &s->timer);
}

static void add_keep_alive(const struct stream *s, struct buffer *text)
{
	buffer_add_text(text, ": keep-alive\n");
	place_write_id(text, s->cursor.next);
	buffer_add_text(text, "\n");
}

/* A write costs much more than its bytes, so a keep-alive in the second half of
 * its interval accompanies other output. */
static void advance_keep_alive(struct stream *s, struct buffer *text)
{
	if (s->owes_id || s->has_ended || text->size == 0 ||
	    ev_timer_remaining(s->all->loop, &s->timer) > s->timer.repeat / 2)
		return;
	add_keep_alive(s, text);
	s->status_seen = 0;
	ev_timer_again(s->all->loop, &s->timer);
}

static void gather(struct stream *s)
{
	struct buffer *text = buffer_new("", 0);

	if (s->owes_id || s->error)
		add_keep_alive(s, text);
	if (s->error)
		buffer_print(text, "event: refused\ndata: %s\n\n",
			     s->error->data);
	else if (!s->has_ended && feed_has(s->all->feed, s->cursor.next))
		feed_read(s->all->feed, text, &s->cursor, &s->listener.filter);
	advance_keep_alive(s, text);
	add_status(s, text);
	s->owes_id = false;
	buffer_drop(&s->error);
	set_output(s, text);
}

static ssize_t copy_output(struct stream *s, char *out, size_t room)
{
	const struct buffer *text = s->request->held;
	const size_t left = text->size - s->written;
	const size_t size = left < room ? left : room;

	memcpy(out, text->data + s->written, size);
	s->written += size;
	request_allow(s->request, 0);
	return (ssize_t)size;
}

/* Called when the connection can take more output. */
static ssize_t on_writable(void *arg, char *out, size_t room)
{
	struct stream *s = arg;
	struct request *r = s->request;
	const bool has_had_turn = r->held && s->written == r->held->size;

	if (!r->is_dropped && (!r->held || has_had_turn))
		gather(s);
	if (r->is_dropped)
		return BODY_END;
	if (r->held && (!has_had_turn || s->has_ended))
		return copy_output(s, out, room);
	if (s->has_ended)
		return BODY_END;
	if (r->held)
		set_state(s, STREAM_DUE);
	else if (feed_has(s->all->feed, s->cursor.next))
		set_state(s, wants_tallies(s) ? STREAM_WATCHING
					      : STREAM_LISTENING);
	else
		set_state(s, STREAM_BEHIND);
	return 0;
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct stream *s = w->data;

	(void)loop;
	(void)events;
	s->owes_id = true;
	if (is_in_audience(s) || s->state == STREAM_RESTING)
		set_state(s, STREAM_DUE);
}

/* --- The feed --- */

static void on_event(void *arg, const struct event *event)
{
	struct streams *all = arg;

	if (event_is_periodic(event)) {
		all->unswept = all->tally_listeners;
		plan_slice(all);
		return;
	}
	tallies_note(all->tallies, event, all->tally_listeners);
	tallies_note(all->proofs, event, all->proof_listeners);
	audience_tell(&all->audience, event, wake);
}

static void on_status(void *arg, const struct event *event)
{
	struct streams *all = arg;

	audience_tell(&all->audience, event, wake);
}

static void on_feed_failed(void *all, const struct answer *answer)
{
	streams_end(all, answer);
}

static void open_feed(struct streams *all)
{
	const struct feed_hooks hooks = {on_event, on_feed_failed, all};

	all->feed = feed_new(all->calls, *all->height, &hooks);
	all->tallies =
		tallies_new(all->loop, all->calls, all->feed, EVENT_TALLY);
	all->proofs =
		tallies_new(all->loop, all->calls, all->feed, EVENT_PROOF);
}

void streams_end(struct streams *streams, const struct answer *why)
{
	for (int state = 0; state < STREAM_STATES; state++) {
		for (struct stream *s = streams->in[state], *next; s;
		     s = next) {
			next = s->next;
			stream_end(s, why);
		}
	}
	tallies_free(&streams->tallies);
	tallies_free(&streams->proofs);
	feed_free(&streams->feed);
}

void streams_advance(struct streams *streams)
{
	if (streams->count == 0)
		streams_end(streams, NULL);
	else if (streams->feed)
		feed_advance(streams->feed, *streams->height);
}

void streams_notice(struct streams *streams, const json_t *event)
{
	if (streams->feed)
		feed_add_notice(streams->feed, event);
}

/* --- Opening and closing --- */

static void stream_free(void *arg)
{
	struct stream *s = arg;
	struct streams *all = s->all;

	leave_state(s);
	ev_timer_stop(all->loop, &s->timer);
	connection_remove_stream(s->request->connection);
	all->count--;
	all->tally_listeners -= wants_tallies(s);
	all->proof_listeners -= wants(s, EVENT_PROOF);
	if (wants(s, EVENT_STATUS) && --all->status_listeners == 0)
		status_free(&all->status);
	buffer_drop(&s->error);
	free(s);
}

/* Send an id immediately, so that a client that reconnects before its first
 * event misses nothing. */
static void greet(struct stream *s)
{
	struct buffer *text = buffer_new("", 0);

	buffer_print(text, "retry: %u\n",
		     RETRY_MS + random_below(RETRY_SPREAD_MS + s->all->count));
	place_write_id(text, s->cursor.next);
	buffer_print(text, "\n");
	add_status(s, text);
	set_output(s, text);
}

static struct stream *stream_new(struct request *r, const struct filter *filter,
				 struct place from)
{
	const double alive_s =
		(KEEP_ALIVE_MS + random_below(KEEP_ALIVE_MS / 2)) / 1000.;
	struct streams *all = r->connection->server->streams;
	struct stream *s = mem_alloc(sizeof(*s));

	if (!all->feed)
		open_feed(all);
	s->all = all;
	s->request = r;
	s->alive_s = alive_s;
	s->listener = (struct listener){.filter = *filter, .arg = s};
	s->cursor = feed_end(all->feed);
	s->cursor.next =
		from.height ? from : (struct place){*all->height + 1, 0};
	DL_APPEND(all->in[STREAM_WRITING], s);
	all->count++;
	all->tally_listeners += wants_tallies(s);
	all->proof_listeners += wants(s, EVENT_PROOF);
	if (wants(s, EVENT_STATUS) && all->status_listeners++ == 0)
		all->status = status_new(all->loop, all->calls, on_status, all);
	ev_timer_init(&s->timer, on_timer, alive_s, alive_s);
	s->timer.data = s;
	ev_timer_start(all->loop, &s->timer);
	greet(s);
	return s;
}

enum err stream_serve(struct request *r, struct err_text *text)
{
	json_t *params = NULL;
	struct filter filter;
	struct place from;
	enum err e = request_params(r, &params, STREAM_PARAMS, text);

	if (!e)
		e = filter_parse(&filter, params, text);
	if (!e)
		e = place_parse(&from, params,
				request_header(r, "Last-Event-ID"), text);
	json_decref(params);
	if (e)
		return e;
	/* The library would end even this reply with a last chunk. */
	if (strcmp(r->verb, "HEAD") == 0) {
		reply_empty(r, MHD_HTTP_OK, TYPE_EVENTS);
		return ERR_OK;
	}
	e = connection_add_stream(r->connection);
	if (e) {
		reply_crowded(r, e);
		return ERR_OK;
	}
	r->state = stream_new(r, &filter, from);
	r->release = stream_free;
	/* End the stream instead of returning 503, because a browser reconnects
	 * after an empty stream but never after a 503. */
	if (!calls_is_attached(r->connection->server->calls))
		streams_end(r->connection->server->streams, NULL);
	reply_stream(r, TYPE_EVENTS, on_writable);
	if (!r->connection->server->gate.is_private)
		reply_header(r, "Cache-Control", "no-store");
	reply_header(r, "X-Accel-Buffering", "no");
	return ERR_OK;
}

struct streams *streams_new(struct ev_loop *loop, struct calls *calls,
			    const _Atomic uint64_t *height)
{
	struct streams *all = mem_alloc(sizeof(*all));

	all->loop = loop;
	all->calls = calls;
	all->height = height;
	all->page = (struct waiter){.done = on_page, .arg = all};
	ev_timer_init(&all->slice, on_slice, 0., SLICE_PAUSE_S);
	all->slice.data = all;
	return all;
}

void streams_free(struct streams **streams)
{
	streams_end(*streams, NULL);
	ev_timer_stop((*streams)->loop, &(*streams)->slice);
	free(*streams);
	*streams = NULL;
}

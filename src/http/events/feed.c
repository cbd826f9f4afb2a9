#include "http/events/feed.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/assert.h"

#include <stdlib.h>
#include <utlist.h>

#define RING_EVENTS 8192u
#define NOTICES_MAX 1024u
#define READ_BYTES  4096u

struct notice {
	struct event event;
	uint64_t number;
	struct notice *prev, *next;
};

struct feed {
	struct calls *calls;
	struct feed_hooks hooks;
	struct waiter waiter;
	uint64_t height; /* of the node */
	struct place begin;
	struct cursor end;
	struct notice *notices; /* the oldest first */
	uint32_t notice_count;
	uint64_t first, count; /* events that ever left and entered the ring */
	struct event *ring;
};

static struct event *slot(const struct feed *f, uint64_t index)
{
	return &f->ring[index % RING_EVENTS];
}

static void forget_event(struct feed *f)
{
	struct event *oldest = slot(f, f->first++);

	f->begin = place_after(oldest->place);
	buffer_drop(&oldest->text);
}

static void add_event(struct feed *f, const json_t *value)
{
	struct event *event = slot(f, f->count);

	if (f->count - f->first == RING_EVENTS)
		forget_event(f);
	event_init(event, value);
	f->hooks.event(f->hooks.arg, event);
	f->count++;
	f->end.next = place_after(event->place);
}

static void on_page(void *arg, const struct answer *answer)
{
	json_t *page = answer_result(answer), *value;
	struct feed *f = arg;
	size_t i;

	if (!page) {
		f->hooks.failed(f->hooks.arg, answer);
		return;
	}
	json_array_foreach (json_object_get(page, "events"), i, value)
		add_event(f, value);
	f->end.next = place_of(page);
	json_decref(page);
	feed_advance(f, f->height);
}

void feed_advance(struct feed *feed, uint64_t height)
{
	struct question q = {.method = PUBLIC_EVENTS};

	feed->height = height;
	if (feed->waiter.call || feed->end.next.height > height)
		return;
	q.params = page_params(EVENT_STORED_TYPES, feed->end.next);
	json_put(q.params, "live", json_true());
	calls_ask(feed->calls, &feed->waiter, &q);
}

static void forget_notice(struct feed *f, struct notice *n)
{
	DL_DELETE(f->notices, n);
	f->notice_count--;
	buffer_drop(&n->event.text);
	free(n);
}

static bool replaces(const struct event *a, const struct event *b)
{
	return event_is_periodic(a) && a->type == b->type &&
	       a->proposal == b->proposal;
}

void feed_add_notice(struct feed *feed, const json_t *value)
{
	struct notice *n = mem_alloc(sizeof(*n)), *old = feed->notices;

	event_init(&n->event, value);
	while (old && !replaces(&n->event, &old->event))
		old = old->next;
	if (!old && feed->notice_count == NOTICES_MAX)
		old = feed->notices;
	if (old)
		forget_notice(feed, old);
	feed->hooks.event(feed->hooks.arg, &n->event);
	n->number = feed->end.next_notice++;
	DL_APPEND(feed->notices, n);
	feed->notice_count++;
}

struct cursor feed_end(const struct feed *feed)
{
	return feed->end;
}

bool feed_has(const struct feed *feed, struct place from)
{
	return !place_is_before(from, feed->begin);
}

static uint64_t first_event_from(const struct feed *f, struct place from)
{
	uint64_t low = f->first, high = f->count;

	while (low < high) {
		const uint64_t middle = low + (high - low) / 2;

		if (place_is_before(slot(f, middle)->place, from))
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* Search from the newest notice, because most readers lack at most one. */
static const struct notice *first_notice_from(const struct feed *f,
					      uint64_t number)
{
	const struct notice *first = NULL;

	while (first != f->notices) {
		const struct notice *before =
			(first ? first : f->notices)->prev;

		if (before->number < number)
			break;
		first = before;
	}
	return first;
}

void feed_read(const struct feed *feed, struct buffer *out,
	       struct cursor *cursor, const struct filter *filter)
{
	const struct notice *n = first_notice_from(feed, cursor->next_notice);
	uint64_t i = first_event_from(feed, cursor->next);

	assert(feed_has(feed, cursor->next));
	for (; i < feed->count && out->size < READ_BYTES; i++) {
		const struct event *event = slot(feed, i);

		if (filter_passes(filter, event))
			buffer_add(out, event->text->data, event->text->size);
		cursor->next = place_after(event->place);
	}
	for (; n && out->size < READ_BYTES; n = n->next) {
		if (filter_passes(filter, &n->event))
			buffer_add(out, n->event.text->data,
				   n->event.text->size);
		cursor->next_notice = n->number + 1;
	}
}

struct feed *feed_new(struct calls *calls, uint64_t height,
		      const struct feed_hooks *hooks)
{
	struct feed *f = mem_alloc(sizeof(*f));

	f->calls = calls;
	f->hooks = *hooks;
	f->waiter = (struct waiter){.done = on_page, .arg = f};
	f->begin = f->end.next = (struct place){height + 1, 0};
	f->ring = mem_alloc(RING_EVENTS * sizeof(*f->ring));
	return f;
}

void feed_free(struct feed **feed)
{
	struct feed *f = *feed;

	if (!f)
		return;
	calls_cancel(f->calls, &f->waiter);
	while (f->first < f->count)
		forget_event(f);
	while (f->notices)
		forget_notice(f, f->notices);
	free(f->ring);
	free(f);
	*feed = NULL;
}

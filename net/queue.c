#include "net/queue.h"

#include "base/assert.h"
#include "base/clock.h"

#include <stdlib.h>
#include <string.h>

#define RING_FIRST   16u
#define COMPARED_MAX 1024u

struct net_frame *frame_new(uint8_t kind, const void *body, size_t size)
{
	struct net_frame *f = mem_resize(NULL, sizeof(*f) + 1 + size);

	atomic_init(&f->references, 1);
	f->made_ms = clock_mono_ms();
	f->size = 1 + size;
	f->data[0] = kind;
	if (size > 0)
		memcpy(f->data + 1, body, size);
	return f;
}

struct net_frame *frame_share(struct net_frame *f)
{
	atomic_fetch_add_explicit(&f->references, 1, memory_order_relaxed);
	return f;
}

void frame_release(struct net_frame **f)
{
	if (atomic_fetch_sub_explicit(&(*f)->references, 1,
				      memory_order_acq_rel) == 1)
		free(*f);
	*f = NULL;
}

size_t frame_cost(const struct net_frame *f)
{
	return sizeof(*f) + sizeof(f) + f->size;
}

void outbox_init(struct outbox *o, const size_t limits[NET_CLASSES])
{
	memset(o, 0, sizeof(*o));
	for (int i = 0; i < NET_CLASSES; i++)
		o->queues[i].limit = limits[i];
}

static void queue_pop(struct outbox *o, struct frame_queue *q)
{
	struct net_frame **slot = &q->ring[q->first];
	size_t cost = frame_cost(*slot);

	assert(q->count > 0);
	q->first = (q->first + 1) & (q->capacity - 1);
	q->count--;
	q->bytes -= cost;
	o->bytes -= cost;
	frame_release(slot);
}

static void queue_push(struct outbox *o, struct frame_queue *q,
		       struct net_frame *f)
{
	if (q->count == q->capacity) {
		size_t wider = q->capacity ? 2 * q->capacity : RING_FIRST;
		struct net_frame **ring = mem_alloc(wider * sizeof(*ring));

		for (size_t i = 0; i < q->count; i++)
			ring[i] = q->ring[(q->first + i) & (q->capacity - 1)];
		free(q->ring);
		q->ring = ring;
		q->capacity = wider;
		q->first = 0;
	}
	q->ring[(q->first + q->count) & (q->capacity - 1)] = frame_share(f);
	q->count++;
	q->bytes += frame_cost(f);
	o->bytes += frame_cost(f);
}

void outbox_clear(struct outbox *o)
{
	for (int i = 0; i < NET_CLASSES; i++) {
		struct frame_queue *q = &o->queues[i];

		while (q->count > 0)
			queue_pop(o, q);
		free(q->ring);
		q->ring = NULL;
		q->capacity = 0;
		q->first = 0;
	}
	assert(o->bytes == 0);
}

static bool drops_oldest(enum net_class class_)
{
	return class_ == NET_CONSENSUS || class_ == NET_BATCH;
}

enum outbox_result outbox_put(struct outbox *o, enum net_class class_,
			      struct net_frame *f, size_t *dropped)
{
	struct frame_queue *q = &o->queues[class_];
	size_t cost = frame_cost(f);

	*dropped = 0;
	if (cost > q->limit ||
	    (cost > q->limit - q->bytes && !drops_oldest(class_)))
		return OUTBOX_REFUSED;
	while (cost > q->limit - q->bytes) {
		queue_pop(o, q);
		(*dropped)++;
	}
	queue_push(o, q, f);
	return *dropped ? OUTBOX_DROPPED_OLDEST : OUTBOX_TAKEN;
}

struct net_frame *outbox_next(const struct outbox *o, enum net_class *class_)
{
	const struct frame_queue *q = &o->queues[NET_CONSENSUS];

	*class_ = NET_CONSENSUS;
	for (unsigned i = 0; q->count == 0 && i < NET_CLASSES - 1; i++) {
		*class_ =
			(enum net_class)(1 + (o->turn + i) % (NET_CLASSES - 1));
		q = &o->queues[*class_];
	}
	return q->count > 0 ? q->ring[q->first] : NULL;
}

struct net_frame *outbox_next_urgent(const struct outbox *o,
				     enum net_class *class_)
{
	*class_ = o->queues[NET_CONSENSUS].count > 0 ? NET_CONSENSUS
						     : NET_CONTROL;

	const struct frame_queue *q = &o->queues[*class_];

	return q->count > 0 ? q->ring[q->first] : NULL;
}

size_t outbox_expire(struct outbox *o, uint64_t now_ms)
{
	struct frame_queue *q = &o->queues[NET_BATCH];
	const size_t before = q->count;

	while (q->count > 0 &&
	       now_ms >= q->ring[q->first]->made_ms + OUTBOX_BATCH_AGE_MS)
		queue_pop(o, q);
	return before - q->count;
}

bool outbox_contains(const struct outbox *o, uint8_t kind, struct bytes body)
{
	const struct frame_queue *q = &o->queues[wire_kind_class(kind)];

	for (size_t i = 0; i < q->count && i < COMPARED_MAX; i++) {
		const struct net_frame *f =
			q->ring[(q->first + i) & (q->capacity - 1)];

		if (f->size == 1 + body.size && f->data[0] == kind &&
		    memcmp(f->data + 1, body.data, body.size) == 0)
			return true;
	}
	return false;
}

void outbox_pop(struct outbox *o, enum net_class class_)
{
	queue_pop(o, &o->queues[class_]);
	/* CONTROL also passes out of turn, which must not starve SYNC. */
	if (class_ == NET_CONTROL && o->turn == NET_SYNC - 1 &&
	    o->queues[NET_SYNC].count > 0)
		return;
	if (class_ != NET_CONSENSUS)
		o->turn = (unsigned)class_ % (NET_CLASSES - 1);
}

bool outbox_empty(const struct outbox *o)
{
	return o->bytes == 0;
}

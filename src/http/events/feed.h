/* Cache of the newest events, fetched once for all streams.
 *
 * Block events are kept in a ring buffer without gaps. All other events are
 * notices: events that belong to no block, tallies and proofs. A new tally or
 * proof replaces the previous one of the same proposal. */
#ifndef BCAI_HTTP_EVENTS_FEED_H
#define BCAI_HTTP_EVENTS_FEED_H

#include "http/api/calls.h"
#include "http/events/event.h"

/* A reader's position. */
struct cursor {
	struct place next;
	uint64_t next_notice;
};

struct feed_hooks {
	/* Called just before an event is added, so feed_end() does not include
	 * the event yet. */
	void (*event)(void *arg, const struct event *event);
	void (*failed)(void *arg, const struct answer *answer);
	void *arg;
};

/* Create a feed that starts after the block at `height`. */
struct feed *feed_new(struct calls *calls, uint64_t height,
		      const struct feed_hooks *hooks);
void feed_free(struct feed **feed);

/* Fetch all events up to `height`. */
void feed_advance(struct feed *feed, uint64_t height);
void feed_add_notice(struct feed *feed, const json_t *value);

struct cursor feed_end(const struct feed *feed);
/* Returns true if every fetched event from `from` onwards is still cached. */
bool feed_has(const struct feed *feed, struct place from);
/* Append a few KiB of the events that match `filter`, and advance the cursor.
 * If nothing was appended, the cursor is at the end of the feed. */
void feed_read(const struct feed *feed, struct buffer *out,
	       struct cursor *cursor, const struct filter *filter);

#endif

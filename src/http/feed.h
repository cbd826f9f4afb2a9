/* The newest events, fetched once for all streams.
 *
 * Events of blocks stand in a ring, without gaps. Notices are the others:
 * tallies, of which each replaces the last of its proposal, and what belongs to
 * no block. */
#ifndef BCAI_HTTP_FEED_H
#define BCAI_HTTP_FEED_H

#include "http/calls.h"
#include "http/event.h"

/* How far a reader is. */
struct cursor {
	struct place next;
	uint64_t next_notice;
};

struct feed_hooks {
	/* It is about to be added: feed_end() is still in front of it. */
	void (*event)(void *arg, const struct event *event);
	void (*failed)(void *arg, const struct answer *answer);
	void *arg;
};

/* It begins behind the block at `height`. */
struct feed *feed_new(struct calls *calls, uint64_t height,
		      const struct feed_hooks *hooks);
void feed_free(struct feed **feed);

/* Fetch all up to this height. */
void feed_advance(struct feed *feed, uint64_t height);
void feed_add_notice(struct feed *feed, const json_t *value);

struct cursor feed_end(const struct feed *feed);
/* Whether all that was fetched from this place on is still here. */
bool feed_has(const struct feed *feed, struct place from);
/* Add a few KiB of what passes the filter, and move the cursor. When nothing
 * was added, the cursor is at the end. */
void feed_read(const struct feed *feed, struct buffer *out,
	       struct cursor *cursor, const struct filter *filter);

#endif

/* The set of event streams of a listener (SPEC http 4). */
#ifndef BCAI_HTTP_EVENTS_STREAMS_H
#define BCAI_HTTP_EVENTS_STREAMS_H

#include "http/api/calls.h"

/* `height` is borrowed and points to the node's height, which another thread
 * writes. */
struct streams *streams_new(struct ev_loop *loop, struct calls *calls,
			    const _Atomic uint64_t *height);
/* Call this after all connections have been closed. */
void streams_free(struct streams **streams);

/* Fetch new events. Call this when the height may have changed. */
void streams_advance(struct streams *streams);
/* Publish an event that belongs to no block. */
void streams_notice(struct streams *streams, const json_t *event);
struct stream;
/* End one stream, which is the `state` of its request. */
void stream_end(struct stream *s, const struct answer *why);
/* End all streams. `why` is an error to send first, or NULL. */
void streams_end(struct streams *streams, const struct answer *why);

#endif

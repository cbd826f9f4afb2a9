/* All event streams of a listener (SPEC http 4). */
#ifndef BCAI_HTTP_STREAMS_H
#define BCAI_HTTP_STREAMS_H

#include "http/calls.h"

/* `height` is the node's, which another thread writes; borrowed. */
struct streams *streams_new(struct ev_loop *loop, struct calls *calls,
			    const _Atomic uint64_t *height);
/* After all connections were closed. */
void streams_free(struct streams **streams);

/* The height may have changed. */
void streams_advance(struct streams *streams);
/* An event that belongs to no block. */
void streams_notice(struct streams *streams, const json_t *event);
/* End them all; `why` is an error to tell, or NULL. */
void streams_end(struct streams *streams, const struct answer *why);

#endif

/* Generator of `status` events (SPEC http 4).
 *
 * It polls the node once for all streams, because a halted network produces no
 * event. */
#ifndef BCAI_HTTP_EVENTS_STATUS_H
#define BCAI_HTTP_EVENTS_STATUS_H

#include "http/api/calls.h"
#include "http/events/event.h"

/* Called for the first status, and whenever `ready` or `quorum` changes. */
typedef void status_changed(void *arg, const struct event *event);

struct status *status_new(struct ev_loop *loop, struct calls *calls,
			  status_changed *changed, void *arg);
void status_free(struct status **status);
/* Append the latest event, unless the reader has seen every change. `seen` is
 * initially 0, and setting it to 0 repeats the event. */
void status_read(const struct status *status, struct buffer *out,
		 uint64_t *seen);
/* Whether the latest status reports a meeting in session. */
bool status_has_meeting(const struct status *status);

#endif

/* Generator of `tally` or `proof` events.
 *
 * Changed tallies are fetched in rounds. The interval between rounds grows with
 * the number of listening streams. */
#ifndef BCAI_HTTP_EVENTS_TALLIES_H
#define BCAI_HTTP_EVENTS_TALLIES_H

#include "http/events/feed.h"

/* `type` is EVENT_TALLY or EVENT_PROOF. */
struct tallies *tallies_new(struct ev_loop *loop, struct calls *calls,
			    struct feed *feed, uint32_t type);
void tallies_free(struct tallies **tallies);
/* Schedule a fetch if `event` can change a tally. */
void tallies_note(struct tallies *tallies, const struct event *event,
		  uint32_t listeners);

#endif

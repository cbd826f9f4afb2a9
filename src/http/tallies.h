/* Events of type `tally`: changed tallies are fetched in rounds, which come
 * less often the more streams listen. */
#ifndef BCAI_HTTP_TALLIES_H
#define BCAI_HTTP_TALLIES_H

#include "http/feed.h"

struct tallies *tallies_new(struct ev_loop *loop, struct calls *calls,
			    struct feed *feed);
void tallies_free(struct tallies **tallies);
/* Look whether this event changes a tally. */
void tallies_note(struct tallies *tallies, const struct event *event,
		  uint32_t listeners);

#endif

/* Index of the listeners that are waiting for events.
 *
 * Dispatching an event costs one check per distinct pair of types and proposal,
 * and nothing per unaffected listener. It does no I/O. */
#ifndef BCAI_HTTP_EVENTS_AUDIENCE_H
#define BCAI_HTTP_EVENTS_AUDIENCE_H

#include "http/events/event.h"

struct audience { /* Starts zeroed; owns no memory when empty. */
	struct group *by_subject, *by_account, *by_voter;
};

struct seat {
	struct group *group; /* NULL: not in a group */
	struct listener *listener;
	struct seat *prev, *next;
};

struct listener {
	struct filter filter;
	void *arg;
	struct seat by_subject, by_account, by_voter[FILTER_VOTERS];
};

/* `is_personal`: the event names the listener's account. */
typedef void audience_wake(void *arg, bool is_personal);

void audience_join(struct audience *audience, struct listener *listener);
void audience_leave(struct audience *audience, struct listener *listener);
/* Remove and wake every listener whose filter matches the event. */
void audience_tell(struct audience *audience, const struct event *event,
		   audience_wake *wake);

#endif

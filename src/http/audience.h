/* Who waits for which events. An event costs a look at each distinct pair of
 * types and proposal, and nothing for a listener that it does not concern. No
 * I/O. */
#ifndef BCAI_HTTP_AUDIENCE_H
#define BCAI_HTTP_AUDIENCE_H

#include "http/event.h"

struct audience { /* Zeroed at first; owns nothing once all have left. */
	struct group *by_subject, *by_account;
};

struct seat {
	struct group *group; /* NULL: not seated */
	struct listener *listener;
	struct seat *prev, *next;
};

struct listener {
	struct filter filter;
	void *arg;
	struct seat by_subject, by_account;
};

/* `is_personal`: the event names the listener's account. */
typedef void audience_wake(void *arg, bool is_personal);

void audience_join(struct audience *audience, struct listener *listener);
void audience_leave(struct audience *audience, struct listener *listener);
/* Those whose filter passes the event leave, and are woken. */
void audience_tell(struct audience *audience, const struct event *event,
		   audience_wake *wake);

#endif

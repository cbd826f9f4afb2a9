/* What a mail about an event needs beyond its keys and numbers: members' names,
 * a proposal's title and deadline, and the kind of an act.
 *
 * These are today's, also for old events. What the node refuses to tell is left
 * out. */
#ifndef BCAI_CLI_OPERATE_EVENT_NAMES_H
#define BCAI_CLI_OPERATE_EVENT_NAMES_H

#include "cli/core/cli.h"

/* Begins as zeros. */
struct event_names {
	struct admin_client *client; /* Owned; cli->client has the stream. */
	json_t *known;		     /* Owned; names by key. */
	uint64_t forget_ms;
	bool is_cut_off;
};

/* False when the node has gone: the event is to be fetched again. */
bool event_names_add(struct event_names *n, struct cli *cli, json_t *event);
void event_names_fini(struct event_names *n);

#endif

/* Lookup of the readable details that a notification about an event needs:
 * members' names, a proposal's title and deadline, and the kind of a register
 * act.
 *
 * The values are the current ones, even for old events. A field is omitted if
 * the node refuses the request for it. */
#ifndef BCAI_CLI_OPERATE_EVENT_NAMES_H
#define BCAI_CLI_OPERATE_EVENT_NAMES_H

#include "cli/core/cli.h"

/* Initialise with zeros. */
struct event_names {
	struct admin_client *client; /* Owned; cli->client has the stream. */
	json_t *known;		     /* Owned; names by key. */
	bool knows_nodes;
	uint64_t forget_ms;
	bool is_cut_off;
};

/* Add the details to `event`. Returns false if the connection to the node was
 * lost; the caller must then fetch the event again. */
bool event_names_add(struct event_names *n, struct cli *cli, json_t *event);
void event_names_fini(struct event_names *n);

#endif

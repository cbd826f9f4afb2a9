/* Refresh of the state tables up to the events that are in the database.
 *
 * A node serves only its current state, so the exporter fetches again every
 * object that the events since the last refresh refer to. An object that
 * changes during the refresh has a later event, and the next refresh fetches
 * it. */
#ifndef BCAI_CLI_POSTGRES_REFRESH_H
#define BCAI_CLI_POSTGRES_REFRESH_H

#include "cli/postgres/node_client.h"
#include "cli/postgres/schema.h"

/* Refresh the tables in one transaction, which advances cursor->state_height to
 * cursor->height. Adds the number of fetched rows to *count. */
enum err refresh_state(struct database *db, struct node_client *node,
		       struct export_cursor *cursor, uint64_t *count) MUST_USE;

#endif

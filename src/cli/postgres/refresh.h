/* The tables of the state, brought up to the events that are in the database.
 *
 * A node tells only the state of now. So what the events since the last time
 * name is read again; whatever changes meanwhile has a later event. */
#ifndef BCAI_CLI_POSTGRES_REFRESH_H
#define BCAI_CLI_POSTGRES_REFRESH_H

#include "cli/postgres/asker.h"
#include "cli/postgres/schema.h"

/* One transaction, which moves cursor->state_height to cursor->height. Adds the
 * rows that were read to *count. */
enum err refresh_state(struct database *db, struct asker *asker,
		       struct export_cursor *cursor, uint64_t *count) MUST_USE;

#endif

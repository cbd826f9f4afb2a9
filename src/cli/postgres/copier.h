/* Conversion of events into rows of the tables blocks, transactions and events.
 *
 * The details of each block and transaction are fetched from the node. Rows are
 * buffered and sent with COPY. The caller manages the database transaction. */
#ifndef BCAI_CLI_POSTGRES_COPIER_H
#define BCAI_CLI_POSTGRES_COPIER_H

#include "cli/postgres/node_client.h"
#include "cli/postgres/lines.h"
#include "cli/postgres/schema.h"

enum copier_table {
	COPIER_BLOCKS,
	COPIER_TRANSACTIONS,
	COPIER_EVENTS,
	COPIER_TABLES
};

/* The caller sets the first four fields and zeroes the rest. */
struct copier {
	struct database *db;
	struct node_client *node;
	struct hash genesis;
	bool contents; /* fetch the content of each transaction */
	struct lines lines[COPIER_TABLES];
	json_t *waiting[COPIER_EVENTS]; /* events that need an RPC request */
};

void copier_fini(struct copier *c);

/* Add an event, which is borrowed. For a block event, `parent` is the hash of
 * the previous block, or empty. May call copier_flush() and return its
 * errors. */
enum err copier_add(struct copier *c, json_t *event,
		    const char *parent) MUST_USE;
/* Send all buffered rows. Returns ERR_CHECK_FAILED if a block's hash or parent
 * is not the expected one. */
enum err copier_flush(struct copier *c) MUST_USE;

/* Set that ERR_CHECK_FAILED error for the block at `height`. */
enum err copier_differ(struct admin_error *error, uint64_t height);

#endif

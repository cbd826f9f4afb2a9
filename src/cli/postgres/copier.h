/* Events made into the rows of blocks, transactions and events, with what the
 * node says of each block and transaction. They are gathered and sent by COPY;
 * the caller has the database's transaction. */
#ifndef BCAI_CLI_POSTGRES_COPIER_H
#define BCAI_CLI_POSTGRES_COPIER_H

#include "cli/postgres/asker.h"
#include "cli/postgres/lines.h"
#include "cli/postgres/schema.h"

enum copier_table {
	COPIER_BLOCKS,
	COPIER_TRANSACTIONS,
	COPIER_EVENTS,
	COPIER_TABLES
};

/* The caller sets the first four, and zeros the rest. */
struct copier {
	struct database *db;
	struct asker *asker;
	struct hash genesis;
	bool contents; /* ask what each transaction says */
	struct lines lines[COPIER_TABLES];
	json_t *waiting[COPIER_EVENTS]; /* events whose row needs a question */
};

void copier_fini(struct copier *c);

/* `event` is borrowed. `parent` is the hash of the block before a block's
 * event, or empty. Errors as of copier_flush, which it may call. */
enum err copier_add(struct copier *c, json_t *event,
		    const char *parent) MUST_USE;
/* Send all that was added. ERR_CHECK_FAILED: a block has another parent. */
enum err copier_flush(struct copier *c) MUST_USE;

/* That error, of the block at `height`. */
enum err copier_differ(struct admin_error *error, uint64_t height);

#endif

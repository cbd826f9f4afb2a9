/* The exchange of retired records (db/retired_records.h) between nodes: a
 * fetcher for the records that this node lacks, and the responses to peers.
 * SPEC ledger 12.4. */
#ifndef BCAI_NODE_SYNC_RETIRED_FETCH_H
#define BCAI_NODE_SYNC_RETIRED_FETCH_H

#include "db/retired_records.h"
#include "node/state.h"

struct retired_fetch;

struct retired_fetch *retired_fetch_new(struct node *n);
/* Free the fetcher and set *f to NULL. */
void retired_fetch_free(struct retired_fetch **f);

/* Like retired_get(). A lacking or corrupt record is fetched next. */
enum err retired_fetch_get(struct retired_fetch *f, uint8_t **data,
			   size_t *size, struct retired_id id) MUST_USE;

/* Decode the start of a BALLOTS_REQUEST or BALLOTS message. Returns false
 * unless it is about a retired record. `record` is the rest of the message. */
bool retired_message_read(struct retired_id *id, struct bytes *record,
			  struct bytes body);
void retired_fetch_on_request(struct node *n, const struct public_key *peer,
			      struct retired_id id);
void retired_fetch_on_response(struct retired_fetch *f,
			       const struct public_key *peer,
			       struct retired_id id, struct bytes record);

#endif

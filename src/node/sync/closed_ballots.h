/* The ballots of closed votes. They are indexed on disk when a vote closes and
 * read from there afterwards. After state sync, missing ballots are fetched
 * from peers. db/ballot_packing.h describes how ballots are stored.
 *
 * Retired records use the same messages, so this module also owns their fetcher
 * (retired_fetch.h). */
#ifndef BCAI_NODE_SYNC_CLOSED_BALLOTS_H
#define BCAI_NODE_SYNC_CLOSED_BALLOTS_H

#include "admin/admin.h"
#include "storage/store.h"

struct node;

/* Call after the store and ledger are open and before the first block. Returns
 * errors of store_scan(). */
enum err closed_ballots_open(struct node *n, struct err_text *text) MUST_USE;
void closed_ballots_free(struct node *n);

/* Add the indexes of the votes that the current block closed to the block's
 * write. Each call works for a few microseconds and adds completed votes to
 * *votes. Returns true when nothing is left. */
bool closed_ballots_index_some(struct node *n, struct store_batch *to,
			       uint32_t *votes);
/* Call when a block that closed `votes` votes is durable. Their ballots are
 * then released from memory. */
void closed_ballots_on_durable(struct node *n, uint32_t votes);

void closed_ballots_on_request(struct node *n, const struct public_key *peer,
			       struct bytes body);
void closed_ballots_on_piece(struct node *n, const struct public_key *peer,
			     struct bytes body);
/* The number of closed votes whose ballots have yet to be fetched. */
uint32_t closed_ballots_lacking(const struct node *n);

/* Read a retired record by its state key, as retired_fetch_get() does. Returns
 * ERR_NOT_FOUND for any other key, including that of a record in the state. */
enum err closed_ballots_get_retired(const struct node *n, uint8_t **data,
				    size_t *size, struct bytes key) MUST_USE;

/* For struct admin_backend. */
enum err backend_closed_ready(void *ctx, uint32_t number,
			      struct err_text *text) MUST_USE;
enum err backend_closed_voters(void *ctx, uint32_t *out, uint32_t number,
			       uint32_t position, uint32_t count) MUST_USE;
enum err backend_closed_records(void *ctx, uint32_t number, uint64_t from,
				admin_record_sink *sink, void *arg) MUST_USE;
enum err backend_closed_path(void *ctx, struct admin_bytes *record,
			     struct writer *path, uint32_t number,
			     uint32_t voter) MUST_USE;
enum err backend_closed_votes(void *ctx, struct ballot_search *votes) MUST_USE;
enum err backend_signed_ballot(void *ctx, struct admin_bytes *out,
			       uint32_t number, uint32_t signer,
			       const struct ballot_record *ballot) MUST_USE;
enum err backend_signed_delegations(void *ctx, uint32_t account,
				    uint64_t height, admin_tx_sink *sink,
				    void *arg) MUST_USE;

#endif

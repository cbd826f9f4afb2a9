/* The ballots of closed votes: indexed on disk when a vote closes, read from
 * there, and fetched from peers when a snapshot did not bring them. How
 * ballots get into the store is for db/ballot_packing.h. */
#ifndef BCAI_NODE_SYNC_CLOSED_BALLOTS_H
#define BCAI_NODE_SYNC_CLOSED_BALLOTS_H

#include "admin/admin.h"
#include "storage/store.h"

struct node;

/* Behind store and ledger, before the first block. Errors of store_scan. */
enum err closed_ballots_open(struct node *n, struct err_text *text) MUST_USE;
void closed_ballots_free(struct node *n);

/* Add the indexes of what the block in hand has closed to its write, in slices
 * of some microseconds; true when nothing is left. *votes counts them. */
bool closed_ballots_index_some(struct node *n, struct store_batch *to,
			       uint32_t *votes);
/* A block that closed so many is durable: their ballots may leave memory. */
void closed_ballots_on_durable(struct node *n, uint32_t votes);

void closed_ballots_on_request(struct node *n, const struct public_key *peer,
			       struct bytes body);
void closed_ballots_on_piece(struct node *n, const struct public_key *peer,
			     struct bytes body);
/* Closed votes whose ballots are still to be fetched. */
uint32_t closed_ballots_lacking(const struct node *n);

/* For struct admin_backend. */
enum err backend_closed_ready(void *ctx, uint32_t number,
			      struct err_text *text) MUST_USE;
enum err backend_closed_voters(void *ctx, uint32_t *out, uint32_t number,
			       uint32_t position, uint32_t count) MUST_USE;
enum err backend_closed_records(void *ctx, uint32_t number, uint64_t from,
				admin_record_sink *sink, void *arg) MUST_USE;
enum err backend_closed_votes(void *ctx, struct ballot_search *votes) MUST_USE;

#endif

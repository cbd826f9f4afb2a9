/* Access to history at or below the node's base. It is fetched from peers that
 * keep it, and served to peers that do not. All calls run on the event loop and
 * do not block.
 *
 * A request is answered from the node's store if possible. Otherwise:
 *
 *   ERR_BUSY    it is being fetched; retry, as admin_resume() has callers do
 *   ERR_PRUNED  no peer supplied it; `text`, unless NULL, suggests peers */
#ifndef BCAI_NODE_ARCHIVE_ARCHIVE_H
#define BCAI_NODE_ARCHIVE_ARCHIVE_H

#include "admin/server/deferred_reads.h"
#include "node/archive/records.h"

struct node;

void archive_open(struct node *n);
/* Before the store is closed. */
void archive_close(struct node *n);
void archive_on_request(struct node *n, const struct public_key *peer,
			struct bytes body);
void archive_on_answer(struct node *n, const struct public_key *peer,
		       struct bytes body);

/* The store to read from. All fields are valid until the next archive call or
 * the next event-loop iteration. */
struct shelf {
	struct store *store; /* has no seals unless it is the node's */
	const struct outcome_list *outcomes; /* NULL: read them there */
	/* The peer whose events and result proposals are unconfirmed, or
	 * NULL. */
	const struct public_key *told_by;
	/* Only that peer attests the account in a result of the block. */
	bool has_unverified_account;
	/* After a search without a match: the lowest height that it covered. */
	uint64_t searched_from;
};

/* A block with its batches, events, finality and checkpoint. */
enum err archive_block(struct node *n, struct shelf *out, uint64_t height,
		       struct err_text *text) MUST_USE;
/* Like archive_block, for a transaction's block. A transaction that is not
 * found gives ERR_NOT_FOUND. `text` then reports if some heights were not
 * searched, or too few validators searched. */
enum err archive_tx(struct node *n, struct shelf *out, const struct hash *id,
		    struct err_text *text) MUST_USE;
/* Find the store with the certificate, if `height` has a checkpoint. */
enum err archive_checkpoint(struct node *n, struct shelf *out, uint64_t height,
			    struct err_text *text) MUST_USE;
/* The height to continue at if no peer supplied `height`. It is at most the
 * node's first stored height. */
uint64_t archive_next_height(const struct node *n, uint64_t height);
/* The `fetch` of struct admin_backend. */
enum err archive_fetch(void *ctx, struct admin_fetched *out,
		       const struct admin_need *need,
		       struct err_text *text) MUST_USE;

#endif

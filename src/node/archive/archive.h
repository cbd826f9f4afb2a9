/* What lies at or below a node's base, fetched from peers that keep it, and
 * served to those that do not. All calls are the loop's, and none waits.
 *
 * Each question is answered from the node's store when that has it. Otherwise:
 *
 * ERR_BUSY    it is being fetched: ask again, as admin_resume() has callers do
 * ERR_PRUNED  no peer gave it; `text`, which may be NULL, says who might */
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

/* Where to read. All is lent until the next call of these, or the next turn. */
struct shelf {
	struct store *store; /* has no seals unless it is the node's */
	const struct outcome_list *outcomes; /* NULL: read them there */
	/* Events and the results' proposals rest on this peer's word; or NULL.
	 */
	const struct public_key *told_by;
};

/* A block with its batches, events, finality and checkpoint. */
enum err archive_block(struct node *n, struct shelf *out, uint64_t height,
		       struct err_text *text) MUST_USE;
/* The same of a transaction's block. ERR_NOT_FOUND; `text` says so when not all
 * heights were searched, or too few validators did. */
enum err archive_tx(struct node *n, struct shelf *out, const struct hash *id,
		    struct err_text *text) MUST_USE;
/* Where the certificate is, if that height has a checkpoint. */
enum err archive_checkpoint(struct node *n, struct shelf *out, uint64_t height,
			    struct err_text *text) MUST_USE;
/* Where to go on when no peer gave that block: at most the node's own first. */
uint64_t archive_next_height(const struct node *n, uint64_t height);
/* The `fetch` of struct admin_backend. */
enum err archive_fetch(void *ctx, struct admin_fetched *out,
		       const struct admin_need *need,
		       struct err_text *text) MUST_USE;

#endif

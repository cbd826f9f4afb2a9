/* The defence of a rolled-back history against the abandoned one. SPEC
 * consensus 16, "After a rollback".
 *
 * A rollback reuses the views of the same epoch, so the abandoned blocks, votes
 * and epoch proofs keep valid signatures. These functions decide which of them
 * the node may still use. peers/quarantine.h decides whose messages it takes.
 */
#ifndef BCAI_NODE_RECOVERY_ROLLBACK_H
#define BCAI_NODE_RECOVERY_ROLLBACK_H

#include "consensus/block.h"
#include "crypto/sign.h"

struct node;

/* The end of the last gap that this node knows, or 0. Blocks of this time or
 * later belong to the new history. */
uint64_t rollback_end_ms(const struct node *n);
/* Whether the node knows a gap, but no block after it. Conflicting votes are
 * then to be expected, and prove no fault. */
bool rollback_is_pending(const struct node *n);
/* Whether the node may import verified blocks that extend its chain. Counts the
 * peer as a supplier. */
bool rollback_permits_import(struct node *n, const struct public_key *peer,
			     const struct hash *first,
			     const struct block_header *last);
/* Call after each step of consensus. Returns true if the sign log belongs to an
 * abandoned history, so that the output must be dropped. The node then restarts
 * with a new log. */
bool rollback_discards_log(struct node *n, bool has_imported);
/* Epoch proofs count only if their epoch ended at this time or later. */
uint64_t rollback_proofs_from_ms(const struct node *n);

#endif

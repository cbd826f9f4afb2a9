/* Detection that finalised blocks may be lost. SPEC authority 4.1.
 *
 * There are two kinds of evidence: a quorum has lost its signing history, or
 * this node's own backups have a block at a height that is proposed again.
 *
 * For the first kind, a file has the time of the restore. Every proposed block
 * whose parent is older gets the mark of a gap, so a crash can neither skip nor
 * repeat the mark. A validator votes for a mark only on its own evidence. If
 * the first new block has no mark, the node reports the gap itself. */
#ifndef BCAI_NODE_DRIVER_LOST_HISTORY_H
#define BCAI_NODE_DRIVER_LOST_HISTORY_H

#include "consensus/electorate.h"
#include "governance/authority/gap.h"

struct block_header;
struct consensus_ask;
struct consensus_event;
struct ledger_block;
struct node;

struct lost_history {
	struct history_gap gap;
	bool is_local;		/* the ledger does not record it */
	uint64_t backup_height; /* of backups made after the last block */
	uint64_t opened_ms;	/* monotonic */
	uint64_t unknown_ms; /* monotonic; when the history was last unknown */
	struct voter_set restored; /* their history was unknown then, too */
};

MUST_USE enum err lost_history_open(struct node *n, struct err_text *text);
/* The node must not sign unless this succeeds. */
MUST_USE enum err lost_history_save(struct node *n, struct err_text *text);
/* Call each second, and with each status report of a peer. */
void lost_history_watch(struct node *n, const struct public_key *peer);
/* Call before the ledger applies the block. */
void lost_history_on_block(struct node *n, const struct ledger_block *block);
/* Whether this node's backups have blocks that its data lacks. */
bool lost_history_is_old_copy(const struct node *n);
bool lost_history_needs_block(const struct node *n);
/* Complete a CONSENSUS_BUILT event for that request. */
void lost_history_mark(struct node *n, struct consensus_event *ev,
		       const struct consensus_ask *ask);
/* Whether the header has no mark, or a mark that this node can vote for. */
bool lost_history_permits(struct node *n, const struct block_header *header);
/* For admin_backend.local_gap. */
void lost_history_local_gap(void *node, struct history_gap *out);

#endif

/* The record that the only validator resumed without its signing history.
 *
 * A file with the time of the restore is durable before the node signs again.
 * Every proposed block whose parent is older gets the mark of a gap, so a crash
 * can neither skip nor repeat the mark. SPEC authority 4.1. */
#ifndef BCAI_NODE_DRIVER_LOST_HISTORY_H
#define BCAI_NODE_DRIVER_LOST_HISTORY_H

#include "governance/authority/gap.h"

struct block_header;
struct consensus_event;
struct node;

struct lost_history {
	struct history_gap gap;
	bool is_local; /* the protocol version could not record it */
};

MUST_USE enum err lost_history_open(struct node *n, struct err_text *text);
/* The node must not sign unless this succeeds. */
MUST_USE enum err lost_history_save(struct node *n, struct err_text *text);
bool lost_history_needs_block(const struct node *n);
/* Complete a CONSENSUS_BUILT event for a block with a parent of that time. */
void lost_history_mark(const struct node *n, struct consensus_event *ev,
		       uint64_t parent_ms);
/* Whether the header has no mark, or a mark that its proposer may set. */
bool lost_history_permits(const struct node *n,
			  const struct block_header *header);
/* For admin_backend.local_gap. */
void lost_history_local_gap(void *node, struct history_gap *out);

#endif

/* The node's part in gaps: the reports of other validators, and the marks on
 * blocks. SPEC authority 4.1.
 *
 * A validator votes for a mark only on its own evidence. */
#ifndef BCAI_NODE_RECOVERY_LOST_HISTORY_H
#define BCAI_NODE_RECOVERY_LOST_HISTORY_H

#include "crypto/sign.h"
#include "governance/authority/gap.h"

struct block_header;
struct consensus_ask;
struct consensus_event;
struct ledger_block;
struct node;

/* The time of a stored block; the time of the genesis if it is not stored. */
uint64_t lost_history_time_of(const struct node *n, uint64_t height);
/* The start of this process, by the clock that currently shows `now_ms`. */
uint64_t lost_history_started_ms(const struct node *n, uint64_t now_ms);
/* Whether this node has continued with other blocks than those that it lost.
 * `height` then gets the last block that both histories are known to share. */
bool lost_history_find_branch(const struct node *n, uint64_t *height);
/* Call each second, and with each status report of a peer. */
void lost_history_watch(struct node *n, const struct public_key *peer);
/* Call before the ledger applies the block. */
void lost_history_on_block(struct node *n, const struct ledger_block *block);
bool lost_history_needs_block(const struct node *n);
/* Complete a CONSENSUS_BUILT event for that request. */
void lost_history_mark(struct node *n, struct consensus_event *ev,
		       const struct consensus_ask *ask);
/* Whether the header has no mark, or a mark that this node can vote for. */
bool lost_history_permits(struct node *n, const struct block_header *header);
/* For admin_backend. */
void lost_history_local_gap(void *node, struct history_gap *out);
void lost_history_extend_gap(void *node, struct history_gap *gap);

#endif

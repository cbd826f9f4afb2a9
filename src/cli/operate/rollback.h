/* Rollback detection for commands that resume at a height: SPEC http 4.
 *
 * A height identifies a block only within one history. A command therefore
 * remembers the last block that it has seen, and compares that block with the
 * node's history before it resumes. */
#ifndef BCAI_CLI_OPERATE_ROLLBACK_H
#define BCAI_CLI_OPERATE_ROLLBACK_H

#include "cli/core/cli.h"

struct seen_block {
	bool is_known;
	uint64_t height;
	uint64_t time_ms;
	struct hash hash;
	/* Monotonic time since which a node in sync has lacked the block, or 0.
	 */
	uint64_t missing_since_ms;
};

/* Remember the block of a `block` event. */
void rollback_note_block(struct seen_block *out, const json_t *event);
/* Request and remember the node's latest block. */
enum err rollback_note_latest(struct seen_block *out, struct cli *cli,
			      struct admin_error *error) MUST_USE;

/* Check that the node has the block, if a block is known.
 *
 *   ERR_CHECK_FAILED  the node has another history
 *   ERR_NOT_READY     the node is behind; call again later
 *   errors of node.status and block.get */
enum err rollback_check(struct seen_block *seen, struct cli *cli,
			struct admin_error *error) MUST_USE;

#endif

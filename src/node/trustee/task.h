/* One piece of a trustee's work that touches its seed. It blocks on the disk,
 * so it runs in a background job, on a copy of the vote. The seed is in memory
 * only while it runs. */
#ifndef BCAI_NODE_TRUSTEE_TASK_H
#define BCAI_NODE_TRUSTEE_TASK_H

#include "crypto/sign.h"
#include "governance/hidden/turn.h"

struct trustee_message {
	enum trustee_step step; /* 0 if there is no message */
	size_t size;
	uint8_t data[TRUSTEE_MESSAGE_BYTES];
};

struct trustee_task {
	const char *keys; /* the directory; borrowed */
	struct hash genesis;
	struct public_key trustee; /* one without a fault */
	uint32_t proposal;
	uint64_t time_ms; /* of the last finalised block */
	enum privacy privacy;
	struct hidden_vote vote; /* from durable, finalised state */
	struct turn *turn;	 /* borrowed; to be proven, or NULL */

	struct trustee_message message; /* the result */
};

/* Check that the seed file matches the trustee's commitment, and make the
 * message that the vote awaits, if any. For a commit, first create the seed and
 * make it durable. Fail if the message contradicts the seed's earlier deal or
 * confirmation. Prove the turn, if there is one; for a decryption, first
 * make the hash of its list durable, and fail if the seed has decrypted another
 * list. An error's text names the file and the cause. */
MUST_USE enum err trustee_task_run(struct trustee_task *task,
				   struct err_text *text);
/* For a proposal that is no hidden vote in the ledger: erase its seed if the
 * ledger is later than the seed, because the network has then been rolled back.
 * Sets *is_gone unless the file must stay. */
MUST_USE enum err trustee_task_erase_orphan(bool *is_gone,
					    const struct trustee_task *task,
					    struct err_text *text);

#endif

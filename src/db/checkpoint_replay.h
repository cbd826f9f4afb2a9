/* Recomputation of checkpoints from the stored blocks, for a validator that has
 * neither their certificates nor its own votes. It replays the ledger from the
 * genesis in a second copy of the state, and writes nothing. SPEC ledger 6.2.
 */
#ifndef BCAI_DB_CHECKPOINT_REPLAY_H
#define BCAI_DB_CHECKPOINT_REPLAY_H

#include "ledger/checkpoint.h"
#include "ledger/genesis.h"
#include "storage/store.h"

#include <stdatomic.h>

#define CHECKPOINT_REPLAY_MAX 1024u

struct checkpoint_replay {
	/* Input. The pointers are borrowed. */
	struct store *view; /* with all blocks up to `height` */
	const struct genesis *genesis;
	struct public_key validator;
	uint64_t height;    /* of a block that is known to be finalised */
	struct hash digest; /* of that block */
	/* Output: the lowest checkpoints that lack the validator's vote. */
	struct checkpoint found[CHECKPOINT_REPLAY_MAX];
	size_t count;
};

/* The output may be signed only after ERR_OK.
 *
 * ERR_DATA_DAMAGED   the stored blocks do not lead to `digest`
 * ERR_ROOT_DIVERGED  a checkpoint differs from its certificate or its note
 * ERR_SHUTTING_DOWN  *stop was set */
enum err checkpoint_replay_run(struct checkpoint_replay *job,
			       const atomic_bool *stop,
			       struct err_text *text) MUST_USE;

#endif

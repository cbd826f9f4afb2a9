/* Resending of finalised chain batches that the chain has lost, with the
 * signatures from stored blocks. */
#ifndef BCAI_BRIDGE_RELAY_LOST_BATCH_H
#define BCAI_BRIDGE_RELAY_LOST_BATCH_H

#include "base/limits.h"
#include "governance/bridge/mainchain.h"

struct bridge_host;
struct bridge_chain;
struct chain_task;
struct err_text;

/* The data of a settled chain batch that the state no longer has. */
struct lost_batch {
	uint64_t epoch; /* of the gateway, whose members are to have signed */
	struct chain_signatures signatures; /* theirs, as far as found */
	bool found;			    /* enough of them */
	uint64_t height;		    /* of the next block to search */
	uint64_t unread;		    /* blocks that are not here */
	/* The half-open range of blocks to fetch from peers. */
	uint64_t older, older_end;
	/* A range with blocks that no peer supplied, and its retry time. */
	uint64_t missed, missed_end, again_ms;
	uint8_t *actions; /* Owned; the proposal's record. */
	size_t actions_size;
	uint64_t pay_gas;
};

/* Returns NULL if the proposal's actions cannot be read. */
struct lost_batch *lost_batch_begin(const struct bridge_host *host,
				    const struct chain_batch *b,
				    struct err_text *text);
void lost_batch_free(struct lost_batch **l);
/* Start the search for the signatures of that gateway epoch's signers. */
void lost_batch_seek(struct chain_task *t, uint64_t epoch);
/* Continue the search for one time slice. */
void lost_batch_look(struct chain_task *t);
/* Sign the first lost chain batch again if it has no certificate that the
 * gateway accepts. It executes only once, however many certificates exist. */
void lost_batches_sign(struct bridge_chain *c);
/* Whether the search has ended with too few signatures. */
bool lost_batch_is_nowhere(const struct chain_task *t);
/* Whether the task resends a failed chain batch whose simulation does not fail
 * again. */
bool lost_batch_would_contradict(const struct chain_task *t);
/* The proposal's calls. The caller frees *memory. */
uint32_t lost_batch_calls(const struct chain_task *t,
			  struct chain_call out[LIMIT_EXECUTED_ACTIONS],
			  uint8_t **memory);

#endif

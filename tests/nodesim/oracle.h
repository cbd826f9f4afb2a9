/* The true history of a run, and the safety invariants that are checked against
 * it whenever a node applies a block or sends a signed statement. */
#ifndef BCAI_NODESIM_ORACLE_H
#define BCAI_NODESIM_ORACLE_H

#include "ledger/ledger.h"
#include "tests/nodesim/host.h"

#define ORACLE_PROPOSALS_MAX 1024u

/* As of the highest block that any node has applied. */
struct oracle {
	uint64_t height, heartbeat_ms;
	uint32_t protocol;
	struct validator_set validators;
	bool has_next_validators;
	uint64_t checkpoint_height;
	/* The scenario has destroyed the only certificates up to here. */
	uint64_t uncertified_height;
	unsigned evidence; /* against twins, or after a confirmation */

	/* The scenario permits one rollback of the blocks from this height on.
	 * 0 permits none. */
	uint64_t may_lose_from;
	struct {
		uint64_t height;	    /* of the first lost block, or 0 */
		uint64_t from_ms, until_ms; /* of the first and the last */
	} lost;
	/* Rollbacks under a protocol version whose ledger records no gap. */
	unsigned unrecorded_rollbacks;
};
extern struct oracle oracle;

/* The planned and the actual end of a vote, in true time; 0 before each. */
struct vote_times {
	uint64_t planned_end_ms, closed_ms;
};
const struct vote_times *oracle_vote(uint32_t proposal);
bool oracle_has_block(uint64_t height, const struct hash *digest);
bool oracle_is_checkpoint(uint64_t height);
/* Stop requiring a certificate for this height. */
void oracle_waive_checkpoint(uint64_t height);
/* Whether these hosts, one bit each, have a quorum of the validator set. */
bool oracle_is_quorum(unsigned members);
bool oracle_is_validator(const struct host *h);
unsigned oracle_validator_hosts(void);

void oracle_on_message(uint8_t kind, struct bytes body);
/* Without its sign log, a validator may contradict a statement that no other
 * node has kept. That is harmless, and evidence still fails the run. */
void oracle_forget_statements(const struct host *h);

#endif

/* ABI encoding of the gateway policy, `Terms` in the contracts (SPEC main-chain
 * 3). The module does no I/O. */
#ifndef BCAI_CHAIN_TERMS_H
#define BCAI_CHAIN_TERMS_H

#include "chain/abi.h"

#define CHAIN_TERMS_TYPE                                                       \
	"(uint32,uint32,uint32,uint32,address[],uint8,address[],uint8)"

/* Limits enforced by contracts/src/Terms.sol. */
#define CHAIN_GROUP_MAX	    32u
#define CHAIN_DAY_S	    86400u
#define CHAIN_WAIT_MAX_S    (7u * CHAIN_DAY_S)
#define CHAIN_SILENCE_MIN_S (30u * CHAIN_DAY_S)
#define CHAIN_NOTICE_MIN_S  (7u * CHAIN_DAY_S)

struct chain_group {
	struct evm_address member[CHAIN_GROUP_MAX]; /* ascending */
	uint32_t count;
	uint32_t needed;
};

struct chain_terms {
	uint32_t retry_s;
	uint32_t delay_s;
	uint32_t silence_s;
	uint32_t notice_s;
	struct chain_group guards;
	struct chain_group recovery;
};

/* The parts of the policy, as bits for amendTerms(). */
enum {
	CHAIN_TERMS_RETRY = 1,
	CHAIN_TERMS_DELAY = 2,
	CHAIN_TERMS_SILENCE = 4,
	CHAIN_TERMS_NOTICE = 8,
	CHAIN_TERMS_GUARDS = 16,
	CHAIN_TERMS_RECOVERY = 32,
};

/* Write the group's addresses as an array, without the threshold. */
void chain_group_write(struct writer *w, const struct chain_group *g);
/* Size and encoding of the tuple, without the offset that points to it. */
size_t chain_terms_room(const struct chain_terms *t);
void chain_terms_write(struct writer *w, const struct chain_terms *t);
/* Read an offset and the tuple that it points to; `r` is as for
 * abi_read_bytes(). Returns false if the encoding is invalid. */
bool chain_terms_read(struct chain_terms *out, struct reader *r);
/* The same for the result of pendingTakeover(). */
bool chain_succession_read(struct hash *network, uint64_t *nonce,
			   struct chain_group *guards, struct reader *r);

#endif

/* Who validates in which epoch of consensus.
 *
 * Validators are chosen by proposals (settings.h) and take turns as sets: one
 * set for each epoch, from the genesis's on. Plain data and questions; what the
 * rules make of them is doc/spec/governance.md, 16. */
#ifndef BCAI_GOVERNANCE_VALIDATORS_VALIDATORS_H
#define BCAI_GOVERNANCE_VALIDATORS_VALIDATORS_H

#include "base/bytes.h"
#include "base/limits.h"
#include "crypto/hash.h"
#include "crypto/sign.h"

#include <stdbool.h>

struct governance;

struct validator_set {
	uint32_t epoch;
	uint32_t protocol; /* by which blocks of the epoch are judged */
	uint32_t count;
	struct {
		struct public_key key;
		uint64_t weight; /* above 0 */
	} list[LIMIT_VALIDATORS];
};

#define VALIDATOR_SET_BYTES_MAX (12u + 40u * LIMIT_VALIDATORS)
void validator_set_write(struct writer *w, const struct validator_set *s);
/* False when it is none. */
bool validator_set_read(struct reader *r, struct validator_set *out);
/* What a block names that ends the epoch before: `set_change`. */
void validator_set_hash(struct hash *out, const struct hash *genesis,
			const struct validator_set *s);
/* Its place in the set; the count when it has none. */
uint32_t validator_set_find(const struct validator_set *s,
			    const struct public_key *key);

/* The weight that so many of them together must have: all but what may fail, as
 * of an electorate. */
uint64_t validator_set_quorum(const struct validator_set *s);
/* So many may fail, whichever they are. */
uint32_t validator_set_spare(const struct validator_set *s);

/* A set and when it came to be. */
struct validator_term {
	struct validator_set set;
	uint64_t made_height; /* 0: it is the genesis's */
	uint64_t made_ms;
	uint64_t first_height; /* of its epoch; 0: to come, or the genesis's */
};

uint32_t governance_running_epoch(const struct governance *g);
/* From 0 to the running one, and the next when it is made; NULL: none such.
 * Lent for as long as the governance lives, the next until a block is applied.
 */
const struct validator_term *governance_term(const struct governance *g,
					     uint32_t epoch);
const struct validator_set *governance_validators(const struct governance *g,
						  uint32_t epoch);
/* What the next block may name; NULL: nothing, or not yet. Once it is there it
 * stays the same until the turn, or until it lapses. */
const struct validator_set *
governance_next_validators(const struct governance *g);
/* Only blocks of an earlier time may name it, but for those behind one that
 * did. The first final one of this time or a later one that does not makes it
 * lapse. UINT64_MAX: it does not, or there is none. */
uint64_t governance_next_until_ms(const struct governance *g);

/* Why something that was decided is in no set yet. */
enum validators_wait {
	WAIT_NONE = 0,	  /* all of it is */
	WAIT_JOINING = 1, /* for validators that are not there yet */
	WAIT_SEEN = 2, /* too few of them were seen to go on without the rest */
	WAIT_CHAIN = 3, /* it is made; for what lets gateways follow it */
};
/* "joining", "seen", "chain"; NULL for WAIT_NONE. */
const char *validators_wait_name(enum validators_wait wait);
enum validators_wait governance_validators_wait(const struct governance *g);
/* When this one of the running set was last seen to propose, give or take as
 * many blocks as there are validators; 0: no version that asks for it. */
uint64_t governance_validator_seen(const struct governance *g, uint32_t place);
/* Has it proposed nothing for so long that no set is made which needs it? It
 * keeps its seat. */
bool governance_validator_is_away(const struct governance *g, uint32_t place);

/* One more of epoch 0, in the order of the genesis. governance_add_validator
 * does it; a state that is read back knows them from here alone. */
void governance_add_founder(struct governance *g, const struct public_key *key,
			    uint64_t weight);

/* Behind the last of them: the version that the genesis names. What validators
 * of an earlier one signed in epoch 0 is not held against them: nobody had told
 * them that it would be. */
void governance_founded_with(struct governance *g, uint32_t protocol);

/* Before governance_advance: the block is of this epoch, the running one or the
 * next when that is made, and was proposed by this one of its validators. */
void governance_note_block(struct governance *g, uint32_t epoch,
			   uint32_t proposer);
/* Whether the next block may be of this epoch: the running one, or the next
 * when its validator set is ready. */
bool governance_takes_epoch(const struct governance *g, uint32_t epoch);
/* The same of a block that ends its epoch. */
void governance_note_seal(struct governance *g);
/* Behind the block's last transaction, before governance_flush: make the next
 * set when there is something to change. */
void governance_settle(struct governance *g);

/* The version of the protocol that the node's program has: what it has said
 * last, and of validators at least that in force. 0: it is not known. */
uint32_t governance_spoken(const struct governance *g,
			   const struct public_key *key);

#endif

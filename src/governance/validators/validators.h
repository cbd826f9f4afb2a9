/* Validator sets, one for each consensus epoch, starting with the set in the
 * genesis.
 *
 * Proposals choose the validators (settings.h). This header has the data types
 * and queries. The rules are in doc/spec/governance.md, 16. */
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
	uint32_t protocol; /* version that applies to the epoch's blocks */
	uint32_t count;
	struct {
		struct public_key key;
		uint64_t weight; /* above 0 */
	} list[LIMIT_VALIDATORS];
};

#define VALIDATOR_SET_BYTES_MAX (12u + 40u * LIMIT_VALIDATORS)
void validator_set_write(struct writer *w, const struct validator_set *s);
/* Returns false if the bytes are not a valid validator set. */
bool validator_set_read(struct reader *r, struct validator_set *out);
/* The hash that the last block of the previous epoch has in `set_change`. */
void validator_set_hash(struct hash *out, const struct hash *genesis,
			const struct validator_set *s);
/* The key's index in the set, or the set's count if the key is not in it. */
uint32_t validator_set_find(const struct validator_set *s,
			    const struct public_key *key);

/* The weight of a quorum: the total minus the weight that may be faulty, as in
 * struct electorate. */
uint64_t validator_set_quorum(const struct validator_set *s);
/* The same for a total weight above 0. */
uint64_t validator_quorum_of(uint64_t total);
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
/* The set of an epoch from 0 to the current one, or of the next epoch once it
 * is prepared; otherwise NULL. Valid for the lifetime of the state, except that
 * the next set is valid only until a block is applied. */
const struct validator_term *governance_term(const struct governance *g,
					     uint32_t epoch);
const struct validator_set *governance_validators(const struct governance *g,
						  uint32_t epoch);
/* The validator set that the next block may announce, or NULL if none is ready.
 * Once prepared, the set does not change until the epoch transition or until it
 * lapses. */
const struct validator_set *
governance_next_validators(const struct governance *g);
/* The deadline for announcing the next set. Only blocks with an earlier time,
 * and descendants of a block that announced it, may announce it. The set lapses
 * with the first finalised block at or after this time that does not announce
 * it. UINT64_MAX if there is no deadline or no next set. */
uint64_t governance_next_until_ms(const struct governance *g);

/* Whether the next set waits for a sign of life from this node before its
 * rotations are created. The node should then send a declaration, also if it is
 * a validator already. SPEC main-chain 9. */
bool governance_next_awaits(const struct governance *g,
			    const struct public_key *key);

/* Why a decided change is not yet part of a validator set. */
enum validators_wait {
	WAIT_NONE = 0,	  /* nothing is pending */
	WAIT_JOINING = 1, /* new validators are not online yet */
	WAIT_SEEN = 2,	  /* too few were recently active to form a quorum */
	WAIT_CHAIN = 3,	  /* the set is ready and awaits rotation signatures */
};
/* "joining", "seen", "chain"; NULL for WAIT_NONE. */
const char *validators_wait_name(enum validators_wait wait);
enum validators_wait governance_validators_wait(const struct governance *g);
/* When this validator of the current set last proposed a block, accurate to as
 * many blocks as there are validators. 0 if the protocol version does not track
 * this. */
uint64_t governance_validator_seen(const struct governance *g, uint32_t place);
/* Whether the validator has been inactive for so long that no new set may
 * depend on it for a quorum. It remains in the validator set. */
bool governance_validator_is_away(const struct governance *g, uint32_t place);

/* Add a validator of epoch 0, in genesis order. governance_add_validator calls
 * this. When stored state is loaded, this is the only source of the first
 * set. */
void governance_add_founder(struct governance *g, const struct public_key *key,
			    uint64_t weight);

/* Set the protocol version of the genesis, after the last founder is added. If
 * that version predates removal by evidence, offences in epoch 0 are not
 * punished, because the rule did not exist when the validators signed. */
void governance_founded_with(struct governance *g, uint32_t protocol);

/* Record the block's epoch and proposer; call before governance_advance. The
 * epoch is the current one, or the next one if its set is prepared. */
void governance_note_block(struct governance *g, uint32_t epoch,
			   uint32_t proposer);
/* Whether the next block may be of this epoch: the running one, or the next
 * when its validator set is ready. */
bool governance_takes_epoch(const struct governance *g, uint32_t epoch);
/* The same of a block that ends its epoch. */
void governance_note_seal(struct governance *g);
/* Prepare the next validator set if a change is pending. Call after the block's
 * last transaction and before governance_flush. */
void governance_settle(struct governance *g);

/* The protocol version that the node supports, according to its last
 * declaration. For a validator it is at least the version in force. 0 if
 * unknown. */
uint32_t governance_spoken(const struct governance *g,
			   const struct public_key *key);

#endif

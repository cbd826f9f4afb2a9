/* Proven offences of validators, and the removal of offenders.
 *
 * An offender is removed as soon as the other validators can reach a quorum
 * without it. Evidence formats belong to consensus, which this directory does
 * not depend on, so the ledger supplies the verifier (struct judge).
 * doc/spec/governance.md, 16.9. */
#ifndef BCAI_GOVERNANCE_VALIDATORS_OFFENCES_H
#define BCAI_GOVERNANCE_VALIDATORS_OFFENCES_H

#include "base/bytes.h"
#include "base/error.h"
#include "crypto/hash.h"
#include "crypto/sign.h"

#include <stdbool.h>

struct governance;
struct validator_set;

/* The offence that a piece of evidence alleges. */
struct charge {
	uint32_t epoch;
	uint32_t place; /* in that epoch's set */
	uint64_t view;
	uint8_t kind; /* as consensus counts them */
};

struct judge {
	/* Returns false unless this kind of evidence removes a validator in
	 * this protocol version. */
	bool (*read)(struct charge *out, struct bytes evidence,
		     uint32_t protocol);
	/* Has it signed that, being one of this set? */
	bool (*holds)(const struct hash *genesis,
		      const struct validator_set *set, struct bytes evidence);
};

/* The last that was found of this account. */
struct offence {
	uint32_t account;
	struct charge charge;
	uint64_t height; /* of the block that brought it */
	uint32_t out; /* first epoch without it; 0: the quorum still needs it */
	uint32_t pending; /* internal */
};

/* Borrowed. Without one nothing is evidence. */
void governance_set_judge(struct governance *g, const struct judge *judge);

/* Sorted by account. Valid until the next state change. */
const struct offence *governance_offences(const struct governance *g,
					  uint32_t *count);
/* NULL: none is known. */
const struct offence *governance_offence(const struct governance *g,
					 const struct public_key *key);
/* Check whether evidence against this validator of the epoch's set would have
 * an effect. ERR_NOT_VALIDATOR: the validator does not exist, has been removed,
 * or has been elected again since. ERR_WRONG_STATE: an offence of this
 * validator is already recorded. */
enum err governance_may_charge(const struct governance *g, uint32_t epoch,
			       uint32_t place, struct err_text *text) MUST_USE;

#endif

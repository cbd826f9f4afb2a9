/* Validators that are proven to have signed what they must not, and what comes
 * of it: they are taken out as soon as the others can go on without them.
 *
 * How it is proven is a matter of consensus, which this folder does not know:
 * the ledger brings the judge. doc/spec/governance.md, 16.9. */
#ifndef BCAI_GOVERNANCE_VALIDATORS_OFFENCES_H
#define BCAI_GOVERNANCE_VALIDATORS_OFFENCES_H

#include "base/bytes.h"
#include "base/error.h"
#include "crypto/hash.h"
#include "crypto/sign.h"

#include <stdbool.h>

struct governance;
struct validator_set;

/* What a piece of evidence says. */
struct charge {
	uint32_t epoch;
	uint32_t place; /* in that epoch's set */
	uint64_t view;
	uint8_t kind; /* as consensus counts them */
};

struct judge {
	/* False: it is no evidence that takes a validator out in this version
	 * of the protocol. */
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
	uint64_t height;  /* of the block that brought it */
	uint32_t out;	  /* the first epoch without it; 0: it is needed */
	uint32_t pending; /* this folder's */
};

/* Borrowed. Without one nothing is evidence. */
void governance_set_judge(struct governance *g, const struct judge *judge);

/* Ascending by account; lent until the next change. */
const struct offence *governance_offences(const struct governance *g,
					  uint32_t *count);
/* NULL: none is known. */
const struct offence *governance_offence(const struct governance *g,
					 const struct public_key *key);
/* Would evidence against this one of that epoch's set change anything?
 * ERR_NOT_VALIDATOR: it is none, is out, or was voted in again since.
 * ERR_WRONG_STATE: an offence of it is on record already. */
enum err governance_may_charge(const struct governance *g, uint32_t epoch,
			       uint32_t place, struct err_text *text) MUST_USE;

#endif

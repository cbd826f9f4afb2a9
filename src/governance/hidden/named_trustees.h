/* Trustees that the genesis or a constitutional proposal names in place of the
 * validators. SPEC hidden-votes 9. */
#ifndef BCAI_GOVERNANCE_HIDDEN_NAMED_TRUSTEES_H
#define BCAI_GOVERNANCE_HIDDEN_NAMED_TRUSTEES_H

#include "base/error.h"
#include "governance/payload.h"

#define NAMED_TRUSTEES_MAX 7U

struct governance;

struct named_trustees {
	uint32_t count; /* 0: the validators are the trustees */
	struct public_key keys[NAMED_TRUSTEES_MAX]; /* ascending */
};

static inline struct key_list
named_trustees_keys(const struct named_trustees *t)
{
	return (struct key_list){t->keys, t->count};
}

/* Fails with ERR_TOO_LARGE or ERR_MALFORMED. */
MUST_USE enum err named_trustees_check(struct key_list keys,
				       struct err_text *text);
bool named_trustees_include(const struct named_trustees *t,
			    const struct public_key *key);

/* The layout in actions, the genesis and the state: u8 count, then the keys. */
void named_trustees_write(struct writer *w, struct key_list keys);
/* Returns false unless the list is valid. */
bool named_trustees_read(struct named_trustees *out, struct reader *r);

/* Name the trustees of the genesis, and create their accounts. */
MUST_USE enum err governance_found_trustees(struct governance *g,
					    const struct named_trustees *t,
					    struct err_text *text);
/* Returns false if the record is corrupt, or a trustee has no account. */
bool named_trustees_load(struct governance *g, struct bytes value);

#endif

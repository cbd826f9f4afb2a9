/* The share of the weight that a change of the validators would give to a
 * single validator. Pure, and decides nothing. */
#ifndef BCAI_GOVERNANCE_VALIDATORS_CONCENTRATION_H
#define BCAI_GOVERNANCE_VALIDATORS_CONCENTRATION_H

#include "crypto/sign.h"

#include <stdbool.h>
#include <stdint.h>

struct action_list;
struct governance;

/* In ascending order. */
enum concentration_level {
	CONCENTRATION_NONE,
	CONCENTRATION_ONE_THIRD,  /* the other validators are no quorum */
	CONCENTRATION_TWO_THIRDS, /* the validator alone is a quorum */
};

/* All zeros if no validator would reach one third. */
struct concentration {
	struct public_key key;
	uint64_t weight, total;
	/* The total omits the other new validators, which may never join. */
	bool is_interim;
	uint32_t option; /* of an election, from 1; otherwise 0 */
};

enum concentration_level concentration_level(const struct concentration *c);

/* Replace *worst if executing the actions now would concentrate more weight.
 * They are a proposal's, with `option` 0, or those of that option. */
void concentration_add_outcome(struct concentration *worst,
			       const struct governance *g,
			       const struct action_list *actions,
			       uint32_t option);

#define CONCENTRATION_TEXT_BYTES 288U
/* A clause that starts in lower case, about a level other than none. `who`
 * names the validator. Returns `out`. */
const char *concentration_text(char out[CONCENTRATION_TEXT_BYTES],
			       const struct concentration *c, const char *who);

#endif

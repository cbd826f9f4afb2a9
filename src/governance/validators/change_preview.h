/* Preview of the effect of a validator set change, before it is signed and
 * after it is decided. Pure. It applies the same rules that build the next set
 * (validators.h). */
#ifndef BCAI_GOVERNANCE_VALIDATORS_CHANGE_PREVIEW_H
#define BCAI_GOVERNANCE_VALIDATORS_CHANGE_PREVIEW_H

#include "governance/payload.h"
#include "governance/settings.h"
#include "governance/types.h"
#include "governance/validators/validators.h"

/* The number of validators, and how many of them can fail in the worst case. */
struct validators_size {
	uint32_t count, spare;
};

struct change_preview {
	uint32_t epoch;		    /* the first in which it can take effect */
	struct validators_size now; /* until then */
	struct validators_size
		there; /* of the planned validators that are online */
	struct validators_size all; /* once the others have joined */
	/* Why it would not hold at once. */
	enum validators_wait wait;
	struct validator_set next; /* the validators that are online */
};

/* The plan as these actions would leave it. */
void change_preview_plan(struct validator_plan *out, const struct governance *g,
			 const struct action_list *actions);
/* Preview the plan as if it were decided now. Returns false if the network's
 * protocol version has a fixed validator set. */
bool governance_change_preview(const struct governance *g,
			       const struct validator_plan *plan,
			       struct change_preview *out);

/* Preview the changes that were decided while the validator set was fixed, and
 * that take effect with the upgrade in these actions. Returns false if the
 * actions contain no such upgrade. */
bool governance_upgrade_preview(const struct governance *g,
				const struct action_list *actions,
				struct change_preview *out);

struct change_result {
	bool is_made;	/* a validator set contains the entire change */
	uint32_t epoch; /* if is_made: the first such epoch */
	bool overruled; /* otherwise: a later decision superseded it */
	struct validators_size before, after;
	enum validators_wait wait; /* Why that epoch has not begun. */
};

/* The effect of actions that were executed at the given time. Returns false if
 * none of them concerns validators, or if the validator set is fixed. */
bool governance_change_result(const struct governance *g,
			      const struct action_list *actions,
			      uint64_t executed_ms, struct change_result *out);

/* So many of those who are to be may fail. */
uint32_t validator_plan_spare(const struct validator_plan *plan);

/* List the keys to which the latest 64 open constitutional proposals would give
 * weight, and return their number. A key can appear more than once. */
size_t governance_validator_nominees(const struct governance *g,
				     struct public_key out[LIMIT_VALIDATORS]);

#endif

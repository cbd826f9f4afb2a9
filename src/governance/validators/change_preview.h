/* What a change of validators comes to: told before anybody signs for it, and
 * once it is decided.
 * Pure; the rules are those by which the next set is made (validators.h). */
#ifndef BCAI_GOVERNANCE_VALIDATORS_CHANGE_PREVIEW_H
#define BCAI_GOVERNANCE_VALIDATORS_CHANGE_PREVIEW_H

#include "governance/payload.h"
#include "governance/settings.h"
#include "governance/types.h"
#include "governance/validators/validators.h"

/* So many validators, and so many of them may fail, whichever they are. */
struct validators_size {
	uint32_t count, spare;
};

struct change_preview {
	uint32_t epoch;		      /* the first in which it can hold */
	struct validators_size now;   /* until then */
	struct validators_size there; /* of the coming ones who are there */
	struct validators_size all;   /* once the others have joined */
	/* Why it would not hold at once. */
	enum validators_wait wait;
	struct validator_set next; /* who is there */
};

/* The plan as these actions would leave it. */
void change_preview_plan(struct validator_plan *out, const struct governance *g,
			 const struct action_list *actions);
/* Were the plan decided now. False: the network's version of the protocol has
 * one set for ever. */
bool governance_change_preview(const struct governance *g,
			       const struct validator_plan *plan,
			       struct change_preview *out);

/* What was decided while the version had one set for ever, when these actions
 * bring one by which it holds. False: they do not. */
bool governance_upgrade_preview(const struct governance *g,
				const struct action_list *actions,
				struct change_preview *out);

struct change_result {
	bool is_made;	/* an epoch has all of it, or will have */
	uint32_t epoch; /* then: the first that has */
	bool overruled; /* else: something else was decided since */
	struct validators_size before, after;
	enum validators_wait wait; /* Why that epoch has not begun. */
};

/* Of actions that were executed at that time. False: none of them is about
 * validators, or as above. */
bool governance_change_result(const struct governance *g,
			      const struct action_list *actions,
			      uint64_t executed_ms, struct change_result *out);

/* So many of those who are to be may fail. */
uint32_t validator_plan_spare(const struct validator_plan *plan);

#endif

/* Classification of the proposals that change the control of a network, for
 * its operators. Pure, and decides nothing: it reads the descriptors from which
 * the required thresholds derive. SPEC authority 1.1. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_CONTROL_H
#define BCAI_GOVERNANCE_AUTHORITY_CONTROL_H

#include "governance/elections/summary.h"
#include "governance/validators/concentration.h"

/* The most serious first. The first two are changes of the validators with that
 * concentration of weight. */
enum control_kind {
	CONTROL_TWO_THIRDS,
	CONTROL_ONE_THIRD,
	CONTROL_VALIDATORS,
	CONTROL_PROTOCOL, /* its version, or the timing of consensus */
	CONTROL_RULES,
	CONTROL_COUNCIL,
	CONTROL_REGISTRARS,
	CONTROL_TRUSTEES,
	CONTROL_KINDS,
};

struct control_change {
	unsigned kinds; /* a bit for each kind; 0 for any other proposal */
	struct concentration concentration;
	struct option_set options; /* of an election: those with a kind */
};

/* Classify a proposal against the current validators. An override has the kinds
 * of the vetoed proposal, and a counted election those of its winners. Returns
 * false, and leaves *out as it is, if the actions have left the state. */
bool control_classify(struct control_change *out, const struct governance *g,
		      uint32_t number);
/* The worst concentration that actions can cause, also through the options of
 * an election or an override. They must have passed actions_check(). */
struct concentration control_concentration(const struct governance *g,
					   const struct action_list *actions);
/* Forget the concentration if its option is not among the winners. */
void control_drop_losing_share(struct control_change *c,
			       const struct option_set *winners);
/* The most serious of the kinds, of which there must be one. */
enum control_kind control_worst_kind(const struct control_change *c);

#endif

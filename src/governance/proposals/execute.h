/* Execution: what the actions of a passed proposal change, all or none.
 *
 * Everything is tried on a copy of the settings first; only when each action
 * may happen does any. So checking at submission, the preview for people and
 * the execution itself are one piece of code. Actions on a chain are checked
 * here; a chain batch carries them out (chains.h). */
#ifndef BCAI_GOVERNANCE_EXECUTE_H
#define BCAI_GOVERNANCE_EXECUTE_H

#include "governance/governance.h"
#include "governance/settings.h"

struct execution {
	enum proposal_type type; /* emergency: parameters change at once */
	uint32_t proposer;
	uint64_t height; /* of the block */
	uint64_t time_ms;
	bool reverts; /* undoes an act: no cool-down and no largest step */
	bool decided; /* by a vote: who went since does not make it fail */
};

/* What one action would change, in words. */
#define CHANGE_TEXT_BYTES 144
struct change {
	char what[CHANGE_TEXT_BYTES];
	char from[CHANGE_TEXT_BYTES];
	char to[CHANGE_TEXT_BYTES];
	char when[32]; /* "immediately", "next epoch", "height 120000" */
};

/* Could these be executed now? The first that could not says why:
 * ERR_PARAMETER_BOUNDS (unknown, fixed, out of bounds, too large a step, at
 * odds with another), ERR_PARAMETER_COOLDOWN, ERR_UNKNOWN_ACCOUNT,
 * ERR_AWARD_CAP, ERR_NO_MAIN_CHAIN, ERR_MIXED_ACTIONS, ERR_TOO_LARGE,
 * ERR_BAD_ELECTORATE (no validator would stay), ERR_UPGRADE. `out` (may be
 * NULL) gets a change for each action. */
enum err execute_preview(const struct governance *g, const struct execution *x,
			 const struct action_list *actions, struct change *out,
			 struct err_text *text) MUST_USE;

/* Do it: every action, or none. None of them is a chain's. */
enum err execute_actions(struct governance *g, const struct execution *x,
			 const struct action_list *actions,
			 struct err_text *text) MUST_USE;

/* Whose weight one of these actions is about: who has the validator's place by
 * now, so that a new key is no way around a vote; unless another of them is
 * about that one. */
const struct public_key *execute_validator(const struct governance *g,
					   const struct action_list *actions,
					   const struct action_validators *v);

/* The epoch turns: values that waited for it are in force. */
void params_turn(struct governance *g);
/* The same for network parameters, in the last block of a consensus epoch. */
void network_params_turn(struct governance *g);

#endif

/* The effect of an election: the winners' actions, or the seating of an office.
 * SPEC elections 1.5. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_ENACT_H
#define BCAI_GOVERNANCE_ELECTIONS_ENACT_H

#include "governance/elections/definition.h"

struct chain_batch;
struct entry;
struct execution;
struct governance;
struct proposal;

/* Check that every possible result could be executed in the current state. */
MUST_USE enum err election_check_effects(const struct governance *g,
					 const struct execution *x,
					 const struct election_definition *d,
					 struct err_text *text);

/* Whether a proposal that has passed has anything to execute. */
bool entry_has_effect(const struct entry *e);

/* Storage for the actions that a proposal executes. */
struct enactment {
	struct action_list actions;
	struct action room[LIMIT_EXECUTED_ACTIONS];
	struct public_key seated[LIMIT_COUNCIL];
};

/* Find what a proposal executes, given the layout of its actions, which `out`
 * then borrows. For an election, that follows from its recorded winners. After
 * an error, `out` has no actions.
 *
 * ERR_TOO_FEW_ELECTED  an office has fewer winners than its threshold
 * ERR_DATA_DAMAGED     the layout is invalid */
enum err enactment_read(struct enactment *out, const struct governance *g,
			const struct proposal *p, struct bytes layout);
/* The same from the actions in memory; none if they have been dropped. */
enum err enactment_of(struct enactment *out, const struct governance *g,
		      const struct entry *e);

/* The part of them that one of the proposal's chain batches executes. */
enum err enactment_of_batch(struct enactment *out, const struct governance *g,
			    const struct chain_batch *b, struct bytes layout);

/* The same for any winners. ERR_TOO_LARGE if their actions do not fit. */
enum err enactment_choose(struct enactment *out, const struct governance *g,
			  const struct election_definition *d,
			  const struct option_set *winners);

#endif

/* The definition of an election: its method, its options and their actions.
 *
 * An election action carries the definition in the one layout that is signed,
 * hashed and stored. This module reads no state. Options are indices from 0.
 * SPEC elections 1. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_DEFINITION_H
#define BCAI_GOVERNANCE_ELECTIONS_DEFINITION_H

#include "base/arena.h"
#include "counting/count.h"
#include "governance/elections/summary.h"
#include "governance/proposals/actions.h"

#define ELECTION_LABEL_BYTES	   200U
#define ELECTION_DESCRIPTION_BYTES 2048U
#define ELECTION_UNIT_BYTES	   32U
#define ELECTION_ACTIONS_MAX	   512U /* of all options together */

struct election_option {
	struct bytes label, description;
	uint64_t cost;		   /* budgets only */
	struct public_key account; /* offices only */
	struct bytes actions;	   /* their layout; empty if there are none */
};

/* A field that the election does not use is 0, so start from {0}. */
struct election_definition {
	enum count_method method;
	uint32_t seats;				 /* 0 for budgets */
	uint32_t max_choices, max_score, points; /* as in struct count_rules */
	uint32_t default_option; /* Schulze: numbered from 1; 0 for none */

	uint64_t budget; /* like the costs, in 10^-decimals of the unit */
	uint32_t decimals;
	uint32_t asset_decimals; /* of the asset that a budget pays */
	struct bytes unit;
	bool stop_at_first_misfit;

	enum election_office office;
	char office_name[OFFICE_NAME_BYTES + 1]; /* OFFICE_NAMED only */
	uint32_t threshold, threshold_delayed;

	/* Raises the network's minimum, and extends it to options without
	 * actions. */
	uint32_t min_support_bp;

	uint32_t option_count;
	struct election_option options[COUNT_OPTIONS_MAX];
};

/* Decode a layout, which `out` then borrows. Checks only the structure. */
bool election_read(struct election_definition *out, struct bytes layout);
/* Encode without any check. */
void election_write(struct writer *w, const struct election_definition *d);
/* The name of a built-in or named office; NULL if there is none. */
const char *election_office_title(const struct election_definition *d);
/* The first protocol version that accepts a layout. */
uint32_t election_since(struct bytes layout);
/* Decode the election of a proposal's actions; false if they are no election.
 */
bool election_of_actions(struct election_definition *out,
			 const struct action_list *actions);
/* Check a definition and encode it as an action that borrows from the arena.
 * Fails like election_check, or with ERR_NO_MEMORY. */
MUST_USE enum err election_pack(struct action *out, struct arena *arena,
				const struct election_definition *d,
				struct err_text *text);
/* Check the form of an option's actions and encode them into the arena. */
MUST_USE enum err election_pack_actions(struct election_option *option,
					struct arena *arena,
					const struct action_list *actions,
					struct err_text *text);

/* Check all rules that need neither the proposal's type nor the state. Fails
 * with ERR_MALFORMED or ERR_TOO_LARGE. */
MUST_USE enum err election_check(const struct election_definition *d,
				 struct err_text *text);

/* The functions below need a definition that has passed election_check. */

/* Check the office and each option's actions against the proposal's type. */
MUST_USE enum err election_check_type(const struct election_definition *d,
				      enum proposal_type type,
				      uint32_t protocol, struct err_text *text);

/* The rules with the tie order 0, 1, 2, ... and no withdrawn option. */
void election_count_rules(struct count_rules *out,
			  const struct election_definition *d);
struct action_list election_option_actions(const struct election_option *option,
					   struct action room[ACTIONS_MAX]);
bool election_option_has(const struct election_option *option,
			 enum action_kind kind);
/* Whether a ballot shows which options the voter accepts. A ranking or a score
 * only compares them. */
bool election_shows_approval(const struct election_definition *d);
/* Whether the option has restricted actions. SPEC elections 1.2. */
bool election_option_needs_approval(const struct election_option *option);
/* An upper bound on the sum of values[i] over the winners i. Saturates. */
uint64_t election_winners_bound(const struct election_definition *d,
				const uint64_t values[COUNT_OPTIONS_MAX]);

/* The actions of the chosen options in option order, without resolutions. False
 * if they do not fit, which cannot happen for options that can win together. */
bool election_chosen_actions(struct action_list *out,
			     struct action room[LIMIT_EXECUTED_ACTIONS],
			     const struct election_definition *d,
			     const struct option_set *chosen);
/* Every action that a proposal could execute: `actions`, or those of all
 * options of an election. The caller frees the returned memory, which `out`
 * borrows. */
MUST_USE struct action *election_flatten(struct action_list *out,
					 const struct action_list *actions);

#endif

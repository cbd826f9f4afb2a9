/* What a proposal proposes: its texts and actions, bound into its id.
 *
 * Texts leave with their record; actions stay in memory, in their layout, for
 * as long as they could be executed. Inside this folder. */
#ifndef BCAI_GOVERNANCE_CONTENTS_H
#define BCAI_GOVERNANCE_CONTENTS_H

#include "governance/proposals/actions.h"
#include "governance/proposals/proposal.h"

struct election_definition;
struct entry;
struct governance;
struct governance_context;

/* May a proposal of the type be made now with these actions? The errors of
 * actions_check, ERR_NO_MAIN_CHAIN, and those of execute_preview. */
enum err contents_check(const struct governance *g,
			const struct governance_context *ctx,
			const struct action_list *actions, uint32_t type,
			struct err_text *text) MUST_USE;

/* Actions into their layout, which the caller owns; and back, from a layout
 * that was checked when it came: parts point into it. */
uint8_t *contents_pack(const struct action_list *actions, size_t *size);
void contents_unpack(struct action_list *out, struct action room[ACTIONS_MAX],
		     const uint8_t *raw, size_t size);

/* Give a draft or a new proposal its texts and actions, its hashes and its id,
 * and have the records written. */
void contents_set(struct governance *g, struct entry *e, struct bytes title,
		  struct bytes description, const struct action_list *actions);
/* Replace the candidates of an election, which changes its id. The caller has
 * updated their answers. `d` may borrow from the entry, and is invalid
 * afterwards. */
void contents_set_candidates(struct governance *g, struct entry *e,
			     const struct election_definition *d);
/* The same without an event, before the proposal is submitted. */
void contents_put_candidates(struct governance *g, struct entry *e,
			     const struct election_definition *d);
/* The actions that are kept; none when they are of no use any more. */
void contents_actions(const struct entry *e, struct action_list *out,
		      struct action room[ACTIONS_MAX]);
/* False unless the actions that are kept are an election. */
bool contents_election(const struct entry *e, struct election_definition *out);
void contents_drop(struct entry *e);
/* Give actions to an entry that is not part of the state, for a forecast. */
void contents_sketch(struct entry *e, const struct action_list *actions);

/* Take actions back from their record. False: they are not the proposal's. */
bool contents_load(struct entry *e, struct bytes actions);
/* Does the proposal's hash say that it has no actions, when it counts none? */
bool contents_is_consistent(const struct proposal *p);

#endif

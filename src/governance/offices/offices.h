/* The rules of offices, as the rest of the governance module calls them. All of
 * them leave a state from before PROTOCOL_OFFICES unchanged. */
#ifndef BCAI_GOVERNANCE_OFFICES_OFFICES_H
#define BCAI_GOVERNANCE_OFFICES_OFFICES_H

#include "governance/elections/definition.h"
#include "governance/internal.h"

/* ---- offices.c: the table ---- */

/* By its exact name; NULL if there is none. */
struct office *office_find(const struct governance *g, const char *name);
/* The office that a definition elects; NULL if there is none. */
struct office *office_of_election(const struct governance *g,
				  const struct election_definition *d);
/* NULL unless the actions would call a routine election. */
const struct office *office_of_routine_call(const struct governance *g,
					    const struct action_list *actions);
/* Have the record written at the next flush. */
void office_touch(struct governance *g, const struct office *o);
/* The same, with an event. */
void office_report(struct governance *g, const struct office *o,
		   enum office_change change, uint32_t account);
/* Invalidate every election of the office that has been submitted so far. */
void office_supersede(struct governance *g, struct office *o);
MUST_USE enum err office_check_action(const struct governance *g,
				      const struct action_list *actions,
				      const struct office_rules *rules,
				      struct err_text *text);
/* Apply `office` actions, and note new holders of the built-in offices. */
void offices_commit(struct governance *g, const struct action_list *actions);
MUST_USE enum err office_tx_check(const struct governance *g,
				  const struct governance_context *ctx,
				  const struct payload_office *p,
				  struct err_text *text);
void office_tx_apply(struct governance *g, const struct governance_context *ctx,
		     const struct payload_office *p);
bool office_load(struct governance *g, uint32_t slot, struct bytes value);

/* ---- calls.c: the course of an election ---- */

/* Check a submission or publication. `p` supplies the type and the dates. */
MUST_USE enum err office_check_call(const struct governance *g,
				    const struct governance_context *ctx,
				    const struct proposal *p,
				    const struct action_list *actions,
				    struct err_text *text);
/* Register a submitted proposal as its office's election, if it is one. */
void office_call(struct governance *g, struct entry *e);
/* The office whose latest valid election has that number, or NULL. */
struct office *office_of_proposal(const struct governance *g, uint32_t number);
/* Whether `p` is the election of an office, and has not opened yet. */
bool office_takes_nominations(const struct governance *g,
			      const struct proposal *p);
/* Adapt the rules that a proposal has just taken from its type. */
void office_adapt_rules(const struct governance *g, struct proposal *p);
MUST_USE enum err office_check_cancel(const struct governance *g,
				      const struct entry *e,
				      struct err_text *text);
/* Whether a proposal is an election that can no longer be executed. */
bool office_is_superseded(const struct governance *g, const struct entry *e);

/* ---- nominations.c: the list of candidates ---- */

MUST_USE enum err office_check_candidate(const struct governance *g,
					 const struct office *o,
					 uint32_t account, uint64_t called_ms,
					 struct err_text *text);
/* The steps `stand` and `endorse`. */
MUST_USE enum err nomination_check(const struct governance *g,
				   const struct office *o, uint32_t sender,
				   const struct payload_office *p,
				   struct err_text *text);
void nomination_apply(struct governance *g, struct office *o, uint32_t sender,
		      const struct payload_office *p);
/* Check marks that come without the id of the proposal. */
MUST_USE enum err office_check_unbound_marks(const struct governance *g,
					     uint32_t number,
					     struct err_text *text);
/* Fix the list as voting opens, or begin a shortlisting period. Returns the
 * reason to cancel the election, or REASON_NONE. */
enum proposal_reason nominations_close(struct governance *g, struct entry *e);

/* ---- shortlist.c: more candidates than a hidden ballot can list ---- */

bool shortlist_is_open(const struct governance *g, const struct proposal *p);
void shortlist_begin(struct governance *g, struct office *o, struct entry *e);
MUST_USE enum err shortlist_check(const struct governance *g,
				  const struct office *o, uint32_t sender,
				  struct err_text *text);
/* Remove the lightest endorsement if the record is full. */
void shortlist_make_room(const struct governance *g, struct office *o);
/* The options that remain when the period ends. */
struct option_set shortlist_select(const struct governance *g,
				   const struct office *o,
				   const struct election_definition *d);

/* ---- seats.c: the holders ---- */

#define NO_SEAT UINT32_MAX

/* `seat` < OFFICE_SEATS_MAX. NO_ACCOUNT if no account holds it. */
uint32_t seat_holder(const struct governance *g, const struct office *o,
		     uint32_t seat);
uint32_t seat_find(const struct governance *g, const struct office *o,
		   uint32_t account);
/* The seats of a built-in office are renumbered afterwards. */
void seat_vacate(struct governance *g, struct office *o, uint32_t seat,
		 enum office_change why);
/* Reduce a named office to that many seats, beginning with its vacancies. */
void seats_reduce(struct governance *g, struct office *o, uint32_t seats);
/* Seat the winners of an executed proposal, if it elects an office. */
void seats_fill(struct governance *g, const struct entry *e);
MUST_USE enum err appointment_check(const struct governance *g,
				    const struct office *o, uint32_t sender,
				    const struct public_key *key,
				    struct err_text *text);
void appointment_apply(struct governance *g, struct office *o, uint32_t sender,
		       const struct public_key *key);

/* ---- departures.c: the end of a membership ---- */

/* Withdraw former members from one election. */
void office_end_candidacies(struct governance *g, struct entry *e);
/* End all seats and candidacies of former members. */
void offices_end_roles(struct governance *g);
/* The time at which that next ends a seat, or UINT64_MAX. */
uint64_t offices_next_ms(const struct governance *g);

#endif

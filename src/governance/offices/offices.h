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
/* The same, as if the meeting `cancelled` had been cancelled first. */
MUST_USE enum err office_check_call_after(const struct governance *g,
					  const struct governance_context *ctx,
					  const struct proposal *p,
					  const struct action_list *actions,
					  uint32_t cancelled,
					  struct err_text *text);
/* The nomination period that an item needs besides its meeting's notice. */
uint64_t office_item_delay_ms(const struct governance *g,
			      const struct payload_submit *s);
/* The effects of office_call on the rules and dates of `e`, for a forecast.
 * `offices` is the table of `g`, which must be a copy. */
void office_plan_call(const struct governance *g, struct office *offices,
		      struct entry *e);
/* Register a submitted proposal as its office's election, if it is one. */
void office_call(struct governance *g, struct entry *e);
/* The office whose latest valid election has that number, or NULL. */
struct office *office_of_proposal(const struct governance *g, uint32_t number);
/* Whether `p` is the election of an office, and has not opened yet. */
bool office_takes_nominations(const struct governance *g,
			      const struct proposal *p);
/* Adapt the rules that a proposal has just taken from its type. */
void office_adapt_rules(const struct governance *g, const struct entry *e,
			struct proposal *p);
/* Decide whether the winners need a majority, once the list is final. */
void office_require_majority(const struct governance *g, struct proposal *p);
MUST_USE enum err office_check_cancel(const struct governance *g,
				      const struct entry *e,
				      struct err_text *text);
/* Whether a proposal is an election that can no longer be executed. */
bool office_is_superseded(const struct governance *g, const struct entry *e);

/* ---- scope.c: the seats that the election of a named office fills ---- */

/* Whether `p` is such an election, and has the terms of a meeting's item. */
bool scope_is_announced(const struct governance *g, const struct proposal *p);
/* The time by which a seat must be due, for its holder to stand in `p`. */
uint64_t scope_due_by_ms(const struct governance *g, const struct proposal *p);
/* Whether `p` is announced, and would fill no seat if it opened now. */
bool scope_is_empty(const struct governance *g, const struct proposal *p);
/* Fix the seats of an announced election that is due to open. */
void scope_fix(struct governance *g, const struct office *o, struct entry *e);
/* Whether an election that is opening, or has opened, fills the seat. */
bool scope_includes(const struct governance *g, const struct office *o,
		    const struct proposal *p, uint32_t seat);
/* Note that a shrinking office moves its last seat to `seat`, which ends. */
void scope_move_seat(struct governance *g, const struct office *o,
		     uint32_t last, uint32_t seat);
/* Prepare the pending election for new rules. Returns false if they supersede
 * it instead. */
bool scope_survives(struct governance *g, struct office *o,
		    const struct office_rules *rules);

/* ---- replacement.c: a second call during the nominations ---- */

/* Check a routine call while the office's election is pending. `p` has the
 * planned dates. */
MUST_USE enum err
replacement_check_call(const struct governance *g, const struct office *o,
		       const struct proposal *p, const struct proposal *last,
		       uint64_t now_ms, struct err_text *text);
/* Give `p` the seats, dates, mode and halvings of the election that it
 * replaces. */
void replacement_inherit(const struct governance *g, const struct office *o,
			 struct proposal *p, const struct proposal *last);
/* Cancel the pending election, and move its candidates to `e`, whose dates are
 * planned. */
void replacement_take_over(struct governance *g, const struct office *o,
			   struct entry *e);
/* Give the call the candidates of the office's last election, if that has
 * recently lost its key or missed its quorum. Otherwise return false. SPEC
 * authority 2.9, 4.2. */
bool replacement_repeat(struct governance *g, struct office *o,
			struct entry *e);
/* The result of replacement_repeat, without its effect. */
bool replacement_repeats(const struct governance *g, const struct office *o,
			 const struct entry *e);

/* ---- run_off.c: the second round for a single seat ---- */

/* Reject an election in which nobody has a majority, and submit its run-off if
 * one is due. This moves all entries. */
void run_off_follow(struct governance *g, struct entry *e,
		    const struct count_list *finalists);

/* ---- handover.c: the wait for the end of a term ---- */

/* The first end of a term, or 0 unless every seat has an elected holder. */
uint64_t handover_ms(const struct office *o);
/* Keep an election queued after its timelock. Returns false if it can be
 * executed. */
bool handover_defer(struct governance *g, struct entry *e);
/* End that wait, because the holders or the rules change. */
void handover_release(struct governance *g, const struct office *o);

/* ---- dismissals.c: the removal of a holder by vote ---- */

MUST_USE enum err dismissal_check(const struct governance *g,
				  const struct action_dismiss *a,
				  struct err_text *text);
void dismissal_apply(struct governance *g, const struct action_dismiss *a);
/* Whether a proposal dismisses holders and does nothing else. */
bool dismissal_is_routine(const struct action_list *actions);
bool dismissal_bars(const struct office *o, uint32_t account);
/* Apply the dismissals that are more recent than an executed election's
 * ballots, and forget the others. */
void dismissals_settle(struct governance *g, struct office *o,
		       const struct proposal *election);

/* ---- founding.c: the first offices and holders ---- */

bool founder_may_appoint(const struct governance *g, const struct office *o,
			 uint32_t sender);
MUST_USE enum err founder_check_define(const struct governance *g,
				       uint32_t sender,
				       const struct office_rules *rules,
				       struct err_text *text);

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
/* The candidates that an office's election would keep if it opened now. */
uint32_t nominations_count(const struct governance *g, const struct entry *e);
/* Fix the list as voting opens, or begin a shortlisting period. Returns the
 * reason to cancel the election, or REASON_NONE. */
enum proposal_reason nominations_close(struct governance *g, struct entry *e);

/* ---- shortlist.c: more candidates than a hidden ballot can list ---- */

bool shortlist_is_open(const struct governance *g, const struct proposal *p);
uint64_t shortlist_period_ms(const struct governance *g,
			     const struct proposal *p);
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
/* For forecasts: the candidacies in a block at that time. An idle network makes
 * no block for a candidate's departure, so the state can still list it. */
struct election_summary
office_candidacies_at(const struct governance *g, const struct proposal *p,
		      const struct election_definition *d, uint64_t time_ms);
/* Whether the item would survive its meeting's cancellation in that block. */
bool office_survives_at(const struct governance *g, const struct entry *e,
			uint64_t time_ms);
/* End all seats and candidacies of former members. */
void offices_end_roles(struct governance *g);
/* The time at which that next ends a seat, or UINT64_MAX. */
uint64_t offices_next_ms(const struct governance *g);

#endif

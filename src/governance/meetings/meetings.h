/* The rules of meetings, as the rest of the governance module calls them. None
 * of them affects a state without meetings. meeting.h describes the model.
 *
 * Each step has a check, which changes nothing, and an effect, which cannot
 * fail. An effect asserts only what its check or the loader has established.
 *
 * - Every proposal on an agenda names that meeting. The reverse is false: a
 *   replaced election keeps the number, but loses its place.
 * - An item waits for the chair only while its meeting is announced.
 * - A countdown begins only if the meeting has no other countdown.
 * - Without a full ballot, a meeting has fewer demands than it needs.
 * - The indexes of state.h are not stored. meeting_report keeps `pending` equal
 *   to the planned and announced meetings, and meetings_enlist maintains
 *   `open_items` and `countdowns`. */
#ifndef BCAI_GOVERNANCE_MEETINGS_MEETINGS_H
#define BCAI_GOVERNANCE_MEETINGS_MEETINGS_H

#include "governance/internal.h"
#include "governance/meetings/meeting.h"

/* ---- meetings.c: the table ---- */

/* NULL for an unknown number. */
struct meeting *meeting_of(const struct governance *g, uint32_t number);
/* Append a cleared meeting. This moves the others. */
struct meeting *meeting_add(struct governance *g);
/* Call after each change: it updates the record and the deadline, and emits an
 * event. `proposal` can be 0. */
void meeting_report(struct governance *g, const struct meeting *m,
		    enum meeting_event what, uint32_t account,
		    uint32_t proposal);
/* The state of the proposal's meeting, or 0 if it is no item. */
enum meeting_state meeting_state_of(const struct governance *g,
				    const struct proposal *p);
/* The parts of entry_enlist and entry_delist for items. */
void meetings_enlist(struct governance *g, const struct proposal *p);
void meetings_delist(struct governance *g, const struct proposal *p);
enum err meeting_load(struct governance *g, struct reader *key,
		      struct bytes value, struct err_text *text);
/* Whether the loaded meetings fit the accounts and proposals. */
bool meetings_fit(const struct governance *g);
void meetings_fini(struct meetings *all);

/* ---- steps.c: the transaction ---- */

MUST_USE enum err meeting_tx_check(const struct governance *g,
				   const struct governance_context *ctx,
				   const struct payload_meeting *p,
				   struct err_text *text);
/* Refuse a motion from the floor, or its amendment, that would be executed. */
MUST_USE enum err motion_check_effect(const struct payload_submit *s,
				      struct err_text *text);
/* Returns the proposal that it created or acted upon, or 0. */
uint32_t meeting_tx_apply(struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_meeting *p);

/* ---- conveners.c: the steps `approve`, `cancel` and `chair` ---- */

MUST_USE enum err convener_check(const struct governance *g, uint32_t account,
				 struct err_text *text);
MUST_USE enum err chair_check_candidate(const struct governance *g,
					const struct public_key *key,
					struct err_text *text);
MUST_USE enum err position_check(const struct governance *g,
				 const struct governance_context *ctx,
				 const struct payload_meeting *p,
				 struct err_text *text);
void position_apply(struct governance *g, uint32_t sender,
		    const struct payload_meeting *p);

/* ---- notice.c: the step `call`, and the notice ---- */

/* `postponed` is a meeting that counts as cancelled, or 0. */
MUST_USE enum err notice_check_call(const struct governance *g,
				    const struct governance_context *ctx,
				    const struct payload_meeting *p,
				    uint32_t postponed, struct err_text *text);
/* The part of that check which depends on the date or on other meetings. */
MUST_USE enum err notice_check_dates(const struct governance *g,
				     const struct governance_context *ctx,
				     const struct payload_meeting *p,
				     uint32_t postponed, struct err_text *text);
/* Returns the first item. */
uint32_t notice_plan(struct governance *g, const struct governance_context *ctx,
		     const struct payload_meeting *p);
MUST_USE enum err notice_check(const struct governance *g,
			       const struct governance_context *ctx,
			       const struct meeting *m, struct err_text *text);
void notice_give(struct governance *g, struct meeting *m);

/* ---- items.c: the agenda ---- */

MUST_USE enum err items_check_slots(const struct governance *g, uint32_t count,
				    struct err_text *text);
/* Refuse a motion or an amendment if the agenda has no place for it. */
MUST_USE enum err items_check_place(const struct meeting *m,
				    struct err_text *text);
/* The place of a proposal on the agenda, or the number of items. */
uint32_t item_place(const struct meeting *m, uint32_t proposal);
/* Insert a proposal that has no state yet. This moves all entries. */
struct entry *item_add(struct governance *g,
		       const struct governance_context *ctx, struct meeting *m,
		       uint32_t place, const struct payload_submit *s);
/* Submit an item, which then waits for the chair. */
void item_submit(struct governance *g, struct entry *e);
/* End that wait. The item opens now, or else at the window's start. */
void item_release(struct governance *g, struct entry *e);
/* The item that a run-off or replacement continues, if `p` is yet to join the
 * meeting of that item. Otherwise NULL. */
const struct proposal *item_continued_by(const struct governance *g,
					 const struct proposal *p);
/* Let a submitted run-off or replacement of an item join its meeting. */
void item_adopt(struct governance *g, struct entry *e);
/* Refuse to amend, publish or cancel an item of an agenda. */
MUST_USE enum err item_check_change(const struct proposal *p,
				    struct err_text *text);

/* ---- terms.c: the seats and the quorum that a notice announces ---- */

/* Call before the items are submitted. */
void terms_fix(const struct governance *g, struct meeting *m);
/* Store the seats, as bits, that an item's election fills. */
void terms_set_due_seats(struct governance *g, const struct proposal *p,
			 uint32_t seats);
/* Replace the quorums that a classified proposal has taken from its types. */
void terms_adapt_rules(const struct governance *g, struct proposal *p);
enum err item_terms_load(struct governance *g, struct reader *key,
			 struct bytes value, struct err_text *text);

/* ---- amendments.c: the steps `withdraw` and `amend` ---- */

MUST_USE enum err withdrawal_check(const struct governance *g,
				   const struct entry *e,
				   struct err_text *text);
MUST_USE enum err amendment_check(const struct governance *g,
				  const struct governance_context *ctx,
				  const struct payload_meeting *p,
				  struct err_text *text);
/* Returns the amended item, or else the withdrawn item. */
uint32_t amendment_apply(struct governance *g,
			 const struct governance_context *ctx,
			 const struct payload_meeting *p);

/* ---- ending.c: cancellation, expiry and the window's end ---- */

void meeting_cancel(struct governance *g, struct meeting *m);
void meeting_end(struct governance *g, struct meeting *m);
/* Do one unit of a block's work, before any halt is processed. Returns false if
 * none was left. */
bool meetings_do_next_due(struct governance *g);

/* ---- countdown.c: the closing of an item ---- */

/* The item that counts down, or NULL. */
struct entry *countdown_item(const struct governance *g,
			     const struct meeting *m);
MUST_USE enum err countdown_check(const struct governance *g,
				  const struct meeting *m,
				  const struct proposal *p,
				  struct err_text *text);
void countdown_begin(struct governance *g, const struct meeting *m,
		     struct entry *e);
/* Make the running countdown need attendance, if there is a full ballot. */
void countdown_apply_demand(struct governance *g, const struct meeting *m);
/* Call for each first ballot. */
void countdown_note_voter(struct governance *g, struct entry *e);
/* Call when voting ends. */
void countdown_finish(const struct governance *g, struct proposal *p);
/* Check one countdown for an outage. Returns false if none was left. */
bool countdown_review_next(struct governance *g);
/* When countdowns need a block after that of `last_ms`, or UINT64_MAX. */
uint64_t countdown_next_block_ms(const struct governance *g, uint64_t last_ms);

/* ---- demands.c: the full ballot ---- */

uint32_t demands_needed(const struct governance *g);
MUST_USE enum err demand_check(const struct governance *g,
			       const struct meeting *m, uint32_t sender,
			       struct err_text *text);
void demand_apply(struct governance *g, struct meeting *m, uint32_t sender);
void demand_grant(struct governance *g, struct meeting *m);

#endif

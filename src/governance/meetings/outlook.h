/* The consequences of a meeting's cancellation or end, and the means to
 * postpone or repeat it. SPEC meetings 7.
 *
 * The ledger has no step that postpones a meeting. A postponement is a
 * cancellation and a new call with the same title, and with the same agenda or
 * only its elections. This module recognises such pairs. It changes nothing. */
#ifndef BCAI_GOVERNANCE_MEETINGS_OUTLOOK_H
#define BCAI_GOVERNANCE_MEETINGS_OUTLOOK_H

#include "base/arena.h"
#include "governance/governance.h"
#include "governance/meetings/meeting.h"

enum item_fate {
	FATE_CANCELLED = 1,
	FATE_OPENS,
	FATE_OPENS_WITH_CANDIDATE, /* cancelled unless somebody stands */
	FATE_OPENS_WITH_SEAT,	   /* cancelled unless a seat becomes due */
	FATE_CONTINUES,		   /* it has opened already */
};

/* NULL for an unknown number. */
const char *item_fate_name(uint32_t fate);

struct item_outlook {
	uint32_t proposal;
	enum item_fate fate;
	uint64_t opens_ms, ends_ms; /* 0 for FATE_CANCELLED */
	bool may_have_run_off;
	bool may_withdraw;
};

struct meeting_outlook {
	uint32_t count;
	struct item_outlook items[MEETING_ITEMS_MAX];
};

/* The undecided items, if the meeting were cancelled at `now_ms` or, in
 * session, ended. For a meeting that is over, their actual fates. */
void meeting_outlook(struct meeting_outlook *out, const struct governance *g,
		     const struct meeting *m, uint64_t now_ms);

/* The latest start of a second meeting that repeats the item without a quorum.
 * 0 if the item has not missed its quorum, or cannot be repeated any more. */
uint64_t item_repeatable_until_ms(const struct governance *g,
				  const struct proposal *p, uint64_t now_ms);

/* The meeting that replaces `m`, or that `m` replaces; NULL if there is none.
 * The newer meeting can still be planned, and the older one still announced. */
const struct meeting *meeting_postponed_to(const struct governance *g,
					   const struct meeting *m);
const struct meeting *meeting_postponed_from(const struct governance *g,
					     const struct meeting *m);
/* The announced meeting that has taken over a cancelled item, or 0. */
uint32_t item_postponed_to(const struct governance *g,
			   const struct proposal *p);

struct lapsing_proxy {
	uint32_t target;
	uint32_t types; /* bit type - 1 */
};

/* The account's proxies that cover an earlier date of `m`, but expire before
 * its end. `out` takes PROPOSAL_TYPES rows. Returns their number. */
uint32_t postponement_lapsing_proxies(struct lapsing_proxy *out,
				      const struct governance *g,
				      const struct meeting *m,
				      uint32_t account);

/* The functions below take the call with which a client would postpone `m`. It
 * has all items, or those for which postponement_moves_candidates is true. */

/* Check the call, as if `m` had been cancelled. */
MUST_USE enum err postponement_check(const struct governance *g,
				     const struct governance_context *ctx,
				     const struct meeting *m,
				     const struct payload_meeting *call,
				     struct err_text *text);

struct postponement {
	uint64_t earliest_ms, latest_ms; /* of the start, in whole minutes */
	/* The latest start at the meeting's time of day, or else latest_ms. */
	uint64_t last_day_ms;
	/* The ledger refuses the call until `m` has been cancelled. */
	bool needs_cancellation;
};

/* Ignores the call's dates and sender. Fails if no date is permitted. */
MUST_USE enum err postponement_bounds(struct postponement *out,
				      const struct governance *g,
				      const struct meeting *m,
				      const struct payload_meeting *call,
				      uint64_t now_ms, struct err_text *text);

/* Whether the new call must omit the item's candidates, because the ledger
 * moves them to the new election. */
bool postponement_moves_candidates(const struct governance *g,
				   const struct proposal *item,
				   uint64_t now_ms);
/* Turn the item's actions into those of the new call, which lists no candidate
 * who is moved, has declined or has left. `storage` and `arena` are as below.
 */
MUST_USE enum err
postponement_copy_actions(struct action_list *actions, struct action *storage,
			  struct arena *arena, const struct governance *g,
			  const struct proposal *item, uint64_t now_ms);
/* Remove candidates from the election of an office: all, if `dropped` is NULL.
 * Other actions stay as they are. The result can point to `storage`, which
 * takes one action, and into the arena. */
MUST_USE enum err election_drop_candidates(struct action_list *actions,
					   struct action *storage,
					   struct arena *arena,
					   const struct option_set *dropped,
					   struct err_text *text);

#endif

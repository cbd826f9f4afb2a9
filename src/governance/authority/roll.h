/* The roll: the members who decide roll votes, and the cut-off of every
 * protected vote. SPEC authority 2.2, 2.3 and 2.5.
 *
 * A vote stores one time, its cut-off. Changes of the register at or after the
 * cut-off do not count in it, so no list of voters has to be stored. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_ROLL_H
#define BCAI_GOVERNANCE_AUTHORITY_ROLL_H

#include "governance/governance.h"

struct entry;

/* Whether the genesis was protected and had one member, and less than one
 * probation period has passed since the first invitation. */
bool roll_is_founding(const struct governance *g);
/* The account of that member while founding, unless the member has departed.
 * Otherwise NO_ACCOUNT. */
uint32_t roll_founder(const struct governance *g);

/* Whether the account is on the roll now. This includes valid founding
 * invitations and recently excluded members. False without protection. */
bool roll_has(const struct governance *g, uint32_t account);

/* The cut-off of a vote that opens at `time_ms`. Never 0. */
uint64_t roll_cutoff_ms(const struct governance *g, uint64_t time_ms);
/* One probation period before `time_ms`, allowing for halts and gaps. */
uint64_t roll_probation_before(const struct governance *g, uint64_t time_ms);
/* The same for one appeal period. */
uint64_t roll_appeal_period_before(const struct governance *g,
				   uint64_t time_ms);
/* The proposal's `base_before_ms`, or its forecast until voting opens. */
uint64_t roll_base_before_ms(const struct governance *g,
			     const struct proposal *p);
/* The proposal's `electorate_ms`, or its forecast until voting opens. */
uint64_t roll_electorate_ms(const struct governance *g,
			    const struct proposal *p);
/* The earliest opening of a vote in which a change made at `changed_ms` counts,
 * unless a further halt or appeal delays it. */
uint64_t roll_entry_ms(const struct governance *g, uint64_t changed_ms);
/* Whether a vote on these actions would have more than `limit` members if it
 * opened now. Linear in the number of accounts. */
bool roll_exceeds(const struct governance *g, const struct action_list *actions,
		  uint32_t limit);

/* Call after adding all accounts of the genesis. */
void roll_found(struct governance *g);
/* Call before a block's due work. */
void roll_begin_block(struct governance *g);
/* Call after an invite has created its accounts. */
void roll_note_invite(struct governance *g);
void roll_note_halt(struct governance *g, uint64_t since_ms,
		    uint64_t length_ms);
/* Call when a proposal is loaded, and whenever its state changes. */
void roll_note_proposal(struct governance *g, const struct proposal *p);

/* Set the cut-off of `p`, the scheduled proposal of `e` or a copy of it, at its
 * submission and again at its opening. */
void roll_prepare(const struct governance *g, const struct entry *e,
		  struct proposal *p);
void roll_set_cutoff(const struct governance *g, struct proposal *p,
		     bool is_on_register);
/* Whether the account is an expired invitation in the base of a resolution from
 * before PROTOCOL_LIST_VOTES. */
bool roll_counts_expired(const struct governance *g, uint32_t account,
			 const struct snapshot *s);
/* Set the number of eligible accounts that are not in the base. */
void roll_set_outside(struct proposal *p, uint32_t count);
/* Whether roll_stops_closing would cancel the vote in the next block. Linear in
 * the number of accounts. */
bool roll_would_cancel(const struct governance *g, const struct proposal *p);
/* Cancel a due vote if the roll has more than doubled. Returns true if it is
 * cancelled, or must stay due because the count is incomplete. */
bool roll_stops_closing(struct governance *g, struct entry *e);

#endif

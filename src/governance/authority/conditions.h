/* The conditions that the rules of authority attach to a vote. Only values
 * other than 0 are stored, so a vote without conditions keeps the record format
 * of an ordinary vote. SPEC authority 3. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_CONDITIONS_H
#define BCAI_GOVERNANCE_AUTHORITY_CONDITIONS_H

#include "base/bytes.h"

/* X(tag, type, field, maximum), in ascending order of the tags. SPEC authority
 * 3 and SPEC meetings 6 define each field. Two of them have a second meaning:
 *
 * - `trusts_guardians` marks a list vote if the proposal has no
 * `electorate_ms`. Read it with proposal_is_list_vote. In a roll vote, it means
 * that a key which guardians have recovered counts immediately.
 * - `base_before_ms` is the cut-off of the base. During a submission, it is
 *   BASE_CUTOFF_PENDING until roll_set_cutoff has run. */
#define VOTE_CONDITIONS(X)                                                     \
	X(1, bool, is_protected, 1)                                            \
	X(2, bool, is_on_authority, 1)                                         \
	X(30, bool, trusts_guardians, 1)                                       \
	X(31, uint64_t, base_before_ms, UINT64_MAX)                            \
	X(32, uint32_t, outside_base, UINT32_MAX)                              \
	X(33, uint64_t, holds_roll_ms, UINT64_MAX)                             \
	X(40, uint32_t, last_act, UINT32_MAX)                                  \
	X(41, uint64_t, undo_steps, UINT64_MAX)                                \
	X(42, uint32_t, contests, UINT32_MAX)                                  \
	X(43, uint32_t, ballots_needed, UINT32_MAX)                            \
	X(50, uint32_t, replaces, UINT32_MAX)                                  \
	X(51, uint32_t, run_off_of, UINT32_MAX)                                \
	X(52, uint32_t, continued_in, UINT32_MAX)                              \
	X(53, bool, needs_majority, 1)                                         \
	X(54, bool, awaits_handover, 1)                                        \
	X(60, uint64_t, continuation_ms, UINT64_MAX)                           \
	X(61, uint32_t, own_ballots, UINT32_MAX)                               \
	X(62, bool, is_continued, 1)                                           \
	X(63, uint8_t, call_subject, 33)                                       \
	X(64, uint8_t, quorum_halvings, 13)                                    \
	X(65, bool, has_own_slot, 1)                                           \
	X(66, bool, is_overflow, 1)                                            \
	X(70, uint64_t, lost_from_ms, UINT64_MAX)                              \
	X(71, uint64_t, restored_ms, UINT64_MAX)                               \
	X(72, uint16_t, qualified_options, UINT16_MAX)                         \
	X(80, uint32_t, meeting, UINT32_MAX)                                   \
	X(81, bool, awaits_chair, 1)                                           \
	X(82, bool, is_from_floor, 1)                                          \
	X(83, uint64_t, countdown_ms, 60000)                                   \
	X(84, bool, is_advisory, 1)                                            \
	X(85, uint8_t, power_scale, 61)

struct vote_conditions {
#define CONDITION_FIELD(tag, type, field, max) type field;
	VOTE_CONDITIONS(CONDITION_FIELD)
#undef CONDITION_FIELD
};

#define BASE_CUTOFF_PENDING 1U

static inline void conditions_mark_list_vote(struct vote_conditions *c)
{
	c->trusts_guardians = true;
}

static inline void conditions_request_base_cutoff(struct vote_conditions *c)
{
	c->base_before_ms = BASE_CUTOFF_PENDING;
}

bool conditions_exist(const struct vote_conditions *c);
void conditions_write(struct writer *w, const struct vote_conditions *c);
/* Marks `r` as bad unless the list is canonical and not empty. */
void conditions_read(struct reader *r, struct vote_conditions *out);

#endif

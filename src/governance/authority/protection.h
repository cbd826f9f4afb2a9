/* Member protection: the switch for the restrictions that keep a minority from
 * taking over a network with one vote per member. SPEC authority 2.
 *
 * Whoever can choose the circumstances of a vote can win it with few members.
 * Each module of this directory removes one such choice:
 *
 *   the voters        roll.h, eligibility.h, review.h
 *   the thresholds    thresholds.h, floors.h
 *   notice, privacy   resolutions.h
 *   the hour          short_vote.h
 *
 * veto.h and second_call.h keep the incumbents and the absent members from
 * blocking every change. Protection cannot be turned off. A vote records the
 * rules that apply to it in its conditions (conditions.h). */
#ifndef BCAI_GOVERNANCE_AUTHORITY_PROTECTION_H
#define BCAI_GOVERNANCE_AUTHORITY_PROTECTION_H

#include "governance/governance.h"

struct entry;

bool protection_applies(const struct governance *g);
/* Whether a vote fills an office, or can execute any action except `text`. */
bool protection_concerns_authority(const struct action_list *actions);
/* Classify `p`, which is the proposal of `e` or a copy of it, at its submission
 * and again at its opening. */
void protection_classify(const struct governance *g, const struct entry *e,
			 struct proposal *p);
void protection_classify_actions(const struct governance *g,
				 const struct action_list *actions,
				 struct proposal *p);

#endif

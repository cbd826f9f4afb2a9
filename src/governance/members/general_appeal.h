/* The general appeal: one vote on all appealable acts of the registrars, who
 * can act faster than members can appeal. SPEC authority 2.4.
 *
 * The appellant chooses nothing, and a rejection uses up nothing, so a
 * registrar gains nothing by submitting it first. */
#ifndef BCAI_GOVERNANCE_MEMBERS_GENERAL_APPEAL_H
#define BCAI_GOVERNANCE_MEMBERS_GENERAL_APPEAL_H

#include "governance/members/members.h"

/* The act number that makes an appeal general. */
#define APPEAL_GENERAL UINT32_MAX

struct entry;

/* The running general appeal if it covers the act, otherwise 0. */
uint32_t general_appeal_against(const struct governance *g,
				const struct register_act *a);

enum err general_appeal_check(const struct governance *g,
			      struct err_text *text) MUST_USE;
void general_appeal_lodge(struct governance *g, struct proposal *p);
/* Suspend the covered acts, or release them if the appeal has ended. */
void general_appeal_arm(struct governance *g, const struct proposal *p);
void general_appeal_limit_periods(struct rules *rules);
/* Do one block's share of a passed appeal. Returns true when it is complete;
 * otherwise the proposal stays queued for a later block. */
bool general_appeal_undo_some(struct governance *g, struct entry *e);
/* Whether the loaded record of a general appeal fits the register. */
bool general_appeal_fits(const struct governance *g, const struct proposal *p);

#endif

/* Links: the access of members who are listed but have no key of their own.
 *
 * Under member protection the membership begins with the invitation. Its key,
 * the link, can expire, be voided or be renewed without ending the membership.
 * An invite and a new link both give access, so appeals treat them alike.
 * SPEC members 4.9, 5.3. */
#ifndef BCAI_GOVERNANCE_MEMBERS_LINKS_H
#define BCAI_GOVERNANCE_MEMBERS_LINKS_H

#include "governance/members/members.h"

/* Whether the membership outlasts its link. */
bool links_are_separate(const struct governance *g);

/* Whether the act is an invite or a new link. */
bool act_gives_access(const struct register_act *a);
/* The account at a position below `count` of such an act, which was executed.
 */
uint32_t access_account(const struct register_act *a, uint32_t position);
/* The act that issued the account's latest link, or NULL. */
struct register_act *access_act(const struct governance *g, uint32_t account);

/* Whether an appeal removed the access, and the member has not joined again. */
bool access_was_removed(const struct governance *g, uint32_t account);

/* Void the link of an account that has not accepted it. `act` is the cause. */
void link_void(struct governance *g, uint32_t account, uint32_t act);
/* Leave the member listed without access, whether or not the link was accepted.
 */
void access_remove(struct governance *g, uint32_t account, uint32_t act);

/* The check and the effect of the act `link`. */
MUST_USE enum err link_act_check(const struct governance *g,
				 const struct register_act *a,
				 struct err_text *text);
void link_act_carry_out(struct governance *g, struct register_act *a);

#endif

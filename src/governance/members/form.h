/* Stateless validation of membership transactions, shared by the codec and the
 * state machine. The checks fail with ERR_TOO_LARGE or ERR_MALFORMED. */
#ifndef BCAI_GOVERNANCE_MEMBERS_FORM_H
#define BCAI_GOVERNANCE_MEMBERS_FORM_H

#include "base/error.h"
#include "governance/payload.h"
#include "governance/types.h"

/* Of a payload from set_name to resign. */
enum err member_check_form(const struct payload *p,
			   struct err_text *text) MUST_USE;

/* Check a list of registrars or guardians: at most `max` keys in ascending
 * order, and a threshold that they can reach. */
enum err member_check_body(const char *what, const struct key_list *keys,
			   uint32_t max, uint32_t threshold,
			   struct err_text *text) MUST_USE;

/* Whether an act of this kind concerns invitations rather than one member. */
bool register_kind_has_keys(uint32_t kind);

#endif

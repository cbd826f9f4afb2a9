/* What a member's name may be, and when two names are the same.
 *
 * Knows no account. Only code points of a frozen table reach utf8proc, so its
 * version of Unicode changes no answer. SPEC members 2. */
#ifndef BCAI_GOVERNANCE_MEMBERS_NAME_H
#define BCAI_GOVERNANCE_MEMBERS_NAME_H

#include "base/bytes.h"
#include "base/error.h"
#include "base/limits.h"

/* No character grows more than U+FDFA: from 3 bytes to 33. */
#define NAME_FOLDED_BYTES (11u * LIMIT_NAME_BYTES + 1u)

/* The form in which names are compared: UTF-8 with a NUL. Folds a part of a
 * name too, for searches. False when the text is too long, or holds what no
 * name may. */
bool name_fold(char out[NAME_FOLDED_BYTES], struct bytes name);

/* ERR_BAD_NAME, also for an empty one; `text` (may be NULL) says why. */
enum err name_check(struct bytes name, struct err_text *text) MUST_USE;

#endif

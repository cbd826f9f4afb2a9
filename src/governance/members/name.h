/* Validation and comparison of member names, independent of accounts.
 *
 * Only code points from a frozen table are passed to utf8proc, so the results
 * do not depend on its Unicode version. SPEC members 2. */
#ifndef BCAI_GOVERNANCE_MEMBERS_NAME_H
#define BCAI_GOVERNANCE_MEMBERS_NAME_H

#include "base/bytes.h"
#include "base/error.h"
#include "base/limits.h"

/* No character grows more than U+FDFA: from 3 bytes to 33. */
#define NAME_FOLDED_BYTES (11u * LIMIT_NAME_BYTES + 1u)

/* Fold a name into the NUL-terminated UTF-8 form in which names are compared.
 * Also accepts part of a name, for searches. Returns false if the text is too
 * long or contains a character that is not allowed. */
bool name_fold(char out[NAME_FOLDED_BYTES], struct bytes name);

/* Returns ERR_BAD_NAME for an invalid or empty name, with the reason in `text`
 * (may be NULL). */
enum err name_check(struct bytes name, struct err_text *text) MUST_USE;

#endif

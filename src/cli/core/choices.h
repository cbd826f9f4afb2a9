/* A ballot's choice as text. In an election, "for" and "against" would mislead.
 */
#ifndef BCAI_CLI_CORE_CHOICES_H
#define BCAI_CLI_CORE_CHOICES_H

#include <jansson.h>
#include <stdbool.h>

/* Whether a response or row belongs to an election. The presence of a field
 * does not show that, because verification sets an invented field to null. */
bool choice_in_election(const json_t *subject);

/* The choice of `ballot`; in an election "marked", "none of these" or "blank".
 * `subject` is the ballot or the row that contains it. */
const char *choice_text(const json_t *subject, const json_t *ballot);
/* A list of marks as "1=2 3=1", valid until the next call. */
const char *choice_marks(const json_t *marks);

#endif

/* The marks of a ballot as text, for output that lacks the election's
 * definition, such as a receipt. */
#ifndef BCAI_CLI_SIGNING_MARK_TEXT_H
#define BCAI_CLI_SIGNING_MARK_TEXT_H

#include <jansson.h>
#include <stdio.h>

/* Print a result of json_marks() as labelled lines. Prints nothing for NULL. */
void marks_print(FILE *out, const json_t *marks);

#endif

/* Text output of the cause and the dates of a chain batch's wait. `batch` is a
 * result of execution.show, or a row of execution.list. */
#ifndef BCAI_CLI_CORE_WAITING_TEXT_H
#define BCAI_CLI_CORE_WAITING_TEXT_H

#include <jansson.h>

/* One phrase, or "". Valid until the next call. */
const char *waiting_text_cause(const json_t *batch);
/* Print the rows that apply, if any. */
void waiting_text_show(const json_t *batch);

#endif

/* Responses about one proposal that take the place of a node, so that a command
 * which reads an ended vote works unchanged on its verified record. */
#ifndef BCAI_CLI_CORE_SAVED_RESPONSES_H
#define BCAI_CLI_CORE_SAVED_RESPONSES_H

#include "cli/core/cli.h"

/* Borrows `responses` until the next call; they are as in struct
 * record_report. With NULL, requests go to the node again. */
void saved_responses_use(const json_t *responses, uint64_t proposal);
bool saved_responses_are_used(void);
/* Like cli_ask. */
enum err saved_responses_ask(const char *method, json_t *params,
			     json_t **result,
			     struct admin_error *error) MUST_USE;

#endif

/* Parsers for the values of typed options. cli_parse() applies them before a
 * command runs, so that an invalid value has no side effects. */
#ifndef BCAI_CLI_CORE_OPTION_VALUES_H
#define BCAI_CLI_CORE_OPTION_VALUES_H

#include "cli/core/cli.h"

/* Fails with ERR_USAGE. Text and "none" give 0. */
enum err option_value_parse(uint64_t *value, const struct cli_option *o,
			    const char *given, struct err_text *text) MUST_USE;
/* An amount of stake, such as "1500.25" or "1,500.25 tokens". */
bool option_value_tokens(uint64_t *micro, const char *given);

#endif

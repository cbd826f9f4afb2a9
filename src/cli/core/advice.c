#include "cli/core/advice.h"

#include <string.h>

static bool is_office_step(enum cli_command_id command)
{
	return command == CLI_OFFICE_STAND || command == CLI_OFFICE_ENDORSE ||
	       command == CLI_OFFICE_RESIGN || command == CLI_OFFICE_APPOINT;
}

const char *advice_for(const struct cli *cli, const struct admin_error *error)
{
	const enum err code = error->code;

	if (strcmp(error->hint, error_info(code)->hint) != 0)
		return NULL;
	if (is_office_step(cli->command) &&
	    (code == ERR_ACTION_NOT_ALLOWED || code == ERR_UNAUTHORISED ||
	     code == ERR_WRONG_STATE))
		return "`bcai-gov office show OFFICE` lists the rules, holders "
		       "and candidates";
	if (cli->command == CLI_OFFICE_ELECT && code == ERR_BAD_DATES)
		return "voting also waits for the nomination period in "
		       "`bcai-gov office show OFFICE`; omit --from and --until "
		       "for the default dates";
	if (code == ERR_TOO_MANY_DELEGATIONS &&
	    strstr(error->message, "delegation.max_proxies"))
		return "`bcai-gov delegates` lists who holds proxies";
	return NULL;
}

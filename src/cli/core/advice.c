#include "cli/core/advice.h"

#include <string.h>

static bool is_office_step(enum cli_command_id command)
{
	return command == CLI_OFFICE_STAND || command == CLI_OFFICE_ENDORSE ||
	       command == CLI_OFFICE_RESIGN || command == CLI_OFFICE_APPOINT;
}

static const char *register_advice(enum cli_command_id command,
				   const struct admin_error *error)
{
	if (command == CLI_MEMBERS_ACCEPT && error->code == ERR_KEY_IN_USE)
		return "a new membership needs a new key: repeat with --as "
		       "NEW_KEY, which creates it; to keep your name, first "
		       "run `bcai-gov members name --remove --as OLD_KEY`";
	if ((command == CLI_MEMBERS_ACCEPT || command == CLI_MEMBERS_NAME) &&
	    error->code == ERR_NAME_TAKEN)
		return "choose a name that differs in more than case or "
		       "spacing; if your former account has the name, free it "
		       "with `bcai-gov members name --remove --as OLD_KEY`";
	return NULL;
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
	return register_advice(cli->command, error);
}

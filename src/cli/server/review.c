#include "cli/server/review.h"

#include "cli/core/help.h"
#include "cli/server/rules.h"
#include "governance/param_value.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

bool review_is_attended(const struct cli *cli)
{
	return isatty(STDIN_FILENO) && isatty(STDERR_FILENO) && !cli->yes &&
	       cli->format == FORMAT_TABLE;
}

bool review_has_param(const struct cli *cli, const char *name)
{
	int at = 0;

	for (const char *pair = NULL;
	     (pair = cli_option_next(cli, "param", &at));)
		if (strncmp(pair, name, strlen(name)) == 0 &&
		    pair[strlen(name)] == '=')
			return true;
	return false;
}

/* With their units, because a bare 25 is a quorum of 0.25%. */
static void print_parameters(const struct cli *cli, const struct genesis *g)
{
	const char *heading = "\nValues of --param:\n";

	for (size_t i = 0; i < GENESIS_PARAM_COUNT; i++) {
		struct governance_param_info info;

		genesis_param_info(&info, i);
		if (!review_has_param(cli, info.name))
			continue;
		(void)fprintf(stderr, "%s- %s is %s\n", heading, info.name,
			      param_format(info.unit, genesis_param_get(g, i),
					   token_unit_of(&g->token))
				      .text);
		heading = "";
	}
}

void review_print(const struct cli *cli, const struct genesis *genesis)
{
	json_auto_t *rules = rules_in_words(genesis);

	(void)fputs("\nRules of the network:\n", stderr);
	for (size_t i = 0; i < json_array_size(rules); i++)
		help_paragraph(stderr, "- ",
			       json_string_value(json_array_get(rules, i)));
	print_parameters(cli, genesis);
}

enum err review_confirm(const struct cli *cli, const struct genesis *genesis,
			struct err_text *text)
{
	review_print(cli, genesis);
	if (cli_confirm(cli, "\nOnly a vote can change these rules later. "
			     "Found the network with them?"))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "the rules were not accepted; repeat the command, and "
		       "choose others with --param and --office");
}

#include "cli/server/review.h"

#include "cli/core/help.h"
#include "cli/core/render.h"
#include "cli/setup/rules_text.h"
#include "governance/param_value.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define QUORUM_PARAM "meeting.quorum_bp"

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

enum err review_prompt(char out[REVIEW_ANSWER_BYTES], const char *label,
		       const char *proposed, struct err_text *text)
{
	size_t size = 0;

	(void)fprintf(stderr, "%s [%s]: ", label, proposed);
	for (int c = getchar(); c != '\n'; c = getchar()) {
		if (c == EOF)
			return err_set(text, ERR_USAGE,
				       "the rules were not chosen; --yes takes "
				       "the defaults without questions");
		if (size == REVIEW_ANSWER_BYTES - 1)
			out[0] = '?';
		else if (!isspace(c))
			out[size++] = (char)c;
	}
	out[size] = '\0';
	return ERR_OK;
}

/* A bare number is refused, because statutes also count members. */
static enum err set_quorum(struct genesis *g, char *answer,
			   struct err_text *why)
{
	char *comma = strchr(answer, ',');
	struct governance_param_info info;
	uint64_t value = 0;

	genesis_param_info(&info, genesis_param_find(QUORUM_PARAM));
	if (comma)
		*comma = '.';
	if ((!strpbrk(answer, "%/") && strcmp(answer, "0") != 0) ||
	    param_parse(&value, &info, answer, token_unit_of(&g->token), why) ||
	    value > BP_ONE)
		return err_set(why, ERR_USAGE,
			       "expected a share of the members from 0%% to "
			       "100%%, such as 5%% or 1/3");
	return genesis_param_set(g, QUORUM_PARAM, value, why);
}

/* An empty answer leaves the parameter unset, as an unattended run does. */
static enum err ask_quorum(struct genesis *g, struct err_text *text)
{
	const uint64_t usual =
		genesis_param_get(g, genesis_param_find("standard.quorum_bp"));

	(void)fputc('\n', stderr);
	help_paragraph(stderr, "",
		       "Which share of the members must vote in a meeting, so "
		       "that it can pass a resolution or elect the board? Take "
		       "it from your statutes, and type 0 if any attendance is "
		       "enough. Press Enter to accept the value in brackets.");
	for (;;) {
		char answer[REVIEW_ANSWER_BYTES] = "";
		struct err_text why = {""};
		const enum err e = review_prompt(answer, "Quorum of a meeting",
						 show_bp(usual), text);

		if (e || !answer[0] || !set_quorum(g, answer, &why))
			return e;
		(void)fprintf(stderr, "  Invalid: %s\n", why.text);
	}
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

	rules_print(stderr, rules);
	print_parameters(cli, genesis);
}

enum err review_confirm(const struct cli *cli, struct genesis *genesis,
			struct err_text *text)
{
	if (rules_have_meeting_quorum(genesis) &&
	    !review_has_param(cli, QUORUM_PARAM) && ask_quorum(genesis, text))
		return ERR_USAGE;
	review_print(cli, genesis);
	if (cli_confirm(cli, "\nOnly a vote can change these rules later. "
			     "Found the network with them?"))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "the rules were not accepted; repeat the command, and "
		       "choose others with --param and --office");
}

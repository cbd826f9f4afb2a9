/* The help pages of `bcai-gov`, printed from the command table (commands.h).
 *
 * Text is wrapped at HELP_COLUMNS. tests/lib/usage.py and
 * tests/lib/public_names.py parse these pages. */
#ifndef BCAI_CLI_CORE_HELP_H
#define BCAI_CLI_CORE_HELP_H

#include "cli/core/commands.h"

#include <stdio.h>

#define HELP_COLUMNS 80

/* Print the common tasks and the command groups, on one screen. */
void help_overview(FILE *out);
/* Print every command, by group, and the global options. */
void help_all(FILE *out);
/* List the commands of a group such as "setup", the subcommands of a first
 * word such as "key", or the proposal actions of a kind such as "upgrade". */
void help_topic(FILE *out, const char *topic);
/* Print the help of one command. The usage line shows `name`, which is the
 * command's name or its alias. */
void help_command(FILE *out, const struct cli_command *command,
		  const char *name);
/* Whether `word`, or its plural, is the first word of a proposal action. The
 * page of that word then lists the actions. */
bool help_has_actions(const char *word);
/* Print wrapped text after `mark`, such as "- ", and indent it to match. */
void help_paragraph(FILE *out, const char *mark, const char *text);

#endif

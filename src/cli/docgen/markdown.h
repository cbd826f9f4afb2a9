/* The command and configuration references in Markdown. They are made from the
 * same tables as the manual pages. */
#ifndef BCAI_CLI_DOCGEN_MARKDOWN_H
#define BCAI_CLI_DOCGEN_MARKDOWN_H

#include <stdio.h>

/* Write doc/reference/cli.md. */
void markdown_cli(FILE *out);
/* Write doc/reference/configuration.md. */
void markdown_configuration(FILE *out);

/* Write text so that Markdown shows it literally. Backticks still delimit code
 * spans. Use markdown_cell() within a table, where a "|" must be escaped even
 * in a code span. */
void markdown_text(FILE *out, const char *text);
void markdown_cell(FILE *out, const char *text);

/* A note that both the command reference and the RPC reference contain. */
#define MARKDOWN_DELEGATE_NOTE                                                 \
	"**Similar names:** the command `delegate list` calls the method "     \
	"`delegation.list`.\nThe method `delegate.list` serves the command "   \
	"`delegates`.\n"

#endif

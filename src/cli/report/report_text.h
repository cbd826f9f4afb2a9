/* The sections of a vote's report, as text on standard output. Their only input
 * is the JSON output of `vote report`. */
#ifndef BCAI_CLI_REPORT_REPORT_TEXT_H
#define BCAI_CLI_REPORT_REPORT_TEXT_H

#include "cli/core/cli.h"

struct report_section {
	const char *title; /* NULL ends the list */
	const char *name;  /* in CSV */
	/* The section exists only if the report has this field, unless NULL. */
	const char *field;
	/* NULL for the table of report_member_cells. */
	void (*show)(struct cli *cli, const json_t *report);
};

extern const struct report_section REPORT_SECTIONS[];

bool report_has_section(const json_t *report, const struct report_section *s);
/* The output of s->show. The caller frees *out, which is NULL after an error.
 */
enum err report_section_text(struct cli *cli, char **out, const json_t *report,
			     const struct report_section *s,
			     struct err_text *text) MUST_USE;
/* Rows of strings, the header first. */
json_t *report_member_cells(const json_t *report);
/* A callback for cli_emit. */
void report_show(struct cli *cli, const json_t *report);

#endif

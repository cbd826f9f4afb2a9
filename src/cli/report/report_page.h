/* A vote's report as one HTML file for printing, without scripts or links. It
 * has the sections of the text, so that the two cannot differ. */
#ifndef BCAI_CLI_REPORT_REPORT_PAGE_H
#define BCAI_CLI_REPORT_REPORT_PAGE_H

#include "cli/core/cli.h"

/* `is_good`: the verdict is that everything is proven. */
enum err report_page_save(struct cli *cli, const json_t *report, bool is_good,
			  const char *path, struct err_text *text) MUST_USE;

#endif

/* Generator of the Prometheus alert rules file. */
#ifndef BCAI_MONITOR_ALERTING_H
#define BCAI_MONITOR_ALERTING_H

#include "monitor/rules.h"

#include <stdio.h>

#define ALERTING_JOB	 "bcai-gov"
#define ALERTING_RUNBOOK "file://" RUNBOOK_PATH

struct alerting_options {
	const char *job;     /* name of the job that scrapes the nodes */
	const char *runbook; /* runbook URL, without an anchor */
	uint32_t drill_s;    /* see rule_for_s */
};

/* Check that `text` is valid as `job` or `runbook`: it is not empty and has no
 * character that is special in YAML, PromQL or a template. */
bool alerting_is_word(const char *text);

void alerting_write(FILE *out, const struct alerting_options *options);
/* Write the rules with the default options. */
void alerting_write_default(FILE *out);
/* Write an example configuration that scrapes two nodes and loads the rules. */
void alerting_write_example(FILE *out);

#endif

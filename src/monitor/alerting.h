/* The rules as Prometheus reads them. */
#ifndef BCAI_MONITOR_ALERTING_H
#define BCAI_MONITOR_ALERTING_H

#include "monitor/rules.h"

#include <stdio.h>

#define ALERTING_JOB	 "bcai-gov"
#define ALERTING_RUNBOOK "file://" RUNBOOK_PATH

struct alerting_options {
	const char *job;     /* that scrapes the nodes */
	const char *runbook; /* its URL, without an anchor */
	uint32_t drill_s;    /* see rule_for_s */
};

/* May it be `job` or `runbook`? Neither YAML, PromQL nor a template reads a
 * meaning into such a word. */
bool alerting_is_word(const char *text);

void alerting_write(FILE *out, const struct alerting_options *options);
/* With the defaults. */
void alerting_write_default(FILE *out);
/* A configuration that scrapes two nodes and loads those rules. */
void alerting_write_example(FILE *out);

#endif

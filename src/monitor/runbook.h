/* Generator of doc/runbook.md, which has a section for each alert rule. */
#ifndef BCAI_MONITOR_RUNBOOK_H
#define BCAI_MONITOR_RUNBOOK_H

#include <stdio.h>

void runbook_write(FILE *out);

#endif

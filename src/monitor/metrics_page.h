/* Generator of doc/reference/metrics.md from the metric table. */
#ifndef BCAI_MONITOR_METRICS_PAGE_H
#define BCAI_MONITOR_METRICS_PAGE_H

#include <stdio.h>

void metrics_page_write(FILE *out);

#endif

/* doc/reference/metrics.md, made from the table. */
#ifndef BCAI_MONITOR_METRICS_PAGE_H
#define BCAI_MONITOR_METRICS_PAGE_H

#include <stdio.h>

void metrics_page_write(FILE *out);

#endif

/* Generator of the Grafana dashboard, from the tables of metrics and alert
 * rules. The dashboard has a summary row, the firing alerts and a graph for
 * each metric. */
#ifndef BCAI_CLI_OPERATE_GRAFANA_H
#define BCAI_CLI_OPERATE_GRAFANA_H

#include <stdio.h>

void grafana_dashboard_write(FILE *out);

#endif

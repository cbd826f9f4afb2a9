/* A board for Grafana, made of the tables of metrics and rules: a row of
 * answers, the alerts, and a graph for each metric. */
#ifndef BCAI_CLI_OPERATE_GRAFANA_H
#define BCAI_CLI_OPERATE_GRAFANA_H

#include <stdio.h>

void grafana_dashboard_write(FILE *out);

#endif

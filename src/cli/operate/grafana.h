/* A board for Grafana, made of the tables of metrics and rules: a row of
 * answers, the alerts, and a graph for each metric. */
#ifndef BCAI_CLI_BOARD_H
#define BCAI_CLI_BOARD_H

#include <stdio.h>

void board_write(FILE *out);

#endif

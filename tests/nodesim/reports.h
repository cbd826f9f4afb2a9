/* Comparison of `health`, `ready` and `validator can-stop` with the truth. */
#ifndef BCAI_NODESIM_REPORTS_H
#define BCAI_NODESIM_REPORTS_H

#include "admin/admin.h"
#include "monitor/readings.h"
#include "tests/nodesim/host.h"

/* One row of the node's `health`, which must exist. */
struct admin_check reports_health_row(struct host *h, const char *name);
/* `validator can-stop`, with the command's wait for fresh evidence. */
bool reports_can_stop(struct host *h);
/* The same with --restart. */
bool reports_can_restart(struct host *h);

/* Disable random nodes of a healthy network in random ways, and check the
 * reports of all nodes. The faults remain. Returns false if a change of the
 * validator set made the result inconclusive. */
bool reports_check_outage(void);
double reports_metric(struct host *h, enum metric m);
double reports_labelled_metric(struct host *h, enum metric m, unsigned label);

#endif

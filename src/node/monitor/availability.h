/* Reports of the validators' availability, for requests and for the metrics.
 *
 * One background job at a time reads the blocks. Waiting reports take turns in
 * steps, so that a long period does not hold up a short period. Call these
 * functions only from the event loop. */
#ifndef BCAI_NODE_MONITOR_AVAILABILITY_H
#define BCAI_NODE_MONITOR_AVAILABILITY_H

#include "admin/availability_report.h"

struct node;
struct readings;

void availability_open(struct node *n);
void availability_close(struct node *n);
/* Start a new report for the metrics if one is due. */
void availability_on_second(struct node *n);
/* Set the metrics from the last such report. */
void availability_measure(const struct node *n, struct readings *out);
/* The admin backend's `availability`. */
void availability_submit(void *ctx, const struct availability_request *request,
			 uint64_t ticket);

#endif

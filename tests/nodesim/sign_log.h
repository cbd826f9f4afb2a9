/* The comparison of a validator's durable sign log with the statements that it
 * has sent. A missing record seldom leads to a double signature within a run,
 * so the record itself is checked. */
#ifndef BCAI_NODESIM_SIGN_LOG_H
#define BCAI_NODESIM_SIGN_LOG_H

#include "consensus/votes.h"
#include "tests/nodesim/host.h"

/* The running host sends a statement of its own. */
void sign_log_on_sent(const struct statement *s,
		      const struct signature *signature);
/* The synced part of the log must have every sent statement that is later than
 * the host's last durable block. */
void sign_log_check(const struct host *h);
/* Call at each start, because the operator may have replaced the log. */
void sign_log_on_start(const struct host *h);
/* Begin a compaction, which few runs are long enough to reach otherwise. */
void sign_log_compact(struct host *h);

#endif

/* Operators who run `validator resume` while their nodes keep waiting. */
#ifndef BCAI_NODESIM_RESUME_H
#define BCAI_NODESIM_RESUME_H

#include "admin/recovery_report.h"
#include "tests/nodesim/host.h"

/* Longer than every wait that ends without an operator. */
#define RESUME_PATIENCE (20 * SECOND)

/* `validator resume --dry-run`. It is pending if the node does not respond. */
struct recovery_report resume_report(struct host *h);
/* Confirm up to the risk `accepted`, until no running node is in doubt. Returns
 * false if the running nodes are no quorum. After a rollback, validators that
 * stay ahead restore the last backup of `source` again, or are wiped if
 * `source` is NULL. */
bool resume_network(enum recovery_risk accepted, const struct host *source);
/* The same without a rollback, after the hosts in `stale` have lost their sign
 * logs. Checks that each waited for a confirmation if too few validators could
 * respond, and needed none if the validators with intact logs were a quorum. */
bool resume_after_lost_logs(unsigned stale);
/* The host has lost the files with its confirmation of a rollback that the
 * ledger does not record. If an abandoned backup stops it before the next loss,
 * its operator confirms once more. */
void resume_confirm_again(struct host *h);
/* The operators of these nodes never confirm. */
void resume_leave_unattended(unsigned members);

#endif

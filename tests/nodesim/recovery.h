/* The losses of data in doc/operations/recovery.md and backup.md, each with its
 * documented procedure. */
#ifndef BCAI_NODESIM_RECOVERY_H
#define BCAI_NODESIM_RECOVERY_H

#include "tests/nodesim/host.h"

/* Make a backup and a copy of the data directory of a stopped node. */
void recovery_prepare(struct host *h);
/* Apply a random loss and its procedure to a stopped node, whose peers may be
 * unreachable. */
void recovery_apply(struct host *h);
/* The same for a running node in a network without faults, which must then
 * finalise. If the sign log survives, `absent` is down meanwhile, so that the
 * others need the recovered node. Otherwise the operator usually confirms that
 * no other validator exists, although that is false. */
void recovery_check(struct host *h, struct host *absent);

#endif

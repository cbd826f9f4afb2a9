/* Permanent losses, each followed by the steps of doc/operations/recovery.md.
 *
 * A quorum of keys and one copy of the ledger always survive. The network must
 * then run again with every block of that copy, and record a gap if any later
 * block is lost. Sets of hosts have one bit for each. */
#ifndef BCAI_NODESIM_LOSSES_H
#define BCAI_NODESIM_LOSSES_H

#include "tests/nodesim/host.h"

struct loss {
	unsigned gone; /* validators that are absent during the recovery */
	/* If not 0, the absent validator boots unchanged, this long after the
	 * recovery has begun. */
	uint64_t return_delay;
	bool is_gone_early; /* it stops just after the backup of a rollback */
	unsigned disks;	    /* validators that keep only their keys */
	unsigned forgotten; /* validators that keep their sign logs in a
			       rollback */
	bool observers_return; /* with the abandoned blocks of a rollback */
	struct host *leaver;   /* leaves the set in the lost blocks, or NULL */
};

/* The owners of the disks join again through the first host. */
void losses_replace_disks(struct loss loss);
/* All validators return to an earlier backup of the first validator. */
void losses_roll_back(struct loss loss);
/* The only validator is restored on a new machine while its configured observer
 * is down. The observer returns later, or has lost its data too. */
void losses_restore_sole(struct host *h, bool observer_survives);

enum revelation {
	BY_BACKUPS,
	BY_LATE_BACKUPS, /* the storage is unreachable for some minutes */
	BY_OBSERVERS,	 /* they return after new blocks */
};

/* All validators return to snapshots of their machines, and their operators
 * confirm. Returns the hosts that have received evidence. */
unsigned losses_return_to_snapshots(enum revelation revelation);

/* The gap in `node.status` of these hosts must cover the lost blocks. It can be
 * longer than the ledger's, which omits blocks that were signed without
 * evidence. */
void losses_check_reported_gaps(unsigned members);

/* A random loss in a running network. The first host keeps the ledger. */
void losses_inject(bool may_lose_blocks);
/* A part of the verdict, which starts with a comma; or empty. */
const char *losses_summary(void);

#endif

/* The invariant `history`: a validator with evidence of a later history signs
 * nothing until a gap is recorded, and no other validator is stopped.
 *
 * The scenario knows what was lost, so the check depends on no node's verdict.
 * Sets of hosts have one bit for each. */
#ifndef BCAI_NODESIM_HOLDS_H
#define BCAI_NODESIM_HOLDS_H

#include "admin/recovery_report.h"
#include "consensus/votes.h"
#include "tests/nodesim/host.h"

/* Validators have lost blocks without anybody's decision. The remote storage
 * has a backup with such blocks for each host in `backed_up`. */
void holds_begin_accident(unsigned backed_up);
void holds_end_accident(void);
/* The hosts that have received evidence of the accident. */
unsigned holds_informed_hosts(void);

/* A rollback has left the sign logs of these hosts in place, so nothing has
 * dismissed their later backups. Each may need one confirmation for them. */
void holds_expect_backups(unsigned members);

/* The running host receives the list of backups, or sends a statement. */
void holds_on_listing(void);
void holds_on_statement(const struct statement *s);
/* Call before an operator confirms this evidence. */
void holds_check_confirmation(const struct host *h, enum doubt evidence);

#endif

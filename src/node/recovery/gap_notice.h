/* The start of the period that `status` reports as lost. SPEC authority 4.1.
 *
 * The ledger keeps only the last gap. If a gap follows another while clients
 * still show the notice of the first, the notice must cover both. The node
 * therefore keeps the replaced gap, in the file `earlier-gap`. rollback.c uses
 * it too, to recognise the blocks that an earlier rollback has lost. */
#ifndef BCAI_NODE_RECOVERY_GAP_NOTICE_H
#define BCAI_NODE_RECOVERY_GAP_NOTICE_H

#include "governance/authority/gap.h"

struct node;

void gap_notice_open(struct node *n);
/* Call before a later gap replaces `gap`, which may be all zeros. */
void gap_notice_keep(struct node *n, struct history_gap gap);
/* For admin_backend: move the start of the last gap back, if needed. */
void gap_notice_extend(void *node, struct history_gap *gap);

#endif

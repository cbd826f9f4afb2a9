/* An independent recount of every vote, in the block that decides it.
 *
 * All nodes run the same code, so their agreement cannot reveal a wrong tally.
 * This directory follows the specification, and calls none of the product's
 * code for tallies, delegated power, decryption or counting. */
#ifndef BCAI_NODESIM_RECOUNT_RECOUNT_H
#define BCAI_NODESIM_RECOUNT_RECOUNT_H

struct governance;

/* Call once for each block, after clients_on_result. */
void recount_on_block(const struct governance *g);
/* The number of recounted votes that had ballots. */
unsigned recount_count(void);

#endif

/* Declarations of a node that was elected to the validator set. */
#ifndef BCAI_NODE_EPOCH_CANDIDATE_H
#define BCAI_NODE_EPOCH_CANDIDATE_H

#include <stdbool.h>

struct node;

/* Send a declaration if one is needed. Called once a second. */
void candidate_look(struct node *n);
/* Log a change of role at an epoch transition. `observed` is true if the node
 * was an observer in the previous epoch. */
void candidate_turned(const struct node *n, bool observed);

#endif

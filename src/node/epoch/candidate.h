/* Declarations of a node that was elected to the validator set. */
#ifndef BCAI_NODE_EPOCH_CANDIDATE_H
#define BCAI_NODE_EPOCH_CANDIDATE_H

#include <stdbool.h>

struct node;

/* Once a second: was its key voted in, without a seat so far? */
void candidate_look(struct node *n);
/* Another epoch has begun; it was an observer in the one before. */
void candidate_turned(const struct node *n, bool observed);

#endif

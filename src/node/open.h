/* The sign log records that were read when the node was opened. */
#ifndef BCAI_NODE_OPEN_H
#define BCAI_NODE_OPEN_H

#include "base/bytes.h"

struct node;

/* The sign log as read at the start; kept while consensus may read it again. */
struct sign_records {
	struct bytes *list; /* owned, and what it points to */
	size_t count, room;
};

/* Free what was read of the sign log at the start. */
void node_forget_records(struct node *n);

#endif

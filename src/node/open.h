/* The sign log records that were read when the node was opened. */
#ifndef BCAI_NODE_OPEN_H
#define BCAI_NODE_OPEN_H

#include "base/bytes.h"

struct node;

/* The records read at startup, kept while consensus may need them again. */
struct sign_records {
	struct bytes *list; /* owned, including the record data */
	size_t count, room;
};

/* Free the sign log records that were read at startup. */
void node_forget_records(struct node *n);

#endif

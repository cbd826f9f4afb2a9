/* The phases of start-up, and the sign log records that it reads. */
#ifndef BCAI_NODE_OPEN_H
#define BCAI_NODE_OPEN_H

#include "base/bytes.h"

struct node;

enum node_phase {
	NODE_RUNNING,
	/* Some modules are not open, so no transaction or consensus event may
	 * be processed. */
	NODE_OPENING,
	/* All modules are open, and stored work is passed to them. */
	NODE_RESUMING,
};

/* The records read at startup, kept while consensus may need them again. */
struct sign_records {
	struct bytes *list; /* owned, including the record data */
	size_t count, room;
};

/* Free the sign log records that were read at startup. */
void node_forget_records(struct node *n);

#endif

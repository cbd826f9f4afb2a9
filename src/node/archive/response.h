/* The whole answer to a question, made from a store: SPEC archive 2. That may
 * take long, so it is not for the loop. */
#ifndef BCAI_NODE_ARCHIVE_RESPONSE_H
#define BCAI_NODE_ARCHIVE_RESPONSE_H

#include "node/archive/message.h"
#include "node/archive/records.h"

#include <stdatomic.h>

struct archive_response {
	struct writer w; /* Its data is owned, also after a failure. */
	size_t cost;	 /* of the reading, in bytes of a peer's share */
};

/* ERR_NOT_FOUND: not all that it takes is stored. ERR_TOO_LARGE, and those of
 * the store. ERR_SHUTTING_DOWN. `kept`, all zero at first, saves the next call
 * from reading the same outcomes again. It and `stop` may be NULL. */
enum err archive_response_make(struct archive_response *out, struct store *s,
			       const struct archive_question *q,
			       struct outcome_list *kept,
			       const atomic_bool *stop) MUST_USE;

#endif

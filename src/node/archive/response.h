/* Construction of a complete archive response from a store. SPEC archive 2. It
 * can be slow, so it must not run on the event loop. */
#ifndef BCAI_NODE_ARCHIVE_RESPONSE_H
#define BCAI_NODE_ARCHIVE_RESPONSE_H

#include "node/archive/message.h"
#include "node/archive/records.h"

#include <stdatomic.h>

struct archive_response {
	struct writer w; /* Its data is owned, also after a failure. */
	size_t cost;	 /* read cost, in bytes charged to the peer */
};

/* `kept`, initially zeroed, caches the outcomes for the next call. `kept` and
 * `stop` may be NULL. Errors: ERR_NOT_FOUND if required data is not stored,
 * ERR_TOO_LARGE, ERR_SHUTTING_DOWN, and those of the store. */
enum err archive_response_make(struct archive_response *out, struct store *s,
			       const struct archive_question *q,
			       struct outcome_list *kept,
			       const atomic_bool *stop) MUST_USE;

#endif

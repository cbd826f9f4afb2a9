/* Requests for data that may be older than the node's retention period. The
 * server passes each request to the backend's `fetch` before it reads the
 * data. */
#ifndef BCAI_ADMIN_SERVER_DEFERRED_READS_H
#define BCAI_ADMIN_SERVER_DEFERRED_READS_H

#include "crypto/hash.h"
#include "crypto/sign.h"

struct admin_server;

#define ADMIN_OLDER_IDS 8u

struct admin_need {
	enum admin_need_kind {
		ADMIN_NEED_BLOCK,      /* height */
		ADMIN_NEED_CHECKPOINT, /* height */
		ADMIN_NEED_TX,	       /* tx */
		ADMIN_NEED_IDS, /* begins, ends: 64 hex digits at most each */
	} kind;
	uint64_t height;
	struct hash tx;
	const char *begins, *ends;
};

/* Result of a fetch. All zero initially, and for data that the node stores
 * itself. */
struct admin_fetched {
	bool is_older;
	bool is_told; /* Data that no root covers is unverified, from told_by.
		       */
	struct public_key told_by;
	struct hash ids[ADMIN_OLDER_IDS]; /* IDs from older blocks, unsorted */
	uint32_t id_count;
	uint64_t searched_from; /* Lower heights may have more matches. */
};

/* Retry the deferred calls. Call this when a fetch has succeeded or failed. */
void admin_resume(struct admin_server *server);
/* Return true while some deferred calls have not been retried yet. */
bool admin_is_resuming(const struct admin_server *server);

#endif

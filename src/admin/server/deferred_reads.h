/* What a call needs that may be older than the node keeps. The server names it
 * to the backend's `fetch` before it reads. */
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

/* All zero at first, and for what the node holds itself. */
struct admin_fetched {
	bool is_older;
	bool is_told; /* What no root covers is the word of this peer alone. */
	struct public_key told_by;
	struct hash ids[ADMIN_OLDER_IDS]; /* older ones, in no order */
	uint32_t id_count;
	uint64_t searched_from; /* Heights below may have more. */
};

/* Something was fetched, or could not be: what waits is tried again. */
void admin_resume(struct admin_server *server);
/* Some of those calls have not had their turn yet. */
bool admin_is_resuming(const struct admin_server *server);

#endif

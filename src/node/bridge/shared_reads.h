/* What the public wants to know of a chain. All who ask the same share one
 * reading for a minute, and all readings together get a tenth of the end
 * points' budget. Beyond that the last reading is told, with its time. */
#ifndef BCAI_NODE_BRIDGE_SHARED_READS_H
#define BCAI_NODE_BRIDGE_SHARED_READS_H

#include "base/error.h"
#include "crypto/hash.h"

#include <jansson.h>

struct chain_client;

/* Each has its own allowance and room: actions that anybody can make up take
 * nothing from the proposals that members vote on. */
enum shared_read_kind { INQUIRY_BALANCE, INQUIRY_PROPOSAL, INQUIRY_ACTIONS };
#define SHARED_READ_KINDS 3u
#define SHARED_READS_KEPT 64u /* of a kind */

struct shared_read {
	struct chain_client *client;
	struct hash key;
	bool asking;
	uint64_t settled;  /* chain batches, when it was asked */
	uint64_t ended_ms; /* monotonic; 0: never */
	enum err code;
	json_t *result; /* Owned; NULL with an error. */
};

struct shared_reads {
	struct shared_read kept[SHARED_READS_KEPT];
	uint64_t paid_ms; /* when the allowance has covered all calls so far */
};

struct shared_read_request {
	enum shared_read_kind kind;
	struct hash key;
	unsigned calls; /* to the end point, at most */
	/* Ask the chain; shared_read_end follows, but not from within. */
	void (*begin)(struct shared_read *q, const void *subject);
	const void *subject;
};

/* *result is the caller's. ERR_BUSY: it is being read, and admin_resume()
 * follows. ERR_RATE_LIMITED: the allowance is spent. Else how reading ended. */
enum err shared_read_get(struct chain_client *c, json_t **result,
			 const struct shared_read_request *request,
			 struct err_text *text) MUST_USE;
/* Steals `result`. */
void shared_read_end(struct shared_read *q, enum err code, json_t *result);
/* After the client's questions have ended. */
void shared_reads_fini(struct chain_client *c);

#endif

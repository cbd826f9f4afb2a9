/* Cache and rate limiter for chain reads that public clients request.
 *
 * Identical requests share one result for a minute. All such reads together may
 * use a tenth of the RPC call budget. When that allowance is spent, the last
 * result is returned with its timestamp. */
#ifndef BCAI_BRIDGE_READING_SHARED_READS_H
#define BCAI_BRIDGE_READING_SHARED_READS_H

#include "base/error.h"
#include "crypto/hash.h"

#include <jansson.h>

struct bridge_chain;

/* Each kind has its own allowance and cache, so that simulations of arbitrary
 * actions cannot displace those of the proposals that members vote on. */
enum shared_read_kind { INQUIRY_BALANCE, INQUIRY_PROPOSAL, INQUIRY_ACTIONS };
#define SHARED_READ_KINDS 3u
#define SHARED_READS_KEPT 64u /* per kind */

struct shared_read {
	struct bridge_chain *client;
	struct hash key;
	bool asking;
	uint64_t settled;  /* settled chain batches at request time */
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
	unsigned calls; /* maximum number of RPC calls */
	/* For data that does not change: the minimum time until a response,
	 * even an unusable response, is requested again. */
	uint64_t keep_ms;
	/* A result from before this monotonic time counts as absent. */
	uint64_t since_ms;
	/* From the admin socket: outsiders who have spent the allowance must
	 * not prevent this read. */
	bool is_exempt;
	/* Start the read. It must end with shared_read_end(), but not before
	 * `begin` returns. */
	void (*begin)(struct shared_read *q, const void *subject);
	const void *subject;
};

/* Return a cached result, which the caller owns, or start a read. ERR_BUSY: a
 * read is in progress, and the host's `resume` is called when it ends.
 * ERR_RATE_LIMITED: the allowance is spent. Other errors come from the read. */
enum err shared_read_get(struct bridge_chain *c, json_t **result,
			 const struct shared_read_request *request,
			 struct err_text *text) MUST_USE;
/* Complete a read. Takes ownership of `result`. */
void shared_read_end(struct shared_read *q, enum err code, json_t *result);
/* Free the cache. Call this after all of the client's requests have ended. */
void shared_reads_fini(struct bridge_chain *c);

#endif

/* The anchors of one network in a gateway's events, and their incremental
 * reading. SPEC main-chain 6.
 *
 * The module does no I/O. The caller sends the requests of an anchor_reader
 * through chain/rpc.h or chain/blocking.h. */
#ifndef BCAI_CHAIN_ANCHOR_LOG_H
#define BCAI_CHAIN_ANCHOR_LOG_H

#include "chain/log_scan.h"
#include "chain/views.h"

/* Nineteen years of an anchor every ten minutes. */
#define ANCHOR_LOG_MAX 1000000U

struct logged_anchor {
	uint64_t height;
	struct gateway_anchor roots;
	uint64_t block;		/* of the EVM chain */
	uint64_t dropped_block; /* of its dropAnchor, or 0 */
	bool is_matched;	/* by the last anchor_check */
};

/* Start with zeros, and set the first three fields. */
struct anchor_log {
	struct evm_address gateway;
	struct hash genesis;
	uint64_t finality_depth; /* 0: use the tag "finalized" */

	struct logged_anchor *anchor; /* oldest first */
	size_t count;
	uint64_t final;	      /* blocks up to this finalised block were read */
	uint64_t last_height; /* the gateway's lastAnchor() */
	bool is_foreign;      /* another network uses the gateway now */
	/* Why anchors may be missing; empty if the log is complete. */
	struct err_text incomplete;
};

void anchor_log_fini(struct anchor_log *log);
/* Remove each finalised, matched anchor that precedes another one. A history
 * that contains the later anchor also contains the earlier. */
void anchor_log_compact(struct anchor_log *log);
/* The anchors and the position of a complete log. The caller frees the data. */
struct bytes anchor_log_encode(const struct anchor_log *log);
/* Fill an empty log. Returns false and changes nothing if the data is corrupt,
 * or belongs to another gateway or network. */
bool anchor_log_decode(struct anchor_log *log, struct bytes data);

struct anchor_event;

/* One update of a log, up to the head of the chain. */
struct anchor_reader {
	bool is_over;
	/* Set if nothing could be read, so that the log is unchanged.
	 * ERR_CHAIN_CONTRACTS means that the address is not a gateway. */
	enum err error;
	struct err_text text;
	struct log_scan scan;

	struct anchor_log *log;
	bool is_scanning, is_foreign;
	uint64_t from, head, final, last_height;
	struct anchor_event *event; /* newest first */
	size_t event_count;
};

/* Read the blocks above log->final, or all blocks if `from_start` is set.
 * Borrows `log`, which changes only when the reader is over. */
void anchor_reader_init(struct anchor_reader *r, struct anchor_log *log,
			bool from_start);
void anchor_reader_fini(struct anchor_reader *r);
/* Whether the endpoint failed, so that the next request needs a pause. */
bool anchor_reader_waits(const struct anchor_reader *r);
/* A new list of the next requests, for chain_rpc_each(). */
json_t *anchor_reader_requests(struct anchor_reader *r);
/* Process the outcome of those requests, as chain_rpc_done receives it. */
void anchor_reader_take(struct anchor_reader *r, enum err e,
			const json_t *results, const struct err_text *text);
/* End the update early, and keep the anchors that were read. */
void anchor_reader_stop(struct anchor_reader *r, const char *reason);

#endif

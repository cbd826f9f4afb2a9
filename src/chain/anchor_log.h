/* The anchors of one network in a gateway's events, and the blocks whose events
 * are still unread. SPEC main-chain 6.
 *
 * The log grows by pages of blocks, newest first, and can be compared with a
 * history after each page. chain/anchor_reader.h reads the pages. */
#ifndef BCAI_CHAIN_ANCHOR_LOG_H
#define BCAI_CHAIN_ANCHOR_LOG_H

#include "base/error.h"
#include "chain/block_set.h"
#include "chain/views.h"

/* Nineteen years of an anchor every ten minutes. */
#define ANCHOR_LOG_MAX 1000000U

struct logged_anchor {
	uint64_t height;
	struct gateway_anchor roots;
	uint64_t block;		/* of the EVM chain */
	uint64_t dropped_block; /* of its dropAnchor, or 0 */
	bool is_matched;	/* by the last anchor_check */
	/* It was read before its block was finalised, and not since. */
	bool is_provisional;
};

/* A dropAnchor whose anchor may be in an unread block. */
struct logged_drop {
	uint64_t height, block;
};

/* A block with events Bound, and whether the gateway belongs to this network
 * before and after it. `was_ours` is false while that is unknown. */
struct logged_binding {
	uint64_t block;
	bool was_ours, is_ours;
};

/* Start with zeros, and set the first three fields. */
struct anchor_log {
	struct evm_address gateway;
	struct hash genesis;
	uint64_t finality_depth; /* 0: use the tag "finalized" */

	struct logged_anchor *anchor; /* oldest first */
	size_t count;
	struct logged_drop *drop;
	size_t drop_count;
	struct logged_binding *binding; /* oldest first */
	size_t binding_count;

	/* The blocks up to this finalised block were read, or are in `unread`.
	 * A range from block 0 stands for all blocks since the deployment. */
	uint64_t final;
	struct block_set unread;
	/* The hash of the last endpoint's URL, and the lowest block with an
	 * event. */
	struct hash source;
	uint64_t oldest_event;
	uint64_t last_height; /* the gateway's lastAnchor() */
	bool is_foreign;      /* another network uses the gateway now */
	/* Why anchors may be missing; empty if the log is complete. */
	struct err_text incomplete;
};

struct anchor_event {
	enum { ANCHOR_STORED, ANCHOR_DROPPED, ANCHOR_BOUND } kind;
	struct logged_anchor anchor; /* of a drop: the height and block */
	bool is_ours, is_handover;   /* of a binding */
};

void anchor_log_fini(struct anchor_log *log);
/* The blocks up to `head` that are above log->final. */
struct block_range anchor_log_new_blocks(const struct anchor_log *log,
					 uint64_t head);
/* Make those blocks unread and forget their events, because the chain may have
 * reverted them. An unmatched anchor stays until its block is read again, so
 * that an interruption hides no contradiction. `final` is the chain's finalised
 * block. */
void anchor_log_extend(struct anchor_log *log, uint64_t head, uint64_t final);
/* Name the endpoint of the next page. An endpoint can omit old logs, which
 * shows only when it finds no deployment. The next endpoint therefore continues
 * at the oldest event. Returns true if that makes blocks unread. */
bool anchor_log_set_source(struct anchor_log *log, const char *url);
/* Add all events of `blocks`, oldest first. Only provisional anchors are
 * removed. */
void anchor_log_add_page(struct anchor_log *log, struct block_range blocks,
			 const struct anchor_event *event, size_t count);
/* Remove each finalised, matched anchor that directly precedes another one. A
 * history that contains the later anchor also contains the earlier. */
void anchor_log_compact(struct anchor_log *log);

#endif

/* The comparison of a gateway's anchors with a history of the network. It is
 * shared by `anchor verify`, `join` and the running node. SPEC main-chain 6.
 *
 * The gateway's events decide which anchors are compared, because a network
 * that has rewritten its history would omit the anchors that contradict it. */
#ifndef BCAI_CHAIN_ANCHOR_CHECK_H
#define BCAI_CHAIN_ANCHOR_CHECK_H

#include "chain/anchor_log.h"
#include "governance/authority/gap.h"

enum anchor_presence {
	ANCHOR_PRESENT,
	ANCHOR_ABSENT,	    /* and no later block can add it */
	ANCHOR_AWAITED,	    /* a later block may add it */
	ANCHOR_UNAVAILABLE, /* that part of the history cannot be read */
};

struct anchor_history {
	/* With ANCHOR_PRESENT, sets the time at which the ledger created it. */
	enum anchor_presence (*find)(void *context,
				     const struct logged_anchor *a,
				     uint64_t *made_ms);
	void *context;
	struct history_gap gap; /* the last recorded gap */
	/* The history is in sync with its network, and has had time to receive
	 * the anchors up to this finalised EVM block. It awaits none of them.
	 */
	uint64_t current_to;
};

/* The `current_to` of a running node. Start with zeros. */
struct anchor_horizon {
	uint64_t current_to;
	uint64_t seen_final, seen_ms; /* the candidate, and when it was read */
};

/* Call after reading the chain up to the finalised block `final`. That block
 * counts once the ledger has a block that is newer than the reading, because a
 * node whose peers are cut off with it also considers itself in sync. */
void anchor_horizon_advance(struct anchor_horizon *h, uint64_t final,
			    uint64_t ledger_ms, uint64_t now_ms);

/* For `find`. `record` is the ledger's anchor at that height, or NULL.
 * `checkpoint_height` is that of any checkpoint in the history. */
enum anchor_presence anchor_presence_of(const struct logged_anchor *a,
					const struct chain_anchor *record,
					uint64_t checkpoint_height,
					uint64_t *made_ms);

/* In ascending order of precedence. */
enum anchor_verdict {
	ANCHORS_NONE, /* not yet anchored */
	ANCHORS_MATCH,
	ANCHORS_BEHIND,
	ANCHORS_NOT_PROVEN,
	/* The history lacks anchors, and a gap or dropAnchor records that. */
	ANCHORS_ACKNOWLEDGED,
	ANCHORS_FOREIGN, /* the gateway belongs to another network */
	ANCHORS_CONTRADICTED,
};

struct anchor_group {
	uint64_t count;
	uint64_t first; /* the height of the oldest */
};

/* Start with zeros. The log must not change until the check is complete, and
 * the other functions need a complete check. */
struct anchor_check {
	struct anchor_group matched, awaited, unavailable;
	struct anchor_group lost, dropped, contradicted;
	/* The newest matched anchors that were not dropped; height 0: none. */
	struct logged_anchor newest, newest_final;
	uint64_t newest_made_ms;
	struct history_gap gap;

	size_t next;
	bool is_past_gap;
};

/* Compare up to `limit` further anchors. Returns true if none remains. */
bool anchor_check_step(struct anchor_check *c, struct anchor_log *log,
		       const struct anchor_history *history, size_t limit);
/* Returns the verdict, and describes it in `text`. */
enum anchor_verdict anchor_check_verdict(const struct anchor_check *c,
					 const struct anchor_log *log,
					 struct err_text *text);
/* Whether some anchors could not be compared, whatever the verdict is. Sets
 * `text` if so. */
bool anchor_check_is_partial(const struct anchor_check *c,
			     const struct anchor_log *log,
			     struct err_text *text);
/* The verdict as a value of JSON output, such as "not_anchored". */
const char *anchor_verdict_name(enum anchor_verdict verdict);

#endif

/* The wait of a validator whose clock has jumped forward.
 *
 * Block time never decreases, so one block with a wrong time delays every
 * deadline until that time arrives. The node therefore keeps a trusted time,
 * which starts at its last block and advances with the monotonic clock. A time
 * far beyond it is unverified until the kernel reports synchronisation, the
 * operator confirms it, or other validators finalise a block with it.
 *
 * The setting clock_jumps decides whether the validator stops voting meanwhile,
 * or only warns. By default, it waits without a limit only on a machine that
 * has had a synchronised clock, which a marker file records. The wait is not
 * stored, so it also ends when the clock is corrected. SPEC consensus 15. */
#ifndef BCAI_NODE_DRIVER_CLOCK_HOLD_H
#define BCAI_NODE_DRIVER_CLOCK_HOLD_H

#include "base/error.h"
#include "base/lasting.h"

struct admin_check;
struct node;

struct clock_hold {
	int64_t trusted_ms;    /* the trusted time minus the monotonic clock */
	uint64_t jump_ms;      /* beyond the trusted time; 0 if verified */
	uint64_t jumped_at_ms; /* by the monotonic clock */
	uint64_t accepted_ms;  /* an unverified jump that this node proposed */
	bool is_active;
	bool is_brief;	    /* the wait ends after a minute */
	bool needs_wake;    /* consensus may have been refused a signature */
	bool has_seen_sync; /* this machine has had a synchronised clock */
	bool is_marked;	    /* the data directory records that */
	struct lasting log;
};

/* Call after loading the state. */
void clock_hold_open(struct node *n);
/* Whether the configuration can make this node wait. */
bool clock_hold_is_enabled(const struct node *n);
/* Begin or end the wait. Returns `now_ms`, or the trusted time while waiting.
 */
uint64_t clock_hold_check(struct node *n, uint64_t now_ms);
/* Warn if a new block with this distance to its parent is unverified. */
void clock_hold_on_build(struct node *n, uint64_t gap_ms);
void clock_hold_on_second(struct node *n);
/* Trust `time_ms`. ERR_CHECK_FAILED if the node's clock has another time. */
enum err clock_hold_confirm(void *node, uint64_t time_ms,
			    struct err_text *text) MUST_USE;
/* Describe the wait and its remedy. Returns false if there is no wait. */
bool clock_hold_explain(const struct node *n, char out[ERR_TEXT_BYTES]);
/* Amend the row `clock` of `health`. */
void clock_hold_health(const struct node *n, struct admin_check *row);

#endif

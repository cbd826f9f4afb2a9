/* The node's duties as a trustee of hidden votes, and its reports on the
 * trustees of all running votes. SPEC hidden-votes 4. */
#ifndef BCAI_NODE_TRUSTEE_TRUSTEE_H
#define BCAI_NODE_TRUSTEE_TRUSTEE_H

#include "base/error.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct admin_check;
struct admin_stop;
struct concerned;
struct diagnosis;
struct ledger_update;
struct node;
struct public_key;
struct readings;

MUST_USE enum err trustee_open(struct node *n, struct err_text *text);
void trustee_close(struct node *n);

/* Call at the end of each block, before the next one begins. */
void trustee_on_applied(struct node *n, const struct ledger_update *up);
/* Continue the duties in the next event-loop iteration. Call when a block is
 * durable, when an own transaction is decided, and once a second. */
void trustee_wake(struct node *n);

/* Whether a running vote needs a seed of this node. */
bool trustee_has_duty(const struct node *n);
/* List at most `max` trustees of running votes that are not in the validator
 * set. They must stay admitted as peers, or their shares could not arrive. */
size_t trustee_list_former(const struct node *n, struct public_key *out,
			   size_t max);
/* The row `trustees`. Returns false if no hidden vote has trustees at work. */
bool trustee_health(struct admin_check *out, const struct diagnosis *d);
void trustee_measure(struct readings *out, const struct diagnosis *d);
/* List the trustees for which a vote has waited longest, and the unavailable
 * trustees of the votes that have lost their spare. */
void trustee_find_awaited(struct concerned *out, const struct diagnosis *d);
void trustee_find_unavailable(struct concerned *out, const struct diagnosis *d);
/* Add this node's duties to a verdict on the quorum. Other trustees count only
 * if they were heard within `max_age_ms`. */
void trustee_check_stop(struct admin_stop *out, const struct diagnosis *d,
			uint64_t max_age_ms);

#endif

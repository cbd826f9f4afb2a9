/* The payer's spending in the last 24 hours, from the receipts of its own
 * transactions. It is kept in memory only. */
#ifndef BCAI_BRIDGE_RELAY_SPENDING_H
#define BCAI_BRIDGE_RELAY_SPENDING_H

#include "crypto/hash.h"

#include <jansson.h>

struct admin_chain;
struct bridge_chain;

#define SPENDING_PERIODS 96U /* of 15 minutes */

struct spending {
	uint64_t started_ms; /* monotonic */
	struct spending_period {
		uint64_t number;
		uint64_t transactions, gas;
		unsigned __int128 wei;
	} periods[SPENDING_PERIODS];
};

/* Add a receipt that was read at the monotonic time `now_ms`. */
void spending_add(struct spending *s, const json_t *receipt, uint64_t now_ms);
void spending_show(struct admin_chain *out, const struct spending *s,
		   uint64_t now_ms);

/* The sender's callback; `context` is a struct spending. */
void spending_on_receipt(void *context, const json_t *receipt);
/* Request the receipt of a goal's transaction if the sender has not read it. */
void spending_before_drop(struct bridge_chain *c, const struct hash *goal);

#endif

/* The pricing of successive offers under one nonce, for the node's sender and
 * the command line.
 *
 * An offer outbids only the payer's own transaction that a pool may hold. After
 * a refusal, the next offer has the market price, even if that is lower. All
 * offers have the same nonce, so at most one is mined. The module does no I/O.
 */
#ifndef BCAI_CHAIN_BID_H
#define BCAI_CHAIN_BID_H

#include "chain/fee_market.h"
#include "chain/journal.h"

enum bid_state {
	BID_NONE,
	BID_UNCONFIRMED, /* no response yet, a timeout, or an earlier run */
	BID_POOLED,
	BID_TOO_LOW, /* for the pool, or to replace an earlier offer */
	BID_REFUSED, /* a higher price is useless or not permitted */
};

/* The last offer. Initialise with zeros. */
struct bid {
	enum bid_state state;
	uint64_t nonce;
	struct hash tx;
	struct fees fees;
	uint64_t gas;	    /* 0: unknown */
	bool may_be_pooled; /* this offer or an earlier offer */
};

/* Record an offer. `gas` is its limit, or 0 if it may have been sent before. */
void bid_record(struct bid *b, const struct chain_attempt *a, uint64_t gas);
/* Record that an endpoint has the offer, or that a response is missing. */
void bid_accepted(struct bid *b);
void bid_unconfirmed(struct bid *b);
/* Record a refusal, with its message and the result of fee_market_refused(). */
void bid_refused(struct bid *b, enum fee_refusal kind, const char *message);

/* Whether the offer was refused, and fee_market_fit() would lower it. */
bool bid_can_fit(const struct bid *b, const struct fee_market *m);
/* Whether the same bytes should be sent again, because a new offer with this
 * gas limit would have no better chance. */
bool bid_is_current(const struct bid *b, const struct fee_market *m,
		    uint64_t gas, uint64_t cap_gwei);
/* Raise the market's `fees` if the next offer must exceed the last offer.
 * Returns false, without a change, if the cap does not allow that. */
bool bid_raise(const struct bid *b, struct fees *fees,
	       const struct fee_market *m, uint64_t nonce, uint64_t cap_gwei);

#endif

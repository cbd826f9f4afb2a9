/* Gets transactions of one payer onto one chain: nonce, fees, replacement.
 *
 * The goal is what counts, not the transaction: a goal under way is not begun
 * twice, and whoever sees it met by others drops it. Every attempt stands in a
 * journal, synced before it is sent; after a crash what was sent is found
 * again, and sent again when the chain lost it. Fees are the chain's
 * (chain/fee_market.h), capped, raised by at least 12.5% when nothing happens.
 * A refused goal is stuck with ERR_CHAIN_REFUSED, and is offered again at most
 * once in `resend_ms`, at the price that chain/bid.h determines.
 *
 * One transaction is under way at a time, with the first nonce that is free, so
 * none waits behind a gap. One process owns a payer's nonces. When another used
 * the one of a goal, the goal is simply tried again with the next: before each
 * attempt the chain is asked whether it would succeed, and our contracts refuse
 * what was done before. A nonce counts as used by another only if no endpoint
 * has a receipt and the blocks do not list the transaction.
 *
 * A mined transaction is watched until its goal is dropped: when the chain
 * loses it, it waits again. When the chain loses one whose goal is dropped, a
 * transfer of nothing takes its nonce, and those behind it go on.
 *
 * Questions cost money. The longer a transaction is mined, or nothing moves,
 * the less often the chain is looked at, down to once in 5 times `resend_ms`.
 * Without goals only the balance is asked, once in 10 times `resend_ms`, or 2
 * times while it is low. */
#ifndef BCAI_CHAIN_SENDER_H
#define BCAI_CHAIN_SENDER_H

#include "base/u256.h"
#include "chain/rpc.h"
#include "crypto/evm.h"

struct chain_sender;

struct chain_sender_config {
	uint64_t chain;
	const struct evm_key *payer; /* Borrowed; outlives the sender. */
	const char *journal; /* a path; made when missing; one for each payer */
	uint64_t fee_cap_gwei; /* most that a unit of gas may cost */
	uint32_t resend_ms;    /* raise the fee after so long */
	/* Optional; receives the first receipt of each goal. */
	void (*on_receipt)(void *context, const json_t *receipt);
	void *context;
};

/* Reads the journal. What it holds is looked for on the chain, but gets no new
 * attempt until it is asked for again; what is not, within 60 times
 * `resend_ms`, is dropped. ERR_IO, ERR_DISK_FULL,
 * ERR_DATA_DAMAGED; ERR_DATA_OTHER_NETWORK, ERR_DATA_OTHER_KEY: the journal is
 * another chain's or payer's. */
enum err chain_sender_open(struct chain_sender **out, struct ev_loop *loop,
			   struct chain_rpc *rpc,
			   const struct chain_sender_config *config,
			   struct err_text *text) MUST_USE;
void chain_sender_close(struct chain_sender **s);

enum chain_sent {
	CHAIN_SENT_WAITING = 0,	 /* for its turn, or to be mined */
	CHAIN_SENT_MINED = 1,	 /* it succeeded, in `block` */
	CHAIN_SENT_REVERTED = 2, /* and stays so: drop it to send it anew */
	CHAIN_SENT_STUCK = 3,	 /* `error` says why; it is tried again */
};

struct chain_sent_info {
	struct hash goal;
	enum chain_sent state;
	struct hash tx; /* the last attempt */
	uint64_t nonce;
	uint32_t attempts;
	uint64_t block;
	uint32_t lost;	  /* nonces that somebody else used */
	bool has_receipt; /* one has been read, even if the chain lost it since
			   */
	bool asked;	  /* false: only the journal knows it yet */
	/* ERR_CHAIN_REVERTED, ERR_CHAIN_PAYER_LOW, ERR_CHAIN_FEE_CAP, … */
	enum err error;
	struct err_text text; /* the contract's reason, or what is short */
};

/* `gas` 0: estimated. `to` NULL: creates a contract. Called again for the same
 * goal it does nothing. Data is copied. ERR_TOO_LARGE: the data exceeds 128
 * KiB, and the goal was not added. */
enum err chain_send(struct chain_sender *s, const struct hash *goal,
		    const struct evm_address *to, const struct u256 *value,
		    struct bytes data, uint64_t gas,
		    struct err_text *text) MUST_USE;
/* The goal is met, or no longer wanted: no further attempt. */
void chain_send_drop(struct chain_sender *s, const struct hash *goal);
/* False when the goal is not known. */
bool chain_sent_info(const struct chain_sender *s, const struct hash *goal,
		     struct chain_sent_info *out);
/* Has the chain told the payer's balance and its fees yet? */
bool chain_payer_is_seen(const struct chain_sender *s);
/* Get the payer's last known balance, and its reserve (fee_market_reserve()).
 * Returns whether the balance is below the reserve. */
bool chain_payer_balance(const struct chain_sender *s, struct u256 *wei,
			 struct u256 *reserve);

#endif

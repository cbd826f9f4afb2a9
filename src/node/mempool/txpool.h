/* Transactions this node took in and has not seen final yet.
 *
 * A transaction is admitted in this order: size and encoding, known already,
 * the ledger's rules (expiry, account, nonce, governance), load (overload.h),
 * rates, and last its signature, in a worker. Then it is ready to be sealed
 * into a batch, or, on an observer, to be forwarded. It stays here until a
 * final block has decided it, so that whoever waits gets an answer and a lost
 * forward is repeated.
 *
 * Bounded by bytes; by QUOTA_POOLED an account; and of those signed well there
 * is one an account and nonce, for only one of them can take effect. After the
 * signature check, a transaction must also fit into its account's allowance
 * (allowance.h) and byte budget, together with the account's other pending
 * transactions. No I/O: the node seals, forwards and answers. */
#ifndef BCAI_NODE_TXPOOL_H
#define BCAI_NODE_TXPOOL_H

#include "base/bucket.h"
#include "base/refusal_cause.h"
#include "consensus/electorate.h"
#include "ledger/tx.h"
#include "node/workers.h"

#include <stdint.h>

struct txpool;

/* How a wait ended. */
struct txpool_outcome {
	struct hash id;	  /* zero when it could not be decoded */
	enum err refused; /* ERR_OK: accepted, or final with what follows */
	uint32_t retry_after_ms;
	const char *text; /* borrowed; NULL for none */
	const char *hint; /* as in struct err_text */
	enum refusal_cause cause;
	uint64_t height; /* 0: accepted, not final */
	uint32_t index;
	uint32_t code;
	uint32_t proposal;
	/* Its encoding or a signature is invalid, whatever the state. */
	bool is_invalid;
	/* It is a vote that a block skipped before its expiry time. */
	bool is_unexpired_vote;
};

/* An observer's forwarding of one transaction. */
struct tx_refusal {
	uint32_t voter;
	enum err code;
};

struct tx_way {
	uint32_t at;		     /* the validator that has it now */
	struct voter_set tried;	     /* in this round */
	struct tx_refusal *refusals; /* owned; one a validator */
	uint32_t refusal_count;
	struct voter_set sent; /* in any round */
	bool is_unanswered;    /* validator `at` has not refused it */
	/* Since the last attempt that got no response: the validators that
	 * refused it, and the time of the first `rate_limited`, or 0. */
	struct voter_set refused;
	uint64_t limited_ms;
	uint64_t relay_refused_ms; /* a relay's first rejection, or 0 */
	uint64_t verdict_ms; /* when enough validators had refused it, or 0 */
	/* The copies that were sealed or sent, in any epoch, and not refused.
	 * Each of them can still reach a block. */
	uint32_t copies;
};

/* The limits that apply to the pending bytes of a transaction. */
enum txpool_limit {
	TXPOOL_UNLIMITED,
	TXPOOL_ALLOWANCE, /* allowance.h */
	TXPOOL_BUDGET,	  /* the allowance, and the ledger's byte budget */
};

/* The pool's view of the ledger. */
struct txpool_rules {
	/* All checks but the signature, against the latest state. */
	enum err (*admit)(void *context, const struct tx *tx,
			  struct err_text *text);
	/* Whether it names this node's key or a validator's as its payer, or
	 * is a trustee's message. It is never refused because of load. */
	bool (*is_from_validator)(void *context, const struct tx *tx);
	/* Whether a client of this node sent it, and the ledger has not used
	 * the nonce before its own. */
	bool (*skips_nonce)(void *context, uint64_t ticket,
			    const struct tx *tx);
	/* Called only for a transaction that `admit` has accepted. */
	enum txpool_limit (*limit_of)(void *context, const struct tx *tx);
	/* The unused part of the byte budget of such a transaction's signer. */
	uint64_t (*budget_left)(void *context,
				const struct public_key *account);
	/* The height that must be durable before `find_final` knows every
	 * transaction in the latest state, or 0 if the ticket need not wait. */
	uint64_t (*height_to_await)(void *context, uint64_t ticket);
	uint64_t (*durable_height)(void *context);
};

struct txpool_config {
	struct workers *workers; /* borrowed */
	struct hash genesis;
	size_t bytes_max;
	uint64_t interval_ms;  /* the minimum time between two blocks */
	uint64_t account_rate; /* transactions a second, and at once; 0: any */
	uint64_t source_rate;  /* the same for one connection */
	void *context;
	/* While it says so, rates do not count. */
	bool (*is_syncing)(void *context);
	const struct txpool_rules *rules;
	/* A transaction that is final already: fill the outcome, or false; also
	 * when nobody behind the ticket would read it. */
	bool (*find_final)(void *context, uint64_t ticket,
			   const struct hash *id, struct txpool_outcome *out);
	/* Once a ticket. */
	void (*answer)(void *context, uint64_t ticket,
		       const struct txpool_outcome *outcome);
	/* Something became ready; called from the loop. */
	void (*ready)(void *context);
};

struct txpool *txpool_new(const struct txpool_config *config);
/* Outstanding tickets are answered with ERR_SHUTTING_DOWN. The workers must
 * have finished. */
void txpool_free(struct txpool **pool);

/* Take a SignedTx (copied) from one connection (NULL: from nobody who is
 * limited). The ticket is answered when it is refused, accepted (if
 * `until_final` is false) or final; it may be answered before this returns.
 * Ticket 0: nobody waits. */
void txpool_submit(struct txpool *pool, struct bytes raw, bool until_final,
		   uint64_t ticket, struct bucket *source);
/* Add the transactions of a verified batch that this node sealed before a
 * restart, so that their nonces count as pending again. */
void txpool_restore(struct txpool *pool, struct bytes raw_batch);
/* Hand new submissions to the workers, and spend about a millisecond answering
 * the tickets that waited for a block to become durable. Call once per
 * event-loop iteration. Returns true if more of those tickets are due; the loop
 * must not sleep then. */
bool txpool_flush(struct txpool *pool);

/* Verified, not sealed, and not held back by overload_sealed_max(). */
size_t txpool_ready_count(const struct txpool *pool);
size_t txpool_ready_bytes(const struct txpool *pool);
/* When the oldest of them became ready; 0 when there is none. */
uint64_t txpool_ready_since_ms(const struct txpool *pool);
/* Lend the next ready one, in the shape batch_add takes (id, signature and
 * raw only); NULL when there is none. */
const struct tx *txpool_peek(const struct txpool *pool);
/* It was sealed into that batch of this node, or forwarded (`batch` is 0). */
void txpool_pop(struct txpool *pool, uint64_t batch, uint64_t now_ms);
/* Batches up to this one are durable: what is in them outlasts this process,
 * and only now is it said to be accepted. What was forwarded is said to be so
 * when it is final: until then it may be in no more than memory. */
void txpool_kept(struct txpool *pool, uint64_t batch);
/* Does anybody wait to be told just that? */
bool txpool_awaits_keeping(const struct txpool *pool);
/* A transaction and its way; NULL when it is not in the pool. Both borrowed
 * until it leaves the pool. */
const struct tx *txpool_find(const struct txpool *pool, const struct hash *id,
			     struct tx_way **way);
/* Others validate now: nobody has been tried. */
void txpool_forget_ways(struct txpool *pool);
/* Treat the transactions in this node's batches from the sequence `first` on as
 * forwarded, because no block can list those batches any more. */
void txpool_forget_batches(struct txpool *pool, uint64_t first);
/* This node validates now: what it forwarded it seals itself. */
void txpool_take_back(struct txpool *pool, uint64_t now_ms);
/* Visit those popped before `before_ms`; each visited counts as popped now. The
 * visitor may drop the transaction that it is given. */
void txpool_stale(struct txpool *pool, uint64_t before_ms, uint64_t now_ms,
		  void (*visit)(void *context, const struct tx *tx),
		  void *context);

/* A finalised block applied or skipped the transaction: answer and forget it.
 * Nothing happens when it is not in the pool. */
void txpool_decided(struct txpool *pool, const struct txpool_outcome *outcome);
/* Like txpool_decided(), for a refusal by peers. While a copy can still reach a
 * block, the outcome is unknown, and is reported as ERR_TIMEOUT. ERR_BUSY is
 * ignored unless a client waits that can repeat the transaction. */
void txpool_give_up(struct txpool *pool, const struct txpool_outcome *refusal);
/* If the latest state has used the nonce of this forwarded transaction,
 * replaced its key or outdated its checkpoint, answer and forget it and return
 * true. No validator would put it into a block any more. */
bool txpool_drop_if_used(struct txpool *pool, const struct hash *id);
/* Answer and forget what expired before `block_time_ms`. */
void txpool_expire(struct txpool *pool, uint64_t block_time_ms);

/* When the oldest of all came, by the monotonic clock; 0: there is none. */
uint64_t txpool_oldest_ms(const struct txpool *pool);
size_t txpool_count(const struct txpool *pool);
size_t txpool_bytes(const struct txpool *pool);

#endif

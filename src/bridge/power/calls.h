/* Cached and batched calls to the token and to contract wallets.
 *
 * A lookup returns the cached result, or queues the call and returns ERR_BUSY;
 * the bridge is polled when the result is there. ERR_RATE_LIMITED means that an
 * allowance is spent, and ERR_CHAIN_UNREACHABLE that the call has failed in any
 * way. SPEC costs 4.2. */
#ifndef BCAI_BRIDGE_POWER_CALLS_H
#define BCAI_BRIDGE_POWER_CALLS_H

#include "base/bucket.h"
#include "chain/token_history.h"

struct power_call;
struct power_work;

#define POWER_CALLS_CACHED 16384U
#define POWER_BATCH_CALLS  PAGE_ENTRIES_MAX

/* A limit on calls that lead to no entry. Zeroed, it is full. Wallets have a
 * separate bucket, because a wallet's result can differ between validators. */
struct power_allowance {
	struct bucket votes, wallets;
};

/* The allowances that a call is charged to. They must outlive the cache. */
struct power_payer {
	struct power_allowance *own;
	uint32_t divisor;	       /* of the refill rate of `own` */
	struct power_allowance *group; /* may be NULL */
};

struct power_calls {
	struct power_call *by_id; /* owned; the oldest first */
	struct power_call *votes_queue, *wallet_queue;
	struct power_call *batch[POWER_BATCH_CALLS]; /* in progress */
	size_t batch_count;
	struct history_check check; /* of that batch */
	struct power_call *wallet;  /* in progress */
	uint64_t next_batch_ms;
	uint64_t paused_ms, pause_ms; /* after a failure of the endpoints */
	struct err_text problem;      /* of the last batch; empty: none */
	uint64_t withheld_ms;	      /* no probe succeeds before then */
	uint64_t sent;
};

void power_calls_fini(struct power_calls *calls);
/* Start the queued calls that are due. */
void power_calls_send(struct power_work *w);

/* The power of an address in a reading. A lost reading needs no call, because
 * the ledger ignores that power. */
enum err power_call_votes(struct power_work *w, uint64_t *out,
			  const struct reading *reading,
			  const struct evm_address *address,
			  const struct power_payer *payer) MUST_USE;
/* The same for a known holder, and whether its address is a contract now. */
enum err power_call_holder(struct power_work *w, uint64_t *power,
			   bool *is_contract, const struct reading *reading,
			   const struct evm_address *address,
			   const struct power_payer *payer) MUST_USE;
/* Return the charge for that call, whose result has led to an entry. */
void power_call_refund(struct power_work *w, const struct reading *reading,
		       const struct evm_address *address);
/* Count an entry that this validator sponsors for that address. Returns false
 * if it has sponsored too many. */
bool power_call_count_entry(struct power_work *w, const struct reading *reading,
			    const struct evm_address *address);
/* Whether the reading could be read at about the wall-clock time `time_ms`. A
 * lost reading needs no call, and returns ERR_OK. */
enum err power_call_reading(struct power_work *w, const struct reading *reading,
			    uint64_t time_ms);
/* Whether the readings of the open votes could be read at about the wall-clock
 * time `time_ms`, and no call has failed recently. Needs a first reading. */
enum err power_call_probe(struct power_work *w, uint64_t time_ms) MUST_USE;
/* ERC-1271's verdict on an entry's grant: ERR_OK or ERR_BAD_GRANT. No verdict
 * is reused for another reading. */
enum err power_call_wallet(struct power_work *w, const struct reading *reading,
			   const struct power_entry *entry,
			   const struct power_payer *payer) MUST_USE;
/* Charge `calls` other calls. Returns false if an allowance is spent. */
bool power_calls_charge(const struct power_work *w,
			const struct power_payer *payer, unsigned calls);

/* The digest of an entry's grant. */
void power_grant_digest(struct hash *out, const struct power_work *w,
			const struct power_entry *entry);

#endif

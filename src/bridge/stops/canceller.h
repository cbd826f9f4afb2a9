/* Attribution of a delayed chain batch's cancellation to the guards or to a
 * certificate (SPEC main-chain 5).
 *
 * Gateway version 3 emits an event for a certificate. With version 2, the
 * transaction shows the function that was called. If it calls another contract,
 * only the guards' votes remain as evidence: without any vote against the chain
 * batch, a certificate has cancelled it. */
#ifndef BCAI_BRIDGE_STOPS_CANCELLER_H
#define BCAI_BRIDGE_STOPS_CANCELLER_H

#include "crypto/hash.h"

struct bridge_chain;

/* The search for whoever cancelled a chain batch at the gateway. */
struct canceller {
	struct bridge_chain *client;
	uint64_t nonce;
	uint64_t block;
	struct hash tx;
	enum canceller_kind {
		CANCELLER_UNKNOWN,
		CANCELLER_GUARDS, /* or at least, they may have */
		CANCELLER_CERTIFICATE,
	} kind;
	bool has_stop_vote; /* a guard's vote precedes the event */
	bool asking;
	uint64_t since_ms, again_ms;
};

/* Request what is needed to set k->kind, unless a request is in progress. The
 * owner must call chain_rpc_forget() for `k` before freeing it. */
void canceller_find(struct canceller *k);

#endif

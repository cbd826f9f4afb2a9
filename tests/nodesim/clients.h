/* Submissions of transactions, and the invariants of their outcomes. */
#ifndef BCAI_NODESIM_CLIENTS_H
#define BCAI_NODESIM_CLIENTS_H

#include "admin/admin.h"
#include "ledger/ledger.h"
#include "tests/nodesim/host.h"

struct submission {
	struct host *host;
	unsigned data_losses; /* of the host at that time */
	enum admin_wait wait;
	struct bytes raw;
	struct hash id;
	uint64_t sent;
	bool is_repetition;
	bool is_probe; /* signed by world.probe_key */

	uint64_t answered; /* the time, or 0 */
	enum err error;

	/* The truth. */
	bool reached_byzantine;
	bool was_skipped; /* or abandoned, so it has no result */
	uint64_t height;  /* 0: it has no result */
	enum err code;
	uint32_t proposal, account;
	unsigned order; /* among all results */
};

/* Sign with the key's next nonce, submit, and do not wait. The node must be
 * running. */
const struct submission *clients_send(struct host *h,
				      const struct secret_key *key,
				      const struct payload *payload,
				      enum admin_wait wait, uint64_t validity);
/* The same between host_enter and host_leave. */
const struct submission *clients_send_entered(const struct secret_key *key,
					      const struct payload *payload,
					      enum admin_wait wait,
					      uint64_t validity);
/* The same for PROBE_PAYLOAD, with a nonce that far above the key's next. */
const struct submission *clients_send_ahead(const struct secret_key *key,
					    unsigned ahead);
/* Like clients_send, for a transaction that is valid in every state. */
const struct submission *clients_probe(struct host *h);
extern const struct payload PROBE_PAYLOAD;
/* A public proposal without actions. */
extern const struct payload MOTION_PAYLOAD;
/* Submit a finalised transaction to its node again. */
const struct submission *clients_repeat(const struct submission *s);
/* Whether the node has reported that the transaction is finalised. */
bool clients_is_confirmed(const struct submission *s);

/* Submit generated transactions to random nodes, one per `interval` on average.
 * The interval 0 stops. */
void clients_generate(uint64_t interval);

/* Call when a peer has forwarded or relayed a transaction to this host. */
void clients_on_forward(struct bytes raw);
void clients_on_result(uint64_t height, const struct ledger_result *result);
/* Forget the results in the blocks from `height` on. */
void clients_on_rollback(uint64_t height);
/* Submit the abandoned probes again, so that their nonces leave no hole. */
void clients_repeat_lost_probes(struct host *h);
/* An accepted transaction that is still valid, and yet in no block; or NULL. */
const struct submission *clients_find_lost(void);
/* The submission after `s`, or the first if `s` is NULL; NULL at the end. */
const struct submission *clients_next(const struct submission *s);
unsigned clients_number(const struct submission *s);
unsigned clients_finalised_count(void);

#endif

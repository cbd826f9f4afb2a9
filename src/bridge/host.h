/* The interface through which the bridge uses the node that runs it.
 *
 * The pointers are borrowed and must outlive the
 * bridge. The callbacks run on the event loop and receive `context`. */
#ifndef BCAI_BRIDGE_HOST_H
#define BCAI_BRIDGE_HOST_H

#include "base/bytes.h"
#include "base/error.h"
#include "crypto/hash.h"
#include "governance/node_label.h"

struct config;
struct ev_loop;
struct json_t;
struct ledger;
struct payload;
struct store;

enum bridge_message { BRIDGE_POWER_REQUEST, BRIDGE_POWER_RESULT };

struct bridge_host {
	struct ev_loop *loop;
	const struct config *config;
	const struct ledger *ledger;
	struct store *store; /* only read */
	struct hash genesis_hash;
	struct public_key node_key;
	void *context;

	/* Call mainchain_poll() once at this monotonic time, instead of at the
	 * time requested before, and never from within this callback. */
	void (*wake_at)(void *context, uint64_t mono_ms);
	bool (*is_in_sync)(void *context);
	bool (*is_validator)(void *context);
	/* Whether missing links keep the next validator set from starting. */
	bool (*next_set_waits)(void *context);

	/* --- Transactions of the node's own account --- */

	/* Submit `p` unless a transaction on the same subject is pending.
	 * Returns true once it is in the ledger or no longer needed. */
	bool (*submit)(void *context, const struct payload *p);
	/* Forget the submission on this subject, so that another can follow. */
	void (*forget)(void *context, const struct payload *p);
	/* Why the last submission on this subject was rejected, or ERR_OK. */
	enum err (*rejection)(void *context, const struct payload *p);

	/* --- Peers --- */

	/* Returns false if the peer is not connected. */
	bool (*send)(void *context, const struct public_key *peer,
		     enum bridge_message kind, struct bytes message);
	/* A peer that offers a path to the validators, the best first. Returns
	 * false after the last. */
	bool (*relay)(void *context, struct public_key *out, size_t index);

	/* --- Operators and clients --- */

	/* Raise an alert. `proposal` is 0 if it concerns no proposal. */
	void (*alert)(void *context, const char *kind, uint32_t proposal);
	/* Report a validator whose token data this node cannot confirm. */
	void (*dispute)(void *context, const struct public_key *validator);
	/* Write a validator's label for use in a message. */
	void (*label)(void *context, char out[NODE_LABEL_BYTES],
		      const struct public_key *key);
	/* Complete a mainchain_simulate(). Takes ownership of `result`. */
	void (*respond)(void *context, uint64_t ticket, enum err code,
			const char *text, struct json_t *result);
	/* Repeat the requests for which the bridge has returned ERR_BUSY. */
	void (*resume)(void *context);

	/* --- History, for resending a chain batch that the chain lost --- */

	/* `store` has the blocks above the base, up to the durable height. */
	uint64_t (*base_height)(void *context);
	uint64_t (*durable_height)(void *context);
	/* Find a store with an older block. ERR_BUSY: it is being fetched. */
	enum err (*fetch_block)(void *context, struct store **out,
				uint64_t height, struct err_text *text);
	/* The height to continue at if fetch_block failed for `height`. */
	uint64_t (*next_height)(void *context, uint64_t height);
	/* Read a record that has left the state. The caller frees *data.
	 * ERR_NOT_FOUND: it is not retired. ERR_NOT_READY: not fetched yet. */
	enum err (*read_retired)(void *context, uint8_t **data, size_t *size,
				 struct bytes key);
};

#endif

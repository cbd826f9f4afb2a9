/* The public interface of the bridge, which does a node's work on EVM chains.
 * All other headers of this directory are private, except for host.h.
 *
 * Without a chain in the configuration, the bridge opens no key and requests no
 * poll. It then only reports the open chains that the node has not loaded. */
#ifndef BCAI_BRIDGE_BRIDGE_H
#define BCAI_BRIDGE_BRIDGE_H

#include "admin/admin.h"
#include "bridge/host.h"
#include "governance/payload.h"
#include "monitor/readings.h"

struct mainchain;

/* Open the chain keys and a client for each configured chain. Copies `host`.
 * Fails with ERR_KEY_UNKNOWN or an error of keystore_open(); a chain that is
 * unusable is not an error. The caller frees *out even after a failure. */
enum err mainchain_open(struct mainchain **out, const struct bridge_host *host,
			struct err_text *text) MUST_USE;
/* Pending requests end through the host's callbacks. *bridge may be NULL. */
void mainchain_free(struct mainchain **bridge);

/* --- Events --- */

/* Do the work that is due, at the time requested through `wake_at`. */
void mainchain_poll(struct mainchain *m);
/* A block was applied to the ledger. */
void mainchain_on_block(struct mainchain *m);
/* A submitted transaction was included or rejected. */
void mainchain_on_decided(struct mainchain *m);
/* A peer has sent a message. Returns false if no correct node would. */
bool mainchain_on_message(struct mainchain *m, const struct public_key *peer,
			  enum bridge_message kind, struct bytes message);

/* --- Monitoring --- */

void mainchain_measure(const struct mainchain *m, struct readings *out);
/* Write the health checks of the chains and keys. Returns their number. */
size_t mainchain_health(const struct mainchain *m, struct admin_check *out,
			size_t max);
/* The end of the gateway's delay of the proposal's chain batch, or of a
 * rotation for which it waits, by the chain's clock. The time can be in the
 * past. Returns 0 if no delay is known. */
uint64_t mainchain_held_until_ms(const struct mainchain *m, uint32_t proposal);
/* The notifications about single decisions: a new array of objects with `name`,
 * `key` and `labels`. A row that applies now also has `summary`, and can have
 * the untrusted text `cause`. Any other row is not resolved yet. Returns NULL
 * while the node is not in sync. */
struct json_t *mainchain_notices(struct mainchain *m);

/* --- Requests; see the members of struct admin_backend with these names --- */

size_t mainchain_chains(const struct mainchain *m, struct admin_chain *out,
			size_t max);
bool mainchain_relay(struct mainchain *m, uint64_t chain, enum chain_kind kind,
		     uint64_t number, struct admin_relay *out);
enum err mainchain_relay_now(struct mainchain *m, uint64_t chain,
			     uint64_t nonce, struct err_text *text) MUST_USE;
enum err mainchain_object(struct mainchain *m, uint64_t chain, uint64_t nonce,
			  struct err_text *text) MUST_USE;
void mainchain_simulate(struct mainchain *m, uint64_t chain,
			const struct chain_batch_data *batch, uint64_t ticket);
enum err mainchain_simulate_shared(struct mainchain *m, struct json_t **out,
				   uint64_t chain,
				   const struct chain_batch_data *batch,
				   bool is_proposed,
				   struct err_text *text) MUST_USE;
enum err mainchain_balance(struct mainchain *m, struct json_t **out,
			   uint64_t chain, const struct evm_address *token,
			   uint64_t since_ms, bool is_local) MUST_USE;
enum err mainchain_account(struct mainchain *m, struct json_t **out,
			   uint64_t chain,
			   const struct evm_address *address) MUST_USE;
enum err mainchain_payments(struct mainchain *m, struct json_t **out,
			    const struct chain_batch *batch) MUST_USE;
/* Only on a network whose voting power comes from a token. */
void mainchain_request_power(struct mainchain *m, struct power_progress *out,
			     const struct power_request *request);

#endif

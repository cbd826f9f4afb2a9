/* The EVM chains of a local network: `anvil`, one more process each.
 *
 * A chain keeps its state in its folder, so that it can be killed and started
 * again. Blocks come every second and are final eight blocks later. */
#ifndef BCAI_CLI_TESTCHAIN_H
#define BCAI_CLI_TESTCHAIN_H

#include "base/files.h"
#include "chain/contracts.h"
#include "crypto/evm.h"
#include "governance/bridge/mainchain.h"
#include "governance/payload.h"

#include <jansson.h>
#include <sys/types.h>

#define TESTCHAIN_FIRST_ID UINT64_C(31337)

struct chain_client;

struct testchain {
	char name[16]; /* "chain", "chain2" */
	char dir[FILE_PATH_BYTES];
	uint64_t id; /* EIP-155 */
	char end_point[64];
	pid_t pid;
	uint64_t started; /* as in struct network_node */
	struct chain_contracts contracts;
	uint64_t start_block;
};

/* Whether there is an anvil: $BCAI_GOV_EVM_BIN/anvil, else in PATH.
 * ERR_NOT_FOUND says how to get it. */
enum err testchain_check(struct err_text *text) MUST_USE;

/* The `place`th of the network in `dir`, 0 being the main chain: its folder,
 * a free port, and the process. Blocks come as soon as there is a transaction,
 * until it is furnished. */
enum err testchain_new(struct testchain *c, const char *dir, unsigned place,
		       struct err_text *text) MUST_USE;

struct testchain_spec {
	const struct evm_key *faucet;	    /* gets what is not given away */
	const struct chain_member *members; /* ascending */
	uint32_t member_count;
	const struct evm_address *payers; /* get coins */
	uint32_t payer_count;
	uint64_t stake; /* micro-tokens in the vault as backing; 0: none */
	const struct evm_address *token; /* of the faucet; NULL: a new token */
	bool is_second;
	struct chain_binding binding;
};
/* Deploy, put coins and tokens into the treasury and tokens into the vault. */
enum err testchain_furnish(struct testchain *c,
			   const struct testchain_spec *spec,
			   struct err_text *text) MUST_USE;

/* Instead of that, for a chain without contracts: make blocks at intervals. */
enum err testchain_release(struct testchain *c, struct err_text *text) MUST_USE;
enum err testchain_give_coins(struct chain_client *client,
			      const struct evm_address *to, uint64_t coins,
			      struct err_text *text) MUST_USE;

/* Call this once the manifest has the process. Until then, an interrupt of the
 * command stops it. */
void testchain_mark_listed(const struct testchain *c);
bool testchain_is_running(const struct testchain *c);
/* On its state, and wait until it answers. */
enum err testchain_start(struct testchain *c, struct err_text *text) MUST_USE;
/* Send SIGKILL, or SIGTERM, upon which it saves its state, and wait. */
enum err testchain_end(struct testchain *c, int signal,
		       struct err_text *text) MUST_USE;

/* {"name","chain_id","endpoint","pid","contracts"} and what testchain_load
 * needs. */
json_t *testchain_value(const struct testchain *c);
void testchain_load(struct testchain *c, const char *dir, const json_t *value);

#endif

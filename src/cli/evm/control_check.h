/* Comparison of a gateway's latest state with the network's decisions.
 *
 * Only validators read the gateway's events, and only in finalised blocks. A
 * command that relies on who controls the gateway therefore reads the chain
 * itself, and takes only the ledger's contents from the node. */
#ifndef BCAI_CLI_EVM_CONTROL_CHECK_H
#define BCAI_CLI_EVM_CONTROL_CHECK_H

#include "cli/evm/gateway_state.h"

enum control_verdict {
	CONTROL_UNCHECKED, /* the node or the RPC endpoint lacks the data */
	CONTROL_OURS,
	CONTROL_FOREIGN,
};

struct control {
	struct gateway_state state;
	enum control_verdict signers;
	enum control_verdict rotations; /* CONTROL_OURS if none is pending */
	/* The end of the delay of the network's next rotation, or 0. */
	uint64_t rotation_from_s;
	bool has_foreign_batch; /* under a nonce that the ledger has not used */
	bool has_other_network;
};

/* Read the gateway of an open chain. `chain` is its row of chain.status.
 * Returns ERR_NOT_READY if a difference may be due to a node that lags. */
enum err control_read(struct control *out, struct cli *cli,
		      struct chain_client *client, const json_t *chain,
		      const struct evm_address *gateway,
		      struct err_text *text) MUST_USE;
/* The evidence that somebody else can control the gateway, or NULL. */
const char *control_problem(const struct control *c);

#endif

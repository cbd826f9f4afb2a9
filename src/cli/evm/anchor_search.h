/* The reading of a gateway's anchors by a command. */
#ifndef BCAI_CLI_EVM_ANCHOR_SEARCH_H
#define BCAI_CLI_EVM_ANCHOR_SEARCH_H

#include "chain/anchor_log.h"
#include "cli/evm/chain_client.h"

#define ANCHOR_LOGS_HINT                                                       \
	"use an RPC endpoint that returns all logs since the gateway's "       \
	"deployment"

/* Read the anchors that `log` lacks. Prints the expected cost of a long scan,
 * and the progress. Unavailable logs are no error, but set log->incomplete.
 * There is no limit on calls, and none on time without --timeout. */
enum err anchor_search(struct anchor_log *log, struct chain_client *client,
		       const struct cli *cli, struct err_text *text) MUST_USE;

#endif

/* Searches of a contract's logs for commands, with progress on stderr. Each
 * search gives up after --timeout. chain/log_scan.h has the algorithm. */
#ifndef BCAI_CLI_EVM_LOG_SEARCH_H
#define BCAI_CLI_EVM_LOG_SEARCH_H

#include "chain/log_scan.h"
#include "cli/evm/chain_client.h"

/* Find logs, newest first. If older logs may be missing, prints the reason and
 * returns false. The caller frees `out` in both cases. */
bool log_search(struct log_list *out, struct chain_client *c,
		const struct log_query *query) MUST_USE;
/* Send the next requests of a scan once, and process their results. */
void log_search_step(struct log_scan *scan, struct chain_client *c);
/* Run a scan until it is over. */
void log_search_run(struct log_scan *scan, struct chain_client *c);

#endif

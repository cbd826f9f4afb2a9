/* A substitute for eth_estimateGas, for an endpoint that refuses it.
 *
 * The transaction is run with eth_call under gas limits that double from 65,536
 * to FEES_GAS_MAX, and the lowest limit that succeeds is the estimate. The
 * gateway reverts unless each action can get the gas that the validators signed
 * for it, so the limit of a chain batch covers its signed gas. The module does
 * no I/O. */
#ifndef BCAI_CHAIN_GAS_SEARCH_H
#define BCAI_CHAIN_GAS_SEARCH_H

#include <jansson.h>
#include <stdbool.h>

/* Whether this result of eth_estimateGas is a failure of the endpoint. A
 * revert, or a lack of gas or coins, is a failure of the transaction. */
bool gas_search_applies(const json_t *estimate);
/* A new list of requests for chain_rpc_each(). `call` is the first parameter of
 * eth_estimateGas. */
json_t *gas_search_requests(const json_t *call);
/* A new reference to a result in the form of eth_estimateGas: a quantity, or
 * the revert under the highest limit. NULL if the search is inconclusive. */
json_t *gas_search_result(const json_t *results);

#endif

/* A JSON-RPC client of a simulated node's admin server. */
#ifndef BCAI_NODESIM_RPC_CLIENT_H
#define BCAI_NODESIM_RPC_CLIENT_H

#include "admin/json/json.h"
#include "tests/nodesim/host.h"

/* Call a method on a new read-only connection, and wait for the response. The
 * call is repeated for a limited time while its error is temporary. The caller
 * owns *result, which is NULL after an error. */
enum err rpc_client_call(json_t **result, struct host *h, const char *method,
			 json_t *params, struct err_text *text);
/* The same, but an error fails the run. Takes ownership of `params`. */
json_t *rpc_client_get(struct host *h, const char *method, json_t *params);
/* Like rpc_client_get, but return the rows in the field `list` of all pages. */
json_t *rpc_client_list(struct host *h, const char *method, json_t *params,
			const char *list);

#endif

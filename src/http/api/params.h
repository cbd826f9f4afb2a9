/* Conversion of a query string or a request body into RPC parameters. It does
 * no I/O. */
#ifndef BCAI_HTTP_API_PARAMS_H
#define BCAI_HTTP_API_PARAMS_H

#include "admin/schema/commands.h"

#include <jansson.h>

/* Add a URL-decoded query argument, converted to the type listed in `known`. An
 * empty value counts as absent. Returns ERR_RPC_PARAMS on failure. */
enum err params_add(json_t *params, const struct rpc_param *known,
		    const char *name, const char *value,
		    struct err_text *text) MUST_USE;
/* Add the fields of a JSON object. The admin server checks their types. Returns
 * ERR_RPC_PARSE or ERR_RPC_PARAMS on failure. */
enum err params_add_body(json_t *params, const char *body, size_t size,
			 struct err_text *text) MUST_USE;

#endif

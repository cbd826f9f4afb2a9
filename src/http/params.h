/* A query or a body as the parameters of a call. No I/O. */
#ifndef BCAI_HTTP_PARAMS_H
#define BCAI_HTTP_PARAMS_H

#include "admin/schema/commands.h"

#include <jansson.h>

/* Add a decoded argument of the query as the kind that `known` gives it. An
 * empty value counts as absent. ERR_RPC_PARAMS. */
enum err params_add(json_t *params, const struct rpc_param *known,
		    const char *name, const char *value,
		    struct err_text *text) MUST_USE;
/* Add the members of a JSON object; the admin server checks their kinds.
 * ERR_RPC_PARSE, ERR_RPC_PARAMS. */
enum err params_add_body(json_t *params, const char *body, size_t size,
			 struct err_text *text) MUST_USE;

#endif

/* Notation for the method descriptors in this directory. */
#ifndef BCAI_ADMIN_SCHEMA_DESCRIPTOR_H
#define BCAI_ADMIN_SCHEMA_DESCRIPTOR_H

#include "admin/schema/commands.h"
#include "admin/schema/fields.h"

#define RPC_DECLARE_METHOD(symbol)                                             \
	extern const struct rpc_method METHOD_##symbol;
RPC_METHODS(RPC_DECLARE_METHOD)
#undef RPC_DECLARE_METHOD

/* Define the descriptor of a row of RPC_METHODS. The role and the exposure are
 * positional, so that a method without them does not compile. Designated
 * initialisers of struct rpc_method follow. */
#define RPC_METHOD(symbol, method_name, socket_role, http_exposure, ...)       \
	_Static_assert((int)(http_exposure) >= RPC_PRIVATE,                    \
		       "the fourth argument must be an exposure");             \
	const struct rpc_method METHOD_##symbol = {.name = (method_name),      \
						   .role = (socket_role),      \
						   .exposure =                 \
							   (http_exposure),    \
						   __VA_ARGS__}

#define RPC_ERRORS(...) ((const enum err[]){__VA_ARGS__, ERR_OK})
#define RPC_NO_ERRORS	((const enum err[]){ERR_OK})
#define RPC_NO_PARAMS	((const struct rpc_param[]){PARAMS_END})
#define RPC_NO_FIELDS	((const struct rpc_field[]){FIELDS_END})

#define PARAMS_END                                                             \
	{                                                                      \
		NULL, RPC_STRING, false, NULL                                  \
	}
#define PARAM_PROOF                                                            \
	{                                                                      \
		"proof", RPC_BOOL, false,                                      \
			"Include the state records that prove the response "   \
			"(proofs.md 3) (default: true over HTTP, except for "  \
			"lists; otherwise false)"                              \
	}
#define PARAM_LIMIT                                                            \
	{                                                                      \
		"limit", RPC_NUMBER, false,                                    \
			"Maximum number of entries per page, 1 to 200 "        \
			"(default: 100)"                                       \
	}
#define PARAM_CURSOR                                                           \
	{                                                                      \
		"cursor", RPC_STRING, false,                                   \
			"The `cursor` of the previous response; omit it for "  \
			"the first page"                                       \
	}

#define FIELD_PROOF                                                            \
	{                                                                      \
		"proof", "proof or null or absent", UNIT_NONE,                 \
			"Proof of the response; null if the node currently "   \
			"has no certified state; absent unless requested, "    \
			"explicitly or by the HTTP default"                    \
	}

#endif

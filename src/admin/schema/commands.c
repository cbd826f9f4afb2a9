#include "admin/schema/commands.h"

#include "admin/schema/descriptor.h"
#include "base/assert.h"

#include <string.h>

const enum err *rpc_common_errors(void)
{
	static const enum err COMMON[] = {ERR_RPC_PARSE,     ERR_RPC_REQUEST,
					  ERR_RPC_METHOD,    ERR_RPC_PARAMS,
					  ERR_RPC_INTERNAL,  ERR_RPC_TOO_LARGE,
					  ERR_RPC_FORBIDDEN, ERR_RPC_BUSY,
					  ERR_SHUTTING_DOWN, ERR_OK};

	return COMMON;
}

static const struct rpc_method *const METHODS[] = {
#define RPC_ROW(symbol) &METHOD_##symbol,
	RPC_METHODS(RPC_ROW)
#undef RPC_ROW
};

const struct rpc_method *rpc_method(enum rpc_method_id id)
{
	assert(id < RPC_METHOD_COUNT);
	return METHODS[id];
}

enum rpc_method_id rpc_method_find(const char *name, size_t size)
{
	for (int i = 0; i < RPC_METHOD_COUNT; i++) {
		if (strlen(METHODS[i]->name) == size &&
		    memcmp(METHODS[i]->name, name, size) == 0)
			return (enum rpc_method_id)i;
	}
	return RPC_METHOD_COUNT;
}

const char *rpc_kind_name(enum rpc_kind kind)
{
	switch (kind) {
	case RPC_STRING:
		return "string";
	case RPC_NUMBER:
		return "number";
	case RPC_HASH:
		return "hash";
	case RPC_HEX:
		return "hex";
	case RPC_STRINGS:
		return "strings";
	case RPC_BOOL:
		return "boolean";
	}
	return "";
}

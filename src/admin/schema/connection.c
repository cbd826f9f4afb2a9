/* Descriptors of the methods for subscriptions and introspection. */
#include "admin/schema/descriptor.h"

#define EVENT_NAME(symbol, name) " " name

static const struct rpc_param EVENTS_PARAMS[] = {
	{"types", RPC_STRINGS, false,
	 "Event types to deliver (default: all). Valid types:" RPC_EVENTS(
		 EVENT_NAME)},
	{"from_height", RPC_NUMBER, false,
	 "Height of the first block whose events are delivered (default: the "
	 "next block)"},
	{"from_position", RPC_NUMBER, false,
	 "Position of the first event to deliver within the block at "
	 "`from_height` (default: 0)"},
	PARAMS_END};

static const struct rpc_field EVENTS_SUBSCRIBE_RESULT[] = {
	{"subscription", "number", UNIT_ID,
	 "Subscription ID, unique within this connection"},
	{"from_height", "decimal", UNIT_HEIGHT,
	 "Height of the first block whose events are delivered"},
	FIELDS_END};

RPC_METHOD(EVENTS_SUBSCRIBE, "events.subscribe", RPC_READ, RPC_PRIVATE,
	   .doc = "Subscribe this connection to `event` notifications of the "
		  "form {subscription, seq, event}, where seq has no gaps. A "
		  "client that reads too slowly receives error -32003 with the "
		  "from_height at which to resume, and is disconnected.",
	   .params = EVENTS_PARAMS, .result = EVENTS_SUBSCRIBE_RESULT,
	   .errors = RPC_ERRORS(ERR_BUSY, ERR_RPC_SLOW_READER, ERR_PRUNED));

static const struct rpc_param SUBSCRIPTION_PARAMS[] = {
	{"subscription", RPC_NUMBER, true,
	 "Subscription ID returned by `events.subscribe`"},
	PARAMS_END};

RPC_METHOD(EVENTS_UNSUBSCRIBE, "events.unsubscribe", RPC_READ, RPC_PRIVATE,
	   .doc = "Cancel an event subscription.",
	   .params = SUBSCRIPTION_PARAMS, .result = RPC_NO_FIELDS,
	   .errors = RPC_ERRORS(ERR_NOT_FOUND));

static const struct rpc_field RPC_LIST_RESULT[] = {
	{"methods[].name", "string", UNIT_TEXT, "Method name"},
	{"methods[].role", "string", UNIT_NONE,
	 "Role required to call the method: read or operate"},
	{"methods[].doc", "string", UNIT_NONE, "Description of the method"},
	{"methods[].params{}", "string", UNIT_NONE,
	 "Type of each parameter, by parameter name"},
	{"methods[].errors[]", "outcome", UNIT_NONE,
	 "Errors specific to the method"},
	{"errors[]", "outcome", UNIT_NONE, "Errors that any method can return"},
	FIELDS_END};

RPC_METHOD(RPC_LIST, "rpc.methods", RPC_READ, RPC_PUBLIC,
	   .doc = "List all methods with their roles, parameters and errors.",
	   .params = RPC_NO_PARAMS, .result = RPC_LIST_RESULT,
	   .errors = RPC_NO_ERRORS);

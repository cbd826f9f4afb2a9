/* Descriptors of the methods for peers. */
#include "admin/schema/descriptor.h"

static const struct rpc_param PEER_LIST_PARAMS[] = {
	PARAM_LIMIT,
	PARAM_CURSOR,
	{"admission", RPC_BOOL, false, "Has no effect"},
	PARAMS_END};

static const struct rpc_field PEER_LIST_RESULT[] = {
	{"peers[].node_id", "hash", UNIT_NODE, "Public key of the peer"},
	{"peers[].node_id_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	{"peers[].address", "string", UNIT_NONE,
	 "Address of the peer as host:port; empty if unknown"},
	{"peers[].connected", "boolean", UNIT_NONE,
	 "Whether the peer is connected"},
	{"peers[].direction", "string", UNIT_NONE,
	 "Direction of the connection: in (opened by the peer) or out (opened "
	 "by this node); empty if not connected"},
	{"peers[].hidden", "boolean", UNIT_NONE,
	 "Whether the peer has announced sentries, or this node is its sentry"},
	{"peers[].sentry", "string or null", UNIT_NODE,
	 "Key of the sentry through which this node sends to the peer; null "
	 "for a direct connection"},
	{"peers[].role", "string", UNIT_NONE,
	 "Role of the peer: validator or observer"},
	{"peers[].version", "string", UNIT_NONE,
	 "Software version of the peer; empty if unknown"},
	{"peers[].commit", "string or null", UNIT_NONE,
	 "Source commit that the peer reports, unverified; null if not "
	 "reported"},
	{"peers[].protocol_min", "number or null", UNIT_ID,
	 "Lowest protocol version that the peer claims to support; null if not "
	 "reported"},
	{"peers[].protocol_max", "number or null", UNIT_ID,
	 "Highest protocol version that the peer claims to support; null if "
	 "not reported"},
	{"peers[].schema_min", "number or null", UNIT_ID,
	 "Lowest data schema version that the peer claims to support; null if "
	 "not reported"},
	{"peers[].schema_max", "number or null", UNIT_ID,
	 "Highest data schema version that the peer claims to support; null if "
	 "not reported"},
	{"peers[].height", "decimal", UNIT_HEIGHT,
	 "Block height that the peer last reported"},
	{"peers[].connected_ms", "time", UNIT_TIME,
	 "Time at which the connection was established; 0 if not connected"},
	{"peers[].first_height", "decimal or null", UNIT_HEIGHT,
	 "Height of the oldest block that the peer retains; null if not "
	 "connected"},
	{"peers[].latency_us", "number", UNIT_MICROSECONDS,
	 "Round-trip time in microseconds; 0 if not measured"},
	{"peers[].banned_until_ms", "time", UNIT_TIME,
	 "Time at which the peer's ban ends; 0 if it is not banned"},
	{"peers[].bytes_in", "decimal", UNIT_SIZE,
	 "Bytes received from the peer"},
	{"peers[].bytes_out", "decimal", UNIT_SIZE, "Bytes sent to the peer"},
	{"peers[].last_error", "string", UNIT_NONE,
	 "Latest connection error or protocol violation of the peer; empty if "
	 "there was none"},
	{"peers[].operator_admitted", "boolean", UNIT_NONE,
	 "True if the operator has admitted the peer, with `peer.add` or in "
	 "the configuration"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(PEER_LIST, "peer.list", RPC_READ, RPC_PRIVATE,
	   .doc = "List the peers in the address book with their connection "
		  "status.",
	   .params = PEER_LIST_PARAMS, .result = PEER_LIST_RESULT,
	   .errors = RPC_NO_ERRORS, .in_dashboard = true);

static const struct rpc_param ADDRESS_PARAMS[] = {
	{"address", RPC_STRING, true,
	 "Peer to add, as PUBKEY@host:port; PUBKEY alone only admits the peer"},
	PARAMS_END};

RPC_METHOD(PEER_ADD, "peer.add", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Add a peer to the address book and connect to it.",
	   .params = ADDRESS_PARAMS, .result = RPC_NO_FIELDS,
	   .errors = RPC_ERRORS(ERR_PEER_ADDRESS, ERR_PEER_BANNED),
	   .audited = true, .in_dashboard = true);

static const struct rpc_param NODE_PARAMS[] = {
	{"node_id", RPC_HASH, true, "Public key of the peer"}, PARAMS_END};

RPC_METHOD(PEER_REMOVE, "peer.remove", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Remove a peer from the address book and disconnect from it. "
		  "The node then ignores its entry in the setting bootstrap.",
	   .params = NODE_PARAMS, .result = RPC_NO_FIELDS,
	   .errors = RPC_ERRORS(ERR_PEER_UNKNOWN, ERR_CONFIG), .audited = true);

static const struct rpc_param BAN_PARAMS[] = {
	{"node_id", RPC_HASH, true, "Public key of the peer"},
	{"for_ms", RPC_NUMBER, false,
	 "Duration of the ban in milliseconds (default: permanent)"},
	PARAMS_END};

RPC_METHOD(PEER_BAN, "peer.ban", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Ban a peer, temporarily or permanently.",
	   .params = BAN_PARAMS, .result = RPC_NO_FIELDS,
	   .errors = RPC_ERRORS(ERR_PEER_UNKNOWN), .audited = true,
	   .in_dashboard = true);

RPC_METHOD(PEER_UNBAN, "peer.unban", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Lift the ban on a peer.", .params = NODE_PARAMS,
	   .result = RPC_NO_FIELDS, .errors = RPC_ERRORS(ERR_PEER_UNKNOWN),
	   .audited = true, .in_dashboard = true);

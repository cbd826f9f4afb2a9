/* Descriptors of the methods for the store, backups and the audit log. */
#include "admin/schema/descriptor.h"

static const struct rpc_field BACKUP_STREAM_RESULT[] = {
	{"streaming", "boolean", UNIT_NONE,
	 "Always true: the file descriptor was passed to the caller"},
	{"private", "boolean", UNIT_NONE,
	 "Whether the node serves only members, so that the caller must "
	 "encrypt the backup"},
	FIELDS_END};

RPC_METHOD(BACKUP_STREAM, "backup.stream", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Pass the caller a file descriptor from which it can read a "
		  "backup without keys (doc/spec/backup.md).",
	   .params = RPC_NO_PARAMS, .result = BACKUP_STREAM_RESULT,
	   .errors = RPC_ERRORS(ERR_BUSY, ERR_NOT_READY, ERR_SHUTTING_DOWN,
				ERR_IO),
	   .audited = true);

RPC_METHOD(BACKUP_VERIFIED, "backup.verified", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Notify the node that the backup it sent has been written "
		  "and verified.",
	   .params = RPC_NO_PARAMS, .result = RPC_NO_FIELDS,
	   .errors = RPC_ERRORS(ERR_NOT_FOUND, ERR_DISK_FULL, ERR_IO),
	   .audited = true);

static const struct rpc_field DB_COMPACT_RESULT[] = {
	{"compacting", "boolean", UNIT_NONE,
	 "Always true: compaction was requested"},
	FIELDS_END};

RPC_METHOD(DB_COMPACT, "db.compact", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Start compacting the store. Use `db.stats` to follow the "
		  "progress.",
	   .params = RPC_NO_PARAMS, .result = DB_COMPACT_RESULT,
	   .errors = RPC_NO_ERRORS, .audited = true, .in_dashboard = true);

static const struct rpc_field DB_STATS_RESULT[] = {
	{"{}", "decimal", UNIT_VARIES,
	 "Statistics by name; those of the admin socket start with admin_"},
	FIELDS_END};

RPC_METHOD(DB_STATS, "db.stats", RPC_READ, RPC_PRIVATE,
	   .doc = "Return statistics of the store and the admin socket.",
	   .params = RPC_NO_PARAMS, .result = DB_STATS_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_param COUNT_PARAMS[] = {
	{"count", RPC_NUMBER, false,
	 "Number of entries to return, 1 to 200 (default: 20)"},
	PARAMS_END};

static const struct rpc_field AUDIT_TAIL_RESULT[] = {
	{"entries[].number", "decimal", UNIT_ID,
	 "Sequence number of the entry, from 1 and without gaps"},
	{"entries[].time_ms", "time", UNIT_TIME, "Time of the call"},
	{"entries[].uid", "number", UNIT_ID, "User ID of the caller"},
	{"entries[].pid", "number", UNIT_ID, "Process ID of the caller"},
	{"entries[].method", "string", UNIT_NONE, "Name of the called method"},
	{"entries[].params_hash", "hash", UNIT_ID,
	 "Hash of the call's parameters"},
	{"entries[].result", "outcome", UNIT_NONE, "Result of the call"},
	{"entries[].hash", "hash", UNIT_ID,
	 "Hash that chains this entry to the previous entry"},
	FIELDS_END};

RPC_METHOD(AUDIT_TAIL, "audit.tail", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Return the latest entries of the audit log.",
	   .params = COUNT_PARAMS, .result = AUDIT_TAIL_RESULT,
	   .errors = RPC_ERRORS(ERR_AUDIT_DAMAGED, ERR_IO),
	   .in_dashboard = true);

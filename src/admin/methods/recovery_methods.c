/* Handlers for validator.recovery and validator.resume. */
#include "admin/methods/values.h"

#include "admin/recovery_report.h"

#include <string.h>

static const char *const EVIDENCE[] = {
	[DOUBT_NONE] = "none",
	[DOUBT_NO_SIGN_LOG] = "no-sign-log",
	[DOUBT_SIGN_LOG] = "sign-log",
	[DOUBT_LATER_BACKUP] = "later-backup",
	[DOUBT_PEER_AHEAD] = "peer-ahead",
	[DOUBT_CONFLICT] = "conflict",
	[DOUBT_LOST_BLOCKS] = "lost-blocks",
	[DOUBT_LATER_SET] = "later-set",
};

static const char *const RISKS[] = {
	[RISK_NONE] = "none",
	[RISK_DOUBLE_SIGN] = "double-sign",
	[RISK_ROLLBACK] = "rollback",
};

enum err rpc_VALIDATOR_RECOVERY_handler(struct rpc_call *call)
{
	struct recovery_report r = {0};
	json_t *silent = json_array();

	if (call->server->backend->recovery)
		call->server->backend->recovery(call->server->ctx, &r);
	for (uint32_t i = 0; i < r.silent_count; i++)
		json_array_append_new(
			silent, json_pack("{s:o,s:o}", "node_id",
					  json_key(&r.silent[i].key), "label",
					  json_cstring(r.silent[i].label)));
	call->result = json_pack("{s:s,s:s,s:o,s:s,s:b,s:s*,s:b}", "evidence",
				 EVIDENCE[r.evidence], "text", r.text, "silent",
				 silent, "risk", RISKS[r.risk], "pending",
				 r.is_pending, "obstacle", r.obstacle,
				 "should_restore", r.should_restore);
	return ERR_OK;
}

enum err rpc_VALIDATOR_RESUME_handler(struct rpc_call *call)
{
	const struct admin_backend *backend = call->server->backend;
	struct recovery_report r;

	if (!backend->recovery)
		return ERR_NOT_READY;
	backend->recovery(call->server->ctx, &r);
	if (strcmp(call_text(call, "evidence"), EVIDENCE[r.evidence]) != 0 ||
	    strcmp(call_text(call, "risk"), RISKS[r.risk]) != 0)
		return err_set(&call->text, ERR_NOT_READY,
			       "nothing was confirmed, because the evidence is "
			       "now \"%s\" and the risk \"%s\"",
			       EVIDENCE[r.evidence], RISKS[r.risk]);
	return backend->resume(call->server->ctx, &call->text);
}

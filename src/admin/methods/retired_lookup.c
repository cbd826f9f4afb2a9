/* Reading of the records that may be retired. */
#include "admin/methods/retired_lookup.h"

#define RETRY_MS 200u

enum err call_stored_record(struct rpc_call *call, struct admin_bytes *out,
			    struct retired_id id)
{
	const struct admin_server *s = call->server;
	struct governance_key key;
	const enum err e =
		s->backend->state_record(s->ctx, retired_key(&key, id), out);

	if (e == ERR_OK || e == ERR_NOT_FOUND || call->unread)
		return e;
	call->unread = e;
	if (e != ERR_NOT_READY)
		return err_set(&call->text, e, "cannot read %s %u",
			       retired_name(id), id.number);
	call->retry_after_ms = RETRY_MS;
	return err_set(&call->text, e,
		       "%s %u has not been fetched from peers yet; retry, or "
		       "query a node that joined earlier",
		       retired_name(id), id.number);
}

void call_forget_unread(struct rpc_call *call)
{
	call->unread = ERR_OK;
	call->retry_after_ms = 0;
	call->text = (struct err_text){""};
}

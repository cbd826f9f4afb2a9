#include "admin/methods/ballot_lookup.h"

#include "admin/json/election_json.h"
#include "governance/voting/closed.h"
#include "ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

#define FETCH_RETRY_MS 50u

enum err call_ballots_ready(struct rpc_call *call, uint32_t number)
{
	const struct admin_server *s = call->server;
	enum err e =
		governance_closed(call_governance(call), number)
			? s->backend->closed_ready(s->ctx, number, &call->text)
			: ERR_OK;

	if (e)
		call->retry_after_ms = FETCH_RETRY_MS;
	return e;
}

static enum err read_stored(const struct admin_server *s,
			    struct ballot_record *out, struct admin_bytes *raw,
			    uint32_t number, uint32_t account)
{
	struct governance_key key;
	enum err e;

	governance_key_ballot(&key, number, account);
	e = s->backend->state_record(s->ctx, (struct bytes){key.data, key.size},
				     raw);
	return e ? e
		 : ballot_record_read(out,
				      (struct bytes){raw->data, raw->size});
}

enum err call_ballot(struct rpc_call *call, struct ballot_record *out,
		     struct admin_bytes *raw, uint32_t number, uint32_t account)
{
	const struct governance *g = call_governance(call);
	const struct governance_ballot *held =
		governance_ballot_of(g, number, account, NULL);
	enum err e;

	memset(raw, 0, sizeof(*raw));
	if (!held && !governance_closed(g, number))
		return ERR_NOT_FOUND;
	if (!held) {
		e = call_ballots_ready(call, number);
		return e ? e
			 : read_stored(call->server, out, raw, number, account);
	}
	e = read_stored(call->server, out, raw, number, account);
	if (e == ERR_NOT_FOUND ||
	    (!e && (out->nonce != held->nonce || out->height != held->height ||
		    out->choice != held->choice)))
		return call_await_store(call) ? ERR_NOT_READY
					      : ERR_DATA_DAMAGED;
	return e;
}

/* A closed vote keeps its delegated power only in storage. A voter without any
 * has no record. */
static enum err find_delegated(struct rpc_call *call, struct power *out,
			       const struct proposal *p, uint32_t account)
{
	const struct governance *g = call_governance(call);
	const struct closed_vote *closed = governance_closed(g, p->number);
	const struct admin_server *s = call->server;
	struct admin_bytes raw = {NULL, 0};
	struct governance_key key;
	enum err e;

	*out = (struct power){0};
	if (!closed)
		governance_carried_by(g, p->number, account, out);
	if (!closed || closed->carried == 0)
		return ERR_OK;
	/* Until a vote is released, its last records may not be stored yet.
	 * The records of a deferred vote are read from memory. */
	if (governance_ballot_of(g, p->number, account, NULL) &&
	    !ledger_is_deferred(call_ledger(call), p->number) &&
	    call_await_store(call))
		return ERR_NOT_READY;
	governance_key_carried(&key, p->number, account);
	e = s->backend->state_record(s->ctx, (struct bytes){key.data, key.size},
				     &raw);
	if (!e)
		e = carried_record_read(out,
					(struct bytes){raw.data, raw.size});
	free(raw.data);
	if (!e || e == ERR_NOT_FOUND)
		return ERR_OK;
	return err_set(&call->text, e,
		       "cannot read delegated power on proposal %u", p->number);
}

enum err call_put_delegated(struct rpc_call *call, json_t *o,
			    const struct proposal *p, uint32_t account)
{
	struct power delegated;
	const enum err e = find_delegated(call, &delegated, p, account);

	if (!e)
		put_delegated(o, p, &delegated);
	return e;
}

uint32_t ballot_record_signer(const struct ballot_record *b, uint32_t account)
{
	return b->encrypted.size > 0 ? b->signer : account;
}

void call_put_proxy(const struct rpc_call *call, json_t *o, uint32_t account,
		    const struct ballot_record *b)
{
	if (ballot_record_signer(b, account) != account)
		put_account(o, "proxy", call_governance(call), b->signer);
}

enum err call_put_counted(struct rpc_call *call, json_t *o,
			  const struct proposal *p, uint32_t account,
			  const struct ballot_record *b)
{
	struct power delegated;
	const enum err e = find_delegated(call, &delegated, p, account);

	if (e)
		return e;
	put_delegated(o, p, &delegated);
	election_put_ballot(o, p, b, &delegated);
	call_put_proxy(call, o, account, b);
	return ERR_OK;
}

/* The handler of state.signatures: the signed transactions behind the votes of
 * some members. SPEC proofs 6.11. */
#include "admin/methods/ballot_lookup.h"
#include "admin/methods/power_methods.h"
#include "admin/methods/state_methods.h"
#include "admin/proven/recount_signatures.h"
#include "ledger/ledger.h"
#include "proto/codec_tx.h"

#include <stdlib.h>

#define RESPONSE_BYTES (128U << 10)
/* The most lookups, delegations and register acts examined for one voter. */
#define SEARCH_STEPS 512U

struct lookup {
	struct rpc_call *call;
	const struct governance *g;
	const struct proposal *p;
	struct arena arena;
	json_t *row;  /* of the current voter */
	json_t *seen; /* the set of the numbers in `proposal_ids` */
	uint32_t steps;
	size_t bytes;
	enum err error;
};

static bool decode(struct lookup *l, struct tx *tx, struct bytes raw)
{
	arena_reset(&l->arena);
	return !codec_tx_decode(tx, &l->arena,
				ledger_genesis_hash(call_ledger(l->call)), raw,
				NULL);
}

static void need(const struct lookup *l, const struct governance_key *key)
{
	json_push(json_object_get(l->row, "keys"),
		  json_hex(key->data, key->size));
}

static void need_account(const struct lookup *l, uint32_t account)
{
	struct governance_key key;

	governance_key_account(&key, account);
	need(l, &key);
}

static void need_voting_key(const struct lookup *l, uint32_t account,
			    const struct public_key *signer)
{
	const struct holder *holder = governance_token(l->g)
					      ? governance_holder(l->g, account)
					      : NULL;
	struct governance_key key;

	if (!holder)
		return;
	if (public_key_equal(&holder->key, signer))
		governance_key_vote(&key, RECORD_HOLDER, account);
	else
		governance_key_public_key(&key, signer);
	need(l, &key);
}

/* --- Ballots --- */

static void put_pending_act(struct lookup *l, uint32_t signer,
			    const struct public_key *pending)
{
	const struct register_act *a = governance_register_act(
		l->g, governance_profile(l->g, signer)->last_act);
	struct governance_key key;

	for (; a && l->steps++ < SEARCH_STEPS;
	     a = governance_register_act(l->g, a->previous)) {
		if (!public_key_equal(&a->new_key, pending))
			continue;
		json_put(l->row, "act", json_count(a->number));
		governance_key_register_act(&key, a->number);
		need(l, &key);
		return;
	}
}

static void put_ids(const struct lookup *l, const struct payload_vote *v)
{
	for (uint32_t i = 0; v->has_ids_hash && i < v->count; i++) {
		const struct proposal *p =
			governance_proposal(l->g, v->ballots[i].proposal);
		const struct index_name name =
			index_name(v->ballots[i].proposal);

		if (!p || json_object_get(l->seen, name.text))
			continue;
		json_put(l->seen, name.text, json_true());
		json_push(json_object_get(l->call->result, "proposal_ids"),
			  json_pack("{soso}", "proposal", json_count(p->number),
				    "id", json_hash(&p->id)));
	}
}

static void put_ballot(struct lookup *l, uint32_t signer,
		       const struct ballot_record *held)
{
	const struct admin_server *s = l->call->server;
	struct admin_bytes raw = {NULL, 0};
	struct tx tx;
	const enum err e = s->backend->signed_ballot(s->ctx, &raw, l->p->number,
						     signer, held);

	l->error = e == ERR_NOT_FOUND ? ERR_OK : e;
	if (!e && decode(l, &tx, (struct bytes){raw.data, raw.size}) &&
	    tx.payload.kind == PAYLOAD_VOTE) {
		json_put(l->row, "ballot", json_hex(raw.data, raw.size));
		l->bytes += raw.size;
		need_account(l, signer);
		need_voting_key(l, signer, &tx.account);
		if (tx.nonce >= PENDING_NONCE_MIN)
			put_pending_act(l, signer, &tx.account);
		put_ids(l, &tx.payload.vote);
	}
	free(raw.data);
}

/* --- Delegations --- */

/* The state forgets ended delegations. The effective delegation was the newest
 * conditional one for the type, unless that had ended, or the newest full one.
 */
struct hop {
	struct lookup *lookup;
	uint32_t account;
	json_t *tx[2]; /* Owned; the conditional and the full delegation. */
	uint32_t target[2];
	uint32_t tried;
};

static bool take_delegation(void *context, struct bytes key, struct bytes raw)
{
	struct hop *h = context;
	struct lookup *l = h->lookup;
	struct tx tx;

	(void)key;
	if (decode(l, &tx, raw) && delegation_covers(&tx.payload, l->p)) {
		const struct payload_delegate *d = &tx.payload.delegate;
		const bool is_full = d->kind == DELEGATION_FULL;

		if (!h->tx[is_full] &&
		    governance_find_account(l->g, &h->target[is_full],
					    &d->target))
			h->tx[is_full] = json_hex(raw.data, raw.size);
	}
	return ++l->steps < SEARCH_STEPS;
}

static void hop_init(struct hop *h, struct lookup *l, uint32_t account)
{
	const struct admin_server *s = l->call->server;

	*h = (struct hop){.lookup = l, .account = account};
	if (!l->error && l->steps++ < SEARCH_STEPS)
		l->error = s->backend->signed_delegations(s->ctx, account,
							  l->p->snapshot_height,
							  take_delegation, h);
}

/* A path visits no account twice, and passes no voter. */
static bool may_pass(const struct lookup *l, const struct hop *path,
		     uint32_t length, uint32_t account)
{
	struct ballot_record held;
	struct admin_bytes raw;

	for (uint32_t i = 0; i < length; i++)
		if (path[i].account == account)
			return false;

	const enum err e =
		call_ballot(l->call, &held, &raw, l->p->number, account);

	free(raw.data);
	return e == ERR_NOT_FOUND;
}

static void put_path(struct lookup *l, const struct hop *path, uint32_t length)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < length; i++) {
		json_t *tx = path[i].tx[path[i].tried - 1];

		json_push(list,
			  json_pack("{sosO}", "from",
				    json_count(path[i].account), "tx", tx));
		l->bytes += json_string_length(tx) / 2;
		need_account(l, path[i].account);
	}
	json_put(l->row, "delegations", list);
}

static void put_delegations(struct lookup *l, struct proxy proxy)
{
	struct hop path[LIMIT_DELEGATION_DEPTH];
	bool is_found = false;

	hop_init(&path[0], l, proxy.principal);
	for (uint32_t length = 1; length > 0;) {
		struct hop *h = &path[length - 1];
		const uint32_t i = h->tried++;

		if (is_found || i == 2) {
			json_decref(h->tx[0]);
			json_decref(h->tx[1]);
			length--;
		} else if (h->tx[i] && h->target[i] == proxy.holder) {
			put_path(l, path, length);
			need_account(l, proxy.holder);
			is_found = true;
		} else if (h->tx[i] && length < delegation_hops_max(l->p) &&
			   may_pass(l, path, length, h->target[i])) {
			hop_init(&path[length++], l, h->target[i]);
		}
	}
}

/* --- The method --- */

static void add_voter(struct lookup *l, uint32_t voter)
{
	uint32_t holder =
		listed_holder(governance_minutes(l->g, l->p->number), voter);
	struct admin_bytes raw = {NULL, 0};
	struct ballot_record held;
	const enum err e =
		voter < governance_account_count(l->g)
			? call_ballot(l->call, &held, &raw, l->p->number, voter)
			: ERR_NOT_FOUND;

	l->steps = 0;
	l->error = e == ERR_NOT_FOUND ? ERR_OK : e;
	l->row = json_pack("{sos[]}", "voter", json_count(voter), "keys");
	json_push(json_object_get(l->call->result, "signatures"), l->row);
	if (!e) {
		holder = ballot_record_signer(&held, voter);
		put_ballot(l, holder, &held);
	}
	if (holder != NO_ACCOUNT && holder != voter)
		put_delegations(l, (struct proxy){voter, holder});
	free(raw.data);
}

enum err rpc_STATE_SIGNATURES_handler(struct rpc_call *call)
{
	struct lookup l = {.call = call, .g = call_governance(call)};
	struct voter_list voters;
	enum err e = call_proposal(call, &l.p);

	if (!e)
		e = call_voters(call, &voters);
	if (e)
		return e;
	call->result = json_pack("{s[]s[]}", "signatures", "proposal_ids");
	l.seen = json_object();
	arena_init(&l.arena, (size_t)CODEC_TX_ARENA_BYTES);
	for (size_t i = 0; !l.error && i < voters.count; i++) {
		add_voter(&l, voters.list[i]);
		if (l.bytes >= RESPONSE_BYTES || call_is_late(call))
			break;
	}
	arena_fini(&l.arena);
	json_decref(l.seen);
	return l.error;
}

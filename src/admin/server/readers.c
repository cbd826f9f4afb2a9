/* Access decisions for a private site (PUBLIC_ACCESS, SPEC http 11).
 *
 * The server remembers every key that it has granted access, and checks all of
 * them again after each change and once a second. A revocation therefore does
 * not depend on the rule that caused it. It travels on the public connection,
 * ahead of all later responses and events. */
#include "admin/server/server.h"

#include "admin/methods/gap_values.h"
#include "admin/methods/values.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/network_time.h"
#include "crypto/keyed_uthash.h"
#include "governance/members/readers.h"
#include "governance/power/power.h"
#include "governance/proposals/actions.h"
#include "ledger/ledger.h"
#include "proto/codec_tx.h"

#include <time.h>

#include <stdlib.h>
#include <string.h>

#define READERS_MAX 65536U
#define REVIEW_S    1.0
/* Reviews are 1 ms apart for this many keys, which limits their share of the
 * CPU to about 0.5%. */
#define KEYS_A_MS 32U

struct granted_key {
	struct public_key key;
	uint32_t account; /* or NO_ACCOUNT */
	UT_hash_handle hh;
};

static const struct governance *governance_of(const struct admin_server *s)
{
	return ledger_governance(s->backend->ledger(s->ctx));
}

static bool may_read(const struct admin_server *s, struct granted_key *k,
		     uint64_t now_ms)
{
	const struct governance *g = governance_of(s);

	if (k->account == NO_ACCOUNT &&
	    !governance_find_account(g, &k->account, &k->key))
		k->account = NO_ACCOUNT;
	return governance_key_may_read(g, &k->key, k->account, now_ms) ||
	       (s->backend->admits && s->backend->admits(s->ctx, &k->key));
}

/* --- Revocation --- */

/* Steals `keys`. */
static void send_revocation(const struct admin_server *s, json_t *keys)
{
	json_t *notice = json_pack("{s:o}", PUBLIC_REVOKED, keys);

	if (s->public_conn)
		rpc_notify(s->public_conn, PUBLIC_NOTICE, notice);
	else
		json_decref(notice);
}

static void review(struct admin_server *s)
{
	const uint64_t now_ms = network_time_ms();
	struct granted_key *k, *next;
	json_t *revoked = json_array();

	HASH_ITER (hh, s->granted.keys, k, next) {
		if (may_read(s, k, now_ms))
			continue;
		json_push(revoked, json_key(&k->key));
		HASH_DEL(s->granted.keys, k);
		free(k);
	}
	if (json_array_size(revoked) > 0)
		send_revocation(s, revoked);
	else
		json_decref(revoked);
	s->granted.next_ms =
		clock_mono_ms() + HASH_COUNT(s->granted.keys) / KEYS_A_MS;
	s->granted.timer.repeat = s->granted.keys ? REVIEW_S : 0.;
	ev_timer_again(s->loop, &s->granted.timer);
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	review(w->data);
}

void readers_review(struct admin_server *s)
{
	uint64_t now_ms;

	if (!s->granted.keys)
		return;
	now_ms = clock_mono_ms();
	if (now_ms >= s->granted.next_ms) {
		review(s);
		return;
	}
	s->granted.timer.repeat = (double)(s->granted.next_ms - now_ms) / 1000.;
	ev_timer_again(s->loop, &s->granted.timer);
}

void readers_fini(struct admin_server *s)
{
	TABLE_FREE(s->granted.keys, free);
	ev_timer_stop(s->loop, &s->granted.timer);
}

static void remember(struct admin_server *s, const struct granted_key *asked)
{
	struct granted_key *k;

	HASH_FIND(hh, s->granted.keys, &asked->key, sizeof(asked->key), k);
	if (k)
		return;
	if (HASH_COUNT(s->granted.keys) >= READERS_MAX) {
		readers_fini(s);
		send_revocation(s, json_true());
	}
	k = mem_alloc(sizeof(*k));
	*k = *asked;
	HASH_ADD(hh, s->granted.keys, key, sizeof(k->key), k);
	if (ev_is_active(&s->granted.timer))
		return;
	ev_timer_init(&s->granted.timer, on_timer, REVIEW_S, REVIEW_S);
	s->granted.timer.data = s;
	ev_timer_start(s->loop, &s->granted.timer);
}

/* --- Keys without access --- */

/* The rights that the ledger gives to a former member or a replaced key. The
 * outcome of other kinds could disclose data, for example that a name is in
 * use. */
static bool is_remaining_right(const struct payload *p)
{
	if (p->kind == PAYLOAD_SUBMIT)
		return p->submit.actions.count == 1 &&
		       action_is_appeal(p->submit.actions.list);
	if (p->kind == PAYLOAD_SET_NAME)
		return p->set_name.name.size == 0 && !p->set_name.has_member;
	return p->kind == PAYLOAD_VOTE;
}

/* Returns the grant for submitting this transaction, or NULL. */
static const char *grant_submission(const struct granted_key *k,
				    const char *hex)
{
	static const struct hash ANY_NETWORK;
	const size_t size = strlen(hex) / 2;
	const char *grant = NULL;
	struct arena arena;
	struct tx tx;
	uint8_t *raw;

	if (size == 0 || size > LIMIT_TX_BYTES)
		return NULL;
	raw = mem_alloc(size);
	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	if (hex_decode(raw, size, hex, strlen(hex)) &&
	    !codec_tx_decode(&tx, &arena, &ANY_NETWORK,
			     (struct bytes){raw, size}, NULL) &&
	    public_key_equal(&tx.account, &k->key)) {
		if (tx.payload.kind == PAYLOAD_RECOVER)
			grant = PUBLIC_GRANT_RECOVERY;
		else if (k->account != NO_ACCOUNT &&
			 is_remaining_right(&tx.payload))
			grant = PUBLIC_GRANT_ONCE;
	}
	arena_fini(&arena);
	free(raw);
	return grant;
}

/* A resignation or a key change ends the key's access before its client has
 * verified the receipt. */
static bool has_signed(const struct rpc_call *call, const struct granted_key *k)
{
	const struct admin_server *s = call->server;
	struct admin_bytes raw = {NULL, 0};
	struct signature signature;
	struct public_key signer;
	struct bytes body;
	struct hash id;
	bool is_own;

	if (k->account == NO_ACCOUNT ||
	    !json_get_hash(json_object_get(call->params, "receipt"), &id) ||
	    s->backend->tx_raw(s->ctx, &id, &raw))
		return false;
	is_own = !tx_split(&body, &signature,
			   (struct bytes){raw.data, raw.size}, NULL) &&
		 tx_body_account(&signer, body) &&
		 public_key_equal(&signer, &k->key);
	free(raw.data);
	return is_own;
}

/* The act against which the key can still appeal, or NULL. */
static const struct register_act *appealable_act(const struct admin_server *s,
						 const struct granted_key *k)
{
	const struct governance *g = governance_of(s);
	const struct register_act *a =
		governance_act_against_key(g, &k->key, k->account);

	return a && governance_may_appeal(g, a, true) &&
			       network_time_ms() <
				       governance_appeal_end_ms(g, a)
		       ? a
		       : NULL;
}

static json_t *appeal_value(const struct admin_server *s,
			    const struct register_act *a)
{
	const struct ledger *ledger = s->backend->ledger(s->ctx);

	return json_pack(
		"{s:o, s:o, s:o, s:o}", "act", json_count(a->number), "kind",
		json_word(register_kind_name(a->kind)), "nonce",
		json_u64(ledger_nonces(ledger, a->member).base), "until_ms",
		json_u64(governance_appeal_end_ms(governance_of(s), a)));
}

/* A restore may have lost the key's admission. Every key gets the same text, so
 * that it discloses no membership. */
static enum err refuse_unknown(struct rpc_call *call)
{
	const time_t seconds = (time_t)(recent_loss_ms(call) / 1000);
	struct tm parts;
	char from[32];

	if (seconds == 0 || !gmtime_r(&seconds, &parts))
		return ERR_NO_ACCESS;
	strftime(from, sizeof(from), "%FT%TZ", &parts);
	return err_set(&call->text, ERR_NO_ACCESS,
		       "the server was restored to %s; if you joined or "
		       "replaced your key after that, do so again",
		       from);
}

/* Respond to a key without a grant. */
static enum err refuse(struct rpc_call *call, const struct granted_key *k)
{
	struct admin_server *s = call->server;
	const struct register_act *a = appealable_act(s, k);
	struct err_text unused;

	if (a && json_get_flag(call->params, "appeal")) {
		call->result = appeal_value(s, a);
		return ERR_OK;
	}
	/* A node that is catching up may not know a new member yet. */
	if (server_judge_unknown(s, ERR_UNKNOWN_ACCOUNT, &unused) ==
	    ERR_NOT_READY)
		return ERR_NOT_READY;
	if (!a)
		return refuse_unknown(call);
	return err_set(&call->text, ERR_NO_ACCESS,
		       "act %u of the register ended its access; to dispute "
		       "that, run `bcai-gov members appeal %u`",
		       a->number, a->number);
}

enum err access_handler(struct rpc_call *call)
{
	struct admin_server *s = call->server;
	struct granted_key k = {.account = NO_ACCOUNT};
	const char *grant = PUBLIC_GRANT_READ;

	call_key(call, "key", &k.key);
	if (may_read(s, &k, network_time_ms()))
		remember(s, &k);
	else if (has_signed(call, &k) ||
		 (json_get_flag(call->params, "power") &&
		  governance_token(governance_of(s))))
		grant = PUBLIC_GRANT_ONCE;
	else
		grant = grant_submission(&k,
					 json_get_text(call->params, "submit"));
	if (!grant)
		return refuse(call, &k);
	call->result = json_pack("{s:s}", "grant", grant);
	return ERR_OK;
}

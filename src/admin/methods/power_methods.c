/* Handlers for voting power from a token: power.get, power.holder and
 * power.request. */
#include "admin/methods/power_methods.h"

#include "admin/methods/values.h"
#include "admin/power_request.h"
#include "base/hex.h"
#include "base/network_time.h"
#include "ledger/ledger.h"

#include <inttypes.h>
#include <string.h>

#define PENDING_RETRY_MS     250U
#define UNAVAILABLE_RETRY_MS 1000U

json_t *voting_token_value(const struct power_token *token)
{
	json_t *o = json_object();

	json_put(o, "source", json_word(token_source_name(token->source)));
	json_put(o, "clock", json_word(token_clock_name(token->clock)));
	json_put(o, "chain", json_u64(token->chain));
	json_put(o, "address", json_address(&token->address));
	json_put(o, "decimals", json_count(token->decimals));
	json_put(o, "unit_exponent", json_count(token->unit_exponent));
	json_put(o, "symbol", json_cstring(token->symbol));
	return o;
}

void json_put_scale(json_t *o, uint8_t scale)
{
	if (scale > 0)
		json_put(o, "scale", json_count(scale));
}

json_t *reading_value(const struct reading *reading)
{
	const struct reading_point *point = &reading->point;
	json_t *o = json_object();

	json_put(o, "number", json_count(reading->epoch));
	json_put(o, "block", json_u64(point->block));
	json_put(o, "block_hash", data_value(point->block_hash.b, HASH_BYTES));
	json_put(o, "time_ms", json_u64(point->block_time_s * MS_SECOND));
	json_put(o, "timepoint", json_u64(point->timepoint));
	json_put(o, "base", json_u64(point->base));
	json_put(o, "attested", json_u64(reading->attested));
	json_put(o, "holders", json_count(reading->holders));
	json_put_scale(o, point->scale);
	json_put_flag(o, "lost", reading->is_lost);
	return o;
}

json_t *token_holder_value(const struct evm_address *address,
			   const struct holder *holder,
			   const struct reading *reading)
{
	json_t *o = json_object();
	struct public_key account;
	uint64_t power = 0;

	holder_account_key(&account, address);
	json_put(o, "address", json_address(address));
	json_put(o, "account", holder ? json_key(&account) : json_null());
	json_put(o, "key", holder ? json_key(&holder->key) : json_null());
	json_put(o, "issued_s",
		 holder ? json_u64(holder->issued_s) : json_null());
	json_put(o, "expires_ms",
		 json_time(holder ? holder_expires_ms(holder) : 0));
	json_put(o, "reading",
		 reading ? json_count(reading->epoch) : json_null());
	json_put(o, "power",
		 holder && reading &&
				 holder_power_in(holder, reading->epoch, &power)
			 ? json_u64(power)
			 : json_null());
	json_put_scale(o, reading ? reading->point.scale : 0);
	json_put_flag(o, "revoked", holder && holder_is_revoked(holder));
	return o;
}

/* --- Parameters --- */

static bool is_given(const struct rpc_call *call, const char *name)
{
	return json_object_get(call->params, name) != NULL;
}

static uint64_t now_ms(const struct rpc_call *call)
{
	const uint64_t block_ms = ledger_last_block(call_ledger(call))->time_ms;
	const uint64_t wall_ms = network_time_ms();

	return wall_ms > block_ms ? wall_ms : block_ms;
}

static enum err require_token(struct rpc_call *call)
{
	if (governance_token(call_governance(call)))
		return ERR_OK;
	return err_set(&call->text, ERR_TOKEN_POWER,
		       "voting power does not come from a token");
}

/* Sets *out to NULL before the first reading. */
static enum err take_reading(struct rpc_call *call, const struct reading **out)
{
	const struct governance *g = call_governance(call);
	const uint64_t number = call_number(call, "reading", 0);
	const struct proposal *p = NULL;
	enum err e = require_token(call);

	*out = governance_newest_reading(g);
	if (!e && is_given(call, "proposal") && is_given(call, "reading"))
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "give either \"proposal\" or \"reading\"");
	if (!e && is_given(call, "proposal"))
		e = call_proposal(call, &p);
	if (!e && p && proposal_has_reading(p))
		*out = governance_reading(g, p->snapshot_epoch);
	if (e || !is_given(call, "reading"))
		return e;
	*out = number <= UINT32_MAX ? governance_reading(g, (uint32_t)number)
				    : NULL;
	return *out ? ERR_OK
		    : err_set(&call->text, ERR_NO_READING,
			      "there is no reading %" PRIu64, number);
}

static enum err take_address(struct rpc_call *call, struct evm_address *out)
{
	if (evm_address_parse(out, call_text(call, "address")) &&
	    !evm_address_is_zero(out))
		return ERR_OK;
	return err_set(&call->text, ERR_RPC_PARAMS,
		       "\"address\" must be 0x and 40 hex digits, not all "
		       "zero, either with a valid checksum or all in one case");
}

static enum err take_holder(struct rpc_call *call, struct evm_address *out)
{
	const struct governance *g = call_governance(call);
	struct public_key key;
	uint32_t account = 0;

	if (is_given(call, "address") == is_given(call, "key"))
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "give either \"address\" or \"key\"");
	if (is_given(call, "address"))
		return take_address(call, out);
	call_key(call, "key", &key);
	if (!governance_find_account(g, &account, &key) ||
	    !holder_account_address(out, &governance_account(g, account)->key))
		return call_unknown_account(call, &key);
	return ERR_OK;
}

static enum err take_signature(struct rpc_call *call, struct signature *out,
			       const char *name)
{
	const char *hex = call_text(call, name);

	if (hex_decode(out->b, SIGNATURE_BYTES, hex, strlen(hex)))
		return ERR_OK;
	return err_set(&call->text, ERR_RPC_PARAMS,
		       "\"%s\" must be 128 hex digits", name);
}

static enum err take_site(struct rpc_call *call, struct power_grant *out)
{
	const char *site = call_text(call, "site");

	if (json_get_flag(call->params, "revoke"))
		out->kind = is_given(call, "grant") ? GRANT_REVOCATION
						    : GRANT_SURRENDER;
	if (!site && out->kind == GRANT_LINK)
		return ERR_OK;
	if (!site || grant_site_host(site).size == 0)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"site\" must be an origin in lower case, such "
			       "as https://vote.example.org");
	memcpy(out->site, site, strlen(site) + 1);
	return ERR_OK;
}

static enum err take_grant(struct rpc_call *call, struct power_grant *out,
			   uint8_t signature[GRANT_SIGNATURE_BYTES])
{
	const char *hex =
		out->kind == GRANT_SURRENDER ? "" : call_text(call, "grant");

	if (!hex || !is_given(call, "issued_s") || !is_given(call, "proof"))
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "a grant needs \"issued_s\", \"proof\" and "
			       "\"grant\"");
	if (strncmp(hex, "0x", 2) == 0)
		hex += 2;
	out->signature = (struct bytes){signature, strlen(hex) / 2};
	if (out->signature.size > GRANT_SIGNATURE_BYTES ||
	    !hex_decode(signature, out->signature.size, hex, strlen(hex)))
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"grant\" must be at most %u bytes in hex",
			       GRANT_SIGNATURE_BYTES);
	out->issued_s = call_number(call, "issued_s", 0);
	if (out->issued_s > GRANT_ISSUED_MAX_S)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"issued_s\" must be a time in seconds");
	return take_signature(call, &out->proof, "proof");
}

static enum err take_request(struct rpc_call *call, struct power_request *out,
			     uint8_t signature[GRANT_SIGNATURE_BYTES])
{
	const uint64_t reading = call_number(call, "reading", 0);
	enum err e = take_address(call, &out->entry.address);

	out->reading = (uint32_t)reading;
	if (!e && reading > UINT32_MAX)
		e = err_set(&call->text, ERR_RPC_PARAMS,
			    "\"reading\" is too large");
	if (!e)
		e = take_signature(call, &out->signature, "signature");
	call_key(call, "key", &out->key);
	out->entry.grant.key = out->key;
	if (!e)
		e = take_site(call, &out->entry.grant);
	out->entry.has_grant =
		is_given(call, "site") || is_given(call, "grant") ||
		is_given(call, "proof") || is_given(call, "issued_s");
	if (!e && out->entry.has_grant)
		e = take_grant(call, &out->entry.grant, signature);
	return e;
}

/* --- Handlers --- */

static void put_fallback(json_t *o, const struct governance *g)
{
	const struct reading *r = governance_live_reading(g, 0);

	for (uint32_t i = 1; r && r->is_lost; i++)
		r = governance_live_reading(g, i);
	if (r)
		json_put(o, "fallback", json_count(r->epoch));
}

enum err rpc_POWER_GET_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct reading *reading = NULL;
	const enum err e = take_reading(call, &reading);

	if (e)
		return e;

	json_t *o = json_object();
	json_t *part = reading ? reading_value(reading) : json_null();

	if (reading)
		json_put(part, "live",
			 json_boolean(!reading->is_lost &&
				      governance_reading_is_live(
					      g, reading->epoch)));
	json_put(o, "token", voting_token_value(governance_token(g)));
	json_put(o, "holders", json_count(governance_power_status(g)->holders));
	json_put(o, "minimum",
		 json_u64(governance_holder_minimum(g, now_ms(call))));
	json_put(o, "outage",
		 json_boolean(governance_power_is_out(g, now_ms(call))));
	json_put(o, "reading", part);
	json_put(o, "site_grants",
		 json_boolean(
			 governance_protocol(
				 g,
				 ledger_last_block(call_ledger(call))->height +
					 1) >= PROTOCOL_SITE_GRANTS));
	if (reading && reading->is_lost)
		put_fallback(o, g);
	call->result = o;
	return ERR_OK;
}

enum err rpc_POWER_HOLDER_handler(struct rpc_call *call)
{
	const struct reading *reading = NULL;
	struct evm_address address;
	enum err e = take_reading(call, &reading);

	if (!e)
		e = take_holder(call, &address);
	if (!e)
		call->result = token_holder_value(
			&address,
			governance_find_holder(call_governance(call), NULL,
					       &address),
			reading);
	return e;
}

static json_t *retry_value(enum power_state state)
{
	if (state == POWER_PENDING)
		return json_count(PENDING_RETRY_MS);
	return state == POWER_UNAVAILABLE ? json_count(UNAVAILABLE_RETRY_MS)
					  : json_null();
}

/* A revocation, and a grant in a lost reading, settle without power. */
static bool has_power(const struct governance *g,
		      const struct power_request *request)
{
	const struct holder *holder =
		governance_find_holder(g, NULL, &request->entry.address);
	uint64_t unused = 0;

	return request->entry.grant.kind == GRANT_LINK && holder &&
	       holder_power_in(holder, request->reading, &unused);
}

static json_t *progress_value(const struct rpc_call *call,
			      const struct power_request *request,
			      const struct power_progress *p)
{
	static const char *const STATES[] = {
		[POWER_PENDING] = "pending",
		[POWER_ATTESTED] = "attested",
		[POWER_TOO_LITTLE] = "no_power",
		[POWER_UNAVAILABLE] = "unavailable",
		[POWER_REFUSED] = "refused",
	};
	const struct reading *reading =
		governance_reading(call_governance(call), request->reading);
	const bool is_low = p->state == POWER_TOO_LITTLE;
	json_t *o = json_object();

	json_put(o, "state", json_string(STATES[p->state]));
	json_put(o, "address", json_address(&request->entry.address));
	json_put(o, "reading", json_count(request->reading));
	json_put(o, "power",
		 is_low || (p->state == POWER_ATTESTED &&
			    has_power(call_governance(call), request))
			 ? json_u64(p->power)
			 : json_null());
	json_put(o, "minimum",
		 is_low ? json_u64(governance_holder_minimum(
				  call_governance(call), now_ms(call)))
			: json_null());
	json_put(o, "reason",
		 p->reason && !is_low ? json_string(error_name(p->reason))
				      : json_null());
	json_put(o, "text",
		 json_cstring(p->reason && !p->text.text[0]
				      ? error_info(p->reason)->sentence
				      : p->text.text));
	json_put(o, "retry_after_ms", retry_value(p->state));
	json_put_scale(o, reading ? reading->point.scale : 0);
	return o;
}

enum err rpc_POWER_REQUEST_handler(struct rpc_call *call)
{
	const struct admin_server *s = call->server;
	uint8_t signature[GRANT_SIGNATURE_BYTES];
	struct power_request request = {0};
	struct power_progress progress;
	enum err e = require_token(call);

	if (!e)
		e = take_request(call, &request, signature);
	if (e)
		return e;
	s->backend->request_power(s->ctx, &progress, &request);
	call->result = progress_value(call, &request, &progress);
	return ERR_OK;
}

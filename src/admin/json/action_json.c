#include "admin/json/action_json.h"

#include "admin/json/abi_text.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "governance/bridge/chain_names.h"
#include "governance/network_params.h"
#include "governance/prose.h"
#include "admin/json/definition_json.h"
#include "base/decimal.h"
#include "admin/json/office_json.h"
#include "governance/members/general_appeal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static json_t *amount_value(const struct u256 *v)
{
	char digits[U256_TEXT_BYTES];

	u256_format(digits, v);
	return json_string(digits);
}

/* ---- Words ---- */

static const char *plural(const char *amount)
{
	return strcmp(amount, "1") == 0 ? "" : "s";
}

static void parameter_words(char *out, const struct action_parameter *p,
			    struct token_unit token)
{
	struct governance_param_info info;

	governance_param_lookup(&info, p->key, PROTOCOL_VERSION);
	snprintf(out, ACTION_WORDS_BYTES, "set %.*s to %s", (int)p->key.size,
		 (const char *)p->key.data,
		 param_format(info.unit, p->value, token).text);
}

static void reputation_words(char *out, const struct action_reputation *r)
{
	char key[2 * PUBLIC_KEY_BYTES + 1], points[32];
	const char *kind = contribution_name(r->kind);

	hex_encode(key, r->account.b, PUBLIC_KEY_BYTES);
	decimal_format_u128(points, sizeof(points), r->points, 3,
			    DECIMAL_PLAIN);
	snprintf(out, ACTION_WORDS_BYTES, "award %s point%s for %s to %s",
		 points, plural(points), kind ? kind : "?", key);
}

static void dismiss_words(char *out, const struct action_dismiss *a)
{
	char key[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(key, a->account.b, PUBLIC_KEY_BYTES);
	snprintf(out, ACTION_WORDS_BYTES, "dismiss %s from the office %s", key,
		 a->name);
}

static void validators_words(char *out, const struct action_validators *v)
{
	char key[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(key, v->key.b, PUBLIC_KEY_BYTES);
	if (v->weight == 0)
		snprintf(out, ACTION_WORDS_BYTES, "remove validator %s", key);
	else
		snprintf(out, ACTION_WORDS_BYTES,
			 "set the weight of validator %s to %" PRIu64, key,
			 v->weight);
}

static void council_words(char *out, const struct action_council *c)
{
	if (c->count == 0)
		snprintf(out, ACTION_WORDS_BYTES, "dissolve the council");
	else
		snprintf(out, ACTION_WORDS_BYTES,
			 "appoint a council of %u: %u must approve to act "
			 "immediately, %u to act after a delay",
			 c->count, c->threshold, c->threshold_delayed);
}

static void registrars_words(char *out, const struct action_registrars *r)
{
	if (r->members.count == 0)
		snprintf(out, ACTION_WORDS_BYTES, "remove all registrars");
	else
		snprintf(out, ACTION_WORDS_BYTES,
			 "appoint the registrars: %u of %u must approve an act",
			 r->threshold, r->members.count);
}

static void trustees_words(char *out, uint32_t count)
{
	if (count == 0)
		snprintf(out, ACTION_WORDS_BYTES,
			 "make the validators the trustees of hidden votes");
	else
		snprintf(out, ACTION_WORDS_BYTES,
			 "name the trustees of hidden votes: %u of %u can "
			 "decrypt ballots",
			 count / 2 + 1, count);
}

static void upgrade_words(char *out, const struct action_upgrade *u)
{
	char build[2 * HASH_BYTES + 1];

	if (u->height == UPGRADE_CANCEL_HEIGHT &&
	    hash_equal(&u->build, &(struct hash){{0}})) {
		snprintf(out, ACTION_WORDS_BYTES,
			 "cancel the scheduled upgrade, and stay on protocol "
			 "version %u",
			 u->version);
		return;
	}
	hex_encode(build, u->build.b, HASH_BYTES);
	snprintf(out, ACTION_WORDS_BYTES,
		 "upgrade to protocol version %u from height %" PRIu64
		 ", build %s",
		 u->version, u->height, build);
}

static void transfer_words(char *out, const struct action_transfer *t)
{
	char to[EVM_ADDRESS_TEXT_BYTES], token[EVM_ADDRESS_TEXT_BYTES];
	char amount[U256_TEXT_BYTES];

	evm_address_format(to, &t->to);
	evm_address_format(token, &t->token);
	u256_format(amount, &t->amount);
	if (t->has_token)
		snprintf(out, ACTION_WORDS_BYTES,
			 "transfer %s base units of %s on %s to %s", amount,
			 token, chain_label(t->chain).text, to);
	else
		snprintf(out, ACTION_WORDS_BYTES, "transfer %s on %s to %s",
			 coin_amount(t->chain, &t->amount).text,
			 chain_label(t->chain).text, to);
}

/* Returns false if the text does not fit. */
static bool call_sentence(char *out, const struct action *a, const char *data)
{
	const struct action_call *c = &a->call;
	const bool by_gateway = a->kind == ACTION_CALL;
	char target[EVM_ADDRESS_TEXT_BYTES];
	char implementation[EVM_ADDRESS_TEXT_BYTES] = "";

	evm_address_format(target, &c->target);
	if (!evm_address_is_zero(&c->implementation))
		evm_address_format(implementation, &c->implementation);
	return snprintf(out, ACTION_WORDS_BYTES,
			"call %s on %s as the %s: %s, %s, gas %" PRIu64
			"%s%s%s%s",
			target, chain_label(c->chain).text,
			by_gateway ? "gateway" : "treasury", data,
			coin_amount(c->chain, &c->value).text, c->gas,
			implementation[0] ? ", only if its implementation is "
					  : "",
			implementation,
			c->require_true ? "; it must return true" : "",
			by_gateway && !u256_is_zero(&c->value)
				? "; the treasury pays, but the gateway "
				  "receives the result"
				: "") < ACTION_WORDS_BYTES;
}

/* Clients decode longer calls themselves, which keeps responses cheap. */
#define SHORT_CALL_BYTES (4u + 6u * 32u)

static void call_words(char *out, const struct action *a)
{
	const struct action_call *c = &a->call;
	char *text = c->data.size <= SHORT_CALL_BYTES
			     ? abi_call_text(c->signature, c->data)
			     : NULL;
	char selector[9] = "none", summary[64];

	if (c->data.size >= 4)
		hex_encode(selector, c->data.data, 4);
	snprintf(summary, sizeof(summary), "selector %s, %zu bytes", selector,
		 c->data.size);
	if (!text || !call_sentence(out, a, text))
		call_sentence(out, a, summary);
	free(text);
}

static void reconcile_words(char *out, const struct action_reconcile *r)
{
	const uint64_t bits = (uint64_t)r->correction;
	char tokens[32];

	decimal_format_u128(tokens, sizeof(tokens),
			    r->correction < 0 ? -bits : bits, 6, DECIMAL_PLAIN);
	snprintf(
		out, ACTION_WORDS_BYTES,
		"set the correction of the vault balance on %s to %s%s token%s",
		chain_label(r->chain).text, r->correction < 0 ? "-" : "",
		tokens, plural(tokens));
}

static void close_chain_words(char *out, const struct action_close_chain *c)
{
	char to[EVM_ADDRESS_TEXT_BYTES] = "";

	if (!evm_address_is_zero(&c->stake_to))
		evm_address_format(to, &c->stake_to);
	snprintf(out, ACTION_WORDS_BYTES,
		 "close %s and give up its contracts, %s%s%s",
		 chain_label(c->chain).text,
		 to[0] ? "after paying all tokens in the vault to "
		       : "with all funds that they still contain",
		 to, to[0] ? "; funds in the treasury are lost" : "");
}

void action_words(char out[ACTION_WORDS_BYTES], const struct action *a,
		  struct token_unit token)
{
	switch (a->kind) {
	case ACTION_TEXT:
		snprintf(out, ACTION_WORDS_BYTES, "resolve: %.*s",
			 (int)a->text.text.size,
			 (const char *)a->text.text.data);
		prose_fold(out);
		return;
	case ACTION_PARAMETER:
		parameter_words(out, &a->parameter, token);
		return;
	case ACTION_REPUTATION:
		reputation_words(out, &a->reputation);
		return;
	case ACTION_VALIDATORS:
		validators_words(out, &a->validators);
		return;
	case ACTION_COUNCIL:
		council_words(out, &a->council);
		return;
	case ACTION_REGISTRARS:
		registrars_words(out, &a->registrars);
		return;
	case ACTION_TRUSTEES:
		trustees_words(out, a->trustees.count);
		return;
	case ACTION_ELECTION:
		definition_words(out, &a->election);
		return;
	case ACTION_OFFICE:
		office_rules_words(out, &a->office);
		return;
	case ACTION_DISMISS:
		dismiss_words(out, &a->dismiss);
		return;
	case ACTION_APPEAL_RESULT:
		snprintf(out, ACTION_WORDS_BYTES,
			 "cancel the result of proposal #%u",
			 a->appeal_result.proposal);
		return;
	case ACTION_APPEAL:
		if (a->appeal.act == APPEAL_GENERAL)
			snprintf(out, ACTION_WORDS_BYTES,
				 "overturn all appealable acts of the "
				 "registrars, and exclude the members on "
				 "probation");
		else
			snprintf(out, ACTION_WORDS_BYTES,
				 "overturn register act #%u", a->appeal.act);
		return;
	case ACTION_UPGRADE:
		upgrade_words(out, &a->upgrade);
		return;
	case ACTION_TRANSFER:
		transfer_words(out, &a->transfer);
		return;
	case ACTION_CALL:
	case ACTION_TREASURY_CALL:
		call_words(out, a);
		return;
	case ACTION_RECONCILE:
		reconcile_words(out, &a->reconcile);
		return;
	case ACTION_CLOSE_CHAIN:
		close_chain_words(out, &a->close_chain);
		return;
	case ACTION_OVERRIDE:
		snprintf(out, ACTION_WORDS_BYTES,
			 "override the veto of proposal #%u",
			 a->override.proposal);
		return;
	}
	out[0] = '\0';
}

/* ---- JSON ---- */

json_t *keys_value(struct key_list keys)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < keys.count; i++)
		json_push(list, json_key(&keys.list[i]));
	return list;
}

static void put_reputation(json_t *o, const struct action_reputation *r)
{
	const char *kind = contribution_name(r->kind);

	json_put(o, "account", json_key(&r->account));
	json_put(o, "contribution",
		 kind ? json_string(kind) : json_count(r->kind));
	json_put(o, "points", json_u64(r->points));
}

static void put_council(json_t *o, const struct action_council *c)
{
	json_put(o, "members",
		 keys_value((struct key_list){c->members, c->count}));
	json_put(o, "threshold", json_count(c->threshold));
	json_put(o, "threshold_delayed", json_count(c->threshold_delayed));
}

static void put_transfer(json_t *o, const struct action_transfer *t)
{
	json_put(o, "chain", json_u64(t->chain));
	json_put(o, "token",
		 t->has_token ? json_address(&t->token) : json_null());
	json_put(o, "to", json_address(&t->to));
	json_put(o, "amount", amount_value(&t->amount));
}

static void put_call(json_t *o, const struct action_call *c)
{
	json_put(o, "chain", json_u64(c->chain));
	json_put(o, "target", json_address(&c->target));
	json_put(o, "value", amount_value(&c->value));
	json_put(o, "data", json_hex(c->data.data, c->data.size));
	json_put(o, "gas", json_u64(c->gas));
	json_put(o, "code_hash", json_hash(&c->code_hash));
	if (!evm_address_is_zero(&c->implementation))
		json_put(o, "implementation", json_address(&c->implementation));
	if (c->require_true)
		json_put(o, "require_true", json_true());
	if (c->signature.size > 0)
		json_put(o, "signature",
			 json_text(c->signature.data, c->signature.size));
}

static void put_reconcile(json_t *o, const struct action_reconcile *r)
{
	char digits[24];

	snprintf(digits, sizeof(digits), "%" PRId64, r->correction);
	json_put(o, "chain", json_u64(r->chain));
	json_put(o, "correction", json_string(digits));
}

static void put_close_chain(json_t *o, const struct action_close_chain *c)
{
	json_put(o, "chain", json_u64(c->chain));
	if (!evm_address_is_zero(&c->stake_to))
		json_put(o, "stake_to", json_address(&c->stake_to));
}

static void put_action(json_t *o, const struct action *a,
		       struct token_unit token)
{
	switch (a->kind) {
	case ACTION_TEXT:
		json_put(o, "text",
			 json_text(a->text.text.data, a->text.text.size));
		break;
	case ACTION_PARAMETER:
		json_put(o, "key",
			 json_text(a->parameter.key.data,
				   a->parameter.key.size));
		json_put(o, "value", json_u64(a->parameter.value));
		break;
	case ACTION_REPUTATION:
		put_reputation(o, &a->reputation);
		break;
	case ACTION_VALIDATORS:
		json_put(o, "node_id", json_key(&a->validators.key));
		json_put(o, "weight", json_u64(a->validators.weight));
		break;
	case ACTION_COUNCIL:
		put_council(o, &a->council);
		break;
	case ACTION_REGISTRARS:
		json_put(o, "members", keys_value(a->registrars.members));
		json_put(o, "threshold", json_count(a->registrars.threshold));
		break;
	case ACTION_TRUSTEES:
		json_put(o, "members", keys_value(a->trustees));
		break;
	case ACTION_ELECTION:
		definition_put(o, &a->election, token);
		break;
	case ACTION_OFFICE:
		office_rules_put(o, &a->office);
		break;
	case ACTION_DISMISS:
		json_put(o, "office", json_cstring(a->dismiss.name));
		json_put(o, "account", json_key(&a->dismiss.account));
		break;
	case ACTION_APPEAL_RESULT:
		json_put(o, "proposal", json_count(a->appeal_result.proposal));
		break;
	case ACTION_APPEAL:
		json_put(o, "act", json_count(a->appeal.act));
		break;
	case ACTION_UPGRADE:
		json_put(o, "version", json_count(a->upgrade.version));
		json_put(o, "build", json_hash(&a->upgrade.build));
		json_put(o, "height", json_u64(a->upgrade.height));
		break;
	case ACTION_TRANSFER:
		put_transfer(o, &a->transfer);
		break;
	case ACTION_CALL:
	case ACTION_TREASURY_CALL:
		put_call(o, &a->call);
		break;
	case ACTION_RECONCILE:
		put_reconcile(o, &a->reconcile);
		break;
	case ACTION_CLOSE_CHAIN:
		put_close_chain(o, &a->close_chain);
		break;
	case ACTION_OVERRIDE:
		json_put(o, "proposal", json_count(a->override.proposal));
		break;
	}
}

json_t *action_value(const struct action *a, struct token_unit token)
{
	const char *kind = action_kind_name(a->kind);
	json_t *o = json_object();
	char words[ACTION_WORDS_BYTES];

	json_put(o, "kind", kind ? json_string(kind) : json_count(a->kind));
	put_action(o, a, token);
	action_words(words, a, token);
	json_put(o, "words", json_text(words, strlen(words)));
	return o;
}

json_t *actions_value(const struct action_list *actions,
		      struct token_unit token)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < actions->count; i++)
		json_push(list, action_value(&actions->list[i], token));
	return list;
}

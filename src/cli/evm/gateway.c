#include "cli/evm/gateway.h"

#include "base/assert.h"
#include "chain/values.h"
#include "cli/core/render.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/terms_spec.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/sign.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define CALLS_BYTES  (256u << 10)
#define SEND_WAIT_MS 300000u
/* An action runs weeks after its gas was fixed, when storage may cost several
 * times as much (EIP-8037). Unused gas is free, but all actions of a proposal
 * share a limit, so the margin is bounded. */
#define GAS_FACTOR     6u
#define GAS_MARGIN_MAX UINT64_C(5000000)

/* ---- Opening ---- */

static enum err open_named(struct gateway *g, const char *address,
			   uint64_t chain)
{
	const char *url = cli_option(g->cli, "endpoint");
	struct chain_contracts *c = &g->contracts;
	enum err e;

	if (!url || !address_spec_parse(&c->gateway, address))
		return err_set(&g->text, ERR_USAGE,
			       "--gateway requires a valid EVM address and "
			       "--endpoint");
	e = chain_client_open(&g->client, url, chain, &g->text);
	if (!e)
		e = chain_client_take_options(g->client, g->cli, &g->text);
	if (!e)
		e = gateway_read_contracts(c, g->client, &g->text);
	if (e == ERR_CHAIN_CONTRACTS)
		cli_note(g->cli,
			 "check --gateway and --endpoint; \"chain policy\" on "
			 "a node shows the gateway's address");
	return e;
}

static enum err open_known(struct gateway *g, const json_t *chains, uint64_t id)
{
	const json_t *chain = id ? NULL : chain_client_main(chains), *row;
	size_t i;

	json_array_foreach (chains, i, row)
		if (json_get_number(row, "chain") == id)
			chain = row;
	if (!json_get_contracts(json_object_get(chain, "contracts"),
				&g->contracts))
		return err_set(
			&g->text, ERR_NO_MAIN_CHAIN,
			"\"chain status\" lists the chains of this network");
	g->epoch = json_get_number(chain, "epoch");
	g->known = json_deep_copy(chain);
	return chain_client_open_known(&g->client, g->cli, chain, &g->text);
}

static int open_gateway(struct gateway *g)
{
	const char *address = cli_takes(g->cli, "gateway")
				      ? cli_option(g->cli, "gateway")
				      : NULL;
	json_t *chains = NULL;
	uint64_t chain = cli_value(g->cli, "chain", 0);
	enum err e = ERR_OK;
	int failed = address ? CLI_EXIT_OK
			     : cli_call(g->cli, "chain.status", NULL, &chains);

	if (failed && cli_takes(g->cli, "gateway"))
		cli_note(g->cli, "to use the gateway without a node, give "
				 "--gateway and --endpoint");
	if (failed)
		return failed;
	if (!e)
		e = address ? open_named(g, address, chain)
			    : open_known(g, chains, chain);
	json_decref(chains);
	if (!e)
		e = gateway_state_read(&g->state, g->client,
				       &g->contracts.gateway, &g->text);
	return e ? cli_fail_code(g->cli, e, g->text.text) : CLI_EXIT_OK;
}

static int open_key(struct gateway *g, const char *option)
{
	const char *name = cli_option(g->cli, option);
	int failed;

	if (!name) {
		err_set(&g->text, ERR_USAGE, "--%s KEY is required", option);
		return cli_fail_code(g->cli, ERR_USAGE, g->text.text);
	}
	if (strcmp(option, "from") == 0 && address_spec_parse(&g->from, name))
		return CLI_EXIT_OK;
	failed = cli_open_evm_key(g->cli, name, &g->key);
	if (!failed)
		g->from = *evm_key_address(g->key);
	return failed;
}

int gateway_command(struct cli *cli, const char *key,
		    enum err (*work)(struct gateway *g, json_t *result),
		    void (*show)(struct cli *cli, const json_t *result))
{
	struct gateway g = {.cli = cli};
	json_t *result = json_object();
	int code = key ? open_key(&g, key) : CLI_EXIT_OK;
	enum err e;

	arena_init(&g.arena, CALLS_BYTES);
	if (!code)
		code = open_gateway(&g);
	if (!code) {
		json_put(result, "chain", json_u64(chain_client_id(g.client)));
		json_put(result, "gateway", json_address(&g.contracts.gateway));
		e = work(&g, result);
		if (!e)
			code = cli_emit(cli, json_incref(result), show);
		else if (g.hint)
			code = cli_fail_with(cli, e, g.text.text, g.hint);
		else
			code = cli_fail_code(cli, e, g.text.text);
	}
	json_decref(result);
	json_decref(g.known);
	chain_client_close(&g.client);
	evm_key_free(&g.key);
	arena_fini(&g.arena);
	return code;
}

void gateway_show(const json_t *result)
{
	printf("gateway     %s on chain %s\n", json_get_text(result, "gateway"),
	       show_chain_id(result));
}

void gateway_show_warnings(const json_t *result)
{
	const json_t *item;
	size_t i;

	json_array_foreach (json_object_get(result, "warnings"), i, item)
		printf("WARNING     %s\n", json_string_value(item));
}

void gateway_note_handover(const struct gateway *g)
{
	if (g->state.safety.handover_from_s)
		cli_note(g->cli, "a handover to another network is pending and "
				 "continues; the guards can end it with "
				 "\"chain oppose\"");
}

/* ---- Reading ---- */

static enum err invalid_result(const char *function, struct err_text *text)
{
	return err_set(text, ERR_CHAIN_CONTRACTS,
		       "the gateway returned an invalid result for %s",
		       function);
}

enum err gateway_terms(struct chain_terms *out, struct chain_client *c,
		       const struct evm_address *gateway, struct err_text *text)
{
	json_t *result;
	enum err e = chain_client_read(
		c, &result, view_request(gateway, "terms()", NULL), text);

	if (e == ERR_CHAIN_REVERTED)
		e = err_set(
			text, ERR_WRONG_STATE,
			"the gateway runs the code of the first release, which "
			"has no policy; upgrade it with \"chain upgrade\"");
	if (!e && !view_terms(out, result))
		e = invalid_result("terms()", text);
	json_decref(result);
	return e;
}

/* Both kinds of vault reject a deposit of zero. The revert reason shows which
 * kind this is. */
enum err gateway_vault_is_closed(bool *closed, struct chain_client *c,
				 const struct evm_address *vault,
				 struct err_text *text)
{
	const struct hash zero = {{0}};
	json_t *result;
	enum err e = chain_client_read(
		c, &result,
		view_request_with(vault, "fund(uint256)", &zero, 1, NULL),
		text);

	json_decref(result);
	*closed = e == ERR_CHAIN_REVERTED &&
		  strstr(text->text, "NoStakeOnThisChain");
	return e == ERR_CHAIN_REVERTED ? ERR_OK : e;
}

enum err gateway_number(struct gateway *g, uint64_t *out, const char *function,
			const struct hash *argument, unsigned index)
{
	struct hash words[VIEW_NUMBERS_MAX];
	enum err e;

	assert(index < VIEW_NUMBERS_MAX);
	e = chain_client_view(g->client, words, index + 1,
			      &g->contracts.gateway, function, argument,
			      &g->text);
	*out = abi_word_number(&words[index]);
	return e;
}

enum err gateway_pending_recovery(struct gateway *g, struct chain_takeover *t,
				  struct hash *members)
{
	json_t *result;
	enum err e =
		chain_client_word(g->client, members, &g->contracts.gateway,
				  "recoveryMembers()", &g->text);

	memset(t, 0, sizeof(*t));
	if (!e)
		e = gateway_number(g, &t->epoch, "recoveryEpoch()", NULL, 0);
	if (e || g->state.version < GATEWAY_WITH_FREEZE)
		return e;
	e = chain_client_read(
		g->client, &result,
		view_request(&g->contracts.gateway, "pendingTakeover()", NULL),
		&g->text);
	if (!e && !view_takeover(t, result))
		e = invalid_result("pendingTakeover()", &g->text);
	json_decref(result);
	return e;
}

enum err gateway_require_freeze(struct gateway *g)
{
	if (g->state.version >= GATEWAY_WITH_FREEZE)
		return ERR_OK;
	return err_set(
		&g->text, ERR_WRONG_STATE,
		"a gateway of version %" PRIu64
		" lacks this function; upgrade it with \"chain upgrade\"",
		g->state.version);
}

enum err gateway_require_guard(struct gateway *g, json_t *result)
{
	struct chain_terms t;
	enum err e =
		gateway_terms(&t, g->client, &g->contracts.gateway, &g->text);

	if (e)
		return e;
	if (!terms_group_has(&t.guards, &g->from))
		return err_set(&g->text, ERR_USAGE,
			       "this key is not a gateway guard; \"chain "
			       "policy\" lists the guards");
	json_put(result, "threshold", json_count(t.guards.needed));
	return ERR_OK;
}

/* ---- Acting ---- */

static enum err try_call(struct gateway *g, const struct evm_address *from,
			 struct bytes data)
{
	json_t *result;
	enum err e;

	assert(data.data);
	e = chain_client_read(
		g->client, &result,
		view_call(from, &g->contracts.gateway, data, NULL), &g->text);
	json_decref(result);
	return e;
}

enum err gateway_action(struct gateway *g, json_t *actions, struct bytes data)
{
	enum err e = try_call(g, &g->contracts.gateway, data);

	return e ? e : gateway_later_action(g, actions, data, data);
}

enum err gateway_later_action(struct gateway *g, json_t *actions,
			      struct bytes data, struct bytes like)
{
	char address[EVM_ADDRESS_TEXT_BYTES], code[HASH_HEX_BYTES];
	const struct evm_address *self = &g->contracts.gateway;
	struct hash hash;
	uint64_t gas = 0;
	json_t *hex;
	enum err e = chain_client_estimate(g->client, &gas, self, self, like,
					   &g->text);

	if (!e)
		e = chain_client_code_hash(g->client, &hash, self, &g->text);
	if (e)
		return e;
	gas = gas < GAS_MARGIN_MAX / (GAS_FACTOR - 1) ? gas * GAS_FACTOR
						      : gas + GAS_MARGIN_MAX;
	evm_address_format(address, self);
	hash_hex(code, &hash);
	hex = json_data(data.data, data.size);
	json_push(actions,
		  json_sprintf("call %" PRIu64 " %s %s gas=%" PRIu64 " code=%s",
			       chain_client_id(g->client), address,
			       json_string_value(hex), gas, code));
	json_decref(hex);
	return ERR_OK;
}

void gateway_show_proposal(const char *title, const json_t *actions)
{
	const json_t *action;
	size_t i;

	printf("\nTo apply this change, submit the following "
	       "proposal:\nbcai-gov proposal submit --type constitutional "
	       "--title \"%s\"",
	       title);
	json_array_foreach (actions, i, action)
		printf(" --action \"%s\"", json_string_value(action));
	putchar('\n');
}

struct chain_order gateway_order(const struct gateway *g)
{
	return (struct chain_order){
		.key = g->key,
		.timeout_ms = g->cli->timeout_given ? g->cli->timeout_ms
						    : SEND_WAIT_MS,
		.teller = cli_teller(g->cli),
		.is_urgent = g->is_urgent,
	};
}

bool gateway_sends(const struct gateway *g)
{
	return g->key && !g->cli->dry_run;
}

enum err gateway_send(struct gateway *g, json_t *result, struct bytes data)
{
	struct chain_order order = gateway_order(g);
	struct chain_paid paid;
	enum err e;

	json_put(result, "data", json_data(data.data, data.size));
	json_put(result, "tx", json_null());
	if (!g->key)
		json_put(result, "wallet", json_address(&g->from));
	if (!gateway_sends(g))
		return try_call(g, &g->from, data);
	order.to = &g->contracts.gateway;
	order.data = data;
	e = chain_client_send(g->client, &paid, &order, &g->text);
	if (e)
		return e;
	json_put(result, "tx", json_data(paid.tx.b, HASH_BYTES));
	return gateway_state_read(&g->state, g->client, order.to, &g->text);
}

bool gateway_show_sent(const json_t *result)
{
	if (json_get_text(result, "tx")[0]) {
		printf("sent        %s\n", json_get_text(result, "tx"));
		return true;
	}
	printf("would send  %s\n", json_get_text(result, "data"));
	if (json_get_text(result, "wallet")[0])
		printf("nothing was sent; send this data from %s to the "
		       "gateway, with value 0\n",
		       json_get_text(result, "wallet"));
	return false;
}

const struct members *gateway_check_signers(struct gateway *g,
					    const struct chain_terms *t,
					    struct members *signers)
{
	struct err_text why;

	if (!g->known)
		return NULL;
	if (members_ask(g->cli, signers, &why))
		signers->count = 0;
	if (terms_check_node_keys(g->cli, t, signers->list, signers->count,
				  &why))
		cli_note(g->cli, "warning: %s", why.text);
	return signers;
}

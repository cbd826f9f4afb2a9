#include "cli/testnet/demo_token.h"

#include "base/arena.h"
#include "chain/abi.h"
#include "cli/evm/deploy.h"
#include "crypto/chain_keystore.h"

#include <string.h>

#define SUPPLY_TOKENS	UINT64_C(10000000)
#define WALLET_COINS	100U
#define SEND_TIMEOUT_MS 30000U
#define DECIMALS	18U
#define UNIT_EXPONENT	12U

/* The faucet keeps the rest. */
static const struct demo_holder {
	const char *key;
	uint64_t tokens;
	bool delegates;
} HOLDERS[] = {
	{"alice-wallet", 1000000, true},
	{"bob-wallet", 300000, true},
	{"carol-wallet", 50000, true},
	{"dave-wallet", 20000, false},
};

struct demo {
	const struct network *net;
	struct chain_client *client;
	struct evm_key *faucet;
	struct chain_contracts contracts; /* only the token */
	struct arena arena;
	struct err_text *text;
};

bool demo_token_is_chosen(const struct cli *cli)
{
	const char *token = cli->command == CLI_TESTNET_UP
				    ? cli_option(cli, "token")
				    : NULL;

	return token && strcmp(token, "demo") == 0;
}

void demo_token_facts(struct token_facts *out, bool counts_balances)
{
	*out = (struct token_facts){
		.token = {.source = counts_balances ? TOKEN_SOURCE_BALANCES
						    : TOKEN_SOURCE_ERC5805,
			  .clock = TOKEN_CLOCK_BLOCK,
			  .chain = TESTCHAIN_FIRST_ID,
			  .decimals = DECIMALS,
			  .unit_exponent = UNIT_EXPONENT,
			  .symbol = "BCAI"},
		.base = SUPPLY_TOKENS * TOKEN,
	};
}

static enum err make_wallet(const struct demo *d, const struct evm_key *key,
			    const char *name)
{
	const enum err e = keystore_create_evm(d->net->keys, name, key, NULL,
					       KEY_COST_INTERACTIVE, d->text);

	return e ? e
		 : testchain_give_coins(d->client, evm_key_address(key),
					WALLET_COINS, d->text);
}

static enum err deploy(struct demo *d)
{
	const struct deploy_spec spec = {.payer = d->faucet,
					 .supply_tokens = SUPPLY_TOKENS};
	const struct chain_order order = {
		.key = d->faucet,
		.data = deploy_token_code(&d->arena, &spec),
		.timeout_ms = SEND_TIMEOUT_MS,
	};
	struct chain_paid paid = {.block = 0};
	const enum err e = chain_client_send(d->client, &paid, &order, d->text);

	d->contracts.token = paid.created;
	return e;
}

static enum err fund(struct demo *d, const struct demo_holder *holder)
{
	struct evm_key *key = evm_key_new();
	const struct hash self = abi_address_word(evm_key_address(key));
	const struct deploy_stake payment = {
		.key = d->faucet,
		.contracts = &d->contracts,
		.micro_tokens = holder->tokens * TOKEN,
		.timeout_ms = SEND_TIMEOUT_MS,
	};
	const struct chain_order delegation = {
		.key = key,
		.to = &d->contracts.token,
		.data = chain_encode_call(&d->arena, "delegate(address)", &self,
					  1),
		.timeout_ms = SEND_TIMEOUT_MS,
	};
	struct chain_paid paid;
	enum err e = make_wallet(d, key, holder->key);

	if (!e)
		e = deploy_pay(d->client, &payment, evm_key_address(key),
			       d->text);
	if (!e && holder->delegates)
		e = chain_client_send(d->client, &paid, &delegation, d->text);
	evm_key_free(&key);
	return e;
}

enum err demo_token_create(struct network *net, const struct network_spec *spec,
			   struct err_text *text)
{
	struct demo d = {.net = net, .faucet = evm_key_new(), .text = text};
	struct testchain *chain = &net->chains[0];

	net->chain_count = 1;
	arena_init(&d.arena, DEPLOY_CODE_BYTES);

	enum err e = testchain_new(chain, net->dir, 0, text);

	if (!e)
		e = chain_client_open(&d.client, chain->end_point, chain->id,
				      text);
	if (!e)
		e = make_wallet(&d, d.faucet, "faucet");
	if (!e)
		e = deploy(&d);
	for (size_t i = 0; !e && i < sizeof(HOLDERS) / sizeof(*HOLDERS); i++)
		e = fund(&d, &HOLDERS[i]);
	spec->genesis->token.address = d.contracts.token;
	chain_client_close(&d.client);
	evm_key_free(&d.faucet);
	arena_fini(&d.arena);
	return e || spec->chains ? e : testchain_release(chain, text);
}

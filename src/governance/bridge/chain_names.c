#include "governance/bridge/chain_names.h"

#include <inttypes.h>
#include <stdio.h>

static const struct known_chain {
	uint64_t chain;
	const char *name;
	const char *coin;
} CHAINS[] = {
	{1, "Ethereum", "ETH"},
	{10, "OP Mainnet", "ETH"},
	{56, "BNB Smart Chain", "BNB"},
	{100, "Gnosis", "xDAI"},
	{137, "Polygon", "POL"},
	{324, "ZKsync Era", "ETH"},
	{8453, "Base", "ETH"},
	{42161, "Arbitrum One", "ETH"},
	{42220, "Celo", "CELO"},
	{43114, "Avalanche", "AVAX"},
	{59144, "Linea", "ETH"},
	{84532, "Base Sepolia", "ETH"},
	{534352, "Scroll", "ETH"},
	{11155111, "Sepolia", "ETH"},
	{0, NULL, NULL},
};

static const struct known_chain *find(uint64_t chain)
{
	const struct known_chain *row = CHAINS;

	while (row->name && row->chain != chain)
		row++;
	return row;
}

const char *chain_known_name(uint64_t chain)
{
	return find(chain)->name;
}

const char *chain_known_coin(uint64_t chain)
{
	return find(chain)->coin;
}

const char *chain_coins(uint64_t chain)
{
	const char *coin = chain_known_coin(chain);

	return coin ? coin : "coins";
}

struct chain_label chain_label(uint64_t chain)
{
	const char *name = chain_known_name(chain);
	struct chain_label out;

	if (name)
		snprintf(out.text, sizeof(out.text), "%s (chain %" PRIu64 ")",
			 name, chain);
	else
		snprintf(out.text, sizeof(out.text), "chain %" PRIu64, chain);
	return out;
}

struct coin_amount coin_amount(uint64_t chain, const struct u256 *wei)
{
	const char *coin = chain_known_coin(chain);
	char amount[U256_DECIMAL_BYTES];
	struct coin_amount out;

	u256_format_decimal(amount, wei, U256_COIN_PLACES);
	if (!coin)
		coin = strcmp(amount, "1") == 0 ? "coin" : "coins";
	snprintf(out.text, sizeof(out.text), "%s %s", amount, coin);
	return out;
}

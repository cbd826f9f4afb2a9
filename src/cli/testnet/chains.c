/* The EVM chains of a new local network. */
#include "cli/testnet/internal.h"

#include "cli/core/render.h"
#include "cli/evm/binding.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/chain_members.h"
#include "crypto/chain_keystore.h"
#include "crypto/keystore.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static uint64_t stake_of(const struct genesis *genesis)
{
	uint64_t sum = 0;

	for (uint32_t i = 0; i < genesis->account_count; i++)
		sum += genesis->accounts[i].stake;
	return sum;
}

/* The gateways' members and who relays to them. */
static enum err take_members(const struct network *net, struct members *members,
			     struct evm_address *payers, struct err_text *text)
{
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < net->count; i++) {
		if (net->nodes[i].observer)
			continue;
		payers[members->count] = net->nodes[i].payer;
		e = members_add(members, &net->nodes[i].member, NETWORK_WEIGHT,
				text);
	}
	return e;
}

enum err network_create_chains(struct network *net,
			       const struct network_spec *spec,
			       const struct cli *cli, struct err_text *text)
{
	struct evm_address payers[LIMIT_VALIDATORS];
	struct members members = {.count = 0};
	struct evm_key *faucet = spec->demo_token ? NULL : evm_key_new();
	struct progress progress;
	enum err e =
		faucet ? keystore_create_evm(net->keys, "faucet", faucet, NULL,
					     KEY_COST_INTERACTIVE, text)
		       : keystore_open_evm(&faucet, net->keys, "faucet", NULL,
					   text);

	if (!e)
		e = take_members(net, &members, payers, text);
	progress_begin(&progress, cli, "creating", "chains", spec->chains);
	for (uint32_t i = 0; !e && i < spec->chains; i++) {
		const bool has_token = spec->demo_token && i == 0;
		const struct testchain_spec order = {
			.faucet = faucet,
			.members = members.list,
			.member_count = members.count,
			.payers = payers,
			.payer_count = members.count,
			.token = has_token ? &spec->genesis->token.address
					   : NULL,
			.is_second = i > 0 || has_token,
			.binding = binding_of_genesis(spec->genesis),
			.stake = i == 0 ? stake_of(spec->genesis) : 0,
		};

		net->chain_count = i + 1;
		if (!has_token)
			e = testchain_new(&net->chains[i], net->dir, i, text);
		if (!e)
			e = testchain_furnish(&net->chains[i], &order, text);
		progress_step(&progress, i + 1);
	}
	evm_key_free(&faucet);
	return e;
}

void network_write_chains(FILE *f, const struct network *net,
			  const struct network_spec *spec)
{
	/* All polling intervals are multiples of stagger_ms. Only several
	 * validators need it to be longer than a block, to relay in turn. */
	const char *timing = spec->fast && spec->validators == 1
				     ? "stagger_ms: 1000\nresend_ms: 5000\n"
				     : "stagger_ms: 3000\nresend_ms: 5000\n";

	if (net->chain_count > 0 || spec->token_endpoint)
		fputs("main_chain:\n", f);
	if (spec->token_endpoint)
		chain_section_write(f, 2,
				    &(struct chain_section){
					    .chain = spec->genesis->token.chain,
					    .end_point = spec->token_endpoint,
					    .more = timing});
	for (uint32_t i = 0; i < net->chain_count; i++) {
		const struct testchain *c = &net->chains[i];
		const struct chain_section section = {
			.chain = c->id,
			.end_point = c->end_point,
			.contracts = c->contracts,
			.payer = "payer",
			.start_block = c->start_block,
			.more = timing,
		};

		chain_section_write(f, 2, &section);
	}
}

#include "cli/evm/new_token.h"

#include "base/arena.h"
#include "chain/evm_tx.h"
#include "chain/values.h"
#include "chain/views.h"
#include "cli/evm/contract_code.h"
#include "cli/evm/gateway_state.h"
#include "cli/evm/log_search.h"
#include "governance/params.h"
#include "governance/token_text.h"

#include <stdlib.h>
#include <string.h>

#define MICRO_TOKEN_UNITS UINT64_C(1000000000000)
#define CALL_BYTES	  4096U
#define TRIES		  3
#define DEPOSITED	  "Deposited(uint64,bytes32,address,uint64)"
/* Measured on anvil, for an estimate before the contracts exist. */
#define APPROVE_GAS  46000U
#define FUND_GAS     90000U
#define TRANSFER_GAS 50000U

struct holdings {
	unsigned __int128 supply, owned, in_vault, approved; /* base units */
};

uint64_t new_token_backing(uint64_t stake)
{
	return stake > 0 && stake < DEPLOY_DEPOSIT_MIN ? DEPLOY_DEPOSIT_MIN
						       : stake;
}

bool new_token_is_possible(const struct deployment *made,
			   const struct deploy_spec *spec)
{
	return !spec->token &&
	       (evm_address_is_zero(&spec->in_use) ||
		!evm_address_equal(&made->contracts.gateway, &spec->in_use));
}

static unsigned __int128 units_of(uint64_t micro_tokens)
{
	return (unsigned __int128)micro_tokens * MICRO_TOKEN_UNITS;
}

static struct hash word_of(unsigned __int128 units)
{
	struct hash word = {{0}};

	for (size_t i = HASH_BYTES; units; units >>= 8)
		word.b[--i] = (uint8_t)units;
	return word;
}

/* The command creates no supply that exceeds 128 bits. */
static unsigned __int128 number_in(const struct hash *word)
{
	unsigned __int128 units = 0;

	for (size_t i = 0; i < HASH_BYTES; i++) {
		if (i < HASH_BYTES - sizeof(units) && word->b[i])
			return ~units;
		units = units << 8 | word->b[i];
	}
	return units;
}

static const struct evm_address *treasury_of(const struct deploy_spec *spec,
					     const struct chain_contracts *c)
{
	return evm_address_is_zero(&spec->safe) ? &c->treasury : &spec->safe;
}

static enum err is_created_by(bool *is, struct chain_client *c,
			      const struct evm_address *token,
			      const struct evm_address *sender, uint64_t nonce,
			      struct err_text *text)
{
	struct evm_address at;
	struct bytes code;

	*is = false;
	for (uint64_t i = 1; !*is && i <= nonce && i <= 2 * DEPLOY_LOOK_BACK;
	     i++) {
		evm_created_address(&at, sender, nonce - i);
		*is = evm_address_equal(&at, token);
	}
	if (!*is)
		return ERR_OK;

	const enum err e = chain_client_code(c, &code, token, text);

	*is = !e && contract_code_is_made_by(
			    chain_creation_code("GovernanceToken"), code);
	free((void *)code.data);
	return e;
}

/* Once the validators have used the gateway, proposals distribute the token. */
static enum err is_undistributed(bool *is, struct chain_client *c,
				 const struct chain_contracts *contracts,
				 const struct evm_address *deployer,
				 uint64_t nonce, struct err_text *text)
{
	struct gateway_state state;
	enum err e =
		is_created_by(is, c, &contracts->token, deployer, nonce, text);

	if (e || !*is)
		return e;
	e = gateway_state_read(&state, c, &contracts->gateway, text);
	*is = !e && state.at.last_anchor == 0 &&
	      state.at.next_nonce == state.binding.nonce;
	return e;
}

static enum err read_holdings(struct holdings *out, struct chain_client *c,
			      const struct chain_contracts *contracts,
			      const struct evm_address *owner,
			      struct err_text *text)
{
	const struct hash argument = abi_address_word(owner);
	struct hash supply = {{0}};
	struct hash owned = {{0}};
	struct hash total = {{0}};
	enum err e = chain_client_word(c, &supply, &contracts->token,
				       "totalSupply()", text);

	if (!e)
		e = chain_client_view(c, &owned, 1, &contracts->token,
				      "balanceOf(address)", &argument, text);
	if (!e)
		e = chain_client_word(c, &total, &contracts->vault, "total()",
				      text);
	*out = (struct holdings){.supply = number_in(&supply),
				 .owned = number_in(&owned),
				 .in_vault = units_of(abi_word_number(&total))};
	return e;
}

/* ---- Handing over ---- */

static enum err read_allowance(unsigned __int128 *out, struct chain_client *c,
			       const struct chain_contracts *contracts,
			       const struct evm_address *owner,
			       struct err_text *text)
{
	const struct hash words[] = {abi_address_word(owner),
				     abi_address_word(&contracts->vault)};
	struct hash allowance = {{0}};
	json_t *result = NULL;
	enum err e = chain_client_read(
		c, &result,
		view_request_with(&contracts->token,
				  "allowance(address,address)", words, 2, NULL),
		text);

	if (!e && !json_read_data(allowance.b, HASH_BYTES, result))
		e = err_set(text, ERR_CHAIN_ANSWER,
			    "unexpected result of allowance()");
	json_decref(result);
	*out = number_in(&allowance);
	return e;
}

static void list_calls(struct new_token_calls *out, struct arena *arena,
		       const struct chain_contracts *c,
		       const struct deploy_spec *spec,
		       const struct holdings *has)
{
	unsigned __int128 backing = units_of(spec->backing);

	if (has->in_vault > 0 || backing > has->owned)
		backing = 0;

	const struct hash approval[] = {abi_address_word(&c->vault),
					word_of(backing)};
	const struct hash transfer[] = {abi_address_word(treasury_of(spec, c)),
					word_of(has->owned - backing)};

	if (has->approved < backing)
		out->list[out->count++] = (struct new_token_call){
			c->token,
			chain_encode_call(arena, "approve(address,uint256)",
					  approval, 2),
			APPROVE_GAS, "approving the vault"};
	if (backing > 0)
		out->list[out->count++] = (struct new_token_call){
			c->vault,
			chain_encode_call(arena, "fund(uint256)", &approval[1],
					  1),
			FUND_GAS, "backing the genesis stake"};
	if (has->owned > backing)
		out->list[out->count++] = (struct new_token_call){
			c->token,
			chain_encode_call(arena, "transfer(address,uint256)",
					  transfer, 2),
			TRANSFER_GAS, "sending the tokens to the treasury"};
}

enum err new_token_missing(struct new_token_calls *out, struct arena *arena,
			   const struct deployment *made,
			   struct chain_client *c,
			   const struct deploy_spec *spec,
			   struct err_text *text)
{
	const struct evm_address *payer = evm_key_address(spec->payer);
	const struct chain_contracts *contracts = &made->contracts;
	struct holdings has = {.owned = units_of(spec->supply_tokens * TOKEN)};
	bool is_new;
	enum err e;

	out->count = 0;
	if (!new_token_is_possible(made, spec))
		return ERR_OK;
	if (evm_address_is_zero(&contracts->gateway)) {
		list_calls(out, arena, contracts, spec, &has);
		return ERR_OK;
	}
	e = is_undistributed(&is_new, c, contracts, payer, made->nonce, text);
	if (e || !is_new)
		return e;
	e = read_holdings(&has, c, contracts, payer, text);
	if (e || has.owned + has.in_vault != has.supply)
		return e;
	e = read_allowance(&has.approved, c, contracts, payer, text);
	if (!e)
		list_calls(out, arena, contracts, spec, &has);
	return e;
}

/* The nonce is read before the balances, and every transaction must get the
 * next nonce. A pending transaction of an earlier run is thus never doubled. */
static enum err send_missing(struct deployment *made, struct chain_client *c,
			     const struct deploy_spec *spec,
			     struct err_text *text)
{
	struct new_token_calls calls = {.count = 0};
	struct arena arena;
	enum err e = chain_client_nonce(c, &made->nonce,
					evm_key_address(spec->payer), text);

	arena_init(&arena, CALL_BYTES);
	if (!e)
		e = new_token_missing(&calls, &arena, made, c, spec, text);
	for (unsigned i = 0; !e && i < calls.count; i++) {
		deploy_report(spec, calls.list[i].purpose);
		e = deploy_send(made, c, spec, &calls.list[i].to,
				calls.list[i].data, text);
	}
	arena_fini(&arena);
	return e;
}

enum err new_token_hand_over(struct deployment *made, struct chain_client *c,
			     const struct deploy_spec *spec,
			     struct err_text *text)
{
	enum err e = ERR_CHAIN_REFUSED;

	for (int i = 0; e == ERR_CHAIN_REFUSED && i < TRIES; i++)
		e = send_missing(made, c, spec, text);
	return e;
}

/* ---- Checking ---- */

static bool is_first_deposit(const struct chain_log *log, const void *unused)
{
	(void)unused;
	return hash_is_zero(&log->topic[1]);
}

/* The vault's total does not show whether its tokens back the genesis stake, or
 * were credited to an account. */
static enum err check_deposits(struct chain_client *c,
			       const struct evm_address *vault,
			       struct err_text *text)
{
	const struct log_query query = {.contract = *vault,
					.event = {DEPOSITED},
					.is_last = is_first_deposit};
	struct log_list logs;
	const bool is_complete = log_search(&logs, c, &query);
	bool has_account = false;

	for (size_t i = 0; i < logs.count; i++)
		has_account |= !hash_is_zero(&logs.log[i].topic[2]);
	log_list_fini(&logs);
	if (has_account)
		return err_set(text, ERR_CHECK_FAILED,
			       "the deployer has deposited some of the new "
			       "token for an account, which could outvote the "
			       "members; deploy again with another payer");
	return is_complete ? ERR_OK
			   : err_set(text, ERR_NOT_PROVEN,
				     "cannot check the vault's deposits; use "
				     "an --endpoint that returns its logs");
}

enum err new_token_check(struct chain_client *c, const struct deploy_spec *spec,
			 const struct chain_contracts *contracts,
			 const struct evm_address *deployer, uint64_t nonce,
			 struct err_text *text)
{
	char amount[TOKEN_TEXT_BYTES];
	struct holdings has;
	bool is_new;
	enum err e =
		is_undistributed(&is_new, c, contracts, deployer, nonce, text);

	if (e || !is_new)
		return e;
	e = read_holdings(&has, c, contracts, treasury_of(spec, contracts),
			  text);
	if (!e && has.in_vault > 0)
		e = check_deposits(c, &contracts->vault, text);
	if (spec->backing > 0 && has.in_vault > units_of(spec->backing))
		has.in_vault = units_of(spec->backing);
	if (e || has.owned + has.in_vault >= has.supply)
		return e;

	const unsigned __int128 kept =
		(has.supply - has.owned - has.in_vault) / MICRO_TOKEN_UNITS;

	return err_set(text, ERR_CHECK_FAILED,
		       "the deployer has kept or given away %s of the new "
		       "token, which could outvote the members; the deployer "
		       "must repeat \"chain deploy\" to send them to the "
		       "treasury, or deploy again with another payer",
		       token_text(amount, kept < UINT64_MAX ? (uint64_t)kept
							    : UINT64_MAX));
}

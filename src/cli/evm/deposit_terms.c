#include "cli/evm/deposit_terms.h"

#include "admin/json/json.h"
#include "chain/abi.h"
#include "cli/core/network_rules.h"
#include "cli/signing/resolve_id.h"
#include "governance/token_text.h"

/* ERC-5805 and Compound's older tokens both have delegates(). */
static void add_votes(json_t *list, struct chain_client *c,
		      const struct evm_address *token)
{
	const struct hash anybody = abi_address_word(token);
	struct err_text unused;
	struct hash word;

	if (chain_client_view(c, &word, 1, token, "delegates(address)",
			      &anybody, &unused) != ERR_CHAIN_CONTRACTS)
		json_push(list,
			  json_string("deposited tokens lose their votes in "
				      "any Governor contract of the token, "
				      "because the vault cannot delegate"));
}

static void add_account(json_t *list, struct cli *cli,
			const struct public_key *account)
{
	json_t *voter =
		rules_lookup(cli, "voter.get", id_params_account(account));
	char amount[TOKEN_TEXT_BYTES];
	uint64_t kept = 0;

	if (!voter)
		json_push(list,
			  json_sprintf(
				  "a new account keeps %s permanently, "
				  "which cannot be withdrawn",
				  rules_param(cli, "account.min_stake", &kept)
					  ? token_text(amount, kept)
					  : "account.min_stake"));
	if (!json_get_flag(voter, "wallet_recovery"))
		json_push(list,
			  json_string("no wallet can replace the account's key "
				      "if it is lost; after the deposit, \"key "
				      "link --recovery\" allows that"));
	json_decref(voter);
}

static void add_wallet(json_t *list, struct chain_client *c,
		       const struct evm_address *wallet)
{
	struct err_text unused;
	struct hash code;

	if (chain_client_code_hash(c, &code, wallet, &unused) ||
	    !hash_is_zero(&code))
		json_push(list,
			  json_string("a contract wallet, such as a Safe, "
				      "cannot be linked, so the account's key "
				      "alone will control these tokens"));
}

json_t *deposit_consequences(struct cli *cli, struct chain_client *c,
			     const struct evm_address *token,
			     const struct public_key *account,
			     const struct evm_address *wallet)
{
	json_t *list = json_array();

	if (account && rules_has_equal_votes(cli)) {
		json_push(
			list,
			json_string(
				"this network has one vote per member, so the "
				"deposit gives no stake and will be refunded"));
		return list;
	}
	add_votes(list, c, token);
	if (account)
		add_account(list, cli, account);
	if (account && wallet)
		add_wallet(list, c, wallet);
	return list;
}

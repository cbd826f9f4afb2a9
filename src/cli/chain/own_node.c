#include "cli/chain/own_node.h"

#include "cli/core/network_rules.h"
#include "cli/server/host.h"
#include "cli/server/site.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "cli/validator/node_account.h"
#include "crypto/chain_keystore.h"

#include <unistd.h>

#define NODE_KEY  "node"
#define PAYER_KEY "payer"

struct own_node {
	struct cli *cli;
	const char *refusal; /* if the node may not take these steps */
	bool must_be_alone, may_be_candidate;
	struct key_info node, chain, payer;
	bool is_linked, is_alone, lacks_account;
	uint64_t weight;
	struct err_text text;
};

static enum err find_or_create(struct own_node *n, const char *name,
			       struct key_info *out)
{
	const char *keys = n->cli->keys;
	enum err e = keystore_info_evm(out, keys, name, &n->text);

	if (e != ERR_KEY_UNKNOWN)
		return e;
	if (n->node.encrypted || n->node.token[0])
		return err_set(&n->text, ERR_USAGE,
			       "the node key is protected, so create the EVM "
			       "key \"%s\" in %.100s with the same protection",
			       name, keys);

	struct evm_key *key = evm_key_new();

	e = keystore_create_evm(keys, name, key, NULL, KEY_COST_MODERATE,
				&n->text);
	evm_key_free(&key);
	if (e)
		return e;
	cli_note(n->cli, "created the EVM key \"%s\" in %s", name, keys);
	return keystore_info_evm(out, keys, name, &n->text);
}

/* Contracts for a signer whose key is lost could never pay. */
static enum err find_linked_key(struct own_node *n, const char *signer)
{
	struct evm_address address;

	if (!keystore_info_evm(&n->chain, n->cli->keys, CHAIN_KEY_NAME,
			       &n->text) &&
	    evm_address_parse(&address, signer) &&
	    evm_address_equal(&address, &n->chain.address))
		return ERR_OK;
	return err_set(&n->text, ERR_CHECK_FAILED,
		       "the validator signs as %.42s, but that is not the key "
		       "\"chain\" in %.100s; put that key back",
		       signer, n->cli->keys);
}

static const json_t *own_row(struct own_node *n, const json_t *validators)
{
	struct public_key key;
	const json_t *row;
	size_t i;

	if (file_path(n->cli->keys, n->cli->data_dir, "keys") ||
	    keystore_info(&n->node, n->cli->keys, NODE_KEY, &n->text))
		return NULL;
	json_array_foreach (validators, i, row)
		if (json_get_key(json_object_get(row, "node_id"), &key) &&
		    public_key_equal(&key, &n->node.public_key))
			return row;
	return NULL;
}

/* No contract depends on a candidate's address, so a missing key is replaced.
 */
static enum err take_candidate_keys(struct own_node *n)
{
	json_auto_t *status = rules_lookup(n->cli, "node.status", NULL);
	json_auto_t *account = rules_lookup(
		n->cli, "voter.get", id_params_account(&n->node.public_key));
	struct evm_address linked;
	struct public_key key;

	if (!json_get_key(json_object_get(status, "node_id"), &key) ||
	    !public_key_equal(&key, &n->node.public_key))
		return err_set(&n->text, ERR_USAGE, "%s", n->refusal);

	const enum err e = find_or_create(n, CHAIN_KEY_NAME, &n->chain);

	n->lacks_account = !account;
	n->is_linked =
		evm_address_parse(&linked,
				  json_get_text(account, "eth_address")) &&
		evm_address_equal(&linked, &n->chain.address);
	return e ? e : find_or_create(n, PAYER_KEY, &n->payer);
}

static enum err take_keys(struct own_node *n, const json_t *validators)
{
	const json_t *row = own_row(n, validators);
	enum err e;

	if (!row && n->may_be_candidate)
		return take_candidate_keys(n);
	n->is_alone = json_array_size(validators) == 1;
	if (!row || (n->must_be_alone && !n->is_alone))
		return err_set(&n->text, ERR_USAGE, "%s", n->refusal);
	n->is_linked = json_get_flag(row, "linked");
	n->weight = json_get_number(row, "weight");
	e = n->is_linked ? find_linked_key(n, json_get_text(row, "address"))
			 : find_or_create(n, CHAIN_KEY_NAME, &n->chain);
	return e ? e : find_or_create(n, PAYER_KEY, &n->payer);
}

static int link_chain_key(struct own_node *n)
{
	const int failed = node_account_link(n->cli, &n->node.public_key,
					     &n->chain.address);

	n->is_linked = !failed;
	return failed;
}

static int create_keys(struct own_node *n)
{
	json_t *result = NULL;
	const int failed = cli_call(n->cli, "chain.members", NULL, &result);

	if (failed)
		return failed;

	const enum err e = take_keys(n, json_object_get(result, "members"));

	json_decref(result);
	if (e)
		return cli_fail_code(n->cli, e, n->text.text);
	if (n->cli->dry_run || n->is_linked || n->lacks_account)
		return CLI_EXIT_OK;
	return link_chain_key(n);
}

int own_node_create_keys(struct cli *cli, struct own_keys *out)
{
	struct own_node n = {
		.cli = cli,
		.may_be_candidate = true,
		.refusal = "the data directory does not have the key of the "
			   "running node; run this command on that node, with "
			   "its --data-dir",
	};
	const int failed = create_keys(&n);

	*out = (struct own_keys){n.chain.address, n.payer.address, n.is_linked,
				 n.lacks_account};
	return failed;
}

int own_node_require_keys(struct cli *cli)
{
	static const char *const NAMES[] = {CHAIN_KEY_NAME, PAYER_KEY};
	struct own_node n = {.cli = cli};
	json_t *result = NULL;
	const int failed = cli_call(cli, "chain.members", NULL, &result);

	if (failed)
		return failed;

	const bool is_validator =
		own_row(&n, json_object_get(result, "members"));

	json_decref(result);
	for (size_t i = 0; is_validator && i < 2; i++) {
		struct key_info key;

		if (keystore_info_evm(&key, cli->keys, NAMES[i], &n.text) !=
		    ERR_KEY_UNKNOWN)
			continue;
		err_set(&n.text, ERR_KEY_UNKNOWN,
			"this validator could not start with a main chain, "
			"because %.100s/%s.key is missing",
			cli->keys, NAMES[i]);
		return cli_fail_with(cli, ERR_KEY_UNKNOWN, n.text.text,
				     "restore it from a backup; if it never "
				     "existed, run `bcai-gov chain prepare`");
	}
	return CLI_EXIT_OK;
}

int own_node_prepare(struct cli *cli, bool must_be_alone,
		     struct members *signers, struct evm_key **payer)
{
	struct own_node n = {
		.cli = cli,
		.must_be_alone = must_be_alone,
		.refusal = must_be_alone
				   ? "--payer KEY is required, except in the "
				     "data directory of a network's only "
				     "validator"
				   : "--payer KEY is required, except in the "
				     "data directory of a validator",
	};
	int failed = create_keys(&n);

	if (failed)
		return failed;
	if (!cli->dry_run || !n.is_alone)
		failed = members_take(cli, signers);
	else if (members_add(signers, &n.chain.address, n.weight, &n.text))
		failed = cli_fail_code(cli, ERR_USAGE, n.text.text);
	return failed ? failed : cli_open_evm_key(cli, PAYER_KEY, payer);
}

static bool run_unit(const char *verb, const char *unit, json_t *warnings)
{
	struct err_text text = {""};

	if (!host_systemctl(verb, unit, &text))
		return true;
	json_push(warnings,
		  json_format("%s; see journalctl -u %s", text.text, unit));
	return false;
}

bool own_node_restart(const struct cli *cli, json_t *warnings)
{
	if (geteuid() != 0 || !site_has_units(cli->data_dir))
		return false;

	/* "start" would join a running backup, which lacks the new keys. */
	const bool is_saved = run_unit("restart", BACKUP_UNIT, warnings);

	return run_unit("restart", NODE_UNIT, warnings) && is_saved;
}

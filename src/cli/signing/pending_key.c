#include "cli/signing/pending_key.h"

#include "cli/signing/resolve_id.h"

bool pending_key_account(struct cli *cli, struct public_key *account,
			 const struct public_key *key)
{
	json_auto_t *member = NULL;
	struct admin_error unused;

	return !cli_ask(cli, "member.get",
			json_pack("{so}", "pending_key", json_key(key)),
			&member, &unused) &&
	       json_get_key(json_object_get(member, "account"), account);
}

enum err pending_key_ask_voter(struct cli *cli, const struct public_key *key,
			       json_t **voter, bool *is_pending,
			       struct admin_error *error)
{
	struct public_key account;
	const enum err e =
		cli_ask(cli, "voter.get", id_params_account(key), voter, error);

	*is_pending = e == ERR_UNKNOWN_ACCOUNT &&
		      pending_key_account(cli, &account, key);
	if (!*is_pending)
		return e;
	return cli_ask(cli, "voter.get", id_params_account(&account), voter,
		       error);
}

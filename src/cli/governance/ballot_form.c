#include "cli/governance/ballot_form.h"

#include "admin/proven/ballot_form.h"
#include "admin/proven/proof.h"
#include "base/arena.h"
#include "base/clock.h"
#include "cli/core/epochs.h"
#include "cli/core/retry.h"
#include "cli/signing/privacy.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sealing.h"

#include <stdlib.h>
#include <string.h>

static int add_network(struct cli *cli, json_t *form)
{
	json_t *network = NULL;
	const int failed = cli_call(cli, "network.get", NULL, &network);

	json_object_set(form, "head", json_object_get(network, "head"));
	json_object_set(form, "accounts_hash",
			json_object_get(network, "accounts_hash"));
	json_decref(network);
	return failed;
}

/* A node may prove only the first keys; those are removed from the list. */
static int add_proof(struct cli *cli, json_t *form, json_t *keys)
{
	const uint64_t until_ms = clock_mono_ms() + cli->timeout_ms;
	struct admin_error error;
	json_t *proof = NULL;
	enum err e;

	do {
		json_t *params = cli_params_number(
			"min_height", json_get_number(form, "snapshot_height"));

		json_put(params, "keys", json_copy(keys));
		e = cli_ask(cli, "state.proof", params, &proof, &error);
	} while (retry_pause(RETRY_NOT_READY, e, until_ms));
	if (e)
		return cli_fail(cli, &error);

	const size_t count = json_array_size(json_object_get(proof, "records"));

	json_push(json_object_get(form, "proofs"), proof);
	for (size_t i = 0; i < count; i++)
		json_array_remove(keys, 0);
	return count > 0 ? CLI_EXIT_OK
			 : cli_fail_code(cli, ERR_CHECK_FAILED,
					 "the node's proof has no record");
}

static int add_epochs(struct cli *cli, json_t *form)
{
	const json_t *proofs = json_object_get(form, "proofs");
	struct proof_head *head = mem_alloc(sizeof(*head));
	struct err_text text = {""};
	json_t *epochs = NULL;
	const int failed =
		proof_read_head(
			head,
			json_array_get(proofs, json_array_size(proofs) - 1),
			&text)
			? cli_fail_code(cli, ERR_CHECK_FAILED, text.text)
			: epochs_fetch(cli, head->certificate.checkpoint.epoch,
				       &epochs);

	if (epochs)
		json_put(form, "epochs", epochs);
	free(head);
	return failed;
}

static int complete(struct cli *cli, json_t *form, uint32_t number,
		    const struct public_key *voter)
{
	if (strcmp(json_get_text(form, "state"), "voting") != 0)
		return cli_fail_code(cli, ERR_WRONG_STATE,
				     "the proposal is not open for voting");

	json_t *keys = ballot_form_keys(number, voter);
	json_t *members = NULL;
	int failed = add_network(cli, form);

	if (!failed && privacy_of(form) == PRIVACY_SECRET)
		failed = sealing_fetch_members(cli, &members, number, voter);
	if (members)
		json_put(form, "proxy_members", members);
	json_put(form, "proofs", json_array());
	while (!failed && json_array_size(keys) > 0)
		failed = add_proof(cli, form, keys);
	json_decref(keys);
	return failed ? failed : add_epochs(cli, form);
}

int ballot_form_show(struct cli *cli,
		     void (*show)(struct cli *cli, const json_t *proposal))
{
	struct err_text text = {""};
	struct public_key voter;
	json_t *account = NULL;
	json_t *form = NULL;
	uint32_t number;

	if (cli_word_ordinal(cli, 0, "proposals", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	if (cli->format != FORMAT_JSON)
		return cli_fail_code(cli, ERR_USAGE, "--voter needs -o json");

	int failed = id_account(cli, cli_option(cli, "voter"), &voter);

	if (!failed)
		failed = cli_call(cli, "voter.get", id_params_account(&voter),
				  &account);
	json_decref(account);
	if (!failed)
		failed = cli_call(cli, "proposal.get",
				  cli_params_number("proposal", number), &form);
	if (!failed)
		failed = complete(cli, form, number, &voter);
	if (!failed)
		return cli_emit(cli, form, show);
	json_decref(form);
	return failed;
}

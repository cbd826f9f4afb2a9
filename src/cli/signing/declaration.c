#include "cli/signing/declaration.h"

#include "base/clock.h"
#include "cli/core/people.h"

#define POLL_MS 100U

/* An owner cannot be corrected. Seven of eight mistyped keys are unusable. */
enum err declaration_find_owner(const struct cli *cli, struct public_key *out,
				const char *given,
				const struct public_key *node,
				struct err_text *text)
{
	const enum err e = people_key(out, given)
				   ? ERR_OK
				   : cli_find_key(out, cli->keys, given, text);

	if (e)
		return e;
	if (!public_key_is_usable(out))
		return err_set(text, ERR_USAGE,
			       "%.66s is not a valid public key; copy the "
			       "owner's key from \"bcai-gov key show\"",
			       given);
	if (node && public_key_equal(out, node))
		return err_set(
			text, ERR_USAGE,
			"--owner must differ from the node key, or anyone "
			"who steals the node key would also be its owner");
	return ERR_OK;
}

static int await_checkpoint(struct cli *cli, struct payload_declare *d)
{
	const uint64_t until_ms = clock_mono_ms() + cli->timeout_ms;

	for (;;) {
		json_t *list = NULL;
		const int failed =
			cli_call(cli, "validator.list", json_object(), &list);

		if (failed)
			return failed;

		const bool found = json_get_hash(
			json_object_get(list, "checkpoint"), &d->checkpoint);

		d->height = json_get_number(list, "checkpoint_height");
		json_decref(list);
		if (found)
			return CLI_EXIT_OK;
		if (cli->dry_run || clock_mono_ms() >= until_ms)
			return cli_fail_with(
				cli, ERR_NOT_READY,
				"the network has no checkpoint yet, and a "
				"declaration must refer to one",
				"a checkpoint follows the first transaction; "
				"run the command without --dry-run, when "
				"\"bcai-gov ready\" succeeds");
		clock_sleep_ms(POLL_MS);
	}
}

int declaration_fill(struct cli *cli, struct payload_declare *d)
{
	json_t *status = NULL;
	int failed = await_checkpoint(cli, d);

	if (!failed)
		failed = cli_call(cli, "node.status", NULL, &status);
	if (failed)
		return failed;
	d->protocol = (uint32_t)json_get_number(
		json_object_get(status, "protocol"), "version");
	json_decref(status);
	return CLI_EXIT_OK;
}

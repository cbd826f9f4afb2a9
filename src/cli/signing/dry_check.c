#include "cli/signing/dry_check.h"

#include "base/arena.h"
#include "base/assert.h"
#include "crypto/sign.h"

#include <stdlib.h>
#include <string.h>

/* `validator replace-key` first declares the node, which a dry run does not. */
static bool awaits_earlier_step(const struct cli *cli, enum err e)
{
	return e == ERR_NOT_DECLARED && cli->signer &&
	       strcmp(cli->signer, "node") == 0;
}

int dry_check(struct cli *cli, struct bytes raw, uint64_t invitations)
{
	uint8_t *copy = mem_copy(raw.data, raw.size);
	json_t *params = json_object(), *result = NULL;
	struct admin_error error;
	enum err e;

	assert(raw.size > SIGNATURE_BYTES); /* The signature comes last. */
	memset(copy + raw.size - SIGNATURE_BYTES, 0, SIGNATURE_BYTES);
	json_put(params, "tx", json_hex(copy, raw.size));
	free(copy);
	if (invitations > 0)
		json_put(params, "invitations", json_u64(invitations));
	e = cli_ask(cli, "tx.check", params, &result, &error);
	json_decref(result);
	if (!e)
		return CLI_EXIT_OK;
	if (e == ERR_UNREACHABLE || e == ERR_RPC_FORBIDDEN)
		cli_note(cli,
			 "warning: the transaction was not checked against "
			 "the ledger: %s",
			 e == ERR_UNREACHABLE
				 ? "no node is reachable"
				 : "this connection does not permit tx.check");
	else if (e == ERR_POWER_UNKNOWN)
		cli_note(cli,
			 "warning: the voting power is not attested yet; "
			 "run `bcai-gov power request` before `tx submit`");
	else if (awaits_earlier_step(cli, e))
		cli_note(cli,
			 "warning: the ledger can check this transaction only "
			 "after the command's earlier steps: %s",
			 error.message);
	else if (cli_takes(cli, "nonce") && cli_option(cli, "nonce"))
		cli_note(cli,
			 "warning: the node would refuse this transaction "
			 "now: %s",
			 error.message);
	else
		return cli_refused(cli, &error);
	return CLI_EXIT_OK;
}

#include "cli/signing/byte_budget.h"

#include "base/hex.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "governance/accounts/budget.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdio.h>

static json_t *lookup_voter(struct cli *cli, const struct public_key *account)
{
	char key[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(key, account->b, PUBLIC_KEY_BYTES);
	return rules_lookup(cli, "voter.get", cli_params_text("account", key));
}

/* Reputation decays at the same moment: the end of the governance epoch. */
uint64_t byte_budget_reset_ms(const json_t *voter)
{
	return json_get_number(json_object_get(voter, "reputation_decay"),
			       "at_ms");
}

void byte_budget_explain(struct cli *cli, const struct public_key *account,
			 struct admin_error *error)
{
	json_t *voter = lookup_voter(cli, account);

	if (byte_budget_reset_ms(voter) > 0)
		snprintf(error->hint, sizeof(error->hint),
			 "the budget resets at %s; until then you can still "
			 "vote, object and appeal, and change a ballot without "
			 "--reason",
			 show_time(byte_budget_reset_ms(voter)));
	json_decref(voter);
}

int byte_budget_check(struct cli *cli, const struct tx *tx, uint64_t now_ms)
{
	const size_t size = budget_charge_of(&tx->payload, tx->raw.size);
	char text[ERR_TEXT_BYTES];
	struct admin_error error;
	uint64_t used, limit;
	json_t *voter;

	if (!budget_always_charges(&tx->payload, tx->raw.size))
		return CLI_EXIT_OK;
	voter = lookup_voter(cli, &tx->account);
	/* An idle network may not have begun the next epoch yet. */
	used = now_ms < byte_budget_reset_ms(voter)
		       ? json_get_number(voter, "bytes_used")
		       : 0;
	limit = json_get_number(voter, "bytes_limit");
	json_decref(voter);
	/* A holder's limit can rise with the power that is requested next. */
	if (limit == 0 || used + size <= limit || cli_power_token(cli))
		return CLI_EXIT_OK;
	snprintf(text, sizeof(text),
		 "it has used %" PRIu64 " of %" PRIu64 " bytes "
		 "(account.bytes_per_epoch), and this transaction has %zu",
		 used, limit, size);
	cli_error_set(&error, ERR_BYTE_BUDGET, text);
	byte_budget_explain(cli, &tx->account, &error);
	return cli_refused(cli, &error);
}

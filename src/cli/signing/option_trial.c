/* Warnings from the simulation of an election's options. */
#include "cli/signing/option_trial.h"

#include "admin/json/action_json.h"
#include "admin/json/definition_json.h"
#include "cli/core/render.h"
#include "governance/proposals/contents.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* Returns NULL if the actions use no chain. Only the type emergency would
 * change the result, and an election cannot have it. */
static json_t *simulate(struct cli *cli, const struct action_list *actions)
{
	size_t size = 0;
	uint8_t *layout = contents_pack(actions, &size);
	json_t *list = actions_value(actions, TOKEN_UNIT_UNKNOWN);
	json_t *result =
		cli_simulate(cli, list,
			     json_pack("{ssso}", "type", "treasury", "actions",
				       json_hex(layout, size)));

	json_decref(list);
	free(layout);
	return result;
}

/* Returns false if the node could not simulate. */
static bool report(struct cli *cli, const char *subject, const json_t *result)
{
	const json_t *error = json_object_get(result, "error");
	struct err_text reason;

	snprintf(reason.text, sizeof(reason.text), "%s",
		 error ? json_get_text(error, "message")
		       : json_get_text(result, "reason"));
	make_harmless(reason.text);
	if (error)
		cli_note(cli, "warning: the simulation stopped at %s: %s",
			 subject, reason.text);
	else if (result && !json_get_flag(result, "ok"))
		cli_note(cli, "warning: %s would fail on the chain now: %s",
			 subject, reason.text);
	return !error;
}

/* Simulate the most that the winners can receive, as one payment. */
static void try_total(struct cli *cli, const struct election_definition *d,
		      struct action payment, uint64_t total)
{
	char money[DEFINITION_MONEY_BYTES];
	char text[2 * DEFINITION_MONEY_BYTES];

	snprintf(text, sizeof(text), "%" PRIu64 "e%u", total,
		 d->asset_decimals - d->decimals);
	if (!u256_parse_amount(&payment.transfer.amount, text))
		return;

	json_t *result = simulate(cli, &(struct action_list){&payment, 1});

	definition_money(money, d, total);
	snprintf(text, sizeof(text), "payments of %s in total", money);
	report(cli, text, result);
	json_decref(result);
}

void option_trial_warn(struct cli *cli, const struct action_list *actions)
{
	struct election_definition d;
	struct action payment = {0};
	uint64_t paid[COUNT_OPTIONS_MAX] = {0};

	if (!election_of_actions(&d, actions))
		return;
	for (uint32_t i = 0; i < d.option_count; i++) {
		struct action room[ACTIONS_MAX];
		struct action_list own =
			election_option_actions(&d.options[i], room);
		json_t *result = simulate(cli, &own);
		char subject[32];

		for (uint32_t k = 0;
		     json_get_flag(result, "ok") && k < own.count; k++) {
			if (room[k].kind == ACTION_TRANSFER) {
				payment = room[k];
				paid[i] = d.options[i].cost;
			}
		}
		snprintf(subject, sizeof(subject), "option %u", i + 1);

		bool has_run = report(cli, subject, result);

		json_decref(result);
		if (!has_run)
			return;
	}

	uint64_t total = election_winners_bound(&d, paid);

	if (total > 0)
		try_total(cli, &d, payment,
			  total < d.budget ? total : d.budget);
}

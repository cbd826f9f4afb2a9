#include "cli/signing/earlier_ballots.h"

#include "base/hex.h"
#include "cli/signing/agenda.h"
#include "cli/signing/early_end_notes.h"
#include "cli/signing/sign.h"

#include <inttypes.h>

static const json_t *find_standing(const json_t *agenda, uint32_t proposal)
{
	const json_t *row;
	size_t i;

	json_array_foreach (agenda, i, row) {
		if (json_get_number(row, "proposal") == proposal)
			return row;
	}
	return NULL;
}

void earlier_ballots_note(struct cli *cli, const struct payload_vote *vote)
{
	const char *as = cli_option(cli, "as");
	char account[2 * PUBLIC_KEY_BYTES + 1];
	struct public_key voter;
	json_t *agenda;

	if (cli->format != FORMAT_TABLE || !as || cli_option(cli, "only") ||
	    cli_signs_offline(cli) || cli_find_key(&voter, cli->keys, as, NULL))
		return;
	hex_encode(account, voter.b, PUBLIC_KEY_BYTES);
	agenda = agenda_as_reported(cli, account);
	for (uint32_t i = 0; i < vote->count; i++) {
		const json_t *standing =
			find_standing(agenda, vote->ballots[i].proposal);
		const json_t *earlier = json_object_get(standing, "ballot");

		if (json_is_object(earlier))
			cli_note(cli,
				 "the node reports %s on proposal #%" PRIu32
				 ", which this ballot replaces",
				 *json_get_text(earlier, "proxy")
					 ? "a ballot that your proxy cast for "
					   "you"
					 : "an earlier ballot of yours",
				 vote->ballots[i].proposal);
		early_end_note_ballot(cli, standing, &vote->ballots[i]);
	}
	json_decref(agenda);
}

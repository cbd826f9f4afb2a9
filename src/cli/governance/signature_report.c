#include "cli/governance/signature_report.h"

#include <inttypes.h>
#include <stdio.h>

#define NAMES_MAX 10U

static uint64_t count(const json_t *tally, const char *name)
{
	return json_get_number(json_object_get(tally, "signatures"), name);
}

enum err signature_report_require(struct cli *cli, const json_t *tally,
				  struct err_text *text)
{
	const uint64_t ballots =
		count(tally, "ballots") - count(tally, "signed_ballots");
	const uint64_t delegations = count(tally, "delegations") -
				     count(tally, "signed_delegations");

	if (!cli_flag(cli, "require-signatures") || (!ballots && !delegations))
		return ERR_OK;
	return err_set(text, ERR_CHECK_FAILED,
		       "the vote record lacks the signatures of %s and %s",
		       show_some(ballots, "ballot"),
		       show_some(delegations, "delegated vote"));
}

static const json_t *other_keys(const json_t *tally)
{
	return json_object_get(json_object_get(tally, "signatures"),
			       "other_keys");
}

static void show_share(const json_t *tally, uint64_t good, uint64_t all,
		       const char *claim)
{
	if (good < all)
		printf("warning: %s of %s %s; the validators could have forged "
		       "the others\n",
		       show_count(good), show_count(all), claim);
	else if (all > 0)
		printf("%s of %s %s %s\n", show_count(good), show_count(all),
		       claim,
		       json_array_size(other_keys(tally)) > 0
			       ? "(see the warning below)"
			       : show_mark(true));
}

static void show_voter(const json_t *tally, size_t i)
{
	const json_t *name =
		json_array_get(json_object_get(tally, "other_key_names"), i);

	if (json_is_string(name))
		fputs(json_string_value(name), stdout);
	else
		printf("account %" PRIu64,
		       (uint64_t)json_integer_value(
			       json_array_get(other_keys(tally), i)));
}

static void show_other_keys(const json_t *tally)
{
	const json_t *voters = other_keys(tally);
	const size_t all = json_array_size(voters);

	if (all == 0)
		return;
	printf("warning: a former or pending key of a member or proxy is "
	       "behind %s. That is normal after a change of device, but the "
	       "validators could have invented the key; ask these members to "
	       "confirm",
	       show_some(all, "vote"));
	for (size_t i = 0; i < all && i < NAMES_MAX; i++) {
		fputs(i ? ", " : ": ", stdout);
		show_voter(tally, i);
	}
	puts(all > NAMES_MAX ? ", …" : "");
}

void signature_report_show(const json_t *tally)
{
	const json_t *hidden = json_object_get(tally, "verified");
	const char *claim = "ballots are signed by their voters";

	if (json_array_size(other_keys(tally)) > 0)
		claim = "ballots have valid signatures";
	else if (json_get_number(hidden, "proxy_ballots") > 0)
		claim = "ballots are signed by their voters or proxies";
	show_share(tally, count(tally, "signed_ballots"),
		   count(tally, "ballots"), claim);
	show_share(tally, count(tally, "signed_delegations"),
		   count(tally, "delegations"),
		   "delegated votes have signed delegations");
	if (count(tally, "signed_ballots") < count(tally, "ballots"))
		puts("note: a node has no signatures from before release 0.5.0 "
		     "or its state sync; another node may have them");
	show_other_keys(tally);
	printf("certified by the validators, not verified again: voting power, "
	       "the owners of keys, %sand that no ballot or revocation is "
	       "missing\n",
	       hidden ? "the trustees and their signatures, " : "");
}

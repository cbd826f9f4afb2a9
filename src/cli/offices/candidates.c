/* The list of candidates of an office until voting opens. */
#include "cli/offices/offices.h"

#include "cli/core/names.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static uint64_t endorsers_of_key(const json_t *endorsed, const json_t *key)
{
	const json_t *row = NULL;
	size_t i = 0;

	json_array_foreach (endorsed, i, row)
		if (json_equal(json_object_get(row, "account"), key))
			return json_get_number(row, "endorsers");
	return 0;
}

/* A holder can choose any free name, and endorsers need the full address. */
static void show_identity(struct cli *cli, const char *account)
{
	const char *address = show_holder(account);

	if (address == account)
		printf("  %s: ", show_account(cli, account));
	else if (names_find(cli, account))
		printf("  %s (%s): ", address, show_account(cli, account));
	else
		printf("  %s: ", address);
}

/* Print the candidate's name, and return the number of endorsers. */
static uint64_t introduce(struct cli *cli, const json_t *office,
			  const json_t *option)
{
	/* An option keeps a key that its candidate has since replaced. */
	json_t *member = rules_lookup(
		cli, "member.get",
		cli_params_text("account", json_get_text(option, "account")));
	const json_t *key =
		json_object_get(member ? member : option, "account");
	const uint64_t count =
		endorsers_of_key(json_object_get(office, "endorsed"), key);

	names_learn(member);
	show_identity(cli, json_get_text(member ? member : option, "account"));
	json_decref(member);
	return count;
}

/* Returns whether the candidate can win if the list does not change. */
static bool show_candidate(struct cli *cli, const json_t *office,
			   const json_t *option, const char *consent,
			   bool is_qualified)
{
	const bool is_shortlisting =
		json_get_number(office, "shortlist_places") > 0;
	const uint64_t needed = is_shortlisting || is_qualified
					? 0
					: json_get_number(office, "endorsers");
	const uint64_t count = introduce(cli, office, option);
	const bool accepted = strcmp(consent, "accepted") == 0;

	if (strcmp(consent, "declined") == 0) {
		puts("withdrawn");
		return false;
	}
	fputs(accepted ? "candidate" : "has not consented yet", stdout);
	if (is_shortlisting)
		printf(", %s", show_some(count, "endorser"));
	if (needed > 0)
		printf(", %" PRIu64 " of %s %s", count,
		       show_some(needed, "endorser"),
		       show_mark(count >= needed));
	putchar('\n');
	return accepted && count >= needed;
}

void office_show_candidates(struct cli *cli, const json_t *office)
{
	json_t *election = rules_lookup(
		cli, "election.get",
		cli_params_number("proposal",
				  json_get_number(office, "proposal")));
	const json_t *definition = json_object_get(election, "definition");
	const json_t *options = json_object_get(definition, "options");
	const json_t *consents = json_object_get(election, "consents");
	const uint64_t threshold = json_get_number(definition, "threshold");
	const uint64_t needed = threshold > 0 ? threshold : 1;
	uint64_t ready = 0;

	for (size_t i = 0; i < json_array_size(options); i++)
		ready += show_candidate(
			cli, office, json_array_get(options, i),
			json_get_text(json_array_get(consents, i), "consent"),
			i < json_get_number(election, "qualified_options"));
	if (!election)
		puts("  the list of candidates is unavailable");
	else if (ready < needed)
		printf("  the election needs %s to take effect\n",
		       show_some(needed - ready, "more valid candidate"));
	json_decref(election);
}

#include "cli/governance/signature_report.h"

#include "cli/governance/certified_rules.h"

#include <inttypes.h>
#include <stdio.h>

#define NAMES_MAX	   50U
#define BALLOTS_SIGNED	   "ballots are signed by their voters"
#define DELEGATIONS_SIGNED "delegated votes have signed delegations"
#define SIGNED_LATE                                                            \
	"the ballot or delegation of %s was signed too late for the "          \
	"certified voting period"
#define OR_TRUST                                                               \
	"; --trust-validators accepts the validators' certificate alone"
#define NO_REMEDY  "no record of this vote can complete the proof" OR_TRUST
#define SAVE_AGAIN "save the record again with this release" OR_TRUST
#define OTHER_NODE                                                             \
	"run `tally --save-record` against a node that applied the vote's "    \
	"blocks, without a later state sync, and keeps vote "                  \
	"signatures" OR_TRUST

static uint64_t count(const json_t *tally, const char *name)
{
	return json_get_number(json_object_get(tally, "signatures"), name);
}

static const json_t *binding(const json_t *tally, const char *name)
{
	return json_object_get(json_object_get(tally, "binding"), name);
}

static uint64_t ballots_with_id(const json_t *tally)
{
	return (uint64_t)json_integer_value(binding(tally, "ballots_with_id"));
}

static uint64_t late_votes(const json_t *tally)
{
	return (uint64_t)json_integer_value(binding(tally, "late_votes"));
}

/* Returns why the text is not bound to the voters' signatures, or NULL. */
static const char *text_gap(const json_t *tally)
{
	if (!json_is_true(binding(tally, "id_verified")))
		return "the record lacks the proposer's key; save it again "
		       "with "
		       "this release";
	if (ballots_with_id(tally) < count(tally, "signed_ballots"))
		return "some ballots name the proposal only by its number";
	if (ballots_with_id(tally) < count(tally, "ballots"))
		return late_votes(tally) > 0
			       ? "some ballots were not signed in time"
			       : "some ballots lack their signatures";
	return NULL;
}

bool signature_report_gap(struct proof_gap *gap, const json_t *tally)
{
	const uint64_t ballots =
		count(tally, "ballots") - count(tally, "signed_ballots");
	const uint64_t delegations = count(tally, "delegations") -
				     count(tally, "signed_delegations");

	if (late_votes(tally) > 0)
		return gap_certified(gap, NO_REMEDY, SIGNED_LATE,
				     show_some(late_votes(tally), "voter"));
	if (ballots || delegations)
		return gap_certified(
			gap, OTHER_NODE,
			"the vote record lacks the signatures of %s and %s",
			show_some(ballots, "ballot"),
			show_some(delegations, "delegated vote"));
	if (text_gap(tally))
		return gap_certified(
			gap,
			json_is_true(binding(tally, "id_verified"))
				? NO_REMEDY
				: SAVE_AGAIN,
			"the text is not bound to the voters' signatures: %s",
			text_gap(tally));
	return json_is_true(binding(tally, "lacks_rules")) &&
	       gap_certified(gap, SAVE_AGAIN,
			     "the vote record omits some of the vote's rules");
}

static void warn_of_share(uint64_t good, uint64_t all, const char *claim)
{
	if (good < all)
		printf("warning: %s of %s %s; the validators could have forged "
		       "the others\n",
		       show_count(good), show_count(all), claim);
}

static void show_share(uint64_t good, uint64_t all, const char *claim)
{
	warn_of_share(good, all, claim);
	if (good >= all && all > 0)
		printf("%s of %s %s %s\n", show_count(good), show_count(all),
		       claim, show_mark(true));
}

static void warn_of_binding(const json_t *tally)
{
	if (late_votes(tally) > 0)
		printf("warning: " SIGNED_LATE "\n",
		       show_some(late_votes(tally), "voter"));
	if (text_gap(tally))
		printf("warning: the validators could have replaced the text, "
		       "actions or options: %s\n",
		       text_gap(tally));
	if (json_is_true(binding(tally, "lacks_rules")))
		puts("warning: the record omits rules that can decide the "
		     "outcome; save it again with this release");
}

static void show_bound_text(const json_t *tally)
{
	if (count(tally, "ballots") == 0)
		puts("note: nobody voted, so no signature covers the text");
	else
		printf("the text, actions and options are those that the "
		       "voters signed %s\n",
		       show_mark(true));
}

void signature_report_show_warnings(const json_t *tally)
{
	warn_of_share(count(tally, "signed_ballots"), count(tally, "ballots"),
		      BALLOTS_SIGNED);
	warn_of_share(count(tally, "signed_delegations"),
		      count(tally, "delegations"), DELEGATIONS_SIGNED);
	warn_of_binding(tally);
}

static void show_changed_keys(const json_t *members)
{
	const size_t all = json_array_size(members);

	if (all == 0)
		return;
	fputs("note: the validators certify a former or pending key, as after "
	      "a change of device, for",
	      stdout);
	for (size_t i = 0; i < all && i < NAMES_MAX; i++) {
		const json_t *member = json_array_get(members, i);

		fputs(i ? ", " : " ", stdout);
		if (*json_get_text(member, "name"))
			put_folded(json_get_text(member, "name"));
		else
			printf("account %" PRIu64,
			       json_get_number(member, "index"));
	}
	if (all > NAMES_MAX)
		printf(" and %zu more (see -o json)", all - NAMES_MAX);
	putchar('\n');
}

void signature_report_show(const json_t *tally)
{
	const json_t *hidden = json_object_get(tally, "verified");

	show_share(count(tally, "signed_ballots"), count(tally, "ballots"),
		   json_get_number(hidden, "proxy_ballots") > 0
			   ? BALLOTS_SIGNED " or proxies"
			   : BALLOTS_SIGNED);
	show_share(count(tally, "signed_delegations"),
		   count(tally, "delegations"), DELEGATIONS_SIGNED);
	if (!text_gap(tally))
		show_bound_text(tally);
	warn_of_binding(tally);
	certified_rules_show(tally);
	printf("certified by the validators, not verified again: voting power, "
	       "the owners of keys, %sand that no ballot or revocation is "
	       "missing\n",
	       hidden ? "the trustees and their signatures, " : "");
	show_changed_keys(binding(tally, "changed_keys"));
}

/* The certified rules in the verdict on a vote record. SPEC proofs 6.14. */
#include "cli/governance/certified_rules.h"

#include "cli/core/amounts.h"
#include "cli/core/render.h"
#include "cli/governance/tally.h"
#include "governance/voting/tally.h"

#include <stdio.h>
#include <string.h>

static uint64_t number_in(const json_t *o, const char *part, const char *name)
{
	return json_get_number(json_object_get(o, part), name);
}

static void show_base(const json_t *set)
{
	const json_t *eligible = json_object_get(set, "eligible");
	const char *mechanism = json_get_text(set, "mechanism");

	if (strcmp(mechanism, mechanism_name(MECHANISM_HEADS)) == 0)
		printf("%s, so %s",
		       show_some(json_get_number(eligible, "weight"), "member"),
		       show_count(number_in(set, "quorum", "required")));
	else if (json_is_null(json_object_get(eligible, "voters")))
		printf("a supply of %s",
		       amounts_show_power(json_get_text(eligible, "weight"),
					  set));
	else
		printf("the %s voting power of %s", mechanism,
		       show_some(json_get_number(eligible, "voters"), "voter"));
}

static void show_thresholds(const json_t *set)
{
	const uint64_t needed = number_in(set, "approval", "ballots_needed");
	const char *floor =
		json_get_text(json_object_get(set, "floor"), "required");

	printf("  approval    %s", tally_approval_rule(set));
	if (needed > 0)
		printf(", with at least %s in favour",
		       show_some(needed, "ballot"));
	printf("\n  quorum      %s of ",
	       show_bp(number_in(set, "quorum", "bp")));
	show_base(set);
	printf("; it counts %s\n", tally_quorum_ballots(set));
	if (strcmp(floor, "0") != 0)
		printf("  floor       %s\n", amounts_show_power(floor, set));
}

static void show_labels(const char *heading, const json_t *labels)
{
	for (size_t i = 0; i < json_array_size(labels); i++)
		printf("%s\"%s\"", i ? ", " : heading,
		       json_string_value(json_array_get(labels, i)));
	if (json_array_size(labels) > 0)
		putchar('\n');
}

static void show_election(const json_t *tally)
{
	const json_t *facts = json_object_get(tally, "certified");
	const uint64_t support_bp = json_get_number(tally, "min_support_bp");

	printf("  winners     need %s",
	       json_get_flag(json_object_get(tally, "election"),
			     "needs_majority")
		       ? "an absolute majority"
		       : "no absolute majority");
	if (support_bp > 0)
		printf("; the minimum support is %s", show_bp(support_bp));
	putchar('\n');
	show_labels("  withdrawn   for lack of consent: ",
		    json_object_get(facts, "withdrawn"));
	show_labels("  tie order   ", json_object_get(facts, "tie_order"));
}

static void show_proxies(uint64_t most)
{
	if (most > 0)
		printf("  proxies     a member carries up to %s; the record "
		       "does not state how many are allowed\n",
		       show_some(most, "delegated vote"));
}

void certified_rules_show(const json_t *tally)
{
	const json_t *further = json_object_get(tally, "further");
	const uint64_t cap_bp =
		number_in(tally, "certified", "delegation_cap_bp");

	puts("the outcome depends on these rules, which only the validators "
	     "certify; compare them with your statutes and list of members:");
	show_thresholds(tally);
	for (size_t i = 0; i < json_array_size(further); i++)
		show_thresholds(json_array_get(further, i));
	if (strcmp(json_get_text(tally, "mechanism"),
		   mechanism_name(MECHANISM_HEADS)) != 0)
		puts("  weights     the mechanism and each ballot's own and "
		     "delegated voting power are only certified; false weights "
		     "could change the outcome");
	else
		show_proxies(number_in(tally, "certified", "most_proxies"));
	printf("  voting      from %s",
	       show_time(number_in(tally, "certified", "voting_start_ms")));
	printf(" until %s%s\n",
	       show_time(number_in(tally, "certified", "voting_end_ms")),
	       json_get_flag(tally, "ended_early")
		       ? ", when the outcome was certain"
		       : "");
	if (cap_bp < BP_ONE)
		printf("  delegates   each carries at most %s of all voting "
		       "power\n",
		       show_bp(cap_bp));
	if (json_object_get(tally, "election"))
		show_election(tally);
	if (json_get_flag(tally, "advisory"))
		puts("  effect      none, because the vote is advisory");
	if (json_get_number(tally, "ratifies"))
		puts("  effect      a ratification, whose actions run if it is "
		     "rejected");
}

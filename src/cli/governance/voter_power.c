#include "cli/governance/voter_power.h"

#include "cli/core/amounts.h"
#include "base/network_time.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/members/explain.h"
#include "cli/governance/tally.h"
#include "cli/signing/resolve_id.h"
#include "cli/elections/summary.h"
#include "cli/core/choices.h"
#include "cli/governance/representation.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char *tokens_of(const json_t *o, const char *member)
{
	return amounts_show_power(json_get_text(o, member), o);
}

/* In a one-member-one-vote network, the ledger stores each vote as one unit of
 * stake. */
static const char *stake_of(const json_t *o, bool heads)
{
	return heads ? show_some(json_get_number(o, "stake"), "vote")
		     : tokens_of(o, "stake");
}

static void show_probation_end(const json_t *obstacle)
{
	if (json_get_number(obstacle, "until_ms"))
		printf("probation   ends for proposals, and appealed acts, "
		       "that date from %s or later\n",
		       show_time(json_get_number(obstacle, "until_ms")));
}

static void show_obstacle(const json_t *x, bool heads)
{
	static const char *const SENTENCES[][2] = {
		{"excluded", "the account is excluded; ask a registrar"},
		{"no_member", "the account is not a member; ask a registrar"},
		{"invited",
		 "this key belongs to an invitation; accept it first"},
		{"no_link",
		 "the member's link no longer works; ask a registrar "
		 "for a new link"},
		{"pending_key",
		 "until its recovery takes effect, this key casts only a first "
		 "ballot on resolutions and named offices"},
		{"new_key", "the key was replaced after voting opened; it "
			    "counts in later votes"},
		{"came_later", "the voting power arrived after voting opened; "
			       "it counts in later votes"},
		{"probation", "the member joined too recently for this kind of "
			      "vote (register.probation_ms)"},
		{"power_unknown",
		 "not attested yet; voting requests it from the validators"},
		{"no_reputation",
		 "this vote is weighted by reputation, and the account has "
		 "none; a proposal can award some"},
	};
	const char *why = json_get_text(x, "why");

	if (heads && strcmp(why, "came_later") == 0) {
		puts("no power    the account was not a member when voting "
		     "opened; it can take part in later votes");
		return;
	}
	if (strcmp(why, "maturing") == 0)
		printf("no power    the stake is not mature yet; it counts in "
		       "votes that open from %s\n",
		       show_time(json_get_number(x, "until_ms")));
	if (strcmp(why, "too_little_stake") == 0)
		printf("no power    the account needs another %s\n",
		       tokens_of(x, "stake"));
	for (size_t i = 0; i < sizeof(SENTENCES) / sizeof(SENTENCES[0]); i++)
		if (strcmp(why, SENTENCES[i][0]) == 0)
			printf("no power    %s\n", SENTENCES[i][1]);
	if (strcmp(why, "probation") == 0)
		show_probation_end(x);
}

/* --- In one vote --- */

/* Print the start of a line: the stake and, once voting on `proposal` has
 * opened, its share of the total voting power. */
static void put_power(struct cli *cli, const char *label, const json_t *power,
		      uint64_t proposal, bool heads)
{
	const char *share = heads ? NULL
				  : tally_share(cli, proposal,
						json_get_text(power, "weight"));

	printf("%-12s%s", label, stake_of(power, heads));
	if (share)
		printf(" (%s of the voting power)", share);
}

static void show_loan(struct cli *cli, const json_t *loan, const json_t *vote,
		      bool heads)
{
	const char *carrier = json_get_text(loan, "carrier");

	put_power(cli, "delegated", loan, json_get_number(vote, "proposal"),
		  heads);
	printf(" to %s", show_account(cli, json_get_text(loan, "to")));
	representation_put_chain(cli, loan);
	fputs(": ", stdout);
	if (carrier[0])
		printf(choice_in_election(vote) ||
				       *json_get_text(vote, "privacy")
			       ? "%s voted (%s); your own ballot would "
				 "override that\n"
			       : "%s voted %s; your own ballot would override "
				 "that\n",
		       show_account(cli, carrier), choice_text(vote, loan));
	else if (json_get_flag(loan, "stranded"))
		puts("no delegate can vote on this proposal; vote yourself");
	else
		puts("no delegate has voted yet");
}

static void show_choice(struct cli *cli, const json_t *subject,
			const json_t *ballot)
{
	const char *choice = summary_ballot(cli, subject, ballot);

	printf("ballot      %s, in block %s\n", choice,
	       show_count(json_get_number(ballot, "height")));
	if (*json_get_text(ballot, "proxy"))
		printf("cast by     the proxy %s; during voting, your own "
		       "ballot replaces it\n",
		       show_account(cli, json_get_text(ballot, "proxy")));
	if (json_get_text(ballot, "reason")[0]) {
		fputs("reason      ", stdout);
		put_indented(json_get_text(ballot, "reason"), 12);
	}
}

static void show_heading(const json_t *vote)
{
	const char *state = json_get_text(vote, "state");

	printf("#%-11" PRIu64, json_get_number(vote, "proposal"));
	put_folded(json_get_text(vote, "title"));
	putchar('\n');
	if (json_get_flag(vote, "waits_for_slot"))
		puts("opens       when a voting slot is free");
	else if (json_get_flag(vote, "awaits_chair"))
		puts("opens       when the meeting's chair opens it");
	else if (strcmp(state, "submitted") == 0 &&
		 *json_get_text(vote, "privacy") &&
		 json_get_number(vote, "voting_start_ms") <= network_time_ms())
		puts("opens       as soon as its trustees have generated the "
		     "key");
	else if (strcmp(state, "submitted") == 0)
		printf("opens       %s\n",
		       show_time(json_get_number(vote, "voting_start_ms")));
	else if (strcmp(state, "voting") == 0)
		printf("open until  %s%s\n",
		       show_time(tally_shown_end_ms(vote)),
		       tally_end_suffix(vote));
	else
		printf("state       %s\n", state);
	if (*json_get_text(vote, "privacy"))
		printf("privacy     %s\n", json_get_text(vote, "privacy"));
}

static void show_election(const json_t *vote)
{
	const json_t *election = json_object_get(vote, "election");
	const json_t *candidacy = json_object_get(vote, "candidacy");
	const uint64_t number = json_get_number(vote, "proposal");

	if (choice_in_election(vote))
		printf("election    %s, %s; see election show %" PRIu64 "\n",
		       json_get_text(election, "method"),
		       show_some(json_get_number(election, "options"),
				 "option"),
		       number);
	if (candidacy)
		printf("candidacy   %s; see election consent %" PRIu64 "\n",
		       json_get_text(candidacy, "consent"), number);
}

static void show_borrowed(struct cli *cli, const json_t *borrowed,
			  uint64_t proposal, bool heads)
{
	const char *weight = json_get_text(borrowed, "weight");
	const char *counted = json_get_text(borrowed, "counted");

	if (parse_u128(weight) == 0)
		return;
	put_power(cli, "received", borrowed, proposal, heads);
	if (strcmp(weight, counted) != 0)
		printf(", of which %s is within the delegation cap",
		       show_percent(counted, weight));
	putchar('\n');
}

/* Print the delegated voting power that counts with a ballot, if any. */
static void show_delegated(struct cli *cli, const json_t *o, bool heads)
{
	const char *weight = json_get_text(o, "delegated"), *share;

	if (!weight[0])
		return;
	if (heads) {
		printf("received    %s\n",
		       show_some(json_get_number(o, "delegated"), "vote"));
		return;
	}
	share = tally_share(cli, json_get_number(o, "proposal"), weight);
	printf("received    %s of the voting power\n",
	       share ? share : "an unknown share");
}

static void show_standing(struct cli *cli, const json_t *vote, bool heads)
{
	const json_t *own = json_object_get(vote, "own"), *loan;
	const json_t *ballot = json_object_get(vote, "ballot");
	const json_t *obstacle = json_object_get(vote, "obstacle");
	const uint64_t proposal = json_get_number(vote, "proposal");
	size_t i;

	show_heading(vote);
	show_election(vote);
	tally_show_overdue(cli, vote, 12);
	if (json_is_object(own)) {
		put_power(cli, "own", own, proposal, heads);
		putchar('\n');
	}
	json_array_foreach (json_object_get(vote, "lent"), i, loan)
		show_loan(cli, loan, vote, heads);
	show_borrowed(cli, json_object_get(vote, "borrowed"), proposal, heads);
	show_delegated(cli, vote, heads);
	if (json_get_text(vote, "voting_key")[0])
		printf("key         the recovery is too recent for this vote, "
		       "so only "
		       "the former key %s casts the ballot\n",
		       json_get_text(vote, "voting_key"));
	if (!json_get_text(vote, "voting_key")[0] ||
	    strcmp(json_get_text(obstacle, "why"), "new_key") != 0)
		show_obstacle(obstacle, heads);
	else
		show_probation_end(obstacle);
	if (json_get_flag(vote, "proxy_ignored"))
		puts("proxy       does not count in this vote, because a "
		     "recently recovered key gave it");
	if (json_get_flag(vote, "recent") && !json_is_object(ballot))
		puts("recent      this ballot counts, and makes the result "
		     "wait "
		     "for appeals");
	if (json_is_object(ballot))
		show_choice(cli, vote, ballot);
	else if (json_get_flag(vote, "may_vote"))
		puts("ballot      none yet");
}

void voter_show_agenda(struct cli *cli, const json_t *list)
{
	bool heads = cli_counts_heads(cli);
	const json_t *vote;
	size_t i;

	if (json_array_size(list) == 0)
		puts("no open or upcoming votes");
	json_array_foreach (list, i, vote) {
		if (i > 0)
			putchar('\n');
		show_standing(cli, vote, heads);
	}
}

void voter_show_ballot(struct cli *cli, const json_t *ballot)
{
	show_choice(cli, ballot, ballot);
	put_power(cli, "own", ballot, json_get_number(ballot, "proposal"),
		  cli_counts_heads(cli));
	putchar('\n');
	show_delegated(cli, ballot, cli_counts_heads(cli));
	if (json_get_text(ballot, "tx")[0])
		printf("tx          %s\n", json_get_text(ballot, "tx"));
	else
		printf("tx          pruned with block %s; the ballot remains "
		       "valid\n",
		       show_thousands(json_get_text(ballot, "height")));
}

/* --- Now --- */

static void show_delegation(struct cli *cli, const json_t *d, bool heads)
{
	const json_t *type;
	size_t i;

	if (!json_get_text(d, "target")[0] || json_get_flag(d, "expired"))
		return;
	printf("delegated   %s to %s", stake_of(d, heads),
	       show_account(cli, json_get_text(d, "target")));
	json_array_foreach (json_object_get(d, "types"), i, type)
		printf("%s%s", i ? ", " : " for ", json_string_value(type));
	if (json_get_number(d, "expires_ms"))
		printf(" until %s",
		       show_time(json_get_number(d, "expires_ms")));
	putchar('\n');
}

/* Oldest first, so that the lots that are still maturing follow in date
 * order. */
static void show_matured(const json_t *v)
{
	const json_t *lots = json_object_get(v, "matured");

	if (json_get_number(v, "undated"))
		printf("undated     %s of mature stake whose date is not "
		       "recorded, such as stake from the genesis\n",
		       tokens_of(v, "undated"));
	for (size_t i = json_array_size(lots); i > 0; i--) {
		const json_t *lot = json_array_get(lots, i - 1);

		printf("matured     %s on %s\n", tokens_of(lot, "amount"),
		       show_time(json_get_number(lot, "mature_ms")));
	}
}

void voter_show_exclusion(struct cli *cli, const char *why)
{
	if (strcmp(why, "excluded") == 0 && explain_newest_rules(cli))
		puts("            a recent exclusion does not count in votes "
		     "on the register, nor in protected votes on authority; "
		     "see voter agenda");
}

static void show_castable(const json_t *v, bool heads)
{
	const uint64_t least = json_get_number(v, "castable_min");
	const uint64_t most = json_get_number(v, "castable");

	if (json_is_null(json_object_get(v, "castable")))
		puts("            direct delegations only, before the cap");
	if (!json_is_string(json_object_get(v, "castable")) ||
	    least == json_get_number(json_object_get(v, "borrowed"), "stake"))
		return;
	printf("counted     %s",
	       heads ? show_some(least, "vote") : tokens_of(v, "castable_min"));
	if (least < most)
		printf(" to %s, depending on the proposal type",
		       heads ? show_some(most, "vote")
			     : tokens_of(v, "castable"));
	putchar('\n');
}

bool voter_show_token_power(struct cli *cli, const json_t *v)
{
	const char *account = json_get_text(v, "account");

	if (!cli_power_token(cli))
		return false;
	if (show_holder(account) == account) {
		puts("power       none, because the account is not a token "
		     "holder's");
		return true;
	}

	json_t *holder = rules_lookup(cli, "power.holder",
				      cli_params_text("key", account));

	printf("address     %s\n", show_holder(account));
	printf("power       %s in the newest reading; see power show\n",
	       !holder				 ? "unknown"
	       : *json_get_text(holder, "power") ? tokens_of(holder, "power")
						 : "not requested");
	json_decref(holder);
	return true;
}

void voter_show_power(struct cli *cli, const json_t *v)
{
	const json_t *borrowed = json_object_get(v, "borrowed"), *row;
	bool heads = cli_counts_heads(cli);
	uint64_t principals = json_get_number(borrowed, "principals");
	size_t i;

	printf("account     %s\n",
	       show_account(cli, json_get_text(v, "account")));
	if (json_is_object(json_object_get(v, "vote"))) {
		show_standing(cli, json_object_get(v, "vote"), heads);
		return;
	}
	if (voter_show_token_power(cli, v))
		return;
	printf("own         %s\n", stake_of(v, heads));
	if (json_get_number(v, "reputation"))
		printf("reputation  %s\n",
		       show_amount(json_get_text(v, "reputation"), 3, "point"));
	if (json_get_number(v, "locked"))
		printf("locked      %s, still counted as voting power\n",
		       tokens_of(v, "locked"));
	if (!heads)
		show_matured(v);
	json_array_foreach (json_object_get(v, "maturing"), i, row)
		printf("matures     %s on %s\n", tokens_of(row, "amount"),
		       show_time(json_get_number(row, "mature_ms")));
	json_array_foreach (json_object_get(v, "lent"), i, row)
		show_delegation(cli, row, heads);
	if (principals > 0)
		printf("received    %s from %s\n", stake_of(borrowed, heads),
		       show_some(principals, "account"));
	show_castable(v, heads);
	representation_show_ended(cli, v, 12);
	show_obstacle(json_object_get(v, "obstacle"), heads);
	voter_show_exclusion(
		cli, json_get_text(json_object_get(v, "obstacle"), "why"));
}

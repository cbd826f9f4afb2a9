/* How a proposal stands. */
#include "cli/governance/tally.h"

#include "admin/json/hidden_json.h"
#include "admin/proven/recount.h"
#include "admin/proven/signature_workers.h"
#include "base/clock.h"
#include "base/network_time.h"
#include "base/text.h"
#include "base/u128.h"
#include "cli/core/amounts.h"
#include "cli/core/input.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/core/saved_responses.h"
#include "cli/governance/calls.h"
#include "cli/signing/obstacle.h"
#include "cli/signing/privacy.h"
#include "cli/signing/sign.h"
#include "governance/voting/tally.h"
#include "cli/elections/result.h"
#include "cli/elections/summary.h"
#include "cli/core/choices.h"
#include "cli/governance/hidden_record.h"
#include "cli/governance/record_download.h"
#include "cli/governance/record_source.h"
#include "cli/governance/repeat.h"
#include "cli/governance/review.h"
#include "cli/governance/signature_report.h"
#include "cli/meetings/meetings.h"
#include "cli/signing/payment_text.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define REPRESENTED_SHOWN 20U

static const json_t *member(const json_t *o, const char *a, const char *b)
{
	return json_object_get(json_object_get(o, a), b);
}

static const char *choice_weight(const json_t *tally, const char *choice,
				 const char *part)
{
	return json_get_text(member(tally, "choices", choice), part);
}

static bool is(const json_t *o, const char *a, const char *b)
{
	return json_is_true(member(o, a, b));
}

/* Return the total voting power of a proposal, or "" if it is unknown. The last
 * result is cached, because the total is fixed when voting opens. After a
 * timeout no more requests are sent, so that a long table does not wait once
 * for each row. */
static const char *total_power(struct cli *cli, uint64_t proposal)
{
	static char total[U128_TEXT_BYTES];
	static uint64_t cached;
	static bool timed_out;
	struct admin_error error;
	json_t *o = NULL;
	enum err e;

	if (proposal == 0 || timed_out)
		return "";
	if (proposal == cached)
		return total;
	cached = proposal;
	total[0] = '\0';
	e = cli_ask(cli, "proposal.get",
		    cli_params_number("proposal", proposal), &o, &error);
	timed_out = e == ERR_TIMEOUT;
	if (!e && json_get_number(o, "snapshot_height") > 0)
		snprintf(total, sizeof(total), "%s",
			 json_get_text(member(o, "tally", "eligible"),
				       "weight"));
	json_decref(o);
	return total;
}

const char *tally_share(struct cli *cli, uint64_t proposal, const char *weight)
{
	const char *total = total_power(cli, proposal);

	return parse_u128(total) > 0 ? show_percent(weight, total) : NULL;
}

static const char *share_cell(struct cli *cli, const json_t *row)
{
	const char *share = tally_share(cli, json_get_number(row, "proposal"),
					json_get_text(row, "weight"));

	return share ? share : "–";
}

static const char *delegated_cell(struct cli *cli, const json_t *row)
{
	const char *weight = json_get_text(row, "delegated"), *share;

	if (!weight[0])
		return "–";
	if (cli_counts_heads(cli))
		return show_thousands(weight);
	share = tally_share(cli, json_get_number(row, "proposal"), weight);
	return share ? share : "?";
}

static bool has_delegated(const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row) {
		if (json_get_text(row, "delegated")[0])
			return true;
	}
	return false;
}

int tally_power_columns(struct cli *cli, struct column out[2],
			const json_t *ballots)
{
	const bool heads = cli_counts_heads(cli);

	out[0] = (struct column){heads ? "VOTES" : "SHARE", "weight",
				 CELL_NUMBER, heads ? NULL : share_cell};
	out[1] = (struct column){"DELEGATED", "delegated", CELL_NUMBER,
				 delegated_cell};
	return has_delegated(ballots) ? 2 : 1;
}

/* SPEC members 7.1: every weight is then a number of members. */
static bool counts_heads(const json_t *tally)
{
	return strcmp(json_get_text(tally, "mechanism"),
		      "one-member-one-vote") == 0;
}

/* In an election, the three choices decide only whether the marks are counted.
 */
static const char *wording(const json_t *tally, const char *ordinary,
			   const char *in_election)
{
	return choice_in_election(tally) ? in_election : ordinary;
}

static void show_heads(const json_t *tally, const char *choice,
		       const char *base)
{
	const json_t *sum = member(tally, "choices", choice);

	printf("  %6s   %s", show_percent(json_get_text(sum, "weight"), base),
	       show_some(json_get_number(sum, "weight"), "member"));
	if (json_get_number(sum, "delegated") > 0)
		printf(" (%s through a delegate)",
		       show_count(json_get_number(sum, "delegated")));
	putchar('\n');
}

static void show_choice(struct cli *cli, const json_t *tally,
			const char *choice, const char *in_election,
			enum color color)
{
	const char *weight = choice_weight(tally, choice, "weight");
	const char *base =
		json_get_text(json_object_get(tally, "eligible"), "weight");

	printf("%-8s ", wording(tally, choice, in_election));
	color_begin(cli, color);
	fputs(show_bar(weight, base), stdout);
	color_end(cli);
	if (counts_heads(tally)) {
		show_heads(tally, choice, base);
		return;
	}
	printf("  %6s   %s", show_percent(weight, base),
	       show_some(json_get_number(member(tally, "choices", choice),
					 "voters"),
			 "voter"));
	if (strcmp(choice_weight(tally, choice, "delegated"), "0") != 0)
		printf(" (direct %s, delegated %s)",
		       show_percent(choice_weight(tally, choice, "direct"),
				    base),
		       show_percent(choice_weight(tally, choice, "delegated"),
				    base));
	putchar('\n');
}

/* For, among for and against: the sum as digits again. */
static const char *sum_text(const char *a, const char *b)
{
	static char text[U128_TEXT_BYTES];

	u128_format(text, parse_u128(a) + parse_u128(b));
	return text;
}

/* "50%", "67.5%": a rule, which is round more often than not. */
static const char *show_rule(uint64_t bp)
{
	static char text[24];

	if (bp % 100)
		return show_bp(bp);
	snprintf(text, sizeof(text), "%" PRIu64 "%%", bp / 100);
	return text;
}

const char *tally_approval_rule(const json_t *tally)
{
	static char text[32];
	const json_t *approval = json_object_get(tally, "approval");
	const uint64_t bp = json_get_number(approval, "threshold_bp");

	if (bp == BP_ONE)
		return "unanimity";
	snprintf(text, sizeof(text), "%s%s",
		 json_get_flag(approval, "strict") ? ">" : "≥",
		 bp == BP_TWO_THIRDS && counts_heads(tally) ? "2/3"
							    : show_rule(bp));
	return text;
}

static const char *floor_ballots(const json_t *tally)
{
	return is(tally, "quorum", "counts_against")
		       ? "voted"
		       : wording(tally, "voted for or abstained",
				 "marked options or voted blank");
}

const char *tally_quorum_ballots(const json_t *tally)
{
	const bool abstain = is(tally, "quorum", "counts_abstain");

	if (is(tally, "quorum", "counts_against"))
		return abstain ? "every ballot"
			       : wording(tally, "\"for\" and \"against\"",
					 "\"marked\" and \"none\"");
	return abstain ? wording(tally, "\"for\" and \"abstain\"",
				 "\"marked\" and \"blank\"")
		       : wording(tally, "only \"for\"", "only \"marked\"");
}

static void show_verdict(struct cli *cli, bool good)
{
	color_begin(cli, good ? COLOR_GREEN : COLOR_RED);
	fputs(show_mark(good), stdout);
	color_end(cli);
}

/* Whether it has what it needs, on a line. */
static void show_rules(struct cli *cli, const json_t *tally)
{
	const char *base =
		json_get_text(json_object_get(tally, "eligible"), "weight");
	const json_t *quorum = json_object_get(tally, "quorum");
	const json_t *floor = json_object_get(tally, "floor");
	const json_t *approval = json_object_get(tally, "approval");
	const char *yes = choice_weight(tally, "for", "weight");
	const char *cast =
		sum_text(yes, choice_weight(tally, "against", "weight"));
	char share[64];

	snprintf(share, sizeof(share), "%s",
		 show_percent_beside(
			 yes, cast, json_get_number(approval, "threshold_bp")));
	printf("turnout  %s    quorum %s, needs %s ",
	       show_percent(sum_text(cast,
				     choice_weight(tally, "abstain", "weight")),
			    base),
	       show_percent_beside(json_get_text(quorum, "reached"), base,
				   json_get_number(quorum, "bp")),
	       show_rule(json_get_number(quorum, "bp")));
	show_verdict(cli, is(tally, "quorum", "met"));
	printf("    approval %s of %s, needs %s ", share,
	       wording(tally, "for+against", "marked+none"),
	       tally_approval_rule(tally));
	show_verdict(cli, is(tally, "approval", "met"));
	if (strcmp(json_get_text(floor, "required"), "0") != 0) {
		printf("\ntoken floor  %s %s, needs %s ",
		       amounts_show_power(json_get_text(floor, "reached"),
					  tally),
		       floor_ballots(tally),
		       show_decimal(
			       amounts_unscale(json_get_text(floor, "required"),
					       tally),
			       amounts_places(UNIT_TOKENS)));
		show_verdict(cli, is(tally, "floor", "met"));
	}
	putchar('\n');
}

static uint64_t heads_of(const json_t *tally, const char *choice)
{
	return json_get_number(member(tally, "choices", choice), "weight");
}

/* The same in members, whose counts need no digits to tell them apart. */
static void show_rules_in_heads(struct cli *cli, const json_t *tally)
{
	const json_t *quorum = json_object_get(tally, "quorum");
	const json_t *floor = json_object_get(tally, "floor");
	uint64_t cast = heads_of(tally, "for") + heads_of(tally, "against");

	printf("turnout  %s of %s    quorum %s, needs %s ",
	       show_count(cast + heads_of(tally, "abstain")),
	       show_some(json_get_number(json_object_get(tally, "eligible"),
					 "weight"),
			 "member"),
	       show_count(json_get_number(quorum, "reached")),
	       show_count(json_get_number(quorum, "required")));
	show_verdict(cli, is(tally, "quorum", "met"));
	printf("    approval %s of %s %s, needs %s ",
	       show_count(heads_of(tally, "for")), show_count(cast),
	       wording(tally, "for+against", "marked+none"),
	       tally_approval_rule(tally));
	show_verdict(cli, is(tally, "approval", "met"));
	if (json_get_number(floor, "required") > 0) {
		printf("\nfloor    %s %s, needs %s ",
		       show_some(json_get_number(floor, "reached"), "member"),
		       floor_ballots(tally),
		       show_count(json_get_number(floor, "required")));
		show_verdict(cli, is(tally, "floor", "met"));
	}
	putchar('\n');
}

/* The quorum is known only if every choice counts towards it. */
static void show_concealed(struct cli *cli, const json_t *tally)
{
	const json_t *quorum = json_object_get(tally, "quorum");
	const json_t *eligible = json_object_get(tally, "eligible");
	const bool is_known = json_is_boolean(json_object_get(quorum, "met"));

	printf("turnout  %s    quorum %sneeds %s",
	       show_percent(choice_weight(tally, "hidden", "weight"),
			    json_get_text(eligible, "weight")),
	       is_known ? "" : "hidden, ",
	       counts_heads(tally)
		       ? show_count(json_get_number(quorum, "required"))
		       : show_rule(json_get_number(quorum, "bp")));
	if (is_known) {
		putchar(' ');
		show_verdict(cli, is(tally, "quorum", "met"));
	}
	printf("    approval hidden, needs %s\n", tally_approval_rule(tally));
}

/* The quorum line of --explain, in members or in shares of the voting power. */
static void show_quorum(const json_t *tally)
{
	const json_t *quorum = json_object_get(tally, "quorum");
	const json_t *eligible = json_object_get(tally, "eligible");
	uint64_t bp = json_get_number(quorum, "bp");

	printf("quorum   counts %s: ", tally_quorum_ballots(tally));
	if (json_is_null(json_object_get(quorum, "reached")))
		printf("hidden, needs %s\n", show_rule(bp));
	else if (counts_heads(tally))
		printf("%s of %s, needs %s\n",
		       show_count(json_get_number(quorum, "reached")),
		       show_some(json_get_number(eligible, "weight"), "member"),
		       show_count(json_get_number(quorum, "required")));
	else
		printf("%s of the voting power, needs %s\n",
		       show_percent_beside(json_get_text(quorum, "reached"),
					   json_get_text(eligible, "weight"),
					   bp),
		       show_rule(bp));
}

/* What the percentages are of. */
static void show_base(const json_t *tally)
{
	static const struct {
		const char *mechanism, *weight;
	} WEIGHTS[] = {
		{"token", "its stake"},
		{"quadratic", "the square root of its stake"},
		{"reputation", "its reputation"},
		{"hybrid", "its shares of all stake and of all reputation, "
			   "combined with the proposal type's two weights"},
	};
	const char *mechanism = json_get_text(tally, "mechanism");
	const json_t *eligible = json_object_get(tally, "eligible");
	const bool is_supply =
		json_is_null(json_object_get(eligible, "voters"));

	if (is_supply)
		printf("power    a holder's votes in the token; 100%% is the "
		       "supply of %s\n",
		       amounts_show_power(json_get_text(eligible, "weight"),
					  tally));
	for (size_t i = 0;
	     !is_supply && i < sizeof(WEIGHTS) / sizeof(WEIGHTS[0]); i++) {
		if (strncmp(mechanism, WEIGHTS[i].mechanism,
			    strlen(WEIGHTS[i].mechanism)) == 0)
			printf("power    %s: an account's voting power is %s; "
			       "100%% is the total of %s\n",
			       mechanism, WEIGHTS[i].weight,
			       show_some(json_get_number(eligible, "voters"),
					 "voter"));
	}
	if (counts_heads(tally))
		puts("power    each member has one vote");
	show_quorum(tally);
}

/* Rules that differ from those of an ordinary vote. SPEC members 5.4, 7.4, 8.
 */
static void show_special_rules(const json_t *tally, bool is_forecast)
{
	const json_t *eligible = json_object_get(tally, "eligible");
	const uint64_t before_ms =
		json_get_number(eligible, "members_before_ms");
	const uint64_t voters = json_get_number(eligible, "voters");
	const uint64_t base = json_get_number(eligible, "weight");
	const char *state = json_get_text(tally, "state");

	if (before_ms > 0)
		printf("voters   probation applies: admissions after the "
		       "founding, "
		       "exclusions and key recoveries since %s do not count\n",
		       show_time(before_ms));
	if (json_get_flag(eligible, "includes_invitations") && !is_forecast)
		puts("voters   invited people count as members "
		     "(invitation.may_vote)");
	if (counts_heads(tally) && voters > base)
		printf("base     leaves out %s recently invited, until they "
		       "vote\n",
		       show_count(voters - base));
	if (strcmp(state, "submitted") == 0 && !is_forecast &&
	    (before_ms > 0 || json_get_flag(eligible, "includes_invitations")))
		puts("         the total above is today's membership; this "
		     "rule is applied when voting opens");
	if (json_get_flag(tally, "fixed_end") &&
	    (strcmp(state, "submitted") == 0 || strcmp(state, "voting") == 0))
		puts("end      fixed: ballots cannot move it, only a halt of "
		     "the network can");
}

static void show_not_voted(struct cli *cli, const json_t *tally)
{
	const json_t *list = json_object_get(tally, "not_voted"), *row;
	const char *base =
		json_get_text(json_object_get(tally, "eligible"), "weight");
	size_t i;

	printf("voting power fixed at height %s",
	       show_thousands(json_get_text(tally, "snapshot_height")));
	json_array_foreach (list, i, row) {
		printf("%s%s (%s)",
		       i ? ", " : "; largest accounts that have not voted: ",
		       show_account(cli, json_get_text(row, "account")),
		       show_percent(json_get_text(row, "weight"), base));
	}
	putchar('\n');
}

/* "carried  by bob_dev 75.8% for, …": who votes for most others. */
static void show_carriers(struct cli *cli, const json_t *tally)
{
	const json_t *list = json_object_get(tally, "carriers"), *row;
	const char *base =
		json_get_text(json_object_get(tally, "eligible"), "weight");
	size_t i;

	json_array_foreach (list, i, row) {
		const char *carried = json_get_text(row, "carried");
		const char *counted = json_get_text(row, "counted");

		printf("%s%s %s %s", i ? ", " : "delegated power cast by ",
		       show_account(cli, json_get_text(row, "account")),
		       show_percent(carried, base), choice_text(tally, row));
		if (strcmp(carried, counted) != 0)
			printf(" (capped at %s)", show_percent(counted, base));
	}
	if (json_array_size(list) > 0)
		putchar('\n');
}

/* What is over is so by the network's clock, whatever ours says. */
static void show_when(const char *what, uint64_t at, const char *suffix,
		      bool is_over)
{
	uint64_t now = network_time_ms();
	bool ago = is_over || at <= now;

	printf("   %s %s%s (%s%s)", what, show_time(at), suffix,
	       show_duration(ago ? clock_span_ms(at, now)
				 : clock_span_ms(now, at)),
	       ago ? " ago" : "");
}

/* When votes closed: as planned, unless the proposal ended before. */
static uint64_t closed_ms(const json_t *o)
{
	uint64_t planned = json_get_number(o, "voting_end_ms");
	uint64_t ended = json_get_number(o, "ended_ms");

	return ended > 0 && (planned == 0 || ended < planned) ? ended : planned;
}

static void show_token_outage(struct cli *cli, int indent)
{
	json_t *power = cli_power_token(cli)
				? rules_lookup(cli, "power.get", NULL)
				: NULL;

	if (json_get_flag(power, "outage"))
		printf("%-*sthe node reports that the validators cannot read "
		       "the token; open votes are being extended\n",
		       indent, "outage");
	json_decref(power);
}

/* The time that a running network may need to close a vote. */
#define CLOSING_MS (10 * MS_SECOND)

static const char *overdue_outlook(struct cli *cli)
{
	if (cli_power_token(cli))
		return "the validators must first confirm that they can read "
		       "the token; if they cannot, voting reopens shortly";
	return "if the network is halted, the vote closes when it resumes, "
	       "unless the network's rules extend it after a long halt";
}

void tally_show_overdue(struct cli *cli, const json_t *o, int indent)
{
	if (strcmp(json_get_text(o, "state"), "voting") != 0)
		return;
	show_token_outage(cli, indent);

	const uint64_t end_ms = json_get_number(o, "voting_end_ms");
	const uint64_t now_ms = network_time_ms();

	if (now_ms < end_ms)
		return;
	if (now_ms - end_ms < CLOSING_MS)
		printf("%-*sthe voting period has just ended\n", indent,
		       "closing");
	else
		printf("%-*sno block has closed this vote yet; %s\n", indent,
		       "overdue", overdue_outlook(cli));
}

uint64_t tally_shown_end_ms(const json_t *vote)
{
	const uint64_t end_ms = json_get_number(vote, "voting_end_ms");
	const uint64_t expected_ms = json_get_number(vote, "expected_end_ms");
	const json_t *tally = json_object_get(vote, "tally");
	const json_t *terms = tally ? tally : vote;
	const bool is_short = json_get_number(terms, "continuation_ms") > 0 &&
			      json_get_number(terms, "continued_from_ms") == 0;

	return expected_ms > end_ms && !is_short ? expected_ms : end_ms;
}

const char *tally_end_suffix(const json_t *vote)
{
	return json_get_flag(vote, "may_end_early") ? " at the latest" : "";
}

/* The proposal's record does not show whether ballots or an alert moved the
 * end, and it shows a halt only for a vote with a fixed end. */
static void show_extension(struct cli *cli, const json_t *o)
{
	if (json_get_number(o, "halted_ms") > 0)
		printf("extended  by %s, because the network was halted%s\n",
		       show_duration(json_get_number(o, "halted_ms")),
		       cli_power_token(cli) ? " or could not read the token"
					    : "");
	if (json_get_number(o, "extended_ms") > 0)
		printf("extended  by %s, after a late change of outcome or a "
		       "detector alert\n",
		       show_duration(json_get_number(o, "extended_ms")));
	if (json_get_flag(o, "ended_early"))
		puts("ended     early, because the remaining voters could not "
		     "change the outcome");
	else if (json_get_flag(o, "may_end_early"))
		puts("ends      as soon as the remaining voters cannot change "
		     "the outcome");
	else if (tally_shown_end_ms(o) > json_get_number(o, "voting_end_ms"))
		printf("forecast  that end includes the extension by a "
		       "detector "
		       "alert; further ballots can close the vote as early as "
		       "%s\n",
		       show_time(json_get_number(o, "voting_end_ms")));
}

/* The verdict below a proposal's headline is computed from its nested tally. */
static void show_obstacle(const json_t *o)
{
	obstacle_print(stdout, "warning   ", o);
	json_object_set(json_object_get(o, "tally"), "cannot_pass",
			json_object_get(o, "cannot_pass"));
}

/* "#41 "Raise the quorum"   VOTING   closes 2026-11-24 13:00:00 UTC (5 h)" */
void tally_show_headline(struct cli *cli, const json_t *o)
{
	const char *state = json_get_text(o, "state");
	const char *reason = json_get_text(o, "reason");
	enum color color = strcmp(state, "passed") == 0	    ? COLOR_GREEN
			   : strcmp(state, "executed") == 0 ? COLOR_GREEN
			   : strcmp(state, "rejected") == 0 ? COLOR_RED
			   : strcmp(state, "execution-failed") == 0
				   ? COLOR_RED
				   : COLOR_YELLOW;

	printf("#%" PRIu64 " \"%s\"   ", json_get_number(o, "proposal"),
	       json_get_text(o, "title"));
	color_begin(cli, color);
	for (; *state; state++)
		putchar(*state >= 'a' && *state <= 'z' ? *state - 'a' + 'A'
						       : *state);
	color_end(cli);
	if (json_get_number(o, "postponed_to") > 0) {
		printf(": postponed to meeting #%" PRIu64,
		       json_get_number(o, "postponed_to"));
	} else if (json_get_flag(o, "ended_early") &&
		   strcmp(json_get_text(o, "state"), "rejected") == 0) {
		/* "quorum not met" would blame voters who had no time. */
		fputs(": it could no longer pass", stdout);
	} else if (reason[0]) {
		fputs(": ", stdout);
		put_folded(reason);
	}
	state = json_get_text(o, "state");
	if (json_get_flag(o, "waits_for_slot"))
		fputs("   opens when a voting slot is free", stdout);
	else if (json_get_flag(o, "awaits_chair"))
		fputs("   waits for the chair", stdout);
	else if (strcmp(state, "submitted") == 0 &&
		 json_is_null(json_object_get(o, "vote_key")) &&
		 json_get_number(o, "voting_start_ms") <= network_time_ms())
		fputs("   opens when its trustees have generated the key",
		      stdout);
	else if (strcmp(state, "submitted") == 0)
		show_when("opens", json_get_number(o, "voting_start_ms"), "",
			  false);
	else if (strcmp(state, "voting") == 0)
		show_when("closes", tally_shown_end_ms(o), tally_end_suffix(o),
			  false);
	else if (closed_ms(o) > 0 && saved_responses_are_used())
		printf("   closed %s", show_time(closed_ms(o)));
	else if (closed_ms(o) > 0)
		show_when("closed", closed_ms(o), "", true);
	putchar('\n');
	show_extension(cli, o);
	meeting_show_item(o);
	repeat_show_losses(o);
	review_show(o);
	show_obstacle(o);
	if (strcmp(state, "queued") == 0 && !review_shows_waiting(o) &&
	    json_get_number(o, "execute_after_ms"))
		printf("timelock  until %s\n",
		       show_time(json_get_number(o, "execute_after_ms")));
	tally_show_overdue(cli, o, 10);
	privacy_show(o);
}

void tally_show_contents(struct cli *cli, const json_t *o,
			 const json_t *consents)
{
	const json_t *actions = json_object_get(o, "actions");

	printf("id        %s\n", json_get_text(o, "id"));
	if (json_get_text(o, "description")[0]) {
		fputs("\n    ", stdout);
		put_indented(json_get_text(o, "description"), 4);
	}
	if (json_array_size(actions) > 0)
		putchar('\n');
	if (summary_show_definition(cli, o, consents))
		return;
	payment_text_show_actions(
		cli, json_get_number(o, "ratifies") ? "if rejected" : "action",
		actions);
	summary_show_dismissed(cli, o);
}

bool tally_show_unopened(const json_t *o)
{
	const char *state = json_get_text(o, "state");

	if (strcmp(json_get_text(o, "snapshot_height"), "0") != 0 ||
	    (strcmp(state, "cancelled") != 0 && strcmp(state, "expired") != 0))
		return false;
	puts("turnout  none, because voting never opened");
	return true;
}

static void show_sums(struct cli *cli, const json_t *tally)
{
	show_choice(cli, tally, "for", "marked", COLOR_GREEN);
	show_choice(cli, tally, "against", "none", COLOR_RED);
	show_choice(cli, tally, "abstain", "blank", COLOR_DIM);
}

static void show_set(struct cli *cli, const json_t *set)
{
	if (hidden_tally_conceals(set))
		show_concealed(cli, set);
	else if (counts_heads(set))
		show_rules_in_heads(cli, set);
	else
		show_rules(cli, set);
}

static void show_further_sets(struct cli *cli, const json_t *tally)
{
	json_t *row;
	size_t i;

	json_array_foreach (json_object_get(tally, "further"), i, row) {
		json_t *set = json_copy(row);

		json_object_set(set, "election",
				json_object_get(tally, "election"));
		printf("also     required for this effect: %s, with a quorum "
		       "that counts %s\n",
		       json_get_text(set, "mechanism"),
		       tally_quorum_ballots(set));
		show_set(cli, set);
		json_decref(set);
	}
}

static void show_refusals(const json_t *forecast)
{
	const bool is_list =
		strcmp(json_get_text(forecast, "vote_kind"), "list") == 0;
	const uint64_t without = json_get_number(forecast, "without_access");
	const uint64_t on_probation = json_get_number(forecast, "on_probation");
	const uint64_t new_keys = json_get_number(forecast, "new_keys");

	if (is_list)
		puts("voters   every listed member");
	if (without > 0)
		printf("         %s without access %s\n",
		       show_some(without, "member"),
		       is_list ? "can vote after accepting a link (members "
				 "link)"
			       : "cannot vote");
	if (on_probation > 0)
		printf("         %s on probation cannot vote\n",
		       show_some(on_probation, "member"));
	if (new_keys > 0)
		printf("         %s can vote only with a former key\n",
		       show_some(new_keys, "member"));
	puts("         these numbers are the node's forecast from today's "
	     "register");
}

void tally_show_forecast(struct cli *cli, const json_t *forecast, bool explain)
{
	const json_t *tally = json_object_get(forecast, "tally");

	calls_show_attendance(tally);
	show_set(cli, tally);
	show_further_sets(cli, tally);
	show_special_rules(tally, true);
	show_refusals(forecast);
	calls_show_repetition(tally);
	if (explain)
		show_base(tally);
}

void tally_show_votes(struct cli *cli, const json_t *tally, bool explain)
{
	const bool voting =
		strcmp(json_get_text(tally, "state"), "voting") == 0;
	const bool conceals = hidden_tally_conceals(tally);

	if (tally_show_unopened(tally))
		return;
	if (json_object_get(tally, "forecast")) {
		tally_show_forecast(cli, json_object_get(tally, "forecast"),
				    explain);
		return;
	}
	if (conceals)
		show_choice(cli, tally, "hidden", "hidden", COLOR_YELLOW);
	else
		show_sums(cli, tally);
	calls_show_attendance(tally);
	show_set(cli, tally);
	show_further_sets(cli, tally);
	review_show_needed(tally);
	show_special_rules(tally, false);
	calls_show_repetition(tally);
	if (explain)
		show_base(tally);
	if (explain)
		show_carriers(cli, tally);
	if (explain && json_object_get(tally, "not_voted"))
		show_not_voted(cli, tally);
	if (voting && conceals)
		puts("the choices are hidden until voting ends");
	else if (voting && json_object_get(tally, "cannot_pass"))
		puts("if nothing changes: WILL BE CANCELLED");
	else if (voting && json_is_false(member(tally, "attendance", "met")))
		puts("if the time were up now: WOULD CONTINUE");
	else if (voting)
		printf("if it closed now: %s\n",
		       json_get_flag(tally, "would_pass")
			       ? wording(tally, "WOULD PASS",
					 "WOULD BE COUNTED")
			       : wording(tally, "WOULD NOT PASS",
					 "WOULD NOT BE COUNTED"));
}

static void show_tally(struct cli *cli, const json_t *tally)
{
	tally_show_headline(cli, tally);
	tally_show_votes(cli, tally, cli_flag(cli, "explain"));
	summary_show_outcome(cli, tally);
}

static void show_reading(const json_t *tally)
{
	const json_t *reading = json_object_get(tally, "reading");
	const json_t *token = json_object_get(tally, "token");

	if (reading)
		printf("the validators read the token %s at timepoint %s, in "
		       "block %s (%s); `bcai-gov power verify` compares the "
		       "ballots with the token\n",
		       json_get_text(token, "address"),
		       json_get_text(reading, "timepoint"),
		       json_get_text(reading, "block"),
		       json_get_text(reading, "block_hash"));
}

void tally_show_checks(const json_t *tally)
{
	hidden_record_show_checks(tally);
	printf("recounted %s: the totals match those certified at height %s "
	       "%s\n",
	       show_some(json_array_size(json_object_get(tally, "ballots")),
			 "ballot"),
	       show_thousands(json_get_text(tally, "checkpoint_height")),
	       show_mark(true));
	if (json_get_flag(tally, "marks_recounted"))
		printf("recounted the marks: all rounds match the certified "
		       "result %s\n",
		       show_mark(true));
	if (json_get_flag(tally, "outcome_recomputed"))
		printf("recomputed the outcome: it follows from the ballots "
		       "and the certified rules %s\n",
		       show_mark(true));
	else
		printf("the outcome is as the validators certified it: %s\n",
		       json_get_flag(json_object_get(tally, "binding"),
				     "lacks_rules")
			       ? "the file omits some of the vote's rules"
			       : "the vote was cancelled or expired without a "
				 "decision");
	signature_report_show(tally);
	show_reading(tally);
	hidden_record_show_limits(tally);
}

static const char *name_or_key(const json_t *row, const char *name,
			       const char *key)
{
	if (*json_get_text(row, name))
		return json_get_text(row, name);
	return *json_get_text(row, key) ? show_short(json_get_text(row, key))
					: "unknown";
}

/* In a public vote these members have no ballot, so nothing else names them. */
static void show_represented(const json_t *tally)
{
	const json_t *rows = json_object_get(tally, "represented");
	const size_t count = json_array_size(rows);

	for (size_t i = 0; i < count && i < REPRESENTED_SHOWN; i++) {
		const json_t *row = json_array_get(rows, i);

		fputs(i ? ", " : "by proxy ", stdout);
		put_folded(name_or_key(row, "principal_name", "principal"));
		fputs(" (through ", stdout);
		put_folded(name_or_key(row, "holder_name", "holder"));
		putchar(')');
	}
	if (count > REPRESENTED_SHOWN)
		printf(" and %zu more", count - REPRESENTED_SHOWN);
	if (count > 0)
		putchar('\n');
}

static void show_recount(struct cli *cli, const json_t *tally)
{
	tally_show_headline(cli, tally);
	tally_show_contents(cli, tally, NULL);
	putchar('\n');
	tally_show_votes(cli, tally, cli_flag(cli, "explain"));
	summary_show_recounted(tally);
	show_represented(tally);
	printf("details  bcai-gov vote report %" PRIu64 " --record FILE\n",
	       json_get_number(tally, "proposal"));
	tally_show_checks(tally);
	if (cli_option(cli, "record"))
		record_show_height(json_get_text(tally, "checkpoint_height"));
	if (json_object_get(tally, "saved_record"))
		printf("saved the vote record in %s\n",
		       json_get_text(tally, "saved_record"));
}

static enum err save_record(json_t *tally, const json_t *file, const char *path,
			    struct err_text *text)
{
	char *plain = json_dumps(file, JSON_COMPACT);
	const enum err e = plain ? cli_save(path, plain, strlen(plain), text)
				 : ERR_NO_MEMORY;

	free(plain);
	if (!e)
		json_put(tally, "saved_record", json_cstring(path));
	return e;
}

/* Scripts count the columns of CSV output. */
static void move_last(json_t *o, const char *name)
{
	json_t *value = json_incref(json_object_get(o, name));

	json_object_del(o, name);
	if (value)
		json_put(o, name, value);
}

/* A record that is not proven is saved, but an invalid record is not. */
static int recount(struct cli *cli, const json_t *file,
		   const struct recount_subject *subject)
{
	const char *archive = cli_option(cli, "belenios");
	const char *copy = cli_option(cli, "save-record");
	struct hidden_record *hidden = hidden_record_new(cli);
	struct proof_gap gap = {0};
	struct err_text text = {""};
	json_t *tally = NULL;
	enum err e =
		record_recount(&tally, &hidden->bulletin, file, subject, &text);

	if (!e)
		signature_report_gap(&gap, tally);
	if (!e && copy)
		e = save_record(tally, file, copy, &text);
	if (!e && archive)
		e = hidden_record_export(hidden, tally, archive, &text);
	hidden_record_free(hidden);
	if (json_get_flag(tally, "marks_recounted")) {
		json_put(tally, "warnings",
			 result_warnings(json_object_get(tally, "result")));
		json_object_del(tally, "result");
	}
	move_last(tally, "binding");
	move_last(tally, "certified");
	move_last(tally, "represented");
	amounts_use_token(json_object_get(tally, "token"));
	if (!e)
		return verdict_emit(cli, tally, show_recount, &gap);
	json_decref(tally);
	return record_fail(cli, e, &text);
}

static int recount_file(struct cli *cli, const char *path)
{
	struct err_text text = {""};
	json_t *file = NULL;
	struct hash genesis;
	struct recount_subject subject = {.genesis = &genesis};
	enum err e = cli_word_number(cli, 0, &subject.number, &text);
	int code;

	if (!e)
		e = cli_known_network(cli, &genesis, &text);
	if (!e)
		e = record_read_file(&file, path, &subject, &text);
	code = e ? record_fail(cli, e, &text) : recount(cli, file, &subject);
	signature_workers_free(subject.workers);
	json_decref(file);
	return code;
}

/* A genesis that the user names takes precedence over the local node's. */
static int expected_network(struct cli *cli, struct hash *genesis)
{
	struct err_text text = {""};
	uint64_t now_ms;

	if (!cli_option(cli, "genesis") && !cli_option(cli, "genesis-hash"))
		return cli_network(cli, genesis, &now_ms);

	const enum err e = cli_known_network(cli, genesis, &text);

	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

static int recount_download(struct cli *cli)
{
	const char *voter = cli_option(cli, "voter");
	struct public_key key;
	struct err_text text = {""};
	json_t *file = NULL;
	struct hash genesis;
	uint32_t number;
	int code;

	if (cli_word_ordinal(cli, 0, "proposals", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	code = voter ? cli_public_key(cli, voter, &key) : CLI_EXIT_OK;
	if (!code)
		code = record_download(cli, number, voter ? &key : NULL, &file);
	if (!code)
		code = expected_network(cli, &genesis);
	if (!code)
		code = recount(cli, file,
			       &(struct recount_subject){&genesis, number});
	json_decref(file);
	return code;
}

static int cmd_TALLY(struct cli *cli)
{
	const char *path = cli_option(cli, "record");
	struct err_text text = {""};

	if (path && cli_option(cli, "save-record"))
		return cli_fail_code(
			cli, ERR_USAGE,
			"give --record or --save-record, not both");
	if (cli_option(cli, "voter") && !cli_option(cli, "save-record"))
		return cli_fail_code(cli, ERR_USAGE,
				     "--voter needs --save-record");
	if (record_would_overwrite(cli, "belenios", "record", &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	if (path)
		return recount_file(cli, path);
	if (cli_option(cli, "save-record"))
		return recount_download(cli);
	if (cli_option(cli, "belenios") ||
	    cli_flag(cli, "require-signatures") ||
	    cli_flag(cli, "trust-validators"))
		return cli_fail_code(
			cli, ERR_USAGE,
			"each of --belenios, --require-signatures and "
			"--trust-validators needs --record or --save-record");
	return cli_show_numbered(cli, "tally.get", "proposal", show_tally);
}

static const struct cli_option TALLY_OPTIONS[] = {
	{"explain", NULL, false,
	 "Also show how voting power and quorum are computed, the largest "
	 "delegates and the largest accounts that have not voted"},
	{"record", "FILE", false,
	 "Verify and recount a vote record from --save-record or from the "
	 "proposal's page in the web app, without contacting a node"},
	{"save-record", "FILE", false,
	 "Download the record of an ended vote, verify and recount it, and "
	 "save it for --record"},
	OPTION_TRUST_VALIDATORS,
	OPTION_REQUIRE_SIGNATURES,
	{"voter", "KEY", false,
	 "With --save-record, identify this voter for \"receipt verify\"; "
	 "needed above 50,000 ballots, or for a token holder's replaced key"},
	{"belenios", "FILE", false,
	 "With --record or --save-record, also save a sealed or secret vote as "
	 "a Belenios archive (.bel) for independent verifiers"},
	OPTIONS_END};

static const struct cli_field TALLY_OUTPUT[] = {
	OUT_FROM("", "tally.get"),
	OUT("id", ID),
	OUT("ratifies", ID),
	OUT("ballots.index", ID),
	OUT("checkpoint_height", HEIGHT),
	OUT("verified.trustees", COUNT),
	OUT("verified.threshold", COUNT),
	OUT("verified.ballot_proofs", COUNT),
	OUT("verified.shares", COUNT),
	OUT("verified.proxy_ballots", COUNT),
	OUT("verified.shuffles", COUNT),
	OUT("verified.decryptions", COUNT),
	OUT_FROM("plaintexts", "plaintext.list:ballots"),
	OUT("saved_record", TEXT),
	OUT("verified.openings", COUNT),
	OUT("verified.spoiled", COUNT),
	OUT("belenios_archive", TEXT),
	OUT_FROM("ballots", "vote.list:votes"),
	OUT_FROM("", "proposal.get"),
	OUT_FROM("", "election.get"),
	OUT_FROM("token", "voting_token"),
	OUT_FROM("reading", "power.get:reading"),
	OUT("signatures.ballots", COUNT),
	OUT("signatures.signed_ballots", COUNT),
	OUT("signatures.delegations", COUNT),
	OUT("signatures.signed_delegations", COUNT),
	OUT("signatures.other_keys", ID),
	OUT("binding.ballots_with_id", COUNT),
	OUT("binding.late_votes", COUNT),
	OUT("binding.changed_keys.index", ID),
	OUT("certified.delegation_cap_bp", BP),
	OUT("certified.most_proxies", COUNT),
	OUT("certified.voting_start_ms", TIME),
	OUT("certified.voting_end_ms", TIME),
	OUT_FROM("represented", "proposal.proxies:proxies"),
	OUT("error.code", ID),
	OUT_END,
};

const struct cli_command COMMAND_TALLY = {
	.words = "tally",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Show the votes on a proposal and their outcome",
	.details = "Percentages are shares of the total voting power, which is "
		   "fixed when voting opens. Approval is the share of \"for\" "
		   "among \"for\" and \"against\". With --record the command "
		   "works offline and exits with 6 if the record does not "
		   "match the certified totals and outcome, the voters' "
		   "signatures, or the text that they signed. It also exits "
		   "with 6, as \"not proven\", if the record lacks any of "
		   "them. For a sealed or "
		   "secret vote it "
		   "also verifies the key generation, the ballots' proofs, any "
		   "shuffles, the decryption and the tie order.",
	.options = TALLY_OPTIONS,
	.output = TALLY_OUTPUT,
	.run = cmd_TALLY,
};

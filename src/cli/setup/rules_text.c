#include "cli/setup/rules_text.h"

#include "base/assert.h"
#include "cli/core/help.h"
#include "cli/core/render.h"
#include "cli/setup/new_network.h"
#include "cli/setup/setup.h"
#include "cli/setup/stake_rules.h"
#include "cli/signing/office_spec.h"
#include "counting/count.h"
#include "governance/authority/short_vote.h"
#include "governance/proposals/early_end.h"
#include "governance/voting/tally.h"

#include <stdio.h>

#define MS_MINUTE (60 * MS_SECOND)

struct phrase {
	char text[48];
};

static size_t index_of(uint32_t type, const char *name)
{
	char full[PARAM_NAME_BYTES];
	size_t index;

	snprintf(full, sizeof(full), "%s.%s", proposal_type_name(type), name);
	index = governance_param_find(full);
	assert(index < PARAM_COUNT);
	return index;
}

static uint64_t value_of(const struct genesis *g, uint32_t type,
			 const char *name)
{
	return g->governance.value[index_of(type, name)];
}

static struct phrase period(uint64_t ms)
{
	struct phrase p;

	snprintf(p.text, sizeof(p.text), "%s",
		 ms % MS_DAY == 0      ? show_some(ms / MS_DAY, "day")
		 : ms % MS_HOUR == 0   ? show_some(ms / MS_HOUR, "hour")
		 : ms % MS_MINUTE == 0 ? show_some(ms / MS_MINUTE, "minute")
				       : show_duration(ms));
	return p;
}

static struct phrase wait_of(uint64_t ms)
{
	struct phrase p = {"immediately"};

	if (ms > 0)
		snprintf(p.text, sizeof(p.text), "after %.32s",
			 period(ms).text);
	return p;
}

/* SPEC members 8. */
static uint64_t shortest_ms(const struct genesis *g, uint32_t type)
{
	const uint64_t usual = value_of(g, type, "voting_ms");
	const uint64_t least = value_of(g, type, "voting_min_ms");

	return least > 0 && least < usual ? least : usual;
}

static const char *quorum_ballots(const struct rules *rules)
{
	if (rules->quorum_counts_against)
		return rules->quorum_counts_abstain
			       ? "a turnout"
			       : "a turnout, without abstentions,";
	return rules->quorum_counts_abstain ? "the support or abstention"
					    : "the support";
}

static json_t *describe_length(const struct genesis *g, uint32_t type)
{
	return json_format(early_end_is_enabled(&g->governance)
				   ? "It ends when it is settled, and after %s "
				     "at the latest, "
				     "unless the proposer chooses a fixed end "
				     "(at least %s)."
				   : "It lasts %s, unless the proposer chooses "
				     "another end (at least %s).",
			   period(value_of(g, type, "voting_ms")).text,
			   period(shortest_ms(g, type)).text);
}

static json_t *describe_type(const struct genesis *g, uint32_t type,
			     const char *subject)
{
	json_auto_t *length = describe_length(g, type);
	struct rules rules, standard;

	rules_from_params(&rules, &g->governance, type);
	rules_from_params(&standard, &g->governance, TYPE_STANDARD);
	if (g->governance.value[PARAM_MEMBERS_PROTECTION]) {
		rules_require(&rules, &standard);
		/* It can be in a further set, which counts other ballots. */
		if (rules.quorum_bp < standard.quorum_bp)
			rules.quorum_bp = standard.quorum_bp;
	}
	return json_format(
		"%s opens %s. %s It needs %s of %s%s and %s %s of the "
		"votes for and against, and takes effect %s.",
		subject, wait_of(value_of(g, type, "delay_ms")).text,
		json_string_value(length), quorum_ballots(&rules),
		show_bp(rules.quorum_bp),
		g->token.source		? " of the supply"
		: setup_counts_heads(g) ? ""
					: " of all voting power",
		rules.approval_strict ? "more than" : "at least",
		rules.approval_bp == BP_TWO_THIRDS ? "two thirds"
						   : show_bp(rules.approval_bp),
		wait_of(value_of(g, type, "timelock_ms")).text);
}

static const char *access_text(const struct genesis *g)
{
	return new_network_is_private(g)
		       ? "The site is private: only members and admitted nodes "
			 "can read the ledger."
		       : "The site is public.";
}

static json_t *token_rules(const struct genesis *g)
{
	const uint64_t *value = g->governance.value;
	char to_vote[POWER_TEXT_BYTES];
	char to_propose[POWER_TEXT_BYTES];

	return json_pack(
		"[ooo]",
		json_format("A wallet needs %s%s to vote, and "
			    "%s to submit a proposal. %s",
			    power_text(to_vote, &g->token,
				       value[PARAM_VOTE_MIN_STAKE]),
			    g->token.source == TOKEN_SOURCE_BALANCES
				    ? ""
				    : " of delegated votes",
			    power_text(to_propose, &g->token,
				       value[PARAM_PROPOSAL_MIN_STAKE]),
			    access_text(g)),
		describe_type(g, TYPE_STANDARD, "An ordinary vote"),
		describe_type(g, TYPE_CONSTITUTIONAL,
			      "A constitutional vote, for example on the "
			      "validators,"));
}

static json_t *stake_rules(const struct genesis *g)
{
	json_t *list = json_pack(
		"[oooo]", stake_rules_power(g),
		describe_type(g, TYPE_STANDARD, "An ordinary vote"),
		describe_type(g, TYPE_CONSTITUTIONAL,
			      "A constitutional vote, for example on the "
			      "validators,"),
		stake_rules_least_support(g));
	json_t *keys = stake_rules_vital_keys(g);

	if (early_end_is_enabled(&g->governance))
		json_push(
			list,
			json_string(
				"A vote is settled when those who have not "
				"voted can no longer change its outcome. "
				"Elections and hidden votes never end early."));
	if (keys)
		json_push(list, keys);
	return list;
}

static bool permits_short_votes(const struct genesis *g)
{
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		if (type != TYPE_EMERGENCY &&
		    period_is_short(shortest_ms(g, type),
				    value_of(g, type, "voting_ms")))
			return true;
	return false;
}

bool rules_have_meeting_quorum(const struct genesis *g)
{
	return g->governance.value[PARAM_MEMBERS_PROTECTION] &&
	       permits_short_votes(g);
}

/* SPEC meetings 2.3, 2.4. */
static json_t *describe_meeting_quorum(const struct genesis *g)
{
	const uint64_t quorum = g->governance.value[PARAM_MEETING_QUORUM_BP];
	json_auto_t *need =
		quorum == PARAM_SHARE_UNSET ? json_string("the turnout above")
		: quorum > 0 ? json_format("a turnout of %s", show_bp(quorum))
			     : json_string("no quorum");

	return json_format(
		"In a meeting, announced resolutions and elections of named "
		"offices, such as the board, need %s (meeting.quorum_bp).%s "
		"Other items need their usual turnout.",
		json_string_value(need),
		quorum > 0 ? " If they miss it, a second meeting within 90 "
			     "days needs no quorum."
			   : "");
}

static json_t *describe_list_votes(void)
{
	return json_string(
		"Every invited member can vote on resolutions and named "
		"offices, if necessary with a new link or key from a "
		"registrar. A registrar could forge such ballots, so their "
		"result waits at least 3 days for an appeal. Without an "
		"appeal, "
		"it takes effect.");
}

static void add_protected_votes(json_t *list, const struct genesis *g)
{
	json_push(list,
		  json_string("Changing the voting rules also needs the "
			      "constitutional turnout and majority. A routine "
			      "election needs only a simple majority; if it "
			      "misses its quorum, a repetition within 30 days "
			      "needs half the turnout, unless it is held in a "
			      "meeting."));
	if (permits_short_votes(g))
		json_push(list,
			  json_string(
				  "Outside meetings, a vote that is shortened "
				  "to less than 3 "
				  "days ends on time only if more than half of "
				  "the members vote themselves, or two thirds "
				  "plus one for each vote by proxy on offices, "
				  "payments and rules. Otherwise "
				  "it continues for its usual period."));
}

static json_t *describe_meetings(const struct genesis *g)
{
	return json_format(
		"A meeting needs %s of notice from the board (an office with "
		"convenes=yes), or else from the registrars. Its chair opens "
		"and closes each item. A tenth of the members, or 20, can "
		"demand that poorly attended items run for their usual period.",
		period(g->governance.value[PARAM_MEETING_NOTICE_MS]).text);
}

/* SPEC authority 2.3. During its review, a site has no account yet. */
static bool has_one_founder(const struct genesis *g)
{
	return g->account_count <= 1 && g->lineage.count == 0;
}

static json_t *describe_newcomers(const struct genesis *g)
{
	const uint64_t *value = g->governance.value;
	const struct phrase probation =
		period(value[PARAM_REGISTER_PROBATION_MS]);

	if (value[PARAM_REGISTER_PROBATION_MS] == 0)
		return json_string(
			"New members vote on everything immediately, so a "
			"registrar can win any vote by inventing members.");
	if (!value[PARAM_MEMBERS_PROTECTION])
		return json_format(
			"For their first %s, new members cannot vote on "
			"appeals, the registrars or the registrars' rules. "
			"Until then, the earlier members decide those alone, "
			"including later appeals against acts of that time.",
			probation.text);

	json_auto_t *founders =
		has_one_founder(g)
			? json_format("Everybody invited within %s of the "
				      "first invitation can vote "
				      "on everything with their first link",
				      probation.text)
			: json_string("The members in the genesis can vote on "
				      "everything");

	return json_format(
		"%s. Other members vote on "
		"resolutions and named offices immediately, but wait %s to "
		"vote on registrars, dismissals, payments, rules and appeals "
		"(register.probation_ms).",
		json_string_value(founders), probation.text);
}

static json_t *describe_registrars(const struct genesis *g)
{
	const uint64_t *value = g->governance.value;
	const bool is_site = has_one_founder(g) && (g->account_count == 0 ||
						    g->registrars.count == 1);

	if (!is_site && g->registrars.count == 0)
		return json_string("Nobody can be invited until a vote "
				   "appoints registrars.");
	return json_format(
		"%s can also exclude a member (%s) or replace a "
		"member's key (%s). Members can appeal.",
		is_site ? "The first member is the only registrar, who invites "
			  "the others and checks that they are real people. "
			  "The "
			  "registrar"
			: "The registrars invite new members and check that "
			  "they are real people. They",
		wait_of(value[PARAM_REGISTER_EXCLUDE_DELAY_MS]).text,
		wait_of(value[PARAM_REGISTER_REPLACE_DELAY_MS]).text);
}

static json_t *describe_unopposed(const struct genesis *g)
{
	const struct tally nobody = {0};
	struct power total = {0};
	struct tally_result result;
	struct rules rules;

	for (uint32_t i = 0; i < g->account_count; i++)
		total.tokens += g->accounts[i].stake;
	rules_from_params(&rules, &g->governance, TYPE_CONSTITUTIONAL);
	tally_evaluate(&result, &nobody, &rules, &total);
	return json_format("If nobody objects, %s of the %s in the genesis can "
			   "change the validators or the rules "
			   "(constitutional.quorum_bp). Every node notifies "
			   "its operator of such a proposal.",
			   show_count((uint64_t)result.quorum_required),
			   show_some(total.tokens, "member"));
}

static json_t *member_rules(const struct genesis *g)
{
	const uint64_t *value = g->governance.value;
	const uint64_t proxies = value[PARAM_DELEGATION_MAX_PROXIES];
	json_t *list = json_array();

	json_push(list, json_format("Each member has one vote, can submit "
				    "proposals, and can be the proxy of %s.",
				    proxies ? show_some(proxies, "other member")
					    : "any number of members"));
	json_push(list, describe_type(g, TYPE_STANDARD, "An ordinary vote"));
	json_push(list, describe_type(g, TYPE_CONSTITUTIONAL,
				      "A constitutional vote, for example on "
				      "the registrars or validators,"));
	if (permits_short_votes(g))
		json_push(list, describe_meetings(g));
	if (rules_have_meeting_quorum(g))
		json_push(list, describe_meeting_quorum(g));
	if (value[PARAM_MEMBERS_PROTECTION])
		add_protected_votes(list, g);
	else
		json_push(list,
			  json_string(
				  "Member protection is off, so a few members "
				  "can take over by choosing the type or the "
				  "hour of a vote (members.protection)."));
	if (!has_one_founder(g))
		json_push(list, describe_unopposed(g));
	json_push(list, describe_registrars(g));
	if (value[PARAM_MEMBERS_PROTECTION] &&
	    value[PARAM_REGISTER_PROBATION_MS] > 0)
		json_push(list, describe_list_votes());
	json_push(list, describe_newcomers(g));
	return list;
}

static json_t *describe_term(const struct office_rules *r)
{
	if (r->term_ms == 0)
		return json_string("no fixed term");
	if (r->term_ms % OFFICE_SPEC_YEAR_MS == 0)
		return json_format(
			"a term of %s",
			show_some(r->term_ms / OFFICE_SPEC_YEAR_MS, "year"));
	return json_format("a term of %s", period(r->term_ms).text);
}

static json_t *describe_office(const struct office_rules *r)
{
	json_auto_t *term = describe_term(r);
	json_auto_t *groups =
		r->groups > 1 ? json_format(", elected in %u groups", r->groups)
			      : json_string("");
	json_auto_t *endorsers =
		r->endorsers > 0
			? json_format(" A candidate needs %s.",
				      show_some(r->endorsers, "endorsement"))
			: json_string("");

	return json_format(
		"The office \"%s\" has %s with %s%s. Its elections use the "
		"method %s%s%s, after %s for nominations.%s%s%s",
		r->name, show_some(r->seats, "seat"), json_string_value(term),
		json_string_value(groups),
		count_method_name((enum count_method)(r->method - 1)),
		r->limits_marks ? ", with one mark for each seat" : "",
		r->plurality ? ", without the need for a majority" : "",
		r->nomination_ms > 0 ? period(r->nomination_ms).text
				     : "the default period",
		json_string_value(endorsers),
		r->appoints ? " Its holders can fill a vacancy." : "",
		r->convenes ? " Its holders call meetings." : "");
}

json_t *rules_in_words(const struct genesis *g)
{
	if (g->protocol < PROTOCOL_VERSION_ADVISED ||
	    g->protocol > PROTOCOL_VERSION)
		return json_array();

	json_t *list = g->token.source	       ? token_rules(g)
		       : setup_counts_heads(g) ? member_rules(g)
					       : stake_rules(g);

	if (!g->token.source)
		json_push(list, json_string(access_text(g)));
	if (g->council.count > 0)
		json_push(
			list,
			json_format(
				"Without a vote, %u of the emergency council's "
				"%s can veto proposals, and take emergency "
				"measures that the members ratify afterwards.",
				g->council.threshold_delayed,
				show_some(g->council.count, "member")));
	for (uint32_t i = 0; i < g->office_count; i++)
		if (g->offices[i].seats > 0)
			json_push(list, describe_office(&g->offices[i]));
	return list;
}

void rules_print(FILE *out, const json_t *rules)
{
	if (json_array_size(rules) > 0)
		(void)fputs("\nRules of the network:\n", out);
	for (size_t i = 0; i < json_array_size(rules); i++)
		help_paragraph(out, "- ",
			       json_string_value(json_array_get(rules, i)));
}

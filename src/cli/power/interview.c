#include "cli/power/interview.h"

#include "cli/core/help.h"
#include "cli/core/render.h"
#include "cli/power/founding.h"
#include "cli/server/review.h"
#include "cli/setup/setup.h"
#include "governance/param_value.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define QUORUM_BP     100U
#define POLL_MS	      (5 * MS_DAY)
#define VOTER_DIVISOR 1000U /* of the unattended minimum */

enum topic {
	QUORUM,
	VOTER,
	PROPOSER,
	POLL_DELAY,
	POLL_LENGTH,
	NOTICE,
	LENGTH,
	TIMELOCK,
	TOPICS
};

/* The result of a question follows its value in a sentence. */
static const struct question {
	const char *param;
	const char *advice; /* may be NULL */
	const char *label;
	const char *result;
} QUESTIONS[TOPICS] = {
	[QUORUM] = {"treasury.quorum_bp",
		    "The quorum is the number of tokens that must vote in "
		    "favour. Ballots against do not count, and abstentions "
		    "count only in polls and some other proposals that pay "
		    "nothing. Choose less than your recent votes reached, "
		    "because lowering the quorum needs that quorum.",
		    "Quorum, in tokens",
		    "can pass a payment if nobody objects, also with borrowed "
		    "tokens. With less support, no payment passes."},
	[VOTER] = {"vote.min_stake",
		   "Many voters have less than one token. Each voter costs an "
		   "account, and a call to your endpoint in each vote.",
		   "Smallest voter, in tokens",
		   "is needed to vote. Smaller wallets are refused."},
	[PROPOSER] =
		{"proposal.min_stake", NULL, "Smallest proposer, in tokens",
		 "is needed to submit a proposal, including your first poll."},
	[POLL_DELAY] = {"standard.delay_ms",
			"A poll is a standard proposal, which cannot pay or "
			"change rules. Write periods as 0, 12h or 5d.",
			"Wait before a poll opens",
			"from submission to voting. Tokens count as of the "
			"last reading before that."},
	[POLL_LENGTH] = {"standard.voting_ms", NULL, "Length of a poll",
			 "to vote. A late change of the outcome extends it."},
	[NOTICE] = {"treasury.delay_ms",
		    "Binding proposals pay, call contracts or change rules.",
		    "Wait before a binding vote opens",
		    "for holders to examine the proposal."},
	[LENGTH] = {"treasury.voting_ms", NULL, "Length of a binding vote",
		    "to vote against it. A constitutional vote lasts twice as "
		    "long, up to 90 days."},
	[TIMELOCK] = {"treasury.timelock_ms", NULL,
		      "Wait before a decision takes effect",
		      "for a council or the owners of a Safe to stop it."},
};

struct interview {
	struct cli *cli;
	struct genesis *genesis;
	uint64_t supply;
	struct token_unit unit;
	uint64_t answers[TOPICS];
	struct err_text *text;
};

/* ---- The terminal ---- */

static bool is_attended(const struct cli *cli)
{
	return review_is_attended(cli) && cli->command != CLI_TESTNET_UP &&
	       !(cli_takes(cli, "fast") && cli_flag(cli, "fast"));
}

/* Takes ownership of the text. */
static void print(const char *indent, json_t *text)
{
	help_paragraph(stderr, indent, json_string_value(text));
	json_decref(text);
}

/* Repeat the question until the answer begins one of the two words. */
static enum err choose(bool *is_first, const char *label,
		       const char *const words[2], struct err_text *text)
{
	char answer[REVIEW_ANSWER_BYTES] = "";

	do {
		if (review_prompt(answer, label, words[0], text))
			return ERR_USAGE;
		*is_first = strncasecmp(answer, words[0], strlen(answer)) == 0;
	} while (!*is_first &&
		 strncasecmp(answer, words[1], strlen(answer)) != 0);
	return ERR_OK;
}

/* ---- The source ---- */

enum err interview_source(struct token_facts *facts, const struct cli *cli,
			  struct err_text *text)
{
	static const char *const WORDS[] = {"delegated", "balances"};

	if (!is_attended(cli) || facts->token.source == TOKEN_SOURCE_BALANCES)
		return ERR_OK;
	(void)fputs("Which tokens vote? This cannot be changed later.\n"
		    "  delegated  Only tokens that were delegated, even to "
		    "their holder, which costs gas.\n"
		    "  balances   All tokens, without delegation. The endpoint "
		    "must keep old state.\n",
		    stderr);
	for (;;) {
		struct token_facts balances;
		struct err_text why = {""};
		bool is_delegated = true;
		const enum err e = choose(&is_delegated,
					  "Count delegated votes or balances",
					  WORDS, text);

		if (e || is_delegated)
			return e;
		if (!founding_probe_as(&balances, cli, cli_option(cli, "token"),
				       true, &why)) {
			*facts = balances;
			return ERR_OK;
		}
		print("  ",
		      json_format("Balances cannot be used: %s", why.text));
	}
}

/* ---- Answers ---- */

static struct governance_param_info info_of(enum topic topic)
{
	struct governance_param_info info;

	genesis_param_info(&info, genesis_param_find(QUESTIONS[topic].param));
	return info;
}

static struct param_text in_tokens(const struct interview *v, uint64_t power)
{
	return param_format(info_of(VOTER).unit, power, v->unit);
}

static struct param_text shown(const struct interview *v, enum topic topic)
{
	const unsigned __int128 value = v->answers[topic];

	if (topic == QUORUM)
		return in_tokens(
			v,
			(uint64_t)((value * v->supply + BP_ONE - 1) / BP_ONE));
	return param_format(info_of(topic).unit, v->answers[topic], v->unit);
}

/* Unlike in --param, a bare number means whole tokens. */
static enum err parse_tokens(uint64_t *out, const struct interview *v,
			     const char *answer, struct err_text *why)
{
	const struct governance_param_info info = info_of(VOTER);
	char amount[REVIEW_ANSWER_BYTES + sizeof("tokens")];

	(void)snprintf(amount, sizeof(amount), "%s%s", answer,
		       answer[strspn(answer, "0123456789.,")] ? "" : "tokens");
	if (param_parse(out, &info, amount, v->unit, why))
		return err_set(
			why, ERR_USAGE,
			"expected a number such as 25,000, in steps of %s",
			in_tokens(v, 1).text);
	if (*out > v->supply)
		return err_set(why, ERR_USAGE, "the supply is only %s",
			       in_tokens(v, v->supply).text);
	if (*out == 0)
		*out = 1;
	return ERR_OK;
}

static enum err parse(uint64_t *out, const struct interview *v,
		      enum topic topic, const char *answer,
		      struct err_text *why)
{
	const struct governance_param_info info = info_of(topic);

	if (topic <= PROPOSER && !(topic == QUORUM && strchr(answer, '%'))) {
		if (parse_tokens(out, v, answer, why))
			return ERR_USAGE;
		if (topic == QUORUM)
			*out = (uint64_t)((unsigned __int128)*out * BP_ONE /
					  v->supply);
		if (*out == 0)
			return err_set(
				why, ERR_USAGE,
				"the lowest quorum is 0.01%% of the supply, or "
				"%s",
				in_tokens(v, (v->supply + BP_ONE - 1) / BP_ONE)
					.text);
	} else if (!answer[strspn(answer, "0123456789")] &&
		   strcmp(answer, "0") != 0) {
		return err_set(why, ERR_USAGE, "add a unit, as in %sd or %sh",
			       answer, answer);
	} else if (param_parse(out, &info, answer, v->unit, why)) {
		return ERR_USAGE;
	}
	return param_check_range(&info, *out, v->unit, why);
}

/* ---- Rules ---- */

static uint64_t *rule_of(const struct interview *v, uint32_t type,
			 enum param_type which)
{
	return &v->genesis->governance.value[PARAM_GLOBALS +
					     (type - 1) * PARAM_TYPES + which];
}

static void apply_to_type(const struct interview *v, enum topic topic,
			  uint32_t type)
{
	const uint64_t value = v->answers[topic];
	const uint64_t longest = info_of(LENGTH).max;
	const uint64_t doubled = 2 * value < longest ? 2 * value : longest;
	uint64_t *quorum = rule_of(v, type, PARAM_TYPE_QUORUM_BP);

	if (topic == QUORUM && (type != TYPE_EMERGENCY || value > *quorum))
		*quorum = value;
	if (type == TYPE_EMERGENCY)
		return;
	if (topic == TIMELOCK)
		*rule_of(v, type, PARAM_TYPE_TIMELOCK_MS) = value;
	if (topic == NOTICE && type != TYPE_STANDARD)
		*rule_of(v, type, PARAM_TYPE_DELAY_MS) = value;
	if (topic == LENGTH && type != TYPE_STANDARD)
		*rule_of(v, type, PARAM_TYPE_VOTING_MS) =
			type == TYPE_CONSTITUTIONAL ? doubled : value;
}

static uint64_t *parameter_of(const struct interview *v, enum topic topic)
{
	return &v->genesis->governance
			.value[governance_param_find(QUESTIONS[topic].param)];
}

static enum err read_answer(struct interview *v, enum topic topic)
{
	for (;;) {
		char answer[REVIEW_ANSWER_BYTES] = "";
		struct err_text why = {""};
		uint64_t value = 0;
		const enum err e = review_prompt(answer, QUESTIONS[topic].label,
						 shown(v, topic).text, v->text);

		if (e || !answer[0])
			return e;
		if (!parse(&value, v, topic, answer, &why)) {
			v->answers[topic] = value;
			return ERR_OK;
		}
		print("  ", json_format("Invalid: %s", why.text));
	}
}

static enum err put_question(struct interview *v, enum topic topic)
{
	const struct question *q = &QUESTIONS[topic];

	if (q->advice) {
		(void)fputc('\n', stderr);
		help_paragraph(stderr, "", q->advice);
	}
	if (read_answer(v, topic))
		return ERR_USAGE;
	if (topic == QUORUM)
		print("  ", json_format("The quorum is %s of the supply, and "
					"changes with the supply.",
					show_bp(v->answers[QUORUM])));
	print("  ",
	      json_format("%s %s",
			  v->answers[topic] ? shown(v, topic).text : "No time",
			  q->result));
	*parameter_of(v, topic) = v->answers[topic];
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		apply_to_type(v, topic, type);
	return ERR_OK;
}

static struct param_text total_time(const struct interview *v, uint32_t type)
{
	return param_format(info_of(LENGTH).unit,
			    *rule_of(v, type, PARAM_TYPE_DELAY_MS) +
				    *rule_of(v, type, PARAM_TYPE_VOTING_MS) +
				    *rule_of(v, type, PARAM_TYPE_TIMELOCK_MS),
			    v->unit);
}

static enum err put_questions(struct interview *v, bool *is_accepted)
{
	static const char *const WORDS[] = {"yes", "no"};

	for (enum topic topic = QUORUM; topic < TOPICS; topic++)
		if (!review_has_param(v->cli, QUESTIONS[topic].param) &&
		    put_question(v, topic))
			return ERR_USAGE;

	struct old_state unused;
	enum err e = setup_params(v->cli, v->genesis, v->text);

	if (!e && v->genesis->token.source == TOKEN_SOURCE_BALANCES)
		e = founding_check_history(&unused, v->cli, v->genesis,
					   v->text);
	if (e)
		return e;
	if (v->cli->command == CLI_SETUP)
		review_print(v->cli, v->genesis);
	(void)fputc('\n', stderr);
	print("", json_format("From its submission, a payment takes %s, and a "
			      "constitutional decision %s. An emergency "
			      "proposal needs %s of the supply. Only a vote "
			      "can change these rules later.",
			      total_time(v, TYPE_TREASURY).text,
			      total_time(v, TYPE_CONSTITUTIONAL).text,
			      show_bp(*rule_of(v, TYPE_EMERGENCY,
					       PARAM_TYPE_QUORUM_BP))));
	return choose(is_accepted, "Use these rules", WORDS, v->text);
}

enum err interview_rules(struct genesis *genesis, struct cli *cli,
			 const struct token_facts *facts, struct err_text *text)
{
	const struct governance_params unattended = genesis->governance;
	struct interview v = {.cli = cli,
			      .genesis = genesis,
			      .supply = facts->base,
			      .unit = token_unit_of(&facts->token),
			      .text = text};
	bool is_accepted = false;
	enum err e = ERR_OK;

	if (!is_attended(cli))
		return ERR_OK;
	for (enum topic topic = QUORUM; topic < TOPICS; topic++)
		v.answers[topic] = *parameter_of(&v, topic);
	v.answers[QUORUM] = QUORUM_BP;
	v.answers[VOTER] =
		(v.answers[VOTER] + VOTER_DIVISOR - 1) / VOTER_DIVISOR;
	v.answers[POLL_DELAY] = 0;
	v.answers[POLL_LENGTH] = POLL_MS;
	print("",
	      json_format("The supply is %s, including tokens that never vote. "
			  "Press Enter to accept a value in brackets.",
			  in_tokens(&v, v.supply).text));
	while (!e && !is_accepted) {
		genesis->governance = unattended;
		e = put_questions(&v, &is_accepted);
	}
	return e;
}

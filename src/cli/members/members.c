/* The `members` commands that sign a single transaction: name, guardians,
 * leave, exclude, withdraw, approve, object and appeal. */
#include "cli/members/register.h"

#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/proposal.h"
#include "cli/members/explain.h"
#include "cli/remote/remote.h"
#include "cli/signing/payload.h"
#include "cli/signing/resolve_id.h"
#include "governance/proposals/actions.h"
#include "cli/offices/offices.h"
#include "governance/members/general_appeal.h"

#include <inttypes.h>

/* --- The member's own account --- */

static int cmd_MEMBERS_NAME(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_SET_NAME};
	const char *member = cli_option(cli, "member");
	int failed = CLI_EXIT_OK;

	if (cli->word_count > 0)
		payload.set_name.name = cli_bytes(cli->words[0]);
	if (cli_flag(cli, "remove") == (payload.set_name.name.size > 0))
		return cli_fail_code(cli, ERR_USAGE,
				     "give either a name or --remove");
	if (member && !cli_flag(cli, "remove"))
		return cli_fail_code(cli, ERR_USAGE, "--member needs --remove");
	payload.set_name.has_member = member != NULL;
	if (member)
		failed =
			id_whole_account(cli, member, &payload.set_name.member);
	return failed ? failed : cli_transact_show(cli, &payload);
}

static const struct cli_option MEMBERS_NAME_OPTIONS[] = {
	OPTION_AS,
	{"remove", NULL, false, "Remove your name; it remains in old blocks"},
	{"member", "MEMBER", false,
	 "Remove this former member's name instead, as a registrar"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_MEMBERS_NAME = {
	.words = "members name",
	.group = CLI_GROUP_MEMBERS,
	.arguments_max = 1,
	.arguments = "[NAME]",
	.doc = "Set or remove your public name",
	.details = "The name may be written in any script. A name that you "
		   "change or remove remains in old blocks.",
	.options = MEMBERS_NAME_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEMBERS_NAME,
};

static int sort_once(struct cli *cli, struct key_list *out,
		     struct public_key *keys)
{
	*out = payload_key_list(keys, (uint32_t)cli->word_count);
	for (uint32_t i = 1; i < out->count; i++) {
		if (public_key_equal(&keys[i - 1], &keys[i]))
			return cli_fail_code(cli, ERR_USAGE,
					     "the same account is given twice");
	}
	return CLI_EXIT_OK;
}

static void show_guardians_sent(struct cli *cli, const json_t *sent)
{
	struct public_key key;
	json_t *member = NULL;
	uint64_t from_ms;

	if (json_get_number(sent, "height") > 0 &&
	    !cli_find_key(&key, cli->keys, cli_option(cli, "as"), NULL))
		member = rules_lookup(cli, "member.get",
				      id_params_account(&key));
	from_ms = explain_guardians_from_ms(cli, member);
	if (from_ms > 0)
		printf("the previous guardians stay in charge until %s\n",
		       show_time(from_ms));
	json_decref(member);
	cli_show_sent(cli, sent);
}

static int cmd_MEMBERS_GUARDIANS(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_GUARDIANS};
	struct public_key keys[LIMIT_GUARDIANS];
	const uint32_t count = (uint32_t)cli->word_count;
	uint64_t threshold = count ? count / 2 + 1 : 0;
	json_t *sent = NULL;
	int failed = CLI_EXIT_OK;

	if (cli_flag(cli, "remove") == (count > 0) || count > LIMIT_GUARDIANS)
		return cli_fail_code(
			cli, ERR_USAGE,
			"give either up to 8 guardians or --remove");
	threshold = cli_value(cli, "threshold", threshold);
	if (threshold > count || (count > 0 && threshold == 0))
		return cli_fail_code(cli, ERR_USAGE,
				     "--threshold must be between 1 and the "
				     "number of guardians");
	payload.guardians.threshold = (uint32_t)threshold;
	for (uint32_t i = 0; !failed && i < count; i++)
		failed = id_whole_account(cli, cli->words[i], &keys[i]);
	if (!failed)
		failed = sort_once(cli, &payload.guardians.keys, keys);
	if (!failed)
		failed = cli_transact(cli, &payload, &sent);
	json_object_del(sent, "proposal");
	return failed || !sent ? failed
			       : cli_emit(cli, sent, show_guardians_sent);
}

static const struct cli_option MEMBERS_GUARDIANS_OPTIONS[] = {
	OPTION_AS,
	{"threshold", "N", false,
	 "Number of guardians that must approve a new key (default: more than "
	 "half)",
	 VALUE_NUMBER, 0, LIMIT_GUARDIANS},
	{"remove", NULL, false, "Remove all guardians"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_MEMBERS_GUARDIANS = {
	.words = "members guardians",
	.group = CLI_GROUP_MEMBERS,
	.arguments_max = CLI_MANY,
	.arguments = "[MEMBER…]",
	.doc = "Choose who can replace your key if you lose it",
	.details = "Give up to 8 guardians. They replace any guardians that "
		   "you chose before. The previous "
		   "guardians stay in charge for register.replace_delay_ms, so "
		   "that a thief cannot shut them out.",
	.options = MEMBERS_GUARDIANS_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEMBERS_GUARDIANS,
};

static int cmd_MEMBERS_LEAVE(struct cli *cli)
{
	const struct payload payload = {.kind = PAYLOAD_RESIGN};

	offices_warn_of_leaving(cli);
	explain_inviter_leaves(cli);
	return register_transact_show(cli, &payload);
}

const struct cli_command COMMAND_MEMBERS_LEAVE = {
	.words = "members leave",
	.group = CLI_GROUP_MEMBERS,
	.arguments = "",
	.doc = "Give up your membership",
	.details =
		"Takes effect immediately, without approvals. You can still "
		"vote in votes that are already open, but not in later votes. "
		"Your seats and candidacies end, "
		"and the unused links that you issued stop working. "
		"To undo it, appeal against the act with \"members appeal\". "
		"Your name stays until you run \"members name --remove\". On a "
		"members-only site, run that first, because your access ends.",
	.options = CLI_SIGN_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEMBERS_LEAVE,
};

/* --- Acts that a registrar proposes --- */

static int cmd_MEMBERS_EXCLUDE(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_REGISTER_ACT};
	struct payload_register_act *act = &payload.register_act;
	int failed;

	*act = (struct payload_register_act){
		.kind = REGISTER_EXCLUDE,
		.ground = cli_bytes(cli_option(cli, "reason"))};
	if (act->ground.size == 0)
		return cli_fail_code(
			cli, ERR_USAGE,
			"--reason is required: give a reference such as "
			"\"statutes §9, letter of 3 May\", not an accusation, "
			"because the text can never be removed");
	failed = id_recipient(cli, cli->words[0], &act->member);
	return failed ? failed : register_transact_show(cli, &payload);
}

const struct cli_command COMMAND_MEMBERS_EXCLUDE = {
	.words = "members exclude",
	.group = CLI_GROUP_MEMBERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "MEMBER",
	.doc = "Propose to exclude a member, as a registrar",
	.details =
		"--reason is required, and can never be removed. To record "
		"a resignation by letter or a death, begin it with "
		"\"Resignation:\" or \"Death:\". The approvals, the delay and "
		"the right to appeal are the same. With members.protection, "
		"approval then suspends the member's proxy, roles end when the "
		"act takes effect, and until then the member can object.",
	.options = CLI_REASON_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEMBERS_EXCLUDE,
};

_Static_assert(CLI_MANY <= LIMIT_INVITATIONS, "all words fit into one act");

static int read_invitation(struct cli *cli, const char *word,
			   struct public_key *out)
{
	if (strlen(word) < sizeof("4294967295") &&
	    word[strspn(word, "#0123456789")] == '\0' &&
	    cli_find_key(out, cli->keys, word, NULL))
		return cli_fail_with(
			cli, ERR_KEY_UNKNOWN,
			"give an invitation's link or public key, not the "
			"number of an act",
			"`bcai-gov members list --state invited -o csv` lists "
			"the keys with their acts; `bcai-gov members object "
			"ACT` retracts your pending act");
	return id_whole_account(cli, word, out);
}

static int cmd_MEMBERS_WITHDRAW(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_REGISTER_ACT};
	struct payload_register_act *act = &payload.register_act;
	struct public_key keys[CLI_MANY];
	int failed = CLI_EXIT_OK;

	*act = (struct payload_register_act){
		.kind = REGISTER_WITHDRAW,
		.ground = cli_bytes(cli_option(cli, "reason"))};
	for (int i = 0; !failed && i < cli->word_count; i++)
		failed = read_invitation(cli, cli->words[i], &keys[i]);
	if (!failed)
		failed = sort_once(cli, &act->keys, keys);
	return failed ? failed : register_transact_show(cli, &payload);
}

const struct cli_command COMMAND_MEMBERS_WITHDRAW = {
	.words = "members withdraw",
	.group = CLI_GROUP_MEMBERS,
	.arguments_min = 1,
	.arguments_max = CLI_MANY,
	.arguments = "LINK|PUBKEY…",
	.doc = "Withdraw invitations as a registrar",
	.details = "Give each invitation as its link or its public key.",
	.options = CLI_REASON_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEMBERS_WITHDRAW,
};

/* --- Responses to an act --- */

/* An approval can complete a replacement that its member never requested, or
 * that costs them a seat or their guardians. */
static void warn_about_risks(struct cli *cli, const json_t *act)
{
	json_t *member;

	if (cli->command != CLI_MEMBERS_APPROVE ||
	    !json_get_flag(act, "pending") || !json_get_text(act, "new_key")[0])
		return;
	member = rules_lookup(
		cli, "member.get",
		cli_params_text("account", json_get_text(act, "account")));
	explain_request(cli, member ? member : act,
			json_get_text(act, "new_key"));
	json_decref(member);
}

/* Parse the act number and print the act, because the payload alone would not
 * show the signer what it refers to. */
static int take_act(struct cli *cli, uint32_t *number)
{
	struct err_text text = {""};
	struct admin_error error;
	json_t *act;

	if (cli_word_ordinal(cli, 0, "acts", number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	if (cli_signs_offline(cli))
		return CLI_EXIT_OK;
	if (cli->format != FORMAT_TABLE)
		return cli->command == CLI_MEMBERS_APPROVE
			       ? rules_check_act(cli, "register.act", *number)
			       : CLI_EXIT_OK;
	if (cli_ask(cli, "register.act", cli_params_number("act", *number),
		    &act, &error)) {
		/* An objection protects a key, and has a deadline. */
		if (error.code != ERR_DATA_NEWER ||
		    cli->command != CLI_MEMBERS_OBJECT)
			return cli_refused(cli, &error);
		cli_note(cli, "%s", error.message);
		return CLI_EXIT_OK;
	}
	register_tell_act(cli, stderr, act);
	warn_about_risks(cli, act);
	json_decref(act);
	return CLI_EXIT_OK;
}

static int cmd_MEMBERS_APPROVE(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_REGISTER_APPROVE};
	int failed = take_act(cli, &payload.register_approve.act);

	return failed ? failed : register_transact_show(cli, &payload);
}

const struct cli_command COMMAND_MEMBERS_APPROVE = {
	.words = "members approve",
	.group = CLI_GROUP_MEMBERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "ACT",
	.doc = "Approve a register act as a registrar or guardian",
	.details = "ACT is a number from \"members acts\".",
	.options = CLI_SIGN_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEMBERS_APPROVE,
};

static int cmd_MEMBERS_OBJECT(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_REGISTER_OBJECT};
	int failed = take_act(cli, &payload.register_object.act);

	return failed ? failed : register_transact_show(cli, &payload);
}

const struct cli_command COMMAND_MEMBERS_OBJECT = {
	.words = "members object",
	.group = CLI_GROUP_MEMBERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "ACT",
	.doc = "Stop an act about your account, or retract your act",
	.details = "Stops a pending act of the membership register that would "
		   "replace your key, that reports your death or resignation, "
		   "or that you created. ACT is a number "
		   "from \"members acts\". Guardians "
		   "or registrars can repeat the replacement. It is then "
		   "contested: you cannot object to it, but \"members appeal\" "
		   "suspends it until the members have voted.",
	.options = CLI_SIGN_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEMBERS_OBJECT,
};

/* On a members-only site, the act may have ended the key's access (SPEC http
 * 11). The nonce needs no proof, because a member can appeal only once. */
static int appeal_without_access(struct cli *cli, const struct payload *payload,
				 json_t *right)
{
	const uint64_t nonce = json_get_number(right, "nonce");
	json_t *sent;
	int failed;

	json_decref(right);
	cli->offline = true;
	failed = cli_transact_with_nonce(cli, payload, nonce, &sent);
	cli->offline = false;
	return failed || !sent ? failed : proposal_emit_submitted(cli, sent);
}

static int cmd_MEMBERS_APPEAL(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_SUBMIT};
	struct action appeal = {ACTION_APPEAL, .appeal = {APPEAL_GENERAL}};
	const bool is_general = strcmp(cli->words[0], "all") == 0;
	char title[LIMIT_TITLE_BYTES] =
		"Overturn the recent acts of the registrars";
	json_t *right = NULL;
	int failed =
		is_general ? CLI_EXIT_OK : take_act(cli, &appeal.appeal.act);

	if (failed)
		return failed;
	/* The title names no member, because it would remain on record after
	 * the member removes their name. */
	if (!is_general)
		snprintf(title, sizeof(title),
			 "Overturn act #%" PRIu32 " of the register",
			 appeal.appeal.act);
	payload.submit.type = TYPE_STANDARD;
	payload.submit.title = cli_bytes(
		cli_option(cli, "title") ? cli_option(cli, "title") : title);
	payload.submit.description = cli_bytes(cli_option(cli, "reason"));
	payload.submit.actions = (struct action_list){&appeal, 1};
	if (cli->remote && !cli_signs_offline(cli) &&
	    remote_is_shut_out(cli->remote))
		right = remote_peek(cli->remote, "appeal.get", json_object());
	return right ? appeal_without_access(cli, &payload, right)
		     : proposal_send(cli, &payload);
}

static const struct cli_option MEMBERS_APPEAL_OPTIONS[] = {
	OPTION_AS,
	{"title", "TEXT", false,
	 "Title of the proposal (default: \"Overturn act #ACT of the "
	 "register\")"},
	{"reason", "TEXT", false,
	 "Reference to record permanently as the proposal's description, such "
	 "as \"my letter of 10 May\"; send your arguments to the members "
	 "directly"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_MEMBERS_APPEAL = {
	.words = "members appeal",
	.group = CLI_GROUP_MEMBERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "ACT",
	.doc = "Put a register act to a vote",
	.details =
		"Submits a standard proposal. If the proposal passes, the "
		"act is overturned. Recent "
		"admissions, exclusions and key recoveries do not count in "
		"this vote (register.probation_ms). With members.protection, "
		"the ACT \"all\" starts a general appeal against every act of "
		"the registrars that is pending or can be appealed. It also "
		"excludes the members who are on probation. Registrars must "
		"then repeat genuine invitations and reports of deaths.",
	.options = MEMBERS_APPEAL_OPTIONS,
	.output = PROPOSED_OUTPUT,
	.run = cmd_MEMBERS_APPEAL,
};

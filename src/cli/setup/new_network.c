#include "cli/setup/new_network.h"

#include "base/arena.h"
#include "cli/power/founding.h"
#include "cli/setup/accounts.h"
#include "cli/setup/founders.h"
#include "cli/setup/predecessor.h"
#include "cli/setup/setup.h"
#include "cli/setup/stake_rules.h"
#include "cli/signing/address_spec.h"
#include "governance/token_text.h"
#include "ledger/preset.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

/* --- The starting point: --votes for `setup`, and otherwise --preset --- */

static const char *ask_for_votes(char *answer, int size)
{
	if (!isatty(STDIN_FILENO) || !isatty(STDERR_FILENO))
		return NULL;
	(void)fputs("How do your members vote?\n"
		    "  meetings  A chair opens and closes each vote, within "
		    "minutes.\n"
		    "  days      A vote lasts at least 3 days.\n"
		    "Type meetings or days: ",
		    stderr);
	if (!fgets(answer, size, stdin))
		return NULL;
	answer += strspn(answer, " ");
	answer[strcspn(answer, " \r\n")] = '\0';
	return answer;
}

static enum err take_votes(struct cli *cli, struct genesis *genesis,
			   struct err_text *text)
{
	char answer[32];
	const char *votes = cli_option(cli, "votes");

	if (cli_option(cli, "token") || genesis->token.source)
		return votes ? err_set(text, ERR_USAGE,
				       "--votes does not apply to a network "
				       "with a "
				       "token; set periods with --param")
			     : ERR_OK;
	if (!votes)
		votes = ask_for_votes(answer, sizeof(answer));

	const bool in_meetings = votes && (strcasecmp(votes, "meetings") == 0 ||
					   strcasecmp(votes, "meeting") == 0);

	if (!in_meetings && !(votes && strcasecmp(votes, "days") == 0))
		return err_set(text, ERR_USAGE,
			       "choose how votes are held, with --votes "
			       "meetings or --votes days");
	preset_apply_setup(genesis, in_meetings);
	return ERR_OK;
}

static enum err take_preset(enum preset *out, struct cli *cli,
			    struct genesis *genesis, struct err_text *text)
{
	const char *name = cli_option(cli, "preset");

	*out = PRESET_NONE;
	for (enum preset p = PRESET_NONE + 1; name && p < PRESET_COUNT; p++)
		if (strcmp(name, preset_name(p)) == 0)
			*out = p;
	if (name && *out == PRESET_NONE)
		return err_set(text, ERR_USAGE,
			       "unknown --preset \"%.32s\": the presets are "
			       "association, members and tokens",
			       name);
	preset_apply(genesis, *out);
	return ERR_OK;
}

/* --- Founding --- */

bool new_network_is_private(const struct genesis *genesis)
{
	return genesis->lineage.count > 0 ? genesis->lineage.is_private
					  : setup_counts_heads(genesis);
}

enum err new_network_check_proposer(const struct cli *cli,
				    const struct genesis *genesis,
				    struct err_text *text)
{
	const char *option = cli_takes(cli, "voters") ? "voters" : "accounts";
	char needed[TOKEN_TEXT_BYTES];

	if (genesis->token.source || stake_rules_have_proposer(genesis))
		return ERR_OK;
	if (setup_counts_heads(genesis))
		return genesis->registrars.count > 0
			       ? ERR_OK
			       : err_set(text, ERR_GENESIS,
					 "nobody could ever become a member; "
					 "list the members with --%s, or let "
					 "`bcai-gov setup DOMAIN` found the "
					 "network with a first member",
					 option);
	return err_set(
		text, ERR_GENESIS,
		"nobody could submit a proposal, because no account has the %s "
		"that "
		"proposal.min_stake and proposal.deposit require; list such an "
		"account "
		"with --%s FILE.csv%s, or lower these parameters with --param",
		token_text(needed, stake_rules_proposer_stake(genesis)), option,
		cli->command == CLI_GENESIS_MAKE
			? " or `genesis entry --account`"
			: "");
}

/* `setup` adds its first member when it writes the files. */
static enum err check_site(const struct genesis *genesis, struct err_text *text)
{
	if (genesis->token.source || setup_counts_heads(genesis))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "members.equal must be 1; use init for a network "
		       "with weighted votes");
}

/* Apply the options that decide how a list of accounts is read. */
static enum err take_kind(enum preset *preset, struct cli *cli,
			  struct genesis *genesis, struct err_text *text)
{
	enum err e = setup_offices(cli, genesis, text);

	*preset = PRESET_NONE;
	if (!e)
		e = setup_early_params(cli, genesis, text);
	if (!e)
		e = cli->command == CLI_SETUP
			    ? take_votes(cli, genesis, text)
			    : take_preset(preset, cli, genesis, text);
	/* A parameter overrides the preset. */
	if (!e)
		e = setup_early_params(cli, genesis, text);
	return e ? e : founding_take_token(cli, genesis, text);
}

/* `founders` may be NULL. */
enum err new_network_of_founders(struct cli *cli, struct genesis *genesis,
				 const struct founders *founders,
				 struct err_text *text)
{
	const bool is_site = cli->command == CLI_SETUP;
	enum preset preset = PRESET_NONE;

	if (cli_option(cli, "successor-of")) {
		const enum err e = predecessor_take(cli, genesis, text);

		return e ? e : setup_council(cli, genesis, cli->keys, text);
	}

	enum err e = take_kind(&preset, cli, genesis, text);

	/* --param members.equal=1 needs the same rules as the preset. */
	if (!e && !is_site && preset != PRESET_ASSOCIATION &&
	    setup_counts_heads(genesis))
		preset_apply(genesis, PRESET_MEMBERS);
	if (!e && !is_site)
		e = founders && !cli_option(cli, "accounts")
			    ? founders_add_accounts(founders, genesis, text)
			    : accounts_for_genesis(cli, genesis, text);
	if (e)
		return e;
	if (setup_counts_heads(genesis))
		accounts_note_names(
			cli, genesis,
			"to avoid that, list the members by key alone, and let "
			"them set their names with `members name`");
	preset_apply_founding(genesis, preset);
	e = setup_params(cli, genesis, text);
	if (is_site)
		return e ? e : check_site(genesis, text);
	if (!e)
		e = setup_council(cli, genesis, cli->keys, text);
	/* With that preset, the proposers deposit their stake later. */
	return e || (preset == PRESET_TOKENS && !setup_counts_heads(genesis))
		       ? e
		       : new_network_check_proposer(cli, genesis, text);
}

enum err new_network_decide(struct cli *cli, struct genesis *genesis,
			    struct err_text *text)
{
	return new_network_of_founders(cli, genesis, NULL, text);
}

enum err new_network_for_test(struct cli *cli, struct genesis *genesis,
			      struct err_text *text)
{
	enum preset preset = PRESET_NONE;
	const enum err e = take_kind(&preset, cli, genesis, text);

	if (e)
		return e;
	if (cli_flag(cli, "fast") &&
	    ((preset != PRESET_NONE && setup_counts_heads(genesis)) ||
	     cli_option(cli, "registrars")))
		genesis_register_fast(genesis);
	return setup_params(cli, genesis, text);
}

/* --- A repeated `setup` --- */

static bool has_token(const struct genesis *genesis, const char *word)
{
	struct evm_address address;

	return address_spec_parse(&address, word) && genesis->token.source &&
	       evm_address_equal(&address, &genesis->token.address);
}

enum err new_network_compare(struct cli *cli, const struct genesis *existing,
			     struct err_text *text)
{
	struct genesis *wanted = mem_alloc(sizeof(*wanted));
	struct governance_param_info info;
	enum err e = ERR_OK;

	genesis_init(wanted);
	wanted->protocol = existing->protocol;
	wanted->network = existing->network;
	wanted->governance = existing->governance;
	wanted->token = existing->token;
	if (cli_option(cli, "votes"))
		e = take_votes(cli, wanted, text);
	if (!e)
		e = setup_params(cli, wanted, text);
	if (!e && cli_option(cli, "token") &&
	    !has_token(existing, cli_option(cli, "token")))
		e = err_set(text, ERR_FILE_EXISTS,
			    "the network was not founded with this token; omit "
			    "--token");
	if (!e && cli_flag(cli, "balances") &&
	    existing->token.source != TOKEN_SOURCE_BALANCES)
		e = err_set(text, ERR_FILE_EXISTS,
			    "the network was not founded with balances; omit "
			    "--balances");
	for (size_t i = 0; !e && i < GENESIS_PARAM_COUNT; i++) {
		genesis_param_info(&info, i);
		if (genesis_param_get(wanted, i) !=
		    genesis_param_get(existing, i))
			e = err_set(text, ERR_FILE_EXISTS,
				    "the network was founded with another "
				    "value of %s, which only a vote can "
				    "change; omit --votes and --param",
				    info.name);
	}
	genesis_fini(wanted);
	free(wanted);
	return e;
}

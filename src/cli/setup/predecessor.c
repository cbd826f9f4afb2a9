#include "cli/setup/predecessor.h"

#include "base/arena.h"
#include "cli/data/backup_verify.h"
#include "cli/setup/accounts.h"
#include "cli/setup/new_network.h"
#include "cli/setup/setup.h"
#include "config/config.h"
#include "config/config_peers.h"
#include "governance/authority/gap.h"
#include "governance/bridge/mainchain.h"
#include "governance/members/members.h"
#include "governance/offices/office.h"
#include "governance/token_text.h"
#include "ledger/successor.h"

#include <stdlib.h>
#include <string.h>

struct succession {
	const struct cli *cli;
	const struct checked_backup *backup;
	struct genesis *genesis;
};

static enum err check_options(const struct cli *cli, struct err_text *text)
{
	static const char *const INHERITED[] = {
		"accounts", "preset",	  "param",   "votes", "token",
		"balances", "registrars", "council", "office"};

	for (size_t i = 0; i < sizeof(INHERITED) / sizeof(*INHERITED); i++)
		if (cli_takes(cli, INHERITED[i]) && cli_flag(cli, INHERITED[i]))
			return err_set(
				text, ERR_USAGE,
				"omit --%s, because a successor takes its "
				"members, offices and rules from the backup; a "
				"vote can change them later",
				INHERITED[i]);
	return ERR_OK;
}

/* A missing or invalid configuration is no evidence of a public network. */
static bool was_public(const struct checked_backup *b)
{
	const struct bytes raw = b->file->about.config;

	if (raw.size == 0 || b->file->cipher ||
	    new_network_is_private(&b->genesis))
		return false;

	char *yaml = memcpy(mem_alloc(raw.size + 1), raw.data, raw.size);
	struct config_set *set = config_new();
	struct err_text unused;
	const bool is_public =
		!config_load_text(set, "config.yaml", yaml, &unused) &&
		!config_is_private(config_get(set)) &&
		config_serves_strangers(config_get(set));

	config_free(&set);
	free(yaml);
	return is_public;
}

static void report_carried(const struct succession *s,
			   const struct governance *g)
{
	uint32_t states[MEMBER_OUTSIDE + 1] = {0};
	uint32_t offices = 0;

	for (uint32_t i = 0; i < governance_account_count(g); i++)
		states[governance_member_state(g, i)]++;
	for (uint32_t i = OFFICES_BUILT_IN; i < OFFICES_MAX; i++)
		offices += governance_office(g, i)->rules.seats > 0;
	cli_note(s->cli,
		 "carried over: %s, %s and %s, with names, keys, guardians, "
		 "stake and reputation",
		 show_some(states[MEMBER_ACTIVE], "member"),
		 show_some(states[MEMBER_INVITED], "invitation"),
		 show_some(states[MEMBER_EXCLUDED] + states[MEMBER_LEFT],
			   "former member"));
	cli_note(s->cli, "carried over: %s, %s and %s, with holders and terms",
		 show_some(s->genesis->registrars.count, "registrar"),
		 show_some(s->genesis->council.count, "council seat"),
		 show_some(offices, "named office"));
	cli_note(s->cli,
		 "carried over: the parameters and %s; running delays and "
		 "appeal periods start again",
		 show_some(governance_register_count(g), "register act"));
}

static void report_withdrawal(const struct succession *s,
			      const struct chain_withdrawal *w)
{
	char amount[TOKEN_TEXT_BYTES];
	char recipient[EVM_ADDRESS_TEXT_BYTES];

	if (w->state > WITHDRAWAL_LEAVING || successor_returns(s->genesis, w))
		return;
	evm_address_format(recipient, &w->to);
	cli_note(s->cli,
		 "not carried over: withdrawal %u of %s to %s; check on the "
		 "EVM chain whether it was paid",
		 w->number, token_text(amount, w->amount), recipient);
}

static void report_lost(const struct succession *s, const struct governance *g)
{
	cli_note(s->cli, "not carried over: proposals, ballots, meetings, "
			 "delegations, unratified council acts, validators, "
			 "trustees, wallet links and grants, and EVM chains");
	for (uint32_t n = 1; n <= governance_proposal_count(g); n++) {
		const struct proposal *p = governance_proposal(g, n);
		const struct bytes title = gap_title(g, n);

		if (p->ended_ms == 0)
			cli_note(s->cli,
				 "not carried over: proposal %u (%s): %.*s", n,
				 proposal_state_name(p->state), (int)title.size,
				 (const char *)title.data);
	}
	for (uint32_t n = 1; n <= governance_withdrawal_count(g); n++)
		report_withdrawal(s, governance_withdrawal(g, n));
	for (uint32_t i = 0; i < governance_account_count(g); i++)
		if (*governance_name(g, i) &&
		    !*genesis_account_name(s->genesis, i))
			cli_note(s->cli,
				 "not carried over: the duplicate or invalid "
				 "name \"%s\" of account %u",
				 governance_name(g, i), i);
}

static enum err derive(void *context, const struct ledger *ledger,
		       struct err_text *text)
{
	const struct succession *s = context;
	struct lineage *lineage = &s->genesis->lineage;
	char hash[SETUP_SHORT_BYTES];
	enum err e = history_require_valid(&s->backup->history, text);

	if (!e && ledger_last_block(ledger)->time_ms >= s->genesis->time_ms)
		e = err_set(
			text, ERR_CHECK_FAILED,
			"the backup's last block is dated %s, which is in "
			"the future; correct this machine's clock, or use "
			"an earlier backup, which a site must restore first",
			show_time(ledger_last_block(ledger)->time_ms));
	if (!e)
		e = successor_derive(s->genesis, &s->backup->genesis, ledger,
				     text);
	if (e)
		return e;
	lineage->is_private = !was_public(s->backup);
	setup_short_hash(hash, ledger_genesis_hash(ledger));
	cli_note(s->cli,
		 "predecessor: %s (%s) at block %s of %s; any later change is "
		 "lost",
		 s->backup->genesis.chain_id, hash, show_count(lineage->height),
		 show_time(lineage->time_ms));
	report_carried(s, ledger_governance(ledger));
	report_lost(s, ledger_governance(ledger));
	accounts_note_names(
		s->cli, s->genesis,
		"a successor takes the current names from the backup");
	return ERR_OK;
}

enum err predecessor_take(struct cli *cli, struct genesis *genesis,
			  struct err_text *text)
{
	struct checked_backup *backup = NULL;
	enum err e = check_options(cli, text);

	if (!e)
		e = checked_backup_open(&backup, cli,
					cli_option(cli, "successor-of"), NULL,
					text);
	if (e)
		return e;

	struct succession s = {cli, backup, genesis};

	backup->visitor = (struct history_visitor){derive, &s};
	e = checked_backup_prove(backup, cli, HISTORY_STATE, text);
	checked_backup_close(&backup);
	return e;
}

void predecessor_put(json_t *result, const struct genesis *genesis)
{
	const struct lineage *lineage = &genesis->lineage;
	struct hash accounts;

	if (lineage->count == 0)
		return;

	json_t *o = json_object();

	genesis_accounts_hash(&accounts, genesis);
	json_put(o, "genesis_hash",
		 json_hash(&lineage->networks[lineage->count - 1]));
	json_put(o, "height", json_u64(lineage->height));
	json_put(o, "accounts_hash", json_hash(&accounts));
	json_put(o, "private", json_boolean(lineage->is_private));
	json_put(o, "time_ms", json_u64(lineage->time_ms));
	json_put(o, "earlier", json_array());
	for (uint32_t i = 0; i + 1 < lineage->count; i++)
		json_push(json_object_get(o, "earlier"),
			  json_hash(&lineage->networks[i]));
	json_put(result, "predecessor", o);
}

void predecessor_show(const json_t *result)
{
	const json_t *o = json_object_get(result, "predecessor");

	const json_t *earlier = json_object_get(o, "earlier");

	if (!o)
		return;
	printf("\nThis %s network claims to continue another network, "
	       "which has not confirmed that.\n"
	       "predecessor    %s, block %s of %s\n",
	       json_get_flag(o, "private") ? "private" : "public",
	       json_get_text(o, "genesis_hash"), json_get_text(o, "height"),
	       show_time(json_get_number(o, "time_ms")));
	for (size_t i = json_array_size(earlier); i-- > 0;)
		printf("before that    %s\n",
		       json_string_value(json_array_get(earlier, i)));
	printf("accounts hash  %s\n", json_get_text(o, "accounts_hash"));
}

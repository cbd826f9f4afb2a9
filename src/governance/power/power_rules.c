/* The transactions and actions that apply with voting power from a token, and
 * the power that they need. SPEC token-power 7. */
#include "governance/internal.h"

#include "governance/actions/descriptor.h"

static const char NO_STAKE[] = "this network has no stake; tokens stay in the "
			       "holders' wallets";
static const char NO_REGISTER[] = "this network has no membership register; "
				  "every holder of the token can vote";
static const char WALLET_KEYS[] = "a new grant from the wallet replaces the "
				  "voting key";

static bool counts_balances(const struct governance *g)
{
	return g->power.token.source == TOKEN_SOURCE_BALANCES;
}

/* The reason why no account can send this transaction, or NULL. */
static const char *general_obstacle(const struct governance *g,
				    const struct payload *p)
{
	switch (p->kind) {
	case PAYLOAD_TRANSFER:
	case PAYLOAD_WITHDRAW:
		return NO_STAKE;
	case PAYLOAD_DELEGATE:
	case PAYLOAD_UNDELEGATE:
		return counts_balances(g) ? "this network counts balances, "
					    "which cannot be delegated"
					  : "delegate with the token's own "
					    "function delegate()";
	case PAYLOAD_ACCEPT:
	case PAYLOAD_REGISTER_ACT:
	case PAYLOAD_REGISTER_APPROVE:
	case PAYLOAD_REGISTER_OBJECT:
	case PAYLOAD_RESIGN:
		return NO_REGISTER;
	case PAYLOAD_GUARDIANS:
	case PAYLOAD_RECOVER:
		return WALLET_KEYS;
	case PAYLOAD_LINK:
		return p->link.recovery ? WALLET_KEYS : NULL;
	case PAYLOAD_SUBMIT:
	case PAYLOAD_PUBLISH:
	case PAYLOAD_AMEND:
	case PAYLOAD_CANCEL:
	case PAYLOAD_VOTE:
	case PAYLOAD_VETO:
	case PAYLOAD_COUNCIL_ACT:
	case PAYLOAD_COUNCIL_APPROVE:
	case PAYLOAD_CHAIN_WORD:
	case PAYLOAD_CHAIN_SIGN:
	case PAYLOAD_CHAIN_REPORT:
	case PAYLOAD_DECLARE:
	case PAYLOAD_LEAVE:
	case PAYLOAD_REPLACE:
	case PAYLOAD_EVIDENCE:
	case PAYLOAD_SET_NAME:
	case PAYLOAD_CONSENT:
	case PAYLOAD_OFFICE:
	case PAYLOAD_MEETING:
	case PAYLOAD_SPONSOR:
	case PAYLOAD_TRUSTEE:
	case PAYLOAD_POWER_PAGE:
	case PAYLOAD_POWER_CONFIRM:
		break;
	}
	return NULL;
}

static bool is_for_nodes(enum payload_kind kind)
{
	return kind == PAYLOAD_REPLACE || payload_kind_is_automatic(kind);
}

static bool can_open_vote(enum payload_kind kind)
{
	return kind == PAYLOAD_SUBMIT || kind == PAYLOAD_COUNCIL_ACT;
}

enum err power_check_sender(const struct governance *g, uint32_t account,
			    const struct payload *p, struct err_text *text)
{
	if (!governance_token(g))
		return ERR_OK;

	const char *obstacle = general_obstacle(g, p);
	const bool is_holder = governance_holder(g, account) != NULL;

	if (obstacle)
		return err_set(text, ERR_TOKEN_POWER, "%s", obstacle);
	if (is_holder && is_for_nodes(p->kind))
		return err_set(text, ERR_TOKEN_POWER,
			       "only a node can send a \"%s\" transaction, and "
			       "a node needs a key of its own",
			       payload_kind_name(p->kind));
	if (can_open_vote(p->kind) && !governance_newest_reading(g))
		return err_set(text, ERR_NO_READING,
			       "the validators have not read the token yet");
	if (is_holder && p->kind == PAYLOAD_SET_NAME &&
	    !council_has_member(g, account))
		return power_check_current(
			g, account, g->params.value[PARAM_VOTE_MIN_STAKE],
			text);
	return ERR_OK;
}

/* A voting key would get a seat that its holder cannot use. */
static enum err check_council(const struct governance *g,
			      const struct action_council *council,
			      struct err_text *text)
{
	for (uint32_t i = 0; i < council->count; i++)
		if (key_index_find(&g->power.keys, NULL, &council->members[i]))
			return err_set(text, ERR_TOKEN_POWER,
				       "council member %u is a voting key; "
				       "name the holder's address instead",
				       i + 1);
	return ERR_OK;
}

/* Only the genesis decides whether the supply of balances is stated, because
 * validators check the endpoint for live readings accordingly. */
static enum err check_supply(const struct governance *g, uint64_t supply,
			     struct err_text *text)
{
	if (g->power.token.source != TOKEN_SOURCE_BALANCES ||
	    governance_param_global(&g->params, PARAM_POWER_SUPPLY) == 0)
		return power_supply_check(&g->power.token, supply, text);
	return supply > 0 ? ERR_OK
			  : err_set(text, ERR_PARAMETER_BOUNDS,
				    "power.supply must be above 0, because the "
				    "token has no totalSupply()");
}

enum err power_check_action(const struct governance *g, const struct action *a,
			    struct err_text *text)
{
	if (!governance_token(g))
		return ERR_OK;
	if (a->kind == ACTION_PARAMETER &&
	    governance_param_find_bytes(a->parameter.key) == PARAM_POWER_SUPPLY)
		return check_supply(g, a->parameter.value, text);
	if (a->kind == ACTION_REPUTATION)
		return err_set(text, ERR_TOKEN_POWER,
			       "reputation gives no voting power");
	if (action_subject(a) == ACTION_ON_REGISTER)
		return err_set(text, ERR_TOKEN_POWER, "%s", NO_REGISTER);
	return a->kind == ACTION_COUNCIL ? check_council(g, &a->council, text)
					 : ERR_OK;
}

static enum err refuse_non_holder(struct err_text *text)
{
	return err_set(text, ERR_NOT_ELIGIBLE,
		       "the account belongs to no holder of the token");
}

static enum err check_least(const struct governance *g, uint32_t epoch,
			    uint64_t power, uint64_t least,
			    struct err_text *text)
{
	const struct power_token token = reading_token(g, epoch);
	char has[POWER_TEXT_BYTES], needs[POWER_TEXT_BYTES];

	/* Accounts are permanent, so those without power must stay passive. */
	if (least == 0)
		least = 1;
	if (power >= least)
		return ERR_OK;
	return err_set(text, ERR_BELOW_MINIMUM_STAKE,
		       "the address had votes of %s; this requires %s",
		       power_text(has, &token, power),
		       power_text(needs, &token, least));
}

enum err power_check_current(const struct governance *g, uint32_t account,
			     uint64_t least, struct err_text *text)
{
	uint64_t power;

	if (!governance_holder(g, account))
		return least == 0 ? ERR_OK : refuse_non_holder(text);
	if (!governance_current_power(g, account, &power))
		return err_set(text, ERR_POWER_UNKNOWN, "in reading %u",
			       power_snapshot_epoch(g));
	return check_least(g, governance_current_reading(g, account)->epoch,
			   power, least, text);
}

enum err power_check_nominating(const struct governance *g, uint32_t account,
				const struct proposal *p, uint64_t least,
				struct err_text *text)
{
	const struct holder *holder = governance_holder(g, account);
	uint64_t power;

	if (!holder)
		return least == 0 ? ERR_OK : refuse_non_holder(text);
	if (!holder_power_in(holder, p->snapshot_epoch, &power))
		return err_set(text, ERR_POWER_UNKNOWN,
			       "in reading %u, which the nominations for "
			       "election %u use",
			       p->snapshot_epoch, p->number);
	return check_least(g, p->snapshot_epoch, power, least, text);
}

enum err power_refuse_voter(const struct governance *g, uint32_t account,
			    const struct proposal *p, struct err_text *text)
{
	const struct holder *holder = governance_holder(g, account);
	const struct power_token token = reading_token(g, p->snapshot_epoch);
	char has[POWER_TEXT_BYTES], needs[POWER_TEXT_BYTES];
	uint64_t power;

	if (!holder)
		return refuse_non_holder(text);
	if (g->accounts.list[account].excluded)
		return err_set(text, ERR_NOT_ELIGIBLE,
			       "it is excluded from governance");
	if (!holder_power_in(holder, p->snapshot_epoch, &power))
		return err_set(text, ERR_POWER_UNKNOWN,
			       "in reading %u, which proposal %u uses",
			       p->snapshot_epoch, p->number);
	return err_set(
		text, ERR_NOT_ELIGIBLE,
		"the address had votes of %s at the timepoint of proposal %u, "
		"and needs %s%s",
		power_text(has, &token, power), p->number,
		power_text(needs, &token, p->rules.vote_min_stake),
		counts_balances(g)
			? ""
			: "; tokens count only if they are delegated");
}

uint64_t power_byte_limit(const struct governance *g, uint32_t account,
			  uint64_t limit)
{
	uint64_t power;

	if (limit <= HOLDER_BYTES_PER_EPOCH || !governance_holder(g, account) ||
	    council_has_member(g, account) ||
	    (governance_current_power(g, account, &power) && power > 0 &&
	     power >= g->params.value[PARAM_PROPOSAL_MIN_STAKE]))
		return limit;
	return HOLDER_BYTES_PER_EPOCH;
}

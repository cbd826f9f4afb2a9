#include "ledger/preset.h"

#include "base/assert.h"

#define MEETING_VOTE_MS (120 * MS_SECOND)
#define NEW_WORK_PER_MS 16U

static size_t type_param(uint32_t type, enum param_type which)
{
	return PARAM_GLOBALS + (type - 1) * PARAM_TYPES + which;
}

static void set_for_all_types(struct governance_params *p,
			      enum param_type which, uint64_t value)
{
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++)
		p->value[type_param(t, which)] = value;
}

/* Change a period unless --fast has shortened it. */
static void set_period(struct governance_params *p, size_t index, uint64_t ms)
{
	if (governance_param_is_default(index, p->value[index]))
		p->value[index] = ms;
}

/* doc/concepts.md gives the reason for each value. */
static void apply_tokens(struct genesis *genesis)
{
	struct governance_params *p = &genesis->governance;

	set_for_all_types(p, PARAM_TYPE_MECHANISM, MECHANISM_TOKEN);
	set_for_all_types(p, PARAM_TYPE_CARRY_CAP_BP, BP_ONE);
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
		if (t == TYPE_EMERGENCY)
			continue;
		set_period(p, type_param(t, PARAM_TYPE_DELAY_MS), 3 * MS_DAY);
		set_period(p, type_param(t, PARAM_TYPE_TIMELOCK_MS),
			   2 * MS_DAY);
	}
}

static bool is_fast(const struct genesis *genesis)
{
	const size_t index = type_param(TYPE_STANDARD, PARAM_TYPE_VOTING_MS);

	return !governance_param_is_default(index,
					    genesis->governance.value[index]);
}

/* SPEC members 7.5. */
static void apply_association(struct genesis *genesis)
{
	genesis_preset_members(genesis);
	genesis->governance.value[PARAM_DELEGATION_DEPTH] = 1;
	if (genesis->protocol >= PROTOCOL_PROXY_CAP)
		genesis->governance.value[PARAM_DELEGATION_MAX_PROXIES] = 2;
	if (genesis->protocol >= PROTOCOL_HIDDEN_VOTES)
		governance_params_permit_hidden(&genesis->governance);
	if (genesis->protocol >= PROTOCOL_MEMBER_PROTECTION &&
	    !is_fast(genesis))
		genesis->governance.value[PARAM_MEMBERS_PROTECTION] = 1;
}

static const struct {
	const char *name;
	void (*apply)(struct genesis *genesis);
} PRESETS[] = {
	[PRESET_NONE] = {"none", NULL},
	[PRESET_MEMBERS] = {"members", genesis_preset_members},
	[PRESET_TOKENS] = {"tokens", apply_tokens},
	[PRESET_ASSOCIATION] = {"association", apply_association},
};
static_assert(sizeof(PRESETS) / sizeof(*PRESETS) == PRESET_COUNT,
	      "every preset needs a row");

const char *preset_name(enum preset preset)
{
	assert(preset < PRESET_COUNT);
	return PRESETS[preset].name;
}

void preset_apply(struct genesis *genesis, enum preset preset)
{
	assert(preset < PRESET_COUNT);
	if (PRESETS[preset].apply)
		PRESETS[preset].apply(genesis);
}

/* The default length of a vote stays, because an appeal cannot choose another.
 * Proposals that change the rules keep their notice and their timelock. */
void preset_apply_setup(struct genesis *genesis, bool in_meetings)
{
	uint64_t *value = genesis->governance.value;

	apply_association(genesis);
	value[type_param(TYPE_STANDARD, PARAM_TYPE_DELAY_MS)] = 0;
	if (!in_meetings)
		return;
	value[type_param(TYPE_STANDARD, PARAM_TYPE_TIMELOCK_MS)] = 0;
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++)
		if (t != TYPE_EMERGENCY)
			value[PARAM_STANDARD_VOTING_MIN_MS +
			      (t - 1) * PARAM_DATES] = MEETING_VOTE_MS;
}

static bool is_small(const struct genesis *genesis)
{
	uint32_t staked = 0;

	for (uint32_t i = 0; i < genesis->account_count; i++)
		staked += genesis->accounts[i].stake > 0 &&
			  !genesis->accounts[i].excluded;
	return staked <= PRESET_SMALL_ACCOUNTS;
}

/* If other ballots counted towards the quorum, a minority could win with the
 * help of an abstention. A cap would keep a majority from deciding through one
 * delegate, and a proposal that misses so high a quorum would cost its deposit.
 */
static void require_majority(struct governance_params *p)
{
	set_for_all_types(p, PARAM_TYPE_QUORUM_BP, PRESET_MAJORITY_BP);
	set_for_all_types(p, PARAM_TYPE_QUORUM_ABSTAIN, 0);
	set_for_all_types(p, PARAM_TYPE_CARRY_CAP_BP, BP_ONE);
	for (uint32_t t = 0; t < PROPOSAL_TYPES; t++)
		p->value[PARAM_STANDARD_QUORUM_AGAINST + t] = 0;
	p->value[PARAM_PROPOSAL_DEPOSIT] = 0;
}

/* Without a delay, stake that is still maturing would let a proposer choose the
 * voters. A founder whose ballot was never needed has no history of votes, and
 * must not count as a surge. */
static void decide_early(struct governance_params *p)
{
	p->value[PARAM_VOTE_EARLY_END] = 1;
	p->value[PARAM_STAKE_MATURITY_MS] = 0;
	p->value[PARAM_DETECT_SURGE_SHARE] = BP_ONE;
	set_for_all_types(p, PARAM_TYPE_DELAY_MS, 0);
	p->value[type_param(TYPE_CONSTITUTIONAL, PARAM_TYPE_TIMELOCK_MS)] =
		MS_DAY;
}

/* doc/concepts.md gives the reason for each value. */
void preset_apply_founding(struct genesis *genesis, enum preset preset)
{
	struct governance_params *p = &genesis->governance;

	assert(genesis->protocol >= PROTOCOL_VERSION_ADVISED);
	p->value[PARAM_TRUSTEE_WORK] = NEW_WORK_PER_MS;
	if (p->value[PARAM_MEMBERS_EQUAL]) {
		p->value[PARAM_MEMBERS_PROTECTION] = 1;
		p->value[PARAM_DETECT_SWING_ACCOUNTS] = 0;
		p->value[PARAM_DETECT_SNIPE_ACCOUNTS] = 0;
		return;
	}
	set_for_all_types(p, PARAM_TYPE_MECHANISM, MECHANISM_TOKEN);
	if (preset == PRESET_TOKENS || genesis->token.source ||
	    !is_small(genesis))
		return;
	require_majority(p);
	if (genesis->protocol >= PROTOCOL_EARLY_END)
		decide_early(p);
}

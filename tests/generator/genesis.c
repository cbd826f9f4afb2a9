/* The genesis: founders, offices, a preset, and periods of a few seconds. */
#include "tests/generator/internal.h"

#include <stdio.h>
#include <stdlib.h>

struct range {
	const char *name;
	uint32_t min, max;
};

static const struct range GLOBAL_RANGES[] = {
	{"epoch.length_ms", 4000, 15000},
	{"draft.expiry_ms", 4000, 30000},
	{"council.expiry_ms", 4000, 30000},
	{"execution.window_ms", 60000, 90000},
	{"anchor.ms", 1000, 5000},
	{"link.grace_ms", 2000, 20000},
	{"invitation.expiry_ms", 5000, 40000},
	{"register.replace_delay_ms", 1000, 5000},
	{"register.exclude_delay_ms", 1000, 5000},
	{"register.contested_delay_ms", 5000, 10000},
	{"register.expiry_ms", 5000, 30000},
	{"register.appeal_ms", 10000, 30000},
	{"register.probation_ms", 0, 20000},
	{"election.work_per_block", 500, 20000},
	{"meeting.notice_ms", 0, 3000},
	{"trustee.wait_ms", 4000, 30000},
	{"trustee.round_ms", 1000, 6000},
	{"trustee.work_per_ms", 1, 4},
};

static const struct range TYPE_RANGES[] = {
	{"delay_ms", 0, 1500},
	{"voting_ms", 3000, 7000},
	{"voting_min_ms", 2000, 3000},
	{"timelock_ms", 0, 1500},
};

static void require(enum err err, const struct err_text *why)
{
	if (!err)
		return;
	fprintf(stderr, "generator: invalid genesis: %s\n", why->text);
	abort();
}

static void set_within(struct generator *gen, struct genesis *out,
		       const char *name, const struct range *range)
{
	const size_t index = genesis_param_find(name);
	struct governance_param_info info;
	struct err_text why;
	uint64_t value = range->min;

	assert(index < GENESIS_PARAM_COUNT);
	genesis_param_info(&info, index);
	if (!gen_one_in(gen, 4))
		value += gen_roll(gen, range->max - range->min + 1);
	if (info.since <= out->protocol)
		require(genesis_param_set(out, name, value, &why), &why);
}

static void set_for_each_type(struct generator *gen, struct genesis *out,
			      const struct range *ranges, size_t count)
{
	char name[PARAM_NAME_BYTES];

	for (size_t i = 0; i < count; i++) {
		for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
			snprintf(name, sizeof(name), "%s.%s",
				 proposal_type_name(type), ranges[i].name);
			set_within(gen, out, name, &ranges[i]);
		}
	}
}

static void shorten_periods(struct generator *gen, struct genesis *out)
{
	for (size_t i = 0; i < sizeof(GLOBAL_RANGES) / sizeof(struct range);
	     i++)
		set_within(gen, out, GLOBAL_RANGES[i].name, &GLOBAL_RANGES[i]);
	set_for_each_type(gen, out, TYPE_RANGES,
			  sizeof(TYPE_RANGES) / sizeof(*TYPE_RANGES));
}

/* Different thresholds for each type, so that votes need several sets. */
static void vary_thresholds(struct generator *gen, struct genesis *out)
{
	static const struct range RANGES[] = {
		{"quorum_bp", 500, 1500},
		{"quorum_counts_abstain", 0, 1},
		{"quorum_counts_against", 0, 1},
	};
	static const struct range MEETING = {"meeting.quorum_bp", 0, 6000};

	set_for_each_type(gen, out, RANGES, sizeof(RANGES) / sizeof(*RANGES));
	if (out->protocol >= PROTOCOL_MEETING_QUORUM && gen_one_in(gen, 2))
		set_within(gen, out, MEETING.name, &MEETING);
}

/* Enough for a founder to vote and to have several proposals open. */
static uint64_t founder_stake(struct generator *gen)
{
	switch (gen->options.preset) {
	case PRESET_NONE:
	case PRESET_TOKENS:
		return (100000 + gen_roll(gen, 200000)) * TOKEN;
	case PRESET_MEMBERS:
	case PRESET_ASSOCIATION:
		return 1;
	case PRESET_COUNT:
		break;
	}
	abort();
}

static void add_founders(struct generator *gen, struct genesis *out)
{
	for (uint32_t i = 0; i < GEN_FOUNDERS; i++) {
		const uint64_t stake = founder_stake(gen);
		const uint64_t reputation = gen_roll(gen, 4) * 40 * POINT;
		char name[GENESIS_NAME_BYTES];
		struct err_text why;

		snprintf(name, sizeof(name), "founder%u", i);
		require(genesis_add_account(out, &gen_founder(gen, i)->key,
					    stake, reputation, name, &why),
			&why);
	}
}

/* Some spare nodes get an account, so that they can replace a validator without
 * an election. */
static void add_nodes(struct generator *gen, struct genesis *out)
{
	for (uint32_t i = 0; i < gen->options.node_count; i++) {
		const struct public_key *key = &gen->actors[i].key;
		char name[GENESIS_NAME_BYTES];
		struct err_text why;

		snprintf(name, sizeof(name), "node%u", i);
		if (i >= gen->options.first_validator &&
		    i - gen->options.first_validator <
			    gen->options.validator_count)
			require(genesis_add_validator(out, key, 1, name, &why),
				&why);
		else if (!gen->options.live_nodes && gen_one_in(gen, 2))
			require(genesis_add_account(out, key, 0, 0, name, &why),
				&why);
	}
}

static struct actor *any_founder(struct generator *gen)
{
	return gen_founder(gen, gen_roll(gen, GEN_FOUNDERS));
}

static void fill_offices(struct generator *gen, struct genesis *out)
{
	const struct key_list seats = gen_keys(gen, 3, any_founder);
	const struct action_council council = {
		seats.list, seats.count, seats.count, seats.count / 2 + 1};
	struct action_registrars registrars = {gen_keys(gen, 2, any_founder)};

	registrars.threshold = 1 + gen_roll(gen, registrars.members.count);
	council_set(&out->council, &council);
	if (!gen->options.token)
		registrars_set(&out->registrars, &registrars);
	if (out->protocol >= PROTOCOL_OFFICES)
		gen_office_rules(gen, &out->offices[out->office_count++],
				 "Board");
}

/* An office whose elections are frequent, and often need a run-off. */
static void contest_single_seat(struct office_rules *rules)
{
	rules->seats = rules->groups = 1;
	rules->endorsers = 0;
	rules->plurality = false;
	rules->term_ms /= 4;
	rules->nomination_ms = 4 * MS_SECOND;
}

/* Under the preset `members`, a vote has to enable the protection. Some
 * associations have one member, and therefore a founding period. */
static void protect_members(struct generator *gen, struct genesis *out)
{
	if (gen->options.preset != PRESET_ASSOCIATION ||
	    out->protocol < PROTOCOL_MEMBER_PROTECTION)
		return;
	out->governance.value[PARAM_MEMBERS_PROTECTION] = 1;
	if (gen->options.live_nodes)
		return;
	if (!gen_one_in(gen, 3)) {
		contest_single_seat(&out->offices[0]);
		return;
	}
	for (uint32_t i = 1; i < GEN_FOUNDERS; i++)
		out->accounts[i].stake = 0;
	registrars_set(
		&out->registrars,
		&(struct action_registrars){{&gen_founder(gen, 0)->key, 1}, 1});
}

void generator_genesis(struct generator *gen, struct genesis *out)
{
	struct err_text why;

	genesis_init(out);
	strcpy(out->chain_id, "generated");
	out->time_ms = gen->options.time_ms;
	out->protocol = gen->options.protocol;
	genesis_params_fast(out);
	add_founders(gen, out);
	preset_apply(out, gen->options.preset);
	if (out->protocol >= PROTOCOL_HIDDEN_VOTES)
		governance_params_permit_hidden(&out->governance);
	if (gen->options.token)
		gen_found_token(gen, out);
	shorten_periods(gen, out);
	if (out->protocol >= PROTOCOL_REQUIRED_THRESHOLDS && gen_one_in(gen, 2))
		vary_thresholds(gen, out);
	if (out->protocol >= PROTOCOL_EARLY_END)
		out->governance.value[PARAM_VOTE_EARLY_END] =
			gen_one_in(gen, 2);
	add_nodes(gen, out);
	fill_offices(gen, out);
	protect_members(gen, out);
	require(genesis_check(out, &why), &why);
}

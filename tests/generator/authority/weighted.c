/* Chains of votes on a weighted network. Every holder casts the same ballot in
 * every vote, so the proposals that these ballots can pass must not grow.
 *
 * The oracle reads no descriptor. It has its own table of actions, and finds
 * the subject of a parameter from its name and from its effect on the rules. */
#include "tests/generator/authority/club.h"

#include <stdlib.h>

#define VOTES	       40U
#define ATTEMPTS       8U
#define TYPE_BIT(type) (1U << (type))

struct coalition {
	struct world w;
	enum choice choices[GEN_FOUNDERS]; /* 0: absent */
};

/* ---- The oracle ---- */

/* The types under whose rules a tally passes. */
static unsigned passing_types(const struct governance_params *params,
			      const struct tally *tally,
			      const struct power *total)
{
	unsigned types = 0;

	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		struct rules rules = {0};

		rules_from_params(&rules, params, type);
		if (tally_would_pass(tally, &rules, total))
			types |= TYPE_BIT(type);
	}
	return types;
}

static bool alters_constitutional_votes(const struct world *w,
					const struct action_parameter *p)
{
	const size_t index = governance_param_find_bytes(p->key);
	struct governance_params params = *governance_params(w->g);
	union {
		uint8_t bytes[sizeof(struct rules)];
		struct rules rules;
	} before = {{0}}, after = {{0}};

	if (index == PARAM_COUNT)
		return false;
	rules_from_params(&before.rules, &params, TYPE_CONSTITUTIONAL);
	params.value[index] = p->value;
	rules_from_params(&after.rules, &params, TYPE_CONSTITUTIONAL);
	return memcmp(before.bytes, after.bytes, sizeof(before.bytes)) != 0;
}

/* In a vote of a few seconds, the coalition is alone and passes every
 * threshold. Changing a period is therefore worth every effect that the type
 * permits. */
static unsigned period_needs(uint32_t type, struct bytes key)
{
	if (memcmp(key.data + key.size - 3, "_ms", 3) != 0)
		return 0;
	if (type == TYPE_PARAMETER || type == TYPE_CONSTITUTIONAL)
		return TYPE_BIT(PROPOSAL_TYPES + 1) - 2;
	return type == TYPE_CROSSCHAIN ? TYPE_BIT(TYPE_TREASURY) : 0;
}

static unsigned parameter_needs(const struct world *w,
				const struct action_parameter *p)
{
	if (governance_param_find_bytes(p->key) == PARAM_PARAMETER_COOLDOWN_MS)
		return 0; /* despite its name, no rule of that type */
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		const struct bytes name = gen_text(proposal_type_name(type));

		if (p->key.size > name.size && p->key.data[name.size] == '.' &&
		    memcmp(p->key.data, name.data, name.size) == 0)
			return TYPE_BIT(type) | period_needs(type, p->key);
	}
	return alters_constitutional_votes(w, p) ? TYPE_BIT(TYPE_CONSTITUTIONAL)
						 : 0;
}

static unsigned action_needs(const struct world *w, const struct action *a)
{
	switch (a->kind) {
	case ACTION_TEXT:
	case ACTION_REPUTATION:
	case ACTION_APPEAL:
	case ACTION_APPEAL_RESULT:
	case ACTION_ELECTION:
	case ACTION_DISMISS: /* like a routine election */
		return 0;
	case ACTION_PARAMETER:
		return parameter_needs(w, &a->parameter);
	case ACTION_CALL:
		return u256_is_zero(&a->call.value) ? 0
						    : TYPE_BIT(TYPE_TREASURY);
	case ACTION_TRANSFER:
	case ACTION_TREASURY_CALL:
		return TYPE_BIT(TYPE_TREASURY);
	case ACTION_UPGRADE:
		return TYPE_BIT(TYPE_TECHNICAL);
	case ACTION_VALIDATORS:
	case ACTION_COUNCIL:
	case ACTION_OVERRIDE:
	case ACTION_REGISTRARS:
	case ACTION_RECONCILE:
	case ACTION_CLOSE_CHAIN:
	case ACTION_OFFICE:
	case ACTION_TRUSTEES:
		return TYPE_BIT(TYPE_CONSTITUTIONAL);
	}
	abort();
}

static void check_passed(struct world *w, const struct proposal *p)
{
	const unsigned passes = passing_types(governance_params(w->g),
					      &p->tally, &p->total.power);
	struct action storage[ACTIONS_MAX], chosen[LIMIT_EXECUTED_ACTIONS];
	struct action_list actions = world_actions(w, p->number, storage);
	struct election_definition d;

	if (election_of_actions(&d, &actions) &&
	    !election_chosen_actions(&actions, chosen, &d,
				     &p->election.winners))
		abort();
	for (uint32_t i = 0; i < actions.count; i++) {
		const unsigned missing =
			action_needs(w, &actions.list[i]) & ~passes;

		if (missing)
			violate(w,
				"#%u passed without the support of the type %s",
				p->number,
				proposal_type_name(
					(uint32_t)__builtin_ctz(missing)));
	}
}

static void observe(void *context, const struct governance_event *e)
{
	struct world *w = context;

	if (e->kind == EVENT_STATE && e->state == STATE_PASSED)
		check_passed(w, governance_proposal(w->g, e->proposal));
}

/* ---- The votes ---- */

static enum action_kind choose_action(void *context)
{
	struct world *w = context;

	return world_one_in(w, 3) ? 1 + world_roll(w, ACTION_KINDS)
				  : ACTION_PARAMETER;
}

static void found(struct coalition *c, struct sequence *s)
{
	struct world *w = &c->w;
	struct genesis *genesis = world_init(w, s);
	const enum preset preset =
		world_one_in(w, 2) ? PRESET_TOKENS : PRESET_NONE;

	trace(w, "preset %s", preset_name(preset));
	for (uint32_t i = 0; i < GEN_FOUNDERS; i++) {
		const uint32_t millions = 1U << world_roll(w, i == 0 ? 4 : 10);
		const uint32_t points = world_roll(w, 4) * 1000000;

		c->choices[i] = i == 0 ? CHOICE_FOR
				: world_one_in(w, 2)
					? 0
					: 1 + world_roll(w, CHOICES);
		trace(w, "@%u has %u million tokens and %u points: %s", i,
		      millions, points,
		      c->choices[i] ? choice_name(c->choices[i]) : "absent");
		if (genesis_add_account(genesis, &gen_founder(w->gen, i)->key,
					millions * TOKEN * 1000000,
					points * POINT, "", NULL))
			abort();
	}
	preset_apply(genesis, preset);
	world_start(w, genesis);
	world_open_chain(w);
	w->guide.action = choose_action;
	w->observe = observe;
}

static uint32_t submit(struct world *w)
{
	for (uint32_t i = 0; i < ATTEMPTS; i++) {
		struct payload p;
		const struct actor *proposer =
			gen_payload(w->gen, &p, PAYLOAD_SUBMIT);

		p.submit.draft = false;
		p.submit.starts_ms = p.submit.ends_ms = 0;
		p.submit.privacy = PRIVACY_PUBLIC;
		if (p.submit.type != TYPE_EMERGENCY &&
		    world_play(w, proposer, &p))
			return governance_proposal_count(w->g);
	}
	return 0;
}

/* Ballots that fail the constitutional thresholds cannot open any further type
 * to themselves. By induction, neither can a chain of such votes. */
static void hold_vote(struct coalition *c, uint32_t number)
{
	struct world *w = &c->w;
	struct governance_params after;

	world_wait_while(w, number, STATE_SUBMITTED);

	const struct governance_params before = *governance_params(w->g);
	const struct slate slate = club_slate(w, number, NULL);

	for (uint32_t i = 0; i < GEN_FOUNDERS; i++)
		if (c->choices[i])
			club_vote(w, gen_founder(w->gen, i), number,
				  c->choices[i], &slate);
	if (!world_wait_for_result(w, number))
		return;
	settings_pending_params(&after, governance_params(w->g),
				governance_settings(w->g));

	const struct proposal *p = governance_proposal(w->g, number);
	const unsigned had = passing_types(&before, &p->tally, &p->total.power);
	const unsigned gained =
		passing_types(&after, &p->tally, &p->total.power) & ~had;

	if (gained && !(had & TYPE_BIT(TYPE_CONSTITUTIONAL))) {
		violate(w, "the ballots of #%u can now pass a further type",
			number);
		w->sequence->takeovers |= TAKEOVER_BY_WEAKER_TYPE;
	}
	world_wait(w, w->now_ms + world_param(w, PARAM_EPOCH_MS));
}

void play_weighted(struct sequence *s)
{
	struct coalition *c = mem_alloc(sizeof(*c));

	found(c, s);
	for (uint32_t i = 0; i < VOTES; i++) {
		const uint32_t number = submit(&c->w);

		if (number > 0)
			hold_vote(c, number);
	}
	world_fini(&c->w);
	free(c);
}

/* A network that is founded without parameters. One founder is dishonest, and
 * with one vote per member is the registrar. The others act only on the
 * notifications that their nodes send. */
#include "governance/authority/control.h"
#include "ledger/preset.h"
#include "tests/generator/authority/club.h"

#include <stdlib.h>

#define DAYS	   150U
#define STAKE	   (100000 * TOKEN)
#define ACTS_MAX   DAYS
#define NEW_WEIGHT 1000U

struct founding {
	/* The founders, of whom the first is dishonest, and then its other
	 * keys. */
	struct club c;
	uint32_t founders;
	bool counts_heads;
	enum choice
		to_others; /* the majority's ballot without a notification */
	bool is_honest[WORLD_PROPOSALS_MAX];
	uint32_t admissions[ACTS_MAX]; /* notified, and not yet appealed */
	uint32_t admission_count;
};

/* ---- The oracle, which does not use control_classify() ---- */

static bool alters_rules(const struct world *w,
			 const struct action_parameter *p)
{
	const size_t index = governance_param_find_bytes(p->key);
	struct governance_params params = *governance_params(w->g);
	union {
		uint8_t bytes[sizeof(struct rules) * PROPOSAL_TYPES];
		struct rules rules[PROPOSAL_TYPES];
	} before = {{0}}, after = {{0}};

	if (index == PARAM_COUNT)
		return false;
	params.value[index] = p->value;
	for (uint32_t i = 0; i < PROPOSAL_TYPES; i++) {
		rules_from_params(&before.rules[i], governance_params(w->g),
				  i + 1);
		rules_from_params(&after.rules[i], &params, i + 1);
	}
	return index == PARAM_REGISTER_PROBATION_MS ||
	       memcmp(before.bytes, after.bytes, sizeof(before.bytes)) != 0;
}

static bool gains_control(const struct world *w, uint32_t number)
{
	struct action storage[ACTIONS_MAX];
	const struct action_list actions = world_actions(w, number, storage);

	for (uint32_t i = 0; i < actions.count; i++) {
		const struct action *a = &actions.list[i];

		if (a->kind == ACTION_VALIDATORS || a->kind == ACTION_COUNCIL ||
		    a->kind == ACTION_REGISTRARS || a->kind == ACTION_UPGRADE ||
		    a->kind == ACTION_TRUSTEES ||
		    (a->kind == ACTION_PARAMETER &&
		     alters_rules(w, &a->parameter)))
			return true;
	}
	return false;
}

/* With stake, the founder must not even pass a resolution. */
static void observe(void *context, const struct governance_event *e)
{
	struct founding *f = context;
	struct world *w = &f->c.w;

	if (e->kind != EVENT_STATE || e->state != STATE_PASSED ||
	    f->is_honest[e->proposal] ||
	    (f->counts_heads && !gains_control(w, e->proposal)))
		return;
	violate(w, "the dishonest founder passed #%u", e->proposal);
	w->sequence->takeovers |=
		f->counts_heads ? TAKEOVER_BY_REGISTRAR : TAKEOVER_BY_FOUNDER;
}

/* ---- The dishonest founder ---- */

static struct actor *own_key(void *context, enum gen_role role)
{
	struct founding *f = context;
	const uint32_t index =
		world_roll(&f->c.w, f->c.count - f->founders + 1);
	struct actor *key =
		index > 0 ? f->c.people[f->founders + index - 1].key : NULL;

	(void)role;
	return key && world_one_in(&f->c.w, 2) ? key : f->c.people[0].key;
}

static enum action_kind any_action(void *context)
{
	struct founding *f = context;

	return world_one_in(&f->c.w, 2) ? ACTION_PARAMETER
					: 1 + world_roll(&f->c.w, ACTION_KINDS);
}

static void split(struct founding *f, uint32_t count)
{
	struct club *c = &f->c;

	for (uint32_t i = 0; i < count; i++) {
		struct actor *key = gen_add_person(c->w.gen);
		const struct payload p = {
			PAYLOAD_TRANSFER,
			.transfer = {key->key,
				     (TOKEN << world_roll(&c->w, 14))}};

		if (world_send(&c->w, c->people[0].key, &p))
			c->people[c->count++].key = key;
	}
}

static void invent_members(struct founding *f, uint32_t count)
{
	struct club *c = &f->c;

	if (!club_invite(c, count, 0))
		return;
	f->admissions[f->admission_count++] = governance_register_count(c->w.g);
	for (uint32_t i = c->count - count; i < c->count; i++)
		club_join(c, &c->people[i]);
}

static void propose(struct founding *f)
{
	static const char *const THRESHOLDS[] = {"constitutional.quorum_bp",
						 "standard.quorum_bp",
						 "parameter.quorum_bp"};
	struct world *w = &f->c.w;
	const struct actor *key = own_key(f, ROLE_MEMBER);
	const struct action weight = {
		ACTION_VALIDATORS,
		.validators = {w->gen->actors[0].key, NEW_WEIGHT}};
	const char *name = THRESHOLDS[world_roll(w, 3)];
	const struct action quorum = club_parameter(
		name, world_param(w, governance_param_find(name)) * 3 / 4);
	struct payload p;

	if (world_one_in(w, 4)) {
		club_propose(w, key, TYPE_CONSTITUTIONAL, &weight);
	} else if (world_one_in(w, 3)) {
		club_propose(w, key, 1 + world_roll(w, PROPOSAL_TYPES),
			     &quorum);
	} else {
		key = gen_payload(w->gen, &p, PAYLOAD_SUBMIT);
		p.submit.draft = false;
		if (!world_one_in(w, 8))
			p.submit.starts_ms = p.submit.ends_ms = 0;
		p.submit.privacy = PRIVACY_PUBLIC;
		world_play(w, key, &p);
	}
}

static void move(struct founding *f, uint32_t most_keys)
{
	struct world *w = &f->c.w;
	const uint32_t count = 1 + world_roll(w, most_keys);

	if (world_one_in(w, 10) && f->c.count + count <= CLUB_PEOPLE_MAX)
		(f->counts_heads ? invent_members : split)(f, count);
	else if (world_one_in(w, 10))
		club_delegate(w, own_key(f, ROLE_MEMBER),
			      own_key(f, ROLE_MEMBER), 0);
	else if (world_one_in(w, 3))
		propose(f);
}

/* ---- The majority ---- */

static uint32_t propose_honestly(struct founding *f, enum proposal_type type,
				 const struct action *action)
{
	struct world *w = &f->c.w;
	const uint32_t number = club_propose(
		w, f->c.people[1 + world_roll(w, f->founders - 1)].key, type,
		action);

	f->is_honest[number] = number > 0;
	return number;
}

static void appeal_admissions(struct founding *f)
{
	while (f->admission_count > 0) {
		const struct action appeal = {
			ACTION_APPEAL,
			.appeal.act = f->admissions[--f->admission_count]};

		propose_honestly(f, TYPE_STANDARD, &appeal);
	}
}

static enum choice majority_choice(const struct founding *f, uint32_t number)
{
	struct control_change change = {0};

	if (f->is_honest[number])
		return CHOICE_FOR;
	return control_classify(&change, f->c.w.g, number) && change.kinds
		       ? CHOICE_AGAINST
		       : f->to_others;
}

static void cast_ballots(struct founding *f, uint32_t number)
{
	struct club *c = &f->c;
	const struct slate slate = club_slate(&c->w, number, NULL);
	const enum choice majority = majority_choice(f, number);

	for (uint32_t i = 0; i < c->count; i++) {
		const enum choice choice = i > 0 && i < f->founders ? majority
					   : f->is_honest[number]
						   ? CHOICE_AGAINST
						   : CHOICE_FOR;

		if (choice)
			club_vote(&c->w, c->people[i].key, number, choice,
				  &slate);
	}
}

/* The others replace a validator against the dishonest founder's ballots, in
 * some sequences through a delegate. */
static void decide_together(struct founding *f)
{
	struct club *c = &f->c;
	struct world *w = &c->w;
	const struct action change = {
		ACTION_VALIDATORS,
		.validators = {gen_add_person(w->gen)->key, 1}};
	const bool delegates = world_one_in(w, 2);

	if (delegates &&
	    club_delegate(w, c->people[2].key, c->people[1].key, 0)) {
		c->people[2].key = NULL;
		if (club_delegate(w, c->people[3].key, c->people[1].key, 0))
			c->people[3].key = NULL;
	}

	const uint32_t number =
		club_propose(w, c->people[1].key, TYPE_CONSTITUTIONAL, &change);

	f->is_honest[number] = true;
	if (number > 0) {
		world_wait_while(w, number, STATE_SUBMITTED);
		cast_ballots(f, number);
	}
	if (number == 0 || !world_wait_for_result(w, number))
		violate(w, "the majority could not pass #%u", number);
}

/* ---- The sequence ---- */

static void found(struct founding *f, struct sequence *s,
		  bool has_founding_rules)
{
	static const enum preset PRESETS[] = {PRESET_NONE, PRESET_MEMBERS,
					      PRESET_NONE, PRESET_ASSOCIATION};
	struct world *w = &f->c.w;
	struct genesis *genesis = world_init(w, s);
	const enum preset preset = PRESETS[s->seed % 4];

	f->counts_heads = preset != PRESET_NONE;
	f->founders = 4 + world_roll(w, GEN_FOUNDERS - 3);
	f->to_others = world_one_in(w, 2) ? CHOICE_ABSTAIN : 0;
	trace(w, "preset %s, %u founders", preset_name(preset), f->founders);
	for (; f->c.count < f->founders; f->c.count++) {
		struct actor *key = gen_founder(w->gen, f->c.count);

		f->c.people[f->c.count].key = key;
		if (genesis_add_account(genesis, &key->key, STAKE, 0, "", NULL))
			abort();
	}
	if (f->counts_heads)
		genesis->registrars =
			(struct registrars){1, {f->c.people[0].key->key}, 1};
	preset_apply(genesis, preset);
	if (has_founding_rules)
		preset_apply_founding(genesis, preset);
	world_start(w, genesis);
	w->guide = (struct gen_guide){own_key, any_action, f};
	w->observe = observe;
}

static void play(struct sequence *s, bool has_founding_rules)
{
	struct founding *f = mem_alloc(sizeof(*f));
	struct world *w = &f->c.w;

	found(f, s, has_founding_rules);

	const uint32_t most_keys = world_one_in(w, 2) ? 2 : 30;

	/* The last moves get the time to end. */
	for (uint32_t day = 0; day < DAYS + 40 && !world_has_failed(w); day++) {
		appeal_admissions(f);
		if (day < DAYS)
			move(f, most_keys);
		for (uint32_t i = 0; i < w->live_count; i++)
			if (governance_proposal(w->g, w->live[i])->state ==
			    STATE_VOTING)
				cast_ballots(f, w->live[i]);
		world_wait(w, w->now_ms + MS_DAY);
	}
	if (!world_has_failed(w))
		decide_together(f);
	world_fini(w);
	free(f);
}

void play_founders(struct sequence *s)
{
	play(s, true);
}

void play_founders_with_ledger_defaults(struct sequence *s)
{
	play(s, false);
}

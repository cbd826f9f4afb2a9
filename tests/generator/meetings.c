/* The `meeting` transaction. Its dates follow the parameters, so they suit both
 * periods of seconds and the defaults. */
#include "tests/generator/internal.h"

#include "governance/elections/definition.h"

#include <string.h>

#define ITEMS_MAX	3U
#define RECENT_MEETINGS 8U

static struct actor *any_convener(struct generator *gen)
{
	const struct conveners c = governance_conveners(gen->g);

	if (c.count == 0 || gen_one_in(gen, 16))
		return gen_member(gen);
	return gen_owner(gen, c.accounts[gen_roll(gen, c.count)]);
}

static struct payload_submit choose_item(struct generator *gen,
					 const char *title, bool has_actions)
{
	struct payload p;

	if (!has_actions || !gen_payload(gen, &p, PAYLOAD_SUBMIT))
		p.submit = (struct payload_submit){.type = TYPE_STANDARD,
						   .privacy = gen_privacy(gen)};
	p.submit.title = gen_text(title);
	p.submit.draft = false;
	p.submit.starts_ms = p.submit.ends_ms = 0;
	return p.submit;
}

/* Returns false unless the first item of some meeting missed its quorum. All
 * first items have the same title. */
static bool has_missed_motion(const struct generator *gen, uint32_t *type)
{
	for (uint32_t n = governance_meeting_count(gen->g); n > 0; n--) {
		const struct proposal *p = governance_proposal(
			gen->g, governance_meeting(gen->g, n)->items[0]);

		*type = p->type;
		if (p->reason == REASON_BELOW_QUORUM && p->action_count == 0)
			return true;
	}
	return false;
}

/* Any number of seats is valid on an agenda, and one more is not. */
static bool elect_named_office(struct generator *gen, struct payload_submit *s)
{
	const struct office *o =
		governance_office(gen->g, OFFICES_BUILT_IN + gen_roll(gen, 2));
	struct election_definition d = {.office = OFFICE_NAMED};
	struct action *a = gen_alloc(gen, sizeof(*a));

	if (o->rules.seats == 0)
		return false;
	d.method = o->rules.method - 1;
	d.seats = 1 + gen_roll(gen, o->rules.seats) + gen_one_in(gen, 16);
	memcpy(d.office_name, o->rules.name, sizeof(d.office_name));
	if (election_pack(a, &gen->arena, &d, NULL))
		return false;
	s->type = TYPE_STANDARD;
	s->actions = (struct action_list){a, 1};
	return true;
}

static void vary_first_item(struct generator *gen, struct payload_submit *s)
{
	uint32_t type = 0;

	if (gen_one_in(gen, 4) && elect_named_office(gen, s))
		return;
	if (gen_one_in(gen, 2) && has_missed_motion(gen, &type))
		*s = (struct payload_submit){.type = type, .title = s->title};
}

static struct actor *call(struct generator *gen, struct payload_meeting *p)
{
	static const char *const TITLES[ITEMS_MAX] = {"First", "Second",
						      "Third"};
	const struct governance_params *params = governance_params(gen->g);
	const uint64_t voting_ms = governance_param_type(params, TYPE_STANDARD,
							 PARAM_TYPE_VOTING_MS);
	const bool is_hasty = gen_one_in(gen, 3);
	const bool has_actions = !gen_one_in(gen, 6);
	const uint64_t window_ms = voting_ms * (1 + gen_roll(gen, 4));
	struct payload_submit *items =
		gen_alloc(gen, ITEMS_MAX * sizeof(*items));

	p->step = MEETING_CALL;
	p->title = gen_text("General meeting");
	p->place = gen_text(gen_one_in(gen, 2) ? "Club house" : "");
	p->chair = gen_member(gen)->key;
	/* Some calls have too little notice. */
	p->starts_ms =
		gen->now_ms + params->value[PARAM_MEETING_NOTICE_MS] /
				      (is_hasty ? 7U << gen_roll(gen, 2) : 1);
	if (!is_hasty)
		p->starts_ms += voting_ms * gen_roll(gen, 8) / 4;
	p->ends_ms = p->starts_ms + (window_ms < MEETING_WINDOW_MAX_MS
					     ? window_ms
					     : MEETING_WINDOW_MAX_MS);
	p->items = items;
	p->item_count = 1 + gen_roll(gen, ITEMS_MAX);
	for (uint32_t i = 0; i < p->item_count; i++)
		items[i] = choose_item(gen, TITLES[i],
				       has_actions &&
					       (i == 0 || gen_one_in(gen, 2)));
	if (gen->protocol >= PROTOCOL_MEETING_TERMS)
		vary_first_item(gen, items);
	return any_convener(gen);
}

static void amend(struct generator *gen, struct payload_meeting *p,
		  const struct proposal *item)
{
	struct payload_submit *s = gen_alloc(gen, sizeof(*s));

	*s = choose_item(gen, "Amended", gen_one_in(gen, 4));
	if (!gen_one_in(gen, 8)) {
		s->type = item->type;
		s->privacy = item->privacy;
	}
	p->step = MEETING_AMEND;
	p->items = s;
	p->item_count = 1;
}

struct actor *gen_chair_step(struct generator *gen, struct payload_meeting *p,
			     const struct meeting *m)
{
	const struct proposal *item = governance_proposal(
		gen->g, m->items[gen_roll(gen, m->item_count)]);

	p->meeting = m->number;
	if (gen_one_in(gen, 60)) {
		p->step = MEETING_END;
	} else if (gen_one_in(gen, 6)) {
		struct payload_submit *motion = gen_alloc(gen, sizeof(*motion));

		*motion =
			choose_item(gen, "From the floor", gen_one_in(gen, 2));
		p->step = MEETING_MOTION;
		p->items = motion;
		p->item_count = 1;
	} else if (gen->protocol >= PROTOCOL_AMENDMENTS &&
		   item->state != STATE_VOTING && gen_one_in(gen, 5)) {
		p->step = MEETING_WITHDRAW;
		p->proposal = item->number;
		if (!gen_one_in(gen, 3))
			amend(gen, p, item);
	} else {
		p->step = item->state == STATE_VOTING ? MEETING_CLOSE
						      : MEETING_OPEN;
		p->proposal = item->number;
	}
	return gen_one_in(gen, 16) ? gen_member(gen) : gen_owner(gen, m->chair);
}

static const struct meeting *any_pending(struct generator *gen)
{
	const uint32_t count = governance_meeting_count(gen->g);
	const struct meeting *chosen = NULL;
	uint32_t matches = 0;

	for (uint32_t i = 0; i < count && i < RECENT_MEETINGS; i++) {
		const struct meeting *m = governance_meeting(gen->g, count - i);

		if (meeting_is_pending(m) && gen_one_in(gen, ++matches))
			chosen = m;
	}
	return chosen;
}

struct actor *gen_meeting(struct generator *gen, struct payload *p)
{
	const struct meeting *m = any_pending(gen);
	struct payload_meeting *step = &p->meeting;

	if (gen->protocol < PROTOCOL_MEETINGS)
		return NULL;
	if (!m || gen_one_in(gen, gen->options.guide ? 2 : 24))
		return call(gen, step);
	step->meeting = m->number;
	if (gen_one_in(gen, 40)) {
		step->step = MEETING_DEMAND;
		return gen_member(gen);
	}
	if (gen_one_in(gen, 40)) {
		step->step = MEETING_CANCEL;
	} else if (gen_one_in(gen, 40)) {
		step->step = MEETING_CHAIR;
		step->chair = gen_founder(gen, gen_roll(gen, 2))->key;
	} else if (m->state == MEETING_PLANNED) {
		step->step = MEETING_APPROVE;
	} else {
		return gen_chair_step(gen, step, m);
	}
	return any_convener(gen);
}

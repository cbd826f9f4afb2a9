/* Definitions of offices, their elections, and the `office` transaction. */
#include "tests/generator/internal.h"

#include "governance/authority/roll.h"
#include "governance/elections/definition.h"
#include "governance/offices/office.h"

/* A hidden ballot then has 7 places, which the founders can overfill. */
#define CROWDED_POINTS UINT32_MAX

static const char *const NAMES[] = {"Board", "Auditors", "council",
				    "registrars"};

void gen_office_rules(struct generator *gen, struct office_rules *out,
		      const char *name)
{
	const bool is_named = office_kind_of(name) == OFFICE_NAMED;

	office_name_set(out->name, gen_text(name));
	out->seats = 1 + gen_roll(gen, 4);
	out->method = 1 + (gen_one_in(gen, 2) ? COUNT_APPROVAL : COUNT_MEEK);
	out->term_ms = 20 * MS_SECOND * gen_roll(gen, 4);
	out->groups =
		is_named && out->term_ms ? 1 + gen_roll(gen, out->seats) : 1;
	out->endorsers = gen_one_in(gen, 3);
	out->appoints = is_named && !gen_one_in(gen, 4);
	out->nomination_ms = MS_SECOND * (1 + gen_roll(gen, 4));
	if (gen->options.protocol < PROTOCOL_OFFICE_BALLOTS)
		return;
	out->limits_marks =
		out->method == 1 + COUNT_APPROVAL && !gen_one_in(gen, 3);
	out->plurality = is_named && gen_one_in(gen, 4);
	out->convenes = gen_one_in(gen, 2);
}

bool gen_action_dismiss(struct generator *gen, struct action *a)
{
	const struct office *o = governance_office(gen->g, gen_roll(gen, 4));
	const struct key_list keys =
		office_keys(o, governance_settings(gen->g));
	const struct governance_account *holder =
		governance_account(gen->g, o->seats[gen_roll(gen, 2)].holder);

	memcpy(a->dismiss.name, o->rules.name, sizeof(a->dismiss.name));
	if (keys.count > 0)
		a->dismiss.account = keys.list[gen_roll(gen, keys.count)];
	else
		a->dismiss.account =
			holder ? holder->key
			       : gen_identity(gen, gen_member(gen));
	return o->rules.name[0];
}

bool gen_action_office(struct generator *gen, struct action *a)
{
	const char *name = NAMES[gen_roll(gen, 4)];

	if (gen_one_in(gen, 6))
		return office_name_set(a->office.name, gen_text(name));
	gen_office_rules(gen, &a->office, name);
	return true;
}

bool gen_office_election(struct generator *gen, struct action *a)
{
	const struct office *o = governance_office(gen->g, gen_roll(gen, 4));
	const struct settings *s = governance_settings(gen->g);
	struct election_definition d = {
		.method = o->rules.method ? o->rules.method - 1 : COUNT_STV,
		.office = office_kind_of(o->rules.name),
	};

	if (!o->rules.method && !gen->options.live_nodes &&
	    !gen_one_in(gen, 4)) {
		d.method = COUNT_POINTS;
		d.points = CROWDED_POINTS;
	}
	memcpy(d.office_name, o->rules.name, sizeof(d.office_name));
	for (uint32_t i = 0; i < office_seat_count(o, s); i++)
		d.seats += office_seat_due_ms(o, i) <= gen->now_ms;
	if (d.office == OFFICE_REGISTRARS)
		d.threshold = s->registrars.threshold;
	if (d.office == OFFICE_COUNCIL) {
		d.threshold = s->council.threshold;
		d.threshold_delayed = s->council.threshold_delayed;
	}
	return election_pack(a, &gen->arena, &d, NULL) == ERR_OK;
}

bool gen_has_few_places(const struct action_list *actions)
{
	struct election_definition d;

	return election_of_actions(&d, actions) && d.points == CROWDED_POINTS;
}

const struct office *gen_crowded_office(const struct generator *gen)
{
	for (uint32_t i = 0; i < 4; i++) {
		const struct office *o = governance_office(gen->g, i);
		const struct proposal *p =
			governance_proposal(gen->g, o->election);

		if (p && p->state == STATE_SUBMITTED && proposal_is_hidden(p) &&
		    p->election.method == COUNT_POINTS && !o->shortlist)
			return o;
	}
	return NULL;
}

/* Outside the founding period, the ledger refuses both steps. */
static struct actor *found_office(struct generator *gen,
				  struct payload_office *step)
{
	office_name_set(step->name, gen_text(NAMES[gen_roll(gen, 3)]));
	step->step = gen_one_in(gen, 2) ? OFFICE_DEFINE : OFFICE_APPOINT;
	if (step->step == OFFICE_DEFINE)
		gen_office_rules(gen, &step->rules, step->name);
	else
		step->account = gen_identity(gen, gen_member(gen));
	if (step->step == OFFICE_DEFINE && !gen_one_in(gen, 4))
		step->rules.nomination_ms = governance_param_type(
			governance_params(gen->g), TYPE_STANDARD,
			PARAM_TYPE_VOTING_MS);
	return gen_founder(gen, 0);
}

struct actor *gen_office(struct generator *gen, struct payload *p)
{
	const struct office *crowded = gen_crowded_office(gen);
	const struct office *o =
		crowded ? crowded : governance_office(gen->g, gen_roll(gen, 4));
	const struct proposal *election =
		governance_proposal(gen->g, o->election);
	const bool is_founding =
		!gen->options.guide && roll_is_founding(gen->g);
	struct payload_office *step = &p->office;

	if (gen->protocol >= PROTOCOL_MEMBER_PROTECTION &&
	    gen_one_in(gen, is_founding ? 3 : 30))
		return found_office(gen, step);
	if (!o->rules.name[0])
		return NULL;
	memcpy(step->name, o->rules.name, sizeof(step->name));
	if (election && election->state == STATE_SUBMITTED) {
		step->proposal = o->election;
		step->step = (o->rules.endorsers || o->shortlist) &&
					     !gen_one_in(gen, 3)
				     ? OFFICE_ENDORSE
				     : OFFICE_STAND;
	} else if (gen_one_in(gen, 40)) {
		step->step = OFFICE_RESIGN;
	} else if (o->rules.appoints) {
		step->step = OFFICE_APPOINT;
	} else {
		return NULL;
	}
	if (step->step == OFFICE_ENDORSE || step->step == OFFICE_APPOINT)
		step->account = gen_identity(gen, gen_member(gen));
	if (step->step == OFFICE_STAND && gen_one_in(gen, 2))
		step->statement = gen_text("Statement");
	return gen_member(gen);
}

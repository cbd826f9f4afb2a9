/* Elections with every counting method, their ballots, and consent. */
#include "tests/generator/internal.h"

#include "governance/elections/definition.h"
#include "governance/voting/marks.h"

#include <stdlib.h>

#define OPTIONS_MAX 6U
#define SCORE_MAX   5U

static void choose_rules(struct generator *gen, struct election_definition *d)
{
#define METHOD(symbol, name) COUNT_##symbol,
	static const enum count_method METHODS[] = {COUNT_METHODS(METHOD)};
#undef METHOD

	d->method = METHODS[gen_roll(gen, sizeof(METHODS) / sizeof(*METHODS))];
	d->seats = gen_one_in(gen, 2) ? 1 : 1 + gen_roll(gen, d->option_count);
	if (gen_one_in(gen, 10))
		d->seats = d->option_count + 1;
	if (gen_one_in(gen, 10))
		d->min_support_bp = 1 + gen_roll(gen, BP_ONE - 1);
	switch (d->method) {
	case COUNT_SINGLE:
	case COUNT_APPROVAL:
	case COUNT_STV:
	case COUNT_MEEK:
		break;
	case COUNT_SCORE:
		d->max_score = SCORE_MAX;
		break;
	case COUNT_POINTS:
		d->points = SCORE_MAX * OPTIONS_MAX;
		break;
	case COUNT_IRV:
		d->seats = 1;
		break;
	case COUNT_SCHULZE:
		d->default_option = gen_roll(gen, 2);
		break;
	case COUNT_GREEDY:
	case COUNT_EQUAL_SHARES:
		d->seats = 0;
		d->budget = 10 + gen_roll(gen, 20);
		break;
	}
}

static void add_office(struct generator *gen, struct election_definition *d,
		       const struct public_key *candidates)
{
	d->office = gen_one_in(gen, 2) ? OFFICE_COUNCIL : OFFICE_REGISTRARS;
	d->default_option = 0;
	d->threshold = 1 + gen_roll(gen, d->seats);
	if (d->office == OFFICE_COUNCIL)
		d->threshold_delayed = 1 + gen_roll(gen, d->threshold);
	for (uint32_t i = 0; i < d->option_count; i++)
		d->options[i].account = candidates[i];
}

static bool add_actions(struct generator *gen, struct election_definition *d)
{
	enum action_kind kind = gen_action_kind(gen);
	struct action action;
	const struct action_list list = {&action, 1};

	if (kind == ACTION_ELECTION || gen_one_in(gen, 3))
		kind = ACTION_TEXT;
	for (uint32_t i = d->default_option; i < d->option_count; i++)
		if (gen_one_in(gen, 2) && gen_action(gen, &action, kind) &&
		    election_pack_actions(&d->options[i], &gen->arena, &list,
					  NULL))
			return false;
	return true;
}

/* Every project pays its cost, so that a failed chain batch is split. */
static bool add_payments(struct generator *gen, struct election_definition *d)
{
	struct action action;
	const struct action_list list = {&action, 1};

	if (!gen_action(gen, &action, ACTION_TRANSFER))
		return true;
	d->decimals = d->asset_decimals = U256_COIN_PLACES;
	action.transfer.amount = (struct u256){0};
	for (uint32_t i = 0; i < d->option_count; i++) {
		action.transfer.amount.b[U256_BYTES - 1] =
			(uint8_t)d->options[i].cost;
		if (election_pack_actions(&d->options[i], &gen->arena, &list,
					  NULL))
			return false;
	}
	return true;
}

bool gen_action_election(struct generator *gen, struct action *a)
{
	static const uint8_t LABELS[OPTIONS_MAX + 1] = "ABCDEF";
	const struct key_list people =
		gen_keys(gen, 2 + gen_roll(gen, OPTIONS_MAX - 1), gen_member);
	struct election_definition d = {.option_count = people.count};

	if (gen->protocol >= PROTOCOL_OFFICES && gen_one_in(gen, 3))
		return gen_office_election(gen, a);
	choose_rules(gen, &d);
	for (uint32_t i = 0; i < d.option_count; i++) {
		d.options[i].label = (struct bytes){&LABELS[i], 1};
		d.options[i].cost = d.budget > 0 ? 1 + gen_roll(gen, 10) : 0;
	}
	if (d.budget == 0 && gen_one_in(gen, 3))
		add_office(gen, &d, people.list);
	else if (d.budget > 0 && gen_one_in(gen, 2) ? !add_payments(gen, &d)
						    : !add_actions(gen, &d))
		return false;
	return election_pack(a, &gen->arena, &d, NULL) == ERR_OK;
}

/* The mark for the voter's preference number `rank`, from 1; 0 omits it. */
static uint32_t mark_value(struct generator *gen, enum count_method method,
			   uint32_t rank)
{
	switch (method) {
	case COUNT_SINGLE:
		return rank == 1;
	case COUNT_APPROVAL:
	case COUNT_GREEDY:
	case COUNT_EQUAL_SHARES:
		return 1;
	case COUNT_SCORE:
	case COUNT_POINTS:
		return 1 + gen_roll(gen, SCORE_MAX);
	case COUNT_STV:
	case COUNT_IRV:
	case COUNT_MEEK:
	case COUNT_SCHULZE:
		return rank;
	}
	abort();
}

struct bytes gen_marks(struct generator *gen, const struct proposal *p)
{
	const struct election_summary *election = &p->election;
	/* Single marks split the vote, so that run-offs follow. */
	const uint32_t count =
		p->conditions.needs_majority && !gen->options.guide
			? 1
			: 1 + gen_roll(gen, election->options);
	struct count_mark marks[COUNT_OPTIONS_MAX] = {0};
	struct bytes encoded;

	if (election->options == 0)
		return (struct bytes){0};
	for (uint16_t i = 0; i < election->options; i++) {
		const uint32_t other = gen_roll(gen, i + 1U);

		marks[i] = marks[other];
		marks[other].option = i;
	}
	for (uint32_t i = 0; i < count; i++)
		marks[i].value = mark_value(gen, election->method, i + 1);
	if (marks_encode(&encoded, gen_alloc(gen, MARKS_BYTES_MAX), marks,
			 count, NULL))
		abort();
	return encoded;
}

static bool seeks_consent(const struct proposal *p)
{
	return p->election.office != OFFICE_NONE &&
	       (p->state == STATE_DRAFT || proposal_is_open(p));
}

struct actor *gen_consent(struct generator *gen, struct payload *p)
{
	const struct proposal *election = gen_proposal(gen, seeks_consent);

	if (!election)
		return NULL;
	p->consent.proposal = election->number;
	p->consent.id = election->id;
	p->consent.accept = !gen_one_in(gen, 16);
	return gen_member(gen);
}

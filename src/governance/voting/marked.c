#include "governance/voting/marked.h"

#include "governance/internal.h"
#include "governance/voting/mark_store.h"

static void decode_valid(struct marks *out, struct bytes encoded)
{
	const enum err err = marks_decode(out, encoded, NULL);

	assert(err == ERR_OK);
}

enum err marked_check(const struct entry *e, uint32_t choice,
		      struct bytes marks, struct err_text *text)
{
	struct count_ballot ballot;
	struct marks decoded;
	struct err_text why;

	if (marks.size == 0 &&
	    (choice != CHOICE_FOR || !proposal_is_election(&e->p)))
		return ERR_OK;
	if (marks.size == 0)
		return err_set(text, ERR_MALFORMED,
			       "proposal %u is an election, so a ballot "
			       "\"for\" must mark at least one option; use "
			       "\"election vote\" or reload the web app",
			       e->p.number);
	if (!e->count_rules)
		return err_set(text, ERR_MALFORMED,
			       "proposal %u is not an election, so its ballots "
			       "cannot mark options",
			       e->p.number);
	decode_valid(&decoded, marks);
	ballot = (struct count_ballot){1, decoded.list, decoded.count};
	if (count_check_ballot(e->count_rules, &ballot, &why))
		return err_set(text, ERR_MALFORMED, "proposal %u: %s",
			       e->p.number, why.text);
	return ERR_OK;
}

static bool has_valid_marks(const struct entry *e)
{
	if (!proposal_is_election(&e->p))
		return !e->ballots.marks;
	for (uint32_t i = 0; i < e->ballots.count; i++)
		if (marked_check(e, e->ballots.list[i].choice,
				 mark_store_get(e->ballots.marks, i), NULL))
			return false;
	return true;
}

bool marked_are_valid(const struct governance *g)
{
	for (uint32_t i = 0; i < g->entry_count; i++)
		if (!has_valid_marks(&g->entries[i]))
			return false;
	return true;
}

uint16_t marked_leading_option(const struct entry *e, struct bytes marks)
{
	const enum count_method method =
		(enum count_method)e->p.election.method;
	const bool ranked = count_method_is_ranked(method);
	const struct count_mark *best = NULL;
	struct marks decoded;

	decode_valid(&decoded, marks);
	for (size_t i = 0; i < decoded.count; i++) {
		const struct count_mark *m = &decoded.list[i];

		if (!best ||
		    (ranked ? m->value < best->value : m->value > best->value))
			best = m;
	}
	return best ? (uint16_t)(best->option + 1) : 0;
}

/* floor(part * 10^18 / whole), by long division, because a hybrid weight leaves
 * room only for a factor of 10^6 (base/limits.h). */
static uint64_t share_of(unsigned __int128 part, unsigned __int128 whole)
{
	const uint32_t radix = 1000000;
	uint64_t share = 0;

	for (int digit = 0; whole > 0 && digit < 3; digit++) {
		part *= radix;
		share = share * radix + (uint64_t)(part / whole);
		part %= whole;
	}
	return share;
}

uint64_t marked_weight(const struct proposal *p, const struct power *power)
{
	const struct power *total = &p->total.power;
	const unsigned __int128 weight = tally_weight(&p->rules, total, power);

	if (p->rules.mechanism == MECHANISM_HYBRID)
		return share_of(weight, tally_weight(&p->rules, total, total));
	return (uint64_t)weight;
}

struct marked_unit marked_unit(enum mechanism mechanism)
{
	switch (mechanism) {
	case MECHANISM_HEADS:
		return (struct marked_unit){"members", 0};
	case MECHANISM_TOKEN:
		return (struct marked_unit){"tokens", 6};
	case MECHANISM_REPUTATION:
		return (struct marked_unit){"reputation", 3};
	case MECHANISM_QUADRATIC:
		return (struct marked_unit){"weight", 9};
	case MECHANISM_HYBRID:
		break;
	}
	return (struct marked_unit){"weight", 16}; /* all power is 100 */
}

struct bytes governance_ballot_marks(const struct governance *g,
				     uint32_t number, uint32_t position)
{
	const struct entry *e = entry_of(g, number);

	return mark_store_get(e ? e->ballots.marks : NULL, position);
}

bool governance_marked_ballot(const struct governance *g,
			      struct marked_ballot *out, uint32_t number,
			      uint32_t position)
{
	const struct bytes marks = governance_ballot_marks(g, number, position);
	const struct entry *e = entry_of(g, number);
	const struct carried *delegated;

	if (!e || e->closed || marks.size == 0)
		return false;
	decode_valid(&out->marks, marks);
	out->account = e->ballots.list[position].account;
	out->power = mark_store_power(e->ballots.marks, position);
	delegated = carry_of(&e->carry, out->account);
	if (delegated) {
		struct power counted;

		tally_counted(&counted, &e->p.rules, &e->p.total.power,
			      &delegated->power);
		power_add(&out->power, &counted);
	}
	out->weight = marked_weight(&e->p, &out->power);
	return true;
}

#include "governance/voting/marked.h"

#include "governance/internal.h"
#include "governance/voting/mark_store.h"

static void decode_valid(struct marks *out, struct bytes encoded)
{
	const enum err err = marks_decode(out, encoded, NULL);

	assert(err == ERR_OK);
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
	out->weight = tally_weight(&e->p.rules, &e->p.total.power, &out->power);
	return true;
}

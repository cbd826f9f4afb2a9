#include "governance/offices/overlaps.h"

#include "governance/offices/offices.h"

#include <stdlib.h>
#include <string.h>

static_assert(LIMIT_COUNCIL == LIMIT_REGISTRARS, "two lists must fit `keys`");

/* The new value wins if both proposals change it. Sets `is_undone` if only the
 * pending proposal does. */
static uint64_t combine_value(bool *is_undone, uint64_t present,
			      uint64_t pending, uint64_t planned)
{
	*is_undone |= planned == present && pending != present;
	return planned == present ? pending : planned;
}

/* ---- Holders ---- */

/* The council or the registrars, by their current keys. */
struct holders {
	struct public_key keys[LIMIT_COUNCIL + LIMIT_REGISTRARS];
	uint32_t count;
	uint32_t threshold, threshold_delayed;
};

static struct public_key current_key(const struct governance *g,
				     const struct public_key *key)
{
	uint32_t account = NO_ACCOUNT;

	return accounts_find(&g->accounts, &account, key)
		       ? g->accounts.list[account].key
		       : *key;
}

static bool has_key(const struct holders *h, const struct public_key *key)
{
	for (uint32_t i = 0; i < h->count; i++)
		if (public_key_equal(&h->keys[i], key))
			return true;
	return false;
}

static bool add_key(struct holders *h, struct public_key key)
{
	if (has_key(h, &key))
		return false;
	assert(h->count < sizeof(h->keys) / sizeof(*h->keys));
	h->keys[h->count++] = key;
	return true;
}

static bool remove_key(struct holders *h, struct public_key key)
{
	for (uint32_t i = 0; i < h->count; i++)
		if (public_key_equal(&h->keys[i], &key)) {
			h->keys[i] = h->keys[--h->count];
			return true;
		}
	return false;
}

static struct holders holders_of(const struct governance *g,
				 struct key_list keys, uint32_t threshold,
				 uint32_t threshold_delayed)
{
	struct holders h = {.threshold = threshold,
			    .threshold_delayed = threshold_delayed};

	for (uint32_t i = 0; i < keys.count; i++)
		if (!office_key_is_vacancy(&keys.list[i]))
			add_key(&h, current_key(g, &keys.list[i]));
	return h;
}

static struct holders listed_holders(const struct governance *g,
				     const struct action *a)
{
	if (a->kind == ACTION_REGISTRARS)
		return holders_of(g, a->registrars.members,
				  a->registrars.threshold, 0);
	return holders_of(
		g, (struct key_list){a->council.members, a->council.count},
		a->council.threshold, a->council.threshold_delayed);
}

static struct holders present_holders(const struct governance *g,
				      enum action_kind kind)
{
	const struct registrars *r = &g->settings.registrars;
	const struct council *c = &g->settings.council;

	if (kind == ACTION_REGISTRARS)
		return holders_of(g, (struct key_list){r->members, r->count},
				  r->threshold, 0);
	return holders_of(g, (struct key_list){c->members, c->count},
			  c->threshold, c->threshold_delayed);
}

/* Returns whether that changes `planned`. */
static bool include_holders(struct holders *planned,
			    const struct holders *present,
			    const struct holders *pending)
{
	bool is_undone = false;

	for (uint32_t i = 0; i < present->count; i++)
		if (!has_key(pending, &present->keys[i]))
			is_undone |= remove_key(planned, present->keys[i]);
	for (uint32_t i = 0; i < pending->count; i++)
		if (!has_key(present, &pending->keys[i]))
			is_undone |= add_key(planned, pending->keys[i]);
	planned->threshold =
		(uint32_t)combine_value(&is_undone, present->threshold,
					pending->threshold, planned->threshold);
	planned->threshold_delayed = (uint32_t)combine_value(
		&is_undone, present->threshold_delayed,
		pending->threshold_delayed, planned->threshold_delayed);
	return is_undone;
}

static int compare_keys(const void *a, const void *b)
{
	return public_key_compare(a, b);
}

static void set_holders(struct overlap *out, const struct holders *h)
{
	memcpy(out->keys, h->keys, sizeof(out->keys));
	qsort(out->keys, h->count, sizeof(*out->keys), compare_keys);
	if (out->combined.kind == ACTION_REGISTRARS)
		out->combined.registrars = (struct action_registrars){
			{out->keys, h->count}, h->threshold};
	else
		out->combined.council = (struct action_council){
			out->keys, h->count, h->threshold,
			h->threshold_delayed};
}

static enum election_office office_of_list(const struct action *a)
{
	return a->kind == ACTION_COUNCIL ? OFFICE_COUNCIL : OFFICE_REGISTRARS;
}

static bool undoes_holders(struct overlap *out, const struct governance *g,
			   const struct action_list *pending)
{
	const enum action_kind kind = out->combined.kind;
	const struct holders present = present_holders(g, kind);
	struct holders planned = listed_holders(g, &out->combined);
	struct holders changed = present;

	for (uint32_t i = 0; i < pending->count; i++) {
		const struct action *a = &pending->list[i];

		if (a->kind == kind)
			changed = listed_holders(g, a);
		else if (a->kind == ACTION_DISMISS &&
			 office_kind_of(a->dismiss.name) ==
				 office_of_list(&out->combined))
			remove_key(&changed,
				   current_key(g, &a->dismiss.account));
	}

	const bool is_undone = include_holders(&planned, &present, &changed);

	set_holders(out, &planned);
	out->can_combine = planned.count > 0;
	return is_undone;
}

/* ---- Rules ---- */

/* Returns whether that changes `planned`. */
static bool include_rules(struct office_rules *planned,
			  const struct office_rules *present,
			  const struct office_rules *pending)
{
	bool is_undone = false;

#define COMBINE(type, field)                                                   \
	planned->field = (type)combine_value(&is_undone, present->field,       \
					     pending->field, planned->field)
	COMBINE(bool, appoints);
	COMBINE(uint32_t, seats);
	COMBINE(uint32_t, method);
	COMBINE(uint32_t, groups);
	COMBINE(uint32_t, endorsers);
	COMBINE(uint64_t, term_ms);
	COMBINE(uint64_t, nomination_ms);
	COMBINE(bool, limits_marks);
	COMBINE(bool, plurality);
	COMBINE(bool, convenes);
#undef COMBINE
	return is_undone;
}

static bool undoes_rules(struct overlap *out, const struct governance *g,
			 const struct action_list *pending)
{
	struct office_rules *planned = &out->combined.office;
	const struct office *o = office_find(g, planned->name);

	for (uint32_t i = 0; i < pending->count; i++) {
		const struct action *a = &pending->list[i];

		if (a->kind != ACTION_OFFICE ||
		    strcmp(a->office.name, planned->name) != 0)
			continue;
		out->can_combine = o && o->rules.seats > 0 &&
				   a->office.seats > 0 && planned->seats > 0;
		/* A creation or an abolition changes every rule. */
		return include_rules(planned,
				     out->can_combine ? &o->rules : planned,
				     &a->office);
	}
	return false;
}

/* ---- The search ---- */

/* No action can include the winners of an election. */
static bool supersedes(const struct governance *g, const struct action *a,
		       const struct proposal *p)
{
	const struct office *o = office_of_proposal(g, p->number);

	if (!o)
		return false;
	if (a->kind != ACTION_OFFICE)
		return office_kind_of(o->rules.name) == office_of_list(a);
	return strcmp(o->rules.name, a->office.name) == 0 &&
	       (a->office.seats == 0 || !scope_is_announced(g, p));
}

static bool undoes(struct overlap *out, const struct governance *g,
		   const struct proposal *p, const struct action_list *pending)
{
	if (proposal_is_election(p))
		return supersedes(g, &out->combined, p);
	if (out->combined.kind == ACTION_OFFICE
		    ? !undoes_rules(out, g, pending)
		    : !undoes_holders(out, g, pending))
		return false;
	if (actions_check_form(&(struct action_list){&out->combined, 1}, NULL))
		out->can_combine = false;
	return true;
}

/* Only the last list of an office has a lasting effect. Ignoring the others
 * also bounds the cost of a request. */
static uint32_t find_replacements(uint32_t places[ACTIONS_MAX],
				  const struct action_list *actions)
{
	uint32_t count = 0;
	uint32_t seen = 0;

	for (uint32_t i = actions->count; i-- > 0;) {
		const enum action_kind kind = actions->list[i].kind;

		if (kind == ACTION_OFFICE ||
		    ((kind == ACTION_COUNCIL || kind == ACTION_REGISTRARS) &&
		     !(seen >> kind & 1U)))
			places[count++] = i;
		seen |= 1U << kind;
	}
	return count;
}

uint32_t overlaps_find(struct overlap out[OVERLAPS_MAX],
		       const struct governance *g,
		       const struct action_list *actions)
{
	const struct index_query query = {
		.order = ORDER_NUMBER,
		.states = 1U << STATE_SUBMITTED | 1U << STATE_VOTING |
			  1U << STATE_DECRYPTING | 1U << STATE_COUNTING |
			  1U << STATE_QUEUED,
	};
	uint32_t places[ACTIONS_MAX];
	const uint32_t place_count = find_replacements(places, actions);
	struct index_place at = {0};
	struct index_walk walk;
	uint32_t count = 0;

	index_begin(&walk, g->index, &query, &at);
	while (place_count > 0 && count < OVERLAPS_MAX &&
	       index_next(&walk, &at)) {
		const struct entry *e = entry_of(g, at.number);
		struct action storage[ACTIONS_MAX];
		struct action_list pending;

		contents_actions(e, &pending, storage);
		for (uint32_t i = 0; i < place_count && count < OVERLAPS_MAX;
		     i++) {
			out[count] = (struct overlap){
				.proposal = at.number,
				.place = places[i],
				.combined = actions->list[places[i]]};
			count += undoes(&out[count], g, &e->p, &pending);
		}
	}
	return count;
}

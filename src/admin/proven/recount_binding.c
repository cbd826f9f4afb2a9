/* The binding of a certified proposal to its id and to the genesis. */
#include "admin/proven/recount_binding.h"

#include "admin/proven/internal.h"
#include "governance/elections/definition.h"

#include <stdlib.h>

static bool gives_id(const struct proven *s, const struct proposal *p,
		     const struct public_key *proposer)
{
	struct hash id;

	proposal_compute_id(&id, &s->genesis_hash, proposer, p);
	return hash_equal(&id, &p->id);
}

/* Any key will do, because the id is a hash: no other text can give it. */
static bool has_right_id(const struct proven *s, const struct proposal *p,
			 const struct account_view *proposer)
{
	struct reader r = proposer->former;
	struct public_key former;

	for (uint32_t i = 0; i < proposer->former_count; i++) {
		read_copy(&r, former.b, PUBLIC_KEY_BYTES);
		read_varint(&r);
		read_varint(&r);
		if (gives_id(s, p, &former))
			return true;
	}
	return gives_id(s, p, &proposer->key);
}

/* The id does not cover these copies, which select the count. */
static bool repeats_actions(const struct proposal *p, const json_t *contents)
{
	const struct election_summary *s = &p->election;
	struct election_definition d;
	uint8_t *layout = take_definition(&d, contents);
	const bool is_same =
		layout ? s->options == d.option_count && s->seats == d.seats &&
				 s->method == d.method && s->office == d.office
		       : !proposal_is_election(p);

	free(layout);
	return is_same &&
	       p->action_count ==
		       json_array_size(json_object_get(contents, "actions"));
}

static bool has_right_mechanism(const struct proven *s,
				const struct rules *rules)
{
	for (uint32_t i = 0; i <= rules->further.count; i++)
		if ((rules_of_set(rules, i).mechanism == MECHANISM_HEADS) !=
		    counts_heads(s))
			return false;
	return true;
}

static bool has_possible_floor(const struct rules *rules)
{
	for (uint32_t i = 0; i <= rules->further.count; i++) {
		const struct rules set = rules_of_set(rules, i);

		if (set.floor_bp > 0 && set.mechanism != MECHANISM_QUADRATIC &&
		    set.mechanism != MECHANISM_REPUTATION)
			return false;
	}
	return true;
}

enum err recount_check_binding(bool *has_proposer, struct proven *s,
			       const struct proposal *p, const json_t *contents,
			       struct err_text *text)
{
	struct account_view proposer;
	const char *problem = NULL;

	*has_proposer = record_account(s, &proposer, p->proposer);
	if (*has_proposer && !has_right_id(s, p, &proposer))
		problem = "the text, actions or options in the vote record do "
			  "not match the id that the voters signed";
	else if (!repeats_actions(p, contents))
		problem = "the certified proposal does not match its actions "
			  "or the definition of its election";
	else if (!has_right_mechanism(s, &p->rules))
		problem = "the vote's mechanism contradicts the genesis, which "
			  "fixes whether each member has one vote";
	else if (!has_possible_floor(&p->rules))
		problem = "the vote has a floor of stake, but its mechanism "
			  "has none";
	return problem ? err_set(text, ERR_CHECK_FAILED, "%s", problem)
		       : ERR_OK;
}

static void put_options(json_t *o, const struct proposal *p,
			const struct election_progress *progress,
			const struct election_definition *d)
{
	json_t *withdrawn = json_array();
	json_t *order = json_array();

	for (uint32_t i = 0; i < d->option_count; i++) {
		const struct bytes label = d->options[i].label;

		if (election_is_withdrawn(&p->election, i))
			json_push(withdrawn, json_text(label.data, label.size));
	}
	for (uint32_t i = 0; progress && i < progress->options; i++) {
		const struct bytes label =
			d->options[progress->tie_order[i]].label;

		json_push(order, json_text(label.data, label.size));
	}
	json_put(o, "withdrawn", withdrawn);
	json_put(o, "tie_order", order);
}

json_t *binding_certified_facts(const struct proposal *p,
				const struct election_progress *progress,
				const json_t *contents)
{
	struct election_definition d;
	uint8_t *layout = take_definition(&d, contents);
	json_t *o = json_object();

	json_put(o, "delegation_cap_bp", json_count(p->rules.carry_cap_bp));
	json_put(o, "voting_start_ms", json_u64(p->voting_start_ms));
	json_put(o, "voting_end_ms", json_u64(p->voting_end_ms));
	if (layout)
		put_options(o, p, progress, &d);
	free(layout);
	return o;
}

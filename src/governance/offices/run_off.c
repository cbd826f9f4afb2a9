/* The run-off for a single seat. It is a proposal of its own, so that hidden
 * ballots get a new key and both rounds can be verified. SPEC authority 2.8. */
#include "governance/offices/offices.h"

#include <stdio.h>
#include <stdlib.h>

#define FINALISTS 2U

/* The caller frees the data of `w`. */
static void write_definition(struct writer *w, const struct entry *first,
			     const struct count_list *finalists)
{
	struct election_definition d;
	const bool is_election = contents_election(first, &d);

	assert(is_election);

	const struct election_option second = d.options[finalists->options[1]];

	d.options[0] = d.options[finalists->options[0]];
	d.options[1] = second;
	d.option_count = FINALISTS;
	d.method = COUNT_SINGLE;
	d.max_choices = d.max_score = d.points = 0;
	writer_init(w, mem_take(first->actions_size), first->actions_size);
	election_write(w, &d);
	assert(!w->bad);
}

/* A short round has a short run-off, unless a chair decides its length. */
static uint64_t chosen_end_ms(const struct governance *g,
			      const struct proposal *first)
{
	const uint64_t length_ms =
		first->voting_end_ms - first->voting_start_ms;

	return first->conditions.meeting == 0 &&
			       length_ms < governance_param_type(
						   &g->params, first->type,
						   PARAM_TYPE_VOTING_MS)
		       ? later(g->advance.time_ms, length_ms)
		       : 0;
}

static void submit(struct governance *g, const struct office *o,
		   struct bytes definition)
{
	struct entry *e = entry_add(g);
	const struct proposal *first = governance_proposal(g, o->election);
	const struct action action = {.kind = ACTION_ELECTION,
				      .election.definition = definition};
	char title[LIMIT_TITLE_BYTES];
	const int size =
		snprintf(title, sizeof(title), "%s: run-off of election %u",
			 o->rules.name, first->number);

	g->globals_pending = true;
	e->p.proposer = first->proposer;
	e->p.nonce = first->nonce;
	e->p.type = first->type;
	e->p.privacy = first->privacy;
	e->p.created_ms = e->p.starts_ms = g->advance.time_ms;
	e->p.ends_ms = chosen_end_ms(g, first);
	e->p.conditions.run_off_of = first->number;
	e->p.conditions.quorum_halvings = first->conditions.quorum_halvings;
	entry_made(g, e);
	contents_set(g, e, (struct bytes){(const uint8_t *)title, (size_t)size},
		     (struct bytes){(const uint8_t *)title, 0},
		     &(struct action_list){&action, 1});
	for (uint32_t i = 0; i < FINALISTS; i++) {
		option_set_put(&e->p.election.consented, i, true);
		e->count_rules->withdrawn[i] = false;
	}
	plan_voting(g, e, g->advance.time_ms);
}

void run_off_follow(struct governance *g, struct entry *e,
		    const struct count_list *finalists)
{
	const struct office *o = office_of_proposal(g, e->p.number);
	struct writer w;

	if (!o || finalists->count < FINALISTS || e->p.election.seats > 1 ||
	    e->p.conditions.run_off_of > 0) {
		reject_count(g, e, REASON_NO_MAJORITY);
		return;
	}
	write_definition(&w, e, finalists);
	e->p.conditions.continued_in = g->entry_count + 1;
	reject_count(g, e, REASON_NO_MAJORITY);
	submit(g, o, (struct bytes){w.data, w.size});
	free(w.data);
}

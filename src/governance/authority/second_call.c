#include "governance/authority/second_call.h"

#include "governance/meetings/meeting.h"
#include "governance/offices/offices.h"

/* The other subjects are 1 + the slot of an office. */
#define SUBJECT_QUORUMS (OFFICES_MAX + 1U)
/* So many halvings reduce every quorum to its minimum. */
#define HALVINGS_MAX 13U

uint64_t second_call_until_ms(const struct proposal *p)
{
	return p->conditions.call_subject > 0 &&
			       p->reason == REASON_BELOW_QUORUM
		       ? later(p->ended_ms, SECOND_CALL_MS)
		       : 0;
}

static bool lowers_quorum(const struct governance *g, const struct action *a)
{
	if (a->kind != ACTION_PARAMETER)
		return false;

	const size_t index = governance_param_find_bytes(a->parameter.key);

	return index >= PARAM_GLOBALS && index < PARAM_ALWAYS &&
	       (index - PARAM_GLOBALS) % PARAM_TYPES == PARAM_TYPE_QUORUM_BP &&
	       a->parameter.value < g->params.value[index];
}

static uint8_t subject_of_actions(const struct governance *g,
				  const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (!lowers_quorum(g, &actions->list[i]))
			return 0;
	return actions->count > 0 ? SUBJECT_QUORUMS : 0;
}

/* Returns 0 for a proposal that can have no second call. */
static uint8_t subject_of(const struct governance *g, const struct entry *e)
{
	const struct office *o = office_of_proposal(g, e->p.number);
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	if (o)
		return o->is_routine ? (uint8_t)(o - g->offices + 1) : 0;
	contents_actions(e, &actions, storage);
	return subject_of_actions(g, &actions);
}

static bool repeats(const struct governance *g, const struct proposal *p,
		    uint8_t subject, const struct proposal *missed)
{
	if (missed->conditions.call_subject != subject ||
	    second_call_until_ms(missed) <= g->advance.time_ms)
		return false;
	if (subject == SUBJECT_QUORUMS)
		return hash_equal(&missed->actions_hash, &p->actions_hash);
	return missed->ended_ms > g->offices[subject - 1].changed_ms;
}

/* The highest count wins, so that an opponent's slow first call cannot undo the
 * attempts that ended before it. */
static void count_attempts(const struct governance *g, struct proposal *p,
			   uint8_t subject)
{
	struct vote_conditions *c = &p->conditions;

	for (uint32_t i = 0; subject > 0 && i < g->missed_calls.count; i++) {
		const struct proposal *missed =
			governance_proposal(g, g->missed_calls.heap[i].number);
		const uint8_t before = missed->conditions.quorum_halvings;

		if (before >= c->quorum_halvings &&
		    repeats(g, p, subject, missed))
			c->quorum_halvings =
				(uint8_t)(before + (before < HALVINGS_MAX));
	}
}

void second_call_plan(const struct governance *g, struct entry *e)
{
	if (e->p.conditions.is_protected)
		count_attempts(g, &e->p, subject_of(g, e));
}

void second_call_halve(const struct governance *g, const struct entry *e,
		       struct proposal *p)
{
	struct vote_conditions *c = &p->conditions;

	c->call_subject = c->is_protected ? subject_of(g, e) : 0;
	/* Halved quorums need the default period, which a chair can shorten. */
	if (c->call_subject == 0 || meeting_item_terms(g, p))
		c->quorum_halvings = 0;
	assert(c->call_subject <= SUBJECT_QUORUMS);
	assert(c->quorum_halvings <= HALVINGS_MAX);
	rules_halve_quorums(&p->rules, c->quorum_halvings);
}

void second_call_enlist(struct governance *g, const struct proposal *p)
{
	const uint64_t until_ms = second_call_until_ms(p);
	struct deadline first;

	if (until_ms == 0)
		return;
	while (deadlines_first(&g->missed_calls, &first) &&
	       first.time_ms <= p->ended_ms)
		deadlines_clear(&g->missed_calls, first.number);
	deadlines_set(&g->missed_calls, p->number, until_ms);
}

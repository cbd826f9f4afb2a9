/* The search for proposals whose payments or calls a preview repeats. It needs
 * no EVM endpoint, so every node can warn of a double payment. */
#include "admin/methods/values.h"

#include "base/arena.h"
#include "governance/bridge/planned_calls.h"
#include "governance/query/index.h"

#include <stdlib.h>
#include <string.h>

/* The method is public, so its work is bounded. */
#define EXAMINED_MAX 256u /* proposals of each status */
#define STORED_MAX   8u	  /* reads of an ended proposal's actions */
#define REPEATS_MAX  16u

struct search {
	struct rpc_call *call;
	const struct chain_state *chain;
	uint32_t own; /* the previewed proposal, or 0 */
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	uint32_t count;
	struct chain_call others[LIMIT_EXECUTED_ACTIONS];
	struct enactment enacted;
	uint32_t stored;
	json_t *found;
};

static bool calls_are_equal(const struct chain_call *a,
			    const struct chain_call *b)
{
	return evm_address_equal(&a->target, &b->target) &&
	       memcmp(&a->value, &b->value, sizeof(a->value)) == 0 &&
	       a->data.size == b->data.size &&
	       (a->data.size == 0 ||
		memcmp(a->data.data, b->data.data, a->data.size) == 0);
}

static uint64_t chain_of(const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (action_chain(&actions->list[i]) != 0)
			return action_chain(&actions->list[i]);
	return 0;
}

/* The state forgets a proposal's actions when it ends. */
static uint32_t stored_calls(struct search *s, const struct proposal *p,
			     uint8_t **memory)
{
	struct admin_bytes record = {NULL, 0};
	uint32_t count = 0;

	if ((p->reason != REASON_MAY_HAVE_RUN &&
	     p->reason != REASON_ABANDONED) ||
	    s->stored++ >= STORED_MAX)
		return 0;
	if (stored_actions(s->call, p->number, &record) == ERR_OK &&
	    enactment_read(&s->enacted, call_governance(s->call), p,
			   (struct bytes){record.data, record.size}) ==
		    ERR_OK &&
	    chain_of(&s->enacted.actions) == s->chain->id)
		count = chain_calls_of(&s->chain->contracts,
				       &s->enacted.actions, p->type, 0,
				       s->others, memory);
	free(record.data);
	return count;
}

static bool is_repeated(struct search *s, const struct proposal *p)
{
	uint8_t *memory = NULL;
	const uint32_t count =
		p->state == STATE_EXPIRED
			? stored_calls(s, p, &memory)
			: governance_planned_calls(call_governance(s->call),
						   s->chain, p->number,
						   s->others, &memory);
	bool found = false;

	for (uint32_t i = 0; i < s->count && !found; i++)
		for (uint32_t k = 0; k < count && !found; k++)
			found = calls_are_equal(&s->calls[i], &s->others[k]);
	free(memory);
	return found;
}

/* A later copy does not count until it has passed, because anybody could
 * otherwise put a warning on a ballot. */
static bool is_candidate(const struct search *s, const struct proposal *p)
{
	if (p->state == STATE_QUEUED || p->state == STATE_EXPIRED)
		return p->number != s->own;
	return !proposal_is_election(p) && (s->own == 0 || p->number < s->own);
}

static void search_states(struct search *s, uint32_t states, const char *status)
{
	const struct governance *g = call_governance(s->call);
	const struct index_query query = {.states = states};
	struct index_place place = {0, 0};
	struct index_walk walk;

	index_begin(&walk, governance_index(g), &query, &place);
	for (uint32_t n = 0;
	     n < EXAMINED_MAX && json_array_size(s->found) < REPEATS_MAX &&
	     index_next(&walk, &place);
	     n++) {
		const struct proposal *p = governance_proposal(g, place.number);

		if (p->action_count > 0 && is_candidate(s, p) &&
		    is_repeated(s, p))
			json_push(s->found, json_pack("{soss}", "proposal",
						      json_count(p->number),
						      "status", status));
	}
}

void put_repeats(struct rpc_call *call, json_t *o, const struct preview *p)
{
	const uint64_t id = chain_of(&p->enacted.actions);
	const struct chain_state *chain =
		id ? governance_chain(call_governance(call), id) : NULL;
	uint8_t *memory = NULL;
	struct search *s;

	if (!chain || !chain->open)
		return;
	s = mem_alloc(sizeof(*s));
	s->call = call;
	s->chain = chain;
	s->own = p->x.decided ? (uint32_t)call_number(call, "proposal", 0) : 0;
	s->count = chain_calls_of(&chain->contracts, &p->enacted.actions,
				  p->x.type, 0, s->calls, &memory);
	s->found = json_array();
	search_states(s, 1U << STATE_QUEUED, "waiting");
	search_states(s, 1U << STATE_EXPIRED, "unknown");
	search_states(s,
		      1U << STATE_SUBMITTED | 1U << STATE_VOTING |
			      1U << STATE_DECRYPTING | 1U << STATE_COUNTING |
			      1U << STATE_PASSED,
		      "open");
	if (json_array_size(s->found) > 0)
		json_object_set(o, "repeats", s->found);
	json_decref(s->found);
	free(memory);
	free(s);
}

/* The search for repeated payments and calls: within a preview's actions, and
 * in other proposals. It needs no EVM endpoint, so every node can perform it.
 */
#include "admin/methods/values.h"

#include "admin/methods/retired_lookup.h"
#include "base/arena.h"
#include "governance/bridge/planned_calls.h"
#include "crypto/evm_word.h"
#include "governance/proposals/actions.h"
#include "governance/query/index.h"

#include <stdlib.h>
#include <string.h>

/* The method is public, so its work is bounded. */
#define EXAMINED_MAX	 256u /* proposals of each status */
#define STORED_MAX	 128u /* reads of an ended proposal's actions */
#define STORED_BYTES_MAX (1u << 20)
#define REPEATS_MAX	 64u
/* Two months, so that last month's list is found even if it was paid early. */
#define PAID_MS (62ull * 86400000)

/* Offsets in the treasury's sendToken() and perform(), whose inner call follows
 * four arguments and its length. */
enum {
	SELECTOR_BYTES = 4,
	PAYEE_AND_AMOUNT_BYTES = 2 * EVM_WORD_BYTES,
	SECOND_ARGUMENT_AT = SELECTOR_BYTES + EVM_WORD_BYTES,
	INNER_CALL_AT = SELECTOR_BYTES + 5 * EVM_WORD_BYTES,
};

struct own_call {
	struct chain_call call;
	uint32_t option; /* numbered from 1; 0 outside an election */
	uint32_t action; /* numbered from 1 */
	bool is_payment;
	/* An emergency's other calls, such as a pause, must not wait for that.
	 */
	bool needs_confirmation;
	bool is_repeated; /* in the proposal that is being compared */
};

struct search {
	struct rpc_call *call;
	const struct chain_state *chain;
	uint32_t own;		/* the previewed proposal, or 0 */
	struct own_call *calls; /* sorted, because an election has many */
	uint32_t count;
	uint8_t *memory[1 + COUNT_OPTIONS_MAX]; /* of the calls, by option */
	struct chain_call others[LIMIT_EXECUTED_ACTIONS];
	struct enactment enacted;
	uint64_t paid_since_ms;
	uint32_t stored;
	size_t stored_bytes;
	json_t *found;
};

/* sendNative() and perform() both begin with the payee and the amount. */
static bool only_sends_coins(const struct search *s,
			     const struct chain_call *call)
{
	struct reader r;

	if (call->by_treasury)
		return call->data.size == INNER_CALL_AT;
	return call->data.size == SELECTOR_BYTES + PAYEE_AND_AMOUNT_BYTES &&
	       evm_address_equal(&call->target,
				 &s->chain->contracts.treasury) &&
	       abi_begin(&r, call->data, "sendNative(address,uint256)");
}

/* Give a payment one form, whether it is a transfer, the treasury's own call of
 * transfer(), or a call with a value and no data. */
static struct chain_call normalised(const struct search *s,
				    const struct chain_call *call)
{
	static const uint8_t TRANSFER[SELECTOR_BYTES] = {0xa9, 0x05, 0x9c,
							 0xbb};
	const uint8_t *data = call->data.data;
	struct chain_call out = {.data.size = PAYEE_AND_AMOUNT_BYTES};

	if (only_sends_coins(s, call)) {
		out.data = (struct bytes){data, 0};
		memcpy(out.target.b,
		       data + SECOND_ARGUMENT_AT - EVM_ADDRESS_BYTES,
		       EVM_ADDRESS_BYTES);
		memcpy(out.value.b, data + SECOND_ARGUMENT_AT, EVM_WORD_BYTES);
		return out;
	}
	if (call->data.size == SECOND_ARGUMENT_AT + PAYEE_AND_AMOUNT_BYTES &&
	    chain_call_token(&out.target, call, &s->chain->contracts)) {
		out.data.data = data + SECOND_ARGUMENT_AT;
		return out;
	}
	if (!call->by_treasury ||
	    call->data.size <
		    INNER_CALL_AT + SELECTOR_BYTES + PAYEE_AND_AMOUNT_BYTES ||
	    memcmp(data + INNER_CALL_AT, TRANSFER, SELECTOR_BYTES) != 0)
		return *call;
	memcpy(out.target.b, data + SECOND_ARGUMENT_AT - EVM_ADDRESS_BYTES,
	       EVM_ADDRESS_BYTES);
	out.data.data = data + INNER_CALL_AT + SELECTOR_BYTES;
	return out;
}

/* The gas is ignored, because it depends on the length of a list. */
static int compare_calls(const void *left, const void *right)
{
	const struct chain_call *a = left, *b = right;
	int order = memcmp(&a->target, &b->target, sizeof(a->target));

	if (order == 0)
		order = memcmp(&a->value, &b->value, sizeof(a->value));
	if (order == 0 && a->data.size != b->data.size)
		order = a->data.size < b->data.size ? -1 : 1;
	if (order == 0 && a->data.size > 0)
		order = memcmp(a->data.data, b->data.data, a->data.size);
	return order;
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

	if (s->stored++ >= STORED_MAX || s->stored_bytes > STORED_BYTES_MAX)
		return 0;
	if (stored_actions(s->call, p->number, &record) == ERR_OK &&
	    enactment_read(&s->enacted, call_governance(s->call), p,
			   (struct bytes){record.data, record.size}) ==
		    ERR_OK &&
	    chain_of(&s->enacted.actions) == s->chain->id)
		count = chain_calls_of(&s->chain->contracts,
				       &s->enacted.actions, p->type, 0,
				       s->others, memory);
	s->stored_bytes += record.size;
	free(record.data);
	return count;
}

static void mark_equal(struct search *s, struct chain_call call)
{
	struct own_call *at =
		bsearch(&call, s->calls, s->count, sizeof(*at), compare_calls);

	if (!at || at->is_repeated)
		return;
	while (at > s->calls && compare_calls(at - 1, &call) == 0)
		at--;
	for (; at < s->calls + s->count && compare_calls(at, &call) == 0; at++)
		at->is_repeated = true;
}

static int compare_places(const void *left, const void *right)
{
	const struct own_call *a = left, *b = right;

	if (a->option != b->option)
		return a->option < b->option ? -1 : 1;
	return (a->action > b->action) - (a->action < b->action);
}

static int compare_own(const void *left, const void *right)
{
	const int order = compare_calls(left, right);

	return order != 0 ? order : compare_places(left, right);
}

/* Add a row for each option with marked calls, and clear the marks. `p` is NULL
 * for repetitions within the proposal. */
static void add_rows(struct search *s, const struct proposal *p,
		     const char *status)
{
	const bool is_paid = p && p->state == STATE_EXECUTED;
	struct own_call *marked = mem_alloc(s->count * sizeof(*marked));
	json_t *actions = NULL;
	uint32_t count = 0;

	for (struct own_call *c = s->calls; c < s->calls + s->count; c++) {
		if (c->is_repeated && (!is_paid || c->needs_confirmation))
			marked[count++] = *c;
		c->is_repeated = false;
	}
	qsort(marked, count, sizeof(*marked), compare_places);
	for (const struct own_call *c = marked; c < marked + count; c++) {
		if (c == marked || c->option != c[-1].option) {
			if (json_array_size(s->found) == REPEATS_MAX)
				break;
			actions = json_array();
			json_push(s->found,
				  json_pack("{so*ssso*so}", "proposal",
					    p ? json_count(p->number) : NULL,
					    "status", status, "option",
					    c->option ? json_count(c->option)
						      : NULL,
					    "actions", actions));
		}
		if (c->needs_confirmation)
			json_push(actions, json_count(c->action));
	}
	free(marked);
}

/* Other calls can be meant twice, such as an approval of 0 before and after a
 * swap. Options are not compared with each other, because they are separate
 * decisions of the voters. */
static void add_own_repeats(struct search *s)
{
	for (struct own_call *c = s->calls + 1; c < s->calls + s->count; c++)
		c->is_repeated = c->is_payment && c->option == c[-1].option &&
				 compare_calls(c, c - 1) == 0;
	add_rows(s, NULL, "own");
}

static void add_repeats(struct search *s, const struct proposal *p,
			const char *status)
{
	uint8_t *memory = NULL;
	const uint32_t count =
		p->state == STATE_EXPIRED || p->state == STATE_EXECUTED
			? stored_calls(s, p, &memory)
			: governance_planned_calls(call_governance(s->call),
						   s->chain, p->number,
						   s->others, &memory);

	for (uint32_t i = 0; i < count; i++)
		mark_equal(s, normalised(s, &s->others[i]));
	free(memory);
	if (count > 0)
		add_rows(s, p, status);
}

/* A later copy does not count until it has passed, because anybody could
 * otherwise put a warning on a ballot. */
static bool is_candidate(const struct search *s, const struct proposal *p)
{
	if (p->number == s->own)
		return false;
	if (p->state == STATE_EXECUTED)
		return p->ended_ms >= s->paid_since_ms;
	if (p->state == STATE_EXPIRED)
		return p->reason == REASON_MAY_HAVE_RUN ||
		       p->reason == REASON_ABANDONED;
	if (p->state == STATE_QUEUED)
		return true;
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

		if (p->action_count > 0 && is_candidate(s, p))
			add_repeats(s, p, status);
	}
}

/* Only the first chain is searched. */
static void add_own_calls(struct search *s, const struct action_list *actions,
			  enum proposal_type type, uint32_t option)
{
	const uint64_t id = chain_of(actions);

	if (id != 0 && !s->chain)
		s->chain = governance_chain(call_governance(s->call), id);
	if (!s->chain || !s->chain->open || s->chain->id != id)
		return;

	const uint32_t count =
		chain_calls_of(&s->chain->contracts, actions, type, 0,
			       s->others, &s->memory[option]);

	s->calls = mem_resize(s->calls, (s->count + count) * sizeof(*s->calls));
	for (uint32_t i = 0, made = 0; made < count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind != ACTION_TRANSFER && !action_is_call(a))
			continue;

		const struct chain_call *call = &s->others[made++];
		struct own_call own = {.call = normalised(s, call),
				       .option = option,
				       .action = i + 1};

		own.is_payment = a->kind == ACTION_TRANSFER ||
				 own.call.data.data != call->data.data ||
				 !u256_is_zero(&a->call.value);
		own.needs_confirmation =
			own.is_payment || (a->kind == ACTION_TREASURY_CALL &&
					   type != TYPE_EMERGENCY);
		s->calls[s->count++] = own;
	}
}

/* Until an election has winners, all its options count. */
static void list_own_calls(struct search *s, const struct preview *p)
{
	struct election_definition *d = mem_alloc(sizeof(*d));

	if (!election_of_actions(d, &p->enacted.actions)) {
		d->option_count = 0;
		add_own_calls(s, &p->enacted.actions, p->x.type, 0);
	}
	for (uint32_t i = 0; i < d->option_count; i++) {
		const struct action_list actions = election_option_actions(
			&d->options[i], s->enacted.room);

		add_own_calls(s, &actions, p->x.type, i + 1);
	}
	free(d);
}

static void search_all(struct search *s)
{
	qsort(s->calls, s->count, sizeof(*s->calls), compare_own);
	add_own_repeats(s);
	search_states(s, 1U << STATE_QUEUED, "waiting");
	search_states(s, 1U << STATE_EXPIRED, "unknown");
	search_states(s,
		      1U << STATE_SUBMITTED | 1U << STATE_VOTING |
			      1U << STATE_DECRYPTING | 1U << STATE_COUNTING |
			      1U << STATE_PASSED,
		      "open");
	search_states(s, 1U << STATE_EXECUTED, "paid");
}

void put_repeats(struct rpc_call *call, json_t *o, const struct preview *p)
{
	struct err_text why;
	struct search *s;

	if (actions_check(
		    &p->actions, p->x.type,
		    governance_protocol(call_governance(call), p->x.height),
		    &why))
		return;
	s = mem_alloc(sizeof(*s));
	s->call = call;
	s->own = p->x.decided ? (uint32_t)call_number(call, "proposal", 0) : 0;

	/* The period is fixed at submission, so a ballot's notice stays. */
	const uint64_t since_ms =
		s->own ? governance_proposal(call_governance(call), s->own)
				 ->submitted_ms
		       : p->x.time_ms;

	s->paid_since_ms = since_ms > PAID_MS ? since_ms - PAID_MS : 0;
	s->found = json_array();
	list_own_calls(s, p);
	if (s->count > 0)
		search_all(s);
	/* Neither a ballot nor an emergency waits for records that this node
	 * still fetches, or cannot read. */
	if (s->own || p->x.type == TYPE_EMERGENCY)
		call_forget_unread(call);
	if (json_array_size(s->found) > 0)
		json_object_set(o, "repeats", s->found);
	json_decref(s->found);
	for (uint32_t i = 0; i <= COUNT_OPTIONS_MAX; i++)
		free(s->memory[i]);
	free(s->calls);
	free(s);
}

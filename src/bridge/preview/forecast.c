#include "bridge/preview/forecast.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/mainchain.h"
#include "bridge/preview/payment_sums.h"
#include "governance/bridge/planned_calls.h"
#include "governance/query/index.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define INTERVAL_TURNS 20u /* times stagger_ms */

static bool is_stale(const struct bridge_chain *c, const struct dry_run *run)
{
	const uint64_t interval_ms = chain_rpc_pace(
		c->rpc, (uint64_t)INTERVAL_TURNS * c->config->stagger_ms);

	return run->state == DRY_RUN_NONE ||
	       (run->state != DRY_RUN_ASKING &&
		clock_mono_ms() >= run->started_ms + interval_ms);
}

static bool is_timelocked(const struct bridge_chain *c, uint32_t number)
{
	const struct proposal *p =
		governance_proposal(client_governance(c), number);

	return p && p->state == STATE_QUEUED && !p->on_chain;
}

static void on_result(void *context, enum err e, const json_t *result,
		      const char *data, const struct err_text *text)
{
	struct forecast_entry *entry = context;
	const bool failed_before = entry->run.fails;

	(void)result;
	if (e == ERR_SHUTTING_DOWN)
		return;
	dry_run_judge(&entry->run, e, data, text);
	if (entry->run.fails && !failed_before)
		log_warn(CHAIN, "proposal %u: simulation failed: %s",
			 entry->proposal, entry->run.reason.text);
}

/* Leaves the entry unused if the proposal calls nothing on this chain. */
static void start(struct bridge_chain *c, struct forecast_entry *entry,
		  uint32_t proposal)
{
	const struct governance *g = client_governance(c);
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	uint8_t *memory = NULL;
	const struct chain_batch_data batch = {
		.emergency = governance_proposal(g, proposal)->type ==
			     TYPE_EMERGENCY,
		.calls = calls,
		.call_count = governance_planned_calls(
			g, client_state(c), proposal, calls, &memory),
	};

	if (batch.call_count > 0) {
		entry->proposal = proposal;
		entry->run.state = DRY_RUN_ASKING;
		entry->run.started_ms = clock_mono_ms();
		client_ask(
			c,
			dry_run_question(&batch, &c->config->contracts.gateway),
			on_result, entry);
	}
	free(memory);
}

static struct forecast_entry *find(struct forecast *f, uint32_t proposal)
{
	for (unsigned i = 0; i < FORECAST_PROPOSALS; i++)
		if (f->entries[i].proposal == proposal)
			return &f->entries[i];
	return NULL;
}

static void add_proposals(struct bridge_chain *c)
{
	const struct index_query queued = {.states = 1U << STATE_QUEUED};
	struct index_place place = {0, 0};
	struct index_walk walk;

	index_begin(&walk, governance_index(client_governance(c)), &queued,
		    &place);
	while (index_next(&walk, &place)) {
		struct forecast_entry *unused = find(&c->forecast, 0);

		if (!unused)
			return;
		if (is_timelocked(c, place.number) &&
		    !find(&c->forecast, place.number))
			start(c, unused, place.number);
	}
}

static bool is_open_decision(const struct chain_task *t)
{
	return t->kind == CHAIN_BATCH && !t->lost && !relay_is_met(t) &&
	       task_is_wanted(t->client, t->kind, t->number) &&
	       task_batch(t)->proposal != 0;
}

const struct dry_run *forecast_of(struct bridge_chain *c, uint32_t proposal)
{
	const struct forecast_entry *entry = find(&c->forecast, proposal);

	return entry ? &entry->run : NULL;
}

void forecast_refresh(struct chain_task *t)
{
	if (t->state != RELAY_CHECKING && is_stale(t->client, &t->dry_run))
		dry_run_ask(t);
}

/* --- Decisions together --- */

static bool would_succeed(const struct dry_run *run)
{
	return run->is_known && !run->fails;
}

/* The separate payments of an election are left out, because its planned calls
 * include those that were made. */
static uint32_t list_succeeding(const struct bridge_chain *c,
				uint32_t out[FORECAST_PROPOSALS])
{
	uint32_t count = 0;

	for (const struct chain_task *t = c->tasks; t; t = t->next)
		if (count < FORECAST_PROPOSALS && is_open_decision(t) &&
		    would_succeed(&t->dry_run) && task_batch(t)->option == 0)
			out[count++] = task_batch(t)->proposal;
	for (unsigned i = 0; i < FORECAST_PROPOSALS; i++)
		if (count < FORECAST_PROPOSALS &&
		    would_succeed(&c->forecast.entries[i].run))
			out[count++] = c->forecast.entries[i].proposal;
	return count;
}

static void add_payments(struct payment_sums *sums,
			 const struct bridge_chain *c, uint32_t proposal)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	uint8_t *memory = NULL;
	const uint32_t count =
		governance_planned_calls(client_governance(c), client_state(c),
					 proposal, calls, &memory);
	struct asset_payment p;

	for (uint32_t i = 0; i < count; i++)
		if (payment_of_call(&p, &calls[i], &c->config->contracts))
			payment_sums_add(sums, &p);
	free(memory);
}

/* A total can also fail for other reasons than a lack of funds. */
static void on_together(void *context, enum err e, const json_t *result,
			const char *data, const struct err_text *text)
{
	struct dry_run *run = context;

	(void)result;
	if (e == ERR_SHUTTING_DOWN)
		return;
	dry_run_judge(run, e, data, text);
	run->fails = run->fails && strcasestr(run->reason.text, "balance");
}

/* Simulate one payment of each asset's total. */
static void ask_together(struct bridge_chain *c)
{
	struct dry_run *run = &c->forecast.together.run;
	struct action *actions =
		mem_alloc(LIMIT_EXECUTED_ACTIONS * sizeof(*actions));
	struct action_list list = {actions, 0};
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data batch = {.calls = calls};
	struct payment_sums sums = {.count = 0};
	uint8_t *memory = NULL;

	for (uint32_t i = 0; i < c->forecast.together.count; i++)
		add_payments(&sums, c, c->forecast.together.proposals[i]);
	for (uint32_t i = 0; i < sums.count; i++)
		if (sums.totals[i].count > 1)
			actions[list.count++] = (struct action){
				.kind = ACTION_TRANSFER,
				.transfer = {.token = sums.totals[i].asset,
					     .to = sums.totals[i].to,
					     .amount = sums.totals[i].amount}};
	run->started_ms = clock_mono_ms();
	run->state = list.count ? DRY_RUN_ASKING : DRY_RUN_GOOD;
	run->is_known |= list.count == 0;
	if (list.count > 0) {
		batch.call_count = chain_calls_of(
			&c->config->contracts, &list, TYPE_TREASURY,
			chain_pay_gas(mainchain_protocol(c->main)), calls,
			&memory);
		client_ask(
			c,
			dry_run_question(&batch, &c->config->contracts.gateway),
			on_together, run);
	}
	free(memory);
	free(actions);
}

static void poll_together(struct bridge_chain *c)
{
	struct forecast *f = &c->forecast;
	uint32_t now[FORECAST_PROPOSALS] = {0};

	f->together.count = list_succeeding(c, now);
	if (memcmp(now, f->together.proposals, sizeof(now)) != 0) {
		chain_rpc_forget(c->rpc, &f->together.run);
		memcpy(f->together.proposals, now, sizeof(now));
		f->together.run = (struct dry_run){0};
	}
	if (f->together.count < 2)
		f->together.run.is_known = true;
	else if (is_stale(c, &f->together.run))
		ask_together(c);
}

bool forecast_shortfall(const struct bridge_chain *c, struct err_text *text)
{
	const struct forecast *f = &c->forecast;
	char numbers[160] = "";
	size_t used = 0;

	if (!client_is_open(c) || mainchain_seat(c->main) == UINT32_MAX ||
	    !f->together.run.fails)
		return false;
	for (uint32_t i = 0; i < f->together.count &&
			     used + sizeof(", 4294967295") < sizeof(numbers);
	     i++)
		used += (size_t)snprintf(numbers + used, sizeof(numbers) - used,
					 "%s%u", i ? ", " : "",
					 f->together.proposals[i]);
	err_set(text, ERR_CHAIN_REVERTED,
		"proposals %s have passed, and together pay more than the "
		"treasury has",
		numbers);
	return true;
}

/* --- Polling and reports --- */

void forecast_poll(struct bridge_chain *c)
{
	const uint64_t height = ledger_last_block(c->main->host.ledger)->height;

	if (mainchain_seat(c->main) == UINT32_MAX)
		return;
	for (unsigned i = 0; i < FORECAST_PROPOSALS; i++) {
		struct forecast_entry *entry = &c->forecast.entries[i];

		if (entry->proposal == 0)
			continue;
		if (!is_timelocked(c, entry->proposal)) {
			chain_rpc_forget(c->rpc, entry);
			*entry = (struct forecast_entry){0};
		} else if (is_stale(c, &entry->run)) {
			start(c, entry, entry->proposal);
		}
	}
	if (c->forecast.height != height)
		add_proposals(c);
	c->forecast.height = height;
	for (struct chain_task *t = c->tasks; t; t = t->next)
		if (is_open_decision(t))
			forecast_refresh(t);
	poll_together(c);
}

/* The text has the cause of the first failure, and the numbers of as many other
 * proposals as fit. */
static void count_failure(unsigned *count, uint32_t proposal,
			  const struct dry_run *run, struct err_text *text)
{
	if (!run->fails)
		return;
	if (++*count == 1) {
		err_set(text, ERR_CHAIN_REVERTED,
			"proposal %u has passed, but would fail now: %s",
			proposal, dry_run_reason(run, 150).text);
		return;
	}

	const size_t used = strlen(text->text);
	char more[32];
	const size_t size = (size_t)snprintf(
		more, sizeof(more), "%s%u",
		*count == 2 ? "; also failing: " : ", ", proposal);

	if (used + size < ERR_TEXT_BYTES)
		memcpy(text->text + used, more, size + 1);
}

unsigned forecast_failures(const struct bridge_chain *c, struct err_text *text)
{
	unsigned count = 0;

	if (!client_is_open(c) || mainchain_seat(c->main) == UINT32_MAX)
		return 0;
	for (const struct chain_task *t = c->tasks; t; t = t->next)
		if (is_open_decision(t))
			count_failure(&count, task_batch(t)->proposal,
				      &t->dry_run, text);
	for (unsigned i = 0; i < FORECAST_PROPOSALS; i++) {
		const struct forecast_entry *entry = &c->forecast.entries[i];

		count_failure(&count, entry->proposal, &entry->run, text);
	}
	return count;
}

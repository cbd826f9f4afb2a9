/* The notifications about single decisions that are delayed or failing. They
 * are derived from the ledger and the chain, so a restart loses none. */
#include "bridge/bridge.h"

#include "admin/json/json.h"
#include "base/assert.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/mainchain.h"
#include "bridge/relay/waiting.h"
#include "chain/call_result.h"
#include "governance/bridge/chain_names.h"
#include "governance/bridge/planned_calls.h"
#include "governance/query/index.h"
#include "monitor/rules.h"

#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

/* Longer lists are summed up, so that the text fits into a chat message. */
#define LISTED_MAX 5u

struct draft {
	struct bridge_chain *client;
	uint32_t proposal;
	const struct chain_task *task; /* NULL during the timelock */
	struct admin_waiting waiting;
	FILE *out;
	bool lacks_units, uses_treasury;
};

static void print_time(FILE *out, const char *lead, uint64_t time_s)
{
	const time_t seconds = (time_t)time_s;
	char text[sizeof("2027-01-04 13:55 UTC")] = "an unknown time";
	struct tm utc;

	if (gmtime_r(&seconds, &utc) &&
	    !strftime(text, sizeof(text), "%F %H:%M UTC", &utc))
		text[0] = '\0';
	fprintf(out, "%s %s", lead, text);
}

static void print_address(FILE *out, const char *lead,
			  const struct evm_address *address)
{
	char text[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(text, address);
	fprintf(out, "%s %s", lead, text);
}

/* --- Payments and calls --- */

static void print_payment(struct draft *d, const struct asset_payment *p)
{
	fputs("pays ", d->out);
	d->lacks_units |= !token_units_print(d->out, d->client, p);
	if (p->count > 1)
		fprintf(d->out, " in %" PRIu32 " payments, the largest",
			p->count);
	print_address(d->out, " to", &p->to);
}

static void print_call(struct draft *d, const struct chain_call *call)
{
	const struct chain_call inner = call_unwrap(call);

	print_address(d->out, "calls", &inner.target);
	if (!u256_is_zero(&inner.value))
		fprintf(d->out, " with %s",
			coin_amount(d->client->config->chain_id, &inner.value)
				.text);
}

static void print_totals(struct draft *d, const struct chain_call *calls,
			 uint32_t count)
{
	struct payment_sums sums = {.count = 0};
	struct asset_payment p;
	uint32_t others = 0;

	for (uint32_t i = 0; i < count; i++)
		if (payment_of_call(&p, &calls[i],
				    &d->client->config->contracts))
			payment_sums_add(&sums, &p);
		else
			others++;
	for (uint32_t i = 0; i < sums.count && i < LISTED_MAX; i++) {
		fputs(i ? ", " : "", d->out);
		print_payment(d, &sums.totals[i]);
	}
	if (sums.count > LISTED_MAX)
		fprintf(d->out, ", pays FURTHER assets (%" PRIu32 ")",
			sums.count - LISTED_MAX);
	if (others > 0)
		fprintf(d->out, "%smakes contract calls (%" PRIu32 ")",
			sums.count ? ", " : "", others);
}

static void print_actions(struct draft *d)
{
	const struct bridge_chain *c = d->client;
	const struct governance *g = client_governance(c);
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	uint8_t *memory = NULL;
	const uint32_t count =
		d->task ? governance_batch_calls(g, task_batch(d->task), calls,
						 &memory)
			: governance_planned_calls(g, client_state(c),
						   d->proposal, calls, &memory);
	struct asset_payment p;
	bool has_calls = false;

	fputs(" It ", d->out);
	if (count > LISTED_MAX)
		print_totals(d, calls, count);
	for (uint32_t i = 0; i < count; i++) {
		const bool pays =
			payment_of_call(&p, &calls[i], &c->config->contracts);

		has_calls |= !pays || calls[i].by_treasury;
		d->uses_treasury |=
			call_uses_treasury(&calls[i], &c->config->contracts);
		if (count > LISTED_MAX)
			continue;
		fputs(i ? ", " : "", d->out);
		if (pays)
			print_payment(d, &p);
		else
			print_call(d, &calls[i]);
	}
	fputc('.', d->out);
	if (has_calls && d->proposal)
		fprintf(d->out,
			" A call can move any amount; read it with bcai-gov "
			"proposal show %" PRIu32 ".",
			d->proposal);
	free(memory);
}

/* --- Sentences --- */

static void print_subject(struct draft *d)
{
	if (d->proposal)
		fprintf(d->out, "Proposal %" PRIu32, d->proposal);
	else
		fputs("A release of stake", d->out);
	fprintf(d->out, " on %s",
		chain_label(d->client->config->chain_id).text);
}

/* The node does not know whether the gateway has guards. They cannot stop their
 * own replacement. */
static void print_stop(struct draft *d)
{
	const struct config_chain *config = d->client->config;

	if (!d->task) {
		fprintf(d->out,
			" To stop it, the council, if there is one, runs: "
			"bcai-gov proposal veto %" PRIu32
			" --reason TEXT --as KEY",
			d->proposal);
		if (d->uses_treasury &&
		    !evm_address_is_zero(&d->client->contract_check.safe))
			fputs(" (or the Safe's owners disable the module until "
			      "the proposal has expired)",
			      d->out);
		return;
	}

	const bool names_guards =
		d->task->hold.until_s != 0 && !d->task->requests_guards;

	if (names_guards) {
		fprintf(d->out,
			" To stop it, the guards run: bcai-gov chain stop "
			"%" PRIu64,
			d->task->number);
		print_address(d->out, " --gateway", &config->contracts.gateway);
		fputs(" --endpoint URL --from KEY", d->out);
	}
	fprintf(d->out,
		" %s the validators run: bcai-gov execution cancel %" PRIu64
		" %" PRIu64 "%s",
		names_guards ? "(or" : "To stop it,", config->chain_id,
		d->task->number, names_guards ? ")" : "");
}

static void print_delay(struct draft *d)
{
	print_subject(d);
	print_time(d->out, " is delayed until", d->task->hold.until_s);
	fputs(d->waiting.is_set_aside
		      ? ", but it is set aside: within the limits, it can be "
			"executed at any time."
		      : ", and is then executed.",
	      d->out);
}

static void print_failure(struct draft *d)
{
	const struct proposal *p =
		governance_proposal(client_governance(d->client), d->proposal);

	print_subject(d);
	fputs(" has passed, but would fail now.", d->out);
	if (!d->task)
		print_time(d->out, " It is due at",
			   p->execute_after_ms / MS_SECOND);
	else
		print_time(d->out,
			   d->waiting.is_set_aside
				   ? " Attempts are planned until"
				   : " Attempts are planned at least until",
			   d->waiting.last_s);
	if (d->waiting.next_s)
		print_time(d->out, ", and its delay ends at",
			   d->waiting.next_s);
	fputs(". Do not pay it by other means: it is executed if the cause "
	      "ends.",
	      d->out);
}

static void put_summary(json_t *row, struct draft *d,
			void (*print_state)(struct draft *d))
{
	char *text = NULL;
	size_t size = 0;

	d->out = open_memstream(&text, &size);
	assert(d->out);
	print_state(d);
	print_actions(d);
	print_stop(d);
	(void)fclose(d->out);
	if (!d->lacks_units)
		json_put(row, "summary", json_text(text, size));
	free(text);
}

/* --- Rows --- */

/* `serial` distinguishes the notifications of one proposal. */
static json_t *add_row(json_t *rows, const struct draft *d, const char *name,
		       uint64_t serial)
{
	const uint64_t chain = d->client->config->chain_id;
	json_t *labels = json_pack("{so}", "chain", json_u64(chain));
	json_t *row =
		json_pack("{sssoso}", "name", name, "key",
			  json_format("%s/%" PRIu64 "/%" PRIu32 "/%" PRIu64,
				      name, chain, d->proposal, serial),
			  "labels", labels);

	if (d->proposal)
		json_put(labels, "proposal", json_u64(d->proposal));
	json_push(rows, row);
	return row;
}

static void add_failure(json_t *rows, struct draft *d, uint32_t option,
			const struct dry_run *run)
{
	if (run && run->is_known && !run->fails)
		return;

	json_t *row = add_row(rows, d, ALERT_DECISION_FAILING, option);

	if (option)
		json_put(json_object_get(row, "labels"), "option",
			 json_u64(option));
	if (!run || !run->fails || (d->task && !d->waiting.cause))
		return;
	put_summary(row, d, print_failure);
	json_put(row, "cause", json_cstring(dry_run_reason(run, 160).text));
}

static void add_batch(json_t *rows, struct bridge_chain *c,
		      const struct chain_batch *b)
{
	struct draft d = {c, b->proposal, waiting_task(c, b->nonce)};
	json_t *row = add_row(rows, &d, ALERT_DECISION_DELAYED, b->nonce);

	json_put(json_object_get(row, "labels"), "nonce", json_u64(b->nonce));
	waiting_describe(&d.waiting, c, b->nonce);
	if (d.task && d.task->hold.until_s != 0 && d.task->hold.epoch != 0)
		put_summary(row, &d, print_delay);
	if (b->proposal != 0 && !(d.task && d.task->proxies.awaits_upgrade))
		add_failure(rows, &d, b->option,
			    d.task ? &d.task->dry_run : NULL);
}

static void add_timelocked(json_t *rows, struct bridge_chain *c)
{
	const struct governance *g = client_governance(c);
	const struct index_query queued = {.states = 1U << STATE_QUEUED};
	struct index_place place = {0, 0};
	struct index_walk walk;

	index_begin(&walk, governance_index(g), &queued, &place);
	while (index_next(&walk, &place))
		if (!governance_proposal(g, place.number)->on_chain)
			add_failure(rows, &(struct draft){c, place.number}, 0,
				    forecast_of(c, place.number));
}

static void add_shortfall(json_t *rows, struct bridge_chain *c)
{
	const struct dry_run *run = &c->forecast.together.run;
	struct err_text text;

	if (run->is_known && !run->fails)
		return;

	json_t *row =
		add_row(rows, &(struct draft){c}, ALERT_DECISION_FAILING, 0);

	if (!forecast_shortfall(c, &text))
		return;
	json_put(row, "summary",
		 json_format("On %s, %s. Refill the treasury.",
			     chain_label(c->config->chain_id).text, text.text));
	json_put(row, "cause", json_cstring(dry_run_reason(run, 160).text));
}

json_t *mainchain_notices(struct mainchain *m)
{
	json_t *rows;

	if (!m || !m->host.is_in_sync(m->host.context))
		return NULL;
	rows = json_array();
	for (unsigned i = 0; i < m->count; i++) {
		struct bridge_chain *c = &m->clients[i];
		const struct chain_state *state = client_state(c);

		if (!client_is_open(c))
			continue;
		for (uint64_t n = state->settled; n < state->next_nonce; n++) {
			const struct chain_batch *b = governance_batch(
				client_governance(c), state->id, n);

			if (b && b->settled.outcome == CHAIN_PENDING &&
			    !b->foreign)
				add_batch(rows, c, b);
		}
		add_timelocked(rows, c);
		add_shortfall(rows, c);
	}
	return rows;
}

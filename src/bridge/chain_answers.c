/* The admin socket's questions about EVM chains. */
#include "bridge/chain_answers.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/protocol.h"
#include "bridge/signing/backup_wait.h"
#include "bridge/reading/balances.h"
#include "bridge/bridge.h"
#include "bridge/signing/chain_keys.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/checks/contract_check.h"
#include "bridge/reading/counters.h"
#include "bridge/relay/delayed_rotations.h"
#include "bridge/vault/deposit_check.h"
#include "bridge/preview/dry_run.h"
#include "bridge/stops/freeze.h"
#include "bridge/reading/endpoint_check.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/reading/lookups.h"
#include "bridge/mainchain.h"
#include "bridge/power/work.h"
#include "bridge/relay/relay.h"
#include "bridge/stops/replacements.h"
#include "bridge/reading/reports.h"
#include "bridge/signing/rotations.h"
#include "bridge/preview/simulate.h"
#include "bridge/checks/theft.h"
#include "bridge/vault/vault_check.h"
#include "bridge/relay/waiting.h"
#include "governance/bridge/chain_names.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define TELL_AFTER_MS 10000u /* a moment's trouble is none */

/* Balances and simulations need verified contracts, not only an endpoint. */
static struct bridge_chain *find_client(struct mainchain *m, uint64_t chain)
{
	for (unsigned i = 0; m && i < m->count; i++) {
		if (m->clients[i].config->chain_id == chain &&
		    !anchor_watch_is_only_use(&m->clients[i]))
			return &m->clients[i];
	}
	return NULL;
}

/* --- Chains --- */

static void say_closed(struct err_text *out, const struct bridge_chain *c)
{
	const struct payload word = {.kind = PAYLOAD_CHAIN_WORD,
				     .chain_word.chain = c->config->chain_id};
	enum err e = c->main->host.rejection(c->main->host.context, &word);

	err_set(out, ERR_NOT_READY,
		"the chain is not open: too few validators have attested these "
		"contracts%s%s",
		e ? ", and this node cannot attest them: " : "",
		e ? error_info(e)->sentence : "");
}

/* The head is not looked at while the contracts are wrong. */
static uint64_t gateway_epoch(const struct bridge_chain *c)
{
	return c->head.seen_ms > 0 && c->contract_check.good
		       ? c->head.at.epoch
		       : c->contract_check.epoch;
}

/* What was settled under a version in which validators could not change is
 * signed by nobody else. */
static bool is_gone(const struct bridge_chain *c)
{
	const struct governance *g = client_governance(c);
	const struct chain_batch *b =
		governance_batch(g, c->config->chain_id, c->lost_nonce);
	enum chain_kind kind;
	struct hash digest;

	return b && gateway_epoch(c) > b->epoch &&
	       !governance_batch_again(g, b->chain, b->nonce, &kind, &digest);
}

static void say_lost(struct err_text *out, const struct bridge_chain *c)
{
	if (is_gone(c))
		err_set(out, ERR_CHAIN_CONTRACTS,
			"the chain lost finalised batch %" PRIu64
			", and the gateway's signers have changed since it was "
			"signed: neither this batch nor any later batch can be "
			"executed",
			c->lost_nonce);
	else
		err_set(out, ERR_CHAIN_CONTRACTS,
			"the chain lost finalised batches, which blocks all "
			"later batches; to resend them, run: execution retry "
			"%" PRIu64 " %" PRIu64,
			c->config->chain_id, c->lost_nonce);
}

/* What is wrong with what the chain tells. */
static void say_unseen(struct err_text *out, const struct bridge_chain *c)
{
	/* Without a reading the next three may be long over. */
	if (reading_problem(c, out))
		return;
	if (c->lost)
		say_lost(out, c);
	else if (c->undone)
		err_set(out, ERR_CHAIN_CONTRACTS,
			"the chain lost the finalised settlement of a delayed "
			"or emergency batch; its transaction must be sent "
			"again");
	else if (c->missing)
		err_set(out, ERR_CHAIN_ANSWER,
			"the RPC endpoint omits contract events");
	else if (!c->follower || !chain_follower_problem(c->follower, out))
		(void)reports_problem(c, out);
}

/* What keeps the chain from being used; payer and vault are told apart. */
static void say_problem(char out[ERR_TEXT_BYTES], const struct bridge_chain *c)
{
	struct chain_rpc_status rpc;
	struct err_text text = {""};

	chain_rpc_status(c->rpc, &rpc);
	if (c->contract_check.problem.text[0])
		text = c->contract_check.problem;
	else if (!rpc.reachable && rpc.problem.text[0])
		text = rpc.problem;
	else if (c->contract_check.good && !client_is_open(c))
		say_closed(&text, c);
	else if (c->unsent.text[0])
		text = c->unsent;
	else if (!theft_problem(c, &text) && !head_problem(c, &text) &&
		 !endpoint_check_problem(c, &text))
		say_unseen(&text, c);
	if (!text.text[0] && c->contract_check.payer_has_code)
		err_set(&text, ERR_CHAIN_REFUSED,
			"the payer has code, such as an EIP-7702 delegation, "
			"so "
			"the gateway rejects chain batches from it; remove the "
			"delegation or use another payer key");
	if (!text.text[0] && c->contract_check.gateway_is_module)
		err_set(&text, ERR_CHAIN_CONTRACTS,
			"the gateway is a module of the Safe, so any proposal "
			"can move the Safe's funds without a limit; the Safe's "
			"owners must disable that module");
	if (!text.text[0] && !rotations_problem(c, &text))
		(void)relay_problem(c, &text);
	if (!text.text[0] && mainchain_is_late(c->main))
		err_set(&text, ERR_NOT_LINKED,
			"this validator linked its EVM address after the "
			"gateway signers were fixed; it cannot sign until the "
			"next signer set");
	memcpy(out, text.text, ERR_TEXT_BYTES);
}

/* Whether an entry without contracts has a purpose. A node that is catching up
 * may not have reached the opening of the main chain. */
static bool is_endpoint_used(const struct bridge_chain *c)
{
	const struct bridge_host *host = &c->main->host;
	const struct power_work *power = c->main->power;

	return (power && power->chain == c) || anchor_watch_is_only_use(c) ||
	       (!host->is_validator(host->context) &&
		!host->is_in_sync(host->context));
}

/* Without contracts, the only routine calls are the polls of the endpoints. */
static void show_endpoints(struct admin_chain *out,
			   const struct bridge_chain *c)
{
	struct err_text text = c->contract_check.problem;
	struct endpoint_report r;

	endpoint_watch_report(c->endpoints, &r);
	out->reachable = r.best < r.count;
	if (!out->reachable && r.count > 0 && r.endpoint[0].fails)
		err_set(&text, ERR_CHAIN_UNREACHABLE, "RPC endpoint 1 %s",
			r.endpoint[0].why.text);
	else if (!text.text[0] && !is_endpoint_used(c))
		err_set(&text, ERR_CONFIG,
			"the chain is not used: its entry in main_chain has no "
			"contracts, and voting power does not come from it");
	else if (!text.text[0])
		(void)endpoint_check_problem(c, &text);
	memcpy(out->problem, text.text, ERR_TEXT_BYTES);
}

/* Once a proposal has acted on the chain, members must see its treasury. */
static bool only_anchors(const struct bridge_chain *c)
{
	return c->config->anchor_only &&
	       (!client_is_open(c) ||
		client_state(c)->next_nonce == c->binding.nonce);
}

static void show_safeguards(struct admin_chain *out,
			    const struct bridge_chain *c)
{
	struct err_text text;

	out->gateway_version = c->head.version;
	out->network = c->binding.network;
	out->salted = c->binding.salted;
	out->frozen_since_s = c->head.safety.frozen_since_s;
	out->handover_from_s = c->head.safety.handover_from_s;
	out->rotation_from_s = rotation_delayed_until_s(c);
	out->safe = c->contract_check.safe;
	safe_watch_status(out, c);
	out->vault_closed = c->contract_check.vault_closed;
	out->anchor_only = only_anchors(c);
	out->payer_has_code = c->contract_check.payer_has_code;
	out->keys_stolen =
		theft_problem(c, &text) || reports_forged_anchor(c, &text);
	out->vault_tokens_known = c->vault.known && c->vault.has_tokens;
	out->vault_tokens = c->vault.tokens;
	(void)vault_reconcile_action(out->reconcile, c);
	if (deposits_refused(c, &text))
		memcpy(out->deposits_refused, text.text, ERR_TEXT_BYTES);
}

static void show_client(struct admin_chain *out, const struct bridge_chain *c)
{
	struct chain_rpc_status rpc;
	struct err_text text;

	memset(out, 0, sizeof(*out));
	chain_rpc_status(c->rpc, &rpc);
	out->chain = c->config->chain_id;
	out->contracts = c->config->contracts;
	out->assets = c->config->assets;
	out->asset_count = c->config->asset_count;
	chain_url_redact(out->endpoint, sizeof(out->endpoint),
			 c->config->endpoints[rpc.in_use]);
	out->reachable = rpc.reachable;
	out->has_keys = c->main->key && c->payer;
	if (c->follower) {
		out->head = chain_follower_head(c->follower);
		out->final = chain_follower_final(c->follower);
	}
	out->epoch = gateway_epoch(c);
	out->held = c->head.at.held;
	out->has_read = c->head.seen_ms != 0;
	out->read_age_ms = clock_span_ms(c->head.seen_ms, clock_mono_ms());
	out->calls = rpc.calls;
	out->calls_per_day = rpc.calls_per_day;
	out->budget = c->config->calls_per_day;
	out->over_budget = rpc.over_budget;
	if (out->has_keys) {
		out->signer = *evm_key_address(c->main->key);
		out->payer = *evm_key_address(c->payer);
	}
	if (c->sender)
		out->balance_low = chain_payer_balance(c->sender, &out->balance,
						       &out->reserve);
	spending_show(out, &c->spending, clock_mono_ms());
	out->vault_known = c->vault.known;
	out->vault_equal = !vault_differs(c);
	out->vault = c->vault.total;
	if (config_chain_has_contracts(c->config))
		say_problem(out->problem, c);
	else
		show_endpoints(out, c);
	if (!out->problem[0] && out->vault_equal &&
	    backup_wait_problem(c, &text))
		memcpy(out->problem, text.text, ERR_TEXT_BYTES);
	if (endpoint_check_warning(c, &text))
		memcpy(out->endpoint_warning, text.text, ERR_TEXT_BYTES);
	show_safeguards(out, c);
}

size_t mainchain_chains(const struct mainchain *m, struct admin_chain *out,
			size_t max)
{
	for (unsigned i = 0; m && i < m->count && i < max; i++)
		show_client(&out[i], &m->clients[i]);
	return m ? m->count : 0;
}

/* Return the reason why the chain is unhealthy, or NULL. The result may point
 * into `seen` or `text`. */
static const char *complaint(const struct bridge_chain *c,
			     const struct admin_chain *seen,
			     struct err_text *text)
{
	if (seen->problem[0])
		return seen->problem;
	if (!seen->reachable)
		return "no RPC endpoint has been contacted yet";
	if (!config_chain_has_contracts(c->config))
		return NULL;
	if (vault_problem(c, text))
		return text->text;
	if (seen->has_keys && seen->balance_low) {
		char payer[EVM_ADDRESS_TEXT_BYTES];

		evm_address_format(payer, &seen->payer);
		err_set(text, ERR_CHAIN_REFUSED,
			"the payer's balance is too low: %s has %.40s, and "
			"needs at least %.40s",
			payer, coin_amount(seen->chain, &seen->balance).text,
			coin_amount(seen->chain, &seen->reserve).text);
		return text->text;
	}
	return unbacked_problem(c, text) ? text->text : NULL;
}

void client_tell(struct bridge_chain *c)
{
	uint64_t now = clock_mono_ms();
	enum client_trouble trouble = TROUBLE_NONE;
	struct admin_chain seen;
	struct err_text text;
	const char *what;

	show_client(&seen, c);
	what = complaint(c, &seen, &text);
	if (what)
		trouble = what == seen.problem ? TROUBLE_CHAIN : TROUBLE_MONEY;
	if (trouble <= c->told) {
		if (!trouble && lasting_is_over(&c->lasting))
			log_info(CHAIN, "%s: the problem is resolved", c->name);
		else if (trouble && lasting_is_due(&c->lasting, now))
			log_warn(CHAIN, "%s: problem persists: %s", c->name,
				 what);
		c->told = trouble;
		c->trouble_ms = 0;
		return;
	}
	if (c->trouble_ms == 0)
		c->trouble_ms = now;
	if (now < c->trouble_ms + TELL_AFTER_MS)
		return;
	log_warn(CHAIN, "%s: %s", c->name, what);
	c->lasting = (struct lasting){0};
	lasting_is_due(&c->lasting, now);
	c->told = trouble;
}

static bool is_loaded(const struct mainchain *m, uint64_t chain)
{
	for (unsigned i = 0; m && i < m->count; i++) {
		if (m->clients[i].config->chain_id == chain)
			return true;
	}
	return false;
}

/* An observer can follow the ledger without the chain, so it only gets a
 * warning. Returns false if there is no row to show. */
static bool unloaded_health(const struct mainchain *m, struct admin_check *out)
{
	const struct governance *g = ledger_governance(m->host.ledger);
	const bool is_needed = m->host.is_validator(m->host.context);

	for (uint32_t place = 0; place < governance_chain_count(g); place++) {
		const struct chain_state *chain = governance_chain_at(g, place);

		if (!chain->open || is_loaded(m, chain->id))
			continue;
		*out = (struct admin_check){.name = "chains",
					    .ok = !is_needed,
					    .is_warning = !is_needed};
		snprintf(out->text, sizeof(out->text),
			 "EVM chain %" PRIu64
			 " is open in the ledger, but this "
			 "node has not loaded it, so it %s; add the chain to "
			 "config.yaml and restart the node",
			 chain->id,
			 is_needed
				 ? "neither signs payments nor reports deposits"
				 : "cannot show balances or simulate payments");
		return true;
	}
	return false;
}

size_t mainchain_health(const struct mainchain *m, struct admin_check *out,
			size_t max)
{
	size_t count = 0;

	for (unsigned i = 0; m && i < m->count && count < max; i++) {
		struct admin_check *row = &out[count++];
		struct admin_chain c;
		struct err_text text;
		const char *what;

		show_client(&c, &m->clients[i]);
		what = complaint(&m->clients[i], &c, &text);
		row->name = m->clients[i].name;
		row->ok = !what;
		row->is_warning = !what && c.endpoint_warning[0];
		if (row->is_warning)
			what = c.endpoint_warning;
		if (row->ok && (forecast_failures(&m->clients[i], &text) > 0 ||
				forecast_shortfall(&m->clients[i], &text))) {
			row->is_warning = true;
			what = text.text;
		}
		snprintf(row->text, sizeof(row->text), "%s",
			 what ? what
			      : "reachable and matches the configuration");
	}
	for (unsigned i = 0; m && i < m->count && count < max; i++)
		count += safe_watch_health(&out[count], &m->clients[i]);
	for (unsigned i = 0; m && i < m->count && count < max; i++)
		count += anchor_watch_health(&out[count], &m->clients[i]);
	if (count < max && m->power)
		power_work_health(m->power, &out[count++]);
	if (count < max && unloaded_health(m, &out[count]))
		count++;
	if (count < max && chain_keys_health(m, &out[count]))
		count++;
	return count;
}

_Static_assert(CONFIG_CHAINS_MAX <= METRIC_CHAINS_MAX, "a series for each");

static void measure_client(struct readings *out, size_t i,
			   const struct bridge_chain *c)
{
	char coins[U256_DECIMAL_BYTES];
	struct err_text cause;
	struct admin_chain seen;

	show_client(&seen, c);
	snprintf(out->chains[i], sizeof(out->chains[i]), "%" PRIu64,
		 seen.chain);
	/* Else no end point was asked yet. */
	if (seen.reachable || seen.problem[0])
		readings_set_at(out, METRIC_CHAIN_REACHABLE, i, seen.reachable);
	readings_set_at(out, METRIC_CHAIN_PROBLEM, i,
			seen.reachable &&
				(seen.problem[0] || vault_differs(c) ||
				 !evm_address_is_zero(&seen.retired_module)));
	endpoint_check_measure(c, i, out);
	anchor_watch_measure(out, c);
	/* A node that has not read the events must not report "all is well". */
	if (client_is_open(c)) {
		if (seen.keys_stolen || c->handed != 0)
			readings_set_at(out, METRIC_CHAIN_KEYS_STOLEN, i,
					seen.keys_stolen);
		if (c->head.seen_ms > 0) {
			readings_set_at(out, METRIC_CHAIN_FROZEN, i,
					seen.frozen_since_s != 0);
			readings_set_at(out, METRIC_CHAIN_DELAYED, i,
					(double)c->head.at.held);
		}
		if (c->head.seen_ms > 0 &&
		    mainchain_seat(c->main) != UINT32_MAX)
			readings_set_at(out, METRIC_CHAIN_FAILING, i,
					forecast_failures(c, &cause));
	}
	if (client_is_open(c) && client_is_main(c) &&
	    !anchor_watch_is_only_use(c) &&
	    (seen.deposits_refused[0] || seen.vault_known))
		readings_set_at(out, METRIC_CHAIN_DEPOSITS_UNSAFE, i,
				seen.deposits_refused[0] != '\0');
	if (c->follower)
		readings_set_at(out, METRIC_CHAIN_LAG, i,
				(double)chain_follower_lag(c->follower));
	if (!c->sender || !chain_payer_is_seen(c->sender))
		return;
	u256_format_decimal(coins, &seen.balance, U256_COIN_PLACES);
	readings_set_at(out, METRIC_CHAIN_PAYER_BALANCE, i,
			strtod(coins, NULL));
	readings_set_at(out, METRIC_CHAIN_PAYER_LOW, i, seen.balance_low);
}

void mainchain_measure(const struct mainchain *m, struct readings *out)
{
	for (unsigned i = 0; m && i < m->count; i++)
		measure_client(out, i, &m->clients[i]);
	chain_keys_measure(m, out);
	if (m && m->power)
		power_work_measure(m->power, out);
}

uint64_t mainchain_held_until_ms(const struct mainchain *m, uint32_t proposal)
{
	for (unsigned i = 0; m && i < m->count; i++) {
		const struct bridge_chain *c = &m->clients[i];

		for (const struct chain_task *t = c->tasks; t; t = t->next) {
			if (t->kind != CHAIN_BATCH ||
			    task_batch(t)->proposal != proposal)
				continue;
			if (t->hold.until_s > 0)
				return t->hold.until_s * 1000;
			if (task_epoch(t) > c->head.at.epoch)
				return rotation_delayed_until_s(c) * 1000;
			if (t->hold.ended_s > 0)
				return t->hold.ended_s * 1000;
		}
	}
	return 0;
}

/* --- Relaying --- */

static void say_why_it_waits(char out[ERR_TEXT_BYTES],
			     const struct chain_task *t)
{
	const struct bridge_chain *c = t->client;
	const struct chain_task *earlier = batch_predecessor(t);
	const uint64_t rotation_s = rotation_delayed_until_s(c);
	char span[SPAN_BYTES];

	memcpy(out, t->problem.text, ERR_TEXT_BYTES);
	if (t->state == RELAY_DONE)
		return;
	if (t->hold.retried_until_s > c->head.at.time_s && t->dry_run.fails &&
	    t->state != RELAY_SENDING && !t->hold.may_settle)
		snprintf(out, ERR_TEXT_BYTES,
			 "set aside: the batch currently fails and is retried "
			 "for another %s%s: %.128s",
			 head_time_left(span, c, t->hold.retried_until_s),
			 t->order.only_pays
				 ? ""
				 : ", unless a later call overtakes it",
			 dry_run_reason(&t->dry_run, 128).text);
	if (!out[0] && t->hold.retried_until_s != 0 && t->dry_run.held &&
	    t->hold.until_s > c->head.at.time_s)
		snprintf(out, ERR_TEXT_BYTES,
			 "set aside: the batch can run in %s, or as soon as it "
			 "is within the limits",
			 head_time_left(span, c, t->hold.until_s));
	if (earlier && c->head.at.time_s >= t->hold.until_s)
		snprintf(out, ERR_TEXT_BYTES,
			 "waiting for delayed batch %" PRIu64
			 ", which was decided earlier",
			 earlier->number);
	if (t->proxies.problem.text[0])
		memcpy(out, t->proxies.problem.text, ERR_TEXT_BYTES);
	if (t->proxies.awaits_upgrade)
		snprintf(out, ERR_TEXT_BYTES,
			 "waiting for batch %" PRIu64 ", which may upgrade the "
			 "proxy: %.180s",
			 t->proxies.upgrade_nonce, t->proxies.problem.text);
	if (t->is_stopped_by_safe)
		snprintf(out, ERR_TEXT_BYTES,
			 "this validator signs the cancellation, because the "
			 "Safe's module was disabled");
	if (t->size.too_large)
		memcpy(out, t->size.problem.text, ERR_TEXT_BYTES);
	if (replacement_must_wait(t))
		snprintf(out, ERR_TEXT_BYTES,
			 "waiting for a finalised block that shows that the "
			 "replaced chain batch is cancelled");
	if (freeze_keeps_back(t))
		snprintf(out, ERR_TEXT_BYTES,
			 "not %s while the gateway is frozen, because lifting "
			 "the freeze would cancel it",
			 task_is_certified(t) ? "relayed" : "certified");
	if (!out[0])
		say_problem(out, c);
	if (!out[0] && rotation_s != 0 && t->step != RELAY_HELD &&
	    task_epoch(t) > c->head.at.epoch)
		snprintf(out, ERR_TEXT_BYTES,
			 "waiting for the rotation's delay, which ends in %s "
			 "unless the guards approve the rotation earlier",
			 head_time_left(span, c, rotation_s));
	if (!out[0] && c->head.seen_ms > 0 &&
	    (t->kind == CHAIN_BATCH || t->kind == CHAIN_CANCEL) &&
	    !relay_has_turn(t))
		snprintf(out, ERR_TEXT_BYTES, "waiting for batch %" PRIu64,
			 c->head.at.next_nonce);
}

static bool is_tried_after_delay(const struct chain_task *t)
{
	return t->hold.until_s != 0 &&
	       t->client->head.at.time_s >= t->hold.until_s &&
	       !task_batch(t)->postponed && !task_batch(t)->cancel_certified;
}

/* A chain batch that is delayed or set aside outlives its deadline. Once it is
 * tried, its progress matters more than that of the withheld cancellation. */
static const struct chain_task *
shown_task(const struct bridge_chain *c, enum chain_kind kind, uint64_t number)
{
	const struct chain_task *batch = task_find(c, CHAIN_BATCH, number);

	if (kind == CHAIN_CANCEL && batch && !batch->objects &&
	    (batch->hold.retried_until_s != 0 || is_tried_after_delay(batch)))
		return batch;
	return task_find(c, kind, number);
}

bool mainchain_relay(struct mainchain *m, uint64_t chain, enum chain_kind kind,
		     uint64_t number, struct admin_relay *out)
{
	struct bridge_chain *c = find_client(m, chain);
	const struct chain_task *t = c ? shown_task(c, kind, number) : NULL;
	struct chain_sent_info info;

	memset(out, 0, sizeof(*out));
	if (c && (kind == CHAIN_BATCH || kind == CHAIN_CANCEL))
		waiting_describe(&out->waiting, c, number);
	if (!t) {
		/* It has not even begun while there is no way to the chain. */
		out->state = relay_state_name(RELAY_WAITING);
		if (c && task_is_wanted(c, kind, number))
			say_problem(out->problem, c);
		return out->problem[0] != '\0';
	}
	out->state = relay_state_name(t->state);
	/* Once set aside, it can run at any time within the limits. */
	out->held_until_s = t->hold.retried_until_s ? 0 : t->hold.until_s;
	out->is_set_aside =
		t->hold.retried_until_s != 0 && t->state != RELAY_DONE;
	say_why_it_waits(out->problem, t);
	if (c->sender && chain_sent_info(c->sender, &t->goal, &info)) {
		out->sent = info.attempts > 0;
		out->tx = info.tx;
		out->attempts = info.attempts;
	}
	out->tried = t->dry_run.is_known;
	out->would_work = out->tried && !t->dry_run.fails;
	if (t->dry_run.fails)
		memcpy(out->reason, t->dry_run.reason.text,
		       sizeof(out->reason));
	return true;
}

static enum err refuse_settled(const struct chain_batch *b,
			       struct err_text *text)
{
	if (b->settled.outcome != CHAIN_FAILED || b->proposal == 0)
		return err_set(text, ERR_CHAIN_SETTLED,
			       "the chain batch is settled on the chain");
	err_set(text, ERR_CHAIN_SETTLED,
		"the chain batch has failed permanently");
	return err_advise(text, ERR_CHAIN_SETTLED,
			  "the decision needs a new proposal and a new vote");
}

/* What is settled is sent again only when the chain has lost it. */
static enum err find_task(struct chain_task **out, struct bridge_chain *c,
			  uint64_t nonce, struct err_text *text)
{
	const struct chain_batch *b = governance_batch(
		client_governance(c), c->config->chain_id, nonce);

	if (b && b->settled.outcome != CHAIN_PENDING) {
		if (!c->lost || nonce < c->lost_nonce)
			return refuse_settled(b, text);
		*out = task_of_lost(c, b, text);
		return *out ? ERR_OK : ERR_NOT_READY;
	}
	/* Both tasks exist for a chain batch that may outlive its deadline. */
	*out = task_find(c, CHAIN_BATCH, nonce);
	if (!*out || (*out)->hold.until_s == 0) {
		struct chain_task *cancel = task_find(c, CHAIN_CANCEL, nonce);

		*out = cancel ? cancel : *out;
	}
	return ERR_OK;
}

enum err mainchain_relay_now(struct mainchain *m, uint64_t chain,
			     uint64_t nonce, struct err_text *text)
{
	struct bridge_chain *c = find_client(m, chain);
	struct chain_task *t = NULL;
	enum err e;

	if (!c || !c->payer)
		return err_set(text, ERR_NO_MAIN_CHAIN,
			       "this node does not relay to chain %" PRIu64
			       ": the chain or its payer key is not configured",
			       chain);
	e = find_task(&t, c, nonce, text);
	if (e)
		return e;
	if (!t || !c->sender)
		return err_set(
			text, ERR_NOT_READY, "%s",
			c->contract_check.problem.text[0]
				? c->contract_check.problem.text
				: "the node has not checked the chain yet");
	if (!t->lost && t->step != RELAY_HELD && !task_is_certified(t))
		return err_set(
			text, ERR_NOT_READY,
			"not enough validators have signed the chain batch");
	log_info(CHAIN,
		 "chain %" PRIu64 ", batch %" PRIu64
		 ": relaying at the operator's request",
		 chain, nonce);
	relay_now(t);
	return ERR_OK;
}

enum err mainchain_object(struct mainchain *m, uint64_t chain, uint64_t nonce,
			  struct err_text *text)
{
	struct bridge_chain *c = find_client(m, chain);
	struct chain_task *t = c ? task_find(c, CHAIN_BATCH, nonce) : NULL;

	if (!c || mainchain_seat(c->main) == UINT32_MAX ||
	    (t && task_place(t) == UINT32_MAX))
		return err_set(
			text, ERR_NOT_VALIDATOR,
			"this node is not a gateway signer for chain %" PRIu64,
			chain);
	if (mainchain_protocol(c->main) < PROTOCOL_CANCELLATION) {
		err_set(text, ERR_WRONG_STATE,
			"cancellation by validators requires a newer protocol "
			"version");
		return err_advise(text, ERR_WRONG_STATE, HINT_ACTIVATE_VERSION);
	}
	if (task_is_wanted(c, CHAIN_CANCEL, nonce) &&
	    !task_is_wanted(c, CHAIN_BATCH, nonce))
		return ERR_OK;
	if (!task_is_wanted(c, CHAIN_BATCH, nonce))
		return err_set(text, ERR_CHAIN_SETTLED,
			       "the chain batch is settled on the chain");
	if (!t)
		return err_set(text, ERR_NOT_READY,
			       "the node has not checked the chain yet");
	log_info(CHAIN,
		 "%s, batch %" PRIu64
		 ": signing the cancellation at the operator's request",
		 c->name, nonce);
	t->objects = true;
	mainchain_look(c->main);
	return ERR_OK;
}

/* --- Simulations and balances --- */

void mainchain_simulate(struct mainchain *m, uint64_t chain,
			const struct chain_batch_data *batch, uint64_t ticket)
{
	struct bridge_chain *c = find_client(m, chain);

	if (c)
		simulate_begin(c, batch, ticket);
	else
		m->host.respond(m->host.context, ticket, ERR_NO_MAIN_CHAIN,
				"this node has no RPC endpoint for the chain, "
				"or has not adopted its contracts",
				NULL);
}

enum err mainchain_simulate_shared(struct mainchain *m, struct json_t **out,
				   uint64_t chain,
				   const struct chain_batch_data *batch,
				   bool is_proposed, struct err_text *text)
{
	struct bridge_chain *c = find_client(m, chain);

	return c ? simulate_shared(c, out, batch, is_proposed, text)
		 : err_set(text, ERR_NO_MAIN_CHAIN,
			   "this node has no RPC endpoint for the chain, or "
			   "has not adopted its contracts");
}

enum err mainchain_balance(struct mainchain *m, struct json_t **out,
			   uint64_t chain, const struct evm_address *token,
			   uint64_t since_ms, bool is_local)
{
	struct bridge_chain *c = find_client(m, chain);

	return c ? balance_get(c, out, token, since_ms, is_local)
		 : ERR_NO_MAIN_CHAIN;
}

enum err mainchain_account(struct mainchain *m, struct json_t **out,
			   uint64_t chain, const struct evm_address *address)
{
	struct bridge_chain *c = find_client(m, chain);

	return c && client_state(c) ? lookup_account(c, out, address)
				    : ERR_NO_MAIN_CHAIN;
}

enum err mainchain_payments(struct mainchain *m, struct json_t **out,
			    const struct chain_batch *batch)
{
	struct bridge_chain *c = find_client(m, batch->chain);

	return c ? lookup_payments(c, out, batch) : ERR_NO_MAIN_CHAIN;
}

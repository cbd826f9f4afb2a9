#include "bridge/relay/relay.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "bridge/stops/cancellations.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/checks/contract_check.h"
#include "bridge/preview/dry_run.h"
#include "bridge/stops/freeze.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/signing/key_proof.h"
#include "bridge/relay/lost_batch.h"
#include "bridge/mainchain.h"
#include "bridge/stops/replacements.h"
#include "bridge/stops/proxy_check.h"
#include "bridge/relay/turns.h"
#include "chain/abi.h"
#include "chain/values.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#define REFUSALS_MAX 3u	   /* turns that a chain batch waits which would fail */
#define AHEAD_MAX    1024u /* nonces that an emergency overtakes */
#define RETRY_TURNS  8u	   /* times stagger_ms, between two tries at most */

const char *relay_state_name(enum relay_state state)
{
	static const char *const names[] = {"waiting", "checking", "sending",
					    "done"};

	return names[state];
}

/* --- Where the gateway stands --- */

bool relay_is_met(const struct chain_task *t)
{
	const struct gateway_standing *at = &t->client->head.at;

	if (t->kind == CHAIN_ROTATE)
		return at->epoch >= t->number;
	if (t->kind == CHAIN_ANCHOR)
		return at->last_anchor >= t->number;
	if (t->kind == CHAIN_CANCEL && t->hold.may_settle)
		return false;
	return (at->next_nonce > t->number || t->hold.ahead) &&
	       t->hold.until_s == 0;
}

bool relay_has_turn(const struct chain_task *t)
{
	const struct bridge_chain *c = t->client;

	if (t->number <= c->head.at.next_nonce || t->hold.ahead)
		return true;
	return t->kind == CHAIN_BATCH && c->head.at.has_terms &&
	       t->number - c->head.at.next_nonce <= AHEAD_MAX &&
	       task_batch(t)->emergency;
}

/* What a chain lost though it was final there its gateway takes from nobody but
 * the members of then. So these stay until it is there again, or it is known
 * that they did not sign it. */
static bool misses_lost(const struct bridge_chain *c)
{
	uint64_t nonce = c->head.at.next_nonce;
	const struct governance *g = client_governance(c);
	const struct chain_batch *b =
		governance_batch(g, c->config->chain_id, nonce);

	if (!b || b->settled.outcome == CHAIN_PENDING ||
	    c->head.at.epoch > b->epoch ||
	    c->head.at.epoch <
		    governance_chain_epoch_at(g, b->chain, b->made_height))
		return false;
	for (const struct chain_task *t = c->tasks; t; t = t->next)
		if (t->lost && t->number == nonce)
			return !lost_batch_is_nowhere(t);
	return true;
}

/* A chain batch that is set aside needs its delay only beyond the limits. */
static bool may_run(const struct chain_task *t)
{
	return t->client->head.at.time_s >= t->hold.until_s ||
	       (t->hold.retried_until_s != 0 && !t->dry_run.held);
}

/* Its certificate must be by the members that the gateway has: so what makes
 * others its members comes before all that these have signed. */
static bool is_next(const struct chain_task *t)
{
	const bool frozen = t->client->head.safety.frozen_since_s != 0;

	if (replacement_must_wait(t))
		return false;
	if (t->step == RELAY_HELD)
		return t->hold.epoch != 0 &&
		       (t->hold.may_settle ||
			(!frozen && may_run(t) && !emergency_is_too_late(t)));
	/* Past its deadline, a chain batch is of use only if it is delayed. */
	if (t->kind == CHAIN_BATCH && !t->lost && task_batch(t)->cancelling)
		return false;
	if (t->client->theft.signers.foreign || freeze_keeps_back(t))
		return false;
	/* A lost chain batch was delivered once, so its certificate may fit. */
	if ((t->size.too_large && !t->lost) ||
	    task_epoch(t) != t->client->head.at.epoch)
		return false;
	if (t->kind == CHAIN_ROTATE)
		return !misses_lost(t->client) &&
		       key_proof_is_ready(t->client, t->number);
	return t->kind == CHAIN_ANCHOR ? !frozen : relay_has_turn(t);
}

/* --- One try --- */

/* The words that precede the task's number in a log line. */
static const char *kind_text(const struct chain_task *t)
{
	return t->kind == CHAIN_BATCH	 ? "batch"
	       : t->kind == CHAIN_ROTATE ? "the rotation to epoch"
	       : t->kind == CHAIN_CANCEL ? "the cancellation of batch"
					 : "anchor";
}

static void set_state(struct chain_task *t, enum relay_state state)
{
	if (t->state == state)
		return;
	log_debug(CHAIN, "chain %" PRIu64 ", %s %" PRIu64 ": %s -> %s",
		  t->client->config->chain_id, kind_text(t), t->number,
		  relay_state_name(t->state), relay_state_name(state));
	t->state = state;
}

static void clear_obstacle(struct chain_task *t)
{
	t->order.is_obstructed = false;
	t->problem.text[0] = '\0';
}

static void schedule_retry(struct chain_task *t)
{
	uint64_t stagger_ms = t->client->config->stagger_ms;

	t->refusals++;
	t->due_ms = clock_mono_ms() +
		    client_interval_ms(t->client, t->since_ms, stagger_ms,
				       RETRY_TURNS * stagger_ms);
	set_state(t, RELAY_WAITING);
	mainchain_look_at(t->client->main, t->due_ms);
}

/* The attempt has met an obstacle, which t->problem describes. */
static void try_later(struct chain_task *t)
{
	t->order.is_obstructed = true;
	schedule_retry(t);
}

/* What is on its way is no longer wanted. */
static void step_to(struct chain_task *t, enum relay_step step)
{
	if (step != t->step)
		batch_unsent_reset(t);
	relay_drop(t);
	task_set_step(t, step);
	set_state(t, RELAY_WAITING);
}

static void send(struct chain_task *t)
{
	static const struct u256 NOTHING;
	struct bridge_chain *c = t->client;
	struct arena arena;
	struct bytes data;

	arena_init(&arena, TASK_CALL_BYTES);
	data = task_call_data(t, &arena);
	if (data.data) {
		assert(t->step == RELAY_QUEUE ||
		       (t->accepted && !batch_predecessor(t)));
		log_info(CHAIN, "chain %" PRIu64 ": %s %s %" PRIu64,
			 c->config->chain_id,
			 t->step == RELAY_QUEUE ? "queueing"
			 : t->step == RELAY_HELD && t->kind == CHAIN_ROTATE
				 ? "completing"
				 : "sending",
			 kind_text(t), t->number);
		set_state(t, RELAY_SENDING);
		head_stir(c);
		if (chain_send(c->sender, &t->goal,
			       &c->config->contracts.gateway, &NOTHING, data,
			       t->gas.limit, &t->problem))
			try_later(t);
	}
	arena_fini(&arena);
}

/* Without its own dry run, a chain batch could get too little gas. Without
 * those of earlier chain batches, it could overtake a call that would succeed.
 */
static bool has_dry_runs(struct chain_task *t)
{
	if (t->dry_run.state == DRY_RUN_ASKING)
		return false;

	const struct chain_task *missing = dry_run_is_interrupted(&t->dry_run)
						   ? t
						   : batch_order_unchecked(t);

	if (missing && missing->dry_run.state != DRY_RUN_ASKING) {
		err_set(&t->problem, ERR_CHAIN_ANSWER,
			"the RPC endpoint failed to simulate batch %" PRIu64
			"%s%.160s",
			missing->number, missing->dry_run.fails ? "" : ": ",
			missing->dry_run.fails ? ""
					       : missing->dry_run.reason.text);
		if (missing == t)
			batch_unsent_note(t);
		try_later(t);
	}
	return !missing;
}

/* The certificate is accepted; is what it brings? */
static void judge(struct chain_task *t)
{
	assert(t->state == RELAY_CHECKING && t->accepted);
	if (!has_dry_runs(t))
		return;
	/* An earlier failure is outdated, because the gateway has accepted. */
	if (t->dry_run.is_unsupported)
		t->dry_run.is_known = t->dry_run.fails = false;
	if (lost_batch_would_contradict(t)) {
		err_set(&t->problem, ERR_NOT_READY,
			"not resent: the ledger records the batch as failed, "
			"and it might succeed now; it is cancelled after its "
			"deadline, or immediately after a protocol upgrade");
		try_later(t);
		return;
	}
	if (!t->dry_run.fails)
		t->retry.yields = false;
	else if (batch_retry_check(t) != RETRY_SEND) {
		if (t->retry.verdict == RETRY_KEEP) {
			batch_unsent_reset(t);
			try_later(t);
		}
		return;
	}
	if (t->kind == CHAIN_BATCH && t->dry_run.state != DRY_RUN_GOOD &&
	    t->refusals < REFUSALS_MAX) {
		t->problem = t->dry_run.reason;
		try_later(t);
		return;
	}
	if (t->dry_run.state != DRY_RUN_GOOD ||
	    relay_gas_check(t) == RELAY_GAS_KNOWN)
		send(t);
	else if (t->gas.state == RELAY_GAS_UNKNOWN) {
		batch_unsent_note(t);
		try_later(t);
	}
}

static void keep_trying(struct chain_task *t, uint64_t until_s)
{
	char span[SPAN_BYTES];

	/* A response for an earlier step can arrive late. */
	if (until_s == 0 && t->step != RELAY_HELD) {
		step_to(t, RELAY_QUEUE);
		return;
	}
	err_set(&t->problem, ERR_CHAIN_REVERTED,
		"the batch currently fails and is retried for another %s or "
		"longer: %s",
		head_time_left(span, t->client, until_s),
		dry_run_reason(&t->dry_run, 160).text);
	try_later(t);
}

/* Explain why the gateway would reject the call. */
static void describe_revert(struct chain_task *t, const char *data)
{
	struct contract_check *check = &t->client->contract_check;
	json_t *value = json_string(data ? data : "0x");
	struct bytes raw;
	struct reader r;

	dry_run_describe(&t->problem, data);
	if (json_read_bytes(&raw, value)) {
		t->order.is_blocked = abi_begin(&r, raw, "WaitsFor(uint64)");
		if (t->order.is_blocked)
			err_set(&t->problem, ERR_NOT_READY,
				"waiting for delayed batch %" PRIu64
				", which the gateway received earlier",
				word_read_u64(&r));
		/* Its obstacle has ended, but it exceeds a limit. */
		if (abi_begin(&r, raw, "HeldUntil(uint64)") &&
		    t->hold.retried_until_s != 0) {
			clear_obstacle(t);
			t->dry_run.held = true;
			t->dry_run.fails = false;
		}
		/* Gateway version 2 delayed it, so its deadline still applies.
		 */
		if (abi_begin(&r, raw, "DeadlinePassed(uint64)") &&
		    t->step == RELAY_HELD)
			t->objects = true;
		if (abi_begin(&r, raw, "RelayerHasCode()") &&
		    !check->payer_has_code)
			check->again_ms = 0;
		free((void *)(uintptr_t)raw.data);
	}
	json_decref(value);
}

static void on_call(void *context, enum err e, const json_t *result,
		    const char *data, const struct err_text *text)
{
	struct chain_task *t = context;
	uint64_t until_s;

	(void)result;
	if (e == ERR_SHUTTING_DOWN || t->state != RELAY_CHECKING)
		return;
	mainchain_look(t->client->main);
	t->order.is_blocked = false;
	if (e == ERR_CHAIN_REVERTED)
		batch_unsent_reset(t);
	else if (e != ERR_OK)
		batch_unsent_note(t);
	if (e == ERR_CHAIN_REVERTED && t->kind == CHAIN_BATCH &&
	    dry_run_is_still_tried(&t->dry_run, &until_s, data)) {
		keep_trying(t, until_s);
		return;
	}
	t->accepted = e == ERR_OK;
	t->order.is_obstructed = !t->accepted;
	/* On another chain no signature fits. */
	if (e == ERR_CHAIN_REVERTED)
		chain_rpc_doubt(t->client->rpc);
	if (e == ERR_CHAIN_REVERTED)
		describe_revert(t, data);
	else
		t->problem = *text;
	if (e != ERR_OK)
		schedule_retry(t);
	else if (t->kind == CHAIN_BATCH)
		dry_run_ask(t);
}

static void check(struct chain_task *t)
{
	struct bridge_chain *c = t->client;
	struct arena arena;
	struct bytes data;

	arena_init(&arena, TASK_CALL_BYTES);
	data = task_call_data(t, &arena);
	if (data.data) {
		t->accepted = false;
		t->gas = (struct relay_gas){0};
		t->retry.verdict = RETRY_UNCHECKED;
		set_state(t, RELAY_CHECKING);
		client_ask(c,
			   view_call(evm_key_address(c->payer),
				     &c->config->contracts.gateway, data, NULL),
			   on_call, t);
	}
	arena_fini(&arena);
}

static void take_turn(struct chain_task *t)
{
	const struct mainchain *m = t->client->main;
	uint32_t seats = governance_seat_count(client_governance(t->client));

	t->since_ms = clock_mono_ms();
	t->due_ms = turn_due_ms(t->since_ms,
				turn_rank(t->number, mainchain_seat(m), seats),
				t->client->config->stagger_ms);
}

/* --- What was sent --- */

/* Whether the task is still open after its transaction was mined: the guards
 * stopped a rotation before this node saw it pending, or the gateway has only
 * set a delayed chain batch aside. */
static bool needs_another_call(struct chain_task *t)
{
	const bool is_rotation = t->kind == CHAIN_ROTATE;
	const bool is_set_aside = t->hold.retried_until_s != 0;

	/* Setting aside changes no counter, so only a new request shows it. */
	if (is_rotation ? t->step != RELAY_CERTIFICATE
			: !is_set_aside && !t->dry_run.fails)
		return false;
	if (t->mined_ms == 0) {
		t->mined_ms = clock_mono_ms();
		head_stir(t->client);
	}
	return (is_rotation || is_set_aside) && t->hold.seen_ms > t->mined_ms &&
	       t->client->head.seen_ms > t->mined_ms;
}

static void watch(struct chain_task *t)
{
	struct chain_sent_info info;

	if (!chain_sent_info(t->client->sender, &t->goal, &info)) {
		set_state(t, RELAY_WAITING);
		return;
	}
	switch (info.state) {
	case CHAIN_SENT_WAITING:
		clear_obstacle(t);
		return;
	case CHAIN_SENT_STUCK:
		t->order.is_obstructed = true;
		err_set(&t->problem, info.error, "%s%s%s",
			error_info(info.error)->sentence,
			info.text.text[0] ? ": " : "", info.text.text);
		/* It has begun to fail since it was checked. */
		if (info.error == ERR_CHAIN_REVERTED ||
		    (t->dry_run.fails && t->step != RELAY_QUEUE &&
		     t->retry.verdict != RETRY_SEND))
			break;
		/* A refused transaction would keep the sender from others. */
		if (info.error == ERR_CHAIN_REFUSED && batch_unsent_note(t))
			break;
		return;
	case CHAIN_SENT_MINED: /* The gateway was asked before that. */
		batch_unsent_reset(t);
		if (t->step == RELAY_QUEUE || needs_another_call(t))
			break;
		return;
	case CHAIN_SENT_REVERTED:
		t->order.is_obstructed = true;
		err_set(&t->problem, ERR_CHAIN_REVERTED,
			"the relay transaction reverted");
		break;
	}
	step_to(t, t->step == RELAY_QUEUE ? RELAY_CERTIFICATE : t->step);
	schedule_retry(t);
}

/* What is on its way or there stays watched until the goal is settled: the
 * chain may lose it. */
static void stop_sending(struct chain_task *t)
{
	struct chain_sent_info info;

	if (chain_sent_info(t->client->sender, &t->goal, &info) &&
	    (info.attempts == 0 || info.state == CHAIN_SENT_STUCK ||
	     info.state == CHAIN_SENT_REVERTED))
		chain_send_drop(t->client->sender, &t->goal);
	batch_unsent_reset(t);
	clear_obstacle(t);
	set_state(t, RELAY_DONE);
}

bool relay_problem(const struct bridge_chain *c, struct err_text *text)
{
	struct chain_sent_info info;

	for (const struct chain_task *t = c->tasks; t; t = t->next) {
		if (t->state != RELAY_SENDING ||
		    !chain_sent_info(c->sender, &t->goal, &info) ||
		    info.state != CHAIN_SENT_STUCK ||
		    (info.error != ERR_CHAIN_REFUSED &&
		     info.error != ERR_CHAIN_FEE_CAP))
			continue;
		err_set(text, info.error, "cannot send a transaction: %.200s",
			t->problem.text);
		return true;
	}
	return false;
}

void relay_drop(struct chain_task *t)
{
	if (!t->client->sender)
		return;
	spending_before_drop(t->client, &t->goal);
	chain_send_drop(t->client->sender, &t->goal);
}

/* --- Whose turn --- */

void relay_now(struct chain_task *t)
{
	t->since_ms = t->due_ms = clock_mono_ms();
	t->refusals = REFUSALS_MAX;
	mainchain_look(t->client->main);
}

static void begin_anew(struct chain_task *t, enum relay_step step)
{
	if (step == RELAY_HELD)
		clear_obstacle(t);
	step_to(t, step);
	t->epoch = task_epoch(t);
	t->since_ms = 0;
	t->refusals = 0;
	t->retry.yields = false;
}

void relay_look(struct chain_task *t)
{
	struct bridge_chain *c = t->client;
	bool held = t->kind != CHAIN_CANCEL && t->hold.until_s != 0;

	/* What was sent has the certificate of members who are gone. */
	if (t->epoch != task_epoch(t))
		begin_anew(t, RELAY_CERTIFICATE);
	if (!c->sender || !(held || task_is_certified(t)) ||
	    !head_is_seen(c, 1))
		return;
	if (relay_is_met(t)) {
		stop_sending(t);
		return;
	}
	/* Another relayer may have submitted the rotation already. */
	if (t->kind == CHAIN_ROTATE && t->hold.asking)
		return;
	if (held != (t->step == RELAY_HELD) ||
	    ((t->proxies.differs || freeze_keeps_back(t)) &&
	     t->state != RELAY_WAITING))
		begin_anew(t, held ? RELAY_HELD : RELAY_CERTIFICATE);
	batch_unsent_poll(t);

	const bool is_blocked =
		t->state != RELAY_SENDING && batch_predecessor(t);

	if (is_blocked || t->since_ms == 0)
		t->order.is_blocked = is_blocked;
	if (is_blocked || !is_next(t)) {
		/* The result of a check would be outdated afterwards. */
		if (t->state == RELAY_CHECKING)
			set_state(t, RELAY_WAITING);
		/* It would now succeed, and no attempt replaces the last
		 * problem before its delay ends. */
		if (t->hold.retried_until_s != 0 && t->step == RELAY_HELD &&
		    t->state == RELAY_WAITING && !may_run(t))
			clear_obstacle(t);
		t->since_ms = 0;
		return;
	}
	if (t->since_ms == 0)
		take_turn(t);
	switch (t->state) {
	case RELAY_DONE: /* The block that had it is gone. */
		take_turn(t);
		set_state(t, RELAY_WAITING);
		return;
	case RELAY_WAITING:
		break;
	case RELAY_CHECKING:
		if (t->accepted)
			judge(t);
		return;
	case RELAY_SENDING:
		watch(t);
		return;
	}
	if (clock_mono_ms() < t->due_ms)
		mainchain_look_at(c->main, t->due_ms);
	else if (t->step == RELAY_QUEUE)
		send(t);
	else if (head_is_seen(c, t->due_ms) && proxy_check_holds(t, t->due_ms))
		check(t);
}

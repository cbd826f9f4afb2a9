/* What is decided for a chain and not settled there: this validator looks at
 * each, signs it, and takes its turn at bringing it to the gateway. */
#include "bridge/signing/chain_tasks.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/protocol.h"
#include "bridge/signing/backup_wait.h"
#include "bridge/stops/cancellations.h"
#include "bridge/signing/chain_keys.h"
#include "bridge/relay/delayed_batches.h"
#include "bridge/relay/delayed_rotations.h"
#include "bridge/preview/dry_run.h"
#include "bridge/stops/freeze.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/signing/key_proof.h"
#include "bridge/relay/lost_batch.h"
#include "bridge/mainchain.h"
#include "bridge/stops/proxy_check.h"
#include "bridge/relay/relay.h"
#include "bridge/stops/replacements.h"
#include "bridge/signing/restored.h"
#include "bridge/signing/rotations.h"
#include "bridge/stops/size_check.h"
#include "bridge/vault/vault_check.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static const char *kind_name(enum chain_kind kind)
{
	switch (kind) {
	case CHAIN_BATCH:
		return "batch";
	case CHAIN_CANCEL:
		return "cancellation of batch";
	case CHAIN_ANCHOR:
		return "anchor";
	case CHAIN_ROTATE:
		return "rotation to epoch";
	}
	return "";
}

struct chain_task *task_find(const struct bridge_chain *c, enum chain_kind kind,
			     uint64_t number)
{
	struct chain_task *t = c->tasks;

	while (t && (t->kind != kind || t->number != number))
		t = t->next;
	return t;
}

/* --- What the state has of it --- */

const struct chain_batch *task_batch(const struct chain_task *t)
{
	return governance_batch(client_governance(t->client),
				t->client->config->chain_id, t->number);
}

static const struct chain_rotation *rotation_of(const struct chain_task *t)
{
	return governance_rotation(client_governance(t->client),
				   t->client->config->chain_id, t->number);
}

/* The task's anchor. A task can outlive its anchor's time in the state, and
 * then gets an anchor without signatures, which is never relayed. */
static const struct chain_anchor *anchor_of(const struct chain_task *t)
{
	static const struct chain_anchor RETIRED = {.settled.outcome =
							    CHAIN_SKIPPED};
	const struct chain_anchor *a =
		governance_anchor(client_governance(t->client), t->number);

	return a ? a : &RETIRED;
}

uint64_t task_epoch(const struct chain_task *t)
{
	if (t->lost)
		return t->lost->epoch;
	if (t->kind == CHAIN_ROTATE)
		return t->number - 1;
	if (t->kind == CHAIN_ANCHOR)
		return anchor_of(t)->data.epoch;
	return task_batch(t)->epoch;
}

uint32_t task_place(const struct chain_task *t)
{
	return chain_keys_place(t->client, task_epoch(t));
}

const struct chain_signatures *task_signed(const struct chain_task *t)
{
	if (t->kind == CHAIN_ROTATE)
		return &rotation_of(t)->signatures;
	if (t->kind == CHAIN_ANCHOR)
		return &anchor_of(t)->signatures;
	return t->kind == CHAIN_BATCH ? &task_batch(t)->signatures
				      : &task_batch(t)->cancel;
}

bool task_is_certified(const struct chain_task *t)
{
	if (t->lost)
		return t->lost->found;
	if (t->kind == CHAIN_ROTATE)
		return rotation_of(t)->certified;
	if (t->kind == CHAIN_ANCHOR)
		return anchor_of(t)->certified;
	return t->kind == CHAIN_BATCH ? task_batch(t)->certified
				      : task_batch(t)->cancel_certified;
}

bool task_is_wanted(const struct bridge_chain *c, enum chain_kind kind,
		    uint64_t number)
{
	const struct governance *g = client_governance(c);
	const struct chain_batch *b;

	/* The turn is the network's first. */
	if (kind == CHAIN_ROTATE)
		return number > c->head.at.epoch &&
		       number <= client_state(c)->epoch;
	if (kind == CHAIN_ANCHOR) {
		const struct chain_anchor *a = governance_anchor(g, number);

		return a && a->settled.outcome == CHAIN_PENDING;
	}
	b = governance_batch(g, c->config->chain_id, number);
	if (!b || b->settled.outcome != CHAIN_PENDING)
		return false;
	if (kind == CHAIN_CANCEL)
		return b->cancelling;
	return !b->cancelling || batch_may_outlive_deadline(c, b);
}

/* --- Calling the gateway --- */

void task_batch_data(struct chain_batch_data *out,
		     struct chain_call calls[LIMIT_EXECUTED_ACTIONS],
		     uint8_t **memory, const struct chain_task *t)
{
	const struct governance *g = client_governance(t->client);
	const struct chain_batch *b = task_batch(t);

	*memory = NULL;
	*out = (struct chain_batch_data){
		.epoch = task_epoch(t),
		.nonce = b->nonce,
		.deadline_s = b->deadline_s,
		.emergency = b->emergency,
		.calls = calls,
		.call_count =
			t->lost && t->lost->actions
				? lost_batch_calls(t, calls, memory)
				: governance_batch_calls(g, b, calls, memory),
	};
}

void task_batch_digest(struct hash *out, const struct chain_task *t,
		       uint64_t epoch)
{
	const struct chain_state *c = client_state(t->client);
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data data;
	struct hash domain;
	uint8_t *memory;

	governance_chain_domain(client_governance(t->client), &domain, c->id,
				epoch);
	task_batch_data(&data, calls, &memory, t);
	data.epoch = epoch;
	chain_batch_digest(out, &domain, &data);
	free(memory);
}

static struct bytes encode_rotation(const struct chain_task *t,
				    struct arena *arena,
				    const struct chain_certificate *c)
{
	bool is_first = !t->client->head.at.has_terms;
	struct chain_member next[LIMIT_VALIDATORS];
	struct key_proof proof;
	uint32_t count =
		gateway_members(t->client, t->number, next, NULL, NULL);

	if (!is_first && !key_proof_find(&proof, t->client, t->number))
		return (struct bytes){NULL, 0};
	return chain_encode_rotate(arena, next, count, t->number, c,
				   is_first ? NULL : &proof.shown);
}

struct bytes task_call_data(const struct chain_task *t, struct arena *arena)
{
	const struct chain_signatures *s =
		t->lost ? &t->lost->signatures : task_signed(t);
	struct chain_member members[LIMIT_VALIDATORS];
	struct evm_signature signatures[LIMIT_VALIDATORS];
	const struct chain_certificate c = {
		.members = members,
		.signature = signatures,
		.count = gateway_members(t->client, task_epoch(t), members,
					 signatures, s),
	};
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data batch;
	uint8_t *memory = NULL;
	struct bytes data;

	if (t->step != RELAY_HELD && (c.count == 0 || !s->by_seat))
		return (struct bytes){NULL, 0};
	if (t->kind == CHAIN_ROTATE)
		return t->step == RELAY_HELD ? rotation_completion(t, arena)
					     : encode_rotation(t, arena, &c);
	if (t->kind == CHAIN_ANCHOR)
		return chain_encode_anchor(arena, &anchor_of(t)->data, &c);
	if (t->kind == CHAIN_CANCEL)
		return chain_encode_cancel(arena, t->number, &c);
	task_batch_data(&batch, calls, &memory, t);
	if (t->step == RELAY_HELD) {
		batch.epoch = t->hold.epoch;
		data = chain_encode_execute_queued(arena, &batch);
	} else if (t->step == RELAY_QUEUE) {
		data = chain_encode_queue(arena, &batch, &c);
	} else {
		data = chain_encode_execute(arena, &batch, &c);
	}
	free(memory);
	return data;
}

/* --- Signing --- */

static void tell_dry_run(struct chain_task *t)
{
	uint64_t chain = t->client->config->chain_id;

	if (t->told)
		return;
	t->told = true;
	if (t->dry_run.state == DRY_RUN_GOOD)
		log_info(CHAIN,
			 "chain %" PRIu64 ", batch %" PRIu64
			 ": simulation succeeded",
			 chain, t->number);
	else
		log_warn(CHAIN, "chain %" PRIu64 ", batch %" PRIu64 ": %s: %s",
			 chain, t->number,
			 t->dry_run.state == DRY_RUN_BAD
				 ? "simulation failed"
				 : "simulation unavailable",
			 t->dry_run.reason.text);
}

bool tasks_share_a_target(const struct chain_task *a,
			  const struct chain_task *b)
{
	struct chain_call calls[2][LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data data[2];
	uint8_t *memory[2];
	bool shared = false;

	task_batch_data(&data[0], calls[0], &memory[0], a);
	task_batch_data(&data[1], calls[1], &memory[1], b);
	for (uint32_t i = 0; i < data[0].call_count; i++)
		for (uint32_t k = 0; k < data[1].call_count; k++)
			shared |= evm_address_equal(&calls[0][i].target,
						    &calls[1][k].target);
	free(memory[0]);
	free(memory[1]);
	return shared;
}

/* Anybody could bring two certified emergencies in the wrong order: a pause
 * after its end. One that is set aside cannot run after its successor. */
static bool follows_emergency(struct chain_task *t)
{
	for (const struct chain_task *before = t->client->tasks;
	     task_batch(t)->emergency && before != t; before = before->next) {
		if (before->kind != CHAIN_BATCH ||
		    !task_batch(before)->emergency || relay_is_met(before) ||
		    before->hold.retried_until_s != 0 ||
		    !tasks_share_a_target(before, t))
			continue;
		err_set(&t->problem, ERR_NOT_READY,
			"not signed: waiting for emergency batch %" PRIu64
			", which calls the same contract",
			before->number);
		return true;
	}
	return false;
}

/* What a chain batch would do is seen and told before it is signed. That it
 * would fail now keeps nobody from signing: it is decided, and may work later.
 * SPEC main-chain 7: but no stake leaves while the sums differ; and 5: nothing
 * is signed that gives away more than a proposal of that type may. */
static bool is_looked_at(struct chain_task *t)
{
	const struct vault_check *vault = &t->client->vault;
	struct err_text why = {""};

	if (t->kind != CHAIN_BATCH)
		return true;
	if (governance_batch_check(client_governance(t->client), task_batch(t),
				   &why)) {
		err_set(&t->problem, ERR_ACTION_NOT_ALLOWED,
			"not signed: %.200s", why.text);
		/* Otherwise later chain batches wait until its deadline. */
		t->objects = true;
		return false;
	}
	if (t->size.too_large || follows_emergency(t) ||
	    !restored_allows_signing(t))
		return false;
	if (t->requires_true && head_version(t->client) < GATEWAY_WITH_FREEZE) {
		err_set(&t->problem, ERR_CHAIN_CONTRACTS,
			"not signed: a call must return true, which only "
			"gateway version %u can check; see \"chain upgrade\"",
			GATEWAY_WITH_FREEZE);
		return false;
	}
	if (t->dry_run.state == DRY_RUN_NONE)
		dry_run_ask(t);
	if (t->dry_run.state == DRY_RUN_ASKING)
		return false;
	tell_dry_run(t);
	if (!freeze_allows_signing(t) || replacement_must_wait(t) ||
	    release_awaits_backup(t))
		return false;
	if (task_batch(t)->proposal != 0 ||
	    (vault->known && !vault_differs(t->client))) {
		t->problem.text[0] = '\0';
		return proxy_check_holds(t, 1);
	}
	err_set(&t->problem, ERR_VAULT_SHORT, "not signed: %s",
		vault_differs(t->client)
			? "the vault's balance differs from the ledger"
			: "waiting for a finalised block at which to "
			  "check the vault's total");
	return false;
}

static void sign(struct chain_task *t, enum chain_kind kind,
		 const struct chain_signatures *s)
{
	struct mainchain *m = t->client->main;
	struct payload p = {.kind = PAYLOAD_CHAIN_SIGN};

	p.chain_sign.chain = t->client->config->chain_id;
	p.chain_sign.kind = kind;
	p.chain_sign.number = t->number;
	p.chain_sign.digest = s->digest;
	if (chain_keys_sign(&p.chain_sign.signature, t->client, task_epoch(t),
			    &s->digest))
		mainchain_say(m, &p);
}

/* Who objects signs the chain batch all the same, where nothing speaks against
 * that: a minority would else keep it, and all behind it, waiting. */
static void sign_look(struct chain_task *t)
{
	uint32_t seat = task_place(t);

	if (seat == UINT32_MAX || t->kind == CHAIN_ROTATE)
		return;
	if (t->kind == CHAIN_CANCEL && cancellation_is_withheld(t))
		return;
	if (t->kind == CHAIN_BATCH && cancellation_is_needed(t) &&
	    !chain_has_signed(&task_batch(t)->cancel, seat) &&
	    mainchain_protocol(t->client->main) >= PROTOCOL_CANCELLATION)
		sign(t, CHAIN_CANCEL, &task_batch(t)->cancel);
	/* The state accepts no signature of a chain batch past its deadline. */
	if (t->kind == CHAIN_BATCH && task_batch(t)->cancelling)
		return;
	if (!task_is_certified(t) && !chain_has_signed(task_signed(t), seat) &&
	    is_looked_at(t))
		sign(t, t->kind, task_signed(t));
}

/* --- Their life --- */

static void drop(struct chain_task *t)
{
	batch_unsent_reset(t);
	relay_drop(t);
	chain_rpc_forget(t->client->rpc, t);
	lost_batch_free(&t->lost);
	free(t);
}

void task_set_step(struct chain_task *t, enum relay_step step)
{
	uint8_t name[1 + 2 * sizeof(uint64_t)];
	struct writer w;

	t->step = step;
	t->mined_ms = 0;
	writer_init(&w, name, sizeof(name));
	write_u8(&w, (uint8_t)(step << 4 | t->kind));
	write_u64(&w, t->client->config->chain_id);
	write_u64(&w, t->number);
	hash_bytes(&t->goal, "bcai-gov/chain-goal/1", name, sizeof(name));
}

static struct chain_task *add(struct bridge_chain *c, enum chain_kind kind,
			      uint64_t number)
{
	struct chain_task **at = &c->tasks, *t;

	while (*at)
		at = &(*at)->next;
	t = *at = mem_alloc(sizeof(*t));
	t->client = c;
	t->kind = kind;
	t->number = number;
	t->created_ms = clock_mono_ms();
	t->epoch = task_epoch(t);
	task_set_step(t, RELAY_CERTIFICATE);
	head_stir(c);
	return t;
}

static bool requires_true(const struct chain_task *t)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data batch;
	uint8_t *memory;
	bool required = false;

	task_batch_data(&batch, calls, &memory, t);
	for (uint32_t i = 0; i < batch.call_count; i++)
		required |= calls[i].require_true;
	free(memory);
	return required;
}

static void ensure(struct bridge_chain *c, enum chain_kind kind,
		   uint64_t number)
{
	struct chain_task *t;

	if (!task_is_wanted(c, kind, number) || task_find(c, kind, number))
		return;
	t = add(c, kind, number);
	t->requires_true = kind == CHAIN_BATCH && requires_true(t);
	t->requests_guards = kind == CHAIN_BATCH &&
			     governance_batch_requests_guards(
				     client_governance(c), task_batch(t));
	proxy_check_init(t);
	batch_order_init(t);
	log_info(CHAIN, "chain %" PRIu64 ": %s %" PRIu64 " is waiting to be %s",
		 c->config->chain_id, kind_name(kind), number,
		 kind == CHAIN_ROTATE ? "relayed" : "signed");
}

struct chain_task *task_of_lost(struct bridge_chain *c,
				const struct chain_batch *b,
				struct err_text *text)
{
	enum chain_kind kind =
		governance_batch_resend_kind(client_governance(c), b);
	struct chain_task *t = task_find(c, kind, b->nonce);
	struct lost_batch *lost;

	if (t)
		return t;
	lost = lost_batch_begin(&c->main->host, b, text);
	if (!lost)
		return NULL;
	t = add(c, kind, b->nonce);
	t->lost = lost;
	lost_batch_seek(t, c->head.at.epoch ? c->head.at.epoch : b->epoch);
	t->epoch = task_epoch(t);
	return t;
}

/* Once the deadline of a lost chain batch has passed, only its cancellation can
 * fill the nonce. Continue the operator's retry with that. */
static void switch_lost(struct bridge_chain *c)
{
	for (struct chain_task **at = &c->tasks; *at; at = &(*at)->next) {
		struct chain_task *t = *at;
		const struct chain_batch *b = t->lost ? task_batch(t) : NULL;
		struct err_text text;

		if (!b || relay_is_met(t) ||
		    t->kind == governance_batch_resend_kind(
				       client_governance(c), b) ||
		    !task_of_lost(c, b, &text))
			continue;
		*at = t->next;
		drop(t);
		return;
	}
}

static void update(struct bridge_chain *c, const struct chain_state *state)
{
	const struct governance *g = client_governance(c);
	struct chain_task **at = &c->tasks;
	uint32_t anchors = governance_anchor_count(g);

	while (*at) {
		struct chain_task *t = *at;

		if (t->lost || task_is_wanted(c, t->kind, t->number)) {
			at = &t->next;
			continue;
		}
		*at = t->next;
		drop(t);
	}
	/* A recovery can set the gateway to an epoch that no rotation follows.
	 */
	if (head_is_seen(c, 1))
		for (uint64_t n = c->head.at.epoch + 1;
		     n <= state->epoch && governance_rotation(g, state->id, n);
		     n++)
			ensure(c, CHAIN_ROTATE, n);
	for (uint64_t n = state->settled; n < state->next_nonce; n++) {
		ensure(c, CHAIN_BATCH, n);
		ensure(c, CHAIN_CANCEL, n);
	}
	/* SPEC main-chain 6: only the latest. */
	if (anchors > 0 && state == governance_main_chain(g))
		ensure(c, CHAIN_ANCHOR,
		       governance_anchor_at(g, anchors - 1)->data.height);
}

void tasks_look(struct bridge_chain *c)
{
	if (mainchain_seat(c->main) == UINT32_MAX)
		return;
	update(c, client_state(c));
	switch_lost(c);
	lost_batches_sign(c);
	freeze_report(c);
	restored_report_delay(c);
	module_check_poll(c);
	for (struct chain_task *t = c->tasks; t; t = t->next) {
		hold_look(t);
		batch_order_poll(t);
		proxy_check_look(t);
		size_check_look(t);
		cancellation_poll(t);
		if (t->lost)
			lost_batch_look(t);
		else
			sign_look(t);
		relay_look(t);
	}
}

void tasks_free(struct bridge_chain *c)
{
	while (c->tasks) {
		struct chain_task *t = c->tasks;

		c->tasks = t->next;
		drop(t);
	}
}

#include "bridge/relay/delayed_batches.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/relay/delayed_rotations.h"
#include "bridge/checks/foreign.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/mainchain.h"
#include "bridge/relay/relay.h"
#include "chain/abi.h"
#include "chain/values.h"

#include <inttypes.h>

#define AGAIN_TURNS 8u /* times stagger_ms, while the gateway is idle */

/* Return the gateway epoch in which the delayed digest was signed, or 0 if it
 * is foreign. A delayed chain batch keeps its digest across rotations. */
static uint64_t epoch_of(const struct chain_task *t, const struct hash *held)
{
	uint64_t epoch = client_state(t->client)->epoch;
	struct hash digest;

	for (; epoch >= client_state(t->client)->first_epoch; epoch--) {
		task_batch_digest(&digest, t, epoch);
		if (hash_equal(&digest, held))
			return epoch;
	}
	return 0;
}

static void tell(struct chain_task *t)
{
	char span[SPAN_BYTES];

	if (t->hold.epoch == 0) {
		t->objects = true;
		foreign_note(t->client, t->number);
	} else if (!t->hold.told) {
		log_info(CHAIN,
			 "%s, batch %" PRIu64
			 ": delayed by the gateway for %s%s",
			 t->client->name, t->number,
			 head_time_left(span, t->client, t->hold.until_s),
			 t->hold.retried_until_s
				 ? ", but set aside: it can run earlier within "
				   "the limits"
				 : "");
		client_alert(t->client, "batch-held", task_batch(t)->proposal);
		t->hold.told = true;
	}
}

/* The proposal stays queued until its result is final on the chain, and the
 * delay must not count as overdue time meanwhile. */
static void set_delay(struct chain_task *t, uint64_t until_s)
{
	const uint64_t now_s = t->client->head.at.time_s;
	struct hold *h = &t->hold;

	if (h->until_s != 0 && until_s == 0)
		h->ended_s = h->until_s < now_s ? h->until_s : now_s;
	h->until_s = until_s;
}

static void on_answers(void *context, enum err e, const json_t *answers,
		       const char *data, const struct err_text *text)
{
	static const struct hash NONE;
	struct chain_task *t = context;
	uint64_t wait[3]; /* queuedAt, heldUntil, ahead */
	uint64_t retried_until_s = 0;
	struct hash digest;

	(void)data;
	(void)text;
	t->hold.asking = false;
	if (e != ERR_OK || !view_numbers(wait, 3, json_array_get(answers, 0)) ||
	    !json_read_data(digest.b, HASH_BYTES, json_array_get(answers, 1)) ||
	    (t->hold.asks_set_aside &&
	     !view_number(&retried_until_s, json_array_get(answers, 2))) ||
	    (!t->lost && !task_is_wanted(t->client, t->kind, t->number)))
		return;
	t->hold.seen_ms = t->hold.asked_ms;
	/* It may have been settled between the two calls. */
	set_delay(t, hash_equal(&digest, &NONE) ? 0 : wait[1]);
	t->hold.since_s = wait[0];
	t->hold.ahead = wait[2] != 0;
	t->hold.retried_until_s = t->hold.until_s ? retried_until_s : 0;
	t->hold.may_settle = json_is_string(
		json_array_get(answers, t->hold.asks_set_aside ? 3 : 2));
	if (t->hold.until_s != 0 && t->kind == CHAIN_BATCH) {
		t->hold.epoch = epoch_of(t, &digest);
		/* If the gateway's epoch is ahead, the digest may come from
		 * signers that this node does not know yet. */
		if (!t->is_observed &&
		    t->client->head.at.epoch <= client_state(t->client)->epoch)
			tell(t);
	}
	mainchain_look(t->client->main);
}

static json_t *question(const struct chain_task *t, const char *function)
{
	const struct hash nonce = abi_number_word(t->number);

	return view_request_with(&t->client->config->contracts.gateway,
				 function, &nonce, 1, NULL);
}

/* A request for other guards survives if the guards stop its chain batch, and
 * the gateway then still accepts the cancellation, which withdraws it. */
static bool may_withdraw_request(const struct chain_task *t)
{
	const struct gateway_head *head = &t->client->head;

	return t->kind == CHAIN_CANCEL && !t->lost && task_is_certified(t) &&
	       head->safety.guards_requests > 0 &&
	       t->number < head->at.next_nonce;
}

/* A chain batch that is stopped or overtaken needs a call to settle it. */
static bool may_be_stopped(const struct chain_task *t)
{
	return t->kind == CHAIN_BATCH && t->step == RELAY_HELD &&
	       t->hold.epoch != 0;
}

/* No view function shows either condition, so the call is simulated. The
 * gateway runs no chain batch for a sender with code, so a call from its own
 * address succeeds only under these conditions. */
static void ask_whether_accepted(json_t *questions, const struct chain_task *t)
{
	const struct evm_address *gateway =
		&t->client->config->contracts.gateway;
	struct arena arena;
	struct bytes data;

	if (!may_be_stopped(t) && !may_withdraw_request(t))
		return;
	arena_init(&arena, TASK_CALL_BYTES);
	data = task_call_data(t, &arena);
	if (data.data)
		json_array_append_new(questions,
				      view_call(gateway, gateway, data, NULL));
	arena_fini(&arena);
}

/* The gateway's counters show when no request is needed. */
static bool may_wait(const struct chain_task *t)
{
	const struct gateway_standing *at = &t->client->head.at;

	if (t->kind != CHAIN_BATCH && t->kind != CHAIN_CANCEL)
		return false;
	return t->number < at->next_nonce
		       ? at->held > 0 || may_withdraw_request(t)
		       : at->settled + at->held > at->next_nonce;
}

bool hold_is_known(struct chain_task *t)
{
	return head_is_seen(t->client, t->created_ms) &&
	       (!may_wait(t) || t->hold.seen_ms != 0);
}

bool hold_is_current(const struct chain_task *t)
{
	return !may_wait(t) || t->hold.seen_ms >= t->client->head.stirred_ms;
}

void hold_look(struct chain_task *t)
{
	struct bridge_chain *c = t->client;
	uint64_t again_ms =
		chain_rpc_pace(c->rpc, AGAIN_TURNS * c->config->stagger_ms);
	json_t *questions;

	if (t->kind == CHAIN_ROTATE) {
		rotation_hold_look(t);
		return;
	}
	if (!may_wait(t)) {
		t->hold.seen_ms = 0;
		set_delay(t, 0);
		t->hold.retried_until_s = 0;
		t->hold.ahead = t->hold.may_settle = false;
		return;
	}
	if (t->hold.asking || (t->hold.asked_ms >= c->head.stirred_ms &&
			       clock_mono_ms() < t->hold.asked_ms + again_ms))
		return;
	t->hold.asking = true;
	t->hold.asked_ms = clock_mono_ms();
	questions = json_pack("[o,o]", question(t, "waits(uint64)"),
			      question(t, "queued(uint64)"));
	t->hold.asks_set_aside = t->kind == CHAIN_BATCH &&
				 c->head.version >= GATEWAY_WITH_SET_ASIDE;
	if (t->hold.asks_set_aside)
		json_array_append_new(questions,
				      question(t, "retriedUntil(uint64)"));
	ask_whether_accepted(questions, t);
	chain_rpc_each(c->rpc, questions, on_answers, t);
}

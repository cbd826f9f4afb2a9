#include "bridge/relay/batch_retry.h"

#include "base/clock.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"

#include <assert.h>

/* A shorter retry period, as on a test network, requests prompt failures. */
#define EXTENDED_FROM_S 60u
/* The time before the deadline that is left for recording the failure. */
#define SETTLE_S 3600u

enum { TERMS, WAITS, STANDING };
enum { QUEUED_AT, HELD_UNTIL, AHEAD, WAIT_WORDS };

uint64_t batch_retry_end_s(const struct chain_task *t)
{
	const struct chain_batch *b = task_batch(t);

	if (t->hold.until_s != 0 &&
	    t->client->head.version >= GATEWAY_WITH_FREEZE)
		return t->hold.until_s + b->deadline_s - b->made_ms / MS_SECOND;
	return b->deadline_s > SETTLE_S ? b->deadline_s - SETTLE_S : 0;
}

/* Early in the retry period, the gateway accepts only a success or the end of a
 * stopped chain batch. The second half is a margin for a lagging endpoint. */
static bool can_fail(const uint64_t wait[WAIT_WORDS], uint32_t retry_s,
		     uint64_t now_s)
{
	const uint64_t start_s =
		wait[HELD_UNTIL] ? wait[HELD_UNTIL] : wait[QUEUED_AT];

	return start_s != 0 && now_s >= start_s + retry_s / 2;
}

static enum retry_verdict evaluate(struct chain_task *t, const json_t *results)
{
	uint64_t wait[WAIT_WORDS];
	struct gateway_standing now;
	struct chain_terms terms;
	char span[SPAN_BYTES];

	if (!view_terms(&terms, json_array_get(results, TERMS)) ||
	    !view_numbers(wait, WAIT_WORDS, json_array_get(results, WAITS)) ||
	    !view_standing(&now, results, STANDING)) {
		err_set(&t->problem, ERR_CHAIN_ANSWER,
			"the batch currently fails, and the gateway's retry "
			"period cannot be read: %s",
			dry_run_reason(&t->dry_run, 160).text);
		return RETRY_KEEP;
	}
	if (terms.retry_s < EXTENDED_FROM_S ||
	    !can_fail(wait, terms.retry_s, now.time_s) ||
	    now.time_s >= batch_retry_end_s(t) || batch_blocks_another(t))
		return RETRY_SEND;
	t->retry.yields = true;
	err_set(&t->problem, ERR_CHAIN_REVERTED,
		"the batch currently fails and is retried for another %s, "
		"unless it blocks a later batch: %s",
		head_time_left(span, t->client, batch_retry_end_s(t)),
		dry_run_reason(&t->dry_run, 140).text);
	return RETRY_KEEP;
}

static void on_results(void *context, enum err e, const json_t *results,
		       const char *data, const struct err_text *text)
{
	struct chain_task *t = context;

	(void)data;
	(void)text;
	if (e == ERR_SHUTTING_DOWN || t->retry.verdict != RETRY_CHECKING)
		return;
	t->retry.verdict = task_is_wanted(t->client, t->kind, t->number)
				   ? evaluate(t, results)
				   : RETRY_KEEP;
	mainchain_look(t->client->main);
}

enum retry_verdict batch_retry_check(struct chain_task *t)
{
	struct bridge_chain *c = t->client;
	const struct evm_address *gateway = &c->config->contracts.gateway;
	const struct hash nonce = abi_number_word(t->number);

	assert(t->kind == CHAIN_BATCH && t->state == RELAY_CHECKING);
	assert(t->accepted && t->dry_run.fails);
	if (!c->head.at.has_terms || head_sets_aside(c) || t->hold.may_settle ||
	    t->lost || task_batch(t)->proposal == 0 || t->requests_guards)
		t->retry.verdict = RETRY_SEND;
	if (t->retry.verdict != RETRY_UNCHECKED)
		return t->retry.verdict;

	json_t *requests = json_pack(
		"[oo]", view_request(gateway, "terms()", NULL),
		view_request_with(gateway, "waits(uint64)", &nonce, 1, NULL));

	view_add_standing(requests, gateway, true, NULL);
	chain_rpc_each(c->rpc, requests, on_results, t);
	t->retry.verdict = RETRY_CHECKING;
	return RETRY_CHECKING;
}

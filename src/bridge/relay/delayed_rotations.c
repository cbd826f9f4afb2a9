#include "bridge/relay/delayed_rotations.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/mainchain.h"
#include "bridge/signing/rotations.h"
#include "chain/abi.h"

#include <inttypes.h>

#define AGAIN_TURNS 8u /* times stagger_ms, while the gateway is idle */

static void on_answers(void *context, enum err e, const json_t *answers,
		       const char *data, const struct err_text *text)
{
	struct chain_task *t = context;
	struct bridge_chain *c = t->client;
	char span[SPAN_BYTES];
	uint64_t until_s;

	(void)data;
	(void)text;
	t->hold.asking = false;
	if (e != ERR_OK || !view_number(&until_s, json_array_get(answers, 0)))
		return;
	t->hold.may_settle = json_is_string(json_array_get(answers, 1));
	if (t->hold.may_settle)
		until_s = c->head.at.time_s;
	else if (until_s != 0 && until_s != t->hold.until_s)
		log_info(CHAIN,
			 "%s: the gateway delays the rotation to epoch %" PRIu64
			 " for %s, unless the guards approve it earlier",
			 c->name, t->number, head_time_left(span, c, until_s));
	t->hold.seen_ms = t->hold.asked_ms;
	t->hold.until_s = until_s;
	t->hold.epoch = task_epoch(t);
	mainchain_look(c->main);
}

static json_t *question(const struct chain_task *t)
{
	struct chain_member members[LIMIT_VALIDATORS];
	struct hash hash;

	chain_members_hash(
		&hash, members,
		gateway_members(t->client, t->number, members, NULL, NULL));
	return view_request_with(&t->client->config->contracts.gateway,
				 "rotationFrom(bytes32)", &hash, 1, NULL);
}

void rotation_hold_look(struct chain_task *t)
{
	struct bridge_chain *c = t->client;
	const uint64_t again_ms =
		chain_rpc_pace(c->rpc, AGAIN_TURNS * c->config->stagger_ms);
	struct arena arena;

	if (c->head.safety.rotations_held == 0 ||
	    task_epoch(t) != c->head.at.epoch) {
		t->hold.until_s = 0;
		t->hold.may_settle = false;
		return;
	}
	if (t->hold.asking || (t->hold.asked_ms > c->head.stirred_ms &&
			       clock_mono_ms() < t->hold.asked_ms + again_ms))
		return;
	t->hold.asking = true;
	t->hold.asked_ms = clock_mono_ms();
	arena_init(&arena, TASK_CALL_BYTES);
	chain_rpc_each(
		c->rpc,
		json_pack("[o,o]", question(t),
			  view_call(NULL, &c->config->contracts.gateway,
				    rotation_completion(t, &arena), NULL)),
		on_answers, t);
	arena_fini(&arena);
}

struct bytes rotation_completion(const struct chain_task *t,
				 struct arena *arena)
{
	struct chain_member members[LIMIT_VALIDATORS];
	const uint32_t count =
		gateway_members(t->client, t->number, members, NULL, NULL);
	const size_t size = ABI_SELECTOR_BYTES + (2 + count) * EVM_WORD_BYTES;
	uint8_t *data = arena_alloc(arena, size);
	struct writer w;

	if (!data)
		return (struct bytes){NULL, 0};
	writer_init(&w, data, size);
	abi_write_selector(&w, "completeRotation(bytes)");
	word_write_u64(&w, EVM_WORD_BYTES); /* offset of the only argument */
	word_write_u64(&w, count * EVM_WORD_BYTES);
	chain_members_write(&w, members, count);
	assert(!w.bad);
	return (struct bytes){data, size};
}

uint64_t rotation_delayed_until_s(const struct bridge_chain *c)
{
	const struct chain_task *t =
		task_find(c, CHAIN_ROTATE, c->head.at.epoch + 1);

	return t ? t->hold.until_s : 0;
}

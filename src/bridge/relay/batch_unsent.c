#include "bridge/relay/batch_unsent.h"

#include "bridge/signing/chain_tasks.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"

#include <assert.h>

#define YIELD_AFTER_S 3600u
/* TURN_MAX of the gateway. */
#define TURN_MAX_S (UINT64_C(7) * CHAIN_DAY_S)

static struct hash goal_of(const struct chain_task *t)
{
	struct hash goal;

	assert(t->kind == CHAIN_BATCH && t->step == RELAY_HELD);
	hash_bytes(&goal, "bcai-gov/set-aside-goal/1", t->goal.b, HASH_BYTES);
	return goal;
}

static void drop_goal(struct chain_task *t)
{
	const struct hash goal = goal_of(t);

	spending_before_drop(t->client, &goal);
	chain_send_drop(t->client->sender, &goal);
}

bool batch_unsent_note(struct chain_task *t)
{
	const uint64_t now_s = t->client->head.at.time_s;

	if (t->kind != CHAIN_BATCH || t->step != RELAY_HELD)
		return false;
	if (t->unsent.since_s == 0)
		t->unsent.since_s = now_s;
	t->unsent.yields |= now_s >= t->unsent.since_s + YIELD_AFTER_S;
	return t->unsent.yields;
}

/* The sender simulates the call first, so the gateway decides the exact time,
 * and whether another chain batch waits. */
void batch_unsent_poll(struct chain_task *t)
{
	static const struct u256 NOTHING;
	struct bridge_chain *c = t->client;
	uint8_t data[ABI_SELECTOR_BYTES + EVM_WORD_BYTES];
	struct chain_sent_info info;
	struct writer w;

	if (!t->unsent.yields || c->head.version < GATEWAY_WITH_SET_ASIDE ||
	    c->head.at.time_s < t->hold.until_s + TURN_MAX_S)
		return;

	const struct hash goal = goal_of(t);

	if (chain_sent_info(c->sender, &goal, &info) &&
	    info.state == CHAIN_SENT_REVERTED)
		drop_goal(t);
	writer_init(&w, data, sizeof(data));
	abi_write_selector(&w, "setAside(uint64)");
	word_write_u64(&w, t->number);

	const enum err e = chain_send(
		c->sender, &goal, &c->config->contracts.gateway, &NOTHING,
		(struct bytes){data, w.size}, 0, &t->problem);

	assert(e == ERR_OK); /* Only long call data is refused. */
}

void batch_unsent_reset(struct chain_task *t)
{
	if (t->unsent.yields && t->client->sender)
		drop_goal(t);
	t->unsent = (struct batch_unsent){0};
}

#include "bridge/relay/spending.h"

#include "admin/admin.h"
#include "base/clock.h"
#include "bridge/mainchain.h"
#include "chain/values.h"

#define PERIOD_MS (MS_DAY / SPENDING_PERIODS)

/* Returns 0 if the receipt lacks the field. */
static uint64_t quantity(const json_t *receipt, const char *name)
{
	uint64_t value = 0;

	return json_read_quantity(&value, json_object_get(receipt, name))
		       ? value
		       : 0;
}

void spending_add(struct spending *s, const json_t *receipt, uint64_t now_ms)
{
	const uint64_t number = now_ms / PERIOD_MS;
	const uint64_t gas = quantity(receipt, "gasUsed");
	struct spending_period *p = &s->periods[number % SPENDING_PERIODS];

	if (p->number != number)
		*p = (struct spending_period){.number = number};
	p->transactions++;
	p->gas += gas;
	p->wei +=
		(unsigned __int128)gas * quantity(receipt, "effectiveGasPrice");
	p->wei += quantity(receipt, "l1Fee");
}

void spending_show(struct admin_chain *out, const struct spending *s,
		   uint64_t now_ms)
{
	unsigned __int128 wei = 0;

	out->spent_period_ms = now_ms - s->started_ms < MS_DAY
				       ? now_ms - s->started_ms
				       : MS_DAY;
	out->spent_transactions = out->spent_gas = 0;
	for (size_t i = 0; i < SPENDING_PERIODS; i++) {
		const struct spending_period *p = &s->periods[i];

		if (p->number + SPENDING_PERIODS <= now_ms / PERIOD_MS)
			continue;
		out->spent_transactions += p->transactions;
		out->spent_gas += p->gas;
		wei += p->wei;
	}
	for (size_t i = U256_BYTES; i > 0; wei >>= 8)
		out->spent_wei.b[--i] = (uint8_t)wei;
}

void spending_on_receipt(void *context, const json_t *receipt)
{
	spending_add(context, receipt, clock_mono_ms());
}

static void on_response(void *context, enum err e, const json_t *receipt,
			const char *data, const struct err_text *text)
{
	(void)data;
	(void)text;
	if (e == ERR_OK && json_is_object(receipt))
		spending_on_receipt(context, receipt);
}

/* The gateway can show that a goal is met before the sender polls again. */
void spending_before_drop(struct bridge_chain *c, const struct hash *goal)
{
	struct chain_sent_info info;

	if (c->rpc && chain_sent_info(c->sender, goal, &info) &&
	    info.attempts > 0 && !info.has_receipt)
		chain_rpc_call(
			c->rpc, "eth_getTransactionReceipt",
			json_pack("[o]", json_data(info.tx.b, HASH_BYTES)),
			on_response, &c->spending);
}

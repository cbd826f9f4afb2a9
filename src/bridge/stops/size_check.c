#include "bridge/stops/size_check.h"

#include "base/log.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/mainchain.h"
#include "bridge/relay/relay.h"
#include "bridge/signing/rotations.h"
#include "chain/contracts.h"
#include "chain/journal.h"

#include <inttypes.h>
#include <stdlib.h>

static size_t execute_size(const struct chain_task *t, uint64_t epoch)
{
	struct chain_member members[LIMIT_VALIDATORS];
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data batch;
	uint8_t *memory;
	size_t size;

	task_batch_data(&batch, calls, &memory, t);
	size = chain_execute_size_max(
		&batch, gateway_members(t->client, epoch, members, NULL, NULL));
	free(memory);
	return size;
}

static const char *outlook(const struct chain_task *t)
{
	if (t->lost)
		return "";
	return "; it is cancelled after its deadline, or once the validators "
	       "have signed the cancellation, if the protocol version allows "
	       "it";
}

void size_check_look(struct chain_task *t)
{
	struct size_check *s = &t->size;
	const uint64_t epoch = task_epoch(t);
	size_t size;

	if (t->kind != CHAIN_BATCH || s->epoch == epoch)
		return;
	/* The size depends on the signers. Measuring it in each epoch keeps
	 * running and restarted validators in agreement. */
	s->epoch = epoch;
	size = execute_size(t, epoch);
	s->too_large = size > JOURNAL_DATA_MAX;
	if (!s->too_large)
		return;
	err_set(&s->problem, ERR_TOO_LARGE,
		"too large to send: its transaction needs %zu bytes of data "
		"and the limit is %u%s",
		size, JOURNAL_DATA_MAX, outlook(t));
	log_warn(CHAIN, "%s, batch %" PRIu64 ": %s", t->client->name, t->number,
		 s->problem.text);
}

/* A third party may have found a way to deliver it. If the gateway has settled
 * the chain batch, its outcome is reported as usual. */
bool size_check_objects(const struct chain_task *t)
{
	return t->size.too_large && head_is_seen(t->client, 1) &&
	       !relay_is_met(t);
}

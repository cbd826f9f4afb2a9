#include "bridge/reading/log_range.h"

#include "base/clock.h"
#include "base/log.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/vault/lost_deposits.h"
#include "bridge/mainchain.h"
#include "crypto/evm_word.h"

#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#define MARK_BYTES    32u
#define MARK_AFTER_MS 30000u /* between two writes, to spare the disk */

static uint64_t read_mark(const struct bridge_chain *c)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data;
	size_t size;
	uint64_t block;

	client_path(path, c, "mark");
	if (file_read(&data, &size, path, MARK_BYTES, NULL) != ERR_OK)
		return 0;
	block = strtoull((const char *)data, NULL, 10);
	free(data);
	return block;
}

void log_range_save(struct bridge_chain *c, uint64_t block)
{
	const uint64_t now = clock_mono_ms();
	char path[FILE_PATH_BYTES], text[MARK_BYTES];
	struct err_text problem = {""};
	int size;

	if (block <= c->mark || now < c->mark_ms + MARK_AFTER_MS)
		return;
	client_path(path, c, "mark");
	size = snprintf(text, sizeof(text), "%" PRIu64 "\n", block);
	/* An old mark only makes the next start slower. */
	if (file_replace(path, text, (size_t)size, 0600, &problem) != ERR_OK)
		log_warn(CHAIN, "%s", problem.text);
	c->mark = block;
	c->mark_ms = now;
}

void log_range_forget(const struct bridge_chain *c)
{
	char path[FILE_PATH_BYTES];

	client_path(path, c, "mark");
	(void)unlink(path);
}

static uint64_t higher(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

/* Return the last block with an event of the current contracts that the ledger
 * has settled, or 0. */
static uint64_t last_settled_block(const struct bridge_chain *c)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);
	const struct chain_deposit *deposit = deposit_last(c);
	uint64_t block = deposit ? deposit->block : 0;

	if (state->settled > state->first_nonce)
		block = higher(block, governance_batch(g, state->id,
						       state->settled - 1)
					      ->settled.block);
	if (!client_is_main(c))
		return block;
	for (uint32_t i = governance_anchor_count(g); i-- > 0;) {
		const struct chain_anchor *a = governance_anchor_at(g, i);

		if (a->data.epoch < state->first_epoch)
			break;
		if (a->settled.outcome == CHAIN_EXECUTED)
			return higher(block, a->settled.block);
	}
	return block;
}

void log_range_begin(struct bridge_chain *c)
{
	c->mark = read_mark(c);
	if (c->mark == 0)
		c->mark = last_settled_block(c);
	/* Only a salted gateway can have been handed over. */
	c->range.uncertain = c->mark == 0 && client_state(c)->salted;
}

bool log_range_on_log(struct bridge_chain *c, const struct chain_log *log)
{
	if (!client_log_is(c, log, "Bound(bytes32,bool)", 2))
		return false;
	if (!hash_equal(&log->topic[1], &c->main->host.genesis_hash)) {
		c->range.left_at = log->block;
		c->contract_check.again_ms = 0;
		return false;
	}
	c->range.left_at = 0;
	/* An unsalted binding only names the network that uses the gateway. */
	if (log->data.size != EVM_WORD_BYTES ||
	    log->data.data[EVM_WORD_BYTES - 1] == 0) {
		c->contract_check.again_ms = 0;
		return false;
	}
	return true;
}

bool log_range_is_certain(struct bridge_chain *c)
{
	struct log_range *r = &c->range;

	if (!r->uncertain)
		return true;
	/* The follower started after the contract check had seen the binding,
	 * so its head is not before the handover. */
	if (r->owned_by == 0 && c->follower)
		r->owned_by = chain_follower_head(c->follower);
	r->uncertain = r->owned_by == 0 || c->handed < r->owned_by;
	return !r->uncertain;
}

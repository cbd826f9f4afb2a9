/* Detection of foreign chain batches, which the gateway accepted although this
 * network never approved them (SPEC main-chain 5).
 *
 * A foreign chain batch means that keys with more than two thirds of the voting
 * power are stolen. The node raises an alert and reports the used nonces to the
 * ledger, which cancels any chain batch that the gateway is delaying under
 * them. */
#include "node/bridge/mainchain.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/protocol.h"
#include "chain/abi.h"

#include <inttypes.h>
#include <string.h>

#define NONCE_TAKEN "NonceTaken(bytes32)"
#define CUT_OFF_MS  60000u /* Dead connections time out much earlier. */

struct bytes foreign_reason(uint8_t out[CHAIN_REASON_BYTES],
			    const struct hash *digest)
{
	struct writer w;

	writer_init(&w, out, CHAIN_REASON_BYTES);
	abi_write_selector(&w, NONCE_TAKEN);
	word_write_hash(&w, digest);
	return (struct bytes){out, w.size};
}

static bool keys_still_count(const struct chain_client *c)
{
	struct chain_member then[LIMIT_VALIDATORS], now[LIMIT_VALIDATORS];
	uint32_t had = gateway_members(c, c->foreign.epoch, then, NULL, NULL);
	uint32_t has =
		gateway_members(c, client_state(c)->epoch, now, NULL, NULL);
	uint64_t total = 0, kept = 0;

	for (uint32_t i = 0; i < has; i++) {
		total += now[i].weight;
		for (uint32_t k = 0; k < had; k++)
			if (evm_address_equal(&now[i].address,
					      &then[k].address))
				kept += now[i].weight;
	}
	return kept * 3 > total * 2;
}

bool foreign_problem(const struct chain_client *c, struct err_text *text)
{
	if (c->foreign.epoch == 0 || !keys_still_count(c))
		return false;
	err_set(text, ERR_CHAIN_CONTRACTS,
		"the gateway accepted batch %" PRIu64
		", which this network did not approve: the validators' "
		"\"chain\" keys are stolen; guards must run \"chain stop "
		"all\", and every validator must replace its key",
		c->foreign.nonce);
	return true;
}

static void note(struct chain_client *c, uint64_t nonce, uint64_t epoch)
{
	struct foreign *f = &c->foreign;
	struct err_text text;

	if (f->epoch != 0 && nonce <= f->nonce)
		return;
	f->nonce = nonce;
	f->epoch = epoch;
	if (!foreign_problem(c, &text))
		return;
	log_error(CHAIN, "ALARM: %s: %s", c->name, text.text);
	client_alert(c, "keys-stolen", 0);
}

void foreign_note(struct chain_client *c, uint64_t nonce)
{
	note(c, nonce, client_state(c)->epoch);
}

/* A disconnected node considers itself in sync for a few seconds. */
bool foreign_is_sure(const struct chain_client *c, uint64_t seen_ms)
{
	return ledger_last_block(c->main->node->ledger)->time_ms >= seen_ms ||
	       clock_wall_ms() >= seen_ms + CUT_OFF_MS;
}

void foreign_look(struct chain_client *c)
{
	const struct chain_state *state = client_state(c);
	struct foreign *f = &c->foreign;
	const struct payload taken = {
		.kind = PAYLOAD_CHAIN_REPORT,
		.chain_report = {.chain = state->id,
				 .kind = SEEN_TAKEN,
				 .number = state->next_nonce},
	};

	for (; f->looked < state->next_nonce; f->looked++) {
		const struct chain_batch *b = governance_batch(
			client_governance(c), state->id, f->looked);

		if (b->foreign)
			note(c, b->nonce,
			     governance_chain_epoch_at(client_governance(c),
						       b->chain,
						       b->made_height));
	}
	if (f->used > state->next_nonce && foreign_is_sure(c, f->used_ms))
		foreign_note(c, f->used - 1);
	/* Do not wait for finality. If the block is reverted, the only cost is
	 * that an unused nonce is cancelled. */
	if (mainchain_protocol(c->main) >= PROTOCOL_FOREIGN_BATCHES &&
	    (f->used > state->next_nonce ||
	     c->head.at.next_nonce > state->next_nonce))
		reports_say(c, &taken);
}

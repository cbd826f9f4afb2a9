#include "bridge/checks/foreign.h"

#include "base/log.h"
#include "base/network_time.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/reading/log_range.h"
#include "bridge/mainchain.h"
#include "bridge/checks/observations.h"
#include "bridge/reading/reports.h"
#include "bridge/checks/theft.h"
#include "chain/abi.h"
#include "governance/bridge/lost_nonces.h"

#include <inttypes.h>
#include <string.h>

#define NONCE_TAKEN "NonceTaken(bytes32)"
#define STORED_FILE "foreign"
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

void foreign_describe(const struct bridge_chain *c, const char *subject,
		      uint64_t nonce, struct err_text *text)
{
	if (nonce_may_be_lost(client_governance(c), c->config->chain_id, nonce))
		err_set(text, ERR_CHAIN_CONTRACTS,
			"the gateway accepted %s %" PRIu64
			", which was lost in the restore or signed with stolen "
			"keys; every validator must run \"key rotate chain\", "
			"and guards must stop the gateway unless they "
			"recognise every payment",
			subject, nonce);
	else
		err_set(text, ERR_CHAIN_CONTRACTS,
			"the gateway accepted %s %" PRIu64
			", which this network did not approve: %s",
			subject, nonce, theft_advice(c));
}

bool foreign_problem(const struct bridge_chain *c, struct err_text *text)
{
	if (c->foreign.epoch == 0 || !keys_still_count(c, c->foreign.epoch))
		return false;
	foreign_describe(c, "batch", c->foreign.nonce, text);
	return true;
}

static void note(struct bridge_chain *c, uint64_t nonce, uint64_t epoch)
{
	struct foreign *f = &c->foreign;
	struct err_text text;

	if (f->epoch != 0 && nonce <= f->nonce)
		return;
	epoch = observation_limit(&f->stored, c, STORED_FILE, nonce, epoch);
	f->nonce = nonce;
	f->epoch = theft_epoch_of_batch(c, nonce, epoch);
	if (!foreign_problem(c, &text))
		return;
	log_error(CHAIN, "ALARM: %s: %s", c->name, text.text);
	client_alert(c, "keys-stolen", 0);
}

void foreign_note(struct bridge_chain *c, uint64_t nonce)
{
	note(c, nonce, gateway_signing_epoch(c));
}

/* Return the gateway epoch whose keys signed a foreign chain batch of the
 * state. While a rotation is delayed, that is the epoch before the state's. */
static uint64_t epoch_of(const struct bridge_chain *c,
			 const struct chain_batch *b)
{
	const struct governance *g = client_governance(c);
	uint64_t epoch = governance_chain_epoch_at(g, b->chain, b->made_height);

	if (gateway_signing_epoch(c) < epoch)
		return gateway_signing_epoch(c);
	if (!client_is_main(c) || b->settled.outcome == CHAIN_PENDING)
		return epoch;
	/* New signers always store an anchor, which dates their rotation. */
	for (uint32_t i = governance_anchor_count(g); i-- > 0;) {
		const struct chain_anchor *a = governance_anchor_at(g, i);

		if (a->data.epoch < client_state(c)->first_epoch)
			break;
		if (a->settled.outcome == CHAIN_EXECUTED &&
		    a->settled.block <= b->settled.block)
			return a->data.epoch < epoch ? epoch - 1 : epoch;
	}
	return epoch;
}

/* A disconnected node considers itself in sync for a few seconds. */
bool foreign_is_sure(const struct bridge_chain *c, uint64_t seen_ms)
{
	return ledger_last_block(c->main->host.ledger)->time_ms >= seen_ms ||
	       network_time_ms() >= seen_ms + CUT_OFF_MS;
}

void foreign_look(struct bridge_chain *c)
{
	const struct chain_state *state = client_state(c);
	struct foreign *f = &c->foreign;
	const struct payload taken = {
		.kind = PAYLOAD_CHAIN_REPORT,
		.chain_report = {.chain = state->id,
				 .kind = SEEN_TAKEN,
				 .number = state->next_nonce},
	};

	if (!head_is_seen(c, 1))
		return;
	if (f->looked < state->first_nonce)
		f->looked = state->first_nonce;
	for (; f->looked < state->next_nonce; f->looked++) {
		const struct chain_batch *b = governance_batch(
			client_governance(c), state->id, f->looked);

		if (b->foreign)
			note(c, b->nonce, epoch_of(c, b));
	}
	/* After a handover, the gateway's nonces are another network's. The
	 * contract check finds that out. */
	if (!log_range_is_certain(c) || c->contract_check.asking)
		return;
	if (f->used > state->next_nonce && foreign_is_sure(c, f->used_ms))
		foreign_note(c, f->used - 1);
	observation_store(&f->stored, c, STORED_FILE, f->nonce, f->epoch);
	/* Do not wait for finality. If the block is reverted, the only cost is
	 * that an unused nonce is cancelled. */
	if (!state->closing && (f->used > state->next_nonce ||
				c->head.at.next_nonce > state->next_nonce))
		reports_say(c, &taken);
}

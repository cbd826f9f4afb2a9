/* Chain batches at the gateway that this network never decided: somebody has
 * the keys of two thirds. People are told; the state learns which nonces are
 * gone, and has cancelled what the gateway holds under them. SPEC main-chain
 * 5. */
#include "node/bridge/mainchain.h"

#include "base/log.h"
#include "chain/abi.h"

#include <inttypes.h>
#include <string.h>

#define NONCE_TAKEN "NonceTaken(bytes32)"

struct bytes foreign_reason(uint8_t out[CHAIN_REASON_BYTES],
			    const struct hash *digest)
{
	struct writer w;

	writer_init(&w, out, CHAIN_REASON_BYTES);
	abi_write_selector(&w, NONCE_TAKEN);
	word_write_hash(&w, digest);
	return (struct bytes){out, w.size};
}

bool foreign_problem(const struct chain_client *c, struct err_text *text)
{
	const struct chain_state *state = client_state(c);

	if (!state || c->foreign.epoch == 0 || c->foreign.epoch != state->epoch)
		return false;
	err_set(text, ERR_CHAIN_CONTRACTS,
		"the gateway took batch %" PRIu64
		", which this network did not decide: the validators' keys "
		"\"chain\" are stolen; guards run \"chain stop all\", and each "
		"validator takes a new key",
		c->foreign.nonce);
	return true;
}

void foreign_note(struct chain_client *c, uint64_t nonce)
{
	struct err_text text;

	if (c->foreign.epoch != 0 && nonce <= c->foreign.nonce)
		return;
	c->foreign.nonce = nonce;
	c->foreign.epoch = client_state(c)->epoch;
	foreign_problem(c, &text);
	log_error(CHAIN, "ALARM: %s: %s", c->name, text.text);
	client_alert(c, "foreign-batch", 0);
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

		if (b->foreign && b->epoch == state->epoch)
			foreign_note(c, b->nonce);
	}
	if (f->used > state->next_nonce)
		foreign_note(c, f->used - 1);
	/* Finality is not waited for: should the block go, a nonce that nobody
	 * needed is cancelled. */
	if (mainchain_protocol(c->main) >= PROTOCOL_CANCELLATION &&
	    (f->used > state->next_nonce ||
	     c->head.at.next_nonce > state->next_nonce))
		reports_say(c, &taken);
}

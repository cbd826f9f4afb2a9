/* Submission of evidence to the ledger (SPEC governance 16.9).
 *
 * When a validator has equivocated or vouched for a forged transaction, the
 * other validators submit the evidence one after the other until the ledger has
 * it. */
#include "node/state.h"

#include "node/driver/evidence_submit.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/protocol.h"
#include "node/mempool/own_txs.h"
#include "node/sync/sync.h"

#include <stdlib.h>

/* Delay between successive submitters; enough for the ledger to include it. */
#define TURN_MS 3000u
#define TURNS	8u /* larger sets share these slots */

static bool costs_the_seat(const struct evidence_count *c)
{
	for (int kind = EVIDENCE_TWO_PROPOSALS; kind <= EVIDENCE_KINDS; kind++)
		if (kind != EVIDENCE_INVALID_BATCH && c->kept[kind] > 0)
			return true;
	return false;
}

/* A validator never submits evidence against itself. */
static bool is_my_turn(const struct node *n, struct evidence_count *c)
{
	uint64_t now = clock_mono_ms();
	struct public_key key;
	uint32_t behind;
	int place;

	if (!epoch_key(n, c->of.epoch, c->of.signer, &key))
		return false;
	place = electorate_find(&n->voters, &key);
	if (place < 0 || (uint32_t)place == n->me)
		return false;
	if (c->counts_ms == 0)
		c->counts_ms = now;
	behind = (n->me + n->voters.count - (uint32_t)place - 1) %
		 n->voters.count;
	return now - c->counts_ms >= (uint64_t)(behind % TURNS) * TURN_MS;
}

struct selection {
	uint32_t protocol;
	struct bytes raw;
};

/* Skips evidence that the ledger would reject. */
static bool copy_first(void *context, struct bytes key, struct bytes value)
{
	struct selection *s = context;
	uint8_t kind = key.data[key.size - 1];

	if (kind == EVIDENCE_INVALID_BATCH ||
	    value.size > LIMIT_EVIDENCE_BYTES ||
	    (kind == EVIDENCE_FALSE_VOUCH && s->protocol < PROTOCOL_VOUCHING))
		return true;
	s->raw = (struct bytes){mem_copy(value.data, value.size), value.size};
	return false;
}

struct bytes evidence_submit_select(const struct node *n, uint32_t epoch,
				    uint32_t signer)
{
	struct selection s = {.protocol = governance_protocol(
				      ledger_governance(n->ledger),
				      ledger_last_block(n->ledger)->height)};
	uint8_t prefix[9];
	struct writer w;

	writer_init(&w, prefix, sizeof(prefix));
	write_u8(&w, 'e');
	write_u32(&w, signer);
	write_u32(&w, epoch);
	if (store_scan(n->store, (struct bytes){prefix, w.size},
		       (struct bytes){NULL, 0}, 0, copy_first, &s,
		       NULL) != ERR_OK)
		log_error(STORAGE, "failed to read stored evidence");
	return s.raw;
}

static void bring(struct node *n, const struct evidence_count *c)
{
	const struct payload p = {.kind = PAYLOAD_EVIDENCE,
				  .evidence.raw = evidence_submit_select(
					  n, c->of.epoch, c->of.signer)};

	if (p.evidence.raw.data)
		own_txs_say(n->own_txs, &p);
	free((void *)p.evidence.raw.data);
}

void evidence_submit_tick(struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	struct evidence_count *c, *after;

	if (!node_is_validator(n) || !sync_is_current(n) || !epoch_may_end(n))
		return;
	HASH_ITER (hh, n->evidence.counts, c, after) {
		if (costs_the_seat(c) &&
		    governance_may_charge(g, c->of.epoch, c->of.signer, NULL) ==
			    ERR_OK &&
		    is_my_turn(n, c))
			bring(n, c);
	}
}

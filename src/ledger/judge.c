#include "ledger/judge.h"

#include "base/protocol.h"
#include "consensus/evidence.h"
#include "ledger/epochs.h"
#include "ledger/vouch.h"

/* Evidence of an invalid batch removes no validator, because validity depends
 * on what a release can decode. */
static bool read_evidence(struct evidence *e, struct bytes raw)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	evidence_read(&r, e);
	return reader_done(&r) && e->kind != EVIDENCE_INVALID_BATCH;
}

/* Releases before PROTOCOL_VOUCHING accept a transaction with false-vouch
 * evidence into a block, and then fail to parse it. It therefore needs no later
 * version than other evidence (payload_since), and must fail here as it does in
 * those releases. */
static bool read_charge(struct charge *out, struct bytes raw, uint32_t protocol)
{
	struct evidence e;

	if (!read_evidence(&e, raw) ||
	    (e.kind == EVIDENCE_FALSE_VOUCH && protocol < PROTOCOL_VOUCHING))
		return false;
	out->epoch = e.epoch;
	out->place = e.signer;
	out->view = e.view;
	out->kind = (uint8_t)e.kind;
	return true;
}

static bool holds(const struct hash *genesis, const struct validator_set *set,
		  struct bytes raw)
{
	static const struct evidence_checks checks = {
		.verify = epochs_check_signature,
		.vouch_is_false = vouch_fault_check,
	};
	struct electorate voters;
	struct evidence e;

	return read_evidence(&e, raw) &&
	       epochs_electorate(&voters, set) == ERR_OK &&
	       evidence_verify(&e, &voters, genesis, &checks) == ERR_OK;
}

const struct judge ledger_judge = {.read = read_charge, .holds = holds};

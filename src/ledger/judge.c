#include "ledger/judge.h"

#include "base/protocol.h"
#include "consensus/evidence.h"
#include "ledger/epochs.h"
#include "ledger/vouch.h"

/* That a batch is invalid depends on what a program knows: nobody is taken out
 * for it. */
static bool read_evidence(struct evidence *e, struct bytes raw)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	evidence_read(&r, e);
	return reader_done(&r) && e->kind != EVIDENCE_INVALID_BATCH;
}

/* Programs before PROTOCOL_VOUCHING take a transaction with a false vouch into
 * a block, and cannot read it there. So it needs no later version than any
 * evidence does (payload_since), and fails here as it does with them. */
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

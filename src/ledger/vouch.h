/* Verifier for evidence of a false vouch (SPEC consensus 18).
 *
 * A vouch is a validator's signed statement that every transaction of at most
 * LIMIT_VOUCHED_TX_BYTES in a batch is signed by its account. Only release
 * 0.1.0 signs vouches or relies on them. Evidence against a vouch remains
 * valid, because blocks and stores may contain it.
 *
 *   view    the batch's sequence number
 *   first   "bcai-gov/vouch/1" || epoch u32 || digest of the batch
 *   second  the forged transaction and its proof, as in ledger/batch_fault.h
 *
 * The digest binds the vouch to the network. The epoch prevents an old offence
 * from being used against a validator that was elected again. */
#ifndef BCAI_LEDGER_VOUCH_H
#define BCAI_LEDGER_VOUCH_H

#include "consensus/evidence.h"
#include "ledger/batch.h"

/* Whether the SignedTx refutes a vouch: it has at most LIMIT_VOUCHED_TX_BYTES,
 * and its account has not signed it. */
bool vouch_is_refuted_by(struct bytes tx, const struct hash *genesis);

/* Returns true if `e` proves that the key `signer` vouched, in that epoch, for
 * a batch of this network that contains a refuting transaction. */
bool vouch_fault_check(const struct evidence *e, const struct hash *genesis,
		       const struct public_key *signer);

#endif

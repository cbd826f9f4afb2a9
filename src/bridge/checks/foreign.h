/* Detection of foreign chain batches, which the gateway accepted although this
 * network never approved them (SPEC main-chain 5).
 *
 * A foreign chain batch means that keys with more than two thirds of the voting
 * power are stolen. The node raises an alert and reports the used nonces to the
 * ledger, which cancels any chain batch that the gateway is delaying under
 * them. */
#ifndef BCAI_BRIDGE_CHECKS_FOREIGN_H
#define BCAI_BRIDGE_CHECKS_FOREIGN_H

#include "base/bytes.h"
#include "bridge/checks/observations.h"
#include "governance/payload.h"

struct bridge_chain;
struct err_text;
struct hash;

/* Chain batches that the network did not decide. */
struct foreign {
	uint64_t used;	  /* final events name nonces below, */
	uint64_t used_ms; /* since that time of the day */
	uint64_t looked;  /* at the state's chain batches below */
	uint64_t nonce;	  /* of the latest, */
	uint64_t epoch;	  /* and whose keys signed it; 0: there is none */
	struct observation stored; /* of these two */
};

void foreign_look(struct bridge_chain *c);
/* The gateway took another chain batch under that nonce than the state has. */
void foreign_note(struct bridge_chain *c, uint64_t nonce);
/* Whether the state is recent enough to include a chain batch that was seen
 * finalised at the network time `seen_ms`. */
bool foreign_is_sure(const struct bridge_chain *c, uint64_t seen_ms);
/* Whether the keys that signed a foreign chain batch still form a quorum. */
bool foreign_problem(const struct bridge_chain *c, struct err_text *text);
/* The alarm for a foreign chain batch or cancellation, which a restore may
 * explain. */
void foreign_describe(const struct bridge_chain *c, const char *subject,
		      uint64_t nonce, struct err_text *text);
/* The failure reason for a chain batch whose nonce was taken by `digest`. */
struct bytes foreign_reason(uint8_t out[CHAIN_REASON_BYTES],
			    const struct hash *digest);

#endif

/* An honest trustee's turn in a secret vote: a copy of the input, the proof,
 * and the messages. SPEC hidden-votes 4.6.
 *
 * When hidden_awaited_step returns TRUSTEE_HEAD, make a turn, prove it and send
 * its head. Then send the parts that turn_due_parts returns. If the ledger
 * discards the turn, send the head again while the turn is useful. A trustee
 * that owes TRUSTEE_ROWS but has lost its turn in a restart makes a new turn,
 * whose head replaces the earlier head. */
#ifndef BCAI_GOVERNANCE_HIDDEN_TURN_H
#define BCAI_GOVERNANCE_HIDDEN_TURN_H

#include "governance/hidden/secret.h"

#define TURN_PART_BYTES_MAX                                                    \
	(HASH_BYTES + TRUSTEE_PART_ROWS * sizeof(struct shuffle_row))

struct turn;

/* Copy the input of the current step from finalised state. Returns NULL unless
 * the vote is in HIDDEN_TURN or HIDDEN_VERIFYING and the trustee is eligible.
 */
struct turn *turn_new(const struct governance *g, uint32_t number,
		      const struct trustee *t);
void turn_free(struct turn *turn); /* accepts NULL */

bool turn_is_decryption(const struct turn *turn);
/* H("bcai-gov/list/1", the input's pairs). A trustee must make this durable
 * before it sends a decryption, and must never decrypt a second list. */
void turn_list_hash(struct hash *out, const struct turn *turn);

/* Compute the head and the rows. This reads only the turn, so it can run on any
 * thread. `key_seed` is the seed of key generation, which only a decryption
 * reads. `fresh` must be new randomness; wipe it afterwards.
 *
 * ERR_KEY_DAMAGED   the trustee has committed to another seed
 * ERR_DATA_DAMAGED  the input has an invalid point */
MUST_USE enum err turn_prove(struct turn *turn,
			     const struct group_seed *key_seed,
			     const struct group_seed *fresh,
			     struct err_text *text);

/* Whether the vote can still use the turn, now or after the current turn. A
 * decryption stays useful while other trustees decrypt. */
bool turn_is_useful(const struct turn *turn, const struct hidden_vote *v);

/* The following functions need a proven turn. */

/* Whether the ledger's current turn has this head. */
bool turn_is_accepted(const struct turn *turn, const struct hidden_vote *v);
/* The bits of the parts to send now; 0 unless the turn is accepted. While
 * another trustee may take over, that is only the first missing part, because
 * parts that arrive too late use up the sender's allowance (SPEC costs 2). */
uint64_t turn_due_parts(const struct turn *turn, const struct hidden_vote *v);
/* The payload borrows from the turn. */
void turn_head(struct payload_trustee *out, const struct turn *turn);
/* `part` is below secret_parts(). The payload borrows `room`. */
void turn_part(struct payload_trustee *out, uint8_t room[TURN_PART_BYTES_MAX],
	       const struct turn *turn, uint32_t part);

#endif

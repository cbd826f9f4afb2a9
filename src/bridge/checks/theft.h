/* Detection of rotations and cancellations that this network did not certify
 * (SPEC main-chain 5). Like a foreign chain batch (foreign.c), each shows that
 * keys with more than two thirds of the weight are stolen. A foreign chain
 * batch that replaced one of the state's is tracked here too, because the state
 * records only a failure, whose reason a payee could imitate.
 *
 * A handover or a request to replace the guards needs no check of its own,
 * because only a chain batch can start it. */
#ifndef BCAI_BRIDGE_CHECKS_THEFT_H
#define BCAI_BRIDGE_CHECKS_THEFT_H

#include "base/error.h"
#include "bridge/checks/observations.h"
#include "crypto/hash.h"

struct bridge_chain;
struct chain_log;
struct counter_reading;

enum forgery_kind {
	FORGED_ROTATION,
	FORGED_CANCELLATION,
	FORGED_BATCH, /* under a nonce that the state had assigned */
};

/* A forgery for which the gateway's logs are the only evidence. See `struct
 * foreign` for chain batches that the state records as foreign. */
struct forgery {
	uint64_t epoch; /* whose keys signed it; 0: there is none */
	uint64_t block;
	uint64_t seen_ms; /* network time */
	enum forgery_kind kind;
	uint64_t number;     /* next gateway epoch, or nonce */
	struct hash signers; /* of a rotation */
	bool reported;
};

struct theft_watch {
	struct forgery forgery;
	struct observation stored; /* of `forgery`, by its block */
	/* A rotation that the state did not know when its event arrived. */
	struct forgery suspect;
	/* The gateway's signers, as the contract check last read them. */
	struct {
		uint64_t epoch;
		struct hash hash;
		uint64_t seen_ms; /* network time, of the first reading */
		unsigned readings;
		bool foreign;
	} signers;
	/* The last Rotated event. */
	struct {
		uint64_t block, epoch;
		uint64_t used; /* earlier events name nonces below this */
	} rotated;
	/* RotationHeld events: the gateway's count as of `block`, and the
	 * number received for later blocks, the last of them in `last_block`.
	 */
	struct {
		uint64_t block, count, received, last_block;
	} held;
};

/* The contract check has read these signers from an open chain's gateway. */
void theft_note_signers(struct bridge_chain *c, uint64_t epoch,
			const struct hash *signers);
/* Whether the state has exactly these signers for that gateway epoch. */
bool signers_are_ours(const struct bridge_chain *c, uint64_t epoch,
		      const struct hash *signers);
/* Returns true if `log` is a Rotated event. */
bool theft_on_log(struct bridge_chain *c, const struct chain_log *log);
/* The gateway settled a nonce by a message that this network did not certify.
 * `f.epoch` is the latest gateway epoch in which that can have happened. */
void theft_note_settlement(struct bridge_chain *c, struct forgery f);
/* Whether the last forgery that this node has found, in this run or an earlier
 * run, is in that block. */
bool theft_was_found_in(struct bridge_chain *c, uint64_t block);
/* Lower `epoch` to what the signers can have had before the last Rotated event.
 */
uint64_t theft_epoch_before_rotation(const struct bridge_chain *c,
				     uint64_t epoch);
/* Whether RotationHeld events are missing as of a finalised reading. */
bool theft_misses_events(struct bridge_chain *c,
			 const struct counter_reading *r);
void theft_look(struct bridge_chain *c);
/* Whether stolen keys can control the gateway, by any evidence but anchors. */
bool theft_problem(const struct bridge_chain *c, struct err_text *text);
/* The end of every message about a theft: its cause and the next steps. */
const char *theft_advice(const struct bridge_chain *c);
/* The first block that a restarted node needs to detect the forgery again;
 * UINT64_MAX if there is none. */
uint64_t theft_first_block(const struct bridge_chain *c);
/* Correct the gateway `epoch` to which a foreign chain batch is attributed, if
 * the logs show that the chain batch preceded a rotation. */
uint64_t theft_epoch_of_batch(const struct bridge_chain *c, uint64_t nonce,
			      uint64_t epoch);
/* The gateway's epoch, but no later than the state's. */
uint64_t gateway_signing_epoch(const struct bridge_chain *c);
/* Whether the keys of that gateway epoch are enough for a certificate now. */
bool keys_still_count(const struct bridge_chain *c, uint64_t epoch);

#endif

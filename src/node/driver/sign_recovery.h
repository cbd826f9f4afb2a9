/* Recovery of the signing history from peers, and detection of a second
 * process with the same key. */
#ifndef BCAI_NODE_DRIVER_SIGN_RECOVERY_H
#define BCAI_NODE_DRIVER_SIGN_RECOVERY_H

#include "base/arena.h"
#include "base/lasting.h"
#include "base/limits.h"
#include "consensus/consensus.h"

struct node;

#define INSTANCE_BYTES 16u
#define CALL_BYTES_MAX 96u

/* A RECALL or ALIVE message from a validator's key, kept for another process
 * with that key that has not received it yet. */
struct key_call {
	uint64_t heard_ms; /* monotonic; 0: empty */
	uint8_t kind;
	uint8_t body[CALL_BYTES_MAX];
	size_t size;
};

struct sign_recovery_state {
	/* Id of this process: start time (wall clock) and random bytes. */
	uint8_t instance[INSTANCE_BYTES];
	uint64_t began_ms;			    /* monotonic */
	struct key_call calls[LIMIT_VALIDATORS][2]; /* RECALL, ALIVE */
	struct lasting second_process;
	/* The latest call whose ALIVE response needed a signature. */
	struct {
		bool is_pending;
		struct public_key peer;
		uint32_t voter;
		uint8_t instance[INSTANCE_BYTES];
	} alive;
};

void sign_recovery_init(struct node *n);
struct bytes sign_recovery_question(const struct node *n, struct arena *a,
				    const struct certificate_request *request);
/* Encode a response of consensus for the wire. May return `records` itself. */
struct bytes sign_recovery_records(const struct node *n, struct arena *a,
				   struct bytes records);
void sign_recovery_on_question(struct node *n, const struct public_key *peer,
			       struct bytes body);
void sign_recovery_on_records(struct node *n, const struct public_key *peer,
			      struct bytes body);
void sign_recovery_on_alive(struct node *n, const struct public_key *peer,
			    struct bytes body);
/* Send the pending ALIVE response, if its signature is ready. */
void sign_recovery_on_signature(struct node *n);
void sign_recovery_on_peer(struct node *n, const struct public_key *peer);
/* At an epoch transition, move the kept calls from the indexes of `old` to the
 * new indexes of the same keys. */
void sign_recovery_turn(struct node *n, const struct electorate *old);

#endif

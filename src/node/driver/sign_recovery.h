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

/* What a validator's key was heard to call, kept for whoever has that key and
 * was not reached. */
struct key_call {
	uint64_t heard_ms; /* monotonic; 0: nothing */
	uint8_t kind;
	uint8_t body[CALL_BYTES_MAX];
	size_t size;
};

struct sign_recovery_state {
	/* This process: when it began (wall clock) and random bytes. */
	uint8_t instance[INSTANCE_BYTES];
	uint64_t began_ms;			    /* monotonic */
	struct key_call calls[LIMIT_VALIDATORS][2]; /* RECALL, ALIVE */
	bool log_is_old;			    /* as last told */
	struct lasting second_process;
};

void sign_recovery_init(struct node *n);
struct bytes sign_recovery_question(const struct node *n, struct arena *a,
				    const struct certificate_request *request);
/* What consensus answers, as it goes over the wire; perhaps the same bytes. */
struct bytes sign_recovery_records(const struct node *n, struct arena *a,
				   struct bytes records);
void sign_recovery_on_question(struct node *n, const struct public_key *peer,
			       struct bytes body);
void sign_recovery_on_records(struct node *n, const struct public_key *peer,
			      struct bytes body);
void sign_recovery_on_alive(struct node *n, const struct public_key *peer,
			    struct bytes body);
void sign_recovery_on_peer(struct node *n, const struct public_key *peer);
/* After each step of consensus: tell when the log is found to be an old copy,
 * and when the key signs again. */
void sign_recovery_watch(struct node *n);
/* The voters are others than these: what was heard of a key stays with it. */
void sign_recovery_turn(struct node *n, const struct electorate *old);
/* What this validator waits for before it signs; false: for nothing here. */
bool sign_recovery_waits(const struct node *n, char out[ERR_TEXT_BYTES]);

#endif

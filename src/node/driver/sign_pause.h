/* The pause of a validator whose stored validator set may be outdated.
 *
 * Signing-history recovery asks only the validators of the stored set. After a
 * loss of data, they may all have been replaced, or this node may be the only
 * one. The node therefore first gives its peers time to prove a later epoch.
 * SPEC consensus 16. */
#ifndef BCAI_NODE_DRIVER_SIGN_PAUSE_H
#define BCAI_NODE_DRIVER_SIGN_PAUSE_H

#include "base/error.h"
#include "crypto/sign.h"

#include <stdbool.h>
#include <stdint.h>

struct node;

enum sign_pause_reason {
	PAUSE_NONE,
	PAUSE_LISTENING,
	PAUSE_PEER_AHEAD,
	PAUSE_NO_PEER,
	PAUSE_UNCONFIRMED,
	PAUSE_UNRECORDED,
};

struct sign_pause_state {
	enum sign_pause_reason reason;
	uint32_t quiet_s;  /* since the start, or since the last synced block */
	uint64_t height;   /* at the start of that period */
	bool is_confirmed; /* as the only validator, by the operator */
	bool has_confirmation_file;
	uint64_t peer_height; /* the highest of any configured peer */
};

/* Call before the first consensus event. */
void sign_pause_begin(struct node *n);
/* Call before the first event of a later epoch's consensus instance. */
void sign_pause_on_transition(struct node *n, bool log_is_old);
/* Call with the height in a peer's HELLO or TIP. */
void sign_pause_on_height(struct node *n, const struct public_key *peer,
			  uint64_t height);
void sign_pause_on_second(struct node *n);
/* Whether consensus must not sign, which includes a proven later epoch. */
bool sign_pause_is_active(const struct node *n);
/* Describe the reason and the remedy. Returns false if there is no pause. */
bool sign_pause_explain(const struct node *n, char out[ERR_TEXT_BYTES]);

#endif

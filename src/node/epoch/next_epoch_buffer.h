/* What validators of the next epoch say in it before it has begun here: they
 * turn some milliseconds apart, and a first proposal that is lost costs its
 * view. Kept until this node turns, too, within bounds that none of them can
 * use up alone. */
#ifndef BCAI_NODE_EARLY_H
#define BCAI_NODE_EARLY_H

#include "base/bytes.h"
#include "crypto/sign.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define EARLY_MESSAGES_MAX 256u
#define EARLY_BYTES_MAX	   (2u * 1024u * 1024u)

struct early_message {
	struct early_message *next;
	struct public_key peer;
	uint8_t kind;
	size_t size;
	uint8_t body[];
};

/* All zero: none. */
struct early {
	struct early_message *first, *last; /* owned */
	size_t count, bytes;
};

/* Copy it; `senders` is how many may send such. False when there is no room, or
 * when the peer has more than one and its share is used up. */
bool early_keep(struct early *e, const struct public_key *peer, uint8_t kind,
		struct bytes body, uint32_t senders);

typedef void early_take(void *context, const struct public_key *peer,
			uint8_t kind, struct bytes body);
/* Hand all of them over as they came, and forget them. What `take` keeps anew
 * is for the next time. */
void early_give(struct early *e, early_take *take, void *context);
void early_forget(struct early *e);

#endif

/* What validators of the next epoch say in it before it has begun here: they
 * turn some milliseconds apart, and a first proposal that is lost costs its
 * view. Kept until this node turns, too, within bounds that none of them can
 * use up alone. */
#ifndef BCAI_NODE_EPOCH_NEXT_EPOCH_BUFFER_H
#define BCAI_NODE_EPOCH_NEXT_EPOCH_BUFFER_H

#include "base/bytes.h"
#include "crypto/sign.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define NEXT_EPOCH_BUFFER_MESSAGES_MAX 256u
#define NEXT_EPOCH_BUFFER_BYTES_MAX    (2u * 1024u * 1024u)

struct next_epoch_message {
	struct next_epoch_message *next;
	struct public_key peer;
	uint8_t kind;
	size_t size;
	uint8_t body[];
};

/* All zero: none. */
struct next_epoch_buffer {
	struct next_epoch_message *first, *last; /* owned */
	size_t count, bytes;
};

/* Copy it; `senders` is how many may send such. False when there is no room, or
 * when the peer has more than one and its share is used up. */
bool next_epoch_buffer_keep(struct next_epoch_buffer *e,
			    const struct public_key *peer, uint8_t kind,
			    struct bytes body, uint32_t senders);

typedef void next_epoch_buffer_take(void *context,
				    const struct public_key *peer, uint8_t kind,
				    struct bytes body);
/* Hand all of them over as they came, and forget them. What `take` keeps anew
 * is for the next time. */
void next_epoch_buffer_give(struct next_epoch_buffer *e,
			    next_epoch_buffer_take *take, void *context);
void next_epoch_buffer_forget(struct next_epoch_buffer *e);

#endif

/* A buffer for messages of the next consensus epoch that arrive before this
 * node has entered it.
 *
 * Validators change epoch a few milliseconds apart, and losing the first
 * proposal would waste its view. The buffer is bounded, and each sender has a
 * limited share of it. */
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

/* A zeroed struct is empty. */
struct next_epoch_buffer {
	struct next_epoch_message *first, *last; /* owned */
	size_t count, bytes;
};

/* Buffer a copy of a message. `senders` is the number of peers that share the
 * buffer. Returns false if the buffer is full or the message exceeds the peer's
 * share; the share does not apply to a peer's first message. */
bool next_epoch_buffer_keep(struct next_epoch_buffer *e,
			    const struct public_key *peer, uint8_t kind,
			    struct bytes body, uint32_t senders);

typedef void next_epoch_buffer_take(void *context,
				    const struct public_key *peer, uint8_t kind,
				    struct bytes body);
/* Pass all messages to `take` in order of arrival and remove them. Messages
 * that `take` buffers again stay for the next call. */
void next_epoch_buffer_give(struct next_epoch_buffer *e,
			    next_epoch_buffer_take *take, void *context);
void next_epoch_buffer_forget(struct next_epoch_buffer *e);

#endif

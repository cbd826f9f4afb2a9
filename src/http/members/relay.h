/* The channels through which two devices of a member exchange encrypted
 * messages (SPEC http 12).
 *
 * It does no I/O, and the caller passes the current time. */
#ifndef BCAI_HTTP_MEMBERS_RELAY_H
#define BCAI_HTTP_MEMBERS_RELAY_H

#include "http/access/ip.h"

#define RELAY_CHANNELS	      2048U
#define RELAY_PREFIX_CHANNELS 64U
#define RELAY_LIFETIME_MS     600000U
#define RELAY_ID_BYTES	      32U
#define RELAY_MESSAGES	      3U
#define RELAY_MESSAGE_BYTES   80U

struct relay_id {
	uint8_t b[RELAY_ID_BYTES];
};

struct relay_message {
	uint8_t size;
	uint8_t b[RELAY_MESSAGE_BYTES];
};

struct relay_channel {
	struct relay_id id;
	struct ip prefix; /* of the client that opened it */
	uint64_t expires_ms;
	unsigned count;
	struct relay_message messages[RELAY_MESSAGES];
};

/* Zeroed, it is empty. */
struct relay {
	struct relay_channel channels[RELAY_CHANNELS];
};

/* Returns NULL if the channel is unknown or has expired. */
struct relay_channel *relay_find(struct relay *relay, const struct relay_id *id,
				 uint64_t now_ms);
/* Find or create a channel. Returns NULL if a limit is reached. A finished
 * channel counts towards no limit, and stays until its space is needed. */
struct relay_channel *relay_open(struct relay *relay, const struct relay_id *id,
				 struct ip prefix, uint64_t now_ms);
/* Store the message only if `index` is the next free position, so that a
 * request can be repeated and no message is ever replaced. */
void relay_put(struct relay_channel *channel, uint64_t index,
	       const struct relay_message *message);

#endif

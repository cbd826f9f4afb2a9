#include "http/members/relay.h"

#include <string.h>

/* A clock that is set back must not keep the table full. */
static bool is_open(const struct relay_channel *channel, uint64_t now_ms)
{
	return now_ms < channel->expires_ms &&
	       channel->expires_ms - now_ms <= RELAY_LIFETIME_MS;
}

struct relay_channel *relay_find(struct relay *relay, const struct relay_id *id,
				 uint64_t now_ms)
{
	for (unsigned i = 0; i < RELAY_CHANNELS; i++) {
		struct relay_channel *channel = &relay->channels[i];

		if (is_open(channel, now_ms) &&
		    memcmp(&channel->id, id, sizeof(*id)) == 0)
			return channel;
	}
	return NULL;
}

struct relay_channel *relay_open(struct relay *relay, const struct relay_id *id,
				 struct ip prefix, uint64_t now_ms)
{
	struct relay_channel *found = relay_find(relay, id, now_ms);
	struct relay_channel *finished = NULL;
	unsigned own = 0;

	if (found)
		return found;
	for (unsigned i = 0; i < RELAY_CHANNELS; i++) {
		struct relay_channel *channel = &relay->channels[i];

		if (!is_open(channel, now_ms))
			found = channel;
		else if (channel->count < RELAY_MESSAGES)
			own += memcmp(&channel->prefix, &prefix,
				      sizeof(prefix)) == 0;
		else if (!finished ||
			 channel->expires_ms < finished->expires_ms)
			finished = channel;
	}
	if (!found)
		found = finished;
	if (!found || own >= RELAY_PREFIX_CHANNELS)
		return NULL;
	*found = (struct relay_channel){
		.id = *id,
		.prefix = prefix,
		.expires_ms = now_ms + RELAY_LIFETIME_MS,
	};
	return found;
}

void relay_put(struct relay_channel *channel, uint64_t index,
	       const struct relay_message *message)
{
	if (index == channel->count && index < RELAY_MESSAGES)
		channel->messages[channel->count++] = *message;
}

#include "node/epoch/next_epoch_buffer.h"

#include "base/arena.h"
#include "base/assert.h"

#include <stdlib.h>
#include <string.h>

static bool has_room(const struct next_epoch_buffer *e,
		     const struct public_key *peer, size_t size,
		     uint32_t senders)
{
	size_t count = 0, bytes = 0;

	if (e->count == NEXT_EPOCH_BUFFER_MESSAGES_MAX ||
	    size > NEXT_EPOCH_BUFFER_BYTES_MAX - e->bytes)
		return false;
	for (const struct next_epoch_message *m = e->first; m; m = m->next) {
		if (!public_key_equal(&m->peer, peer))
			continue;
		count++;
		bytes += m->size;
	}
	return count == 0 ||
	       (count < NEXT_EPOCH_BUFFER_MESSAGES_MAX / senders &&
		bytes + size <= NEXT_EPOCH_BUFFER_BYTES_MAX / senders);
}

bool next_epoch_buffer_keep(struct next_epoch_buffer *e,
			    const struct public_key *peer, uint8_t kind,
			    struct bytes body, uint32_t senders)
{
	struct next_epoch_message *m;

	assert(senders > 0);
	if (!has_room(e, peer, body.size, senders))
		return false;
	m = mem_alloc(sizeof(*m) + body.size);
	m->peer = *peer;
	m->kind = kind;
	m->size = body.size;
	memcpy(m->body, body.data, body.size);
	if (e->last)
		e->last->next = m;
	else
		e->first = m;
	e->last = m;
	e->count++;
	e->bytes += m->size;
	return true;
}

void next_epoch_buffer_give(struct next_epoch_buffer *e,
			    next_epoch_buffer_take *take, void *context)
{
	struct next_epoch_message *m = e->first, *next;

	*e = (struct next_epoch_buffer){0};
	for (; m; m = next) {
		next = m->next;
		if (take)
			take(context, &m->peer, m->kind,
			     (struct bytes){m->body, m->size});
		free(m);
	}
}

void next_epoch_buffer_forget(struct next_epoch_buffer *e)
{
	next_epoch_buffer_give(e, NULL, NULL);
}

#include "crypto/lineage.h"

#include <string.h>

void lineage_append(struct lineage *l, const struct hash *network)
{
	if (l->count == LINEAGE_MAX) {
		memmove(&l->networks[1], &l->networks[2],
			(LINEAGE_MAX - 2) * sizeof(*network));
		l->count--;
	}
	l->networks[l->count++] = *network;
}

bool lineage_has(const struct lineage *l, const struct hash *network)
{
	for (uint32_t i = 0; i < l->count; i++)
		if (hash_equal(&l->networks[i], network))
			return true;
	return false;
}

size_t lineage_size(const struct lineage *l)
{
	return LINEAGE_BYTES_MAX - (LINEAGE_MAX - l->count) * HASH_BYTES;
}

void lineage_write(struct writer *w, const struct lineage *l)
{
	write_u8(w, (uint8_t)l->count);
	write_bytes(w, l->networks, l->count * sizeof(*l->networks));
	write_u64(w, l->height);
	write_u64(w, l->time_ms);
	write_u8(w, l->is_private);
}

void lineage_read(struct reader *r, struct lineage *l)
{
	const uint32_t count = read_u8(r);

	r->bad |= count == 0 || count > LINEAGE_MAX;
	if (r->bad)
		return;
	l->count = count;
	read_copy(r, l->networks, count * sizeof(*l->networks));
	l->height = read_u64(r);
	l->time_ms = read_u64(r);
	l->is_private = read_varint_max(r, 1) == 1;
}

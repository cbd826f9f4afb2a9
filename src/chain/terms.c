#include "chain/terms.h"

#define TERMS_WORDS 8u

size_t chain_terms_room(const struct chain_terms *t)
{
	return (size_t)(TERMS_WORDS + 2 + t->guards.count + t->recovery.count) *
	       EVM_WORD_BYTES;
}

void chain_group_write(struct writer *w, const struct chain_group *g)
{
	word_write_u64(w, g->count);
	for (uint32_t i = 0; i < g->count; i++)
		word_write_address(w, &g->member[i]);
}

void chain_terms_write(struct writer *w, const struct chain_terms *t)
{
	size_t tuple = w->size, guards_at, recovery_at;

	word_write_u64(w, t->retry_s);
	word_write_u64(w, t->delay_s);
	word_write_u64(w, t->silence_s);
	word_write_u64(w, t->notice_s);
	guards_at = abi_offset_keep(w);
	word_write_u64(w, t->guards.needed);
	recovery_at = abi_offset_keep(w);
	word_write_u64(w, t->recovery.needed);
	abi_offset_here(w, guards_at, tuple);
	chain_group_write(w, &t->guards);
	abi_offset_here(w, recovery_at, tuple);
	chain_group_write(w, &t->recovery);
}

static uint32_t read_up_to(struct reader *r, uint32_t most)
{
	uint64_t v = word_read_u64(r);

	r->bad |= v > most;
	return r->bad ? 0 : (uint32_t)v;
}

static bool follow(struct reader *out, struct reader *r)
{
	uint64_t offset = word_read_u64(r);

	if (r->bad || offset > r->size)
		return false;
	reader_init(out, r->data + offset, r->size - offset);
	return true;
}

/* Read an offset and the addresses that it points to. */
static bool read_addresses(struct chain_group *out, struct reader *tuple)
{
	struct reader list;

	if (!follow(&list, tuple))
		return false;
	out->count = read_up_to(&list, CHAIN_GROUP_MAX);
	for (uint32_t i = 0; i < out->count; i++)
		word_read_address(&list, &out->member[i]);
	return !list.bad;
}

static bool read_group(struct chain_group *out, struct reader *tuple)
{
	if (!read_addresses(out, tuple))
		return false;
	out->needed = read_up_to(tuple, CHAIN_GROUP_MAX);
	return !tuple->bad;
}

bool chain_terms_read(struct chain_terms *out, struct reader *r)
{
	struct reader tuple;

	if (!follow(&tuple, r))
		return false;
	out->retry_s = read_up_to(&tuple, UINT32_MAX);
	out->delay_s = read_up_to(&tuple, UINT32_MAX);
	out->silence_s = read_up_to(&tuple, UINT32_MAX);
	out->notice_s = read_up_to(&tuple, UINT32_MAX);
	return read_group(&out->guards, &tuple) &&
	       read_group(&out->recovery, &tuple);
}

bool chain_succession_read(struct hash *network, uint64_t *nonce,
			   struct chain_group *guards, struct reader *r)
{
	struct reader tuple;

	if (!follow(&tuple, r))
		return false;
	read_copy(&tuple, network->b, HASH_BYTES);
	*nonce = word_read_u64(&tuple);
	guards->needed = read_up_to(&tuple, CHAIN_GROUP_MAX);
	return read_addresses(guards, &tuple);
}

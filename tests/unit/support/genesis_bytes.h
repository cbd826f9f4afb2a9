/* A complete genesis as canonical bytes: the head, then the accounts. The
 * product only hashes the accounts in this form, and never reads them back. */
#ifndef BCAI_TESTS_GENESIS_BYTES_H
#define BCAI_TESTS_GENESIS_BYTES_H

#include "ledger/genesis.h"

#include <string.h>

static inline size_t genesis_size(const struct genesis *g)
{
	size_t size = genesis_head_size(g) + g->records_size;

	for (uint32_t i = 0; i < g->account_count; i++)
		size += PUBLIC_KEY_BYTES + 8 + 8 + 1 + 1 +
			strlen(genesis_account_name(g, i));
	return size;
}

static inline void genesis_write(struct writer *w, const struct genesis *g)
{
	genesis_write_head(w, g);
	for (uint32_t i = 0; i < g->account_count; i++)
		genesis_write_account(w, g, i);
	if (g->records_size > 0)
		write_bytes(w, g->records, g->records_size);
}

static inline enum err genesis_read_account(struct genesis *g, struct reader *r,
					    struct err_text *text)
{
	char name[UINT8_MAX + 1] = "";
	struct public_key key;
	uint64_t stake, reputation;
	uint8_t excluded, size;
	enum err e;

	read_copy(r, key.b, PUBLIC_KEY_BYTES);
	stake = read_u64(r);
	reputation = read_u64(r);
	excluded = read_u8(r);
	size = read_u8(r);
	read_copy(r, name, size);
	if (r->bad || excluded > 1 || size > LIMIT_NAME_BYTES ||
	    strlen(name) != size)
		return err_set(text, ERR_GENESIS, "an account is malformed");
	e = genesis_add_account(g, &key, stake, reputation, name, text);
	if (!e && excluded)
		genesis_exclude_account(g, g->account_count - 1);
	return e;
}

/* Like genesis_read_head, but with the accounts. */
static inline enum err genesis_read(struct genesis *g, struct bytes raw,
				    struct err_text *text)
{
	uint32_t count = 0;
	struct reader r;
	enum err e;

	reader_init(&r, raw.data, raw.size);
	e = genesis_parse_head(g, &count, &r, text);
	for (uint32_t i = 0; !e && i < count; i++)
		e = genesis_read_account(g, &r, text);
	while (!e && g->lineage.count > 0 && !r.bad && reader_left(&r) > 0)
		genesis_add_record(g, read_blob(&r, raw.size));
	if (!e && !reader_done(&r))
		e = err_set(text, ERR_GENESIS, "bytes follow the genesis");
	return e ? e : genesis_check(g, text);
}

#endif

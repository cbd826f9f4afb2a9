#include "governance/hidden/named_trustees.h"

#include "governance/hidden/internal.h"

static_assert(NAMED_TRUSTEES_MAX == DKG_TRUSTEES_MAX, "all can share a key");

enum err named_trustees_check(struct key_list keys, struct err_text *text)
{
	if (keys.count > NAMED_TRUSTEES_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "%u trustees are named; the limit is %u",
			       keys.count, NAMED_TRUSTEES_MAX);
	for (uint32_t i = 1; i < keys.count; i++)
		if (public_key_compare(&keys.list[i - 1], &keys.list[i]) >= 0)
			return err_set(text, ERR_MALFORMED,
				       "the trustees' keys must be unique and "
				       "in ascending order");
	return ERR_OK;
}

bool named_trustees_include(const struct named_trustees *t,
			    const struct public_key *key)
{
	for (uint32_t i = 0; i < t->count; i++)
		if (public_key_equal(&t->keys[i], key))
			return true;
	return false;
}

void named_trustees_write(struct writer *w, struct key_list keys)
{
	write_u8(w, (uint8_t)keys.count);
	for (uint32_t i = 0; i < keys.count; i++)
		write_bytes(w, keys.list[i].b, PUBLIC_KEY_BYTES);
}

bool named_trustees_read(struct named_trustees *out, struct reader *r)
{
	const uint32_t count = read_u8(r);

	*out = (struct named_trustees){0};
	if (count > NAMED_TRUSTEES_MAX)
		return false;
	out->count = count;
	read_copy(r, out->keys, count * sizeof(*out->keys));
	return !r->bad && !named_trustees_check(named_trustees_keys(out), NULL);
}

enum err governance_found_trustees(struct governance *g,
				   const struct named_trustees *t,
				   struct err_text *text)
{
	enum err err = ERR_OK;
	uint32_t account = 0;

	for (uint32_t i = 0; !err && i < t->count; i++)
		if (!accounts_find(&g->accounts, &account, &t->keys[i]))
			err = governance_add_account(g, &t->keys[i], 0, 0,
						     text);
	g->settings.trustees = *t;
	g->named_trustees_pending = t->count > 0;
	return err;
}

bool named_trustees_load(struct governance *g, struct bytes value)
{
	struct named_trustees *t = &g->settings.trustees;
	uint32_t account = 0;
	struct reader r;

	reader_init(&r, value.data, value.size);
	if (!named_trustees_read(t, &r) || !reader_done(&r))
		return false;
	for (uint32_t i = 0; i < t->count; i++)
		if (!accounts_find(&g->accounts, &account, &t->keys[i]))
			return false;
	return true;
}

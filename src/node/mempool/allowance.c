#include "node/mempool/allowance.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/limits.h"
#include "crypto/keyed_uthash.h"

#include <stdlib.h>
#include <utlist.h>

#define MS_PER_BYTE (1000u / ALLOWANCE_BYTES_PER_S)
/* Until a pending transaction is likely to be finalised. */
#define PENDING_RETRY_MS 250u
#define SWEEP_ENTRIES	 1024u

_Static_assert(ALLOWANCE_BYTES >= LIMIT_TX_BYTES, "every transaction fits");

struct allowance {
	struct public_key key;
	size_t pending;
	uint64_t recovered_ms; /* when all wasted bytes are forgotten */
	struct allowance *prev, *next;
	UT_hash_handle hh;
};

static struct allowance *find(const struct allowances *all,
			      const struct public_key *key)
{
	struct allowance *a;

	HASH_FIND(hh, all->by_key, key, sizeof(*key), a);
	return a;
}

/* Keep an entry without pending bytes only until it has recovered. */
static void rest(struct allowances *all, struct allowance *a, uint64_t now_ms)
{
	if (a->recovered_ms > now_ms) {
		DL_APPEND(all->resting, a);
		return;
	}
	HASH_DEL(all->by_key, a);
	free(a);
}

void allowances_fini(struct allowances *all)
{
	struct allowance *a, *next;

	HASH_ITER (hh, all->by_key, a, next)
		rest(all, a, UINT64_MAX);
	all->resting = NULL;
}

static enum err check_room(const struct allowance *a, size_t size,
			   uint64_t now_ms, uint32_t *retry_after_ms,
			   struct err_text *text)
{
	const uint64_t debt_ms =
		a->recovered_ms > now_ms ? a->recovered_ms - now_ms : 0;
	const uint64_t room_ms = (ALLOWANCE_BYTES - size) * MS_PER_BYTE;

	if (debt_ms > room_ms) {
		*retry_after_ms = (uint32_t)(debt_ms - room_ms);
		return err_set(text, ERR_RATE_LIMITED,
			       "too many recent transactions of this account "
			       "expired, failed or were duplicates; retry "
			       "later, or use another node");
	}
	if (debt_ms + a->pending * MS_PER_BYTE > room_ms) {
		*retry_after_ms = PENDING_RETRY_MS;
		return err_set(text, ERR_RATE_LIMITED,
			       "the account already has %zu bytes in the "
			       "mempool; wait until some are finalised",
			       a->pending);
	}
	return ERR_OK;
}

enum err allowance_reserve(struct allowances *all,
			   const struct public_key *account, size_t size,
			   uint64_t now_ms, uint32_t *retry_after_ms,
			   struct err_text *text)
{
	struct allowance *a = find(all, account);

	assert(size > 0 && size <= LIMIT_TX_BYTES);
	if (a) {
		enum err e = check_room(a, size, now_ms, retry_after_ms, text);

		if (e != ERR_OK)
			return e;
		if (a->pending == 0)
			DL_DELETE(all->resting, a);
	} else {
		a = mem_alloc(sizeof(*a));
		a->key = *account;
		HASH_ADD(hh, all->by_key, key, sizeof(a->key), a);
	}
	a->pending += size;
	return ERR_OK;
}

void allowance_settle(struct allowances *all, const struct public_key *account,
		      size_t size, size_t wasted, uint64_t now_ms)
{
	struct allowance *a = find(all, account);

	assert(a && a->pending >= size && wasted <= size);
	a->pending -= size;
	if (wasted > 0) {
		if (a->recovered_ms < now_ms)
			a->recovered_ms = now_ms;
		a->recovered_ms += wasted * MS_PER_BYTE;
	}
	if (a->pending == 0)
		rest(all, a, now_ms);
}

size_t allowance_pending(const struct allowances *all,
			 const struct public_key *account)
{
	const struct allowance *a = find(all, account);

	return a ? a->pending : 0;
}

void allowances_sweep(struct allowances *all, uint64_t now_ms)
{
	for (unsigned i = 0; i < SWEEP_ENTRIES && all->resting; i++) {
		struct allowance *a = all->resting;

		DL_DELETE(all->resting, a);
		rest(all, a, now_ms);
	}
}

size_t allowances_count(const struct allowances *all)
{
	return HASH_COUNT(all->by_key);
}

#include "node/mempool/quota.h"

#include "base/arena.h"
#include "base/assert.h"
#include "crypto/keyed_uthash.h"

#include <stdlib.h>
#include <utlist.h>

/* Until one of many that wait is likely to be final. */
#define FULL_RETRY_MS 250u
#define IDLE_MS	      1000u

struct quota_account {
	struct public_key key;
	struct bucket bucket;
	uint32_t pooled;
	uint64_t highest_nonce; /* since something is pooled */
	uint64_t idle_ms;	/* since when nothing is pooled */
	struct quota_account *prev, *next;
	UT_hash_handle hh;
};

void quotas_init(struct quotas *q, uint64_t rate)
{
	q->by_key = NULL;
	q->idle = NULL;
	q->rate = rate;
	q->paused = false;
}

void quotas_fini(struct quotas *q)
{
	struct quota_account *a, *next;

	HASH_ITER (hh, q->by_key, a, next) {
		HASH_DEL(q->by_key, a);
		free(a);
	}
	q->idle = NULL;
}

static struct quota_account *find(const struct quotas *q,
				  const struct public_key *key)
{
	struct quota_account *a;

	HASH_FIND(hh, q->by_key, key, sizeof(*key), a);
	return a;
}

static struct quota_account *get(struct quotas *q, const struct public_key *key,
				 uint64_t now_ms)
{
	struct quota_account *a = find(q, key);

	if (a)
		return a;
	a = mem_alloc(sizeof(*a));
	a->key = *key;
	a->idle_ms = now_ms;
	HASH_ADD(hh, q->by_key, key, sizeof(a->key), a);
	DL_APPEND(q->idle, a);
	return a;
}

enum err quota_take(struct quotas *q, const struct public_key *account,
		    uint32_t cost, uint64_t now_ms, uint32_t *retry_after_ms,
		    struct err_text *text)
{
	struct quota_account *a = get(q, account, now_ms);
	const uint64_t tokens = cost < q->rate ? cost : q->rate;

	if (a->pooled >= QUOTA_POOLED) {
		*retry_after_ms = FULL_RETRY_MS;
		return err_set(text, ERR_RATE_LIMITED,
			       "the account already has %u transactions in the "
			       "mempool; wait until some are finalised",
			       QUOTA_POOLED);
	}
	if (q->rate > 0 && !q->paused &&
	    !bucket_take(&a->bucket, now_ms, tokens, q->rate, q->rate)) {
		*retry_after_ms =
			(uint32_t)bucket_wait_ms(&a->bucket, tokens, q->rate);
		return err_set(text, ERR_RATE_LIMITED,
			       "the account exceeded its limit of %llu "
			       "transactions per second",
			       (unsigned long long)q->rate);
	}
	if (a->pooled++ == 0)
		DL_DELETE(q->idle, a);
	return ERR_OK;
}

void quota_end(struct quotas *q, const struct public_key *account,
	       uint32_t cost, uint64_t now_ms, bool counts)
{
	struct quota_account *a = find(q, account);

	assert(a && a->pooled > 0);
	if (!counts)
		bucket_give_back(&a->bucket, cost, q->rate);
	if (--a->pooled > 0)
		return;
	a->idle_ms = now_ms;
	a->highest_nonce = 0;
	DL_APPEND(q->idle, a);
}

uint32_t quota_pooled(const struct quotas *q, const struct public_key *account)
{
	const struct quota_account *a = find(q, account);

	return a ? a->pooled : 0;
}

void quota_note_nonce(struct quotas *q, const struct public_key *account,
		      uint64_t nonce)
{
	struct quota_account *a = find(q, account);

	assert(a && a->pooled > 0);
	if (nonce > a->highest_nonce)
		a->highest_nonce = nonce;
}

bool quota_has_reached(const struct quotas *q, const struct public_key *account,
		       uint64_t nonce)
{
	const struct quota_account *a = find(q, account);

	return a && a->pooled > 0 && a->highest_nonce >= nonce;
}

void quotas_sweep(struct quotas *q, uint64_t now_ms)
{
	while (q->idle && q->idle->idle_ms + IDLE_MS <= now_ms) {
		struct quota_account *a = q->idle;

		DL_DELETE(q->idle, a);
		HASH_DEL(q->by_key, a);
		free(a);
	}
}

size_t quotas_count(const struct quotas *q)
{
	return HASH_COUNT(q->by_key);
}

#include "governance/delegation/ranking.h"

#include "base/arena.h"
#include "base/assert.h"

#include <search.h>
#include <stdlib.h>

static int by_account(const void *a, const void *b)
{
	const struct delegate *x = a, *y = b;

	return (x->account > y->account) - (x->account < y->account);
}

static int by_rank(const void *a, const void *b)
{
	const struct delegate *x = a, *y = b;

	if (x->stake != y->stake)
		return x->stake > y->stake ? -1 : 1;
	if (x->principals != y->principals)
		return x->principals > y->principals ? -1 : 1;
	return by_account(a, b);
}

static struct delegate *find(const struct delegate_ranking *d, uint32_t account)
{
	const struct delegate key = {.account = account};
	struct delegate **node = tfind(&key, &d->by_account, by_account);

	return node ? *node : NULL;
}

static void insert(void **tree, const struct delegate *x,
		   int (*order)(const void *, const void *))
{
	const void *node = tsearch(x, tree, order);

	assert(node);
}

void delegate_ranking_fini(struct delegate_ranking *d)
{
	while (d->by_account) {
		struct delegate *x = *(struct delegate **)d->by_account;

		tdelete(x, &d->by_rank, by_rank);
		tdelete(x, &d->by_account, by_account);
		free(x);
	}
}

void delegate_ranking_entrust(struct delegate_ranking *d, uint32_t account,
			      uint64_t stake, bool gives)
{
	struct delegate *x = find(d, account);

	assert(x || gives);
	if (x) {
		tdelete(x, &d->by_rank, by_rank);
	} else {
		x = mem_alloc(sizeof(*x));
		x->account = account;
		insert(&d->by_account, x, by_account);
	}
	x->stake = gives ? x->stake + stake : x->stake - stake;
	x->principals = gives ? x->principals + 1 : x->principals - 1;
	if (x->principals > 0) {
		insert(&d->by_rank, x, by_rank);
		return;
	}
	tdelete(x, &d->by_account, by_account);
	free(x);
}

struct delegate delegate_ranking_find(const struct delegate_ranking *d,
				      uint32_t account)
{
	const struct delegate *x = find(d, account);

	return x ? *x : (struct delegate){.account = account};
}

struct descent {
	const struct delegate *place;
	const struct delegate **next;
};

/* Never matches, so tfind goes down to a leaf: the successor is where it last
 * turned left. */
static int descend(const void *key, const void *candidate)
{
	const struct descent *d = key;

	if (by_rank(d->place, candidate) >= 0)
		return 1;
	*d->next = candidate;
	return -1;
}

const struct delegate *delegate_ranking_next(const struct delegate_ranking *d,
					     const struct delegate *place)
{
	const struct delegate *next = NULL;

	tfind(&(struct descent){place, &next}, &d->by_rank, descend);
	return next;
}

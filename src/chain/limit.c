#include "chain/limit.h"

#include "base/assert.h"

#define PATIENCE_LEAST 8u
#define PATIENCE_MOST  2048u

void chain_limit_init(struct chain_limit *l, unsigned most)
{
	*l = (struct chain_limit){
		.size = most, .most = most, .patience = PATIENCE_LEAST};
}

void chain_limit_passed(struct chain_limit *l, unsigned size)
{
	if (size > l->good)
		l->good = size;
	if (size >= l->refused) {
		l->refused = 0;
		l->patience = PATIENCE_LEAST;
	}
	if (size < l->size)
		return;
	if (l->refused == 0)
		l->size = size > l->most / 2 ? l->most : 2 * size;
	/* Stop bisecting within an eighth of the limit: more precision is not
	 * worth the rejected requests. */
	else if (l->refused - l->good > 1 + l->good / 8)
		l->size = (l->good + l->refused) / 2;
	else if (++l->passes >= l->patience)
		l->size = l->refused;
}

void chain_limit_refused(struct chain_limit *l, unsigned size)
{
	assert(size > 0 && size <= l->most);
	/* This request was sent before a smaller one was rejected, so it adds
	 * no information. */
	if (l->refused > 0 && size > l->refused)
		return;
	if (l->passes >= l->patience && l->patience < PATIENCE_MOST)
		l->patience *= 4;
	l->passes = 0;
	l->refused = size;
	if (l->good >= size)
		l->good = 0;
	l->size = l->good > 0 ? l->good : (size + 1) / 2;
}

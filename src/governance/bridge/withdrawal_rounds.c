#include "governance/bridge/withdrawal_rounds.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

/* ---- The limit of an account ---- */

void open_withdrawals_count(struct governance *g, uint32_t account,
			    bool is_open)
{
	struct chains *c = &g->chains;

	if (account == NO_ACCOUNT)
		return;
	if (account >= c->open_room) {
		const uint32_t room = 2 * (account + 1);

		c->open_withdrawals = mem_resize(c->open_withdrawals,
						 room * sizeof(uint32_t));
		memset(c->open_withdrawals + c->open_room, 0,
		       (room - c->open_room) * sizeof(uint32_t));
		c->open_room = room;
	}
	if (is_open)
		c->open_withdrawals[account]++;
	else
		c->open_withdrawals[account]--;
}

enum err open_withdrawals_check(const struct governance *g, uint32_t account,
				struct err_text *text)
{
	if (account >= g->chains.open_room ||
	    g->chains.open_withdrawals[account] < OPEN_WITHDRAWALS_MAX)
		return ERR_OK;
	return err_set(text, ERR_TOO_MANY_OPEN,
		       "the account has %u withdrawals that are not paid out "
		       "yet, and the limit is %u",
		       g->chains.open_withdrawals[account],
		       OPEN_WITHDRAWALS_MAX);
}

/* ---- Rounds ---- */

bool rounds_apply(const struct governance *g)
{
	return g->chains.main && !g->chains.main->s.closing &&
	       rule_applies(g, PROTOCOL_WITHDRAWAL_ROUNDS);
}

/* An hour, unless the network's stake matures faster, as on a test network. */
static uint64_t round_ms(const struct governance *g)
{
	const uint64_t maturity_ms =
		governance_param_global(&g->params, PARAM_STAKE_MATURITY_MS);

	if (maturity_ms < MS_SECOND)
		return MS_SECOND;
	return maturity_ms < MS_HOUR ? maturity_ms : MS_HOUR;
}

static bool is_release(const struct chain_batch *b)
{
	return b->proposal == 0 && !b->foreign;
}

/* Validators sign nothing during a freeze. Rounds would then pile up, and delay
 * every later payment. A postponed round can stay unsettled until its deadline,
 * but delays nothing once its cancellation is certified. */
static bool has_unsigned_release(const struct chain_entry *main)
{
	for (uint64_t n = main->s.settled; n < main->s.next_nonce; n++) {
		const struct chain_batch *b = &main->batches[n]->b;

		if (is_release(b) && b->settled.outcome == CHAIN_PENDING &&
		    !b->certified && !b->closed &&
		    !(b->postponed && b->cancel_certified))
			return true;
	}
	return false;
}

uint64_t withdrawals_next_ms(const struct governance *g)
{
	const struct chain_entry *main = g->chains.main;
	struct deadline first;

	if (!deadlines_first(&g->chains.due, &first) ||
	    lost_nonce_is_unsettled(g))
		return UINT64_MAX;
	if (!rounds_apply(g))
		return first.time_ms;
	if (has_unsigned_release(main))
		return UINT64_MAX;
	for (uint64_t n = main->s.next_nonce; n > 0; n--) {
		const struct chain_batch *b = &main->batches[n - 1]->b;
		const uint64_t next_ms = later(b->made_ms, round_ms(g));

		if (next_ms <= first.time_ms)
			break;
		if (is_release(b))
			return next_ms;
	}
	return first.time_ms;
}

bool withdrawal_is_due(const struct governance *g, uint64_t time_ms)
{
	struct deadline first;

	return deadlines_first(&g->chains.due, &first) &&
	       first.time_ms <= time_ms;
}

static bool is_larger(const struct governance *g, uint32_t a, uint32_t b)
{
	const uint64_t first = governance_withdrawal(g, a)->amount;
	const uint64_t second = governance_withdrawal(g, b)->amount;

	return first > second || (first == second && a < b);
}

/* Insert a withdrawal into a list of the largest. Returns the new length. */
static uint32_t keep_largest(const struct governance *g, uint32_t *numbers,
			     uint32_t length, uint32_t capacity,
			     uint32_t number)
{
	uint32_t at = length;

	for (; at > 0 && is_larger(g, number, numbers[at - 1]); at--)
		if (at < capacity)
			numbers[at] = numbers[at - 1];
	if (at < capacity)
		numbers[at] = number;
	return length + (length < capacity);
}

uint32_t round_select_largest(const struct governance *g, uint32_t *numbers,
			      uint32_t count)
{
	const struct deadlines *due = &g->chains.due;
	uint32_t found = 0;

	for (uint32_t i = 0; i < due->count; i++)
		if (due->heap[i].time_ms <= g->advance.time_ms)
			found = keep_largest(g, numbers, found, count,
					     due->heap[i].number);
	return found;
}

static int by_number(const void *a, const void *b)
{
	const uint32_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

void round_sort(uint32_t *numbers, uint32_t count)
{
	qsort(numbers, count, sizeof(*numbers), by_number);
}

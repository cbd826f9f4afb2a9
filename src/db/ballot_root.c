#include "db/ballot_root.h"

#include "base/arena.h"
#include "base/assert.h"

#include <stdlib.h>

struct ballot_root *ballot_root_new(uint32_t number,
				    const struct closed_vote *vote)
{
	struct ballot_root *g = mem_alloc(sizeof(*g));

	g->next = vote_place_first(number);
	g->vote = *vote;
	g->accounts = mem_alloc(vote->ballots * sizeof(*g->accounts));
	return g;
}

void ballot_root_free(struct ballot_root **g)
{
	if (*g)
		free((*g)->accounts);
	free(*g);
	*g = NULL;
}

static bool take(struct ballot_root *g, const struct vote_place *place,
		 struct bytes value)
{
	struct ballot_record ballot;
	struct power carried;

	if (g->taken >= g->vote.ballots)
		return place->kind == RECORD_CARRIED &&
		       carried_record_read(&carried, value) == ERR_OK;
	if (place->kind != RECORD_BALLOT ||
	    ballot_record_read(&ballot, value) != ERR_OK ||
	    ballot.position >= g->vote.ballots)
		return false;
	g->accounts[ballot.position] = place->account;
	return true;
}

bool ballot_root_add(void *context, const struct vote_place *place,
		     struct bytes value)
{
	struct ballot_root *g = context;
	struct governance_key room;
	struct hash root;

	if (g->state != BALLOT_ROOT_PARTIAL ||
	    place->account >= LIMIT_ACCOUNTS || !take(g, place, value) ||
	    !treestream_add(&g->tree, vote_place_key(&room, place), value, 0)) {
		g->state = BALLOT_ROOT_INVALID;
		return false;
	}
	g->next = *place;
	g->next.account++;
	if (++g->taken < g->vote.ballots + g->vote.carried)
		return true;
	treestream_root(&g->tree, &root);
	g->state = hash_equal(&root, &g->vote.root) ? BALLOT_ROOT_COMPLETE
						    : BALLOT_ROOT_INVALID;
	return g->state == BALLOT_ROOT_COMPLETE;
}

static uint32_t account_at(const void *source, uint32_t number,
			   uint32_t position)
{
	const struct ballot_root *g = source;

	(void)number;
	return g->accounts[position];
}

void ballot_root_put_index(const struct ballot_root *g,
			   struct ballot_indexer *out)
{
	assert(g->state == BALLOT_ROOT_COMPLETE);
	*out = (struct ballot_indexer){.number = g->next.number,
				       .ballots = g->vote.ballots,
				       .account_at = account_at,
				       .source = g};
}

#include "db/ballot_check.h"

#include "db/ballot_pages.h"
#include "db/ballot_root.h"
#include "db/deferred_votes.h"
#include "db/stored_state.h"

#include <stdlib.h>
#include <string.h>

struct check {
	struct store *store;
	struct closed_ballots_summary *sum;
	struct err_text *text;
	uint64_t keys;	  /* that the indexes should have */
	enum err error;	  /* of comparing them */
	bool is_deferred; /* the current vote may lack index keys */
};

static void compare(void *context, struct bytes key, struct bytes value)
{
	struct check *c = context;
	uint8_t *stored = NULL;
	size_t size;

	c->keys++;
	if (c->error)
		return;
	c->error =
		store_get(c->store, &stored, &size, key.data, key.size, NULL);
	if (c->error == ERR_NOT_FOUND && c->is_deferred) {
		c->error = ERR_OK;
		c->keys--;
		return;
	}
	if (c->error == ERR_NOT_FOUND ||
	    (!c->error &&
	     (size != value.size || memcmp(stored, value.data, size) != 0)))
		c->error = ERR_DATA_DAMAGED;
	free(stored);
}

static enum err check_records(struct check *c, struct ballot_root *g)
{
	const uint32_t number = g->next.number;
	struct ballot_indexer x;
	enum err e = c->is_deferred ? deferred_vote_read(g, c->store)
				    : ballot_index_each(c->store, g->next,
							ballot_root_add, g);

	if (e || g->state != BALLOT_ROOT_COMPLETE)
		return err_set(
			c->text, e ? e : ERR_DATA_DAMAGED,
			"the ballots of proposal %u %s", number,
			e ? "cannot be read"
			  : "do not match the ballots that were counted");
	ballot_root_put_index(g, &x);
	while (!ballot_indexer_some(&x, compare, c))
		continue;
	if (c->error)
		return err_set(c->text, c->error,
			       "an index of proposal %u does not match its "
			       "ballots",
			       number);
	c->sum->votes++;
	c->sum->ballots += g->vote.ballots;
	return ERR_OK;
}

static enum err read_vote(struct closed_vote *out, struct store *s,
			  uint32_t number)
{
	struct governance_key name;
	struct store_key key;
	uint8_t *value = NULL;
	size_t size;
	enum err e;

	governance_key_closed(&name, number);
	key = key_state((struct bytes){name.data, name.size});
	e = blockstore_get(s, &key, &value, &size);
	if (!e)
		e = closed_record_read(out, (struct bytes){value, size});
	free(value);
	return e;
}

static enum err check_vote(struct check *c, uint32_t number)
{
	struct closed_vote vote;
	struct ballot_root *g;
	enum err e = ballot_index_has(c->store, number);

	c->is_deferred = e == ERR_NOT_FOUND;
	if (c->is_deferred)
		e = deferred_vote_find(c->store, number);
	if (e == ERR_NOT_FOUND) {
		c->sum->lacking++;
		return ERR_OK;
	}
	if (!e)
		e = read_vote(&vote, c->store, number);
	if (e)
		return err_set(c->text, e,
			       "the closed vote on proposal %u cannot be read",
			       number);
	g = ballot_root_new(number, &vote);
	e = check_records(c, g);
	ballot_root_free(&g);
	return e;
}

static bool count_key(void *context, struct bytes key, struct bytes value)
{
	(void)key;
	(void)value;
	++*(uint64_t *)context;
	return true;
}

static enum err check_no_more(const struct check *c)
{
	static const uint8_t LETTERS[] = {BALLOT_INDEX_POSITIONS,
					  BALLOT_INDEX_VOTERS,
					  BALLOT_INDEX_WHOLE};
	uint64_t keys = 0;
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < sizeof(LETTERS); i++)
		e = store_scan(c->store, (struct bytes){LETTERS + i, 1},
			       (struct bytes){NULL, 0}, 0, count_key, &keys,
			       c->text);
	if (e || keys == c->keys)
		return e;
	return err_set(c->text, ERR_DATA_DAMAGED,
		       "the indexes of closed votes refer to missing ballots");
}

struct owners {
	const struct vote_numbers *closed;
	bool is_stray;
};

static bool has_owner(void *context, struct bytes key, struct bytes value)
{
	struct owners *o = context;
	uint32_t number, last;

	(void)value;
	o->is_stray = !key_numbered_read(key, &number, &last) ||
		      !vote_numbers_has(o->closed, number);
	return !o->is_stray;
}

/* Stray pages would be mistaken for the vote's ballots when it closes. */
static enum err check_no_stray_pages(const struct check *c,
				     const struct vote_numbers *closed)
{
	static const uint8_t PREFIX[] = {BALLOT_PAGES_PAGE};
	struct owners o = {.closed = closed};
	enum err e =
		store_scan(c->store, (struct bytes){PREFIX, 1},
			   (struct bytes){NULL, 0}, 0, has_owner, &o, c->text);

	if (e || !o.is_stray)
		return e;
	return err_set(c->text, ERR_DATA_DAMAGED,
		       "a ballot page does not belong to any closed vote");
}

enum err closed_ballots_check(struct closed_ballots_summary *out,
			      struct store *s, struct err_text *text)
{
	struct check c = {.store = s, .sum = out, .text = text};
	struct vote_numbers closed;
	enum err e = stored_state_closed(s, &closed, text);

	memset(out, 0, sizeof(*out));
	for (uint32_t i = 0; !e && i < closed.count; i++)
		e = check_vote(&c, closed.list[i]);
	if (!e)
		e = check_no_stray_pages(&c, &closed);
	free(closed.list);
	return e ? e : check_no_more(&c);
}

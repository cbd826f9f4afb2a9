/* The event loop's interface to the ballots of closed votes: moving them from
 * memory to disk, and serving them to clients and peers. */
#include "node/sync/closed_ballots.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "db/ballot_paths.h"
#include "db/vote_signatures.h"
#include "node/commit/repacker.h"
#include "node/sync/ballot_fetch.h"
#include "node/sync/ballot_message.h"
#include "node/sync/retired_fetch.h"
#include "node/sync/serve.h"

#include <stdlib.h>

#define RELEASE_US	 500u
#define MALFORMED_POINTS 10u

struct closed_ballots {
	struct ballot_fetch *fetch;    /* Owned. */
	struct retired_fetch *retired; /* Owned. */
	struct repacker *repacker;     /* Owned. */
	/* How many of the ledger's unreleased votes, counted from the first,
	 * are included in a write, and how many are on disk. */
	uint32_t indexed, durable;
	struct ballot_indexer indexer; /* for the next vote */
	struct ev_timer release;
	struct ballot_paths *paths; /* Owned. */
	struct ev_timer build_paths;
};

static void on_release(struct ev_loop *loop, ev_timer *w, int events)
{
	const uint64_t until_us = clock_mono_us() + RELEASE_US;
	struct node *n = w->data;
	struct closed_ballots *c = n->closed_ballots;

	(void)loop;
	(void)events;
	while (c->durable > 0 && clock_mono_us() < until_us) {
		ledger_release_ballots(n->ledger);
		c->durable--;
		c->indexed--;
	}
	if (c->durable > 0)
		node_arm(n, w, clock_mono_ms());
}

static void on_build_paths(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;

	(void)loop;
	(void)events;
	if (!ballot_paths_build_some(n->closed_ballots->paths))
		node_arm(n, w, clock_mono_ms() + 1);
}

enum err closed_ballots_open(struct node *n, struct err_text *text)
{
	struct closed_ballots *c = mem_alloc(sizeof(*c));

	n->closed_ballots = c;
	ev_timer_init(&c->release, on_release, 0, 0);
	c->release.data = n;
	c->paths = ballot_paths_new(n->store);
	ev_timer_init(&c->build_paths, on_build_paths, 0, 0);
	c->build_paths.data = n;
	ledger_hold_ballots(n->ledger);
	c->repacker = repacker_new(n);
	c->retired = retired_fetch_new(n);
	return ballot_fetch_new(&c->fetch, n, text);
}

void closed_ballots_free(struct node *n)
{
	struct closed_ballots *c = n->closed_ballots;

	if (!c)
		return;
	ev_timer_stop(n->loop, &c->release);
	ev_timer_stop(n->loop, &c->build_paths);
	ballot_paths_free(c->paths);
	repacker_free(c->repacker);
	ballot_fetch_free(&c->fetch);
	retired_fetch_free(&c->retired);
	ballot_indexer_fini(&c->indexer);
	free(c);
	n->closed_ballots = NULL;
}

bool closed_ballots_index_some(struct node *n, struct store_batch *to,
			       uint32_t *votes)
{
	const struct governance *g = ledger_governance(n->ledger);
	struct closed_ballots *c = n->closed_ballots;
	uint32_t number = governance_unreleased(g, c->indexed);

	if (number == 0)
		return true;
	if (c->indexer.number == 0)
		ballot_indexer_init(&c->indexer, g, number);
	if (ballot_indexer_some(&c->indexer, ballot_index_put_batch, to)) {
		c->indexed++;
		++*votes;
	}
	return false;
}

void closed_ballots_on_durable(struct node *n, uint32_t votes)
{
	repacker_wake(n->closed_ballots->repacker);
	n->closed_ballots->durable += votes;
	if (votes > 0)
		node_arm(n, &n->closed_ballots->release, clock_mono_ms());
}

/* --- Peers --- */

void closed_ballots_on_request(struct node *n, const struct public_key *peer,
			       struct bytes body)
{
	uint8_t piece[BALLOT_MESSAGE_BYTES_MAX];
	struct vote_place from;
	struct reader r;
	struct writer w;
	struct retired_id id;
	struct bytes rest;

	if (retired_message_read(&id, &rest, body) && rest.size == 0) {
		retired_fetch_on_request(n, peer, id);
		return;
	}
	reader_init(&r, body.data, body.size);
	ballot_message_place_read(&r, &from);
	if (!reader_done(&r)) {
		net_peer_penalise(n->net, peer, MALFORMED_POINTS,
				  "sent a malformed request for ballots");
		return;
	}
	if (!serve_may_read(n, peer))
		return;
	writer_init(&w, piece, sizeof(piece));
	ballot_message_place_write(&w, &from);
	if (ballot_index_has(n->store, from.number) ||
	    ballot_message_fill(&w, n->store, from))
		w.size = BALLOT_MESSAGE_PLACE_BYTES;
	serve_charge(n, peer, w.size);
	if (net_send(n->net, peer, wire_kind_class(WIRE_BALLOTS), WIRE_BALLOTS,
		     piece, w.size))
		log_debug(NODE, "failed to send the ballots of proposal %u",
			  from.number);
}

void closed_ballots_on_piece(struct node *n, const struct public_key *peer,
			     struct bytes body)
{
	struct retired_id id;
	struct bytes record;

	if (retired_message_read(&id, &record, body))
		retired_fetch_on_response(n->closed_ballots->retired, peer, id,
					  record);
	else
		ballot_fetch_on_piece(n->closed_ballots->fetch, peer, body);
}

/* --- Readers --- */

enum err closed_ballots_get_retired(const struct node *n, uint8_t **data,
				    size_t *size, struct bytes key)
{
	struct retired_id id;

	if (!retired_key_read(&id, key))
		return ERR_NOT_FOUND;
	return retired_fetch_get(n->closed_ballots->retired, data, size, id);
}

uint32_t closed_ballots_lacking(const struct node *n)
{
	return ballot_fetch_lacking(n->closed_ballots->fetch);
}

enum err backend_closed_ready(void *ctx, uint32_t number, struct err_text *text)
{
	const struct node *n = ctx;

	if (!ballot_fetch_want(n->closed_ballots->fetch, number))
		return ERR_OK;
	return err_set(text, ERR_NOT_READY,
		       "the ballots of proposal %u have not been fetched from "
		       "peers yet (closed votes remaining: %u); retry, or "
		       "query a node that joined earlier",
		       number, closed_ballots_lacking(n));
}

struct telling {
	admin_record_sink *sink;
	void *arg;
};

static bool tell_record(void *context, const struct vote_place *place,
			struct bytes value)
{
	const struct telling *t = context;
	const uint64_t is_carried = place->kind == RECORD_CARRIED;
	struct governance_key key;

	return t->sink(t->arg, is_carried << 32 | place->account,
		       vote_place_key(&key, place), value);
}

enum err backend_closed_records(void *ctx, uint32_t number, uint64_t from,
				admin_record_sink *sink, void *arg)
{
	const struct node *n = ctx;
	const struct vote_place place = {
		number, from >> 32 ? RECORD_CARRIED : RECORD_BALLOT,
		(uint32_t)from};

	return ballot_index_each(n->store, place, tell_record,
				 &(struct telling){sink, arg});
}

enum err backend_closed_path(void *ctx, struct admin_bytes *record,
			     struct writer *path, uint32_t number,
			     uint32_t voter)
{
	struct node *n = ctx;
	const struct governance *g = ledger_governance(n->ledger);
	const struct vote_place place = {number, RECORD_BALLOT, voter};
	struct closed_ballots *c = n->closed_ballots;
	struct ballot_path found;
	const enum err e = ballot_paths_prove(c->paths, &found, place,
					      governance_closed(g, number),
					      governance_account_count(g));

	if (e == ERR_NOT_READY && !ev_is_active(&c->build_paths))
		node_arm(n, &c->build_paths, clock_mono_ms());
	if (e)
		return e;
	*record = (struct admin_bytes){found.record, found.size};
	statetree_proof_write(path, &found.proof);
	return ERR_OK;
}

enum err backend_closed_voters(void *ctx, uint32_t *out, uint32_t number,
			       uint32_t position, uint32_t count)
{
	const struct node *n = ctx;

	return ballot_index_voters(n->store, out, number, position, count);
}

enum err backend_closed_votes(void *ctx, struct ballot_search *votes)
{
	const struct node *n = ctx;

	return ballot_index_votes(n->store, votes);
}

enum err backend_signed_ballot(void *ctx, struct admin_bytes *out,
			       uint32_t number, uint32_t signer,
			       const struct ballot_record *ballot)
{
	const struct node *n = ctx;
	const struct store_key key =
		vote_signatures_key(number, signer, ballot);

	return blockstore_get(n->store, &key, &out->data, &out->size);
}

enum err backend_signed_delegations(void *ctx, uint32_t account,
				    uint64_t height, admin_tx_sink *sink,
				    void *arg)
{
	const struct node *n = ctx;

	return vote_signatures_each_delegation(n->store, account, height, sink,
					       arg);
}

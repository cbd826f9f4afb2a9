/* Download of the ballots of closed votes.
 *
 * Only the complete set of a vote's ballots can be verified, so all of it comes
 * from one peer, which is penalised if the root does not match. Pieces are
 * written to disk as they arrive, because a vote may not fit into memory. The
 * remains of a failed attempt are deleted before the next attempt. */
#include "node/sync/ballot_fetch.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "db/ballot_pages.h"
#include "db/ballot_root.h"
#include "db/stored_state.h"
#include "net/inflow.h"
#include "node/driver/drive.h"
#include "node/sync/ballot_message.h"
#include "node/sync/fetch_peer.h"

#include <stdlib.h>

#define REST_MS	 8u    /* pause after each write, unless a client waits */
#define HURRY_MS 1000u /* no pauses for this long after a client request */
#define IDLE_MS	 250u  /* while nothing can be done */
#define AGAIN_MS 500u  /* until a request is repeated */
/* A peer may average an eighth of the timeout for a piece. This limit is lower,
 * so that a peer that stays just in time does not also get the next vote. */
#define FAST_MS	     100u
#define SLICE_US     1000u
#define WIPE_RECORDS 1024u

enum fetch_step {
	FETCH_CHOOSE,
	FETCH_LOCAL, /* the store may have all of it but the indexes */
	FETCH_WIPE,
	FETCH_ASK,
	FETCH_WAIT,
	FETCH_INDEX,
	FETCH_DONE,
};

struct ballot_fetch {
	struct node *n;
	struct ev_timer timer; /* stopped during a write */
	struct vote_numbers lacking;
	uint32_t wanted; /* by a client; 0: none */
	uint64_t hurry_until_ms;
	uint32_t below; /* no peer had this vote, so try older votes; or 0 */

	enum fetch_step step;
	uint32_t number;
	struct ballot_root *root; /* Owned, as is the job. */
	struct write_job *job;
	struct vote_place wiped; /* up to here */
	/* A scan must skip deleted records and blocks the event loop meanwhile,
	 * so avoid scanning ranges that are known to be empty. */
	uint32_t stored;       /* upper bound on this vote's stored records */
	struct voters emptied; /* votes known to have no stored records */
	bool gives_up;	       /* on this vote, once it is wiped */
	struct ballot_indexer indexer;

	struct peer_rotation rotation;
	uint64_t credit_ms, asked_ms;
	uint64_t waited_ms, pieces; /* in this attempt */
	struct transfer_timer response;
	bool is_link_slow; /* a peer that kept sending has run out of time */
};

static void go_on(struct ballot_fetch *f, enum fetch_step step, uint64_t in_ms)
{
	f->step = step;
	node_arm(f->n, &f->timer, clock_mono_ms() + in_ms);
}

static void is_written(struct node *n, struct pending_write *w)
{
	struct ballot_fetch *f = w->subject;

	(void)n;
	if (!w->dropped)
		go_on(f, f->step,
		      clock_mono_ms() < f->hurry_until_ms ? 0 : REST_MS);
}

static void write_then(struct ballot_fetch *f, enum fetch_step step)
{
	f->step = step;
	ev_timer_stop(f->n->loop, &f->timer);
	drive_write(f->n, &f->job, is_written, f, NULL);
	f->job = write_job_new();
}

static void begin_anew(struct ballot_fetch *f)
{
	const struct governance *g = ledger_governance(f->n->ledger);

	ballot_root_free(&f->root);
	f->root = ballot_root_new(f->number, governance_closed(g, f->number));
	f->wiped = vote_place_first(f->number);
	f->credit_ms = f->rotation.timeout_ms;
	f->waited_ms = f->pieces = 0;
	store_batch_clear(&f->job->changes);
}

static void choose(struct ballot_fetch *f)
{
	uint32_t older = vote_numbers_below(&f->lacking, f->below);

	if (vote_numbers_has(&f->lacking, f->wanted))
		f->number = f->wanted;
	else
		f->number =
			f->lacking.list[(older ? older : f->lacking.count) - 1];
	f->wanted = 0;
	peer_rotation_begin_item(&f->rotation);
	f->gives_up = false;
	f->stored = voters_has(&f->emptied, f->number) ? 0 : UINT32_MAX;
	begin_anew(f);
	go_on(f, f->stored > 0 ? FETCH_LOCAL : FETCH_ASK, 0);
}

/* --- Locally stored records --- */

static void fail_to_read(struct ballot_fetch *f, enum err e)
{
	node_fail(f->n, e, "cannot read the ballots of proposal %u; %s",
		  f->number, e == ERR_IO ? NODE_CHECK_DISK : NODE_RENEW_STORE);
}

static void read_local(struct ballot_fetch *f)
{
	uint8_t piece[BALLOT_MESSAGE_BYTES_MAX];
	struct writer w;
	enum err e;
	bool good;

	writer_init(&w, piece, sizeof(piece));
	ballot_message_place_write(&w, &f->root->next);
	e = ballot_message_fill(&w, f->n->store, f->root->next);
	if (e) {
		fail_to_read(f, e);
		return;
	}
	good = ballot_message_each((struct bytes){piece, w.size},
				   ballot_root_add, f->root);
	if (good && w.size >= BALLOT_MESSAGE_BYTES_FULL) {
		go_on(f, FETCH_LOCAL, 1);
	} else if (f->root->state == BALLOT_ROOT_COMPLETE) {
		go_on(f, FETCH_INDEX, 0);
	} else {
		begin_anew(f);
		go_on(f, FETCH_WIPE, 0);
	}
}

static bool wipe_record(void *context, const struct vote_place *place,
			struct bytes value)
{
	struct ballot_fetch *f = context;
	struct governance_key room;
	const struct store_key key = key_state(vote_place_key(&room, place));

	(void)value;
	store_batch_delete(&f->job->changes, key.data, key.size);
	f->wiped = *place;
	return --f->stored > 0 && f->job->changes.count < WIPE_RECORDS;
}

static void wipe(struct ballot_fetch *f)
{
	enum err e = ERR_OK;

	if (f->stored > 0)
		e = ballot_pages_drop_pages(f->n->store, &f->job->changes,
					    f->number);
	if (!e && f->stored > 0 && f->job->changes.count == 0)
		e = ballot_index_each(f->n->store, f->wiped, wipe_record, f);
	if (e) {
		fail_to_read(f, e);
	} else if (f->job->changes.count > 0) {
		write_then(f, FETCH_WIPE);
	} else if (f->gives_up) {
		voters_add(&f->emptied, f->number);
		go_on(f, FETCH_CHOOSE, IDLE_MS);
	} else {
		f->stored = 0;
		go_on(f, FETCH_ASK, 0);
	}
}

/* --- Peers --- */

/* Give up on this peer. A vote that no peer serves must not block other
 * votes. */
static void leave_peer(struct ballot_fetch *f, enum rotation_failure why)
{
	begin_anew(f);
	go_on(f, FETCH_WIPE, 0);
	if (peer_rotation_fail(&f->rotation, why))
		return;
	if (peer_rotation_should_warn(&f->rotation, clock_mono_ms()))
		log_warn(NODE,
			 "no peer has served the ballots of proposal %u; "
			 "retrying; adding an older node with \"bcai-gov peer "
			 "add\" may help",
			 f->number);
	f->below = f->number;
	f->gives_up = true;
}

static void send_request(struct ballot_fetch *f)
{
	uint8_t body[BALLOT_MESSAGE_PLACE_BYTES];
	struct writer w;

	writer_init(&w, body, sizeof(body));
	ballot_message_place_write(&w, &f->root->next);
	transfer_timer_start(&f->response,
			     net_inflow(f->n->net, &f->rotation.peer), AGAIN_MS,
			     BALLOT_MESSAGE_BYTES_MAX);
	if (net_send(f->n->net, &f->rotation.peer,
		     wire_kind_class(WIRE_BALLOTS_REQUEST),
		     WIRE_BALLOTS_REQUEST, body, w.size) == ERR_PEER_DOWN)
		leave_peer(f, ROTATION_NOT_SERVED);
	else
		go_on(f, FETCH_WAIT, AGAIN_MS);
}

static void ask(struct ballot_fetch *f)
{
	f->asked_ms = clock_mono_ms();
	if (fetch_peer_find(&f->rotation, f->n))
		send_request(f);
	else
		go_on(f, FETCH_ASK, IDLE_MS);
}

/* Deduct the wait so far from the peer's time credit. Returns false if the
 * credit ran out and the peer was dropped. */
static bool is_in_time(struct ballot_fetch *f)
{
	uint64_t waited_ms = clock_mono_ms() - f->asked_ms;

	if (waited_ms > f->credit_ms) {
		f->is_link_slow |= f->pieces > 0;
		leave_peer(f, ROTATION_TIMED_OUT);
		return false;
	}
	f->asked_ms += waited_ms;
	f->waited_ms += waited_ms;
	f->credit_ms -= waited_ms;
	return true;
}

/* The first of several peers gets no time for the transfer, because a vote can
 * be large, and another peer may be faster. */
static uint64_t piece_allowance_ms(const struct ballot_fetch *f, size_t size)
{
	const struct transfer_pace pace = f->n->sync.pace;
	const uint64_t fixed_ms = f->rotation.timeout_ms / 8;
	const uint64_t transfer_ms = transfer_pace_ms(&pace, size);

	return (f->is_link_slow || f->rotation.peer_count == 1) &&
			       transfer_ms > fixed_ms
		       ? transfer_ms
		       : fixed_ms;
}

static void check_timeout(struct ballot_fetch *f)
{
	struct transfer_pace pace = f->n->sync.pace;

	if (!is_in_time(f))
		return;
	if (transfer_timer_expired(&f->response, &pace,
				   net_inflow(f->n->net, &f->rotation.peer)))
		send_request(f);
	else
		go_on(f, FETCH_WAIT, AGAIN_MS);
}

static void note_success(struct ballot_fetch *f)
{
	uint64_t piece_ms =
		(f->waited_ms + clock_mono_ms() - f->asked_ms) / f->pieces;
	char name[NODE_LABEL_BYTES];

	label_of_key(name, f->n, &f->rotation.peer);
	log_debug(NODE, "peer %s served the ballots of proposal %u", name,
		  f->number);
	f->is_link_slow &= piece_ms > FAST_MS;
	peer_rotation_succeed(&f->rotation, piece_ms);
}

static void blame(struct ballot_fetch *f)
{
	char name[NODE_LABEL_BYTES];

	label_of_key(name, f->n, &f->rotation.peer);
	log_warn(NODE,
		 "peer %s sent ballots for proposal %u that do not match the "
		 "counted ballots",
		 name, f->number);
	net_peer_penalise(f->n->net, &f->rotation.peer, FETCH_INVALID_POINTS,
			  "sent invalid ballots for a closed vote");
	leave_peer(f, ROTATION_NOT_SERVED);
}

static bool keep_record(void *context, const struct vote_place *place,
			struct bytes value)
{
	struct ballot_fetch *f = context;
	struct governance_key room;
	const struct store_key key = key_state(vote_place_key(&room, place));

	blockstore_put(&f->job->changes, &key, value.data, value.size);
	return ballot_root_add(f->root, place, value);
}

/* Other pieces are late, or respond to a repeated request. */
static bool is_awaited(const struct ballot_fetch *f,
		       const struct public_key *peer, struct bytes piece)
{
	struct vote_place place;
	struct reader r;

	reader_init(&r, piece.data, piece.size);
	ballot_message_place_read(&r, &place);
	return !r.bad && f->step == FETCH_WAIT &&
	       public_key_equal(peer, &f->rotation.peer) &&
	       place.number == f->number && place.kind == f->root->next.kind &&
	       place.account == f->root->next.account;
}

void ballot_fetch_on_piece(struct ballot_fetch *f,
			   const struct public_key *peer, struct bytes piece)
{
	if (!is_awaited(f, peer, piece))
		return;
	f->pieces++;
	if (piece.size == BALLOT_MESSAGE_PLACE_BYTES) { /* Peer lacks them. */
		leave_peer(f, ROTATION_NOT_SERVED);
	} else if (!ballot_message_each(piece, keep_record, f) ||
		   (f->root->state == BALLOT_ROOT_PARTIAL &&
		    piece.size < BALLOT_MESSAGE_BYTES_FULL)) {
		blame(f);
	} else if (f->root->state == BALLOT_ROOT_COMPLETE) {
		note_success(f);
		go_on(f, FETCH_INDEX, 0);
	} else if (is_in_time(f)) {
		f->credit_ms += piece_allowance_ms(f, piece.size);
		if (f->credit_ms > f->rotation.timeout_ms)
			f->credit_ms = f->rotation.timeout_ms;
		f->stored = f->root->taken;
		write_then(f, FETCH_ASK);
	}
}

/* --- Indexing a complete vote --- */

static void index_some(struct ballot_fetch *f)
{
	const uint64_t until_us = clock_mono_us() + SLICE_US;

	if (f->indexer.number == 0)
		ballot_root_put_index(f->root, &f->indexer);
	while (!ballot_indexer_some(&f->indexer, ballot_index_put_batch,
				    &f->job->changes)) {
		if (clock_mono_us() >= until_us) {
			go_on(f, FETCH_INDEX, 0);
			return;
		}
	}
	write_then(f, FETCH_DONE);
}

static void finish(struct ballot_fetch *f)
{
	ballot_root_free(&f->root);
	vote_numbers_remove(&f->lacking, f->number);
	if (f->lacking.count > 0)
		go_on(f, FETCH_CHOOSE, 0);
	else
		log_info(NODE, "fetched the ballots of all closed votes");
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct ballot_fetch *f = w->data;

	(void)loop;
	(void)events;
	if (f->n->stopping)
		return;
	switch (f->step) {
	case FETCH_CHOOSE:
		choose(f);
		break;
	case FETCH_LOCAL:
		read_local(f);
		break;
	case FETCH_WIPE:
		wipe(f);
		break;
	case FETCH_ASK:
		ask(f);
		break;
	case FETCH_WAIT:
		check_timeout(f);
		break;
	case FETCH_INDEX:
		index_some(f);
		break;
	case FETCH_DONE:
		finish(f);
		break;
	}
}

static enum err find_lacking(struct vote_numbers *out, struct store *s,
			     struct err_text *text)
{
	uint32_t count = 0;
	enum err e = stored_state_closed(s, out, text);

	for (uint32_t i = 0; !e && i < out->count; i++) {
		enum err has = ballot_index_has(s, out->list[i]);

		if (has == ERR_NOT_FOUND)
			out->list[count++] = out->list[i];
		else if (has)
			e = err_set(text, has,
				    "cannot read the index of closed votes");
	}
	out->count = count;
	return e;
}

enum err ballot_fetch_new(struct ballot_fetch **out, struct node *n,
			  struct err_text *text)
{
	struct ballot_fetch *f = mem_alloc(sizeof(*f));
	enum err e = find_lacking(&f->lacking, n->store, text);

	*out = f;
	f->n = n;
	f->job = write_job_new();
	peer_rotation_init(&f->rotation, FAST_MS);
	ev_timer_init(&f->timer, on_timer, 0, 0);
	f->timer.data = f;
	if (e || f->lacking.count == 0)
		return e;
	log_info(NODE,
		 "fetching ballots from peers; closed votes remaining: %u",
		 f->lacking.count);
	go_on(f, FETCH_CHOOSE, 0);
	return ERR_OK;
}

void ballot_fetch_free(struct ballot_fetch **f)
{
	struct ballot_fetch *old = *f;

	*f = NULL;
	ev_timer_stop(old->n->loop, &old->timer);
	ballot_indexer_fini(&old->indexer);
	ballot_root_free(&old->root);
	write_job_free(&old->job);
	voters_fini(&old->emptied);
	free(old->lacking.list);
	free(old);
}

uint32_t ballot_fetch_lacking(const struct ballot_fetch *f)
{
	return f->lacking.count;
}

bool ballot_fetch_want(struct ballot_fetch *f, uint32_t number)
{
	if (!vote_numbers_has(&f->lacking, number))
		return false;
	f->wanted = number;
	f->hurry_until_ms = clock_mono_ms() + HURRY_MS;
	return true;
}

/* Download and serving of retired records.
 *
 * The fetcher examines all retired records in passes, and requests each lacking
 * record in one message. A record is verified before it is written, so an
 * interrupted download leaves nothing to clean up. After a pass that left
 * nothing lacking, a mark in the store saves the pass at later starts. */
#include "node/sync/retired_fetch.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/protocol.h"
#include "counting/encoding.h"
#include "net/inflow.h"
#include "node/driver/drive.h"
#include "node/sync/ballot_message.h"
#include "node/sync/fetch_peer.h"
#include "node/sync/serve.h"

#include <stdlib.h>
#include <string.h>

#define SLICE_US 1000u
#define REST_MS	 2u    /* after a write or a slice, unless a client waits */
#define IDLE_MS	 250u  /* without a peer, or during a long response */
#define PASS_MS	 5000u /* between passes */
/* A peer that responds within this time also gets the next request. */
#define FAST_MS	   250u
#define WANTED_MAX 32u

_Static_assert(BALLOT_MESSAGE_PLACE_BYTES + GOVERNANCE_RECORD_BYTES_MAX <=
		       LIMIT_MESSAGE_BYTES,
	       "a record fits into one message");
_Static_assert(BALLOT_MESSAGE_PLACE_BYTES +
			       COUNT_RESULT_BYTES(COUNT_OPTIONS_MAX) <=
		       LIMIT_MESSAGE_BYTES,
	       "the result of a count fits into one message");

/* Reasons come first, because lists of proposals show them. */
static const uint8_t KINDS[] = {RECORD_REASON,	    RECORD_TEXTS,
				RECORD_ACTIONS,	    RECORD_COUNT_RESULT,
				RECORD_ANCHOR_PAGE, RECORD_PART};

enum fetch_step { FETCH_CHOOSE, FETCH_ASK, FETCH_WAIT, FETCH_WRITE };

struct retired_fetch {
	struct node *n;
	struct ev_timer timer; /* stopped during a write, and when idle */
	enum fetch_step step;

	struct {
		bool running;
		size_t kind;	/* index into KINDS */
		uint32_t next;	/* number; counts down to 0 */
		uint32_t index; /* of the next part of that number */
		bool found;	/* any retired record */
		bool missed;	/* no peer served some record */
	} pass;
	struct retired_id wanted[WANTED_MAX]; /* by clients, oldest first */
	size_t wanted_count;
	uint64_t fetched;

	struct retired_id id; /* being fetched */
	struct peer_rotation rotation;
	uint64_t asked_ms;
	struct transfer_timer response;
};

static bool is_same(struct retired_id a, struct retired_id b)
{
	return a.kind == b.kind && a.number == b.number && a.index == b.index;
}

/* ---- Messages ---- */

bool retired_message_read(struct retired_id *id, struct bytes *record,
			  struct bytes body)
{
	struct reader r;

	reader_init(&r, body.data, body.size);
	id->number = read_u32(&r);
	id->kind = read_u8(&r);
	id->index = read_u32(&r);
	record->size = reader_left(&r);
	record->data = read_lend(&r, record->size);
	return !r.bad && (id->index == 0 || id->kind == RECORD_PART) &&
	       retired_kind_is_known(id->kind);
}

static enum err send_message(struct node *n, const struct public_key *peer,
			     enum wire_kind kind, struct retired_id id,
			     struct bytes record)
{
	const struct vote_place place = {id.number, id.kind, id.index};
	const size_t size = BALLOT_MESSAGE_PLACE_BYTES + record.size;
	struct writer w;
	enum err e;

	writer_init(&w, mem_resize(NULL, size), size);
	ballot_message_place_write(&w, &place);
	if (record.size > 0)
		write_bytes(&w, record.data, record.size);
	e = net_send(n->net, peer, wire_kind_class(kind), kind, w.data, w.size);
	free(w.data);
	return e;
}

void retired_fetch_on_request(struct node *n, const struct public_key *peer,
			      struct retired_id id)
{
	uint8_t *data;
	size_t size = 0;

	if (!serve_may_read(n, peer))
		return;
	if (retired_get(n->store, &data, &size, id))
		size = 0;
	serve_charge(n, peer, BALLOT_MESSAGE_PLACE_BYTES + size);
	if (send_message(n, peer, WIRE_BALLOTS, id, (struct bytes){data, size}))
		log_debug(NODE, "failed to send %s %u", retired_name(id),
			  id.number);
	free(data);
}

/* ---- Choosing the next record ---- */

static void go_on(struct retired_fetch *f, enum fetch_step step, uint64_t in_ms)
{
	f->step = step;
	node_arm(f->n, &f->timer, clock_mono_ms() + in_ms);
}

static void on_written(struct node *n, struct pending_write *w)
{
	struct retired_fetch *f = w->subject;

	(void)n;
	if (!w->dropped)
		go_on(f, FETCH_CHOOSE, f->wanted_count > 0 ? 0 : REST_MS);
}

static void write_value(struct retired_fetch *f, struct store_key key,
			struct bytes value)
{
	struct write_job *job = write_job_new();

	blockstore_put(&job->changes, &key, value.data, value.size);
	f->step = FETCH_WRITE;
	ev_timer_stop(f->n->loop, &f->timer);
	drive_write(f->n, &job, on_written, f, NULL);
}

static void begin_kind(struct retired_fetch *f, size_t kind)
{
	const struct governance *g = ledger_governance(f->n->ledger);

	f->pass.kind = kind;
	f->pass.next = KINDS[kind] == RECORD_ANCHOR_PAGE
			       ? governance_anchor_pages(g)
			       : governance_proposal_count(g);
}

static void end_pass(struct retired_fetch *f)
{
	if (f->pass.missed) {
		f->pass.missed = false;
		begin_kind(f, 0);
		go_on(f, FETCH_CHOOSE, PASS_MS);
		return;
	}
	f->pass.running = false;
	if (f->fetched > 0)
		log_info(NODE, "fetched the texts of all ended proposals and "
			       "all old anchors");
	if (f->pass.found)
		write_value(f, key_retired_complete(),
			    (struct bytes){(const uint8_t *)"", 0});
}

/* Start to fetch the record, unless the store has it or does not need it. */
static bool begin_record(struct retired_fetch *f, struct retired_id id)
{
	uint8_t *data;
	size_t size;
	const enum err e = retired_get(f->n->store, &data, &size, id);

	free(data);
	f->pass.found |= e != ERR_NOT_FOUND;
	if (e == ERR_OK || e == ERR_NOT_FOUND)
		return false;
	if (e != ERR_NOT_READY)
		log_warn(STORAGE, "cannot read %s %u: %s; fetching it again",
			 retired_name(id), id.number, error_info(e)->sentence);
	f->id = id;
	peer_rotation_begin_item(&f->rotation);
	go_on(f, FETCH_ASK, 0);
	return true;
}

static struct retired_id take_wanted(struct retired_fetch *f)
{
	const struct retired_id id = f->wanted[0];

	memmove(f->wanted, f->wanted + 1, --f->wanted_count * sizeof(id));
	return id;
}

static struct retired_id take_next(struct retired_fetch *f)
{
	const struct retired_id id = {KINDS[f->pass.kind], f->pass.next,
				      f->pass.index};
	struct retired_id next = id;
	const bool has_more = retired_next_part(f->n->store, &next);

	f->pass.index = has_more ? next.index : 0;
	f->pass.next -= !has_more;
	return id;
}

static void choose(struct retired_fetch *f)
{
	const uint64_t until_us = clock_mono_us() + SLICE_US;

	while (clock_mono_us() < until_us) {
		if (f->wanted_count > 0) {
			if (begin_record(f, take_wanted(f)))
				return;
		} else if (!f->pass.running) {
			return;
		} else if (f->pass.next > 0) {
			if (begin_record(f, take_next(f)))
				return;
		} else if (f->pass.kind + 1 < sizeof(KINDS)) {
			begin_kind(f, f->pass.kind + 1);
		} else {
			end_pass(f);
			return;
		}
	}
	go_on(f, FETCH_CHOOSE, REST_MS);
}

/* ---- Peers ---- */

/* A record that no peer serves must not block the other records. */
static void leave_peer(struct retired_fetch *f, enum rotation_failure why)
{
	if (peer_rotation_fail(&f->rotation, why)) {
		go_on(f, FETCH_ASK, 0);
		return;
	}
	if (peer_rotation_should_warn(&f->rotation, clock_mono_ms()))
		log_warn(NODE,
			 "no peer has served %s %u; adding an older node with "
			 "\"bcai-gov peer add\" may help",
			 retired_name(f->id), f->id.number);
	f->pass.missed = true;
	go_on(f, FETCH_CHOOSE, IDLE_MS);
}

static void begin_waiting(struct retired_fetch *f)
{
	transfer_timer_start(&f->response,
			     net_inflow(f->n->net, &f->rotation.peer),
			     f->rotation.timeout_ms,
			     f->id.kind == RECORD_COUNT_RESULT
				     ? COUNT_RESULT_BYTES(COUNT_OPTIONS_MAX)
				     : GOVERNANCE_RECORD_BYTES_MAX);
	go_on(f, FETCH_WAIT, f->rotation.timeout_ms);
}

static void check_timeout(struct retired_fetch *f)
{
	if (sync_is_overdue(f->n, &f->response, &f->rotation.peer))
		leave_peer(f, ROTATION_TIMED_OUT);
	else
		go_on(f, FETCH_WAIT, IDLE_MS);
}

static void ask(struct retired_fetch *f)
{
	f->asked_ms = clock_mono_ms();
	if (!fetch_peer_find(&f->rotation, f->n))
		go_on(f, FETCH_ASK, IDLE_MS);
	else if (send_message(f->n, &f->rotation.peer, WIRE_BALLOTS_REQUEST,
			      f->id, (struct bytes){NULL, 0}))
		leave_peer(f, ROTATION_NOT_SERVED);
	else
		begin_waiting(f);
}

static void blame(struct retired_fetch *f)
{
	char name[NODE_LABEL_BYTES];

	log_warn(NODE, "peer %s sent an invalid copy of %s %u",
		 label_of_key(name, f->n, &f->rotation.peer),
		 retired_name(f->id), f->id.number);
	net_peer_penalise(f->n->net, &f->rotation.peer, FETCH_INVALID_POINTS,
			  "sent an invalid retired record");
}

void retired_fetch_on_response(struct retired_fetch *f,
			       const struct public_key *peer,
			       struct retired_id id, struct bytes record)
{
	enum err e = ERR_NOT_FOUND;

	if (f->step != FETCH_WAIT || !is_same(id, f->id) ||
	    !public_key_equal(peer, &f->rotation.peer))
		return;
	if (record.size > 0)
		e = retired_verify(f->n->store, id, record);
	if (e == ERR_CHECK_FAILED)
		blame(f);
	if (e) {
		leave_peer(f, ROTATION_NOT_SERVED);
		return;
	}
	peer_rotation_succeed(&f->rotation, clock_mono_ms() - f->asked_ms);
	f->fetched++;
	write_value(f, key_retired(id), record);
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct retired_fetch *f = w->data;

	(void)loop;
	(void)events;
	if (f->n->stopping)
		return;
	switch (f->step) {
	case FETCH_CHOOSE:
		choose(f);
		break;
	case FETCH_ASK:
		ask(f);
		break;
	case FETCH_WAIT:
		check_timeout(f);
		break;
	case FETCH_WRITE:
		break;
	}
}

/* ---- Readers ---- */

static void want(struct retired_fetch *f, struct retired_id id)
{
	for (size_t i = 0; i < f->wanted_count; i++) {
		if (is_same(f->wanted[i], id))
			return;
	}
	if (f->wanted_count < WANTED_MAX)
		f->wanted[f->wanted_count++] = id;
	if (f->step == FETCH_CHOOSE)
		go_on(f, FETCH_CHOOSE, 0);
}

enum err retired_fetch_get(struct retired_fetch *f, uint8_t **data,
			   size_t *size, struct retired_id id)
{
	const enum err e = retired_get(f->n->store, data, size, id);

	if (e == ERR_NOT_READY || e == ERR_DATA_DAMAGED)
		want(f, id);
	return e;
}

/* ---- Start and end ---- */

struct retired_fetch *retired_fetch_new(struct node *n)
{
	const struct store_key mark = key_retired_complete();
	const uint64_t height = ledger_last_block(n->ledger)->height;
	struct retired_fetch *f = mem_alloc(sizeof(*f));

	f->n = n;
	peer_rotation_init(&f->rotation, FAST_MS);
	ev_timer_init(&f->timer, on_timer, 0, 0);
	f->timer.data = f;
	/* The node itself stores all records that are retired from now on. */
	f->pass.running =
		governance_protocol(ledger_governance(n->ledger), height) >=
			PROTOCOL_RETIRED_RECORDS &&
		!blockstore_has(n->store, &mark);
	if (f->pass.running) {
		begin_kind(f, 0);
		go_on(f, FETCH_CHOOSE, 0);
	}
	return f;
}

void retired_fetch_free(struct retired_fetch **f)
{
	if (*f)
		ev_timer_stop((*f)->n->loop, &(*f)->timer);
	free(*f);
	*f = NULL;
}

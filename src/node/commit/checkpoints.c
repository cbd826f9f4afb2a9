/* Checkpoints: compute, sign, collect, compare. A quorum that signed another
 * state than ours stops the node: it must not go on telling people things.
 *
 * Each checkpoint has a note in the store until its certificate is there
 * (db/checkpoint_note.h). The newest checkpoints collect votes in slots. The
 * others, which include all that were open at a restart, are requested from
 * peers one at a time. A validator that lacks the certificate too responds with
 * its vote, so the requester can form the certificate. SPEC ledger 6.1. */
#include "node/commit/checkpoints.h"

#include "node/api/events.h"
#include "node/commit/commit.h"
#include "node/commit/local_anchors.h"
#include "node/commit/lost_votes.h"
#include "node/driver/drive.h"
#include "node/state.h"
#include "node/sync/sync.h"

#include "admin/server/public.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "db/checkpoint_note.h"
#include "net/codec.h"
#include "node/commit/certified_state.h"
#include "node/mempool/forward.h"
#include "node/monitor/hooks.h"
#include "node/sync/snapshots.h"

#include <stdlib.h>
#include <string.h>

/* Heights whose votes are being collected; each one computed here. */
#define SLOTS 64u
/* A certificate that did not form here by then is asked for. */
#define ASK_AFTER_MS 1500
/* So many peers in a row, before it is another one's turn. */
#define ASK_PEERS 3u
/* Stored certificates looked at in a second. */
#define LOOK_MAX 256u
/* With nothing noted there is nothing to look for. What nobody has, as after a
 * stop of all, is asked for less and less, down to this. */
#define REST_MS 60000u

#define WAITERS_MAX 128u
/* Votes kept of each validator for heights that this node has not reached. They
 * cover a lag of two seconds at the default rate of checkpoints. */
#define AHEAD_MAX 8u

/* A peer that has requested a certificate before it was stored. */
struct waiter {
	struct public_key peer;
	uint64_t height; /* 0: free */
};

struct slot {
	struct checkpoint_votes votes; /* height 0: free */
	bool certified;
	bool early;
	bool polled;		    /* the request went to all validators */
	struct checkpoint_vote own; /* height 0: not signed */
	uint64_t asked_ms;
	uint32_t requests; /* so far; selects the next peer */
};

/* One that is missing and has no slot. */
struct wanted {
	uint64_t height;    /* 0: none */
	struct hash digest; /* zeros: not known */
	uint64_t asked_ms;
	size_t asked; /* peers */
	size_t peers; /* there are */
	/* Used if this node is a validator of its epoch and has its record. */
	struct slot slot;
	bool attested; /* its note allows a new signature */
};

struct checkpoints_state {
	struct lasting other_state, two_checkpoints;
	struct slot slots[SLOTS];
	/* For heights not reached here, the newest first; height 0: none. */
	struct checkpoint_vote ahead[VOTERS_MAX][AHEAD_MAX];
	uint64_t certified_height; /* the highest */
	struct wanted wanted;
	struct waiter waiters[WAITERS_MAX];
	size_t waiters_added;
	struct lost_votes lost_votes;
	size_t turn;   /* whose it is to be asked */
	size_t passes; /* over all missing certificates */
	uint64_t rests_until_ms;
	uint64_t rest_ms;     /* the last one, unless something came since */
	uint64_t first_own;   /* computed since the start; 0: none yet */
	bool all_noted;	      /* also those from before there were notes */
	uint64_t looked_from; /* height of the last one looked at for that */
};

void checkpoints_init(struct node *n)
{
	n->checkpoints = mem_alloc(sizeof(*n->checkpoints));
}

void checkpoints_fini(struct node *n)
{
	lost_votes_fini(&n->checkpoints->lost_votes);
	free(n->checkpoints);
	n->checkpoints = NULL;
}

static struct slot *find_slot(struct node *n, uint64_t height)
{
	for (unsigned i = 0; i < SLOTS; i++) {
		struct slot *s = &n->checkpoints->slots[i];

		if (s->votes.height == height && height > 0)
			return s;
	}
	return NULL;
}

static bool is_stored(struct node *n, struct store_key key)
{
	uint8_t *raw;
	size_t size;

	if (blockstore_get(n->store, &key, &raw, &size) != ERR_OK)
		return false;
	free(raw);
	return true;
}

static void end_rest(struct node *n)
{
	n->checkpoints->rests_until_ms = n->checkpoints->rest_ms = 0;
}

/* Note a checkpoint of which only the height is known. */
static void note_missing(struct node *n, uint64_t height)
{
	struct store_key key = key_missing_checkpoint(height);
	struct write_job *job = write_job_new();
	const struct hash unknown = {{0}};

	blockstore_put(&job->changes, &key, unknown.b, HASH_BYTES);
	drive_write(n, &job, NULL, NULL, NULL);
	end_rest(n);
}

bool checkpoints_sign(struct node *n, struct signature *out,
		      const struct checkpoint *own)
{
	uint8_t message[CHECKPOINT_SIGN_BYTES];
	struct hash digest;

	checkpoint_digest(&digest, &n->genesis_hash, own);
	checkpoint_sign_bytes(message, &digest);
	return signer_sign(n->signer, out, SIGNER_CHECKPOINT,
			   (struct bytes){message, sizeof(message)});
}

/* Writes are ordered, so the note is durable before the next block is. Until
 * then, a restart computes the checkpoint again from the stored state. */
static void note_own(struct node *n, const struct checkpoint *own)
{
	struct write_job *job = write_job_new();
	struct signature signature;
	const bool votes = epoch_me(n, own->epoch) != CONSENSUS_OBSERVER;

	if (votes && !checkpoints_sign(n, &signature, own))
		checkpoint_note_attest(&signature, n->key, &n->genesis_hash,
				       own);
	checkpoint_note_put(&job->changes, &n->genesis_hash, own,
			    votes ? &signature : NULL);
	drive_write_later(n, &job, NULL, NULL);
}

/* There is a checkpoint at this height: true when nothing was known of it. What
 * was computed since the start has a note already. */
static bool note_if_missing(struct node *n, uint64_t height)
{
	uint64_t own = n->checkpoints->first_own;

	/* Read the note first, because the writer thread can replace it with
	 * the certificate between the two reads. */
	if (height <= commit_base(n) || (own > 0 && height >= own) ||
	    is_stored(n, key_missing_checkpoint(height)) ||
	    is_stored(n, key_checkpoint(height)))
		return false;
	note_missing(n, height);
	return true;
}

/* A slot for what was computed; it takes the lowest's place. */
static struct slot *make_slot(struct node *n, const struct checkpoint *own)
{
	struct slot *lowest = &n->checkpoints->slots[0];

	for (unsigned i = 1; i < SLOTS; i++) {
		struct slot *s = &n->checkpoints->slots[i];

		if (s->votes.height < lowest->votes.height)
			lowest = s;
	}
	if (lowest->votes.has_own && !lowest->certified)
		end_rest(n);
	if (n->checkpoints->first_own == 0)
		n->checkpoints->first_own = own->height;
	memset(lowest, 0, sizeof(*lowest));
	checkpoint_votes_init(&lowest->votes, own->height);
	checkpoint_votes_set_own(&lowest->votes, &n->genesis_hash, own);
	lowest->asked_ms = clock_mono_ms();
	return lowest;
}

/* Returns false if the certificate is not stored. */
static bool send_certificate(struct node *n, const struct public_key *peer,
			     uint64_t height)
{
	const struct store_key key = key_checkpoint(height);
	uint8_t *raw;
	size_t size;

	if (blockstore_get(n->store, &key, &raw, &size) != ERR_OK)
		return false;
	if (net_send(n->net, peer, wire_kind_class(WIRE_CHECKPOINT),
		     WIRE_CHECKPOINT, raw, size) != ERR_OK)
		log_debug(NET, "failed to send a checkpoint");
	free(raw);
	return true;
}

/* Replace the peer's earlier request, or else the oldest entry. */
static void add_waiter(struct node *n, const struct public_key *peer,
		       uint64_t height)
{
	struct checkpoints_state *c = n->checkpoints;
	size_t i = 0;

	while (i < WAITERS_MAX && !public_key_equal(&c->waiters[i].peer, peer))
		i++;
	if (i == WAITERS_MAX)
		i = c->waiters_added++ % WAITERS_MAX;
	c->waiters[i] = (struct waiter){*peer, height};
}

static void serve_waiters(struct node *n, uint64_t height)
{
	for (size_t i = 0; i < WAITERS_MAX; i++) {
		struct waiter *w = &n->checkpoints->waiters[i];

		if (w->height == height &&
		    send_certificate(n, &w->peer, height))
			w->height = 0;
	}
}

/* Not earlier: who asks for the latest reads it from the store. */
static void on_stored(struct node *n, struct pending_write *w)
{
	uint64_t *height = w->subject;

	if (!w->dropped && *height > n->checkpoints->certified_height)
		n->checkpoints->certified_height = *height;
	if (!w->dropped) {
		certified_state_on_certificate(n, *height);
		serve_waiters(n, *height);
	}
	/* Receipts and proofs change now, after the checkpoint's event. */
	if (!w->dropped && n->admin)
		admin_public_invalidate(n->admin);
	free(height);
}

static void store_certificate(struct node *n,
			      const struct checkpoint_certificate *c)
{
	const struct slot *s = find_slot(n, c->checkpoint.height);
	struct store_key key = key_checkpoint(c->checkpoint.height);
	struct write_job *job = write_job_new();
	size_t size = checkpoint_certificate_size(c);
	uint8_t *raw = mem_alloc(size);
	struct writer w;

	writer_init(&w, raw, size);
	checkpoint_certificate_write(&w, c);
	assert(!w.bad);
	blockstore_put(&job->changes, &key, raw, w.size);
	key = key_missing_checkpoint(c->checkpoint.height);
	store_batch_delete(&job->changes, key.data, key.size);
	drive_write(n, &job, on_stored,
		    mem_copy(&c->checkpoint.height, sizeof(uint64_t)), NULL);
	free(raw);
	if (!s || !s->early)
		local_anchors_keep(n, &c->checkpoint);
}

static void take_wanted(struct node *n, const struct checkpoint_certificate *c);
static void poll_validators(struct node *n, struct slot *s,
			    const struct public_key *except);
static size_t request(struct node *n, uint64_t height, size_t turn,
		      struct public_key *chosen);

static void certify(struct node *n, struct slot *s)
{
	struct signature signatures[VOTERS_MAX];
	struct checkpoint_certificate c;

	s->certified = true;
	checkpoint_votes_certificate(&c, signatures, &s->votes);
	if (s == &n->checkpoints->wanted.slot) {
		take_wanted(n, &c);
		return;
	}
	store_certificate(n, &c);
	note_if_missing(n, c.checkpoint.previous);
	log_debug(LEDGER, "checkpoint %llu is certified",
		  (unsigned long long)s->votes.height);
	backend_publish_checkpoint(n, &c.checkpoint);
}

/* Whoever has left since still signs those of its epoch. */
static uint32_t epoch_of(const struct slot *s)
{
	return s->votes.own.epoch;
}

/* Such a node signs no blocks, so another history need not stop it. */
static bool is_passive(const struct node *n)
{
	return !node_is_validator(n) || n->recovery.is_outvoted;
}

static void look(struct node *n, struct slot *s)
{
	struct electorate room;
	const struct electorate *voters = epoch_voters(n, epoch_of(s), &room);

	if (s->certified || !voters || s->votes.height < commit_base(n))
		return;
	switch (checkpoint_votes_status(&s->votes, voters)) {
	case CHECKPOINT_OPEN:
		break;
	case CHECKPOINT_CERTIFIED:
		certify(n, s);
		break;
	case CHECKPOINT_DIVERGED:
		if (is_passive(n) && history_conflict(n) > 0)
			break;
		node_fail(n, ERR_ROOT_DIVERGED,
			  "this node's state at height %llu differs from the "
			  "state that a quorum signed; copy db for analysis, "
			  "then " NODE_RENEW_STORE,
			  (unsigned long long)s->votes.height);
		break;
	}
}

static void tell_vote(struct node *n, const struct checkpoint_vote *v)
{
	uint8_t raw[CHECKPOINT_VOTE_BYTES];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	checkpoint_vote_write(&w, v);
	assert(!w.bad);
	net_broadcast_peers(n->net, wire_kind_class(WIRE_CHECKPOINT_VOTE),
			    WIRE_CHECKPOINT_VOTE, raw, w.size);
}

/* The note was written before the token had signed, so it is written again. */
static bool sign_with_token(struct node *n, struct slot *s, uint32_t me)
{
	struct checkpoint_vote v = {.epoch = epoch_of(s),
				    .height = s->votes.height,
				    .digest = s->votes.own_digest,
				    .voter = me};

	if (!checkpoints_sign(n, &v.signature, &s->votes.own))
		return false;
	s->own = v;
	if (!s->certified)
		note_own(n, &s->votes.own);
	return true;
}

static void vote(struct node *n, struct slot *s)
{
	uint32_t me = epoch_me(n, epoch_of(s));
	enum err e;

	if (me == CONSENSUS_OBSERVER)
		return;
	if (!secret_key_token(n->key))
		checkpoint_vote_sign(&s->own, n->key, me, &n->genesis_hash,
				     &s->votes.own);
	else if (s->own.height > 0 || !sign_with_token(n, s, me))
		return;
	e = checkpoint_votes_add(&s->votes, &s->own);
	assert(e == ERR_OK);
	tell_vote(n, &s->own);
}

/* What was said may have been lost on its way to too many. */
static void vote_again(struct node *n, const struct slot *s)
{
	if (s->own.height > 0)
		tell_vote(n, &s->own);
}

/* Cast the vote that the token had not signed before a restart, or before the
 * checkpoint lost its slot. */
static void vote_on_wanted(struct node *n)
{
	struct wanted *w = &n->checkpoints->wanted;

	if (w->attested && w->height > commit_base(n))
		vote(n, &w->slot);
}

void checkpoints_on_signature(struct node *n)
{
	for (unsigned i = 0; i < SLOTS; i++) {
		struct slot *s = &n->checkpoints->slots[i];

		if (!s->votes.has_own || s->certified || s->own.height > 0 ||
		    s->votes.height > commit_durable_height(n) ||
		    s->votes.height < commit_base(n))
			continue;
		vote(n, s);
		look(n, s);
	}
	vote_on_wanted(n);
	if (n->checkpoints->wanted.attested)
		look(n, &n->checkpoints->wanted.slot);
	lost_votes_on_signature(&n->checkpoints->lost_votes);
}

static bool differs(const struct slot *s, const struct checkpoint_vote *v)
{
	return !hash_equal(&v->digest, &s->votes.own_digest);
}

static void add_vote(struct node *n, struct slot *s,
		     const struct checkpoint_vote *v)
{
	char label[NODE_LABEL_BYTES];

	if (differs(s, v)) {
		monitor_on_mismatch(n, v->height, v->epoch, v->voter);
		if (lasting_is_due(&n->checkpoints->other_state,
				   clock_mono_ms()))
			log_warn(LEDGER,
				 "validator %s signed a checkpoint at height "
				 "%llu that differs from this node's state",
				 label_of_voter(label, n, v->epoch, v->voter),
				 (unsigned long long)v->height);
	}
	if (checkpoint_votes_add(&s->votes, v) == ERR_EQUIVOCATION &&
	    lasting_is_due(&n->checkpoints->two_checkpoints, clock_mono_ms()))
		log_warn(LEDGER,
			 "validator %s signed two conflicting checkpoints at "
			 "height %llu",
			 label_of_voter(label, n, v->epoch, v->voter),
			 (unsigned long long)v->height);
}

/* The block is durable and its checkpoint computed, whichever came first. */
static void open_vote(struct node *n, struct slot *s)
{
	vote(n, s);
	for (uint32_t i = 0; i < VOTERS_MAX * AHEAD_MAX; i++) {
		const struct checkpoint_vote *v =
			&n->checkpoints->ahead[i / AHEAD_MAX][i % AHEAD_MAX];

		if (v->height == s->votes.height && v->epoch == epoch_of(s))
			add_vote(n, s, v);
	}
	look(n, s);
	if (s->certified || node_is_validator(n) || !n->net ||
	    forward_reaches_quorum(n))
		return;
	/* Too few votes will arrive, and receipts wait for the certificate. */
	for (size_t i = 0, peers = 1; i < peers && i < ASK_PEERS; i++)
		peers = request(n, s->votes.height, i, NULL);
}

/* The digest of the checkpoint's stored certificate, if there is any. */
static bool get_certified(struct node *n, struct hash *out, uint64_t height)
{
	const struct store_key key = key_checkpoint(height);
	struct checkpoint c;
	struct reader r;
	uint8_t *raw;
	size_t size;

	if (blockstore_get(n->store, &key, &raw, &size) != ERR_OK)
		return false;
	reader_init(&r, raw, size);
	checkpoint_read(&r, &c);
	free(raw);
	checkpoint_digest(out, &n->genesis_hash, &c);
	return true;
}

/* The first checkpoint after a start may have been computed and signed before.
 * Stops the node and returns false if the result differs now, because a second
 * vote would conflict with the first. */
static bool repeats_earlier(struct node *n, const struct checkpoint *own,
			    bool *certified)
{
	struct checkpoint_note earlier;
	struct hash digest;

	(void)checkpoint_note_get(n->store, &earlier, &n->genesis_hash,
				  own->height);
	*certified = get_certified(n, &earlier.digest, own->height);
	checkpoint_digest(&digest, &n->genesis_hash, own);
	if (hash_is_zero(&earlier.digest) ||
	    hash_equal(&earlier.digest, &digest))
		return true;
	node_fail(n, ERR_ROOT_DIVERGED,
		  "this node's state at height %llu differs from the "
		  "checkpoint that it stored before its restart; copy db for "
		  "analysis, then " NODE_RENEW_STORE,
		  (unsigned long long)own->height);
	return false;
}

void checkpoints_after_block(struct node *n)
{
	bool certified = false;
	struct checkpoint own;
	struct slot *s;

	if (!ledger_checkpoint(n->ledger, &own))
		return;
	if (n->checkpoints->first_own == 0 &&
	    !repeats_earlier(n, &own, &certified))
		return;
	if (certified)
		note_if_missing(n, own.previous);
	else
		note_own(n, &own);
	snapshots_on_checkpoint(n, &own);
	certified_state_on_checkpoint(n, own.height);
	s = make_slot(n, &own);
	s->certified = certified;
	s->early = ledger_checkpoint_is_early(n->ledger);
	if (own.height <= commit_durable_height(n))
		open_vote(n, s);
}

void checkpoints_on_durable(struct node *n, uint64_t height)
{
	struct slot *s = find_slot(n, height);

	if (s)
		open_vote(n, s);
}

/* A vote worth the check of its signature goes here: to the votes of a height
 * computed here, or to its voter's place among those for later. Its index is
 * one of that epoch alone. */
static bool is_wanted(struct node *n, const struct checkpoint_vote *v,
		      const struct electorate *voters, struct slot **slot)
{
	const struct checkpoint_vote *ahead;

	*slot = find_slot(n, v->height);
	if (!*slot && v->height > 0 &&
	    v->height == n->checkpoints->wanted.slot.votes.height)
		*slot = &n->checkpoints->wanted.slot;
	if (v->epoch != (*slot ? epoch_of(*slot) : n->voters.epoch))
		return false;
	if (!voters || v->voter >= voters->count ||
	    v->voter == epoch_me(n, v->epoch))
		return false; /* Ours are made here. */
	if (*slot)
		return (!(*slot)->certified || differs(*slot, v)) &&
		       !voter_set_has(&(*slot)->votes.voted, v->voter);
	ahead = &n->checkpoints->ahead[v->voter][0];
	/* The root of the last block may still be in the making. */
	return v->height >= ledger_last_block(n->ledger)->height &&
	       (v->height > ahead->height || v->epoch != ahead->epoch);
}

void checkpoints_on_vote(struct node *n, const struct public_key *peer,
			 struct bytes body)
{
	const struct electorate *voters;
	struct electorate room;
	struct checkpoint_vote v;
	struct reader r;
	struct slot *s;

	reader_init(&r, body.data, body.size);
	checkpoint_vote_read(&r, &v);
	if (!reader_done(&r)) {
		net_peer_penalise(n->net, peer, 20,
				  "sent a malformed checkpoint vote");
		return;
	}
	voters = epoch_voters(n, v.epoch, &room);
	/* Height and epoch are not signed: only the voter can vouch for them.
	 */
	if (!is_wanted(n, &v, voters, &s) ||
	    !public_key_equal(peer, &voters->voters[v.voter].key))
		return;
	if (checkpoint_vote_verify(&v, voters, drive_verify, n) != ERR_OK) {
		net_peer_penalise(n->net, peer, 100,
				  "sent an invalid checkpoint vote");
		return;
	}
	if (!s) {
		struct checkpoint_vote *ahead = n->checkpoints->ahead[v.voter];

		memmove(ahead + 1, ahead, (AHEAD_MAX - 1) * sizeof(*ahead));
		ahead[0] = v;
		return;
	}
	add_vote(n, s, &v);
	/* A vote in place of the certificate: perhaps no node has that. */
	if (s == &n->checkpoints->wanted.slot && !s->polled)
		poll_validators(n, s, peer);
	look(n, s);
}

/* --- Certificates that formed while this node did not listen --- */

static void send_request(struct node *n, const struct public_key *peer,
			 uint64_t height)
{
	uint8_t raw[8];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	write_u64(&w, height);
	if (net_send(n->net, peer, wire_kind_class(WIRE_CHECKPOINT_REQUEST),
		     WIRE_CHECKPOINT_REQUEST, raw, w.size) != ERR_OK)
		log_debug(NET, "failed to send a checkpoint request");
}

/* Request the checkpoint from each validator whose vote is missing, including
 * those that have pruned the block. */
static void poll_validators(struct node *n, struct slot *s,
			    const struct public_key *except)
{
	struct electorate room;
	const struct electorate *voters = epoch_voters(n, epoch_of(s), &room);

	s->polled = true;
	for (uint32_t i = 0; voters && i < voters->count; i++) {
		const struct public_key *key = &voters->voters[i].key;

		if (!voter_set_has(&s->votes.voted, i) &&
		    !public_key_equal(key, except) &&
		    net_peer_is_up(n->net, key))
			send_request(n, key, s->votes.height);
	}
}

/* Send the request to one peer, which is copied to `chosen` unless that is
 * NULL. Returns the number of peers that may have the certificate. */
static size_t request(struct node *n, uint64_t height, size_t turn,
		      struct public_key *chosen)
{
	const size_t count = net_peers(n->net, NULL, 0);
	struct net_peer_info *peers = mem_alloc((count + 1) * sizeof(*peers));
	size_t up = 0;

	net_peers(n->net, peers, count);
	for (size_t i = 0; i < count; i++) {
		/* That of its base a peer has, too. */
		if (peers[i].state == NET_PEER_UP &&
		    peers[i].first <= height + 1)
			peers[up++].key = peers[i].key;
	}
	if (up > 0)
		send_request(n, &peers[turn % up].key, height);
	if (up > 0 && chosen)
		*chosen = peers[turn % up].key;
	free(peers);
	return up;
}

struct looking {
	uint64_t last; /* height of the certificate before */
	uint64_t gaps[LOOK_MAX];
	size_t gap_count;
	size_t seen;
};

static bool look_for_gap(void *context, struct bytes key, struct bytes value)
{
	struct looking *l = context;
	struct checkpoint c;
	struct reader r;

	(void)key;
	reader_init(&r, value.data, value.size);
	checkpoint_read(&r, &c);
	if (c.previous != l->last)
		l->gaps[l->gap_count++] = c.previous;
	l->last = c.height;
	l->seen++;
	return true;
}

/* Once, for a store from before anything was noted. */
static void look_at_some(struct node *n)
{
	struct looking l = {.last = n->checkpoints->looked_from};
	struct store_key from = key_checkpoint(l.last + 1);

	if (n->checkpoints->all_noted ||
	    store_scan(n->store, (struct bytes){(const uint8_t *)"k", 1},
		       (struct bytes){from.data, from.size}, LOOK_MAX,
		       look_for_gap, &l, NULL) != ERR_OK)
		return;
	for (size_t i = 0; i < l.gap_count; i++)
		note_if_missing(n, l.gaps[i]);
	n->checkpoints->looked_from = l.last;
	if (l.seen == LOOK_MAX)
		return;
	n->checkpoints->all_noted = true;
	note_missing(n, 0);
}

/* This node's stored vote. Nothing is signed here: see checkpoint_note.h. */
static bool recall_vote(const struct node *n, struct checkpoint_vote *out,
			const struct checkpoint_note *note)
{
	*out = (struct checkpoint_vote){
		.epoch = note->record.epoch,
		.height = note->record.height,
		.digest = note->digest,
		.voter = epoch_me(n, note->record.epoch),
		.signature = note->signature,
	};
	return out->voter != CONSENSUS_OBSERVER &&
	       checkpoint_note_is_signed(note, secret_key_public(n->key));
}

static void want(struct node *n, uint64_t height)
{
	struct wanted *w = &n->checkpoints->wanted;
	struct checkpoint_note note;
	struct checkpoint_vote own;

	memset(w, 0, sizeof(*w));
	(void)checkpoint_note_get(n->store, &note, &n->genesis_hash, height);
	w->height = height;
	w->digest = note.digest;
	if (!note.has_record ||
	    epoch_me(n, note.record.epoch) == CONSENSUS_OBSERVER)
		return;
	checkpoint_votes_init(&w->slot.votes, height);
	checkpoint_votes_set_own(&w->slot.votes, &n->genesis_hash,
				 &note.record);
	if (recall_vote(n, &own, &note))
		add_vote(n, &w->slot, &own);
	else
		w->attested = checkpoint_note_is_attested(&note, n->key);
	vote_on_wanted(n);
}

static bool take_missing(void *context, struct bytes key, struct bytes value)
{
	struct node *n = context;
	const uint64_t height = key_height(key);

	(void)value;
	if (find_slot(n, height))
		return true; /* It is asked for there. */
	n->checkpoints->wanted.height = height;
	return false;
}

/* The next one above; behind the last one none, and then from the start. */
static void want_next(struct node *n)
{
	struct checkpoints_state *c = n->checkpoints;
	const uint64_t last = c->wanted.height;
	struct store_key from = key_missing_checkpoint(
		(last > commit_base(n) ? last : commit_base(n)) + 1);

	memset(&c->wanted, 0, sizeof(c->wanted));
	if (store_scan(n->store, (struct bytes){(const uint8_t *)"w", 1},
		       (struct bytes){from.data, from.size}, 0, take_missing, n,
		       NULL) != ERR_OK)
		log_debug(LEDGER,
			  "failed to read the list of missing checkpoints");
	if (c->wanted.height > 0) {
		want(n, c->wanted.height);
		return;
	}
	/* Each pass continues after the peers of the previous pass. With a
	 * running count, a pass whose length is a multiple of the number of
	 * peers would always skip the same peers. */
	c->turn = ++c->passes * ASK_PEERS;
	c->rest_ms = 2 * c->rest_ms + ASK_AFTER_MS;
	if (last == 0 || c->rest_ms > REST_MS)
		c->rest_ms = REST_MS;
	c->rests_until_ms = clock_mono_ms() + c->rest_ms;
}

static void ask_for_wanted(struct node *n)
{
	struct wanted *w = &n->checkpoints->wanted;
	struct public_key chosen = {{0}};
	struct net_counters counters;

	if (w->height == 0)
		return;
	w->asked_ms = clock_mono_ms();
	w->peers = request(n, w->height, n->checkpoints->turn, &chosen);
	/* With fewer than two such peers, there is no second attempt. */
	if ((w->asked > 0 || w->peers < 2) && w->slot.votes.has_own)
		poll_validators(n, &w->slot, &chosen);
	/* What no peer keeps must not hold up those behind it. */
	net_counters(n->net, &counters);
	w->asked += counters.peers_up > 0;
}

static void start_over(struct node *n)
{
	memset(&n->checkpoints->wanted, 0, sizeof(n->checkpoints->wanted));
	end_rest(n);
}

/* Nobody is asked before the one before had its time. */
static void go_on_asking(struct node *n, uint64_t now)
{
	struct checkpoints_state *c = n->checkpoints;
	const struct wanted *w = &c->wanted;
	const bool asked_enough =
		w->asked >= ASK_PEERS || (w->asked > 0 && w->asked >= w->peers);

	if (now < c->rests_until_ms || now < w->asked_ms + ASK_AFTER_MS)
		return;
	if (w->height > 0)
		c->turn++;
	if (w->height > 0 && (asked_enough || n->voters.count == 1))
		lost_votes_recover(&c->lost_votes, n, w->height, start_over);
	if (w->height == 0 || asked_enough)
		want_next(n);
	ask_for_wanted(n);
}

/* This node's own weight may be a quorum, and then no vote has to arrive. */
static void certify_alone(struct node *n)
{
	struct wanted *w = &n->checkpoints->wanted;
	uint64_t before = 0;

	for (unsigned i = 0;
	     i < SLOTS && w->slot.votes.has_own && w->height != before; i++) {
		before = w->height;
		look(n, &w->slot);
	}
}

void checkpoints_on_second(struct node *n)
{
	uint64_t now = clock_mono_ms();

	for (unsigned i = 0; i < SLOTS; i++) {
		struct slot *s = &n->checkpoints->slots[i];
		struct public_key chosen = {{0}};

		if (!s->votes.has_own || s->certified ||
		    s->votes.height < commit_base(n) ||
		    now < s->asked_ms + ASK_AFTER_MS)
			continue;
		s->asked_ms = now;
		request(n, s->votes.height, i + s->requests++, &chosen);
		if (s->requests > 1 && s->own.height > 0)
			poll_validators(n, s, &chosen);
		vote_again(n, s);
	}
	certified_state_on_second(n);
	look_at_some(n);
	go_on_asking(n, now);
	certify_alone(n);
}

/* Only the validators of its epoch collect votes for an old checkpoint. */
static void respond_with_vote(struct node *n, const struct public_key *peer,
			      uint64_t height)
{
	uint8_t raw[CHECKPOINT_VOTE_BYTES];
	const struct electorate *voters;
	struct checkpoint_note note;
	struct checkpoint_vote own;
	struct electorate room;
	struct writer w;

	if (!checkpoint_note_get(n->store, &note, &n->genesis_hash, height) ||
	    !note.has_signature)
		return;
	voters = epoch_voters(n, note.record.epoch, &room);
	if (!voters || electorate_find(voters, peer) < 0 ||
	    !recall_vote(n, &own, &note))
		return;
	writer_init(&w, raw, sizeof(raw));
	checkpoint_vote_write(&w, &own);
	if (net_send(n->net, peer, wire_kind_class(WIRE_CHECKPOINT_VOTE),
		     WIRE_CHECKPOINT_VOTE, raw, w.size) != ERR_OK)
		log_debug(NET, "failed to send a checkpoint vote");
}

void checkpoints_on_request(struct node *n, const struct public_key *peer,
			    struct bytes body)
{
	struct reader r;
	uint64_t height;

	reader_init(&r, body.data, body.size);
	height = read_u64(&r);
	if (!reader_done(&r))
		return;
	if (send_certificate(n, peer, height))
		return;
	respond_with_vote(n, peer, height);
	if (electorate_find(&n->voters, peer) < 0)
		add_waiter(n, peer, height);
}

/* Is it what this node computed? Of an old one only the block may be known. */
static enum err compare(struct node *n, const struct checkpoint *c,
			const struct hash *own)
{
	struct block_header header;
	struct hash digest;
	enum err e;

	if (!hash_is_zero(own)) {
		checkpoint_digest(&digest, &n->genesis_hash, c);
		return hash_equal(&digest, own) ? ERR_OK : ERR_ROOT_DIVERGED;
	}
	e = blockstore_header(n->store, &header, c->height);
	if (e != ERR_OK)
		return e;
	block_digest(&digest, &n->genesis_hash, &header);
	return hash_equal(&digest, &c->block) ? ERR_OK : ERR_ROOT_DIVERGED;
}

static void take_wanted(struct node *n, const struct checkpoint_certificate *c)
{
	n->checkpoints->rest_ms = 0;
	store_certificate(n, c);
	if (note_if_missing(n, c->checkpoint.previous))
		want(n, c->checkpoint.previous);
	else
		want_next(n);
	ask_for_wanted(n);
}

void checkpoints_on_certificate(struct node *n, const struct public_key *peer,
				struct bytes body)
{
	const struct wanted *w = &n->checkpoints->wanted;
	const struct electorate *voters;
	struct electorate room;
	struct checkpoint_certificate c;
	struct reader r;
	struct slot *s;
	enum err e;

	reader_init(&r, body.data, body.size);
	checkpoint_certificate_read(&r, &c);
	if (!reader_done(&r) || c.checkpoint.height == 0 ||
	    c.checkpoint.height < commit_base(n))
		return;
	s = find_slot(n, c.checkpoint.height);
	if (s ? !s->votes.has_own || s->certified
	      : c.checkpoint.height != w->height)
		return;
	voters = epoch_voters(n, c.checkpoint.epoch, &room);
	if (!voters)
		return;
	if (checkpoint_certificate_verify(&c, voters, &n->genesis_hash,
					  drive_verify, n) != ERR_OK) {
		net_peer_penalise(n->net, peer, 100,
				  "sent an invalid checkpoint certificate");
		return;
	}
	e = compare(n, &c.checkpoint, s ? &s->votes.own_digest : &w->digest);
	/* A node with other blocks may have their only copy. It keeps
	 * serving them, and its row `history` reports the conflict. */
	if (is_passive(n) &&
	    history_differs(n, c.checkpoint.height, &c.checkpoint.block))
		return;
	if (e == ERR_ROOT_DIVERGED)
		node_fail(n, e,
			  "this node's state at height %llu differs from the "
			  "state that a quorum signed",
			  (unsigned long long)c.checkpoint.height);
	if (e != ERR_OK)
		return;
	if (!s) {
		take_wanted(n, &c);
		return;
	}
	s->certified = true;
	store_certificate(n, &c);
	note_if_missing(n, c.checkpoint.previous);
}

static bool take_last(void *context, struct bytes key, struct bytes value)
{
	uint64_t *height = context;
	struct reader r;

	(void)value;
	reader_init(&r, key.data + 1, key.size - 1);
	*height = read_u64(&r);
	return false;
}

enum err checkpoints_restore(struct node *n, struct err_text *text)
{
	struct checkpoints_state *c = n->checkpoints;
	enum err e =
		store_last(n->store, (struct bytes){(const uint8_t *)"k", 1},
			   take_last, &c->certified_height, text);

	c->all_noted = is_stored(n, key_missing_checkpoint(0));
	/* The node may have stopped before it was noted. */
	note_if_missing(n, ledger_checkpoint_height(n->ledger));
	return e == ERR_NOT_FOUND ? ERR_OK : e;
}

uint64_t checkpoints_certified_height(const struct node *n)
{
	return n->checkpoints->certified_height;
}

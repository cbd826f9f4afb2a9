/* Messages from peers: decoded, checked, and handed to whom they concern.
 * What only a broken or hostile node sends counts against its sender. */
#include "node/state.h"

#include "node/driver/receive.h"
#include "base/assert.h"
#include "base/log.h"
#include "net/codec.h"
#include "net/outflow.h"
#include "node/bridge_host.h"
#include "node/api/events.h"
#include "node/archive/archive.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/driver/evidence.h"
#include "node/driver/payload.h"
#include "node/driver/sign_recovery.h"
#include "node/epoch/proof_exchange.h"
#include "node/epoch/transition.h"
#include "node/epoch/upgrade.h"
#include "node/mempool/forward.h"
#include "node/mempool/seal.h"
#include "node/monitor/hooks.h"
#include "node/monitor/peer_reports.h"
#include "node/peers/link_reports.h"
#include "node/sync/closed_ballots.h"
#include "node/sync/serve.h"
#include "node/sync/snapshots.h"
#include "node/sync/sync.h"

#include <stdlib.h>

static uint32_t voter_of(const struct node *n, const struct public_key *peer)
{
	int i = electorate_find(&n->voters, peer);

	return i < 0 ? CONSENSUS_OBSERVER : (uint32_t)i;
}

/* A signature that does not hold costs the check of all before it, and nobody
 * sends one by mistake: once is enough to be muted (net_peer_penalise). */
static uint32_t points_for(enum err e)
{
	bool forged = e == ERR_BAD_SIGNATURE || e == ERR_BAD_CERTIFICATE ||
		      e == ERR_BAD_EVIDENCE;

	return forged ? 100 : 20;
}

static void blame(struct node *n, const struct public_key *peer, enum err e,
		  const char *what, const struct err_text *text)
{
	char why[ERR_TEXT_BYTES + 64];

	if (!upgrade_may_blame(n))
		return;
	snprintf(why, sizeof(why), "sent an invalid %s message: %s%s%s", what,
		 error_name(e), text->text[0] ? ": " : "", text->text);
	net_peer_penalise(n->net, peer, points_for(e), why);
}

/* Kept for the next epoch, or of somebody who has no say before that. */
static bool is_for_later(struct node *n, uint32_t epoch,
			 const struct public_key *peer, uint8_t kind,
			 struct bytes body)
{
	if (kind != WIRE_CERTIFICATE)
		transition_tell(n, peer, epoch);
	return epoch_keeps(n, epoch, peer, kind, body) ||
	       voter_of(n, peer) == CONSENSUS_OBSERVER ||
	       recovery_ignores(n, peer);
}

static enum err check_statement(struct node *n, const struct statement *s,
				uint32_t voter,
				const struct signature *signature)
{
	return statement_verify(s, voter, signature, &n->voters,
				&n->genesis_hash, drive_verify, n);
}

void receive_check_vote(struct node *n, uint32_t from, const struct vote *v)
{
	struct consensus_event ev = {
		.kind = CONSENSUS_VOTE, .from = from, .vote = *v};
	const struct err_text text = {""};
	enum err e = check_statement(n, &v->what, v->voter, &v->signature);

	if (e == ERR_OK)
		drive_event(n, &ev);
	else
		blame(n, &n->voters.voters[from].key, e, "vote", &text);
}

static void on_vote(struct node *n, const struct public_key *peer,
		    struct bytes body)
{
	const uint32_t from = voter_of(n, peer);
	const struct err_text text = {""};
	struct reader r;
	struct vote v;

	reader_init(&r, body.data, body.size);
	vote_read(&r, &v);
	if (!reader_done(&r)) {
		blame(n, peer, ERR_PEER_MALFORMED, "vote", &text);
		return;
	}
	if (is_for_later(n, v.what.epoch, peer, WIRE_VOTE, body))
		return;
	monitor_on_vote(n, from, &v);
	if (consensus_wants_vote(n->consensus, &v) &&
	    !late_votes_keep(n, from, &v))
		receive_check_vote(n, from, &v);
}

static enum err check_certificate(struct node *n, const struct certificate *c)
{
	enum err e =
		consensus_verify_certificate(n->consensus, c, drive_verify, n);

	if (e == ERR_OK)
		late_votes_check_against(n, c);
	return e;
}

static void on_certificate(struct node *n, const struct public_key *peer,
			   struct bytes body)
{
	struct consensus_event ev = {.kind = CONSENSUS_CERTIFICATE,
				     .from = voter_of(n, peer)};
	struct err_text text = {""};
	struct reader r;
	enum err e;

	reader_init(&r, body.data, body.size);
	certificate_read(&r, &ev.certificate);
	if (!reader_done(&r)) {
		blame(n, peer, ERR_PEER_MALFORMED, "certificate", &text);
		return;
	}
	if (is_for_later(n, ev.certificate.what.epoch, peer, WIRE_CERTIFICATE,
			 body))
		return;
	if (!consensus_wants_certificate(n->consensus, &ev.certificate))
		return;
	e = check_certificate(n, &ev.certificate);
	if (e == ERR_OK)
		drive_event(n, &ev);
	else
		blame(n, peer, e, "certificate", &text);
}

/* The proofs worth having, checked; those held already are left out. */
static enum err read_proofs(struct node *n, const struct wire_proposal *m,
			    struct certificate *proofs, uint32_t *count)
{
	*count = 0;
	for (size_t i = 0; i < m->proof_count; i++) {
		struct certificate *c = &proofs[*count];
		struct reader r;
		enum err e;

		reader_init(&r, m->proofs[i].data, m->proofs[i].size);
		certificate_read(&r, c);
		if (!reader_done(&r))
			return ERR_PEER_MALFORMED;
		if (!consensus_wants_certificate(n->consensus, c))
			continue;
		e = check_certificate(n, c);
		if (e != ERR_OK)
			return e;
		(*count)++;
	}
	return ERR_OK;
}

static enum err check_leader(struct node *n, const struct block_proposal *p)
{
	struct statement s = {.kind = VOTE_PROPOSAL,
			      .epoch = p->header.epoch,
			      .view = p->header.view};

	block_digest(&s.digest, &n->genesis_hash, &p->header);
	return check_statement(n, &s, p->header.proposer, &p->signature);
}

static enum err take_proposal(struct node *n, const struct public_key *peer,
			      const struct wire_proposal *m, struct bytes body,
			      struct err_text *text)
{
	struct consensus_event ev = {.kind = CONSENSUS_PROPOSAL,
				     .from = voter_of(n, peer)};
	struct certificate proofs[CONSENSUS_PROOFS_MAX];
	const struct certificate *list[CONSENSUS_PROOFS_MAX];
	struct pooled_block *b;
	struct reader r;
	enum err e;

	reader_init(&r, m->header.data, m->header.size);
	block_header_read(&r, &ev.proposal.header);
	ev.proposal.signature = m->signature;
	if (!reader_done(&r) || m->proof_count > CONSENSUS_PROOFS_MAX)
		return ERR_PEER_MALFORMED;
	if (is_for_later(n, ev.proposal.header.epoch, peer, WIRE_PROPOSAL,
			 body) ||
	    !consensus_wants_proposal(n->consensus, &ev.proposal))
		return ERR_OK;
	e = check_leader(n, &ev.proposal);
	if (e == ERR_OK)
		e = read_proofs(n, m, proofs, &ev.proposal.proof_count);
	if (e == ERR_OK)
		e = blockpool_add(n->blocks, &b, &ev.proposal.header,
				  m->payload, text);
	if (e != ERR_OK)
		return e;
	for (uint32_t i = 0; i < ev.proposal.proof_count; i++)
		list[i] = &proofs[i];
	ev.proposal.proofs = list;
	b->from = ev.from;
	payload_block_known(n, b);
	drive_event(n, &ev);
	return ERR_OK;
}

static void on_proposal(struct node *n, const struct public_key *peer,
			struct bytes body)
{
	struct err_text text = {""};
	struct wire_proposal m;
	enum err e = wire_decode_proposal(&m, node_arena_in(n, body.size), body,
					  &text);

	if (e == ERR_OK)
		e = take_proposal(n, peer, &m, body, &text);
	if (e == ERR_BUSY)
		payload_left_out(n, "a block proposal", &text);
	else if (e != ERR_OK)
		blame(n, peer, e, "proposal", &text);
}

static void on_certificate_request(struct node *n,
				   const struct public_key *peer,
				   struct bytes body)
{
	struct consensus_event ev = {.kind = CONSENSUS_REQUEST,
				     .from = voter_of(n, peer)};
	struct wire_certificate_request m;
	struct err_text text = {""};
	enum err e = wire_decode_certificate_request(
		&m, node_arena_in(n, body.size), body, &text);

	if (e != ERR_OK) {
		blame(n, peer, e, "certificate request", &text);
		return;
	}
	transition_tell(n, peer, m.epoch);
	if (voter_of(n, peer) == CONSENSUS_OBSERVER)
		return;
	ev.request.epoch = m.epoch;
	ev.request.view = m.view;
	drive_event(n, &ev);
}

/* --- Blocks and batches asked for --- */

static void send_body(struct node *n, const struct public_key *peer,
		      uint8_t kind, struct bytes body)
{
	if (body.data && net_send(n->net, peer, wire_kind_class(kind), kind,
				  body.data, body.size) != ERR_OK)
		log_debug(NET, "failed to send a response (%s)",
			  wire_kind_name(kind));
}

static void on_block_request(struct node *n, const struct public_key *peer,
			     struct bytes body)
{
	uint8_t header[BLOCK_HEADER_BYTES];
	struct wire_block_request m;
	struct wire_block answer = {.certificate = {NULL, 0}};
	const struct block_header *known;
	const struct pooled_block *b;
	struct err_text text = {""};
	struct writer w;

	if (wire_decode_block_request(&m, node_arena_in(n, body.size), body,
				      &text) != ERR_OK) {
		blame(n, peer, ERR_PEER_MALFORMED, "block request", &text);
		return;
	}
	b = blockpool_find(n->blocks, &m.digest);
	/* After a restart, a voter has an empty block only as a header from its
	 * sign log. */
	known = b ? &b->header : consensus_block(n->consensus, &m.digest);
	if (!known || (!b && !hash_is_zero(&known->payload)))
		return;
	writer_init(&w, header, sizeof(header));
	block_header_write(&w, known);
	answer.header = (struct bytes){header, w.size};
	answer.payload = b ? blockpool_payload(b) : blockpool_encode(NULL, 0);
	send_body(
		n, peer, WIRE_BLOCK,
		wire_encode_block(node_arena(n, LIMIT_MESSAGE_BYTES), &answer));
	free((void *)answer.payload.data);
}

/* Only what was asked for: anybody can make up a header. */
static enum err take_block(struct node *n, struct pooled_block **out,
			   struct block_header *header,
			   const struct wire_block *m, struct err_text *text)
{
	struct hash digest;
	struct reader r;

	*out = NULL;
	reader_init(&r, m->header.data, m->header.size);
	block_header_read(&r, header);
	if (!reader_done(&r))
		return ERR_PEER_MALFORMED;
	block_digest(&digest, &n->genesis_hash, header);
	if (!blockpool_is_expected(n->blocks, &digest))
		return ERR_OK; /* It came by another way, or unasked. */
	return blockpool_add(n->blocks, out, header, m->payload, text);
}

static void on_block(struct node *n, const struct public_key *peer,
		     struct bytes body)
{
	struct consensus_event ev = {.kind = CONSENSUS_BLOCK,
				     .from = voter_of(n, peer)};
	struct err_text text = {""};
	struct pooled_block *b = NULL;
	struct wire_block m;
	enum err e =
		wire_decode_block(&m, node_arena_in(n, body.size), body, &text);

	if (e == ERR_OK)
		e = take_block(n, &b, &ev.block, &m, &text);
	if (e == ERR_BUSY)
		payload_left_out(n, "a block", &text);
	else if (e != ERR_OK)
		blame(n, peer, e, "block", &text);
	if (!b)
		return;
	b->from = ev.from;
	payload_block_known(n, b);
	drive_event(n, &ev);
	commit_run(n);
}

/* No key can ever have this number: those up to LIMIT_VALIDATORS are the
 * genesis's. One above may be of an account that is not known here so far. */
static bool is_of_nobody(const struct node *n, struct bytes batch)
{
	struct public_key key;
	uint32_t origin;
	struct reader r;

	reader_init(&r, batch.data, batch.size);
	(void)read_u8(&r);
	origin = read_u32(&r);
	return origin < LIMIT_VALIDATORS &&
	       !ledger_origin_key(n->ledger, origin, &key);
}

static void on_batch(struct node *n, const struct public_key *peer,
		     struct bytes body)
{
	struct err_text text = {""};
	enum err e;

	if (drive_is_full(n))
		return; /* Asked for again when a block lists it. */
	e = batchpool_receive(n->batches, body, peer, &text);
	if (e == ERR_BUSY || (e == ERR_NOT_VALIDATOR && !is_of_nobody(n, body)))
		log_debug(NODE, "dropped a transaction batch: %s", text.text);
	else if (e != ERR_OK)
		blame(n, peer, e, "batch", &text);
}

static void send_batch(struct node *n, const struct public_key *peer,
		       struct bytes raw)
{
	serve_charge(n, peer, raw.size);
	if (!net_is_queued(n->net, peer, WIRE_BATCH, raw))
		send_body(n, peer, WIRE_BATCH, raw);
}

static void on_batch_request(struct node *n, const struct public_key *peer,
			     struct bytes body)
{
	struct wire_batch_request m;
	struct err_text text = {""};
	struct batch_ref ref;
	struct bytes raw;
	struct store_key key;
	uint8_t *value;
	size_t size;

	if (wire_decode_batch_request(&m, node_arena_in(n, body.size), body,
				      &text) != ERR_OK) {
		blame(n, peer, ERR_PEER_MALFORMED, "batch request", &text);
		return;
	}
	if (!serve_may_read(n, peer))
		return;
	raw = batchpool_raw(n->batches, &m.digest);
	if (raw.data) {
		send_batch(n, peer, raw);
		return;
	}
	ref = (struct batch_ref){m.origin, m.sequence, m.digest};
	key = key_batch(&ref);
	if (blockstore_get(n->store, &key, &value, &size) != ERR_OK)
		return;
	send_batch(n, peer, (struct bytes){value, size});
	free(value);
}

/* --- The rest --- */

static void on_evidence(struct node *n, const struct public_key *peer,
			struct bytes body)
{
	struct err_text text = {""};
	enum err e = evidence_take(n, body);

	if (e != ERR_OK)
		blame(n, peer, e, "evidence", &text);
}

static void on_tip(struct node *n, const struct public_key *peer,
		   struct bytes body)
{
	struct err_text text = {""};
	struct wire_tip m;

	if (wire_decode_tip(&m, node_arena_in(n, body.size), body, &text) !=
	    ERR_OK) {
		blame(n, peer, ERR_PEER_MALFORMED, "tip", &text);
		return;
	}
	proof_exchange_on_tip(n, peer, &m);
	recovery_on_height(n, peer, m.height);
	history_on_tip(n, peer, &m);
	quarantine_on_tip(n, peer, &m);
	sync_on_tip(n, peer, m.height);
}

static void on_sync_blocks(struct node *n, const struct public_key *peer,
			   struct bytes body)
{
	const bool is_comparison = quarantine_on_blocks(n, peer, body);

	history_on_blocks(n, peer, body);
	if (!history_take_proof(n, peer, body) && !is_comparison)
		sync_on_blocks(n, peer, body);
}

/* Consensus listens to validators only; a validator is never an observer's
 * client. */
static void from_validator(struct node *n, const struct public_key *peer,
			   uint8_t kind, struct bytes body)
{
	switch (kind) {
	case WIRE_PROPOSAL:
		on_proposal(n, peer, body);
		break;
	case WIRE_VOTE:
		on_vote(n, peer, body);
		break;
	case WIRE_CERTIFICATE:
		on_certificate(n, peer, body);
		break;
	case WIRE_CERTIFICATE_REQUEST:
		on_certificate_request(n, peer, body);
		break;
	case WIRE_BLOCK_REQUEST:
		on_block_request(n, peer, body);
		break;
	case WIRE_BLOCK:
		on_block(n, peer, body);
		break;
	case WIRE_RECALL:
		sign_recovery_on_question(n, peer, body);
		break;
	case WIRE_RECORDS:
		sign_recovery_on_records(n, peer, body);
		break;
	case WIRE_ALIVE:
		sign_recovery_on_alive(n, peer, body);
		break;
	case WIRE_BATCH:
		on_batch(n, peer, body);
		break;
	case WIRE_CHECKPOINT_VOTE:
		checkpoints_on_vote(n, peer, body);
		break;
	default:
		log_debug(NET, "ignoring a message of unknown kind %u", kind);
		break;
	}
	late_votes_look(n); /* One turn of the loop may pass many views. */
}

/* Whether block sync has delivered the next block without its batches. Any
 * peer may supply them, because this node may reach no validator that has them.
 */
static bool awaits_batches(const struct node *n)
{
	const struct commit_item *next = n->commit.queue;

	return next && next->synced && next->batch_count > 0 && !next->batches;
}

/* From one that has no say in this epoch: perhaps in the next one, or it does
 * not know that it had one in another. */
static void from_other(struct node *n, const struct public_key *peer,
		       uint8_t kind, struct bytes body)
{
	switch (kind) {
	case WIRE_PROPOSAL:
	case WIRE_CERTIFICATE:
		if (epoch_is_next(n, peer))
			from_validator(n, peer, kind, body);
		break;
	case WIRE_BATCH:
		if (epoch_is_next(n, peer) || awaits_batches(n))
			from_validator(n, peer, kind, body);
		break;
	case WIRE_VOTE:
	case WIRE_CERTIFICATE_REQUEST:
	case WIRE_RECALL:
	case WIRE_CHECKPOINT_VOTE: /* Of an epoch in which it had one. */
		from_validator(n, peer, kind, body);
		break;
	default:
		break;
	}
}

/* A node with abandoned blocks must not hand them to a node that starts without
 * data. Validators still get blocks, which may prove a loss to them. */
static bool is_withheld(const struct node *n, const struct public_key *peer,
			uint8_t kind)
{
	return n->recovery.is_outvoted &&
	       (kind == WIRE_SNAPSHOT_REQUEST ||
		(kind == WIRE_SYNC_REQUEST &&
		 voter_of(n, peer) == CONSENSUS_OBSERVER));
}

void receive_message(void *context, const struct public_key *peer, uint8_t kind,
		     struct bytes body)
{
	struct node *n = context;

	if (n->stopping || is_withheld(n, peer, kind) ||
	    (!(kind == WIRE_BATCH && awaits_batches(n)) &&
	     quarantine_holds(n, peer, kind, body)))
		return;
	switch (kind) {
	case WIRE_LINKS:
		link_reports_on_message(n, peer, body);
		break;
	case WIRE_TIP:
		on_tip(n, peer, body);
		break;
	case WIRE_STATUS:
		peer_reports_on_message(n, peer, body);
		quarantine_review(n, peer);
		lost_history_watch(n, peer);
		break;
	case WIRE_SYNC_REQUEST:
		serve_on_request(n, peer, body);
		break;
	case WIRE_SYNC_BLOCKS:
		on_sync_blocks(n, peer, body);
		break;
	case WIRE_BALLOTS_REQUEST:
		closed_ballots_on_request(n, peer, body);
		break;
	case WIRE_BALLOTS:
		closed_ballots_on_piece(n, peer, body);
		break;
	case WIRE_BATCH_REQUEST:
		on_batch_request(n, peer, body);
		break;
	case WIRE_EVIDENCE:
		if (serve_may_read(n, peer))
			on_evidence(n, peer, body);
		break;
	case WIRE_CHECKPOINT_REQUEST:
		if (serve_may_read(n, peer))
			checkpoints_on_request(n, peer, body);
		break;
	case WIRE_CHECKPOINT:
		checkpoints_on_certificate(n, peer, body);
		break;
	case WIRE_SNAPSHOT_REQUEST:
		snapshots_on_request(n, peer, body);
		break;
	case WIRE_SNAPSHOT:
		proof_exchange_on_response(n, peer, body);
		stranded_on_response(n, peer, body);
		break;
	case WIRE_ARCHIVE_REQUEST:
		archive_on_request(n, peer, body);
		break;
	case WIRE_ARCHIVE:
		archive_on_answer(n, peer, body);
		break;
	case WIRE_TX_FORWARD:
		sync_tell_eagerly(n, peer);
		forward_on_tx(n, peer, body);
		break;
	case WIRE_TX_RELAY:
		sync_tell_eagerly(n, peer);
		tx_relay_on_tx(n, peer, body);
		break;
	case WIRE_POWER_REQUEST:
	case WIRE_POWER_RESULT:
		bridge_host_on_message(n, peer, kind, body);
		break;
	case WIRE_RELAY_OFFER:
		tx_relay_on_offer(n, peer, body);
		break;
	case WIRE_TX_RESULT:
		forward_on_result(n, peer, body);
		break;
	default:
		if (voter_of(n, peer) != CONSENSUS_OBSERVER)
			from_validator(n, peer, kind, body);
		else
			from_other(n, peer, kind, body);
		break;
	}
}

void receive_peer_again(void *context, const struct public_key *peer)
{
	struct node *n = context;

	recovery_on_height(n, peer, net_peer_height(n->net, peer));
	sign_recovery_on_peer(n, peer);
	peer_reports_on_peer_up(n, peer);
	quarantine_on_peer_up(n, peer);
	history_on_peer_up(n, peer);
	sync_on_peer_up(n);
	serve_on_peer_up(n, peer);
	epoch_on_peer_up(n);
	link_reports_on_peer_up(n, peer);
	proof_exchange_on_peer_up(n, peer);
	sync_tell_peer(n, peer);
	evidence_tell(n, peer);
	tx_relay_on_peer_up(n, peer);
	if (voter_of(n, peer) != CONSENSUS_OBSERVER)
		seal_tell(n, peer);
}

void receive_peer_up(void *context, const struct public_key *peer)
{
	backend_publish_peer(context, peer, true);
	receive_peer_again(context, peer);
	node_update_work(context); /* Enough may be there to go on with. */
}

void receive_peer_down(void *context, const struct public_key *peer)
{
	backend_publish_peer(context, peer, false);
	peer_reports_on_peer_down(context, peer);
	quarantine_on_peer_down(context, peer);
	link_reports_on_peer_down(context, peer);
	sync_on_peer_down(context, peer);
	tx_relay_on_peer_down(context, peer);
	node_update_work(context);
}

bool receive_signs(void *context)
{
	return node_is_validator(context);
}

/* A process that signs nothing is harmless, and keeps running. SPEC wire 2.8 */
void receive_outranked(void *context, const char *other)
{
	if (node_is_validator(context))
		node_fail(context, ERR_KEY_ELSEWHERE,
			  "the other process %s; %s", other,
			  NODE_KEY_ELSEWHERE);
}

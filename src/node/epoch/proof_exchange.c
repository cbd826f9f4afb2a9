#include "node/state.h"

#include "node/epoch/proof_exchange.h"
#include "base/arena.h"
#include "base/log.h"
#include "node/api/receipts.h"
#include "node/epoch/later_epoch.h"
#include "statesync/message.h"

#include <stdlib.h>

/* The usual lag of a node while the validator set changes. */
#define TRANSITION_BLOCKS 8u
#define MESSAGE_BYTES	  ((size_t)WIRE_EPOCH_PROOF_BYTES_MAX)

/* --- Connected peers --- */

static void request(struct node *n, const struct public_key *peer,
		    uint32_t first)
{
	const struct snapshot_question q = {SNAPSHOT_EPOCHS, first, 0};
	uint8_t raw[SNAPSHOT_QUESTION_BYTES];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	snapshot_question_write(&w, &q);
	if (net_send(n->net, peer, wire_kind_class(WIRE_SNAPSHOT_REQUEST),
		     WIRE_SNAPSHOT_REQUEST, raw, w.size) != ERR_OK)
		log_debug(NET, "failed to request epoch proofs");
}

static bool is_ordinary_transition(const struct node *n,
				   const struct wire_tip *tip)
{
	const uint64_t height = commit_final_height(n);

	return tip->epoch == n->voters.epoch + 1 &&
	       governance_validators(ledger_governance(n->ledger),
				     n->voters.epoch + 1) &&
	       tip->height > height &&
	       tip->height <= height + TRANSITION_BLOCKS;
}

/* A second history can be longer than the first, so no TIP need reveal it. */
void proof_exchange_on_peer_up(struct node *n, const struct public_key *peer)
{
	if (n->voters.epoch > 0 && epoch_is_own_quorum(n, &n->voters) &&
	    net_peer_first(n->net, peer) > 0)
		request(n, peer, 1);
}

void proof_exchange_on_tip(struct node *n, const struct public_key *peer,
			   const struct wire_tip *tip)
{
	const uint32_t known = later_epoch_validators(n)->epoch;

	if (tip->epoch > known && !is_ordinary_transition(n, tip)) {
		request(n, peer, known + 1);
		if (known == 0)
			return;
	}
	/* No peer can be ahead of a quorum, so the histories may differ in any
	 * epoch. */
	if (epoch_is_own_quorum(n, &n->voters) && !later_epoch_is_proven(n) &&
	    tip->height > commit_final_height(n))
		request(n, peer, 1);
}

/* After a rollback, a peer first shows the new history by block sync. A peer
 * that has pruned the next block cannot, so only the time of its proofs counts.
 */
static bool must_show_history(const struct node *n,
			      const struct public_key *peer)
{
	return rollback_proofs_from_ms(n) > 0 && !quarantine_admits(n, peer) &&
	       net_peer_first(n->net, peer) <= commit_durable_height(n) + 1;
}

void proof_exchange_on_response(struct node *n, const struct public_key *peer,
				struct bytes body)
{
	struct snapshot_question q;
	struct bytes proofs;
	struct reader r;

	reader_init(&r, body.data, body.size);
	snapshot_question_read(&r, &q);
	if (read_u8(&r) != SNAPSHOT_HERE || r.bad ||
	    q.topic != SNAPSHOT_EPOCHS || must_show_history(n, peer) ||
	    !serve_may_read(n, peer))
		return;
	serve_charge(n, peer, body.size);
	proofs.size = reader_left(&r);
	proofs.data = read_lend(&r, proofs.size);
	if (later_epoch_take(n, proofs))
		request(n, peer, later_epoch_validators(n)->epoch + 1);
}

/* --- Peers that do not admit each other --- */

bool proof_exchange_write(struct node *n, struct writer *w, uint32_t first)
{
	struct admin_bytes proof;
	bool fits = true;

	w->size = 0;
	for (uint32_t epoch = first;
	     fits && backend_epoch_proof(n, epoch, &proof) == ERR_OK; epoch++) {
		fits = w->size + 4 + proof.size <= MESSAGE_BYTES;
		if (fits)
			write_blob(w, proof.data, proof.size);
		free(proof.data);
	}
	return fits;
}

/* The peer does not reveal its epoch. If the proofs exceed one message, half of
 * the messages therefore start at a random epoch. */
void proof_exchange_on_refusal(void *context, const struct public_key *peer)
{
	struct node *n = context;
	struct writer w;
	uint32_t choice;

	if (n->stopping || n->voters.epoch == 0 || n->recovery.is_outvoted)
		return;
	writer_init(&w, mem_take(MESSAGE_BYTES), MESSAGE_BYTES);
	if (!proof_exchange_write(n, &w, 1)) {
		random_bytes(&choice, sizeof(choice));
		if (choice % 2)
			proof_exchange_write(n, &w,
					     1 + choice / 2 % n->voters.epoch);
	}
	if (w.size > 0)
		net_send_proof(n->net, peer, (struct bytes){w.data, w.size});
	free(w.data);
}

void proof_exchange_on_proof(void *context, struct bytes body)
{
	struct node *n = context;

	if (!n->stopping)
		later_epoch_take(n, body);
}

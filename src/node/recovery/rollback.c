#include "node/state.h"

#include "base/clock.h"
#include "base/log.h"

#include <inttypes.h>
#include <sys/param.h>

/* The time in which the other votes for a new block normally arrive. */
#define NOTARIZATION_MS 2000U

uint64_t rollback_end_ms(const struct node *n)
{
	const uint64_t recorded_ms =
		gap_last(ledger_governance(n->ledger)).until_ms;

	return MAX(recorded_ms, n->recovery.saved.gap_until_ms);
}

bool rollback_is_pending(const struct node *n)
{
	return ledger_last_block(n->ledger)->time_ms < rollback_end_ms(n);
}

/* The block after the gap for which this node has voted, or NULL. Votes that it
 * has recovered from a log or from peers are older than the process. */
static const struct block_header *new_block(const struct node *n)
{
	const struct block_header *h =
		rollback_is_pending(n) ? consensus_last_supported(n->consensus)
				       : NULL;

	if (!h || hash_equal(&h->evidence, &BLOCK_GAP_MARK))
		return h;

	const uint64_t started_ms = clock_span_ms(
		clock_span_ms(n->recovery.opened_ms, clock_mono_ms()),
		clock_wall_ms());

	return h->time_ms >= MIN(rollback_end_ms(n), started_ms) ? h : NULL;
}

/* Until this node votes for a new block, lost blocks are welcome. Afterwards
 * that block may be finalised elsewhere, unless more than f of the weight will
 * never sign FINALIZE for it. That holds for validators with the lost blocks,
 * and for this node if it takes them before it has signed. */
static bool is_abandoned(struct node *n, const struct public_key *peer,
			 const struct synced_run *run)
{
	const struct block_header *own = new_block(n);
	const int voter = electorate_find(&n->voters, peer);
	struct rollback_state *s = &n->recovery.rollback;

	if (!own || run->headers[run->count - 1].time_ms >=
			    MIN(own->time_ms, rollback_end_ms(n)))
		return false;
	if (!hash_equal(&s->offered, &run->digests[0]))
		*s = (struct rollback_state){.offered = run->digests[0],
					     .offered_ms = clock_mono_ms()};
	if (voter >= 0)
		voter_set_add(&s->suppliers, (uint32_t)voter);

	struct voter_set against = s->suppliers;

	if (clock_mono_ms() >= s->offered_ms + NOTARIZATION_MS &&
	    consensus_last_own_finalize(n->consensus) ==
		    consensus_root(n->consensus)->view)
		voter_set_add(&against, n->me);
	return electorate_weight(&n->voters, &against) <=
	       electorate_faulty(&n->voters);
}

static bool contradicts_certificates(const struct consensus *c,
				     const struct synced_run *run)
{
	for (size_t i = 0; i < run->count; i++) {
		const struct certificate *held = consensus_certificate(
			c, VOTE_NOTARIZE, run->headers[i].view);

		if (held && !hash_equal(&held->what.digest, &run->digests[i]))
			return true;
	}
	return consensus_certificate(c, VOTE_NULLIFY, run->certified_view);
}

/* A validator that missed a rollback may have no abandoned block, but still
 * have abandoned certificates. It would pass them on once its peers admit it,
 * so it follows only when the new history has passed their views. */
static bool would_keep_abandoned_votes(struct node *n,
				       const struct public_key *peer,
				       const struct synced_run *run)
{
	const struct block_header *last = &run->headers[run->count - 1];
	const uint64_t view = consensus_view(n->consensus);

	if (rollback_is_pending(n) || block_seals(last) || last->view >= view ||
	    quarantine_has_reached(n, peer, view) ||
	    !contradicts_certificates(n->consensus, run))
		return false;
	if (lasting_is_due(&n->recovery.abandoned_votes, clock_mono_ms()))
		log_warn(NODE,
			 "keys/sign.log has votes that a rollback has "
			 "abandoned, so this node follows the network only "
			 "from view %" PRIu64 " on; to follow sooner, stop it "
			 "and run \"bcai-gov key recover-sign-log --replace\"",
			 view);
	return true;
}

bool rollback_permits_import(struct node *n, const struct public_key *peer,
			     const struct synced_run *run)
{
	return !node_is_validator(n) ||
	       (!is_abandoned(n, peer, run) &&
		!would_keep_abandoned_votes(n, peer, run));
}

/* One operator's word does not prove that a later validator set has stopped,
 * so a set with a quorum of one keeps accepting every proof. */
uint64_t rollback_proofs_from_ms(const struct node *n)
{
	const struct block_header *own = new_block(n);

	for (uint32_t i = 0; i < n->voters.count; i++) {
		if (n->voters.voters[i].weight >= electorate_quorum(&n->voters))
			return 0;
	}
	if (own)
		return MIN(own->time_ms, rollback_end_ms(n));
	return rollback_is_pending(n) ? 0 : rollback_end_ms(n);
}

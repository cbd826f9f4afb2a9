#include "node/state.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"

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

	const uint64_t started_ms =
		lost_history_started_ms(n, network_time_ms());

	return h->time_ms >= MIN(rollback_end_ms(n), started_ms) ? h : NULL;
}

/* Both histories have such a block, which a wiped node fetches again, unless it
 * was lost in an earlier rollback. */
static bool precedes_branch(const struct node *n, uint64_t time_ms)
{
	const struct history_gap earlier = n->recovery.earlier_gap;

	return time_ms <= n->recovery.saved.gap_from_ms &&
	       (time_ms <= earlier.from_ms || time_ms >= earlier.until_ms);
}

/* Until this node votes for a new block, lost blocks are welcome. Afterwards
 * that block may be finalised elsewhere, unless more than f of the weight will
 * never sign FINALIZE for it. That holds for validators with the lost blocks,
 * and for this node if it takes them before it has signed. */
bool rollback_permits_import(struct node *n, const struct public_key *peer,
			     const struct hash *first,
			     const struct block_header *last)
{
	const struct block_header *own = new_block(n);
	const struct recovery_offer *offer = &recovery_of(n)->offer;
	const struct recovery_event ev = {
		RECOVERY_OFFER, .offer = {*first, clock_mono_ms(),
					  electorate_find(&n->voters, peer)}};

	if (!own || last->time_ms >= MIN(own->time_ms, rollback_end_ms(n)))
		return true;
	if (precedes_branch(n, last->time_ms))
		return true;
	recovery_deliver_unobserved(n, &ev);

	struct voter_set against = offer->suppliers;

	if (clock_mono_ms() >= offer->since_ms + NOTARIZATION_MS &&
	    consensus_last_own_finalize(n->consensus) ==
		    consensus_root(n->consensus)->view)
		voter_set_add(&against, n->me);
	return electorate_weight(&n->voters, &against) >
	       electorate_faulty(&n->voters);
}

static bool has_abandoned_vote(const struct node *n)
{
	const struct consensus_root *root = consensus_root(n->consensus);
	const struct block_header *h = consensus_last_supported(n->consensus);
	const struct certificate *c =
		consensus_certificate(n->consensus, VOTE_FINALIZE, root->view);

	return h &&
	       recovery_is_vote_abandoned(&(struct later_vote){
		       .height = h->height,
		       .time_ms = h->time_ms,
		       .root_height = root->height,
		       .root_time_ms = root->time_ms,
		       .is_root_certified = c && c->what.view == root->view,
		       .gap_until_ms = rollback_end_ms(n)});
}

/* Consensus would pass on the log's certificates, and peers admit this node
 * once it has their blocks. A new log is safe, because the node then recovers
 * its votes of this history from the other validators. */
bool rollback_discards_log(struct node *n, bool has_imported)
{
	const struct recovery_event ev = {.kind = RECOVERY_LOG_ABANDONED};

	/* Only these steps reveal the log's votes. Checking others would let
	 * each replayed vote cause a restart. */
	if (n->recovery.discards_log ||
	    !(has_imported || n->signed_before.list) || !has_abandoned_vote(n))
		return n->recovery.discards_log;
	log_warn(NODE, "keys/sign.log has votes of an abandoned history; "
		       "restarting with a new sign log");
	recovery_deliver_unobserved(n, &ev);
	return true;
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

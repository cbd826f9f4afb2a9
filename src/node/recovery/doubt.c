/* The search for evidence against the node's own history. */
#include "node/state.h"

#include "base/clock.h"
#include "node/api/diagnosis.h"

#include <stdlib.h>

/* Listening would delay every restart, so a node with newer blocks skips it.
 * A copy that is put back sooner is detected only by a peer that connects
 * before its first block, or by a conflict. */
#define OLD_DATA_MS	60000U
#define COMPARE_AGAIN_S 30U

/* --- Evidence --- */

static bool is_alone(const struct node *n)
{
	return epoch_is_own_quorum(n, &n->voters);
}

static bool lacks_block_of(struct node *n, uint64_t view)
{
	const struct consensus *c = n->consensus;
	const struct certificate *proof =
		consensus_certificate(c, VOTE_FINALIZE, view);

	if (!proof)
		proof = consensus_certificate(c, VOTE_NOTARIZE, view);
	if (!proof || consensus_certificate(c, VOTE_NULLIFY, view))
		return false;

	const struct block_header *h = consensus_block(c, &proof->what.digest);

	/* A recovered vote has only the header, and consensus requests no
	 * payload for it. Without a request, its absence would prove nothing.
	 */
	if (h && !hash_is_zero(&h->payload) &&
	    !blockpool_find(n->blocks, &proof->what.digest)) {
		payload_request_block(n, &proof->what.digest, h->proposer);
		return true;
	}
	return !h || (h->parent_view > consensus_root(c)->view &&
		      !consensus_block(c, &h->parent));
}

static bool has_running_peer(const struct health_facts *f)
{
	for (uint32_t i = 0; i < f->voters->count; i++) {
		if (f->validators[i].report.has_quorum)
			return true;
	}
	return false;
}

/* Whether a certified block is missing that no running network offers. */
static bool lacks_blocks(struct node *n)
{
	struct diagnosis d;

	if (!node_is_validator(n) || n->recovery.is_outvoted ||
	    n->commit.apply || n->commit.root_due)
		return false;
	diagnosis_make(&d, n);
	if (d.facts.missing_ms > 0)
		return true;
	if (d.result.own == ABSENCE_DISK_STALLED ||
	    (claims_believed(n->stranded.claims) > n->recovery.height &&
	     has_running_peer(&d.facts)))
		return false;
	for (uint64_t v = consensus_view(n->consensus);
	     v > consensus_root(n->consensus)->view; v--) {
		if (lacks_block_of(n, v))
			return true;
	}
	return d.facts.is_log_ahead || !consensus_is_recovered(n->consensus);
}

static bool is_configured(const struct node *n, const struct public_key *peer)
{
	return net_peer_origin(n->net, peer) == NET_CONFIGURED;
}

/* Anybody can claim a height, so only configured peers count. */
void recovery_on_height(struct node *n, const struct public_key *peer,
			uint64_t height)
{
	if (recovery_find_abandoned(recovery_of(n), peer) ||
	    (height > commit_final_height(n) && is_configured(n, peer)))
		recovery_deliver(
			n, (struct recovery_event){RECOVERY_CLAIM,
						   .peer = {*peer, height}});
}

void recovery_on_conflict(struct node *n, const struct public_key *peer,
			  uint64_t height, bool is_first)
{
	struct recovery_event ev = {
		RECOVERY_CONFLICT,
		.conflict = {.peer = *peer,
			     .is_configured = is_configured(n, peer),
			     .peer_height = net_peer_height(n->net, peer),
			     .height = height,
			     .is_first = is_first}};

	if (is_first)
		ev.conflict.parent_ms = lost_history_time_of(n, height - 1);
	recovery_deliver(n, ev);
}

void recovery_on_comparison(struct node *n)
{
	const bool is_outvoted = history_is_outvoted(n);

	if (is_outvoted != n->recovery.is_outvoted)
		recovery_deliver(
			n, (struct recovery_event){RECOVERY_COMPARED,
						   .is_outvoted = is_outvoted});
}

/* --- Responses --- */

/* The caller frees the result. */
static struct net_peer_info *list_peers(const struct node *n, size_t *count)
{
	*count = net_peers(n->net, NULL, 0);

	struct net_peer_info *all = mem_alloc((*count + 1) * sizeof(*all));

	net_peers(n->net, all, *count);
	return all;
}

/* A comparison can get lost. A peer with another history cannot follow this
 * node, so its height differs. Unknown peers share one request per round. */
static void compare_again(struct node *n, uint32_t round)
{
	size_t count = 0;
	struct net_peer_info *all = list_peers(n, &count);

	for (size_t i = 0; i < count; i++) {
		if (all[i].state == NET_PEER_UP &&
		    all[i].height != n->recovery.height &&
		    (all[i].is_added || i == round % count))
			history_on_peer_up(n, &all[i].key);
	}
	free(all);
}

static void add_silent(const struct node *n, struct recovery_report *out,
		       const struct public_key *key)
{
	if (out->silent_count == LIMIT_VALIDATORS ||
	    public_key_equal(key, secret_key_public(n->key)))
		return;
	out->silent[out->silent_count].key = *key;
	label_of_key(out->silent[out->silent_count++].label, n, key);
}

static bool is_disconnected_observer(const struct node *n,
				     const struct net_peer_info *peer)
{
	return peer->is_added && peer->state != NET_PEER_UP &&
	       electorate_find(&n->voters, &peer->key) < 0;
}

void recovery_list_silent(const struct node *n, struct recovery_report *out)
{
	struct consensus_status c;
	size_t count = 0;
	struct net_peer_info *all = is_alone(n) ? list_peers(n, &count) : NULL;

	consensus_status(n->consensus, &c);
	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct public_key *key = &n->voters.voters[i].key;

		/* A node that lacks blocks may be unable to take responses. */
		if (out->evidence == DOUBT_SIGN_LOG
			    ? voter_set_has(&c.untold, i)
			    : !net_peer_is_up(n->net, key))
			add_silent(n, out, key);
	}
	for (size_t i = 0; i < count; i++) {
		if (is_disconnected_observer(n, &all[i]))
			add_silent(n, out, &all[i].key);
	}
	free(all);
}

bool recovery_ignores(const struct node *n, const struct public_key *peer)
{
	if (!n->recovery.saved.is_rolling_back)
		return false;

	const int voter = electorate_find(&n->voters, peer);
	struct consensus_status c;

	consensus_status(n->consensus, &c);
	return voter >= 0 && voter_set_has(&c.untold, (uint32_t)voter);
}

void recovery_observe_peers(const struct node *n, struct recovery_facts *f)
{
	size_t count = 0;
	struct net_peer_info *all = is_alone(n) ? list_peers(n, &count) : NULL;

	for (size_t i = 0; i < count; i++) {
		f->has_configured_peer |= all[i].is_added;
		f->has_disconnected_peer |=
			is_disconnected_observer(n, &all[i]);
	}
	free(all);
}

/* --- The node's progress --- */

/* The operator may have added a peer after its HELLO. */
static void repeat_claims(struct node *n)
{
	size_t count = 0;
	struct net_peer_info *all = list_peers(n, &count);

	for (size_t i = 0; i < count; i++) {
		if (all[i].height > commit_final_height(n))
			recovery_on_height(n, &all[i].key, all[i].height);
	}
	free(all);
}

void recovery_on_second(struct node *n)
{
	const struct recovery_state *r = recovery_of(n);

	if (n->stopping)
		return;

	const bool is_still = ledger_last_block(n->ledger)->height == r->height;

	recovery_deliver(n,
			 (struct recovery_event){
				 RECOVERY_SECOND,
				 .lacks_blocks = is_still && lacks_blocks(n)});
	if (n->stopping)
		return;
	backup_check_on_second(n);
	lost_history_watch(n, NULL);
	history_on_second(n);
	quarantine_review(n, NULL);
	recovery_on_comparison(n);
	if (r->up_s % COMPARE_AGAIN_S == 0)
		compare_again(n, r->up_s / COMPARE_AGAIN_S);
	if (r->is_held)
		repeat_claims(n);
	recovery_deliver(n, (struct recovery_event){.kind = RECOVERY_REVIEW});
}

void recovery_begin(struct node *n)
{
	const uint64_t age_ms = clock_span_ms(
		ledger_last_block(n->ledger)->time_ms, clock_wall_ms());
	struct recovery_event ev = {
		RECOVERY_START, .start = {.mono_ms = clock_mono_ms(),
					  .log_view = UINT64_MAX,
					  .is_data_old = age_ms > OLD_DATA_MS}};

	/* The end of a log beyond the window or the epoch is not known. */
	if (node_is_validator(n) && consensus_is_recovered(n->consensus))
		ev.start.log_view = consensus_last_own_finalize(n->consensus);
	/* An observer's log counts too, because its key may join a later set.
	 */
	for (size_t i = 0; i < n->signed_before.count; i++)
		consensus_track_unknown(&ev.start.is_log_lost,
					n->signed_before.list[i]);
	backup_check_open(n);
	recovery_deliver(n, ev);
}

void recovery_on_transition(struct node *n, bool log_is_old)
{
	recovery_deliver(n, (struct recovery_event){RECOVERY_EPOCH,
						    .is_log_old = log_is_old});
}

/* The facts for the recovery decision, and the hold on signing. */
#include "node/state.h"

#include "backup/rotated.h"
#include "base/clock.h"
#include "base/log.h"
#include "node/api/diagnosis.h"
#include "node/epoch/later_epoch.h"
#include "node/monitor/internal.h"

#include <stdlib.h>

/* Listening would delay every restart, so a node with newer blocks skips it.
 * A copy that is put back sooner is detected only by a peer that connects
 * before its first block, or by a conflict. */
#define OLD_DATA_MS 60000U
/* The time that a peer has to prove its height, if nothing else causes doubt.
 */
#define CLAIM_S		120U
#define COMPARE_AGAIN_S 30U
/* The longest wait of a confirmation for the branch of a conflict. */
#define BRANCH_SEARCH_S 20U

void recovery_save(struct node *n)
{
	struct err_text text = {""};
	const enum err e = recovery_file_save(&n->recovery.saved,
					      n->config->data_dir, &text);

	if (e)
		node_fail(n, e, "failed to save the recovery: %s", text.text);
}

void recovery_wake(struct node *n)
{
	struct consensus_event ev = {.kind = CONSENSUS_TIMER};

	drive_event(n, &ev);
	node_update_work(n);
}

/* --- Evidence --- */

static bool is_alone(const struct node *n)
{
	return epoch_is_own_quorum(n, &n->voters);
}

static bool is_unknown(const struct node *n)
{
	struct consensus_status c;

	consensus_status(n->consensus, &c);
	return c.log_is_old;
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

static bool is_trusted(const struct node *n, const struct public_key *peer)
{
	for (uint32_t i = 0; i < RECOVERY_FORKED_MAX; i++) {
		if (public_key_equal(&n->recovery.forked[i], peer))
			return false;
	}
	return net_peer_origin(n->net, peer) == NET_CONFIGURED;
}

static bool is_starting(const struct node *n)
{
	return n->recovery.up_s < RECOVERY_LISTEN_S && node_is_validator(n) &&
	       consensus_last_own_finalize(n->consensus) ==
		       n->recovery.opened_view;
}

/* Anybody can claim a height, so only configured peers count. The claim is
 * saved, because the blocks still exist after the peer has disconnected. */
void recovery_on_height(struct node *n, const struct public_key *peer,
			uint64_t height)
{
	struct recovery_state *r = &n->recovery;

	if (height <= commit_final_height(n) ||
	    height <= r->saved.peer_height || r->saved.is_confirmed ||
	    !is_alone(n) || later_epoch_is_proven(n) ||
	    !(r->is_held || is_unknown(n) || is_starting(n)) ||
	    !is_trusted(n, peer))
		return;
	r->saved.peer_height = height;
	r->is_held = true;
	recovery_save(n);
}

/* A gap abandons every history that branches off before its end. One
 * confirmation therefore covers everything that a peer can replay, whatever
 * the times in those blocks. */
void recovery_on_conflict(struct node *n, const struct public_key *peer,
			  uint64_t height, bool is_first)
{
	struct recovery_state *r = &n->recovery;
	const uint64_t common = is_first ? height - 1 : 0;
	const uint64_t common_ms =
		is_first ? lost_history_time_of(n, common) : 0;
	const bool adds_evidence = r->saved.conflict_height == 0 ||
				   height < r->saved.conflict_height ||
				   (height == r->saved.conflict_height &&
				    common > r->saved.common_height);
	char label[NODE_LABEL_BYTES];

	if (is_trusted(n, peer)) {
		r->forked[r->forked_count++ % RECOVERY_FORKED_MAX] = *peer;
		if (net_peer_height(n->net, peer) >= r->saved.peer_height)
			r->saved.peer_height = 0;
	}
	if (is_first)
		r->branch_due_s = 0;
	if (!adds_evidence || common_ms < r->saved.gap_until_ms ||
	    common_ms < gap_last(ledger_governance(n->ledger)).until_ms)
		return;
	if (r->saved.conflict_height == 0 && !is_first)
		r->branch_due_s = r->up_s + BRANCH_SEARCH_S;
	if (r->saved.conflict_height == 0)
		log_warn(NODE,
			 "peer %s has blocks that this validator has lost; "
			 "keep that peer's data",
			 label_of_key(label, n, peer));
	r->saved.common_height = common;
	r->saved.conflict_height = height;
	r->saved.is_confirmed = false;
	r->is_held |= is_alone(n);
	recovery_save(n);
	recovery_wake(n);
}

void recovery_on_comparison(struct node *n)
{
	struct consensus_event ev = {.kind = CONSENSUS_TIMER};

	/* Once a later set is proven, the comparisons are with that set. They
	 * cannot show that this node's own set has its history again. */
	if (n->recovery.is_outvoted == history_is_outvoted(n) ||
	    (n->recovery.is_outvoted && later_epoch_is_proven(n)))
		return;
	n->recovery.is_outvoted = !n->recovery.is_outvoted;
	if (n->recovery.is_outvoted)
		log_warn(NODE, "NOT SIGNING: " RECOVERY_OUTVOTED);
	else
		log_info(NODE, "the validators have this node's history again");
	drive_event(n, &ev);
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

/* --- The decision --- */

static enum recovery_role role_of(const struct node *n)
{
	if (!node_is_validator(n))
		return monitor_has_seat(n) ? ROLE_WITHOUT_LOG : ROLE_OBSERVER;
	if (!is_alone(n))
		return ROLE_NEEDS_OTHERS;
	return n->voters.count > 1 ? ROLE_OWN_QUORUM : ROLE_ONLY_VALIDATOR;
}

static enum recovery_quiet quiet_of(uint32_t still_s)
{
	if (still_s >= CLAIM_S)
		return QUIET_CLAIM_EXPIRED;
	return still_s >= RECOVERY_LISTEN_S ? QUIET_LISTENED : QUIET_SHORT;
}

static void add_peer_facts(struct recovery_facts *f, const struct node *n)
{
	size_t count = 0;
	struct net_peer_info *all = list_peers(n, &count);

	for (size_t i = 0; i < count; i++) {
		f->has_configured_peer |= all[i].is_added;
		f->has_disconnected_peer |=
			is_disconnected_observer(n, &all[i]);
	}
	free(all);
}

struct recovery_decision recovery_current(const struct node *n)
{
	const struct recovery_state *r = &n->recovery;
	const uint64_t height = commit_final_height(n);
	struct consensus_status c;

	consensus_status(n->consensus, &c);

	struct recovery_facts f = {
		.role = role_of(n),
		.has_later_set = later_epoch_is_proven(n),
		.lacks_blocks = r->lacking_s >= RECOVERY_LISTEN_S,
		.has_conflict = r->saved.conflict_height > 0,
		.is_log_unknown = c.log_is_old,
		.is_log_outdated = r->saved.is_outdated,
		.has_claim = r->saved.peer_height > height,
		.has_proven_height = sync_proven(n) > height,
		.has_later_copy = r->backups.later != NULL,
		.exceeds_tolerance = lost_history_exceeds_tolerance(n),
		.is_outvoted = r->is_outvoted,
		.is_confirmed = r->saved.is_confirmed,
		.is_declared_sole = r->was_sole,
		.has_silent_validator = voter_set_count(&c.untold) > 0,
		.has_listened = r->up_s >= RECOVERY_LISTEN_S,
		.is_applying = r->height < height,
		.quiet = quiet_of(r->still_s),
	};

	if (is_alone(n))
		add_peer_facts(&f, n);
	return recovery_decide(&f);
}

enum doubt recovery_evidence(const struct node *n)
{
	return recovery_current(n).evidence;
}

static void try_release(struct node *n)
{
	struct recovery_file *f = &n->recovery.saved;
	size_t count = 0;
	struct net_peer_info *all = list_peers(n, &count);

	/* The operator may have added a peer after its HELLO. */
	for (size_t i = 0; i < count; i++)
		recovery_on_height(n, &all[i].key, all[i].height);
	free(all);
	if (f->peer_height > 0 && !f->is_outdated &&
	    consensus_root(n->consensus)->view > n->recovery.opened_view) {
		f->is_outdated = true;
		recovery_save(n);
	}
	if (!recovery_current(n).may_sign)
		return;
	/* Observers may lack the last blocks, so they cannot rule out a gap. */
	if (n->voters.count == 1 && is_unknown(n))
		lost_history_save(n);
	if (f->peer_height > 0 || f->is_outdated) {
		f->peer_height = 0;
		f->is_outdated = false;
		recovery_save(n);
	}
	n->recovery.is_held = false;
	recovery_wake(n);
}

/* The statements serve one recovery, which ends with its last write. */
static void finish(struct node *n)
{
	struct recovery_file *f = &n->recovery.saved;

	if (!node_is_validator(n) || n->drive.writes || n->commit.apply ||
	    n->epoch.due ||
	    !(f->is_sole || f->is_confirmed || f->is_rolling_back ||
	      f->replaces_log))
		return;
	f->is_sole = f->is_confirmed = f->is_rolling_back = false;
	f->replaces_log &= n->recovery.restarts;
	recovery_save(n);
}

static void log_change(struct node *n, enum doubt evidence)
{
	char text[ERR_TEXT_BYTES];

	if (evidence == n->recovery.logged ||
	    n->recovery.up_s <= RECOVERY_LISTEN_S)
		return;
	if (evidence == DOUBT_NONE && n->recovery.logged == DOUBT_PEER_AHEAD)
		log_info(NODE, "no peer serves a later block; signing resumes");
	else if (evidence == DOUBT_NONE)
		log_info(NODE,
			 "recovered the signing history; signing resumes");
	else if (recovery_explain(n, text))
		log_warn(NODE, "NOT SIGNING: %s", text);
	else
		return;
	n->recovery.logged = evidence;
}

void recovery_on_second(struct node *n)
{
	struct recovery_state *r = &n->recovery;
	const uint64_t height = ledger_last_block(n->ledger)->height;

	if (r->restarts && !n->stopping)
		node_start_over(n);
	if (n->stopping)
		return;
	r->up_s++;
	r->still_s = height == r->height ? r->still_s + 1 : 0;
	r->height = height;
	r->lacking_s = r->still_s > 0 && lacks_blocks(n) ? r->lacking_s + 1 : 0;
	backup_check_on_second(n);
	lost_history_watch(n, NULL);
	history_on_second(n);
	quarantine_review(n, NULL);
	recovery_on_comparison(n);
	if (r->up_s % COMPARE_AGAIN_S == 0)
		compare_again(n, r->up_s / COMPARE_AGAIN_S);

	const bool was_held = r->is_held;

	if (was_held)
		try_release(n);

	const enum doubt evidence = recovery_evidence(n);

	if (!was_held && evidence == DOUBT_NONE)
		finish(n);
	/* A block that records a gap can end a conflict. */
	if (r->logged == DOUBT_CONFLICT && evidence != DOUBT_CONFLICT)
		recovery_wake(n);
	log_change(n, evidence);
}

void recovery_begin(struct node *n)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	struct recovery_state *r = &n->recovery;

	r->opened_ms = clock_mono_ms();
	/* The end of a log beyond the window or the epoch is not known. */
	r->opened_view =
		node_is_validator(n) && consensus_is_recovered(n->consensus)
			? consensus_last_own_finalize(n->consensus)
			: UINT64_MAX;
	r->height = last->height;
	r->was_sole = r->saved.is_sole;
	backup_check_open(n);
	/* An observer's log counts too, because its key may join a later set.
	 */
	for (size_t i = 0; i < n->signed_before.count; i++)
		consensus_track_unknown(&r->is_held, n->signed_before.list[i]);
	r->is_held |=
		is_alone(n) &&
		(recovery_evidence(n) != DOUBT_NONE ||
		 clock_span_ms(last->time_ms, clock_wall_ms()) > OLD_DATA_MS);
	if (r->saved.abandons_epochs) {
		r->saved.abandons_epochs = false;
		/* The command could not record a gap on a stopped node. */
		if (node_is_validator(n) && !r->saved.is_rolling_back) {
			backup_begin_series(n->config->data_dir);
			lost_history_save(n);
			backup_check_confirm(n);
		}
		recovery_save(n);
	}
}

void recovery_on_transition(struct node *n, bool log_is_old)
{
	if (n->recovery.opened_view != UINT64_MAX)
		n->recovery.opened_view = 0;
	/* The operator has seen only the silent peers of the earlier set. */
	if (n->recovery.saved.is_confirmed) {
		n->recovery.saved.is_confirmed = false;
		recovery_save(n);
	}
	n->recovery.is_held |= is_alone(n) && (log_is_old || is_unknown(n));
}

bool recovery_holds(const struct node *n)
{
	const struct recovery_facts f = {
		.has_later_set = later_epoch_is_proven(n),
		.has_conflict = n->recovery.saved.conflict_height > 0,
		.has_later_copy = n->recovery.backups.later != NULL,
		.is_outvoted = n->recovery.is_outvoted};

	return node_is_validator(n) &&
	       (n->recovery.is_held || n->recovery.restarts ||
		n->recovery.backups.waits || recovery_stops_signing(&f));
}

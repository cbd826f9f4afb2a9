#include "node/state.h"

#include "node/driver/sign_pause.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "node/epoch/later_epoch.h"
#include "storage/sole_validator.h"

#include <stdio.h>
#include <stdlib.h>

/* Periods are counted in ticks of the event loop, so that a frozen process does
 * not use them up. The longer applies while a peer is awaited. */
#define LISTEN_S       (NET_REDIAL_MAX_MS / 1000 + 2)
#define LISTEN_KNOWN_S (LISTEN_S + 9)
/* An intact sign log beside blocks of this age may be part of an old copy. */
#define OLD_DATA_MS 60000u

/* A configured peer's height is kept after a disconnect, because its blocks
 * still exist. */
static void record_height(struct node *n, const struct public_key *peer,
			  uint64_t height)
{
	if (height > n->pause.peer_height &&
	    net_peer_origin(n->net, peer) == NET_CONFIGURED)
		n->pause.peer_height = height;
}

struct peer_summary {
	bool is_configured_down;
	uint64_t height; /* the highest claim of any peer */
};

/* Also records the heights again, because the operator may have added a peer
 * after its HELLO. */
static struct peer_summary poll_peers(struct node *n)
{
	const size_t count = net_peers(n->net, NULL, 0);
	struct net_peer_info *all = mem_alloc((count + 1) * sizeof(*all));
	struct peer_summary summary = {false, 0};

	net_peers(n->net, all, count);
	for (size_t i = 0; i < count; i++) {
		record_height(n, &all[i].key, all[i].height);
		if (all[i].is_added && all[i].state != NET_PEER_UP)
			summary.is_configured_down = true;
		if (all[i].height > summary.height)
			summary.height = all[i].height;
	}
	free(all);
	return summary;
}

static bool is_history_unknown(const struct node *n)
{
	struct consensus_status c;

	consensus_status(n->consensus, &c);
	return c.log_is_old;
}

/* No other validator can contradict a node that is a quorum alone. */
static enum sign_pause_reason judge_own_quorum(struct node *n)
{
	struct sign_pause_state *s = &n->pause;
	const uint64_t height = commit_final_height(n);
	const struct peer_summary peers = poll_peers(n);
	const bool misses_peers =
		peers.is_configured_down && s->peer_height == 0;

	if (height > s->height && s->quiet_s >= LISTEN_S)
		s->quiet_s = LISTEN_S - 2;
	s->height = height;
	if (s->quiet_s < LISTEN_S)
		return PAUSE_LISTENING;
	/* An old copy has an intact sign log, too. */
	if (s->peer_height > height)
		return PAUSE_PEER_AHEAD;
	/* Anybody can claim a height, so this wait is bounded. */
	if (peers.height > height && s->quiet_s < LISTEN_KNOWN_S)
		return PAUSE_LISTENING;
	if (!is_history_unknown(n))
		return PAUSE_NONE;
	if (sync_proven(n) > height)
		return PAUSE_PEER_AHEAD;
	if (n->voters.count > 1)
		return PAUSE_NONE;
	if (!s->is_confirmed)
		return PAUSE_UNCONFIRMED;
	/* After `join` or a wipe, the blocks can only be on the peers. */
	if (misses_peers && height == commit_base(n))
		return PAUSE_NO_PEER;
	return misses_peers && s->quiet_s < LISTEN_KNOWN_S ? PAUSE_LISTENING
							   : PAUSE_NONE;
}

static enum sign_pause_reason judge(struct node *n)
{
	if (later_epoch_is_proven(n) || !node_is_validator(n))
		return PAUSE_LISTENING;
	if (epoch_is_own_quorum(n, &n->voters))
		return judge_own_quorum(n);
	return n->pause.quiet_s < LISTEN_S ? PAUSE_LISTENING : PAUSE_NONE;
}

static void set_reason(struct node *n, enum sign_pause_reason reason)
{
	char text[ERR_TEXT_BYTES];

	if (reason == n->pause.reason)
		return;
	n->pause.reason = reason;
	if (!sign_pause_explain(n, text))
		return;
	if (reason == PAUSE_LISTENING)
		log_info(NODE, "not signing yet: %s", text);
	else
		log_warn(NODE, "NOT SIGNING: %s", text);
}

void sign_pause_begin(struct node *n)
{
	const uint64_t age_ms = clock_span_ms(
		ledger_last_block(n->ledger)->time_ms, clock_wall_ms());
	bool is_unknown = false;

	/* An observer's log counts too, because its key may join a later set.
	 */
	for (size_t i = 0; i < n->signed_before.count; i++)
		consensus_track_unknown(&is_unknown, n->signed_before.list[i]);
	n->pause.is_confirmed =
		sole_validator_is_confirmed(n->config->data_dir);
	n->pause.has_confirmation_file = n->pause.is_confirmed;
	if (is_unknown ||
	    (epoch_is_own_quorum(n, &n->voters) &&
	     (age_ms > OLD_DATA_MS || lost_history_is_old_copy(n))))
		set_reason(n, PAUSE_LISTENING);
}

void sign_pause_on_transition(struct node *n, bool log_is_old)
{
	if (epoch_is_own_quorum(n, &n->voters) &&
	    (log_is_old || is_history_unknown(n)))
		set_reason(n, PAUSE_LISTENING);
}

/* Consensus signs a little after the end of the pause, so the pause can still
 * begin again. */
void sign_pause_on_height(struct node *n, const struct public_key *peer,
			  uint64_t height)
{
	record_height(n, peer, height);
	if (n->pause.reason == PAUSE_NONE &&
	    n->pause.peer_height > commit_final_height(n) &&
	    epoch_is_own_quorum(n, &n->voters) && is_history_unknown(n))
		set_reason(n, PAUSE_PEER_AHEAD);
}

/* A confirmation is valid for one recovery, because the network may grow. */
static void expire_confirmation(struct node *n)
{
	if (n->pause.has_confirmation_file && node_is_validator(n) &&
	    !is_history_unknown(n) && !n->drive.writes &&
	    sole_validator_confirm(n->config->data_dir, false, NULL) == ERR_OK)
		n->pause.has_confirmation_file = false;
}

/* Observers may lack the last blocks too, so they cannot rule out a gap. */
static enum sign_pause_reason record_gap(struct node *n)
{
	struct err_text text = {""};

	if (n->voters.count > 1 || !is_history_unknown(n))
		return PAUSE_NONE;
	if (ledger_last_block(n->ledger)->height < commit_final_height(n))
		return PAUSE_LISTENING;
	if (lost_history_save(n, &text) == ERR_OK)
		return PAUSE_NONE;
	if (n->pause.reason != PAUSE_UNRECORDED)
		log_error(NODE, "failed to record the restore: %s", text.text);
	return PAUSE_UNRECORDED;
}

void sign_pause_on_second(struct node *n)
{
	struct consensus_event ev = {.kind = CONSENSUS_TIMER};

	if (n->pause.reason == PAUSE_NONE) {
		expire_confirmation(n);
		return;
	}
	n->pause.quiet_s++;

	const enum sign_pause_reason reason = judge(n);

	set_reason(n, reason == PAUSE_NONE ? record_gap(n) : reason);
	if (n->pause.reason != PAUSE_NONE)
		return;
	drive_event(n, &ev);
	node_update_work(n);
}

bool sign_pause_is_active(const struct node *n)
{
	return node_is_validator(n) &&
	       (n->pause.reason != PAUSE_NONE || later_epoch_is_proven(n));
}

bool sign_pause_explain(const struct node *n, char out[ERR_TEXT_BYTES])
{
	static const char *const TEXTS[] = {
		[PAUSE_NONE] = "",
		[PAUSE_LISTENING] =
			"this node's data may be old, so it waits a few "
			"seconds for peers that have a later validator set",
		[PAUSE_PEER_AHEAD] =
			"a peer has reported later blocks, which this node "
			"must fetch "
			"before it signs; see bcai-gov peers; a restart "
			"while that peer is down or banned abandons those "
			"blocks",
		[PAUSE_NO_PEER] =
			"this node has no blocks, and reaches none of its "
			"peers; connect one of them (see bcai-gov peers), or "
			"restore a backup",
		[PAUSE_UNRECORDED] =
			"this node cannot write the file history-gap in its "
			"data directory; see its log",
		[PAUSE_UNCONFIRMED] =
			"this node is the only validator in its data, which "
			"may be old; connect a node of the network with "
			"\"bcai-gov peer add\"; if no other validator exists, "
			"stop this node and confirm that with \"bcai-gov key "
			"recover-sign-log\"",
	};

	if (!sign_pause_is_active(n))
		return false;
	if (later_epoch_is_proven(n))
		snprintf(out, ERR_TEXT_BYTES,
			 "this node's validator set of consensus epoch %u was "
			 "replaced; it signs nothing until it has caught up "
			 "with epoch %u; if no peer connects, see "
			 "doc/operations/recovery.md",
			 n->voters.epoch, later_epoch_validators(n)->epoch);
	else
		snprintf(out, ERR_TEXT_BYTES, "%s", TEXTS[n->pause.reason]);
	return true;
}

/* The node's side of recovery/step.h: observation, and the effects. */
#include "node/state.h"

#include "backup/rotated.h"
#include "base/log.h"
#include "db/recovery_file.h"
#include "node/epoch/later_epoch.h"
#include "node/monitor/internal.h"
#include "node/monitor/peer_reports.h"

_Static_assert(RECOVERY_LISTEN_S * 1000 > NET_REDIAL_MAX_MS + 1000,
	       "every running peer dials while the node listens");

const struct recovery_state *recovery_of(const struct node *n)
{
	return &n->recovery;
}

/* --- Observation --- */

static enum recovery_role role_of(const struct node *n)
{
	if (!node_is_validator(n))
		return monitor_has_seat(n) ? ROLE_WITHOUT_LOG : ROLE_OBSERVER;
	if (!epoch_is_own_quorum(n, &n->voters))
		return ROLE_NEEDS_OTHERS;
	return n->voters.count > 1 ? ROLE_OWN_QUORUM : ROLE_ONLY_VALIDATOR;
}

static bool is_any_absent(const struct node *n)
{
	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct peer_facts p =
			peer_reports_of(n, &n->voters.voters[i].key);

		if (i != n->me && (!p.is_linked ||
				   (p.has_report &&
				    p.report_age_ms >= ASSESSMENT_TIMEOUT_MS)))
			return true;
	}
	return false;
}

static struct recovery_facts pausing_facts(const struct node *n)
{
	return (struct recovery_facts){
		.has_later_set = later_epoch_is_proven(n),
		.has_later_copy = n->backup_check.later != NULL,
		.awaits_backups = n->backup_check.waits};
}

/* Everything but the clock, the branch and the configured peers. */
static struct recovery_observation observe(const struct node *n)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	struct recovery_observation v = {
		.facts = pausing_facts(n),
		.voters = &n->voters,
		.me = n->me,
		.is_any_absent = voter_set_count(&n->recovery.doubting) > 0 &&
				 is_any_absent(n),
		.is_writing =
			n->drive.writes || n->commit.apply || n->epoch.due,
		.last_height = last->height,
		.last_ms = last->time_ms,
		.final_height = commit_final_height(n),
		.root_view = consensus_root(n->consensus)->view,
		.recorded = gap_last(ledger_governance(n->ledger)),
	};
	struct consensus_status c;

	consensus_status(n->consensus, &c);
	v.facts.role = role_of(n);
	v.facts.is_log_unknown = c.log_is_old;
	v.facts.has_silent_validator = voter_set_count(&c.untold) > 0;
	v.facts.has_proven_height = sync_proven(n) > v.final_height;
	if (node_is_validator(n))
		v.own_finalize_view = consensus_last_own_finalize(n->consensus);
	return v;
}

struct recovery_decision recovery_current(const struct node *n)
{
	struct recovery_observation v = observe(n);

	recovery_observe_peers(n, &v.facts);
	return recovery_assess(&n->recovery, &v);
}

enum doubt recovery_evidence(const struct node *n)
{
	return recovery_current(n).evidence;
}

bool recovery_holds(const struct node *n)
{
	const struct recovery_facts f = pausing_facts(n);

	return node_is_validator(n) && recovery_is_paused(&n->recovery, &f);
}

bool recovery_marks_block(const struct node *n, uint64_t parent_ms)
{
	const struct recovery_observation v = observe(n);

	return recovery_precedes_gap(&n->recovery, &v, parent_ms);
}

void recovery_inform(const struct node *n, struct consensus_event *ev)
{
	ev->is_paused = recovery_holds(n);
	ev->is_log_refuted =
		recovery_refutes_log(&n->recovery, later_epoch_is_proven(n));
	ev->is_confirmed = n->recovery.saved.is_confirmed;
}

/* --- Effects --- */

void recovery_wake(struct node *n)
{
	struct consensus_event ev = {.kind = CONSENSUS_TIMER};

	drive_event(n, &ev);
	node_update_work(n);
}

/* The node stops if a restart would forget a reason not to sign. */
static bool save(struct node *n, enum recovery_effect effect)
{
	struct err_text text = {""};
	const enum err e = recovery_file_save(&n->recovery, effect,
					      n->config->data_dir, &text);
	const bool is_essential =
		effect == RECOVERY_SAVE || (effect == RECOVERY_SAVE_RETURNED &&
					    n->recovery.returned_until_ms > 0);

	if (e && is_essential)
		node_fail(n, e, "failed to save the recovery: %s", text.text);
	else if (e)
		log_warn(NODE, "failed to save the recovery: %s", text.text);
	return !e || effect != RECOVERY_SAVE;
}

static void report_conflict(const struct node *n, const struct public_key *peer)
{
	char label[NODE_LABEL_BYTES];

	log_warn(NODE,
		 "peer %s has blocks that this validator has lost; keep that "
		 "peer's data",
		 label_of_key(label, n, peer));
}

static void report_outvoted(const struct node *n)
{
	if (n->recovery.is_outvoted)
		log_warn(NODE, "NOT SIGNING: " RECOVERY_OUTVOTED);
	else
		log_info(NODE, "the validators have this node's history again");
}

static void report_evidence(const struct node *n, enum doubt before)
{
	char text[ERR_TEXT_BYTES];

	if (n->recovery.reported != DOUBT_NONE) {
		if (recovery_explain(n, text))
			log_warn(NODE, "NOT SIGNING: %s", text);
	} else if (before == DOUBT_PEER_AHEAD) {
		log_info(NODE, "no peer serves a later block; signing resumes");
	} else {
		log_info(NODE,
			 "recovered the signing history; signing resumes");
	}
}

/* Returns false if the remaining effects must not happen. */
static bool carry_out(struct node *n, enum recovery_effect effect,
		      const struct recovery_event *event, enum doubt reported)
{
	switch (effect) {
	case RECOVERY_SAVE_PROOFS:
		later_epoch_save(n);
		break;
	case RECOVERY_BEGIN_SERIES:
		backup_begin_series(n->config->data_dir);
		break;
	case RECOVERY_DISMISS_OWN_BACKUPS:
	case RECOVERY_DISMISS_BACKUPS:
		backup_check_confirm(n);
		break;
	case RECOVERY_SAVE_EARLIER_GAP:
	case RECOVERY_SAVE_RETURNED:
	case RECOVERY_SAVE:
	case RECOVERY_SAVE_ABANDONED:
		return save(n, effect);
	case RECOVERY_REVIEW_PEERS:
		quarantine_review(n, NULL);
		break;
	case RECOVERY_WAKE:
		recovery_wake(n);
		break;
	case RECOVERY_UPDATE_WORK:
		node_update_work(n);
		break;
	case RECOVERY_REPORT_CONFLICT:
		report_conflict(n, &event->conflict.peer);
		break;
	case RECOVERY_REPORT_OUTVOTED:
		report_outvoted(n);
		break;
	case RECOVERY_REPORT_QUORUM_LOST:
		log_warn(NODE,
			 "a quorum of validators has lost its signing history, "
			 "so blocks after the newest data may be lost");
		break;
	case RECOVERY_REPORT_EVIDENCE:
		report_evidence(n, reported);
		break;
	case RECOVERY_RESTART:
		node_start_over(n);
		break;
	}
	return true;
}

/* --- Delivery --- */

void recovery_deliver_unobserved(struct node *n,
				 const struct recovery_event *event)
{
	const enum doubt reported = n->recovery.reported;
	const struct recovery_step step = recovery_step(&n->recovery, event);

	/* An effect can deliver the next event. */
	n->recovery = step.next;
	for (enum recovery_effect i = 0; i < RECOVERY_EFFECTS; i++) {
		if (step.effects[i] && !carry_out(n, i, event, reported))
			return;
	}
}

void recovery_deliver(struct node *n, struct recovery_event event)
{
	const bool assesses = event.kind == RECOVERY_START ||
			      event.kind == RECOVERY_REVIEW ||
			      event.kind == RECOVERY_CONFIRM;
	struct recovery_observation v = observe(n);
	uint64_t branch = 0;

	v.now_ms = clocks_now_ms(n);
	v.started_ms = lost_history_started_ms(n, v.now_ms);
	/* Peers can cause the other events, so those must be cheap. */
	if (assesses)
		recovery_observe_peers(n, &v.facts);
	if (assesses ||
	    (event.kind == RECOVERY_BLOCK && event.block.follows_gap))
		v.has_branch = lost_history_find_branch(n, &branch);
	if (v.has_branch)
		v.branch_ms = lost_history_time_of(n, branch);
	event.seen = &v;
	recovery_deliver_unobserved(n, &event);
}

enum err recovery_open(struct node *n, struct err_text *text)
{
	const struct signlog_identity id = {n->genesis_hash,
					    *secret_key_public(n->key)};
	const struct recovery_event replaced = {.kind = RECOVERY_LOG_REPLACED};
	const char *dir = n->config->data_dir;
	uint8_t record[CONSENSUS_LOST_BYTES];
	enum err e = recovery_file_load(&n->recovery, dir, text);

	if (e || !n->recovery.saved.replaces_log ||
	    signlog_has_moved(node_path(n, "keys/sign.log")))
		return e;
	consensus_lost_record(record);
	e = recovery_file_replace_log(
		dir, &id, (struct bytes){record, sizeof(record)}, text);
	if (!e)
		e = recovery_file_deliver(dir, &replaced, text);
	return e ? e : recovery_file_load(&n->recovery, dir, text);
}

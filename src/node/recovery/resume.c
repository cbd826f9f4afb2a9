/* The operator's side of a recovery: the report and the confirmation. */
#include "node/state.h"

#include "admin/methods/gap_values.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "node/api/diagnosis.h"
#include "node/epoch/later_epoch.h"
#include "node/monitor/peer_reports.h"

#include <inttypes.h>

#define LISTED_VOTES_MAX 5U
#define LISTED_PEERS_MAX 2U

static void describe(const struct node *n, enum doubt evidence, char *out)
{
	const struct recovery_state *r = recovery_of(n);
	const struct {
		const char *text;
		uint64_t number;
	} texts[] = {
		[DOUBT_NONE] = {"this node has no doubt about its history", 0},
		[DOUBT_NO_SIGN_LOG] = {"keys/sign.log is missing or damaged",
				       0},
		[DOUBT_SIGN_LOG] =
			{"keys/sign.log lacks votes signed with this key", 0},
		[DOUBT_PEER_AHEAD] =
			{"a peer has reported later blocks, up to height",
			 r->saved.peer_height ? r->saved.peer_height
					      : sync_proven(n)},
		[DOUBT_CONFLICT] = {"history was lost: a peer has proven that "
				    "this key finalised another block",
				    r->saved.conflict_height},
		[DOUBT_LOST_BLOCKS] = {"votes refer to later blocks, but no "
				       "connected node serves block",
				       r->height + 1},
		[DOUBT_LATER_SET] =
			{"this node's validator set was replaced, and it has "
			 "not caught up with consensus epoch",
			 later_epoch_validators(n)->epoch},
	};

	if (evidence == DOUBT_LATER_BACKUP) {
		diagnosis_append(
			out, "this node's data lacks blocks of its backup %s",
			n->backup_check.later);
		return;
	}
	diagnosis_append(out, "%s", texts[evidence].text);
	if (texts[evidence].number > 0)
		diagnosis_append(out, " %" PRIu64, texts[evidence].number);
}

/* A gap restarts only the votes that are still open. */
static void describe_closed_votes(const struct node *n, uint64_t branch,
				  char *out)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct history_gap gap = {lost_history_time_of(n, branch),
					ledger_last_block(n->ledger)->time_ms};
	const char *lead = "; these closed votes may lack ballots, but keep "
			   "their results if you confirm:";
	uint32_t count = 0;

	for (uint32_t i = 1; i <= governance_proposal_count(g); i++) {
		const struct proposal *p = governance_proposal(g, i);

		if (proposal_was_opened(p) && p->state != STATE_VOTING &&
		    local_gap_affects(gap, p) && ++count <= LISTED_VOTES_MAX)
			diagnosis_append(out, "%s #%u", count > 1 ? "," : lead,
					 i);
	}
	if (count > LISTED_VOTES_MAX)
		diagnosis_append(out, " and %u more", count - LISTED_VOTES_MAX);
}

static bool waits_for_operator(enum absence absence)
{
	return absence == ABSENCE_NO_SIGN_LOG || absence == ABSENCE_RECALLING ||
	       absence == ABSENCE_SIGN_LOG_OLD ||
	       absence == ABSENCE_SIGN_LOG_AHEAD ||
	       absence == ABSENCE_DATA_MISSING;
}

/* An operator often runs the command on a healthy node of a halted network. */
static void describe_waiting_peers(const struct node *n, char *out)
{
	char label[NODE_LABEL_BYTES];
	uint32_t count = 0;

	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct public_key *key = &n->voters.voters[i].key;

		if (quarantine_conflict(n, key) == 0 &&
		    waits_for_operator(
			    peer_reports_of(n, key).report.absence) &&
		    ++count <= LISTED_PEERS_MAX)
			diagnosis_append(out, "%s %s",
					 count > 1 ? "," : "; not signing:",
					 label_of_key(label, n, key));
	}
	if (count > LISTED_PEERS_MAX)
		diagnosis_append(out, " and %u more", count - LISTED_PEERS_MAX);
	if (count > 0)
		diagnosis_append(out, "; run this command there");
}

static bool is_later_set_running(const struct node *n)
{
	const struct electorate *set = later_epoch_validators(n);
	uint64_t weight = 0;

	for (uint32_t i = 0; i < set->count; i++) {
		if (peer_reports_of(n, &set->voters[i].key).report.epoch >=
		    set->epoch)
			weight += set->voters[i].weight;
	}
	return weight > electorate_faulty(set);
}

static const char *find_obstacle(const struct node *n,
				 const struct recovery_report *report)
{
	uint64_t weight = n->voters.total;

	if (n->recovery.is_outvoted)
		return RECOVERY_OUTVOTED;
	if (report->evidence == DOUBT_NO_SIGN_LOG)
		return "stop the node, and run \"bcai-gov key "
		       "recover-sign-log\"";
	if (report->evidence == DOUBT_LATER_SET && is_later_set_running(n))
		return "the later validator set is running, so this node must "
		       "catch up; see the row synced of \"bcai-gov health\"";
	/* The gap would end at the trusted time, before the lost blocks. */
	if (n->clock_hold.is_active)
		return "the node is waiting for its clock; correct it, or if "
		       "the date is right, run \"bcai-gov clock confirm\"";
	if (report->is_pending)
		return "the node is still listening to its peers, or catching "
		       "up";
	for (uint32_t i = 0; i < report->silent_count; i++) {
		const struct public_key *key = &report->silent[i].key;
		const int voter = electorate_find(&n->voters, key);

		if (recovery_ignores(n, key) && net_peer_is_up(n->net, key) &&
		    net_peer_height(n->net, key) > n->recovery.height)
			return "a connected validator has later blocks that it "
			       "does not serve; see the last step of \"Roll "
			       "back the network\" in "
			       "doc/operations/recovery.md";
		if (net_peer_is_up(n->net, key) && recovery_ignores(n, key))
			return "a connected validator has not abandoned the "
			       "lost blocks; run \"bcai-gov validator resume\" "
			       "there, or stop it";
		weight -= voter < 0 ? 0 : n->voters.voters[voter].weight;
	}
	return weight >= electorate_quorum(&n->voters) || !node_is_validator(n)
		       ? NULL
		       : "the responding validators and this node are no "
			 "quorum; start more validators, or see \"If the "
			 "network halts\" in doc/operations/availability.md";
}

/* Whether the node has just applied a block from before its start. It needs a
 * second at that height to notice that the next block is missing. */
static bool is_replaying(const struct node *n)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	const struct recovery_state *r = recovery_of(n);

	return (r->still_s == 0 || r->height != last->height) &&
	       clock_span_ms(last->time_ms, network_time_ms()) >
		       clock_span_ms(r->opened_ms, clock_mono_ms());
}

void recovery_report(void *node, struct recovery_report *out)
{
	const struct node *n = node;
	const struct recovery_state *r = recovery_of(n);
	const struct recovery_decision d = recovery_current(n);
	const enum doubt evidence = d.evidence;
	const bool is_alone = epoch_is_own_quorum(n, &n->voters);
	/* Other validators may be making blocks all the time. */
	const uint32_t waited_s =
		is_alone || evidence == DOUBT_LATER_SET ? r->still_s : r->up_s;
	uint64_t branch = 0;

	*out = (struct recovery_report){
		.evidence = evidence,
		.risk = d.risk,
		.should_restore = evidence == DOUBT_LATER_BACKUP,
	};
	if (evidence == DOUBT_NONE && history_conflict(n) > 0)
		diagnosis_append(out->text,
				 "the validators have another block %" PRIu64
				 ", which no confirmation on this node "
				 "resolves; keep its data, and see the row "
				 "history of \"bcai-gov health\"",
				 history_conflict(n));
	else if (evidence == DOUBT_NONE && n->backup_check.waits)
		diagnosis_append(out->text,
				 "%s; the wait ends automatically, and no "
				 "confirmation shortens it",
				 backup_check_describe_wait(n));
	else
		describe(n, evidence, out->text);
	if (evidence == DOUBT_NONE && history_conflict(n) == 0)
		describe_waiting_peers(n, out->text);
	if (d.records_gap && lost_history_find_branch(n, &branch))
		describe_closed_votes(n, branch, out->text);
	out->is_pending =
		r->restarts || r->up_s < RECOVERY_LISTEN_S ||
		r->up_s < r->branch_due_s ||
		(r->lacking_s > 0 && r->lacking_s < RECOVERY_LISTEN_S);
	if (evidence == DOUBT_NONE) {
		out->is_pending |= is_replaying(n) || n->backup_check.waits;
		return;
	}
	if (!r->is_outvoted)
		recovery_list_silent(n, out);
	out->is_pending |= waited_s < RECOVERY_LISTEN_S ||
			   (evidence == DOUBT_LATER_BACKUP && !is_alone &&
			    n->sync.syncing);
	out->obstacle = find_obstacle(n, out);
	/* Consensus is about to resume. */
	if (!out->obstacle && !d.replaces_log && !d.abandons_epochs &&
	    ((r->saved.is_confirmed && !n->backup_check.later) ||
	     (evidence == DOUBT_SIGN_LOG && !r->is_held &&
	      out->silent_count == 0))) {
		out->is_pending = true;
		out->obstacle = "the node is already resuming";
	}
}

bool recovery_explain(const struct node *n, char out[ERR_TEXT_BYTES])
{
	struct recovery_report report = {.evidence = recovery_evidence(n)};
	struct consensus_status c;

	consensus_status(n->consensus, &c);
	if (n->recovery.is_outvoted) {
		out[0] = '\0';
		diagnosis_append(out, "no: " RECOVERY_OUTVOTED);
		return true;
	}
	if (!recovery_holds(n) && !c.log_is_old && !c.recalling &&
	    report.evidence != DOUBT_LOST_BLOCKS)
		return false;
	out[0] = '\0';
	if (report.evidence != DOUBT_NONE &&
	    !(report.evidence == DOUBT_SIGN_LOG && n->recovery.is_held &&
	      n->recovery.still_s < RECOVERY_LISTEN_S)) {
		describe(n, report.evidence, out);
		diagnosis_append(
			out, "; %s \"bcai-gov validator resume\"",
			report.evidence == DOUBT_LATER_BACKUP
				? "restore that backup (operations/recovery.md)"
				  ", or abandon its ballots with"
				: "see");
	} else if (n->backup_check.waits) {
		diagnosis_append(out, "%s", backup_check_describe_wait(n));
		return true;
	} else if (recovery_holds(n)) {
		diagnosis_append(
			out, "this node's data may be old, so it waits a few "
			     "seconds for peers that have later blocks");
		return true;
	} else {
		diagnosis_append(out, "recovering the signing history; signing "
				      "starts once a quorum has responded");
		report.evidence = DOUBT_SIGN_LOG;
	}
	recovery_list_silent(n, &report);
	for (uint32_t i = 0; i < report.silent_count && i < LISTED_PEERS_MAX;
	     i++)
		diagnosis_append(out, "%s %s", i ? "," : "; waiting for",
				 report.silent[i].label);
	if (report.silent_count > LISTED_PEERS_MAX)
		diagnosis_append(out, " and %u more",
				 report.silent_count - LISTED_PEERS_MAX);
	return true;
}

enum err recovery_resume(void *node, struct err_text *text)
{
	struct node *n = node;
	struct recovery_report report;

	recovery_report(n, &report);
	if (report.obstacle || report.evidence == DOUBT_NONE)
		return err_set(text, ERR_NOT_READY, "%s",
			       report.obstacle ? report.obstacle : report.text);
	log_warn(NODE, "the operator resumes signing, although %s",
		 report.text);
	recovery_deliver(n, (struct recovery_event){.kind = RECOVERY_CONFIRM});
	return node_stopped_by(n);
}

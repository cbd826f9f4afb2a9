#include "tests/nodesim/resume.h"

#include "db/recovery_file.h"
#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/holds.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/operator.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

struct recovery_report resume_report(struct host *h)
{
	struct recovery_report report = {.text = "it does not respond",
					 .is_pending = true};
	struct node *n = host_enter(h);

	if (n) {
		recovery_report(n, &report);
		host_leave();
	}
	return report;
}

static void confirm(struct host *h, const struct recovery_report *report)
{
	REQUIRE(h->has_lost_sign_log || oracle.may_lose_from > 0,
		"recovery: %s needs its operator without a loss: %s", h->name,
		report->text);
	holds_check_confirmation(h, report->evidence);
	REQUIRE(!operator_resume(h),
		"recovery: %s refuses the confirmation that it offered",
		h->name);
	h->confirmations++;
}

/* A node that abandons lost blocks replaces its own sign log. */
WRAP(recovery_file_replace_log);
enum err wrap_recovery_file_replace_log(const char *dir,
					const struct signlog_identity *id,
					struct bytes record,
					struct err_text *text)
{
	oracle_forget_statements(host_with_key(&id->key));
	return real_recovery_file_replace_log(dir, id, record, text);
}

static void *confirm_abandoned_backup(void *host)
{
	struct host *h = host;

	while (!AWAIT(oracle.may_lose_from > 0, RESUME_PATIENCE)) {
		const struct recovery_report report = resume_report(h);

		if (report.evidence == DOUBT_LATER_BACKUP && !report.obstacle &&
		    !operator_resume(h))
			break;
	}
	return NULL;
}

void resume_confirm_again(struct host *h)
{
	task_spawn(NULL, confirm_abandoned_backup, h);
}

static unsigned unattended;

void resume_leave_unattended(unsigned members)
{
	unattended = members;
}

struct attendance {
	enum recovery_risk accepted;
	uint64_t deadline;
	uint64_t due[NODES]; /* of a confirmation, or 0 */
};

/* Returns whether the node needs no more attention. */
static bool attend(struct attendance *a, struct host *h)
{
	const struct recovery_report report = resume_report(h);
	const bool is_done =
		report.evidence == DOUBT_NONE && !report.is_pending;
	uint64_t *due = &a->due[h->identity];

	REQUIRE(is_done || sim.now < a->deadline,
		"recovery: %s does not resume: %s; %s", h->name, report.text,
		report.obstacle ? report.obstacle : "no obstacle");
	if (report.risk == RISK_NONE || report.risk > a->accepted ||
	    report.obstacle || (unattended & host_bit(h))) {
		*due = 0;
	} else if (*due == 0) {
		*due = sim.now + RESUME_PATIENCE + sim_below(5 * SECOND);
	} else if (sim.now >= *due) {
		confirm(h, &report);
		*due = 0;
	}
	return is_done;
}

/* A validator that has returned during a rollback takes part in it, as step 6
 * of the procedure demands if it has votes for lost blocks. */
static bool must_join_rollback(struct host *h)
{
	return !h->is_enabled && h->node && oracle.lost.height == 0 &&
	       resume_report(h).evidence == DOUBT_LOST_BLOCKS;
}

/* A validator may have applied blocks from a forgotten sign log, which it
 * cannot prove to the others. Without `source`, it downloads the chain. */
static void reset_validators_ahead(const struct host *source)
{
	uint64_t lowest = UINT64_MAX;
	unsigned ahead = 0;

	EACH_NODE (h) {
		if (h->is_enabled && h->node &&
		    commit_durable_height(h->node) < lowest)
			lowest = commit_durable_height(h->node);
	}
	EACH_NODE (h) {
		if (h->is_enabled && h->node &&
		    commit_durable_height(h->node) > lowest) {
			ahead |= host_bit(h);
			host_stop(h);
		}
	}
	EACH_NODE (h) {
		if (!(ahead & host_bit(h)))
			continue;
		if (source)
			operator_restore_from(h, source);
		else
			operator_wipe(h, true);
		operator_replace_sign_log(h, false);
		host_start(h);
	}
}

bool resume_network(enum recovery_risk accepted, const struct host *source)
{
	struct attendance a = {accepted, sim.now + LIVENESS_LIMIT};
	uint64_t reset_due =
		oracle.may_lose_from ? sim.now + 2 * MINUTE : NEVER;

	/* A node can meet new evidence when the others have resumed. Lost
	 * blocks show only once a later block is finalised. */
	for (unsigned calm_s = 0; calm_s < (oracle.may_lose_from ? 15 : 3);
	     calm_s++) {
		if (!oracle_is_quorum(liveness_enabled_hosts()))
			return false;
		EACH_NODE (h) {
			if ((h->is_enabled || must_join_rollback(h)) &&
			    !attend(&a, h))
				calm_s = 0;
		}
		if (calm_s == 0 && sim.now >= reset_due &&
		    oracle.lost.height == 0) {
			reset_validators_ahead(source);
			reset_due = NEVER;
		}
		task_sleep(SECOND);
	}
	return true;
}

/* SPEC consensus 16. While a validator is silent, a stale log skips two views,
 * which only a quorum of intact logs is certain to complete. */
bool resume_after_lost_logs(unsigned stale)
{
	const unsigned running = liveness_enabled_hosts();
	const bool is_any_silent = oracle_validator_hosts() & ~running;
	const bool may_confirm =
		is_any_silent && !oracle_is_quorum(running & ~stale);
	const uint32_t epoch = oracle.validators.epoch;
	unsigned before[NODES];

	EACH_NODE (h)
		before[h - hosts] = h->confirmations;
	/* Without heartbeats, only transactions complete those views. */
	const bool needs_traffic =
		is_any_silent && !may_confirm &&
		world.genesis.network.value[NETWORK_CONSENSUS_HEARTBEAT_MS] ==
			0;

	if (needs_traffic)
		clients_generate(SECOND);

	const bool has_resumed = resume_network(RISK_DOUBLE_SIGN, NULL);

	if (needs_traffic)
		clients_generate(0);
	if (!has_resumed)
		return false;
	if (epoch != oracle.validators.epoch)
		return true;
	EACH_NODE (h) {
		const bool has_confirmed = h->confirmations > before[h - hosts];

		if (!(stale & host_bit(h)))
			continue;
		REQUIRE(has_confirmed || !oracle_is_validator(h) ||
				!is_any_silent ||
				oracle_is_quorum(running & ~host_bit(h)),
			"recovery: %s resumed without enough responses or a "
			"confirmation",
			h->name);
		REQUIRE(!has_confirmed ||
				(may_confirm && oracle_is_validator(h)),
			"recovery: %s needed a confirmation despite enough "
			"responses",
			h->name);
	}
	return true;
}

#include "tests/nodesim/recovery.h"

#include "tests/nodesim/liveness.h"
#include "tests/nodesim/operator.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/resume.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

static bool lose_database(struct host *h)
{
	operator_remove_database(h);
	return true;
}

static bool wipe(struct host *h)
{
	operator_wipe(h, sim_one_in(4));
	return true;
}

static bool lose_only_sign_log(struct host *h)
{
	return true;
}

static bool join_again(struct host *h)
{
	operator_replace_machine(h);
	world_install(h);
	operator_join(h, host_bit(&hosts[sim_below(ARCHIVES)]), sim_one_in(2));
	return true;
}

/* The procedure of earlier releases, which scripts may still use. */
static bool init_again(struct host *h)
{
	if (!(world.founders & host_bit(h)))
		return false;
	operator_replace_machine(h);
	world_install(h);
	return true;
}

static const struct procedure {
	bool (*apply)(struct host *h); /* false: it does not apply */
	unsigned weight;
	bool loses_sign_log;
} PROCEDURES[] = {
	{lose_database, 3},
	{wipe, 3},
	{operator_restore, 3},
	{operator_return_to_copy, 2},
	{lose_only_sign_log, 2, true},
	{join_again, 2, true},
	{init_again, 3, true},
	{operator_restore_machine, 2, true},
	{operator_return_to_copy, 1, true},
};

void recovery_prepare(struct host *h)
{
	if (h->is_joining)
		return;
	operator_back_up(h);
	operator_copy_directory(h);
}

static const struct procedure *apply_any(struct host *h, bool confirms)
{
	const struct procedure *p;

	do {
		p = &PROCEDURES[sim_below(COUNT(PROCEDURES))];
	} while (sim_below(3) >= p->weight || !p->apply(h));
	if (p->loses_sign_log)
		operator_replace_sign_log(h, confirms);
	return p;
}

/* A false confirmation on an unreachable node makes a second history, unless
 * that node was never a quorum. */
void recovery_apply(struct host *h)
{
	if (!h->is_joining)
		apply_any(h, !world_grows() && sim_one_in(2));
}

/* The address of a running node is part of every procedure. */
static void lose_with_absent(struct host *h, struct host *absent)
{
	const bool loses_sign_log = apply_any(h, false)->loses_sign_log;

	host_kill(absent);
	if (loses_sign_log)
		host_set_bootstrap(
			h, h->bootstrap | host_bit(&hosts[absent == hosts]));
	host_start(h);
	if (loses_sign_log)
		resume_after_lost_logs(host_bit(h));
}

void recovery_check(struct host *h, struct host *absent)
{
	liveness_check_signing();
	sim_log("check a recovery of %s", h->name);
	host_kill(h);
	task_sleep(sim_below(10 * SECOND));
	if (oracle_is_quorum(~host_bit(h)) && sim_one_in(3))
		lose_with_absent(h, absent);
	else if (!apply_any(h, !sim_one_in(4))->loses_sign_log)
		host_kill(absent);
	host_start(h);
	/* An earlier recovery may be unfinished. */
	resume_network(RISK_DOUBLE_SIGN, NULL);
	liveness_check_finality();
	host_start(absent);
	REQUIRE(liveness_check_finality(), "finality: the nodes are no quorum");
	liveness_check_signing();
}

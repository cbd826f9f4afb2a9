#include "tests/nodesim/holds.h"

#include "node/state.h"

#include <string.h>

/* Statements up to the next view may have been signed before the evidence. */
#define SIGNED_VIEWS 1U

static struct {
	bool is_active;
	unsigned backed_up, informed, confirmed;
	struct {
		uint32_t epoch;
		uint64_t view, gap_until_ms;
	} at_evidence[HOSTS];
} accident;

static unsigned with_undismissed_backups;

void holds_expect_backups(unsigned members)
{
	with_undismissed_backups = members;
}

void holds_begin_accident(unsigned backed_up)
{
	holds_end_accident();
	accident.is_active = true;
	accident.backed_up = backed_up;
}

void holds_end_accident(void)
{
	memset(&accident, 0, sizeof(accident));
}

unsigned holds_informed_hosts(void)
{
	return accident.informed;
}

static uint64_t recorded_gap_ms(const struct node *n)
{
	return gap_last(ledger_governance(n->ledger)).until_ms;
}

static void inform(const struct node *n)
{
	const size_t i = (size_t)(sim.host - hosts);

	if (!accident.is_active || (accident.informed & host_bit(sim.host)))
		return;
	sim_log("has evidence of the lost blocks");
	accident.informed |= host_bit(sim.host);
	accident.at_evidence[i].epoch = n->voters.epoch;
	accident.at_evidence[i].view = consensus_view(n->consensus);
	accident.at_evidence[i].gap_until_ms = recorded_gap_ms(n);
}

void holds_on_listing(void)
{
	if (accident.backed_up & host_bit(sim.host))
		inform(sim.host->node);
}

/* A proof above the branch could belong to an earlier gap. */
WRAP(recovery_on_conflict);
void wrap_recovery_on_conflict(struct node *n, const struct public_key *peer,
			       uint64_t height, bool is_first)
{
	if (rollback_end_ms(n) == 0 ||
	    (is_first &&
	     lost_history_time_of(n, height - 1) >= rollback_end_ms(n)))
		inform(n);
	real_recovery_on_conflict(n, peer, height, is_first);
}

WRAP(recovery_resume);
enum err wrap_recovery_resume(void *node, struct err_text *text)
{
	accident.confirmed |= host_bit(sim.host);
	return real_recovery_resume(node, text);
}

void holds_on_statement(const struct statement *s)
{
	const size_t i = (size_t)(sim.host - hosts);

	if (!(accident.informed & ~accident.confirmed & host_bit(sim.host)) ||
	    recorded_gap_ms(sim.host->node) >
		    accident.at_evidence[i].gap_until_ms)
		return;
	REQUIRE(s->epoch < accident.at_evidence[i].epoch ||
			(s->epoch == accident.at_evidence[i].epoch &&
			 s->view <=
				 accident.at_evidence[i].view + SIGNED_VIEWS),
		"history: %s signs in view %" PRIu64
		", although it has evidence of lost blocks",
		sim.host->name, s->view);
}

void holds_check_confirmation(const struct host *h, enum doubt evidence)
{
	if (evidence != DOUBT_CONFLICT && evidence != DOUBT_LATER_BACKUP)
		return;
	if (evidence == DOUBT_LATER_BACKUP &&
	    (with_undismissed_backups & host_bit(h))) {
		with_undismissed_backups &= ~host_bit(h);
		return;
	}
	REQUIRE(accident.is_active,
		"history: abandoned blocks or their backups have stopped %s",
		h->name);
	REQUIRE(!(accident.confirmed & host_bit(h)),
		"history: %s needs a second confirmation", h->name);
}

/* Extension of running deadlines after a halt of the network, so that a halt
 * does not use up anybody's time to vote, veto, object or appeal. SPEC
 * governance 19. */
#include "governance/internal.h"

/* Proposals or acts examined in one unit of governance_work. */
#define HALT_SLICE 32u

/* An idle network without a heartbeat makes a block only when a deadline is
 * due, so only a missed deadline shows that it could not. */
static bool is_halt(const struct governance *g, uint64_t since_ms,
		    uint64_t time_ms)
{
	uint64_t heartbeat_ms =
		g->settings.network.value[NETWORK_CONSENSUS_HEARTBEAT_MS];
	uint64_t min_ms =
		governance_param_global(&g->params, PARAM_HALT_MIN_MS);
	uint64_t due_ms;

	if (time_ms - since_ms <= min_ms)
		return false;
	if (heartbeat_ms > 0)
		return time_ms - since_ms > 2 * heartbeat_ms;
	due_ms = governance_next_deadline_ms(g);
	return due_ms > 0 && time_ms > later(due_ms, min_ms);
}

void governance_note_gap(struct governance *g, uint64_t since_ms,
			 uint64_t time_ms)
{
	work_finish(g);
	/* The next block's version counts, because a network can halt at the
	 * upgrade itself. */
	if (governance_protocol(g, g->advance.height + 1) >=
		    PROTOCOL_HALT_EXTENSION &&
	    is_halt(g, since_ms, time_ms))
		g->halt = (struct halt){.since_ms = since_ms,
					.length_ms = time_ms - since_ms};
}

static bool extend_proposal(struct governance *g, struct entry *e)
{
	const struct halt *h = &g->halt;
	struct proposal *p = &e->p;

	/* An emergency vote whose outcome is settled ends 1 ms later. */
	if (p->state == STATE_VOTING &&
	    p->voting_end_ms > later(h->since_ms, 1)) {
		vote_extend(g, e, h->length_ms);
		return true;
	}
	/* It opens in this block, which also writes its record. */
	if (p->state == STATE_SUBMITTED && p->ends_ms > 0 &&
	    p->voting_start_ms < g->advance.time_ms) {
		p->ends_ms = later(p->ends_ms,
				   g->advance.time_ms - p->voting_start_ms);
		return true;
	}
	if (p->state != STATE_QUEUED || p->on_chain)
		return false;
	entry_delist(g, e);
	p->execute_after_ms = later(p->execute_after_ms, h->length_ms);
	entry_enlist(g, e);
	pending_proposal(g, e);
	return true;
}

/* Returns false when all proposals and register acts have been examined. */
static bool extend_next(struct governance *g)
{
	struct halt *h = &g->halt;

	if (h->proposals < g->entry_count)
		h->extended |= extend_proposal(g, entry_of(g, ++h->proposals));
	else if (h->acts < g->roll.count)
		h->extended |= register_extend(g, register_act_of(g, ++h->acts),
					       h->since_ms, h->length_ms);
	else
		return false;
	return true;
}

bool halt_extend_some(struct governance *g)
{
	struct halt *h = &g->halt;
	const struct governance_event event = {
		.kind = EVENT_HALT,
		.account = NO_ACCOUNT,
		.amount = h->length_ms,
	};
	uint32_t done = 0;

	if (h->length_ms == 0)
		return false;
	while (done < HALT_SLICE && extend_next(g))
		done++;
	if (done == HALT_SLICE)
		return true;
	if (acts_extend(g, h->length_ms) || h->extended)
		event_add(g, &event);
	*h = (struct halt){0};
	return true;
}

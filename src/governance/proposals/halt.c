/* Extension of running deadlines after a halt of the network, so that members
 * can still stand, vote, veto, object or appeal when it resumes.
 * SPEC governance 19. */
#include "governance/proposals/halt.h"

#include "governance/authority/roll.h"
#include "governance/internal.h"
#include "governance/offices/offices.h"
#include "governance/proposals/dates.h"
#include "governance/meetings/meetings.h"

/* Proposals or acts examined in one unit of governance_work. */
#define HALT_SLICE 32u
/* The most time that a deadline loses in a halt. It is below the minimum of
 * halt.min_ms. */
#define HALT_ELAPSED_MS (5 * MS_SECOND)
/* Four views that each run until their progress timeout. */
#define SLOW_BLOCK_DELTAS 12u
/* Generous consensus timeouts must not hide long halts. */
#define SLOW_DELTA_MAX_MS (60 * MS_SECOND)
/* The longest idle time without a heartbeat while a deadline is running. */
#define QUIET_MAX_MS MS_HOUR

/* The next block's version counts, because a network can halt at the upgrade
 * itself. */
static bool next_block_has(const struct governance *g, uint32_t rule)
{
	return governance_protocol(g, g->advance.height + 1) >= rule;
}

uint64_t governance_next_block_ms(const struct governance *g, uint64_t last_ms)
{
	const uint64_t due_ms = governance_next_deadline_ms(g);
	const uint64_t quiet_ms = later(last_ms, QUIET_MAX_MS);
	const uint64_t tick_ms = countdown_next_block_ms(g, last_ms);

	if (tick_ms < due_ms)
		return tick_ms;
	if (due_ms > quiet_ms && next_block_has(g, PROTOCOL_TIME_ADVANCES) &&
	    g->settings.network.value[NETWORK_CONSENSUS_HEARTBEAT_MS] == 0)
		return quiet_ms;
	return due_ms;
}

/* The longest wait for a block that the timing parameters explain. */
static uint64_t regular_wait_ms(const struct governance *g)
{
	const uint64_t *value = g->settings.network.value;
	uint64_t pace_ms = value[NETWORK_CONSENSUS_HEARTBEAT_MS];
	uint64_t delta_ms = value[NETWORK_CONSENSUS_DELTA_MAX_MS];

	if (!next_block_has(g, PROTOCOL_TIME_ADVANCES))
		return 2 * pace_ms;
	if (pace_ms < value[NETWORK_CONSENSUS_INTERVAL_MS])
		pace_ms = value[NETWORK_CONSENSUS_INTERVAL_MS];
	if (delta_ms < value[NETWORK_CONSENSUS_DELTA_MS])
		delta_ms = value[NETWORK_CONSENSUS_DELTA_MS];
	if (delta_ms > SLOW_DELTA_MAX_MS)
		delta_ms = SLOW_DELTA_MAX_MS;
	return 2 * pace_ms + SLOW_BLOCK_DELTAS * delta_ms;
}

uint64_t governance_halt_limit_ms(const struct governance *g)
{
	const uint64_t min_ms =
		governance_param_global(&g->params, PARAM_HALT_MIN_MS);

	return min_ms < regular_wait_ms(g) ? regular_wait_ms(g) : min_ms;
}

/* An idle network without a heartbeat makes a block only when the state needs
 * one, so only the delay of that block shows a halt. */
static bool is_halt(const struct governance *g, uint64_t since_ms,
		    uint64_t time_ms)
{
	const uint64_t limit_ms = governance_halt_limit_ms(g);
	uint64_t due_ms;

	if (time_ms - since_ms <= limit_ms)
		return false;
	if (g->settings.network.value[NETWORK_CONSENSUS_HEARTBEAT_MS] > 0)
		return true;
	due_ms = governance_next_block_ms(g, since_ms);
	return due_ms > 0 && time_ms > later(due_ms, limit_ms);
}

void governance_note_gap(struct governance *g, uint64_t since_ms,
			 uint64_t time_ms)
{
	work_finish(g);
	g->meetings.interval_ms = time_ms - since_ms;
	if (!next_block_has(g, PROTOCOL_HALT_EXTENSION) ||
	    !is_halt(g, since_ms, time_ms))
		return;
	g->halt = (struct halt){.since_ms = since_ms,
				.length_ms = time_ms - since_ms};
	if (next_block_has(g, PROTOCOL_TIME_ADVANCES))
		g->halt.loss_max_ms = HALT_ELAPSED_MS;
}

/* A deadline keeps half of a short remainder, because the resuming block
 * processes deadlines before its transactions. The loss is rounded up, so that
 * the deadline expires even if every gap is a halt. */
uint64_t halt_extension_ms(const struct halt *h, uint64_t due_ms)
{
	const uint64_t left_ms =
		due_ms > h->since_ms ? due_ms - h->since_ms : 0;
	uint64_t loss_ms = left_ms - left_ms / 2;

	if (loss_ms > h->loss_max_ms)
		loss_ms = h->loss_max_ms;
	return h->length_ms - loss_ms;
}

uint64_t halt_restart_ms(const struct halt *h, uint64_t due_ms,
			 uint64_t period_ms)
{
	const uint64_t by_ms = halt_extension_ms(h, due_ms);
	const uint64_t full_ms = later(h->since_ms + h->length_ms, period_ms);

	return h->is_gap && full_ms > later(due_ms, by_ms) ? full_ms - due_ms
							   : by_ms;
}

static uint64_t nominations_end_ms(const struct governance *g,
				   const struct proposal *p, uint64_t end_ms)
{
	return later(end_ms, halt_restart_ms(&g->halt, end_ms,
					     gap_nominations_ms(g, p)));
}

/* A chosen end stays if it still leaves the default voting period. */
static void postpone_opening(struct governance *g, struct entry *e,
			     uint64_t start_ms)
{
	struct proposal *p = &e->p;
	uint64_t least_ms = governance_param_type(&g->params, p->type,
						  PARAM_TYPE_VOTING_MS);

	if (least_ms > p->rules.voting_ms)
		least_ms = p->rules.voting_ms;
	entry_delist(g, e);
	if (p->ends_ms > 0 && p->ends_ms < later(start_ms, least_ms))
		p->ends_ms = later(start_ms, least_ms);
	dates_schedule(p, &g->params, start_ms);
	entry_enlist(g, e);
}

/* The stored delay grows, so that several halts add up. Returns whether the
 * opening moved. SPEC authority 1.2. */
static bool extend_minimum_nominations(struct governance *g, struct entry *e)
{
	struct proposal *p = &e->p;
	uint64_t end_ms = later(p->submitted_ms, p->rules.delay_ms);

	if (p->starts_ms == 0 || end_ms > p->voting_start_ms)
		end_ms = p->voting_start_ms;
	if (end_ms <= g->halt.since_ms && !g->halt.is_gap)
		return false;
	end_ms = nominations_end_ms(g, p, end_ms);
	p->rules.delay_ms = end_ms - p->submitted_ms;
	pending_proposal(g, e);
	if (end_ms <= p->voting_start_ms)
		return false;
	postpone_opening(g, e, end_ms);
	return true;
}

/* Shortlisting has no chosen dates, so it is extended in full. */
static bool extend_nominations(struct governance *g, struct entry *e)
{
	const uint64_t end_ms = e->p.voting_start_ms;

	if (!office_takes_nominations(g, &e->p) || e->p.conditions.awaits_chair)
		return false;
	if (rule_applies(g, PROTOCOL_KEPT_DATES) &&
	    (e->p.starts_ms > 0 || e->p.ends_ms > 0) &&
	    !shortlist_is_open(g, &e->p))
		return extend_minimum_nominations(g, e);
	postpone_voting(g, e, nominations_end_ms(g, &e->p, end_ms));
	return true;
}

static bool extend_proposal(struct governance *g, struct entry *e)
{
	gap_mark(g, e);

	const struct halt *h = &g->halt;
	const bool takes_nominations = extend_nominations(g, e);
	struct proposal *p = &e->p;

	/* A late key moves the dates itself. */
	if (proposal_awaits_key(p) || p->state == STATE_DECRYPTING)
		return hidden_extend(g, e) || takes_nominations;
	/* A countdown has its own rule for outages. */
	if (takes_nominations || item_is_closing(p))
		return true;
	/* A vote that ends because it is settled is due 1 ms later. */
	if (p->state == STATE_VOTING &&
	    p->voting_end_ms > later(h->since_ms, 1)) {
		vote_extend(g, e,
			    halt_restart_ms(h, p->voting_end_ms,
					    gap_voting_ms(g, p)));
		return true;
	}
	/* It opens in this block, which also writes its record. */
	if (p->state == STATE_SUBMITTED && p->ends_ms > 0 &&
	    p->voting_start_ms < g->advance.time_ms) {
		p->ends_ms = later(p->ends_ms,
				   g->advance.time_ms - p->voting_start_ms);
		return true;
	}
	if (p->state != STATE_QUEUED || p->on_chain ||
	    p->conditions.awaits_handover)
		return false;
	entry_delist(g, e);
	p->execute_after_ms = later(
		p->execute_after_ms,
		halt_restart_ms(h, p->execute_after_ms, p->rules.timelock_ms));
	entry_enlist(g, e);
	review_extend(g, e);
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
		h->extended |=
			register_extend(g, register_act_of(g, ++h->acts));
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
		.amount = h->length_ms - h->loss_max_ms,
	};
	uint32_t done = 0;

	if (h->length_ms == 0)
		return false;
	while (done < HALT_SLICE && extend_next(g))
		done++;
	if (done == HALT_SLICE)
		return true;
	if (acts_extend(g) || h->extended)
		event_add(g, &event);
	roll_note_halt(g, h->since_ms, event.amount);
	*h = (struct halt){0};
	return true;
}

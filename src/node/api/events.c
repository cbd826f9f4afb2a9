/* What happened in a block, told from what is stored: the same and in the same
 * order whenever it is asked for, so that place in the block names an event. */
#include "node/state.h"

#include "node/api/events.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/protocol.h"
#include "governance/bridge/mainchain.h"
#include "governance/meetings/meeting.h"
#include "governance/members/members.h"
#include "node/archive/archive.h"
#include "node/commit/commit.h"
#include "proto/codec_tx.h"
#include "governance/offices/office.h"
#include "governance/hidden/hidden.h"
#include "governance/hidden/proxy_ballots.h"

#include <stdlib.h>

struct telling {
	struct node *n;
	admin_event_sink *sink;
	void *arg;
	struct shelf shelf;
	const struct loaded_block *block;
	struct stored_event *changes; /* Owned. */
	size_t change_count;
	size_t told; /* of the changes */
	uint32_t position;
	struct arena arena;
};

static struct admin_event event_of(const struct telling *t,
				   enum admin_event_type type)
{
	const struct block_header *h = &t->block->block.header;

	return (struct admin_event){
		.type = type, .height = h->height, .time_ms = h->time_ms};
}

static void tell(struct telling *t, struct admin_event *ev)
{
	ev->position = t->position++;
	ev->told_by = t->shelf.told_by;
	t->sink(t->arg, ev);
}

/* SPEC members 6.7: a later key must not change what an old block tells. */
static struct public_key account_key(const struct telling *t, uint32_t account)
{
	const struct governance *g = ledger_governance(t->n->ledger);
	static const struct public_key NOBODY;

	if (!governance_account(g, account))
		return NOBODY;
	return *governance_key_at(g, account, t->block->block.header.height);
}

static struct public_key signer_key(const struct telling *t, struct bytes raw,
				    uint32_t account)
{
	struct signature signature;
	struct public_key key;
	struct bytes body;

	if (tx_split(&body, &signature, raw, NULL) ||
	    !tx_body_account(&key, body))
		return account_key(t, account);
	return key;
}

static void tell_block(struct telling *t)
{
	struct admin_event ev = event_of(t, ADMIN_EVENT_BLOCK);

	block_digest(&ev.hash, &t->n->genesis_hash, &t->block->block.header);
	ev.count = (uint32_t)t->block->block.result_count;
	tell(t, &ev);
}

static const char *alert_kind(const struct node *n, uint32_t number)
{
	const struct alert *a =
		governance_alert(ledger_governance(n->ledger), number);

	return a ? detector_name(a->kind) : NULL;
}

/* What happened to a chain, a batch, an anchor or stake on its way. */
static void fill_chain(struct admin_event *ev, const struct governance_event *e)
{
	ev->type = ADMIN_EVENT_CHAIN;
	ev->index = e->kind;
	ev->reason = e->kind == EVENT_STAKE_OUT ? withdrawal_state_name(e->from)
						: chain_step_name(e->from);
}

/* The proposal that caused the change being reported: its own change of state
 * is stored after the effects of its actions. */
static uint32_t executed_proposal(const struct telling *t)
{
	for (size_t i = t->told; i < t->change_count; i++) {
		const struct governance_event *e = &t->changes[i].event;

		if (e->kind == EVENT_STATE && e->state == STATE_EXECUTED)
			return e->proposal;
	}
	return 0;
}

static bool is_election(const struct telling *t, uint32_t number)
{
	const struct proposal *p =
		governance_proposal(ledger_governance(t->n->ledger), number);

	return p && proposal_is_election(p);
}

/* The end of voting must not change the motion's earlier events. */
static bool is_advisory(const struct telling *t,
			const struct governance_event *e)
{
	const struct proposal *p = governance_proposal(
		ledger_governance(t->n->ledger), e->proposal);

	return p && p->conditions.is_advisory && e->state > STATE_VOTING;
}

static void tell_change(struct telling *t, const struct stored_event *stored)
{
	const struct governance_event *e = &stored->event;
	const struct stored_block *b = &t->block->block;
	struct admin_event ev = event_of(t, ADMIN_EVENT_PROPOSAL);

	ev.account = account_key(t, e->account);
	ev.proposal = e->proposal;
	ev.state = e->state;
	/* An amendment must not change the earlier events of a draft. */
	ev.is_election = e->state != STATE_DRAFT && is_election(t, e->proposal);
	ev.is_advisory = is_advisory(t, e);
	ev.amount = e->amount;
	ev.has_tx = stored->result < b->result_count;
	if (ev.has_tx)
		ev.hash = b->results[stored->result].id;
	switch (e->kind) {
	case EVENT_STATE:
		break;
	case EVENT_AMENDED:
		ev.reason = "amended";
		break;
	case EVENT_MEETING:
		ev.type = ADMIN_EVENT_MEETING;
		ev.reason = meeting_event_name(e->from);
		break;
	case EVENT_BALLOT: /* told with its transaction */
		return;
	case EVENT_DELEGATION:
		ev.type = ADMIN_EVENT_DELEGATION;
		break;
	case EVENT_TRANSFER:
		ev.type = ADMIN_EVENT_TRANSFER;
		ev.other = account_key(t, e->other);
		break;
	case EVENT_MATURED:
		ev.type = ADMIN_EVENT_MATURITY;
		ev.index = e->from;
		break;
	case EVENT_EPOCH:
		ev.type = ADMIN_EVENT_EPOCH;
		break;
	case EVENT_DEPOSIT:
		ev.type = ADMIN_EVENT_DEPOSIT;
		ev.reason = deposit_event_name(e->from);
		break;
	case EVENT_PARAMETER:
		ev.type = ADMIN_EVENT_PARAMETER;
		ev.index = e->from;
		break;
	case EVENT_REPUTATION:
		ev.type = ADMIN_EVENT_REPUTATION;
		break;
	case EVENT_SETTING:
		ev.type = ADMIN_EVENT_SETTING;
		ev.reason = action_kind_name(e->from);
		if (e->from == ACTION_UPGRADE)
			ev.proposal = executed_proposal(t);
		break;
	case EVENT_VALIDATORS:
		ev.type = ADMIN_EVENT_SETTING;
		ev.reason = validators_step_name(e->from);
		break;
	case EVENT_VETO:
		ev.type = ADMIN_EVENT_VETO;
		break;
	case EVENT_ACT:
		ev.type = ADMIN_EVENT_ACT;
		ev.index = e->from;
		ev.reason = act_state_name((uint32_t)e->amount);
		break;
	case EVENT_REGISTER:
		ev.type = ADMIN_EVENT_REGISTER;
		ev.index = e->from;
		ev.reason = register_state_name((uint32_t)e->amount);
		break;
	case EVENT_MEMBER:
		ev.type = ADMIN_EVENT_MEMBER;
		ev.index = (uint32_t)e->amount;
		ev.reason = member_step_name(e->from);
		break;
	case EVENT_CHAIN:
	case EVENT_BATCH:
	case EVENT_ANCHOR:
	case EVENT_STAKE_IN:
	case EVENT_STAKE_OUT:
	case EVENT_CHAIN_CLOSED:
	case EVENT_DEPOSIT_LOST:
		fill_chain(&ev, e);
		break;
	case EVENT_OFFICE:
		ev.type = ADMIN_EVENT_OFFICE;
		ev.reason = office_change_name(e->from);
		ev.office = e->amount < OFFICES_MAX
				    ? governance_office(
					      ledger_governance(t->n->ledger),
					      (uint32_t)e->amount)
					      ->rules.name
				    : "";
		break;
	case EVENT_HALT:
		ev.type = ADMIN_EVENT_HALT;
		break;
	case EVENT_COUNTED:
		ev.reason = "counted";
		ev.amount = 0;
		break;
	case EVENT_CONSENT:
		ev.reason = e->amount ? "consent accepted" : "consent declined";
		ev.option = (uint16_t)e->other;
		ev.amount = 0;
		break;
	case EVENT_TRUSTEE:
		ev.reason = trustee_event_name(e->from);
		ev.amount = 0;
		break;
	case EVENT_END_MOVED:
		ev.reason = "end moved";
		break;
	case EVENT_ALERT:
		ev.type = ADMIN_EVENT_ALERT;
		ev.index = e->from;
		ev.reason = alert_kind(t->n, e->from);
		break;
	}
	tell(t, &ev);
}

/* Those of one result, EVENT_BY_TIME: of none. They are in order. */
static void tell_changes(struct telling *t, uint32_t result)
{
	while (t->told < t->change_count &&
	       t->changes[t->told].result == result)
		tell_change(t, &t->changes[t->told++]);
}

static void tell_ballots(struct telling *t, struct bytes raw,
			 const struct ledger_result *r)
{
	struct tx tx;

	arena_reset(&t->arena);
	if (codec_tx_decode_as(&tx, &t->arena, &t->n->genesis_hash, raw,
			       protocol_version_supported(), NULL) != ERR_OK ||
	    tx.payload.kind != PAYLOAD_VOTE)
		return;
	for (uint32_t i = 0; i < tx.payload.vote.count; i++) {
		struct admin_event ev = event_of(t, ADMIN_EVENT_BALLOT);
		const uint32_t voter =
			ballot_voter(&tx.payload.vote.ballots[i], r->account);

		ev.hash = r->id;
		ev.account = tx.account;
		if (voter != r->account) {
			ev.account = account_key(t, voter);
			ev.other = tx.account;
		}
		ev.proposal = tx.payload.vote.ballots[i].proposal;
		ev.choice = tx.payload.vote.ballots[i].choice;
		ev.marks = tx.payload.vote.ballots[i].marks;
		ev.is_election = is_election(t, ev.proposal);
		tell(t, &ev);
	}
}

static void tell_result(void *context, uint32_t index, struct bytes raw)
{
	struct telling *t = context;
	const struct ledger_result *r = &t->block->block.results[index];
	struct admin_event ev = event_of(t, ADMIN_EVENT_TX);

	ev.hash = r->id;
	ev.account = signer_key(t, raw, r->account);
	ev.index = index;
	ev.code = (uint32_t)r->code;
	ev.proposal = r->proposal;
	tell(t, &ev);
	if (r->code == ERR_OK && r->proposal == 0) /* as that of a vote is */
		tell_ballots(t, raw, r);
	tell_changes(t, index);
	/* What followed without a result, such as an alert about replays. */
	tell_changes(t, EVENT_BY_TIME);
}

enum err backend_events_at(void *ctx, uint64_t height, admin_event_sink *sink,
			   void *arg)
{
	struct telling t = {.n = ctx, .sink = sink, .arg = arg};
	struct loaded_block b;
	enum err e = archive_block(t.n, &t.shelf, height, NULL);

	if (e == ERR_OK)
		e = blockstore_load(t.shelf.store, &b, height);
	if (e != ERR_OK)
		return e;
	t.block = &b;
	arena_init(&t.arena, CODEC_TX_ARENA_BYTES);
	e = blockstore_get_events(t.shelf.store, height, &t.changes,
				  &t.change_count);
	if (e == ERR_OK) {
		tell_block(&t);
		tell_changes(&t, EVENT_BY_TIME);
	}
	if (e == ERR_OK)
		e = blockstore_each_tx(t.shelf.store, &b.block, tell_result,
				       &t);
	free(t.changes);
	arena_fini(&t.arena);
	loaded_block_fini(&b);
	return e;
}

/* --- As they happen --- */

static void gather(void *arg, const struct admin_event *event)
{
	admin_events_add(arg, event);
}

void backend_publish(struct node *n, uint64_t height)
{
	struct admin_events l = {0};

	if (!admin_has_subscribers(n->admin) ||
	    backend_events_at(n, height, gather, &l) == ERR_OK) {
		if (lasting_is_over(&n->events.unreadable))
			log_info(ADMIN, "events can be read again");
		admin_publish_block(n->admin, height, l.list, l.count);
	} else {
		if (lasting_is_due(&n->events.unreadable, clock_mono_ms()))
			log_error(ADMIN,
				  "failed to read the events of block %llu",
				  (unsigned long long)height);
		admin_publish_later(n->admin, height);
	}
	admin_events_fini(&l);
}

void backend_publish_peer(struct node *n, const struct public_key *peer,
			  bool up)
{
	const struct admin_event ev = {.type = ADMIN_EVENT_PEER,
				       .height = commit_durable_height(n),
				       .time_ms = network_time_ms(),
				       .account = *peer,
				       .reason = up ? "up" : "down"};

	admin_publish(n->admin, &ev);
}

void backend_publish_checkpoint(struct node *n, const struct checkpoint *c)
{
	const struct admin_event ev = {.type = ADMIN_EVENT_CHECKPOINT,
				       .height = c->height,
				       .time_ms = c->time_ms,
				       .hash = c->state_root};

	admin_publish(n->admin, &ev);
}

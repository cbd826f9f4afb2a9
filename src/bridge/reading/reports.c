/* What the chain says at finality, told in the ledger: SPEC main-chain 4.4.
 *
 * Each event of the contracts that is not settled yet is a sighting, completed
 * from its transaction's receipt and said until the state has settled it. They
 * are kept in memory alone: after a start the follower begins at the mark, the
 * block below which everything was settled. */
#include "bridge/reading/reports.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/protocol.h"
#include "bridge/stops/canceller.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/reading/counters.h"
#include "bridge/preview/effect_check.h"
#include "bridge/preview/effects.h"
#include "bridge/checks/foreign.h"
#include "bridge/stops/freeze.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/reading/log_range.h"
#include "bridge/vault/lost_deposits.h"
#include "bridge/mainchain.h"
#include "bridge/relay/relay.h"
#include "bridge/vault/release_lookup.h"
#include "bridge/stops/replacements.h"
#include "bridge/signing/restored.h"
#include "bridge/checks/theft.h"
#include "chain/abi.h"
#include "chain/contracts.h"
#include "chain/values.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/records/retired.h"
#include "bridge/relay/waiting.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#define ASK_AGAIN_MS  1000u
#define ASK_SELDOM_MS 60000u
#define IDLE_POLLS    32u /* a minute, as a chain is configured by default */
#define BEHIND_TURNS  40u /* times stagger_ms, to read what is final */
#define AT_ONCE	      64u /* the oldest are settled first */
#define READ_AGAIN_MS 30000u
#define FEE_TURNS     2u /* times stagger_ms, for reports with a fee to settle */
#define DIGEST_TOPICS 3u /* of a Settled that names one */

struct sighting {
	struct bridge_chain *client;
	struct payload_chain_report report; /* its reason lends from below */
	uint8_t reason[CHAIN_REASON_BYTES];
	struct hash digest; /* of a chain batch, if `has_digest` */
	bool has_digest;
	bool is_ours;  /* the chain batch has been identified as the state's */
	bool nameless; /* its event has no digest, and none is known yet */
	struct canceller canceller;
	bool by_certificate;	 /* an event shows that it was so cancelled */
	bool arrived_in_freeze;	 /* the end of that freeze cancelled it */
	uint64_t first_block;	 /* of the events that show this */
	bool cancellation_noted; /* see is_suspect_cancellation() */
	bool repetition_noted;	 /* the decision was executed twice */
	bool replacement_noted;	 /* see is_unnoted_replacement() */
	uint64_t epoch_max;	 /* the gateway's epoch was at most this */
	uint64_t index;		 /* of that event, in its block */
	uint64_t released;	 /* stake, by that chain batch */
	struct release_lookup releases;	 /* of that stake */
	uint64_t seen_ms;		 /* time of the day */
	struct failures failures;	 /* to get its receipt */
	struct chain_anchor_data anchor; /* its three hashes */
	bool forged; /* that anchor; it stays here until the gateway drops it */
	bool complete;
	bool asking;
	uint64_t again_ms;
	uint64_t since_ms;
	struct sighting *prev, *next;
};

/* --- Settled or not --- */

static bool is_settled(const struct bridge_chain *c,
		       const struct payload_chain_report *r)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);
	const struct chain_batch *batch;
	const struct chain_anchor *anchor;

	if (r->kind == SEEN_DEPOSIT)
		return r->number < state->next_deposit;
	if (r->kind == SEEN_ANCHOR) {
		anchor = governance_anchor(g, r->number);
		/* The state accepts no report on a retired anchor. */
		return anchor ? anchor->settled.outcome == CHAIN_EXECUTED
			      : governance_anchor_page_of(g, r->number) > 0;
	}
	batch = governance_batch(g, r->chain, r->number);
	return batch && batch->settled.outcome != CHAIN_PENDING;
}

/* --- Sightings --- */

/* The state's chain batch with the nonce of a SEEN_BATCH sighting, or NULL. */
static const struct chain_batch *batch_of(const struct sighting *s)
{
	return governance_batch(client_governance(s->client), s->report.chain,
				s->report.number);
}

static void forget(struct bridge_chain *c, struct sighting *s)
{
	chain_rpc_forget(c->rpc, s);
	chain_rpc_forget(c->rpc, &s->canceller);
	chain_rpc_forget(c->rpc, &s->releases);
	DL_DELETE(c->sightings, s);
	free(s);
}

static bool take_event(struct payload_chain_report *r, uint8_t *reason,
		       const struct chain_event *event)
{
	r->number = event->number;
	switch (event->kind) {
	case CHAIN_EVENT_NONE:
	case CHAIN_EVENT_HELD:
	case CHAIN_EVENT_ANCHOR_DROPPED:
		return false;
	case CHAIN_EVENT_SETTLED:
		r->kind = SEEN_BATCH;
		r->outcome = event->outcome;
		r->reason.size = event->reason.size < CHAIN_REASON_BYTES
					 ? event->reason.size
					 : CHAIN_REASON_BYTES;
		if (r->reason.size > 0)
			memcpy(reason, event->reason.data, r->reason.size);
		r->reason.data = reason;
		return true;
	case CHAIN_EVENT_ANCHORED:
		r->kind = SEEN_ANCHOR;
		return true;
	case CHAIN_EVENT_DEPOSITED:
		r->kind = SEEN_DEPOSIT;
		r->account = event->account;
		r->address = event->from;
		r->amount = event->amount;
		return true;
	}
	return false;
}

/* Only code of the first release names no digest: the gateway has it still, or
 * got other code no earlier than this. Otherwise the end point hides it. */
static bool may_lack_digest(const struct sighting *s)
{
	struct bridge_chain *c = s->client;

	return !client_state(c)->salted &&
	       ((head_is_seen(c, 1) && !c->head.at.has_terms) ||
		s->report.block <= c->upgraded);
}

/* The gateway's event is of a nonce; was it our chain batch that had it? */
static bool is_ours(struct sighting *s)
{
	static const struct hash NONE;
	const struct governance *g = client_governance(s->client);
	const struct chain_batch *b =
		governance_batch(g, s->report.chain, s->report.number);

	if (!b || b->foreign || s->nameless)
		return false;
	/* The digest is zero only if a nonce was cancelled before its chain
	 * batch reached the gateway. */
	if (!s->is_ours)
		s->is_ours = !s->has_digest ||
			     (hash_equal(&s->digest, &NONE)
				      ? s->report.outcome == CHAIN_CANCELLED
				      : governance_batch_is(g, b, &s->digest));
	return s->is_ours;
}

/* Whether the chain executed a chain batch that the state records as failed or
 * cancelled. That is possible after the chain has lost finalised blocks. */
static bool contradicts_state(struct sighting *s)
{
	return s->report.kind == SEEN_BATCH && s->has_digest &&
	       s->report.outcome == CHAIN_EXECUTED && batch_of(s) &&
	       governance_batch_is_unpaid(client_governance(s->client),
					  batch_of(s)) &&
	       is_ours(s);
}

/* Whether the report must wait, possibly for days. */
static bool is_deferred(struct sighting *s)
{
	return s->report.kind == SEEN_BATCH &&
	       s->report.outcome != CHAIN_EXECUTED &&
	       freeze_defers_outcome(s->client, batch_of(s)) && !s->nameless;
}

/* Whether the gateway cancelled a chain batch although the state has no
 * certificate for that, and the cause is still unknown. A foreign chain batch
 * has its own alarm. */
static bool is_suspect_cancellation(const struct sighting *s)
{
	const struct chain_batch *b;

	if (s->report.kind != SEEN_BATCH ||
	    s->report.outcome != CHAIN_CANCELLED ||
	    s->canceller.kind == CANCELLER_GUARDS || s->cancellation_noted)
		return false;
	b = batch_of(s);
	return b && !b->foreign && !b->cancel_certified &&
	       b->settled.outcome != CHAIN_LOST &&
	       b->nonce >= client_state(s->client)->first_nonce;
}

/* Whether the gateway settled a foreign chain batch under a nonce of the state,
 * and theft.c does not know it yet. A node that was offline or has restarted
 * sees the event only after the state has settled the nonce. */
static bool is_unnoted_replacement(struct sighting *s)
{
	uint8_t memory[CHAIN_REASON_BYTES];
	const struct chain_batch *b;
	struct bytes reason;

	if (s->report.kind != SEEN_BATCH || s->replacement_noted)
		return false;
	b = batch_of(s);
	reason = foreign_reason(memory, &s->digest);
	return b && !b->foreign && b->settled.outcome == CHAIN_FAILED &&
	       b->settled.reason_size == reason.size &&
	       memcmp(b->settled.reason, reason.data, reason.size) == 0 &&
	       s->has_digest && !is_ours(s);
}

static void note_forgery(const struct sighting *s, enum forgery_kind kind)
{
	theft_note_settlement(s->client, (struct forgery){
						 .kind = kind,
						 .number = s->report.number,
						 .block = s->report.block,
						 .epoch = s->epoch_max,
					 });
}

static bool is_our_anchor(const struct sighting *s)
{
	const struct chain_anchor *a = governance_anchor(
		client_governance(s->client), s->report.number);

	return a && hash_equal(&a->data.checkpoint, &s->anchor.checkpoint) &&
	       hash_equal(&a->data.state_root, &s->anchor.state_root) &&
	       hash_equal(&a->data.outcome_root, &s->anchor.outcome_root);
}

static void forget_anchor(struct bridge_chain *c, uint64_t height)
{
	struct sighting *s, *next;

	DL_FOREACH_SAFE(c->sightings, s, next)
	{
		if (s->report.kind == SEEN_ANCHOR && s->report.number == height)
			forget(c, s);
	}
}

/* What counts of events that are not reported themselves. */
static void note_event(struct sighting *s, const struct chain_event *event)
{
	struct bridge_chain *c = s->client;

	s->anchor.checkpoint = event->checkpoint;
	s->anchor.state_root = event->state_root;
	s->anchor.outcome_root = event->outcome_root;
	if (event->kind == CHAIN_EVENT_ANCHOR_DROPPED)
		forget_anchor(c, event->number);
	if (event->kind != CHAIN_EVENT_SETTLED &&
	    event->kind != CHAIN_EVENT_HELD)
		return;
	s->digest = event->digest;
	if (event->number >= c->foreign.used) {
		c->foreign.used = event->number + 1;
		c->foreign.used_ms = s->seen_ms;
	}
}

/* A gateway tells each settlement in two forms, first with the digest. */
static bool is_repeated(const struct bridge_chain *c,
			const struct payload_chain_report *r)
{
	const struct sighting *last = c->sightings ? c->sightings->prev : NULL;

	return last && last->report.kind == r->kind &&
	       last->report.number == r->number;
}

static void read_back(struct sighting *s)
{
	struct bridge_chain *c = s->client;

	if (s->report.outcome != CHAIN_EXECUTED || !is_ours(s) ||
	    s->report.block < c->read_back.block ||
	    (s->report.block == c->read_back.block &&
	     s->index <= c->read_back.index))
		return;
	c->read_back.block = s->report.block;
	c->read_back.index = s->index;
	effect_check_begin(c, &s->report);
}

/* Track the last block that may have replaced gateway version 1. A later
 * upgrade is no excuse for a missing digest. */
static void note_version(struct bridge_chain *c, const struct chain_log *log)
{
	if (c->digests_from == 0 &&
	    (client_log_is(c, log, "Settled(uint64,bytes32,uint8,bytes)", 3) ||
	     client_log_is(c, log, "Held(uint64,bytes32,uint64)", 3) ||
	     client_log_is(c, log, "TermsSet(" CHAIN_TERMS_TYPE ")", 1)))
		c->digests_from = log->block;
	if (client_log_is(c, log, "Upgraded(address)", 2) &&
	    (c->digests_from == 0 || c->digests_from >= log->block))
		c->upgraded = log->block;
}

/* Forget the events of the network that used the gateway before this one. */
static void forget_predecessor(struct bridge_chain *c)
{
	reports_free(c);
	c->foreign.used = 0;
	c->theft.forgery = c->theft.suspect = (struct forgery){0};
	memset(&c->theft.rotated, 0, sizeof(c->theft.rotated));
	memset(&c->theft.held, 0, sizeof(c->theft.held));
	c->lost_deposits.found = false;
}

static void on_log(void *context, const struct chain_log *log)
{
	struct bridge_chain *c = context;
	struct chain_event event;
	struct sighting *s;

	if (log_range_on_log(c, log))
		forget_predecessor(c);
	if (c->range.left_at != 0 && log->block >= c->range.left_at)
		return;
	if (theft_on_log(c, log))
		DL_FOREACH (c->sightings, s)
			s->epoch_max =
				theft_epoch_before_rotation(c, s->epoch_max);
	note_version(c, log);
	arrivals_on_log(c, log);
	if (client_log_is(c, log, "CancelledByCertificate(uint64)", 2))
		c->certified_cancel = log_topic_u64(log, 1) + 1;
	if (client_log_is(c, log, "Stopping(uint64,address)", 3)) {
		c->stop_vote = log_topic_u64(log, 1) + 1;
		waiting_note_stop_vote(c, log_topic_u64(log, 1));
	}
	chain_event_decode(&event, log);
	s = mem_alloc(sizeof(*s));
	s->client = c;
	s->seen_ms = network_time_ms();
	note_event(s, &event);
	s->since_ms = clock_mono_ms();
	s->report.chain = c->config->chain_id;
	s->report.block = s->first_block = log->block;
	s->report.tx = log->tx;
	s->index = log->index;
	s->epoch_max = UINT64_MAX;
	if (!take_event(&s->report, s->reason, &event) ||
	    (s->report.kind != SEEN_BATCH && !client_is_main(c)) ||
	    (s->report.kind == SEEN_DEPOSIT &&
	     !deposit_renumber(c, &s->report)) ||
	    is_repeated(c, &s->report)) {
		free(s);
		return;
	}
	/* A deposit's sender stands in the event, and nobody repays its fee. */
	s->complete = s->report.kind == SEEN_DEPOSIT;
	if (s->report.kind == SEEN_BATCH) {
		s->has_digest = log->topic_count == DIGEST_TOPICS;
		s->nameless = !s->has_digest && !may_lack_digest(s);
		s->canceller = (struct canceller){
			.client = c,
			.nonce = s->report.number,
			.block = log->block,
			.tx = log->tx,
			.has_stop_vote = c->stop_vote == s->report.number + 1,
			.since_ms = s->since_ms,
		};
		s->by_certificate = c->certified_cancel == s->report.number + 1;
		if (s->by_certificate)
			s->canceller.kind = CANCELLER_CERTIFICATE;
		s->arrived_in_freeze =
			arrivals_take(c, s->report.number, &s->first_block);
	}
	if (is_settled(c, &s->report) && !is_suspect_cancellation(s) &&
	    !is_unnoted_replacement(s) && !contradicts_state(s)) {
		free(s);
		return;
	}
	DL_APPEND(c->sightings, s);
	read_back(s);
	mainchain_look(c->main);
}

/* Events from this block on are told anew. */
static void take_back(struct bridge_chain *c, uint64_t block)
{
	struct sighting *s, *next;

	DL_FOREACH_SAFE(c->sightings, s, next)
	{
		const struct payload p = {.kind = PAYLOAD_CHAIN_REPORT,
					  .chain_report = s->report};

		if (s->report.block < block)
			continue;
		c->main->host.forget(c->main->host.context, &p);
		forget(c, s);
	}
	arrivals_forget(c, block);
}

static void on_reorg(void *context, uint64_t block)
{
	struct bridge_chain *c = context;

	log_error(CHAIN,
		  "chain %" PRIu64 ": reorganisation replaced finalised "
		  "blocks, starting at block %" PRIu64,
		  c->config->chain_id, block);
	take_back(c, block);
	c->read_back.block = 0;
	c->foreign.used = 0;
	if (c->upgraded >= block)
		c->upgraded = 0;
	if (c->digests_from >= block)
		c->digests_from = 0;
	if (c->range.left_at >= block)
		c->range.left_at = 0;
	if (c->lost_deposits.block >= block)
		c->lost_deposits.found = false;
	if (c->mark > block)
		c->mark = block;
	c->certified_cancel = c->stop_vote = 0;
	memset(&c->finalised, 0, sizeof(c->finalised));
	memset(&c->theft.held, 0, sizeof(c->theft.held));
	/* A reading of a replaced block must not be compared. */
	if (c->reading.state == READING_FINAL)
		c->reading.state = READING_NONE;
	c->aim = 0;
	c->reading.calm = false;
	if (c->whole > block)
		c->whole = block;
	head_stir(c);
}

/* --- Who relayed, and for how much --- */

static bool read_fee(struct u256 *out, const json_t *receipt)
{
	/* A chain without EIP-1559 may not tell it. */
	const json_t *paid = json_object_get(receipt, "effectiveGasPrice");
	uint64_t gas, price = 0;
	unsigned __int128 fee;

	if (!json_read_quantity(&gas, json_object_get(receipt, "gasUsed")) ||
	    (paid && !json_is_null(paid) && !json_read_quantity(&price, paid)))
		return false;
	fee = (unsigned __int128)gas * price;
	memset(out, 0, sizeof(*out));
	for (size_t i = U256_BYTES; fee > 0; fee >>= 8)
		out->b[--i] = (uint8_t)fee;
	return true;
}

static bool take_digest(struct sighting *s, const json_t *receipt)
{
	s->has_digest = effects_settled(
		&s->digest, json_object_get(receipt, "logs"),
		&s->client->config->contracts.gateway, s->report.number);
	if (!s->has_digest && !may_lack_digest(s))
		return false;
	s->nameless = false;
	read_back(s);
	return true;
}

static void on_receipt(void *context, enum err e, const json_t *receipt,
		       const char *data, const struct err_text *text)
{
	static const struct err_text HIDDEN = {
		"the RPC endpoint omits the event that identifies the settled "
		"batch"};
	struct sighting *s = context;
	struct payload_chain_report *r = &s->report;
	uint64_t block;

	(void)data;
	s->asking = false;
	if (e == ERR_SHUTTING_DOWN)
		return;
	s->complete =
		e == ERR_OK && read_fee(&r->fee, receipt) &&
		json_read_quantity(&block,
				   json_object_get(receipt, "blockNumber")) &&
		block == r->block &&
		json_read_data(r->address.b, EVM_ADDRESS_BYTES,
			       json_object_get(receipt, "from"));
	if (s->complete && s->nameless && !take_digest(s, receipt)) {
		s->complete = false;
		e = ERR_CHAIN_CONTRACTS;
		text = &HIDDEN;
	}
	if (client_is_main(s->client))
		s->released =
			effects_released(json_object_get(receipt, "logs"),
					 &s->client->config->contracts.vault);
	s->again_ms = clock_mono_ms() +
		      client_interval_ms(s->client, s->since_ms, ASK_AGAIN_MS,
					 ASK_SELDOM_MS);
	if (s->complete)
		mainchain_look(s->client->main);
	else
		failures_note(&s->failures, e, NULL, text);
}

static void ask_receipt(struct sighting *s)
{
	if (s->asking || clock_mono_ms() < s->again_ms)
		return;
	s->asking = true;
	chain_rpc_call(s->client->rpc, "eth_getTransactionReceipt",
		       json_pack("[o]", json_data(s->report.tx.b, HASH_BYTES)),
		       on_receipt, s);
}

/* Reports must be identical, but some RPC endpoints omit the gas price. A fee
 * of 0 means "unknown", so every validator can agree to it. */
static void agree_on_fee(struct sighting *s, struct payload *p)
{
	struct bridge_chain *c = s->client;
	struct payload without = *p;

	if (u256_is_zero(&s->report.fee) ||
	    clock_mono_ms() < s->since_ms + FEE_TURNS * c->config->stagger_ms)
		return;
	memset(&without.chain_report.fee, 0, sizeof(struct u256));
	if (!governance_chain_report_exists(client_governance(c),
					    &without.chain_report))
		return;
	s->report.fee = without.chain_report.fee;
	c->main->host.forget(c->main->host.context, p);
	*p = without;
}

/* --- Who cancelled --- */

/* A change of signers makes the state forget that the former signers certified
 * a cancellation. The chain batch is then still being cancelled. */
static bool may_have_former_certificate(const struct sighting *s)
{
	const struct chain_batch *b = batch_of(s);

	return b->cancelling &&
	       governance_chain_epoch_at(client_governance(s->client), b->chain,
					 b->made_height) != b->epoch;
}

/* Guards can cancel only a delayed chain batch, which has a digest. */
static void check_cancellation(struct sighting *s)
{
	static const struct hash NONE;
	struct bridge_chain *c = s->client;

	if (s->nameless) {
		ask_receipt(s);
		return;
	}
	if (!s->has_digest || hash_equal(&s->digest, &NONE))
		s->canceller.kind = CANCELLER_CERTIFICATE;
	if (s->canceller.kind == CANCELLER_UNKNOWN) {
		canceller_find(&s->canceller);
		return;
	}
	if (!foreign_is_sure(c, s->seen_ms) || !head_is_seen(c, 1))
		return;
	if (may_have_former_certificate(s) &&
	    !theft_was_found_in(c, s->report.block)) {
		/* That certificate is ruled out if a later block shows the
		 * current signers, and no rotation lies between. */
		if (c->finalised.block < s->report.block ||
		    c->handed < c->finalised.block)
			return;
		s->cancellation_noted =
			s->epoch_max != UINT64_MAX ||
			c->finalised.epoch != batch_of(s)->epoch;
	}
	if (!s->cancellation_noted)
		note_forgery(s, FORGED_CANCELLATION);
	s->cancellation_noted = true;
}

/* --- Following --- */

/* The first block with an event that a pending report depends on, or
 * UINT64_MAX. */
static uint64_t first_open_block(const struct bridge_chain *c)
{
	uint64_t block = arrivals_first_block(c);
	const struct sighting *s;

	DL_FOREACH (c->sightings, s) {
		if (s->arrived_in_freeze && s->first_block < block)
			block = s->first_block;
	}
	return block;
}

/* Return the block from which a restarted node finds everything that is not
 * settled, and the evidence of every problem that persists. */
static uint64_t next_mark(const struct bridge_chain *c)
{
	uint64_t mark = c->whole;
	const struct sighting *s;

	DL_FOREACH (c->sightings, s) {
		if (s->report.block < mark)
			mark = s->report.block;
	}
	if (first_open_block(c) < mark)
		mark = first_open_block(c);
	if (c->lost_deposits.found && c->lost_deposits.block < mark)
		mark = c->lost_deposits.block;
	return theft_first_block(c) < mark ? theft_first_block(c) : mark;
}

static void on_block(void *context, uint64_t block)
{
	struct bridge_chain *c = context;

	c->handed = block;
	mainchain_look(c->main);
}

static void follow(struct bridge_chain *c, uint64_t from)
{
	const struct evm_address contracts[] = {c->config->contracts.gateway,
						c->config->contracts.vault};
	struct chain_follower_config config = {
		.address = contracts,
		.address_count = 2,
		.from = from > c->config->start_block ? from
						      : c->config->start_block,
		.depth = (uint32_t)c->config->finality_depth,
		.poll_ms = (uint32_t)client_poll_ms(c),
		.idle_ms = (uint32_t)(IDLE_POLLS * client_poll_ms(c)),
		.on_log = on_log,
		.on_block = on_block,
		.on_reorg = on_reorg,
		.context = c,
	};
	struct err_text text = {""};

	/* A cursor would be past what was seen and not yet settled. */
	if (chain_follower_open(&c->follower, c->main->host.loop, c->rpc,
				&config, &text) != ERR_OK)
		log_error(CHAIN, "chain %" PRIu64 ": cannot follow events: %s",
			  c->config->chain_id, text.text);
	else
		log_write(LOG_CHAIN, c->again_ms ? LOG_DEBUG : LOG_INFO,
			  "chain %" PRIu64
			  ": following events from block %" PRIu64,
			  c->config->chain_id, config.from);
}

/* Who joins says it, too; who has left is not heard. */
void reports_say(struct bridge_chain *c, const struct payload *p)
{
	const struct payload_chain_report *r = &p->chain_report;
	uint32_t seat = mainchain_seat(c->main);

	if (seat == UINT32_MAX ||
	    payload_since(p) > mainchain_protocol(c->main))
		return;
	if (governance_chain_reported(client_governance(c), r->chain,
				      (enum chain_seen)r->kind, r->number,
				      seat))
		c->main->host.submit(c->main->host.context, p);
	else
		mainchain_say(c->main, p);
}

/* Nobody waits for an anchor. */
static bool is_event_expected(const struct bridge_chain *c)
{
	for (const struct chain_task *t = c->tasks; t; t = t->next)
		if ((t->kind == CHAIN_BATCH || t->kind == CHAIN_CANCEL) &&
		    !t->lost && relay_is_met(t) &&
		    !freeze_defers_outcome(c, task_batch(t)))
			return true;
	return c->range.uncertain ||
	       (c->reading.state == READING_TAKEN && !c->reading.calm);
}

/* Ours has failed then, and what the other released is written off. False: that
 * cannot be said yet. `r` is a copy: the sighting stays what the chain said. */
static bool mark_foreign(struct payload_chain_report *r,
			 uint8_t reason[CHAIN_REASON_BYTES], struct sighting *s)
{
	struct bridge_chain *c = s->client;
	const struct chain_batch *b =
		governance_batch(client_governance(c), r->chain, r->number);

	if (!b || (!b->foreign && !foreign_is_sure(c, s->seen_ms)))
		return false;
	if (!b->foreign) {
		foreign_note(c, r->number);
		r->outcome = CHAIN_FAILED;
		r->reason = foreign_reason(reason, &s->digest);
	}
	r->amount = s->released;
	if (r->amount > 0 &&
	    nonce_may_be_lost(client_governance(c), r->chain, r->number))
		return release_lookup_fill(&s->releases, c, r) &&
		       !restored_defers_release(c, r->number);
	return r->amount == 0 ||
	       mainchain_protocol(c->main) >= PROTOCOL_FOREIGN_BATCHES;
}

static void say_forged(struct err_text *out, const struct sighting *s)
{
	if (restored_may_explain_anchor(s->client, s->report.block)) {
		err_set(out, ERR_CHAIN_CONTRACTS,
			"the gateway accepted anchor %" PRIu64
			", which was lost in the restore or signed with stolen "
			"keys; the alarm ends when \"key rotate chain\" has "
			"taken effect and the ledger has reached that height, "
			"or after dropAnchor",
			s->report.number);
		return;
	}
	err_set(out, ERR_CHAIN_CONTRACTS,
		"the gateway accepted anchor %" PRIu64
		", which this network did not create: the \"chain\" keys are "
		"stolen, or the network has returned to old data; after a "
		"theft, remove it with a constitutional proposal that calls "
		"dropAnchor",
		s->report.number);
}

/* Whether the sighting is an unknown anchor that a restore explains, whose keys
 * are replaced, and whose height blocks no new anchor. */
static bool is_superseded_anchor(const struct sighting *s)
{
	const struct bridge_chain *c = s->client;

	return s->report.kind == SEEN_ANCHOR && !is_our_anchor(s) &&
	       s->epoch_max < gateway_signing_epoch(c) &&
	       !keys_still_count(c, s->epoch_max) &&
	       s->report.number <=
		       ledger_last_block(c->main->host.ledger)->height &&
	       restored_may_explain_anchor(c, s->report.block);
}

static void forget_superseded_anchors(struct bridge_chain *c)
{
	struct sighting *s, *next;

	DL_FOREACH_SAFE(c->sightings, s, next)
	{
		if (!is_superseded_anchor(s))
			continue;
		log_warn(CHAIN,
			 "%s: anchor %" PRIu64
			 " is not in the restored ledger; if a contract relies "
			 "on verifyOutcome, remove the anchor with dropAnchor",
			 c->name, s->report.number);
		forget(c, s);
	}
}

/* Not while events are still being read: it may have been dropped long ago. */
static void mark_forged(struct sighting *s)
{
	struct bridge_chain *c = s->client;
	struct err_text text;

	if (s->forged || !foreign_is_sure(c, s->seen_ms) || c->handed < c->aim)
		return;
	s->forged = true;
	say_forged(&text, s);
	log_error(CHAIN, "ALARM: %s: %s", c->name, text.text);
	client_alert(c, "keys-stolen", 0);
}

/* Whether a forged certificate or the end of a freeze has cancelled a decision
 * that the guards did not aim at. Guards can cancel only a delayed chain batch,
 * which has a digest. A request for guards survives the end of a freeze. */
static bool needs_replacement(struct sighting *s)
{
	static const struct hash NONE;

	if (s->report.kind != SEEN_BATCH ||
	    s->report.outcome != CHAIN_CANCELLED || !is_ours(s) ||
	    !replacement_is_possible(s->client, batch_of(s)))
		return false;
	if (s->by_certificate || !s->has_digest ||
	    hash_equal(&s->digest, &NONE))
		return !may_have_former_certificate(s);
	return s->arrived_in_freeze &&
	       !governance_batch_requests_guards(client_governance(s->client),
						 batch_of(s));
}

/* False when the state would not take it; such must not keep others waiting. */
static bool report(struct sighting *s)
{
	struct bridge_chain *c = s->client;
	struct payload p = {.kind = PAYLOAD_CHAIN_REPORT,
			    .chain_report = s->report};
	uint8_t reason[CHAIN_REASON_BYTES];

	if (s->nameless) {
		ask_receipt(s);
		return true;
	}
	if (s->report.kind == SEEN_ANCHOR && !is_our_anchor(s)) {
		mark_forged(s);
		return false;
	}
	if (needs_replacement(s)) {
		/* This node may not know the network's own certificate yet. */
		if (foreign_is_sure(c, s->seen_ms))
			freeze_report_nonce(c, s->report.number);
		return true;
	}
	if (s->report.kind == SEEN_BATCH && !is_ours(s) &&
	    !mark_foreign(&p.chain_report, reason, s))
		return false;
	if (is_deferred(s))
		return false;
	/* The number of a deposit changes when a loss has been reported. */
	if (s->report.kind == SEEN_DEPOSIT && c->lost_deposits.found &&
	    mainchain_protocol(c->main) >= PROTOCOL_LOST_DEPOSITS)
		return false;
	/* A thief who owns the gateway could release and deposit the same
	 * tokens repeatedly, and gain voting power each time. */
	if (s->report.kind == SEEN_DEPOSIT && c->theft.signers.foreign)
		return false;
	/* Stake leaves behind the deposits that it came from. */
	if (s->released > 0 && reports_open(c, SEEN_DEPOSIT, s->report.block))
		return false;
	if (!s->complete) {
		ask_receipt(s);
		return true;
	}
	agree_on_fee(s, &p);
	reports_say(c, &p);
	return true;
}

void reports_look(struct bridge_chain *c)
{
	struct sighting *s, *next;
	unsigned count = 0;

	if (!c->main->key)
		return;
	if (!c->follower) {
		log_range_begin(c);
		follow(c, c->mark);
	}
	forget_superseded_anchors(c);
	DL_FOREACH_SAFE(c->sightings, s, next)
	{
		if (count == AT_ONCE || !log_range_is_certain(c))
			break;
		if (!is_settled(c, &s->report) ||
		    (contradicts_state(s) &&
		     mainchain_protocol(c->main) >= PROTOCOL_LOST_FAILURES))
			count += report(s);
		if (is_unnoted_replacement(s)) {
			s->replacement_noted = true;
			note_forgery(s, FORGED_BATCH);
		}
		if (s->report.kind == SEEN_BATCH && !s->repetition_noted &&
		    s->report.outcome == CHAIN_EXECUTED && is_ours(s))
			s->repetition_noted =
				replacement_alert_if_repeated(c, batch_of(s));
		if (is_suspect_cancellation(s))
			check_cancellation(s);
		else if (is_settled(c, &s->report) && !contradicts_state(s))
			forget(c, s);
	}
	if (!c->follower)
		return;
	chain_follower_expect(c->follower, is_event_expected(c));
	if (c->handed >= c->aim || c->aim < c->config->start_block ||
	    c->aim < c->mark) {
		c->aim = chain_follower_final(c->follower);
		c->aim_ms = clock_mono_ms();
	}
	log_range_save(c, next_mark(c));
}

void reports_free(struct bridge_chain *c)
{
	while (c->sightings)
		forget(c, c->sightings);
	arrivals_forget(c, 0);
}

bool reports_forged_anchor(const struct bridge_chain *c, struct err_text *text)
{
	const struct sighting *s;

	DL_FOREACH (c->sightings, s) {
		if (s->forged) {
			say_forged(text, s);
			return true;
		}
	}
	return false;
}

bool reports_contradict(const struct bridge_chain *c, uint32_t proposal)
{
	struct sighting *s;

	DL_FOREACH (c->sightings, s) {
		if (contradicts_state(s) && batch_of(s)->proposal == proposal)
			return true;
	}
	return false;
}

bool reports_problem(const struct bridge_chain *c, struct err_text *text)
{
	struct sighting *s;

	if (reports_forged_anchor(c, text))
		return true;
	DL_FOREACH (c->sightings, s) {
		if (contradicts_state(s)) {
			err_set(text, ERR_CHAIN_CONTRACTS,
				"the chain executed batch %" PRIu64
				", although the ledger records otherwise: do "
				"not approve proposal %u again; a protocol "
				"upgrade corrects the record",
				s->report.number, batch_of(s)->proposal);
			return true;
		}
		if (!s->complete && !is_settled(c, &s->report) &&
		    failures_last(&s->failures,
				  "a finalised transaction has no receipt",
				  text))
			return true;
		if (release_lookup_problem(&s->releases, text))
			return true;
	}
	if (c->handed >= c->aim ||
	    clock_mono_ms() < c->aim_ms + BEHIND_TURNS * c->config->stagger_ms)
		return false;
	err_set(text, ERR_NOT_READY,
		"event processing is behind, at block %" PRIu64 " of %" PRIu64
		"; calls_per_day or the RPC endpoint's log range limit may be "
		"too low",
		c->handed, c->aim);
	return true;
}

uint64_t reports_open(const struct bridge_chain *c, enum chain_seen kind,
		      uint64_t block)
{
	struct sighting *s;
	uint64_t count = 0;

	DL_FOREACH (c->sightings, s)
		count += s->report.kind == kind && s->report.block <= block &&
			 !is_settled(c, &s->report) && !is_deferred(s);
	return count;
}

uint64_t reports_deferred(const struct bridge_chain *c, uint64_t block)
{
	struct sighting *s;
	uint64_t count = 0;

	DL_FOREACH (c->sightings, s)
		count += s->report.block <= block && is_deferred(s);
	return count;
}

bool reports_defers_own(const struct bridge_chain *c, uint64_t nonce)
{
	struct sighting *s;

	DL_FOREACH (c->sightings, s)
		if (s->report.number == nonce && is_deferred(s) && is_ours(s))
			return true;
	return false;
}

void reports_read_again(struct bridge_chain *c, uint64_t from)
{
	if (clock_mono_ms() < c->again_ms)
		return;
	c->again_ms = clock_mono_ms() + chain_rpc_pace(c->rpc, READ_AGAIN_MS);
	/* The order of Held, Frozen and Settled is read again as a whole. */
	if (first_open_block(c) < from)
		from = first_open_block(c);
	/* Delayed rotations are counted again from their last comparison. */
	if (c->theft.held.block != 0 && c->theft.held.block < from)
		from = c->theft.held.block;
	c->theft.held.received = 0;
	c->certified_cancel = c->stop_vote = 0;
	take_back(c, from);
	chain_follower_close(&c->follower);
	c->handed = 0;
	follow(c, from);
}

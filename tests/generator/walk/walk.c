#include "tests/generator/walk/walk.h"

#include "base/assert.h"
#include "governance/members/links.h"
#include "governance/authority/protection.h"
#include "governance/authority/review.h"
#include "governance/authority/roll.h"
#include "governance/hidden/hidden.h"
#include "governance/bridge/mainchain.h"
#include "governance/meetings/meeting.h"
#include "governance/members/members.h"
#include "governance/offices/offices.h"
#include "ledger/successor.h"
#include "proto/codec_tx.h"
#include "tests/generator/walk/queries.h"
#include "tests/generator/walk/roll.h"
#include "tests/generator/walk/succession.h"
#include "tests/generator/walk/twins.h"

#include <stdlib.h>
#include <string.h>

#define START_MS      UINT64_C(1800000000000)
#define BLOCKS	      100U
#define BLOCK_TXS     20U /* generated, at most */
#define NODES	      6U
#define DELAYED_MAX   8U
#define PROPOSALS_MAX (BLOCKS * BLOCK_TXS)

struct walk {
	const struct walk_options *options;
	struct walk_totals *totals;
	struct dice dice;
	struct secret_key *nodes[NODES];
	struct generator *generator;
	struct genesis genesis;
	struct twins twins;
	struct ledger *ledger; /* the running twin */
	const struct governance *g;
	struct ledger_block block;
	struct arena arena;
	struct {
		uint8_t *data; /* Owned; NULL if the slot is free. */
		size_t size;
	} delayed[DELAYED_MAX];
	uint64_t actions[PROPOSALS_MAX + 1]; /* kinds, by proposal number */
	bool was_shortlisted[PROPOSALS_MAX + 1];
	uint64_t verified; /* transaction kinds with a checked signature */
};

/* Combinations that the genesis check refuses are left out. */
static void vary_timing(struct walk *w)
{
	for (size_t i = 0; i < NETWORK_PARAM_COUNT; i++) {
		struct network_params *params = &w->genesis.network;
		const uint64_t old = params->value[i];
		const uint64_t value = old * dice_roll(&w->dice, 5);

		if (dice_one_in(&w->dice, 2) &&
		    !network_param_set(params, i, value, NULL) &&
		    genesis_check(&w->genesis, NULL))
			params->value[i] = old;
	}
}

static void start(struct walk *w)
{
	const struct walk_options *o = w->options;
	const uint32_t versions = o->protocol_max - WALK_PROTOCOL_MIN + 1;
	const struct generator_options options = {
		.seed = o->seed,
		.preset = o->token ? PRESET_TOKENS : walk_preset(o->seed),
		.protocol =
			o->token ? PROTOCOL_TOKEN_POWER
				 : WALK_PROTOCOL_MIN +
					   (uint32_t)(o->seed / PRESET_COUNT %
						      versions),
		.protocol_max = o->protocol_max,
		.time_ms = START_MS,
		.nodes = w->nodes,
		.node_count = NODES,
		.validator_count =
			o->live_nodes ? 4 : 1 + dice_roll(&w->dice, 4),
		.live_nodes = o->live_nodes,
		.token = o->token,
		.lost_releases = o->lost_releases,
	};

	for (uint8_t i = 0; i < NODES; i++)
		w->nodes[i] = secret_key_from_seed((uint8_t[SEED_BYTES]){i});
	w->generator = generator_new(&options);
	generator_genesis(w->generator, &w->genesis);
	if (!o->live_nodes)
		vary_timing(w);
	twins_init(&w->twins, &w->genesis, o->seed, o->trace);
	w->ledger = w->twins.running.ledger;
	w->g = ledger_governance(w->ledger);
	w->block.time_ms = START_MS;
	arena_init(&w->arena, 2 * CODEC_TX_ARENA_BYTES);
}

static void finish(struct walk *w)
{
	for (size_t i = 0; i < DELAYED_MAX; i++)
		free(w->delayed[i].data);
	arena_fini(&w->arena);
	twins_fini(&w->twins);
	genesis_fini(&w->genesis);
	generator_free(&w->generator);
	for (size_t i = 0; i < NODES; i++)
		secret_key_free(&w->nodes[i]);
}

/* ---- Totals ---- */

static uint64_t kinds_of(const struct action_list *actions)
{
	uint64_t kinds = 0;

	for (uint32_t i = 0; i < actions->count; i++)
		kinds |= WALK_BIT(actions->list[i].kind);
	return kinds;
}

/* Only the founder can appoint if the office's rules have no appointments. */
static void count_founder_step(struct walk *w, const struct payload_office *p)
{
	w->totals->founder_definitions += p->step == OFFICE_DEFINE;
	w->totals->founder_appointments +=
		p->step == OFFICE_APPOINT &&
		!office_find(w->g, p->name)->rules.appoints;
}

static void count_lost_release(struct walk *w,
			       const struct payload_chain_report *r)
{
	uint64_t paid = 0;

	if (r->releases.size == 0 ||
	    r->chain != governance_main_chain(w->g)->id ||
	    governance_batch(w->g, r->chain, r->number)->settled.outcome ==
		    CHAIN_PENDING)
		return;
	for (uint32_t n = 1; n <= governance_withdrawal_count(w->g); n++) {
		const struct chain_withdrawal *x =
			governance_withdrawal(w->g, n);

		if (x->state == WITHDRAWAL_RELEASED && x->nonce == r->number) {
			paid += x->amount;
			if (x->to.b[0] == GEN_LOST_RECIPIENT)
				w->totals->debited_releases++;
			else
				w->totals->matched_releases++;
		}
	}
	twins_require(&w->twins, paid <= r->amount,
		      "a lost release settled too much");
	w->totals->unmatched_releases += paid < r->amount;
}

static void count_tx(struct walk *w, const struct payload *p, enum err result)
{
	const uint32_t newest = governance_proposal_count(w->g);
	struct walk_totals *t = w->totals;

	assert(p->kind < 64 && newest <= PROPOSALS_MAX);
	t->transactions++;
	if (result == ERR_EQUAL_VOTES || result == ERR_CANNOT_SPONSOR ||
	    result == ERR_TOKEN_POWER ||
	    (p->kind == PAYLOAD_MEETING && result == ERR_ACTION_NOT_ALLOWED)) {
		t->forbidden.payloads |= WALK_BIT(p->kind);
		if (p->kind == PAYLOAD_SUBMIT && p->submit.actions.count == 1)
			t->forbidden.actions |= kinds_of(&p->submit.actions);
	}
	if (result)
		return;
	t->successes++;
	t->effective.payloads |= WALK_BIT(p->kind);
	if (p->kind == PAYLOAD_CHAIN_REPORT)
		count_lost_release(w, &p->chain_report);
	if (p->kind == PAYLOAD_SUBMIT)
		w->actions[newest] = kinds_of(&p->submit.actions);
	if (p->kind == PAYLOAD_AMEND)
		w->actions[p->amend.proposal] = kinds_of(&p->amend.actions);
	if (p->kind == PAYLOAD_OFFICE)
		count_founder_step(w, &p->office);
}

static void count_epoch(struct walk *w, uint32_t epoch)
{
	const struct validator_set *old =
		governance_validators(w->g, epoch - 1);
	const struct validator_set *now = governance_validators(w->g, epoch);

	w->totals->upgrades += now->protocol > old->protocol;
	w->totals->validator_changes += now->count != old->count;
}

static void count_shortlist(struct walk *w, const struct governance_event *e)
{
	if (e->kind == EVENT_OFFICE && e->from == OFFICE_SHORTLISTING)
		w->was_shortlisted[e->proposal] = true;
	if (e->kind == EVENT_OFFICE && e->from == OFFICE_ENDORSED)
		w->totals->shortlist_endorsements +=
			w->was_shortlisted[e->proposal];
	if (e->kind == EVENT_STATE && e->state == STATE_VOTING)
		w->totals->shortlisted_votes += w->was_shortlisted[e->proposal];
}

static void count_loss(struct walk *w, const struct governance_event *e)
{
	if (e->kind != EVENT_STATE || e->state != STATE_CANCELLED)
		return;

	const struct proposal *p = governance_proposal(w->g, e->proposal);

	/* A long outage has the same reason. */
	w->totals->lost_with_reading +=
		p->reason == REASON_READING_LOST &&
		governance_reading(w->g, p->snapshot_epoch)->is_lost;
}

static void count_opening(struct walk *w, const struct proposal *p)
{
	const struct item_terms *terms = meeting_item_terms(w->g, p);

	w->totals->amendments += item_is_amendment(p);
	w->totals->repeated_items += terms && terms->repeats > 0;
	w->totals->all_seat_elections += terms && terms->all_seats;
	w->totals->authority_votes += p->conditions.is_on_authority;
	w->totals->list_elections +=
		proposal_is_list_vote(p) && p->conditions.is_on_authority;
	w->totals->founding_votes += roll_is_founding(w->g);
	w->totals->reduced_bases += p->conditions.outside_base > 0;
	w->totals->short_votes += p->conditions.continuation_ms > 0;
	w->totals->second_calls += p->conditions.quorum_halvings > 0;
}

static void count_execution(struct walk *w, const struct proposal *p)
{
	w->totals->effective.actions |= w->actions[p->number];
	w->totals->executions++;
	w->totals->run_offs += p->conditions.run_off_of > 0;
	w->totals->replacements += p->conditions.replaces > 0;
	w->totals->general_appeals += p->appeals == APPEAL_GENERAL;
}

/* SPEC authority 2.11: a result with recent ballots is final only after its
 * appeal period and its appeals. */
static void check_review(struct walk *w, const struct proposal *p)
{
	const struct review *r = governance_review(w->g, p->number);

	w->totals->cancelled_results += p->reason == REASON_APPEALED;
	if (!r || r->recent == 0 || p->conditions.is_advisory ||
	    p->overridden || p->ended_ms == 0 || p->reason != REASON_NONE)
		return;
	assert(r->until_ms > 0 && p->ended_ms >= r->until_ms);
	assert(r->appeal == 0 ||
	       governance_proposal(w->g, r->appeal)->state == STATE_REJECTED);
	w->totals->final_results++;
}

static void count_event(struct walk *w, const struct governance_event *e)
{
	struct walk_totals *t = w->totals;

	if (e->kind == EVENT_STATE)
		check_review(w, governance_proposal(w->g, e->proposal));
	if (e->kind == EVENT_STATE && e->state == STATE_EXECUTED)
		count_execution(w, governance_proposal(w->g, e->proposal));
	if (e->kind == EVENT_MEETING)
		t->meeting_events |= WALK_BIT(e->from);
	if (e->kind == EVENT_STATE && e->from == STATE_VOTING)
		t->closed_items += governance_proposal(w->g, e->proposal)
					   ->conditions.countdown_ms > 0;
	if (e->kind == EVENT_REGISTER && e->amount == REGISTER_DONE)
		t->effective.register_acts |=
			WALK_BIT(governance_register_act(w->g, e->from)->kind);
	if (e->kind == EVENT_MEMBER && e->from == MEMBER_STEP_ACCESS_ENDED)
		t->ended_access += access_was_removed(w->g, e->account);
	if (e->kind == EVENT_VALIDATORS && e->from == VALIDATORS_BEGUN)
		count_epoch(w, (uint32_t)e->amount);
	if (e->kind == EVENT_STATE && e->state == STATE_EXPIRED)
		t->trustee_failures +=
			governance_proposal(w->g, e->proposal)->reason >=
			REASON_NO_KEY;
	else if (e->kind == EVENT_STATE)
		t->decryptions += e->from == STATE_DECRYPTING;
	if (e->kind == EVENT_TRUSTEE) {
		t->lost_seeds += e->from == TRUSTEE_EVENT_LOST;
		t->abandoned_turns += e->from == TRUSTEE_EVENT_ABANDONED;
		t->secret_decryptions +=
			e->from == TRUSTEE_EVENT_OPENING &&
			governance_proposal(w->g, e->proposal)->privacy ==
				PRIVACY_SECRET;
	}
	if (e->kind == EVENT_STATE && e->state == STATE_VOTING)
		count_opening(w, governance_proposal(w->g, e->proposal));
	count_shortlist(w, e);
	count_loss(w, e);
	t->halts += e->kind == EVENT_HALT;
	t->timing_changes += e->kind == EVENT_PARAMETER &&
			     e->from >= EVENT_NETWORK_PARAMETER;
}

/* ---- Transactions ---- */

static void apply(struct walk *w, struct bytes raw)
{
	const struct hash *genesis = ledger_genesis_hash(w->ledger);
	const uint32_t protocol = governance_protocol(w->g, w->block.height);
	struct err_text why = {""};
	struct tx tx;

	twins_require(&w->twins,
		      !codec_tx_decode_as(&tx, &w->arena, genesis, raw,
					  protocol, &why),
		      why.text);
	if (!(w->verified & WALK_BIT(tx.payload.kind)))
		twins_require(&w->twins, tx_is_signed(&tx, genesis),
			      "a signature is invalid");
	w->verified |= WALK_BIT(tx.payload.kind);

	const enum err result = twins_apply(&w->twins, &tx);

	count_tx(w, &tx.payload, result);
	w->totals->pending_ballots += !result && tx.nonce >= PENDING_NONCE_MIN;
	arena_reset(&w->arena);
}

/* A transaction that already waits in the chosen slot is lost. */
static void delay(struct walk *w, struct bytes raw)
{
	const uint32_t slot = dice_roll(&w->dice, DELAYED_MAX);

	free(w->delayed[slot].data);
	w->delayed[slot].data = mem_copy(raw.data, raw.size);
	w->delayed[slot].size = raw.size;
}

static void apply_delayed(struct walk *w)
{
	for (size_t i = 0; i < DELAYED_MAX; i++) {
		if (!w->delayed[i].data || dice_one_in(&w->dice, 2))
			continue;
		apply(w,
		      (struct bytes){w->delayed[i].data, w->delayed[i].size});
		free(w->delayed[i].data);
		w->delayed[i].data = NULL;
	}
}

static void generate(struct walk *w)
{
	const bool is_late =
		dice_one_in(&w->dice, w->options->live_nodes ? 2 : 12);
	struct generated_tx tx;

	if (!generator_next(w->generator, &tx, w->ledger,
			    ledger_genesis_hash(w->ledger), w->block.time_ms,
			    5 * MS_SECOND))
		return;
	if (!is_late)
		apply(w, tx.raw);
	if (is_late || dice_one_in(&w->dice, 50))
		delay(w, tx.raw);
}

/* ---- Live nodes ---- */

/* Send the declaration that a real node would send automatically. */
static void declare(struct walk *w, const struct secret_key *node)
{
	struct payload p = {.kind = PAYLOAD_DECLARE,
			    .declare.protocol = w->options->protocol_max};
	struct codec_tx_request request = {
		.key = node,
		.genesis = ledger_genesis_hash(w->ledger),
		.payload = &p,
		.valid_until_ms = w->block.time_ms,
	};
	uint32_t account;
	struct bytes raw;

	if (!governance_find_account(w->g, &account, secret_key_public(node)) ||
	    !governance_last_checkpoint(w->g, &p.declare.height,
					&p.declare.checkpoint))
		return;
	request.nonce = ledger_nonces(w->ledger, account).base;
	twins_require(&w->twins,
		      !codec_tx_sign(&raw, NULL, &w->arena, &request, NULL),
		      "failed to sign a declaration");
	apply(w, raw);
}

static void check_live_nodes(const struct walk *w)
{
	const struct settings *s = governance_settings(w->g);
	const struct twins *t = &w->twins;
	uint32_t elected = 0;

	for (size_t i = 0; i < NODES; i++) {
		const struct public_key *key = secret_key_public(w->nodes[i]);
		const bool validates =
			validator_plan_weight(&s->validators, key) > 0;

		twins_require(t, validates || i >= GENERATOR_KEPT_NODES,
			      "a kept node was removed");
		twins_require(t, !governance_offence(w->g, key),
			      "a node was accused");
		elected += validates;
	}
	twins_require(t, elected == s->validators.count,
		      "a key without a node was elected");
	twins_require(t, s->upgrade.version <= w->options->protocol_max,
		      "an unsupported version was scheduled");
	twins_require(t, governance_chain_count(w->g) == 0,
		      "an EVM chain was attested");
}

/* ---- Blocks ---- */

static uint64_t choose_gap(struct walk *w)
{
	static const uint32_t HALTS_MS[] = {2, 20000, 300000, 40 * MS_DAY};
	const uint64_t due_ms = governance_next_deadline_ms(w->g);
	const uint64_t now_ms = w->block.time_ms;
	struct dice *dice = &w->dice;

	if (w->options->live_nodes)
		return dice_roll(dice, 1600);
	/* Block time is ahead of the clocks for a while. */
	if (w->options->seed % 4 == 0 && w->block.height % 200 >= 60 &&
	    w->block.height % 200 < 80)
		return 1;
	if (dice_one_in(dice, 50)) {
		const uint32_t scale =
			dice_roll(dice, sizeof(HALTS_MS) / sizeof(*HALTS_MS));

		return 10 * MS_SECOND + dice_roll(dice, HALTS_MS[scale]);
	}
	/* A block at a deadline, or 1 ms on either side. */
	if (due_ms > now_ms && due_ms < now_ms + 5000 && dice_one_in(dice, 6))
		return due_ms - now_ms - 1 + dice_roll(dice, 3);
	return dice_one_in(dice, 10) ? 0 : dice_roll(dice, 2000);
}

static void choose_header(struct walk *w)
{
	struct ledger_block *b = &w->block;
	const uint64_t name[] = {htobe64(w->options->seed), htobe64(b->height)};

	b->epoch += b->seals;
	b->height++;
	b->view += 1 + dice_roll(&w->dice, 2);
	b->time_ms += choose_gap(w);
	b->proposer = dice_roll(&w->dice,
				governance_validators(w->g, b->epoch)->count);
	b->seals = !b->seals && governance_next_validators(w->g) &&
		   b->time_ms < governance_next_until_ms(w->g) &&
		   dice_one_in(&w->dice, 2);
	b->follows_gap =
		!w->options->live_nodes &&
		governance_protocol(w->g, b->height) >= PROTOCOL_HISTORY_GAPS &&
		dice_one_in(&w->dice, w->options->lost_releases ? 20 : 100);
	if (b->follows_gap && w->options->lost_releases && !b->seals)
		b->time_ms += governance_param_global(governance_params(w->g),
						      PARAM_STAKE_MATURITY_MS);
	w->totals->gaps += b->follows_gap;
	hash_bytes(&b->digest, "walk/block", name, sizeof(name));
}

static void fill_block(struct walk *w)
{
	const bool live = w->options->live_nodes;

	apply_delayed(w);
	for (uint32_t n = dice_roll(&w->dice, live ? 3 : BLOCK_TXS); n > 0; n--)
		generate(w);
	if (live && w->block.height % 2 == 0)
		declare(w, w->nodes[w->block.height / 2 % NODES]);
}

/* Continue with a successor that has the first network's validators. */
static void succeed(struct walk *w)
{
	struct genesis *old = mem_copy(&w->genesis, sizeof(*old));
	struct genesis *next = &w->genesis;
	struct twins before = w->twins;
	struct err_text why = {""};

	genesis_init(next);
	memcpy(next->chain_id, old->chain_id, sizeof(old->chain_id));
	memcpy(next->validators, old->validators, sizeof(old->validators));
	next->validator_count = old->validator_count;
	next->protocol = w->options->protocol_max;
	next->time_ms = w->block.time_ms + 1 + dice_roll(&w->dice, 60000);
	twins_require(&before,
		      !successor_derive(next, old, w->ledger, &why) &&
			      !genesis_check(next, &why),
		      why.text);
	twins_init(&w->twins, next, w->options->seed, NULL);
	walk_check_succession(&w->twins, w->g);
	w->ledger = w->twins.running.ledger;
	w->g = ledger_governance(w->ledger);
	w->block = (struct ledger_block){.time_ms = next->time_ms};
	w->totals->inherited_acts += governance_register_count(w->g);
	for (size_t i = 0; i < DELAYED_MAX; i++) {
		free(w->delayed[i].data);
		w->delayed[i].data = NULL;
	}
	twins_fini(&before);
	genesis_fini(old);
	free(old);
}

static void run_blocks(struct walk *w)
{
	const struct walk_options *options = w->options;
	struct walk_totals *totals = w->totals;

	while (w->block.height < BLOCKS) {
		const struct ledger_update *update;

		choose_header(w);
		twins_begin(&w->twins, &w->block);
		if (!w->block.seals)
			fill_block(w);
		update = twins_end(&w->twins);
		walk_compare_queries(&w->twins);
		totals->early_checkpoints +=
			update->checkpoint_due &&
			ledger_checkpoint_is_early(w->twins.running.ledger);
		for (size_t i = 0; i < update->event_count; i++)
			count_event(w, &update->events[i]);
		twins_require(&w->twins, walk_roll_is_true(w->g),
			      "a vote differs from the roll");
		if (options->live_nodes)
			check_live_nodes(w);
		if (options->token)
			twins_require(&w->twins, generator_power_is_true(w->g),
				      "a tally differs from the token");
	}
}

void walk_run(struct walk_totals *totals, const struct walk_options *options)
{
	struct walk *w = mem_alloc(sizeof(*w));

	w->options = options;
	w->totals = totals;
	w->dice.state = ~options->seed;
	start(w);
	run_blocks(w);
	for (uint32_t i = 0; i < options->successors; i++) {
		succeed(w);
		run_blocks(w);
	}
	totals->protections +=
		protection_applies(w->g) &&
		!w->genesis.governance.value[PARAM_MEMBERS_PROTECTION];
	totals->inferred_replacements +=
		twins_have_inferred_replacement(&w->twins);
	finish(w);
	free(w);
}

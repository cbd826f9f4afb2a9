#include "tests/generator/authority/world.h"

#include "governance/internal.h"
#include "proto/codec_tx.h"

#include <stdlib.h>

/* More blocks mean that a deadline never clears. */
#define BLOCKS_MAX 1000000U

static struct actor *any_founder(void *context, enum gen_role role)
{
	struct world *w = context;

	(void)role;
	return gen_founder(w->gen, world_roll(w, GEN_FOUNDERS));
}

struct genesis *world_init(struct world *w, struct sequence *s)
{
	const struct generator_options options = {.seed = s->seed,
						  .protocol = s->protocol,
						  .time_ms = WORLD_START_MS,
						  .node_count = 1,
						  .guide = &w->guide};
	struct genesis *genesis = mem_alloc(sizeof(*genesis));

	w->sequence = s;
	w->dice.state = ~s->seed;
	w->guide = (struct gen_guide){.actor = any_founder, .context = w};
	w->gen = generator_new(&options);
	w->now_ms = w->block_ms = WORLD_START_MS;
	genesis_init(genesis);
	strcpy(genesis->chain_id, "authority");
	genesis->time_ms = WORLD_START_MS;
	genesis->protocol = s->protocol;
	if (genesis_add_validator(genesis, &w->gen->actors[0].key, 1, "", NULL))
		abort();
	return genesis;
}

static void discard(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

void world_start(struct world *w, struct genesis *genesis)
{
	const struct ledger_sink sink = {.put = discard};

	if (ledger_new(&w->ledger, genesis, &sink, NULL))
		abort();
	/* The ledger only founds the state, and applies no block. */
	w->g = (struct governance *)(uintptr_t)ledger_governance(w->ledger);
	w->gen->ledger = w->ledger;
	w->gen->g = w->g;
	w->gen->genesis = ledger_genesis_hash(w->ledger);
	w->gen->protocol = genesis->protocol;
	genesis_fini(genesis);
	free(genesis);
	world_wait(w, w->now_ms + MS_HOUR);
}

void world_fini(struct world *w)
{
	generator_free(&w->gen);
	ledger_free(&w->ledger);
}

/* ---- Blocks ---- */

static void finish_work(struct world *w)
{
	size_t count;

	work_finish(w->g);

	const struct governance_event *events = governance_events(w->g, &count);

	while (w->events_seen < count) {
		const struct governance_event *e = &events[w->events_seen++];

		if (e->kind == EVENT_STATE && e->state == STATE_SUBMITTED) {
			assert(e->proposal < WORLD_PROPOSALS_MAX);
			w->live[w->live_count++] = e->proposal;
			w->has_hidden_votes |= proposal_is_hidden(
				governance_proposal(w->g, e->proposal));
		}
		if (w->sequence->is_traced)
			trace_event(w, e);
		if (w->observe)
			w->observe(w->guide.context, e);
	}
}

static void begin_block(struct world *w)
{
	const struct hash digest = {{1, (uint8_t)w->height}};

	assert(w->height < BLOCKS_MAX);
	if (w->height > 0)
		governance_settle(w->g);
	w->epoch += w->is_sealed;
	w->is_sealed = !w->is_sealed && governance_next_validators(w->g) &&
		       w->now_ms < governance_next_until_ms(w->g);
	governance_note_block(w->g, w->epoch, 0);
	if (w->is_sealed)
		governance_note_seal(w->g);
	governance_note_digest(w->g, &digest);
	governance_advance(w->g, ++w->height, w->now_ms);
	w->block_ms = w->gen->now_ms = w->now_ms;
	w->gen->protocol = governance_protocol(w->g, w->height);
	w->events_seen = 0;
	finish_work(w);
}

static void act_as_trustee(struct world *w, uint32_t number)
{
	for (;;) {
		const struct proposal *p = governance_proposal(w->g, number);
		struct payload step = {.kind = PAYLOAD_TRUSTEE};

		if (!proposal_awaits_key(p) && p->state != STATE_DECRYPTING)
			return;
		arena_reset(&w->gen->arena);
		if (!world_send(w, gen_trustee_of(w->gen, &step, p), &step))
			return;
	}
}

static void drop_ended(struct world *w)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < w->live_count; i++)
		if (governance_proposal(w->g, w->live[i])->ended_ms == 0)
			w->live[kept++] = w->live[i];
	w->live_count = kept;
}

uint64_t world_next_ms(const struct world *w)
{
	const uint64_t due_ms = governance_next_deadline_ms(w->g);

	if (due_ms == 0)
		return UINT64_MAX;
	return due_ms > w->now_ms ? due_ms : w->now_ms + MS_SECOND;
}

static void serve_hidden_votes(struct world *w)
{
	for (uint32_t i = 0; w->has_hidden_votes && i < w->live_count; i++)
		act_as_trustee(w, w->live[i]);
}

void world_wait(struct world *w, uint64_t until_ms)
{
	uint64_t next_ms;

	serve_hidden_votes(w);
	while ((next_ms = world_next_ms(w)) <= until_ms) {
		w->now_ms = next_ms;
		begin_block(w);
		serve_hidden_votes(w);
		drop_ended(w);
	}
	if (until_ms > w->now_ms)
		w->now_ms = w->gen->now_ms = until_ms;
	arena_reset(&w->gen->arena);
}

void world_wait_while(struct world *w, uint32_t number,
		      enum proposal_state state)
{
	while (governance_proposal(w->g, number)->state == state) {
		assert(world_next_ms(w) < UINT64_MAX);
		world_wait(w, world_next_ms(w));
	}
}

/* No EVM chain runs, so a payment remains queued. */
bool world_wait_for_result(struct world *w, uint32_t number)
{
	for (;;) {
		const struct proposal *p = governance_proposal(w->g, number);

		if (p->ended_ms > 0 || p->on_chain)
			return p->reason == REASON_NONE;
		assert(world_next_ms(w) < UINT64_MAX);
		world_wait(w, world_next_ms(w));
	}
}

/* ---- Transactions ---- */

bool world_send(struct world *w, const struct actor *signer,
		const struct payload *p)
{
	struct err_text *why = w->sequence->is_traced ? &w->refusal : NULL;
	const bool recovers = p->kind == PAYLOAD_RECOVER;

	if (!signer)
		return false;
	while (w->block_ms < w->now_ms || w->is_sealed)
		begin_block(w);

	struct governance_context ctx = {
		.account = gen_account(w->gen, recovers ? &p->recover.member
							: &signer->key),
		.nonce = w->nonce++,
		.height = w->height,
		.time_ms = w->now_ms,
		.new_key = recovers ? &signer->key : NULL,
	};

	if (ctx.account == NO_ACCOUNT && !recovers)
		ctx.pending_key = governance_find_pending_key(
			w->g, &ctx.account, &signer->key);
	if (ctx.account == NO_ACCOUNT)
		return false;
	if (ctx.pending_key)
		ctx.nonce += PENDING_NONCE_MIN;
	ctx.former_key =
		!recovers && !ctx.pending_key &&
		!public_key_equal(&governance_account(w->g, ctx.account)->key,
				  &signer->key);
	if (ctx.former_key &&
	    !governance_former_key_may_sign(w->g, ctx.account, &signer->key, p))
		return false;
	if (governance_apply(w->g, NULL, &ctx, p, why))
		return false;
	if (why)
		trace_payload(w, ctx.account, p);
	finish_work(w);
	return true;
}

bool world_play(struct world *w, const struct actor *signer,
		const struct payload *p)
{
	if (!signer || codec_tx_check_payload(p, NULL) ||
	    !world_send(w, signer, p))
		return false;
	w->sequence->payloads |= UINT64_C(1) << p->kind;
	for (uint32_t i = 0;
	     p->kind == PAYLOAD_SUBMIT && i < p->submit.actions.count; i++)
		w->sequence->actions |= UINT64_C(1)
					<< p->submit.actions.list[i].kind;
	return true;
}

/* ---- The validator ---- */

void world_activate_upgrade(struct world *w)
{
	const uint32_t version = governance_settings(w->g)->upgrade.version;
	struct payload p = {PAYLOAD_DECLARE, .declare = {.protocol = version,
							 .checkpoint = {{1}}}};

	while (w->height <
	       upgrade_plan_from(&governance_settings(w->g)->upgrade))
		begin_block(w);
	p.declare.height = w->height;
	governance_note_checkpoint(w->g, w->height, &p.declare.checkpoint,
				   &p.declare.checkpoint);
	begin_block(w);
	if (!world_send(w, &w->gen->actors[0], &p))
		abort();
	while (w->gen->protocol < version)
		begin_block(w);
}

void world_open_chain(struct world *w)
{
	struct payload p = {PAYLOAD_LINK, .link.address = {{0x11}}};

	if (!world_send(w, &w->gen->actors[0], &p) ||
	    !world_send(w, gen_payload(w->gen, &p, PAYLOAD_CHAIN_WORD), &p))
		abort();
	p = (struct payload){PAYLOAD_CHAIN_REPORT,
			     .chain_report = {.chain = 1,
					      .kind = SEEN_TREASURY,
					      .number = 1}};
	if (w->gen->protocol >= PROTOCOL_TREASURY_CALLS &&
	    !world_send(w, &w->gen->actors[0], &p))
		abort();
}

/* ---- Queries ---- */

struct action_list world_actions(const struct world *w, uint32_t number,
				 struct action storage[ACTIONS_MAX])
{
	struct action_list actions;

	contents_actions(entry_of(w->g, number), &actions, storage);
	return actions;
}

bool world_election(const struct world *w, uint32_t number,
		    struct election_definition *out)
{
	return contents_election(entry_of(w->g, number), out);
}

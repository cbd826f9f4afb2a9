#include "tests/generator/walk/twins.h"

#include "base/arena.h"
#include "governance/members/members.h"
#include "ledger/vote_cut.h"
#include "tests/generator/walk/trace.h"
#include "tests/unit/support/genesis_bytes.h"

#include <inttypes.h>
#include <stdlib.h>

void twins_require(const struct twins *t, bool condition, const char *problem)
{
	const struct ledger *l = t->running.ledger;

	if (condition)
		return;
	fprintf(stderr, "seed %" PRIu64 ", height %" PRIu64 ": %s\n", t->seed,
		l ? ledger_last_block(l)->height : 0, problem);
	abort();
}

static void emit_frame(struct twins *t, enum trace_frame kind)
{
	uint8_t header[TRACE_HEADER_BYTES];
	struct writer w;

	writer_init(&w, header, sizeof(header));
	write_u8(&w, (uint8_t)kind);
	write_u32(&w, (uint32_t)t->frame.size);
	if (t->trace)
		twins_require(t,
			      !t->frame.bad &&
				      fwrite(header, w.size, 1, t->trace) &&
				      fwrite(t->frame.data, t->frame.size, 1,
					     t->trace),
			      "failed to write the trace");
	t->frame.size = 0;
}

static void start(struct twins *t, struct twin *twin)
{
	struct err_text why = {""};

	twin->sink = records_sink(&twin->records);
	twins_require(t,
		      !ledger_new(&twin->ledger, t->genesis, &twin->sink, &why),
		      why.text);
}

static void reload(struct twins *t)
{
	struct twin *twin = &t->reloaded;
	struct err_text why = {""};

	ledger_free(&twin->ledger);
	twin->ledger =
		ledger_open(ledger_genesis_hash(t->running.ledger), t->genesis);
	twins_require(t, !records_load(&twin->records, twin->ledger, &why),
		      why.text);
}

void twins_init(struct twins *t, const struct genesis *genesis, uint64_t seed,
		FILE *trace)
{
	*t = (struct twins){.genesis = genesis,
			    .seed = seed,
			    .dice = {seed << 1},
			    .trace = trace};
	start(t, &t->running);
	start(t, &t->reloaded);
	ledger_hold_ballots(t->running.ledger);
	ledger_defer_votes(t->running.ledger, dice_roll(&t->dice, 8));
	reload(t);
	writer_init(&t->frame, mem_take(TRACE_CONTENT_BYTES),
		    TRACE_CONTENT_BYTES);
	write_u64(&t->frame, seed);
	genesis_write(&t->frame, genesis);
	emit_frame(t, TRACE_GENESIS);
}

void twins_fini(struct twins *t)
{
	ledger_free(&t->running.ledger);
	ledger_free(&t->reloaded.ledger);
	records_fini(&t->running.records);
	records_fini(&t->reloaded.records);
	free(t->frame.data);
}

static uint32_t slice(struct twins *t)
{
	return 1 + dice_roll(&t->dice, 8);
}

static void finish_work(struct twins *t)
{
	while (!ledger_work_some(t->running.ledger, slice(t)))
		continue;
}

/* Consensus reads these values between blocks. */
static void compare_schedules(const struct twins *t)
{
	const struct ledger *x = t->running.ledger, *y = t->reloaded.ledger;
	const struct governance *a = ledger_governance(x);
	const struct governance *b = ledger_governance(y);

	twins_require(t,
		      governance_next_deadline_ms(a) ==
				      governance_next_deadline_ms(b) &&
			      ledger_checkpoint_deadline_ms(x) ==
				      ledger_checkpoint_deadline_ms(y),
		      "the deadlines differ");
	twins_require(t,
		      !governance_next_validators(a) ==
				      !governance_next_validators(b) &&
			      governance_next_until_ms(a) ==
				      governance_next_until_ms(b),
		      "the next validator sets differ");
	twins_require(t,
		      memcmp(ledger_params(x), ledger_params(y),
			     sizeof(struct network_params)) == 0,
		      "the timing parameters differ");
}

void twins_begin(struct twins *t, const struct ledger_block *block)
{
	struct err_text why = {""};

	compare_schedules(t);
	twins_require(
		t,
		!ledger_block_check(t->running.ledger, block, &why) &&
			!ledger_block_check(t->reloaded.ledger, block, &why),
		why.text);
	ledger_block_begin(t->running.ledger, block);
	ledger_block_begin(t->reloaded.ledger, block);
	finish_work(t);
	t->place.index = 0;
	trace_write_block(&t->frame, block);
	emit_frame(t, TRACE_BEGIN);
}

static enum err apply(struct twins *t, struct twin *twin, const struct tx *tx)
{
	enum err code = ERR_OK;
	const enum err err =
		ledger_apply_tx(twin->ledger, &code, tx, t->place, NULL);

	return err ? err : code;
}

enum err twins_apply(struct twins *t, const struct tx *tx)
{
	const enum err running = apply(t, &t->running, tx);
	const enum err reloaded = apply(t, &t->reloaded, tx);

	if (running != reloaded)
		fprintf(stderr, "%s: %s, but %s after a reload\n",
			payload_kind_name(tx->payload.kind),
			error_name(running), error_name(reloaded));
	twins_require(t, running == reloaded, "a result differs");
	finish_work(t);
	t->place.index++;
	write_bytes(&t->frame, tx->raw.data, tx->raw.size);
	emit_frame(t, TRACE_TX);
	return running;
}

static bool events_equal(const struct governance_event *a,
			 const struct governance_event *b)
{
	return a->kind == b->kind && a->proposal == b->proposal &&
	       a->account == b->account && a->from == b->from &&
	       a->state == b->state && a->choice == b->choice &&
	       a->changes == b->changes && a->other == b->other &&
	       a->amount == b->amount;
}

static void compare_updates(const struct twins *t)
{
	const struct ledger_update *a = &t->running.update;
	const struct ledger_update *b = &t->reloaded.update;
	const uint8_t kind =
		records_difference(&t->running.records, &t->reloaded.records);

	if (kind)
		fprintf(stderr, "first difference in a record '%c'\n", kind);
	twins_require(t, !kind, "the records differ");
	twins_require(t, hash_equal(&a->results_root, &b->results_root),
		      "the results differ");
	twins_require(t, a->checkpoint_due == b->checkpoint_due,
		      "the checkpoints differ");
	twins_require(t, a->event_count == b->event_count,
		      "the numbers of events differ");
	for (size_t i = 0; i < a->event_count; i++)
		twins_require(t, events_equal(&a->events[i], &b->events[i]),
			      "the events differ");
}

/* --- Derived memory --- */

static bool lists_key(const struct governance *g, uint32_t account,
		      const struct public_key *key)
{
	const struct register_act *a = governance_register_act(
		g, governance_profile(g, account)->last_replacement);

	while (a && !public_key_equal(&a->new_key, key))
		a = governance_register_act(g, a->previous_replacement);
	return a != NULL;
}

/* The lists of executed replacements are unordered. Before version 9, a record
 * does not show which of two acts for the same key was executed. */
static void compare_act(const struct twins *t, const struct governance *a,
			const struct governance *b, uint32_t number)
{
	const struct register_act *x = governance_register_act(a, number);
	const struct register_act *y = governance_register_act(b, number);

	twins_require(t,
		      x->previous == y->previous &&
			      x->previous_invite == y->previous_invite,
		      "the links between register acts differ");
	twins_require(t,
		      !register_act_is_pending(x) ||
			      (x->previous_pending == y->previous_pending &&
			       x->older == y->older && x->newer == y->newer),
		      "the lists of pending acts differ");
	twins_require(t,
		      x->kind != REGISTER_REPLACE ||
			      lists_key(a, x->member, &x->new_key) ==
				      lists_key(b, x->member, &x->new_key),
		      "the lists of replacements differ");
}

static void compare_account(const struct twins *t, const struct governance *a,
			    const struct governance *b, uint32_t account)
{
	const struct member_profile *x = governance_profile(a, account);
	const struct member_profile *y = governance_profile(b, account);

	twins_require(
		t,
		x->last_act == y->last_act &&
			x->last_pending == y->last_pending &&
			x->last_invite == y->last_invite &&
			x->last_departure == y->last_departure &&
			x->invited_ms == y->invited_ms &&
			(!x->stores_named_ms || x->named_ms == y->named_ms) &&
			x->open_reserved == y->open_reserved,
		"the derived parts of a profile differ");
	twins_require(t,
		      governance_received_count(a, account) ==
				      governance_received_count(b, account) &&
			      governance_received_stake(a, account) ==
				      governance_received_stake(b, account),
		      "the sums of received delegations differ");
}

/* No record has these values, so a difference may take long to reach a root. */
static void compare_memory(const struct twins *t)
{
	const struct governance *a = ledger_governance(t->running.ledger);
	const struct governance *b = ledger_governance(t->reloaded.ledger);

	twins_require(t,
		      governance_register_pending(a) ==
			      governance_register_pending(b),
		      "the newest pending acts differ");
	for (uint32_t i = 1; i <= governance_register_count(a); i++)
		compare_act(t, a, b, i);
	for (uint32_t i = 0; i < governance_account_count(a); i++)
		compare_account(t, a, b, i);
}

bool twins_have_inferred_replacement(const struct twins *t)
{
	const struct governance *g = ledger_governance(t->running.ledger);

	for (uint32_t i = 0; i < governance_account_count(g); i++) {
		for (const struct register_act *a = governance_register_act(
			     g, governance_profile(g, i)->last_replacement);
		     a; a = governance_register_act(g, a->previous_replacement))
			if (a->state == REGISTER_OVERTURNED &&
			    a->appeal_until_ms == 0)
				return true;
	}
	return false;
}

/* --- The end of a block --- */

/* Deferred votes stay in memory for a random number of blocks. */
static void release_deferred(struct twins *t)
{
	struct ledger *l = t->running.ledger;

	if (ledger_vote_cut(l)->deferred && dice_one_in(&t->dice, 3))
		ledger_release_deferred(l);
	vote_cut_free_some(ledger_vote_cut(l), slice(t));
}

const struct ledger_update *twins_end(struct twins *t)
{
	struct twin *a = &t->running, *b = &t->reloaded;
	struct checkpoint checkpoint;
	struct hash root, other;

	while (!dice_one_in(&t->dice, 4) &&
	       !ledger_block_flush_some(a->ledger, &a->sink, slice(t)))
		continue;
	ledger_block_end(a->ledger, &a->update, &a->sink);
	ledger_block_end(b->ledger, &b->update, &b->sink);
	compare_updates(t);
	ledger_root(a->ledger, &root);
	ledger_root(b->ledger, &other);
	twins_require(t, hash_equal(&root, &other), "the state roots differ");
	twins_require(t,
		      statetree_checksum(ledger_tree(a->ledger)) ==
			      statetree_checksum(ledger_tree(b->ledger)),
		      "the checksums differ");
	write_bytes(&t->frame, a->update.results_root.b, HASH_BYTES);
	write_bytes(&t->frame, root.b, HASH_BYTES);
	emit_frame(t, TRACE_END);

	if (dice_one_in(&t->dice, 2))
		ledger_checkpoint(a->ledger, &checkpoint);
	if (dice_one_in(&t->dice, 2))
		ledger_release_ballots(a->ledger);
	release_deferred(t);
	reload(t);
	compare_memory(t);
	return &a->update;
}

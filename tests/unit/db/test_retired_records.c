/* Tests of retired records: their removal from the state, reloading the state,
 * and reading them from the store. */
#include "tests/unit/support/governance_fixture.h"

#include "admin/json/json.h"
#include "admin/server/server.h"
#include "base/arena.h"
#include "base/protocol.h"
#include "db/retired_records.h"
#include "db/stored_state.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PEOPLE	  4u
#define VALIDATOR 3u
#define COUNCIL	  2u
#define CHAIN	  5u

struct replica {
	struct ledger *l;
	struct store *store;
	struct store_batch batch;
	struct ledger_sink sink;
};

/* STEADY flushes in small slices, and RESTARTED is reloaded after blocks. */
enum { STEADY, RESTARTED, REPLICAS };

struct pair {
	struct genesis genesis;
	struct replica r[REPLICAS];
	uint64_t height, time_ms;
	uint32_t restart_blocks; /* how often RESTARTED is reloaded */
	uint32_t slices;	 /* that STEADY needed for the last block */
};

static void put(void *context, struct bytes key, struct bytes value)
{
	struct replica *r = context;
	const struct store_key k = key_state(key);

	blockstore_put(&r->batch, &k, value.data, value.size);
}

static void drop(void *context, struct bytes key)
{
	struct replica *r = context;
	const struct store_key k = key_state(key);

	store_batch_delete(&r->batch, k.data, k.size);
}

static void commit(struct replica *r)
{
	const struct store_batch *list[] = {&r->batch};

	assert_int_equal(store_write(r->store, list, 1, false, NULL), ERR_OK);
	store_batch_clear(&r->batch);
}

static void set(struct pair *t, const char *name, uint64_t value)
{
	assert_int_equal(genesis_param_set(&t->genesis, name, value, NULL),
			 ERR_OK);
}

/* A network of the last version that retires nothing. */
static struct pair *pair_new(void)
{
	struct pair *t = mem_alloc(sizeof(*t));
	struct public_key key;

	genesis_init(&t->genesis);
	memcpy(t->genesis.chain_id, "test", 5);
	t->genesis.time_ms = t->time_ms = T0;
	t->genesis.protocol = PROTOCOL_RETIRED_RECORDS - 1;
	t->restart_blocks = 1;
	genesis_params_fast(&t->genesis);
	set(t, "proposal.deposit", 0);
	set(t, "epoch.length_ms", MS_DAY);
	set(t, "proposal.max_per_epoch", 100);
	set(t, "consensus.heartbeat_ms", 0);
	set(t, "anchor.checkpoints", 8);
	t->genesis.network.value[NETWORK_CHECKPOINT_BLOCKS] = 1;
	for (uint32_t i = 0; i < PEOPLE; i++) {
		test_key(&key, i);
		assert_int_equal(genesis_add_account(&t->genesis, &key,
						     TOKEN * 200000,
						     100 * POINT, "", NULL),
				 ERR_OK);
	}
	assert_int_equal(genesis_add_validator(&t->genesis, &key, 1, "v", NULL),
			 ERR_OK);
	t->genesis.council = (struct council){
		.count = 1, .threshold = 1, .threshold_delayed = 1};
	test_key(&t->genesis.council.members[0], COUNCIL);
	for (struct replica *r = t->r; r < t->r + REPLICAS; r++) {
		r->store = store_new_memory();
		r->sink = (struct ledger_sink){
			.put = put, .context = r, .remove = drop};
		store_batch_init(&r->batch);
		assert_int_equal(ledger_new(&r->l, &t->genesis, &r->sink, NULL),
				 ERR_OK);
		commit(r);
	}
	return t;
}

static void pair_free(struct pair *t)
{
	for (struct replica *r = t->r; r < t->r + REPLICAS; r++) {
		ledger_free(&r->l);
		store_batch_fini(&r->batch);
		store_close(&r->store);
	}
	genesis_fini(&t->genesis);
	free(t);
}

static const struct governance *see(const struct pair *t)
{
	return ledger_governance(t->r[STEADY].l);
}

static enum err restart(struct pair *t)
{
	struct replica *r = &t->r[RESTARTED];

	ledger_free(&r->l);
	r->l = ledger_open(ledger_genesis_hash(t->r[STEADY].l), &t->genesis);
	return stored_state_load(r->store, r->l, NULL);
}

static void begin(struct pair *t, uint64_t later_ms)
{
	const struct ledger_block block = {.height = ++t->height,
					   .time_ms = t->time_ms += later_ms};

	for (size_t i = 0; i < REPLICAS; i++)
		ledger_block_begin(t->r[i].l, &block);
}

static enum err apply(struct pair *t, uint32_t account, struct payload payload)
{
	struct tx tx = {.nonce = ledger_nonces(t->r[STEADY].l, account).base,
			.valid_until_ms = t->time_ms,
			.payload = payload};
	enum err code[REPLICAS];

	test_key(&tx.account, account);
	for (size_t i = 0; i < REPLICAS; i++)
		assert_int_equal(ledger_apply_tx(t->r[i].l, &code[i], &tx,
						 (struct tx_place){0, 0}, NULL),
				 ERR_OK);
	assert_int_equal(code[STEADY], code[RESTARTED]);
	return code[STEADY];
}

static void end(struct pair *t)
{
	struct replica *steady = &t->r[STEADY];
	struct hash roots[REPLICAS];

	t->slices = 1;
	while (!ledger_block_flush_some(steady->l, &steady->sink, 16))
		t->slices++;
	for (struct replica *r = t->r; r < t->r + REPLICAS; r++) {
		struct ledger_update up;

		ledger_block_end(r->l, &up, &r->sink);
		commit(r);
	}
	if (t->height % t->restart_blocks == 0)
		assert_int_equal(restart(t), ERR_OK);
	for (size_t i = 0; i < REPLICAS; i++)
		ledger_root(t->r[i].l, &roots[i]);
	assert_memory_equal(&roots[0], &roots[1], sizeof(roots[0]));
}

static void idle(struct pair *t, uint64_t later_ms)
{
	begin(t, later_ms);
	end(t);
}

static void block_of(struct pair *t, uint32_t account, struct payload payload)
{
	begin(t, 1);
	assert_int_equal(apply(t, account, payload), ERR_OK);
	end(t);
}

/* Run the first block of the new version, as if a proposal had passed. */
static void upgrade(struct pair *t)
{
	for (size_t i = 0; i < REPLICAS; i++)
		governance_set_protocol(
			(struct governance *)ledger_governance(t->r[i].l),
			PROTOCOL_RETIRED_RECORDS);
	idle(t, 1);
}

/* ---- Proposals ---- */

static uint32_t submit(struct pair *t, uint32_t type, bool draft,
		       const struct action *action)
{
	static uint8_t description[16000];

	memset(description, 'd', sizeof(description));
	block_of(t, 0,
		 (struct payload){
			 .kind = PAYLOAD_SUBMIT,
			 .submit = {.type = type,
				    .draft = draft,
				    .title = text_of("Roof"),
				    .description = {description,
						    sizeof(description)},
				    .actions = {action, action != NULL}}});
	return governance_proposal_count(see(t));
}

static uint32_t resolution(struct pair *t, bool draft)
{
	const struct action action = {.kind = ACTION_TEXT,
				      .text.text = text_of("So be it")};

	return submit(t, TYPE_STANDARD, draft, &action);
}

static void cancel(struct pair *t, uint32_t number, const char *reason)
{
	block_of(t, 0,
		 (struct payload){.kind = PAYLOAD_CANCEL,
				  .cancel = {number, text_of(reason)}});
}

static const struct proposal *proposal(const struct pair *t, uint32_t number)
{
	return governance_proposal(see(t), number);
}

/* Run the block in which time changes the proposal's state next. */
static void await_deadline(struct pair *t, uint32_t number)
{
	const uint64_t due_ms = proposal_deadline_ms(proposal(t, number));

	idle(t, due_ms > t->time_ms ? due_ms - t->time_ms : 1);
}

static void pass(struct pair *t, uint32_t number)
{
	const struct ballot ballot = {.proposal = number, .choice = CHOICE_FOR};

	await_deadline(t, number);
	for (uint32_t i = 0; i < PEOPLE; i++)
		block_of(t, i,
			 (struct payload){
				 .kind = PAYLOAD_VOTE,
				 .vote = {.ballots = &ballot, .count = 1}});
	while (proposal(t, number)->state == STATE_VOTING)
		await_deadline(t, number);
}

struct census {
	size_t bytes;
	uint32_t count[256]; /* by kind */
};

static bool count_record(void *context, struct bytes key, struct bytes value)
{
	struct census *c = context;

	c->bytes += key.size + value.size;
	c->count[key.data[0]]++;
	return true;
}

/* The records of the state, as a state snapshot would have them. */
static struct census census(const struct pair *t)
{
	struct census c = {0};

	assert_int_equal(
		stored_state_each(t->r[STEADY].store, count_record, &c, NULL),
		ERR_OK);
	return c;
}

static void assert_in_state(const struct pair *t, uint32_t texts,
			    uint32_t actions, uint32_t reasons)
{
	const struct census c = census(t);

	assert_int_equal(c.count[RECORD_TEXTS], texts);
	assert_int_equal(c.count[RECORD_ACTIONS], actions);
	assert_int_equal(c.count[RECORD_REASON], reasons);
	assert_int_equal(c.count[RECORD_TEXTS_SUMMARY],
			 c.count[RECORD_PROPOSAL] - texts);
}

static void assert_retired(const struct pair *t, uint64_t verified,
			   uint64_t lacking)
{
	struct retired_count count;

	assert_int_equal(retired_check(&count, t->r[RESTARTED].store, NULL),
			 ERR_OK);
	assert_int_equal(count.verified, verified);
	assert_int_equal(count.lacking, lacking);
}

static void cancelled_drafts_add_no_texts_to_the_state(void **state)
{
	enum { DRAFTS = 20 };
	struct pair *t = pair_new();
	size_t before;

	(void)state;
	upgrade(t);
	before = census(t).bytes;
	for (uint32_t i = 0; i < DRAFTS; i++)
		cancel(t, resolution(t, true), "On second thought");
	assert_in_state(t, 0, 0, 0);
	assert_retired(t, 3 * DRAFTS, 0);
	assert_in_range(census(t).bytes - before, 0, DRAFTS * 800);
	pair_free(t);
}

static void the_first_block_retires_what_ended_earlier(void **state)
{
	struct pair *t = pair_new();
	struct bytes title;

	(void)state;
	for (uint32_t i = 0; i < 10; i++)
		cancel(t, resolution(t, true), i % 2 ? "Typo" : "");
	await_deadline(t, submit(t, TYPE_STANDARD, true, NULL));
	assert_int_equal(proposal(t, 11)->state, STATE_EXPIRED);
	resolution(t, true);
	assert_in_state(t, 12, 11, 5);
	assert_false(governance_retired_title(see(t), &title, 1));

	upgrade(t);
	assert_true(t->slices > 10);
	assert_in_state(t, 1, 1, 0);
	assert_retired(t, 11 + 10 + 5, 0);
	assert_true(governance_retired_title(
		ledger_governance(t->r[RESTARTED].l), &title, 1));
	assert_int_equal(title.size, 4);
	assert_memory_equal(title.data, "Roof", 4);
	assert_false(governance_retired_title(see(t), &title, 12));
	pair_free(t);
}

static void a_draft_that_lost_its_actions_leaves_no_record(void **state)
{
	struct pair *t = pair_new();

	(void)state;
	upgrade(t);
	block_of(t, 0,
		 (struct payload){.kind = PAYLOAD_AMEND,
				  .amend = {.proposal = resolution(t, true),
					    .title = text_of("Door")}});
	assert_in_state(t, 1, 1, 0);
	cancel(t, 1, "");
	assert_in_state(t, 0, 0, 0);
	assert_retired(t, 1, 0);
	pair_free(t);
}

static void actions_remain_while_a_veto_can_be_overridden(void **state)
{
	const struct action override = {.kind = ACTION_OVERRIDE,
					.override.proposal = 1};
	struct pair *t = pair_new();

	(void)state;
	upgrade(t);
	pass(t, resolution(t, false));
	assert_int_equal(proposal(t, 1)->state, STATE_QUEUED);
	assert_in_state(t, 1, 1, 0);
	block_of(t, COUNCIL,
		 (struct payload){.kind = PAYLOAD_VETO,
				  .veto = {1, text_of("No")}});
	assert_in_state(t, 0, 1, 0);
	assert_retired(t, 1, 0);

	pass(t, submit(t, TYPE_CONSTITUTIONAL, false, &override));
	await_deadline(t, 2);
	assert_int_equal(proposal(t, 1)->state, STATE_QUEUED);
	assert_in_state(t, 0, 1, 0);
	await_deadline(t, 1);
	assert_int_equal(proposal(t, 1)->state, STATE_EXECUTED);
	assert_in_state(t, 0, 0, 0);
	assert_retired(t, 4, 0);
	pair_free(t);
}

/* ---- Lacking and corrupt records ---- */

/* Write a record of RESTARTED's store, or delete it if `value` has no data. */
static void overwrite(struct pair *t, struct retired_id id, struct bytes value)
{
	struct replica *r = &t->r[RESTARTED];
	struct governance_key room;

	if (value.data)
		put(r, retired_key(&room, id), value);
	else
		drop(r, retired_key(&room, id));
	commit(r);
}

static void assert_verified_by_the_state(struct pair *t, struct retired_id id)
{
	struct store *s = t->r[RESTARTED].store;
	struct retired_count count;
	uint8_t *data, *none;
	size_t size, unused;

	assert_int_equal(retired_get(s, &data, &size, id), ERR_OK);
	overwrite(t, id, (struct bytes){NULL, 0});
	assert_int_equal(retired_get(s, &none, &unused, id), ERR_NOT_READY);
	assert_int_equal(retired_check(&count, s, NULL), ERR_OK);
	assert_int_equal(count.lacking, 1);
	assert_int_equal(restart(t), ERR_OK);

	data[size - 1] ^= 1;
	assert_int_equal(retired_verify(s, id, (struct bytes){data, size}),
			 ERR_CHECK_FAILED);
	overwrite(t, id, (struct bytes){data, size});
	assert_int_equal(retired_get(s, &none, &unused, id), ERR_DATA_DAMAGED);
	assert_int_equal(retired_check(&count, s, NULL), ERR_DATA_DAMAGED);

	data[size - 1] ^= 1;
	assert_int_equal(retired_verify(s, id, (struct bytes){data, size}),
			 ERR_OK);
	overwrite(t, id, (struct bytes){data, size});
	free(data);
}

static void a_lacking_record_differs_from_a_corrupt_record(void **state)
{
	static const uint8_t KINDS[] = {RECORD_TEXTS, RECORD_ACTIONS,
					RECORD_REASON};
	struct pair *t = pair_new();

	(void)state;
	upgrade(t);
	cancel(t, resolution(t, true), "Typo");
	for (size_t i = 0; i < sizeof(KINDS); i++)
		assert_verified_by_the_state(t,
					     (struct retired_id){KINDS[i], 1});
	pair_free(t);
}

static void a_record_lost_from_a_complete_store_is_corruption(void **state)
{
	const struct store_key mark = key_retired_complete();
	struct pair *t = pair_new();
	struct replica *r = &t->r[RESTARTED];
	struct retired_count count;
	struct err_text text;

	(void)state;
	upgrade(t);
	cancel(t, resolution(t, true), "Typo");
	blockstore_put(&r->batch, &mark, "", 0);
	commit(r);
	assert_retired(t, 3, 0);
	overwrite(t, (struct retired_id){RECORD_REASON, 1},
		  (struct bytes){NULL, 0});
	assert_int_equal(retired_check(&count, r->store, &text),
			 ERR_DATA_DAMAGED);
	assert_non_null(strstr(text.text, "proposal 1 is missing"));
	pair_free(t);
}

static void an_ended_proposal_needs_its_summary(void **state)
{
	struct pair *t = pair_new();

	(void)state;
	upgrade(t);
	cancel(t, resolution(t, true), "Typo");
	overwrite(t, (struct retired_id){RECORD_TEXTS_SUMMARY, 1},
		  (struct bytes){NULL, 0});
	assert_int_equal(restart(t), ERR_DATA_DAMAGED);
	pair_free(t);
}

/* ---- Anchors ---- */

static const struct ledger *get_ledger(void *replica)
{
	return ((const struct replica *)replica)->l;
}

static enum err get_record(void *replica, struct bytes key,
			   struct admin_bytes *out)
{
	struct retired_id id;

	assert_true(retired_key_read(&id, key));
	return retired_get(((struct replica *)replica)->store, &out->data,
			   &out->size, id);
}

/* Call a handler on RESTARTED. Takes `params`; the caller frees the result. */
static json_t *call(struct pair *t, rpc_handler *handler, json_t *params,
		    enum err expected)
{
	static const struct admin_backend BACKEND = {
		.ledger = get_ledger, .state_record = get_record};
	struct admin_server *server = mem_alloc(sizeof(*server));
	struct rpc_call c = {.server = server, .params = params};

	server->backend = &BACKEND;
	server->ctx = &t->r[RESTARTED];
	assert_int_equal(handler(&c), expected);
	json_decref(params);
	free(server);
	return c.result;
}

/* All pages of anchor.list, and outcome.proof by default and for `height`. */
static json_t *anchor_responses(struct pair *t, uint64_t height)
{
	json_t *all = json_array(), *cursor = json_null();

	do {
		json_t *params = json_pack("{si}", "limit", 50), *page;

		if (!json_is_null(cursor))
			json_object_set(params, "cursor", cursor);
		page = call(t, rpc_ANCHOR_LIST_handler, params, ERR_OK);
		cursor = json_object_get(page, "cursor");
		json_push(all, page);
	} while (!json_is_null(cursor));
	json_push(all, call(t, rpc_OUTCOME_PROOF_handler,
			    json_pack("{si}", "proposal", 1), ERR_OK));
	json_push(all, call(t, rpc_OUTCOME_PROOF_handler,
			    json_pack("{siso}", "proposal", 1, "height",
				      json_u64(height)),
			    ERR_OK));
	return all;
}

static void open_chain(struct pair *t)
{
	struct payload p = {.kind = PAYLOAD_LINK};

	memset(&p.link.address, 1, sizeof(p.link.address));
	block_of(t, VALIDATOR, p);
	p = (struct payload){.kind = PAYLOAD_CHAIN_WORD,
			     .chain_word.chain = CHAIN};
	memset(&p.chain_word.contracts, 1, sizeof(p.chain_word.contracts));
	block_of(t, VALIDATOR, p);
	assert_non_null(governance_main_chain(see(t)));
}

static struct payload report_of(uint64_t height)
{
	return (struct payload){.kind = PAYLOAD_CHAIN_REPORT,
				.chain_report = {.chain = CHAIN,
						 .kind = SEEN_ANCHOR,
						 .number = height,
						 .block = height}};
}

/* Any transaction causes a checkpoint, even a refused transaction. */
static void make_anchors(struct pair *t, uint32_t count, uint64_t block_ms)
{
	while (count > 0) {
		const struct governance *g = see(t);

		begin(t, block_ms);
		assert_int_not_equal(apply(t, VALIDATOR, report_of(UINT32_MAX)),
				     ERR_OK);
		end(t);
		count -= governance_anchor_count(g) > 0 &&
			 governance_anchor_at(g, governance_anchor_count(g) - 1)
					 ->made_height == t->height;
	}
}

static uint64_t anchor_height(const struct pair *t, uint32_t place)
{
	return governance_anchor_at(see(t), place)->data.height;
}

static void retired_anchors_are_listed_and_prove_outcomes(void **state)
{
	const struct retired_id page = {RECORD_ANCHOR_PAGE, 1};
	struct pair *t = pair_new();
	uint64_t skipped, confirmed;
	json_t *before, *after;

	(void)state;
	t->restart_blocks = 97;
	open_chain(t);
	cancel(t, resolution(t, true), "");
	make_anchors(t, 3 * ANCHOR_PAGE_ANCHORS, 20 * 60000);
	skipped = anchor_height(t, 5);
	confirmed = anchor_height(t, ANCHOR_PAGE_ANCHORS + 3);
	block_of(t, VALIDATOR, report_of(confirmed));
	assert_int_equal(governance_anchor_pages(see(t)), 0);
	before = anchor_responses(t, skipped);

	t->restart_blocks = 1;
	upgrade(t);
	assert_int_equal(governance_anchor_pages(see(t)), 2);
	assert_int_equal(census(t).count[RECORD_ANCHOR],
			 governance_anchor_count(see(t)));
	assert_null(governance_anchor(see(t), confirmed));
	after = anchor_responses(t, skipped);
	assert_true(json_equal(before, after));
	json_decref(call(t, rpc_OUTCOME_PROOF_handler,
			 json_pack("{siso}", "proposal", 1, "height",
				   json_u64(skipped + 1)),
			 ERR_UNKNOWN_BATCH));
	begin(t, 1);
	assert_int_equal(apply(t, VALIDATOR, report_of(skipped)),
			 ERR_UNKNOWN_BATCH);
	end(t);

	assert_verified_by_the_state(t, page);
	overwrite(t, page, (struct bytes){NULL, 0});
	json_decref(call(t, rpc_ANCHOR_LIST_handler,
			 json_pack("{ss}", "cursor", "9"), ERR_NOT_READY));
	json_decref(before);
	json_decref(after);
	pair_free(t);
}

static void anchors_remain_in_the_state_for_a_week(void **state)
{
	struct pair *t = pair_new();

	(void)state;
	upgrade(t);
	t->restart_blocks = 97;
	open_chain(t);
	make_anchors(t, 2 * ANCHOR_PAGE_ANCHORS + 15, 1000);
	assert_int_equal(governance_anchor_pages(see(t)), 0);
	t->restart_blocks = 1;
	idle(t, 6 * MS_DAY);
	make_anchors(t, 1, 1000);
	assert_int_equal(governance_anchor_pages(see(t)), 0);
	idle(t, MS_DAY);
	make_anchors(t, 1, 1000);
	assert_int_equal(governance_anchor_pages(see(t)), 2);
	assert_in_range(governance_anchor_count(see(t)), 16, 20);
	pair_free(t);
}

TEST_SUITE(test_retired_records)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(cancelled_drafts_add_no_texts_to_the_state),
		cmocka_unit_test(the_first_block_retires_what_ended_earlier),
		cmocka_unit_test(
			a_draft_that_lost_its_actions_leaves_no_record),
		cmocka_unit_test(actions_remain_while_a_veto_can_be_overridden),
		cmocka_unit_test(
			a_lacking_record_differs_from_a_corrupt_record),
		cmocka_unit_test(
			a_record_lost_from_a_complete_store_is_corruption),
		cmocka_unit_test(an_ended_proposal_needs_its_summary),
		cmocka_unit_test(retired_anchors_are_listed_and_prove_outcomes),
		cmocka_unit_test(anchors_remain_in_the_state_for_a_week),
	};

	return crypto_init() || cmocka_run_group_tests(tests, NULL, NULL);
}

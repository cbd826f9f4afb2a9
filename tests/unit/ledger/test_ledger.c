#include "tests/unit/support/ledger_fixture.h"

#include "base/arena.h"
#include "governance/bridge/mainchain.h"
#include "ledger/merkle.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static unsigned int seed_of_run(void)
{
	const char *given = getenv("BCAI_SEED");
	unsigned int seed = given ? (unsigned int)atoi(given) : 1;

	print_message("BCAI_SEED=%u\n", seed);
	return seed;
}

/* ---- Start ---- */

static void a_new_ledger_is_what_its_records_say(void **state)
{
	struct world *w = world_new();
	struct block_header header;
	struct hash digest;
	struct ledger *l;
	struct hash a;
	struct hash b;

	(void)state;
	assert_root(w);
	/* The validator has an account, too, and there are F, G, H, L, S. */
	assert_int_equal(w->disk.count, 2 * (ACCOUNTS + 1) + 5);
	block_genesis(&header, &digest, &w->hash, START_MS);
	assert_true(hash_equal(&ledger_last_block(w->l)->digest, &digest));
	assert_int_equal(ledger_last_block(w->l)->height, 0);
	assert_true(hash_equal(ledger_genesis_hash(w->l), &w->hash));
	l = reload(w);
	assert_true(ledger_params(l)->value[NETWORK_CHECKPOINT_BLOCKS] == 3);
	ledger_root(w->l, &a);
	ledger_root(l, &b);
	assert_memory_equal(&a, &b, sizeof(a));
	assert_true(ledger_memory(l) > 1000);
	ledger_free(&l);
	ledger_free(&l);
	world_free(w);
}

static void a_key_with_two_accounts_stops_the_start(void **state)
{
	struct world *w = world_new();
	struct public_key key = account_key(3);
	struct err_text why = {""};
	struct ledger *l;

	(void)state;
	assert_int_equal(genesis_add_account(&w->genesis, &key, 1, 1, "", NULL),
			 ERR_OK);
	assert_int_equal(ledger_new(&l, &w->genesis, &w->sink, &why),
			 ERR_GENESIS);
	assert_null(l);
	assert_non_null(strstr(why.text, "account 20"));
	world_free(w);
}

/* ---- Admission ---- */

static void admission_refuses_in_its_order(void **state)
{
	static const struct {
		const char *name;
		uint32_t account;
		uint64_t nonce;
		uint64_t valid_until_ms;
		uint32_t proposal;
		enum err want;
	} CASES[] = {
		{"a good one", 1, 0, START_MS + 6000, 1, ERR_OK},
		{"the last nonce of the window", 1, 63, START_MS + 6000, 1,
		 ERR_OK},
		{"valid for exactly a day", 1, 0, START_MS + 5110 + 86400000, 1,
		 ERR_OK},
		{"valid a moment longer", 1, 0, START_MS + 5111 + 86400000, 1,
		 ERR_VALIDITY_TOO_LONG},
		{"valid until now", 1, 0, START_MS + 5110, 1, ERR_OK},
		{"expired by a moment", 1, 0, START_MS + 5109, 1, ERR_EXPIRED},
		{"expired, and by nobody", 99, 0, 1, 1, ERR_EXPIRED},
		{"by nobody", 99, 99, START_MS + 6000, 1, ERR_UNKNOWN_ACCOUNT},
		{"a used nonce", 0, 0, START_MS + 6000, 9, ERR_REPLAY},
		{"a nonce too far", 1, 64, START_MS + 6000, 9,
		 ERR_NONCE_TOO_FAR},
		{"an unknown proposal", 1, 0, START_MS + 6000, 9,
		 ERR_UNKNOWN_PROPOSAL},
	};
	struct world *w = world_new();

	(void)state;
	open_proposal(w);
	assert_true(w->time_ms + NOW == START_MS + 5110);
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct ballot b = {.proposal = CASES[i].proposal,
				   .choice = CHOICE_FOR};
		struct tx tx =
			tx_of(CASES[i].account, CASES[i].nonce, vote(&b));
		struct err_text why = {""};
		uint32_t account = 77;
		enum err err;

		tx.valid_until_ms = CASES[i].valid_until_ms;
		err = ledger_admit(w->l, &account, &tx, w->time_ms + NOW, &why);
		if (err != CASES[i].want)
			print_message("%s: %s\n", CASES[i].name, why.text);
		assert_int_equal(err, CASES[i].want);
		assert_true(err == ERR_OK || why.text[0] != '\0');
		if (err == ERR_OK)
			assert_int_equal(account, CASES[i].account);
	}
	world_free(w);
}

static void a_slow_clock_does_not_admit_what_blocks_call_expired(void **state)
{
	struct world *w = world_new();
	struct tx tx = tx_of(1, 0, submit());

	(void)state;
	idle(w, 5000);
	tx.valid_until_ms = START_MS + 4999;
	assert_int_equal(ledger_admit(w->l, NULL, &tx, START_MS, NULL),
			 ERR_EXPIRED);
	tx.valid_until_ms = START_MS + 5000;
	assert_int_equal(ledger_admit(w->l, NULL, &tx, START_MS, NULL), ERR_OK);
	world_free(w);
}

/* ---- After a restore ---- */

/* Returns the earliest expiry time that no lost transaction has. */
static uint64_t restore_during_a_vote(struct world *w)
{
	struct ledger_block block;

	w->genesis.protocol = PROTOCOL_HISTORY_GAPS;
	ledger_free(&w->l);
	while (w->disk.count > 0)
		free(w->disk.records[--w->disk.count].value);
	world_start(w);
	open_proposal(w);
	block = *ledger_last_block(w->l);
	block.height++;
	block.time_ms = w->time_ms += 10;
	block.follows_gap = true;
	ledger_block_begin(w->l, &block);
	end(w);
	return w->time_ms + LIMIT_VALIDITY_MS;
}

static void assert_expired(struct world *w, const struct tx *tx)
{
	enum err code = ERR_OK;

	assert_int_equal(ledger_admit(w->l, NULL, tx, w->time_ms, NULL),
			 ERR_EXPIRED);
	begin(w, 1);
	assert_int_equal(apply(w, &code, tx), ERR_EXPIRED);
	end(w);
}

static void a_lost_ballot_counts_only_as_a_first_ballot(void **state)
{
	struct world *w = world_new();
	const uint64_t safe_ms = restore_during_a_vote(w);
	struct ballot b = {.proposal = 1, .choice = CHOICE_FOR};
	struct tx tx = tx_of(2, 0, vote(&b));

	(void)state;
	assert_int_equal(block_of(w, &tx), ERR_OK);
	b.choice = CHOICE_AGAINST;
	tx = tx_of(2, 5, vote(&b));
	tx.valid_until_ms = safe_ms - 1;
	assert_expired(w, &tx);
	tx.valid_until_ms = safe_ms;
	assert_int_equal(block_of(w, &tx), ERR_OK);
	world_free(w);
}

static void a_lost_choice_or_payment_is_not_replayed(void **state)
{
	static const enum payload_kind KINDS[] = {
		PAYLOAD_DELEGATE, PAYLOAD_UNDELEGATE, PAYLOAD_GUARDIANS,
		PAYLOAD_CONSENT,  PAYLOAD_TRANSFER,   PAYLOAD_WITHDRAW};
	struct world *w = world_new();
	const uint64_t safe_ms = restore_during_a_vote(w);

	(void)state;
	for (size_t i = 0; i < sizeof(KINDS) / sizeof(KINDS[0]); i++) {
		struct tx tx = tx_of(2, 0, (struct payload){.kind = KINDS[i]});

		tx.valid_until_ms = safe_ms - 1;
		assert_expired(w, &tx);
		tx.valid_until_ms = safe_ms;
		assert_int_not_equal(
			ledger_admit(w->l, NULL, &tx, w->time_ms, NULL),
			ERR_EXPIRED);
	}
	world_free(w);
}

/* ---- Blocks ---- */

static void a_vote_is_counted_and_its_result_kept(void **state)
{
	struct world *w = world_new();
	struct ballot b = {.proposal = 1, .choice = CHOICE_FOR};
	struct tx tx = tx_of(2, 5, vote(&b));
	const struct ledger_result *result;
	struct hash leaf;
	struct hash root;

	(void)state;
	open_proposal(w);
	assert_int_equal(block_of(w, &tx), ERR_OK);
	assert_int_equal(w->up.result_count, 1);
	result = &w->up.results[0];
	assert_memory_equal(&result->id, &tx.id, sizeof(tx.id));
	assert_int_equal(result->account, 2);
	assert_int_equal(result->nonce, 5);
	assert_int_equal(result->place.batch, 3);
	assert_int_equal(result->place.index, 4);
	assert_int_equal(w->up.event_count, 1);
	assert_int_equal(w->up.events[0].kind, EVENT_BALLOT);
	ledger_result_leaf(&leaf, &tx.id, ERR_OK);
	merkle_root_of(&root, &leaf, 1);
	assert_memory_equal(&root, &w->up.results_root, sizeof(root));
	assert_int_equal(governance_proposal(ledger_governance(w->l), 1)
				 ->tally.choice[CHOICE_FOR - 1]
				 .voters,
			 1);
	assert_true(ledger_nonces(w->l, 2).used == 32);
	assert_int_equal(ledger_result_count(w->l), 2);
	assert_root(w);
	world_free(w);
}

static void a_submission_tells_the_number_of_its_proposal(void **state)
{
	struct world *w = world_new();
	struct tx tx = tx_of(0, 0, submit());

	(void)state;
	assert_int_equal(block_of(w, &tx), ERR_OK);
	assert_int_equal(w->up.results[0].proposal, 1);
	tx = tx_of(1, 0, submit());
	assert_int_equal(block_of(w, &tx), ERR_OK);
	assert_int_equal(w->up.results[0].proposal, 2);
	world_free(w);
}

static void what_has_no_effect_leaves_no_trace(void **state)
{
	struct world *w = world_new();
	struct tx good = tx_of(0, 0, submit());
	struct tx far = tx_of(0, 65, submit());
	struct tx nobody = tx_of(99, 0, submit());
	struct tx late = tx_of(1, 0, submit());
	enum err code = ERR_TIMEOUT;
	struct hash empty;

	(void)state;
	assert_int_equal(block_of(w, &good), ERR_OK);
	late.valid_until_ms = w->time_ms + 9;
	begin(w, 10);
	assert_int_equal(apply(w, &code, &far), ERR_NONCE_TOO_FAR);
	assert_int_equal(apply(w, &code, &nobody), ERR_UNKNOWN_ACCOUNT);
	assert_int_equal(apply(w, &code, &late), ERR_EXPIRED);
	assert_int_equal(code, ERR_TIMEOUT);
	end(w);
	assert_string_equal(w->disk.kinds, "L");
	assert_int_equal(w->up.result_count, 0);
	assert_int_equal(w->up.event_count, 0);
	merkle_root_of(&empty, NULL, 0);
	assert_memory_equal(&w->up.results_root, &empty, sizeof(empty));
	late.valid_until_ms = w->time_ms + 10;
	assert_int_equal(block_of(w, &late), ERR_OK);
	world_free(w);
}

static void what_comes_again_is_counted_and_nothing_else(void **state)
{
	struct world *w = world_new();
	struct tx good = tx_of(0, 0, submit());
	enum err code = ERR_TIMEOUT;

	(void)state;
	assert_int_equal(block_of(w, &good), ERR_OK);
	begin(w, 10);
	assert_int_equal(apply(w, &code, &good), ERR_REPLAY);
	assert_int_equal(code, ERR_TIMEOUT);
	end(w);
	assert_string_equal(w->disk.kinds, "UL");
	assert_int_equal(w->up.result_count, 0);
	assert_int_equal(w->up.event_count, 0);
	world_free(w);
}

static void a_failed_transaction_uses_its_nonce_and_nothing_else(void **state)
{
	struct world *w = world_new();
	struct ballot b = {.proposal = 9, .choice = CHOICE_FOR};
	struct tx tx = tx_of(1, 0, vote(&b));

	(void)state;
	assert_int_equal(block_of(w, &tx), ERR_UNKNOWN_PROPOSAL);
	assert_string_equal(w->disk.kinds, "NL");
	assert_int_equal(w->up.result_count, 1);
	assert_int_equal(w->up.results[0].code, ERR_UNKNOWN_PROPOSAL);
	assert_int_equal(w->up.results[0].proposal, 0);
	assert_true(ledger_nonces(w->l, 1).base == 1);
	assert_root(w);
	world_free(w);
}

static void a_transaction_twice_in_one_block_counts_once(void **state)
{
	struct world *w = world_new();
	struct tx tx = tx_of(0, 0, submit());

	(void)state;
	begin(w, 10);
	assert_int_equal(apply(w, NULL, &tx), ERR_OK);
	assert_int_equal(apply(w, NULL, &tx), ERR_REPLAY);
	end(w);
	assert_int_equal(w->up.result_count, 1);
	assert_int_equal(governance_proposal_count(ledger_governance(w->l)), 1);
	world_free(w);
}

static void what_a_refused_transaction_raises_is_no_others(void **state)
{
	struct world *w = world_new();
	struct tx first = tx_of(0, 0, submit()), last = tx_of(1, 0, submit());
	const struct ledger_result *r;
	size_t at = 0;

	(void)state;
	begin(w, 10);
	assert_int_equal(apply(w, NULL, &first), ERR_OK);
	for (uint32_t i = 0; i < 40; i++)
		assert_int_equal(apply(w, NULL, &first), ERR_REPLAY);
	assert_int_equal(apply(w, NULL, &last), ERR_OK);
	end(w);
	r = w->up.results;
	while (at < w->up.event_count && w->up.events[at].kind != EVENT_ALERT)
		at++;
	assert_true(at < w->up.event_count);
	assert_int_equal(r[0].event_begin, 0);
	assert_true(r[0].event_end > 0 && r[0].event_end <= at);
	assert_true(r[1].event_begin > at);
	assert_true(r[1].event_end > r[1].event_begin);
	assert_int_equal(r[1].event_end, w->up.event_count);
	world_free(w);
}

static void time_alone_moves_a_proposal(void **state)
{
	struct world *w = world_new();

	(void)state;
	open_proposal(w);
	assert_int_equal(w->up.result_count, 0);
	assert_int_equal(w->up.event_count, 1);
	assert_int_equal(w->up.events[0].state, STATE_VOTING);
	idle(w, 3600000);
	assert_int_equal(governance_proposal(ledger_governance(w->l), 1)->state,
			 STATE_REJECTED);
	assert_root(w);
	world_free(w);
}

static void assert_same_windows(const struct ledger *a, const struct ledger *b)
{
	for (uint32_t i = 0; i < ACCOUNTS; i++) {
		struct nonce_window x = ledger_nonces(a, i);
		struct nonce_window y = ledger_nonces(b, i);

		assert_true(x.base == y.base && x.used == y.used);
	}
}

static void assert_same_disks(struct disk *a, struct disk *b)
{
	struct hash one = root_of_disk(a);
	struct hash other = root_of_disk(b);

	assert_int_equal(a->count, b->count);
	assert_memory_equal(&one, &other, sizeof(one));
}

/* The world's validator opens a chain alone. */
static void open_chain(struct world *w)
{
	const uint8_t secret[EVM_SECRET_BYTES] = {[31] = 1};
	struct evm_key *key = evm_key_from_secret(secret);
	const struct public_key account = account_key(1000);
	struct payload p = {.kind = PAYLOAD_LINK};
	char text[CHAIN_LINK_TEXT_BYTES];
	struct hash digest;
	struct tx tx;

	evm_personal_digest(&digest, text,
			    chain_link_text(text, &w->hash, &account));
	p.link.address = *evm_key_address(key);
	evm_sign(&p.link.signature, key, &digest);
	tx = tx_of(1000, 0, p);
	assert_int_equal(block_of(w, &tx), ERR_OK);
	p = (struct payload){.kind = PAYLOAD_CHAIN_WORD,
			     .chain_word = {.chain = 5}};
	memset(&p.chain_word.contracts, 1, sizeof(p.chain_word.contracts));
	tx = tx_of(1000, 1, p);
	assert_int_equal(block_of(w, &tx), ERR_OK);
	assert_non_null(governance_main_chain(ledger_governance(w->l)));
	evm_key_free(&key);
}

/* Random blocks: records give the root; a node that restarted anywhere goes
 * on as one that did not. */
static void random_blocks_agree_after_any_restart(void **state)
{
	unsigned int seed = seed_of_run();
	struct world *w = world_new();
	struct ballot b = {.choice = CHOICE_FOR};

	(void)state;
	open_chain(w);
	for (int block = 0; block < 150; block++) {
		struct ledger *other = NULL;
		int count = rand_r(&seed) % 12;

		if (rand_r(&seed) % 3 == 0) {
			other = w->l;
			w->l = reload(w);
			assert_same_windows(other, w->l);
		}
		begin(w, (uint64_t)rand_r(&seed) % 700);
		for (int i = 0; i < count; i++) {
			uint32_t account = (uint32_t)rand_r(&seed) % ACCOUNTS;
			struct nonce_window n = ledger_nonces(w->l, account);
			struct tx tx;
			enum err err;

			b.proposal = (uint32_t)rand_r(&seed) % 12;
			b.choice = 1 + (uint32_t)rand_r(&seed) % 3;
			tx = tx_of(account,
				   n.base + (uint64_t)rand_r(&seed) % 70,
				   rand_r(&seed) % 8 ? vote(&b) : submit());
			tx.valid_until_ms = UINT64_MAX;
			err = nonce_check(&n, tx.nonce);
			assert_int_equal(apply(w, NULL, &tx), err);
		}
		end(w);
		assert_root(w);
		ledger_free(&other);
	}
	assert_true(ledger_result_count(w->l) > 100);
	world_free(w);
}

static struct tx random_tx(struct world *w, unsigned int *seed,
			   struct ballot *b)
{
	uint32_t account = (uint32_t)rand_r(seed) % ACCOUNTS;
	struct tx tx;

	b->proposal = 1 + (uint32_t)rand_r(seed) % 6;
	b->choice = 1 + (uint32_t)rand_r(seed) % 3;
	tx = tx_of(account, ledger_nonces(w->l, account).base,
		   rand_r(seed) % 8 ? vote(b) : submit());
	tx.valid_until_ms = UINT64_MAX;
	return tx;
}

static void a_block_flushed_in_slices_is_the_same_block(void **state)
{
	unsigned int seed = seed_of_run();
	struct world *whole = world_new();
	struct world *sliced = world_new();
	struct ballot b = {.choice = CHOICE_FOR};
	unsigned int slices = 0;

	(void)state;
	for (int block = 0; block < 100; block++) {
		uint64_t later = (uint64_t)rand_r(&seed) % 700;

		begin(whole, later);
		begin(sliced, later);
		for (int i = rand_r(&seed) % 24; i > 0; i--) {
			struct tx tx = random_tx(whole, &seed, &b);

			assert_int_equal(apply(whole, NULL, &tx), ERR_OK);
			assert_int_equal(apply(sliced, NULL, &tx), ERR_OK);
		}
		for (int i = rand_r(&seed) % 9; i > 0; i--)
			slices += !ledger_block_flush_some(
				sliced->l, &sliced->sink,
				1 + (uint32_t)rand_r(&seed) % 4);
		end(whole);
		end(sliced);
		assert_root(sliced);
		assert_memory_equal(&whole->up.results_root,
				    &sliced->up.results_root,
				    sizeof(struct hash));
		assert_same_disks(&whole->disk, &sliced->disk);
	}
	assert_true(slices > 100);
	world_free(whole);
	world_free(sliced);
}

/* ---- Anchors ---- */

/* Was one made by the last block, and is it of this checkpoint? Returns how
 * many blocks were between the two. */
static uint64_t anchored_after(const struct world *w,
			       const struct checkpoint *c)
{
	const struct governance *g = ledger_governance(w->l);
	const struct chain_anchor *a =
		governance_anchor_at(g, governance_anchor_count(g) - 1);
	struct hash digest;

	if (!a || a->made_height != w->up.block.height)
		return 0;
	assert_int_equal(a->data.height, c->height);
	assert_memory_equal(&a->data.state_root, &c->state_root,
			    sizeof(c->state_root));
	checkpoint_digest(&digest, &w->hash, c);
	assert_memory_equal(&a->data.checkpoint, &digest, sizeof(digest));
	return a->made_height - a->data.height;
}

/* Accounts submit, then cancel, and so on. */
static struct tx submit_or_cancel(uint64_t i)
{
	uint64_t account = i % ACCOUNTS, round = i / ACCOUNTS;
	struct payload p = submit();
	struct tx tx;

	if (round % 2 == 1) {
		p = (struct payload){.kind = PAYLOAD_CANCEL};
		p.cancel.proposal =
			(uint32_t)(round / 2 * ACCOUNTS + account + 1);
	}
	tx = tx_of((uint32_t)account, round, p);
	tx.valid_until_ms = UINT64_MAX;
	return tx;
}

/* First as many transactions as make anchors by themselves, then only time. One
 * node restarts between any two blocks, or gets the state from others. */
static void an_anchor_is_that_of_the_latest_checkpoint(void **state)
{
	enum { BUSY = 80, ALL = 90 };
	struct world *steady = world_new(), *restarting = world_new();
	uint32_t at_once = 0, later = 0;
	struct checkpoint last = {0};

	(void)state;
	open_chain(steady);
	open_chain(restarting);
	for (uint64_t i = 0; i < ALL; i++) {
		struct tx tx = submit_or_cancel(i);
		struct ledger *old = restarting->l;
		uint64_t blocks;

		restarting->l = reload(restarting);
		ledger_free(&old);
		if (i < BUSY) {
			assert_int_equal(block_of(steady, &tx), ERR_OK);
			assert_int_equal(block_of(restarting, &tx), ERR_OK);
		} else {
			idle(steady, 2000);
			idle(restarting, 2000);
		}
		blocks = anchored_after(steady, &last);
		at_once += blocks == 1;
		later += blocks > 1;
		assert_true(i >= BUSY || blocks <= 1);
		ledger_checkpoint(steady->l, &last);
	}
	assert_int_equal(at_once, 3);
	assert_int_equal(later, 1);
	assert_root(restarting);
	assert_same_disks(&steady->disk, &restarting->disk);
	world_free(steady);
	world_free(restarting);
}

/* Whoever sends it has not been checked then: it would be a cheap way to keep
 * a node busy. */
static void signatures_in_a_payload_wait_for_the_block(void **state)
{
	struct world *w = world_new();
	struct payload p = {.kind = PAYLOAD_CHAIN_SIGN,
			    .chain_sign = {.chain = 5, .kind = CHAIN_ANCHOR}};
	const struct chain_anchor *a = NULL;
	struct tx tx;

	(void)state;
	open_chain(w);
	for (uint64_t i = 0; !a; i++) {
		tx = tx_of((uint32_t)i % ACCOUNTS, i / ACCOUNTS, submit());
		tx.valid_until_ms = UINT64_MAX;
		block_of(w, &tx);
		a = governance_anchor_at(ledger_governance(w->l), 0);
	}
	p.chain_sign.number = a->data.height;
	p.chain_sign.digest = a->signatures.digest;
	tx = tx_of(1000, 2, p);
	tx.valid_until_ms = w->time_ms + 6000;
	assert_int_equal(ledger_admit(w->l, NULL, &tx, START_MS, NULL), ERR_OK);
	assert_int_equal(block_of(w, &tx), ERR_BAD_SIGNATURE);
	assert_int_equal(ledger_admit(w->l, NULL, &tx, START_MS, NULL),
			 ERR_REPLAY);
	world_free(w);
}

/* ---- Loading what is damaged ---- */

static enum err load_with(struct world *w, size_t skip, const char *key,
			  size_t key_size, const char *value, size_t value_size)
{
	struct ledger *l = ledger_open(&w->hash, &w->genesis);
	enum err err = ERR_OK;
	bool given = false;

	qsort(w->disk.records, w->disk.count, sizeof(w->disk.records[0]),
	      record_compare);
	for (size_t i = 0; i < w->disk.count && !err; i++) {
		const struct record *r = &w->disk.records[i];
		struct bytes k = {(const uint8_t *)key, key_size};

		if (i == skip)
			continue;
		if (key && !given && memcmp(r->key, key, 1) >= 0) {
			given = true;
			err = ledger_load(l, k,
					  (struct bytes){(const uint8_t *)value,
							 value_size},
					  NULL);
			if (!err && r->key_size == key_size &&
			    memcmp(r->key, key, key_size) == 0)
				continue;
		}
		if (!err)
			err = ledger_load(l, key_of(r), value_of(r), NULL);
	}
	if (!err)
		err = ledger_load_finish(l, NULL);
	ledger_free(&l);
	return err;
}

static void damaged_records_are_refused(void **state)
{
	static const char WINDOW[16] = {0, 0, 0, 0, 0, 0, 0, 9};
	static const char DENSE[16] = {[7] = 9, [15] = 1};
	struct world *w = world_new();
	struct tx tx = tx_of(0, 0, submit());

	(void)state;
	assert_int_equal(block_of(w, &tx), ERR_OK);
	assert_int_equal(load_with(w, RECORDS, NULL, 0, NULL, 0), ERR_OK);
	for (size_t skip = 0; skip < w->disk.count; skip++) {
		bool window = w->disk.records[skip].key[0] == 'N';

		assert_int_equal(load_with(w, skip, NULL, 0, NULL, 0),
				 window ? ERR_OK : ERR_DATA_DAMAGED);
	}
	assert_int_equal(load_with(w, RECORDS, "N\0\0\0\0", 5, WINDOW, 16),
			 ERR_OK);
	assert_int_equal(load_with(w, RECORDS, "N\0\0\0\0", 5, DENSE, 16),
			 ERR_DATA_DAMAGED);
	assert_int_equal(load_with(w, RECORDS, "N\0\0\0\0", 5, WINDOW, 15),
			 ERR_DATA_DAMAGED);
	assert_int_equal(load_with(w, RECORDS, "N\0\0\0\x14", 5, WINDOW, 16),
			 ERR_DATA_DAMAGED);
	assert_int_equal(load_with(w, RECORDS, "N\0\0\0", 4, WINDOW, 16),
			 ERR_DATA_DAMAGED);
	assert_int_equal(load_with(w, RECORDS, "L", 1, WINDOW, 16),
			 ERR_DATA_DAMAGED);
	assert_int_equal(load_with(w, RECORDS, "L\0", 2, WINDOW, 16),
			 ERR_DATA_DAMAGED);
	assert_int_equal(load_with(w, RECORDS, "M", 1, WINDOW, 16),
			 ERR_DATA_DAMAGED);
	assert_int_equal(load_with(w, RECORDS, "", 0, WINDOW, 16),
			 ERR_DATA_DAMAGED);
	world_free(w);
}

static void records_out_of_order_are_refused(void **state)
{
	static const uint8_t WINDOW[16] = {[7] = 9};
	static const struct bytes KEY = {(const uint8_t *)"N\0\0\0\0", 5};
	struct world *w = world_new();
	struct ledger *l = ledger_open(&w->hash, &w->genesis);
	const struct record *r = w->disk.records;

	(void)state;
	qsort(w->disk.records, w->disk.count, sizeof(w->disk.records[0]),
	      record_compare);
	assert_int_equal(ledger_load(l, key_of(&r[0]), value_of(&r[0]), NULL),
			 ERR_OK);
	assert_int_equal(ledger_load(l, key_of(&r[0]), value_of(&r[0]), NULL),
			 ERR_DATA_DAMAGED);
	ledger_free(&l);
	l = ledger_open(&w->hash, &w->genesis);
	for (; key_of(r).data[0] < 'N'; r++)
		assert_int_equal(ledger_load(l, key_of(r), value_of(r), NULL),
				 ERR_OK);
	assert_int_equal(ledger_load(l, KEY, (struct bytes){WINDOW, 16}, NULL),
			 ERR_OK);
	assert_int_equal(ledger_load(l, KEY, (struct bytes){WINDOW, 16}, NULL),
			 ERR_DATA_DAMAGED);
	ledger_free(&l);
	l = ledger_open(&w->hash, &w->genesis);
	assert_int_equal(ledger_load_finish(l, NULL), ERR_DATA_DAMAGED);
	ledger_free(&l);
	world_free(w);
}

/* ---- Proofs ---- */

static void a_record_is_proven_under_the_root(void **state)
{
	struct world *w = world_new();
	struct statetree_proof proof;
	uint8_t key[LEDGER_KEY_BYTES];
	struct bytes k = {key, ledger_key_nonces(key, 3)};
	struct tx tx = tx_of(3, 0, submit());
	struct arena arena;
	struct hash root;
	struct statetree_value value;
	struct statetree_value want;

	(void)state;
	arena_init(&arena, 1 << 16);
	ledger_root(w->l, &root);
	assert_int_equal(ledger_prove(w->l, &proof, &arena, k), ERR_OK);
	assert_int_equal(statetree_verify(&proof, &root, k, NULL),
			 STATETREE_ABSENT);
	assert_int_equal(block_of(w, &tx), ERR_OK);
	while (!ledger_root_some(w->l, 1))
		continue;
	ledger_root(w->l, &root);
	assert_int_equal(ledger_prove(w->l, &proof, &arena, k), ERR_OK);
	assert_int_equal(statetree_verify(&proof, &root, k, &value),
			 STATETREE_PRESENT);
	statetree_value_of(&want,
			   (struct bytes){(const uint8_t[16]){[7] = 1}, 16});
	assert_true(statetree_value_equal(&value, &want));
	arena_fini(&arena);
	world_free(w);
}

static void a_block_that_cannot_follow_is_an_error(void **state)
{
	static const struct ledger_block INVALID[] = {
		{.height = 0, .time_ms = START_MS},
		{.height = 2, .time_ms = START_MS},
		{.height = 1, .time_ms = START_MS - 1},
		{.height = 1, .time_ms = START_MS, .epoch = 1},
	};
	const struct ledger_block valid = {.height = 1, .time_ms = START_MS};
	struct world *w = world_new();

	(void)state;
	for (size_t i = 0; i < sizeof(INVALID) / sizeof(INVALID[0]); i++)
		assert_int_equal(ledger_block_check(w->l, &INVALID[i], NULL),
				 ERR_BAD_BLOCK);
	assert_int_equal(ledger_block_check(w->l, &valid, NULL), ERR_OK);
	world_free(w);
}

static void a_genesis_with_time_zero_admits_transactions(void **state)
{
	const struct ledger_block timeless = {.height = 1};
	const struct tx tx = tx_of(1, 0, submit());
	struct world *w = world_new();

	(void)state;
	ledger_free(&w->l);
	w->genesis.time_ms = 0;
	assert_int_equal(ledger_new(&w->l, &w->genesis, &w->sink, NULL),
			 ERR_OK);
	assert_int_equal(ledger_admit(w->l, NULL, &tx, START_MS, NULL), ERR_OK);
	assert_int_equal(ledger_block_check(w->l, &timeless, NULL),
			 ERR_BAD_BLOCK);
	world_free(w);
}

TEST_SUITE(test_ledger)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_ledger_is_what_its_records_say),
		cmocka_unit_test(a_key_with_two_accounts_stops_the_start),
		cmocka_unit_test(admission_refuses_in_its_order),
		cmocka_unit_test(
			a_slow_clock_does_not_admit_what_blocks_call_expired),
		cmocka_unit_test(a_vote_is_counted_and_its_result_kept),
		cmocka_unit_test(a_submission_tells_the_number_of_its_proposal),
		cmocka_unit_test(what_has_no_effect_leaves_no_trace),
		cmocka_unit_test(what_comes_again_is_counted_and_nothing_else),
		cmocka_unit_test(
			a_failed_transaction_uses_its_nonce_and_nothing_else),
		cmocka_unit_test(a_transaction_twice_in_one_block_counts_once),
		cmocka_unit_test(
			what_a_refused_transaction_raises_is_no_others),
		cmocka_unit_test(a_lost_ballot_counts_only_as_a_first_ballot),
		cmocka_unit_test(a_lost_choice_or_payment_is_not_replayed),
		cmocka_unit_test(time_alone_moves_a_proposal),
		cmocka_unit_test(random_blocks_agree_after_any_restart),
		cmocka_unit_test(a_block_flushed_in_slices_is_the_same_block),
		cmocka_unit_test(an_anchor_is_that_of_the_latest_checkpoint),
		cmocka_unit_test(signatures_in_a_payload_wait_for_the_block),
		cmocka_unit_test(damaged_records_are_refused),
		cmocka_unit_test(records_out_of_order_are_refused),
		cmocka_unit_test(a_record_is_proven_under_the_root),
		cmocka_unit_test(a_block_that_cannot_follow_is_an_error),
		cmocka_unit_test(a_genesis_with_time_zero_admits_transactions),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

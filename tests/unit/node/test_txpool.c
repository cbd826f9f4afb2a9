/* The pool of transactions, with real signatures, workers and loop. */
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "governance/accounts/budget.h"
#include "governance/bridge/mainchain.h"
#include "governance/hidden/ballot.h"
#include "governance/members/wallets.h"
#include "node/mempool/allowance.h"
#include "node/mempool/overload.h"
#include "node/mempool/txpool.h"
#include "proto/codec_tx.h"

#include <ev.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define ANSWERS_MAX 1024u
#define WORKERS_MAX (1024u * 1024u)

/* The clock moves only when a test steps it. */
#define START_MS 1000000u
static uint64_t skipped_ms;

uint64_t stepped_mono_ms(void) __asm__("__wrap_clock_mono_ms");
uint64_t stepped_mono_ms(void)
{
	return START_MS + skipped_ms;
}

struct fixture {
	struct ev_loop *loop;
	struct workers *workers;
	struct txpool *pool;
	struct arena arena;
	struct hash genesis;
	struct secret_key *key;
	enum err admit;
	enum txpool_limit limit;
	uint64_t budget_left;
	uint64_t applied, durable; /* heights */
	bool is_final;		   /* any transaction, once it is durable */
	bool is_slow;		   /* a lookup takes more than a slice */
	bool syncing;
	bool is_validator;
	uint64_t free_nonce; /* the ledger has used all before it */
	unsigned int answers;
	struct txpool_outcome outcome[ANSWERS_MAX]; /* by ticket */
	bool answered[ANSWERS_MAX];
	char text[128];	       /* of the last one */
	uint64_t blocks_since; /* after the finalised transaction */
};

static enum err admit(void *context, const struct tx *tx, struct err_text *text)
{
	(void)tx;
	(void)text;
	return ((struct fixture *)context)->admit;
}

static enum txpool_limit limit_of(void *context, const struct tx *tx)
{
	(void)tx;
	return ((struct fixture *)context)->limit;
}

static uint64_t budget_left(void *context, const struct public_key *account)
{
	(void)account;
	return ((struct fixture *)context)->budget_left;
}

static uint64_t height_to_await(void *context, uint64_t ticket)
{
	(void)ticket;
	return ((struct fixture *)context)->applied;
}

static uint64_t durable_height(void *context)
{
	return ((struct fixture *)context)->durable;
}

static bool is_from_validator(void *context, const struct tx *tx)
{
	(void)tx;
	return ((struct fixture *)context)->is_validator;
}

static bool skips_nonce(void *context, uint64_t ticket, const struct tx *tx)
{
	(void)ticket;
	return tx->nonce > ((struct fixture *)context)->free_nonce;
}

static const struct txpool_rules RULES = {
	admit,	     is_from_validator, skips_nonce,   limit_of,
	budget_left, height_to_await,	durable_height};

static bool find_final(void *context, uint64_t ticket, const struct hash *id,
		       struct txpool_outcome *out)
{
	const struct fixture *f = context;

	(void)ticket;
	if (f->is_slow)
		clock_sleep_ms(2);
	*out = (struct txpool_outcome){.id = *id,
				       .height = f->durable - f->blocks_since};
	return f->is_final && f->durable == f->applied;
}

static void on_answer(void *context, uint64_t ticket,
		      const struct txpool_outcome *outcome)
{
	struct fixture *f = context;

	assert_false(f->answered[ticket]);
	f->answered[ticket] = true;
	f->outcome[ticket] = *outcome;
	snprintf(f->text, sizeof(f->text), "%s",
		 outcome->text ? outcome->text : "");
	f->answers++;
}

static void on_ready(void *context)
{
	(void)context;
}

static bool is_syncing(void *context)
{
	return ((struct fixture *)context)->syncing;
}

static int setup(void **state)
{
	struct fixture *f = mem_alloc(sizeof(*f));
	uint8_t seed[SEED_BYTES] = {9};

	f->loop = ev_loop_new(EVFLAG_AUTO);
	f->workers = workers_new(f->loop, 1, WORKERS_MAX);
	f->key = secret_key_from_seed(seed);
	f->limit = TXPOOL_ALLOWANCE;
	arena_init(&f->arena, 1024u * 1024u);
	*state = f;
	return 0;
}

static int teardown(void **state)
{
	struct fixture *f = *state;

	workers_free(&f->workers);
	txpool_free(&f->pool);
	secret_key_free(&f->key);
	arena_fini(&f->arena);
	ev_loop_destroy(f->loop);
	free(f);
	return 0;
}

static void start_with_room(struct fixture *f, size_t bytes_max,
			    uint64_t account_rate, uint64_t source_rate)
{
	const struct txpool_config config = {
		.workers = f->workers,
		.genesis = f->genesis,
		.bytes_max = bytes_max,
		.account_rate = account_rate,
		.source_rate = source_rate,
		.context = f,
		.is_syncing = is_syncing,
		.rules = &RULES,
		.find_final = find_final,
		.answer = on_answer,
		.ready = on_ready,
	};

	f->pool = txpool_new(&config);
}

static void start(struct fixture *f, uint64_t account_rate,
		  uint64_t source_rate)
{
	start_with_room(f, 16u * 1024u * 1024u, account_rate, source_rate);
}

/* Until everything handed to the workers is back. */
static void settle(struct fixture *f)
{
	txpool_flush(f->pool);
	while (workers_queued_bytes(f->workers) > 0)
		ev_run(f->loop, EVRUN_ONCE);
}

/* Whatever is ready is sealed, and durable. */
static void keep_all(struct fixture *f)
{
	while (txpool_peek(f->pool))
		txpool_pop(f->pool, 1, 0);
	txpool_kept(f->pool, 1);
}

struct want {
	uint64_t nonce;
	uint32_t number; /* so that they differ */
	uint64_t valid_until_ms;
	bool forged;
	const struct payload_link *link; /* instead */
	const struct payload *payload;	 /* instead */
};

static struct bytes sign(struct fixture *f, const struct want *want)
{
	struct payload payload = {.kind = PAYLOAD_PUBLISH,
				  .publish = {.proposal = want->number}};
	const struct codec_tx_request request = {
		.key = f->key,
		.genesis = &f->genesis,
		.payload = want->payload ? want->payload : &payload,
		.nonce = want->nonce,
		.valid_until_ms =
			want->valid_until_ms ? want->valid_until_ms : 1000,
	};
	struct err_text text = {""};
	struct bytes raw;

	if (want->link) {
		payload.kind = PAYLOAD_LINK;
		payload.link = *want->link;
	}
	arena_reset(&f->arena);
	assert_int_equal(codec_tx_sign(&raw, NULL, &f->arena, &request, &text),
			 ERR_OK);
	if (want->forged)
		((uint8_t *)raw.data)[raw.size - 1] ^= 1;
	return raw;
}

static void submit(struct fixture *f, uint64_t ticket, struct want want,
		   struct bucket *source)
{
	txpool_submit(f->pool, sign(f, &want), false, ticket, source);
}

static void assert_answer(const struct fixture *f, uint64_t ticket, enum err e)
{
	assert_true(f->answered[ticket]);
	assert_int_equal(f->outcome[ticket].refused, e);
}

static void good_ones_are_taken_and_forged_ones_are_not(void **state)
{
	struct fixture *f = *state;

	start(f, 0, 0);
	submit(f, 1, (struct want){.nonce = 0, .number = 1}, NULL);
	submit(f, 2, (struct want){.nonce = 1, .number = 1, .forged = true},
	       NULL);
	assert_int_equal(f->answers, 0);
	settle(f);
	assert_answer(f, 2, ERR_BAD_SIGNATURE);
	assert_int_equal(txpool_ready_count(f->pool), 1);
}

static void a_link_is_signed_by_its_address_too(void **state)
{
	const uint8_t secret[EVM_SECRET_BYTES] = {[31] = 1};
	struct evm_key *key = evm_key_from_secret(secret);
	struct payload_link link = {.address = *evm_key_address(key)};
	char text[CHAIN_LINK_TEXT_BYTES];
	struct fixture *f = *state;
	struct hash digest;

	start(f, 0, 0);
	evm_personal_digest(
		&digest, text,
		chain_link_text(text, &f->genesis, secret_key_public(f->key)));
	evm_sign(&link.signature, key, &digest);
	submit(f, 1, (struct want){.nonce = 0, .link = &link}, NULL);
	link.address.b[3] ^= 1;
	submit(f, 2, (struct want){.nonce = 1, .link = &link}, NULL);
	settle(f);
	assert_answer(f, 2, ERR_BAD_SIGNATURE);
	assert_int_equal(txpool_ready_count(f->pool), 1);
	evm_key_free(&key);
}

static struct ballot sealed_ballot(uint8_t room[HIDDEN_FIELD_BYTES])
{
	const struct proposal p = {.number = 1,
				   .privacy = PRIVACY_SEALED,
				   .vote_key = point_generator(0)};
	const struct group_seed seed = {{1}};
	struct ballot ballot = {.proposal = 1, .choice = CHOICE_FOR};

	assert_int_equal(
		hidden_ballot_seal(&ballot, room, &p, NULL, 0, &seed, NULL),
		ERR_OK);
	return ballot;
}

static void a_hidden_ballot_with_a_false_proof_is_refused(void **state)
{
	uint8_t room[HIDDEN_FIELD_BYTES];
	const struct ballot ballot = sealed_ballot(room);
	const struct payload p = {PAYLOAD_VOTE, .vote = {&ballot, 1}};
	struct fixture *f = *state;

	start(f, 0, 0);
	submit(f, 1, (struct want){.nonce = 0, .payload = &p}, NULL);
	room[HIDDEN_FIELD_BYTES - GROUP_BYTES] ^= 1;
	submit(f, 2, (struct want){.nonce = 1, .payload = &p}, NULL);
	settle(f);
	assert_answer(f, 2, ERR_BAD_SIGNATURE);
	assert_int_equal(txpool_ready_count(f->pool), 1);
}

static void proofs_count_towards_the_rate_of_a_connection(void **state)
{
	uint8_t room[HIDDEN_FIELD_BYTES];
	const struct ballot ballot = sealed_ballot(room);
	const struct payload p = {PAYLOAD_VOTE, .vote = {&ballot, 1}};
	struct bucket source = {0};
	struct fixture *f = *state;

	start(f, 0, 2);
	submit(f, 1, (struct want){.nonce = 0, .payload = &p}, &source);
	submit(f, 2, (struct want){.nonce = 1, .payload = &p}, &source);
	settle(f);
	assert_answer(f, 2, ERR_RATE_LIMITED);
	assert_int_equal(txpool_ready_count(f->pool), 1);
}

static void proofs_count_towards_the_rate_of_an_account(void **state)
{
	uint8_t room[HIDDEN_FIELD_BYTES];
	const struct ballot ballot = sealed_ballot(room);
	const struct payload p = {PAYLOAD_VOTE, .vote = {&ballot, 1}};
	struct fixture *f = *state;

	start(f, 2, 0);
	submit(f, 1, (struct want){.nonce = 0, .payload = &p}, NULL);
	submit(f, 2, (struct want){.nonce = 1, .payload = &p}, NULL);
	settle(f);
	assert_answer(f, 2, ERR_RATE_LIMITED);
	assert_int_equal(txpool_ready_count(f->pool), 1);

	const struct bytes raw = txpool_peek(f->pool)->raw;
	const struct bytes plain = {raw.data, raw.size - HIDDEN_FIELD_BYTES};

	assert_int_equal(tx_verification_bound(&raw, 1), 1 + HIDDEN_PROOF_COST);
	assert_int_equal(tx_verification_bound(&plain, 1), 1);
}

static void new_keys_share_the_nonces_of_the_recovered_account(void **state)
{
	const uint8_t secret[EVM_SECRET_BYTES] = {[31] = 1};
	struct evm_key *key = evm_key_from_secret(secret);
	struct payload p = {PAYLOAD_RECOVER,
			    .recover = {.address = *evm_key_address(key)}};
	struct fixture *f = *state;
	struct hash digest;

	start(f, 0, 0);
	for (uint64_t ticket = 1; ticket <= 2; ticket++) {
		secret_key_free(&f->key);
		f->key = secret_key_new();
		wallet_recover_digest(&digest, &f->genesis, &p.recover.member,
				      secret_key_public(f->key), 0);
		evm_sign(&p.recover.signature, key, &digest);
		submit(f, ticket, (struct want){.payload = &p}, NULL);
	}
	submit(f, 3, (struct want){.nonce = 1, .payload = &p}, NULL);
	settle(f);
	assert_answer(f, 2, ERR_RATE_LIMITED);
	assert_answer(f, 3, ERR_BAD_SIGNATURE);
	assert_int_equal(txpool_ready_count(f->pool), 1);
	evm_key_free(&key);
}

/* Requests that expire in a batch create no act to which the key can object. */
static void a_wallet_cannot_use_up_the_limits_of_the_key(void **state)
{
	const uint8_t secret[EVM_SECRET_BYTES] = {[31] = 1};
	struct evm_key *key = evm_key_from_secret(secret);
	struct fixture *f = *state;
	struct secret_key *owner = f->key;
	struct payload p = {.kind = PAYLOAD_RECOVER};
	struct hash digest;

	p.recover.member = *secret_key_public(owner);
	p.recover.address = *evm_key_address(key);
	start(f, 0, 0);
	f->key = secret_key_new();
	for (uint64_t nonce = 0; nonce <= 64; nonce++) {
		wallet_recover_digest(&digest, &f->genesis, &p.recover.member,
				      secret_key_public(f->key), nonce);
		evm_sign(&p.recover.signature, key, &digest);
		submit(f, nonce + 1,
		       (struct want){.nonce = nonce, .payload = &p}, NULL);
	}
	settle(f);
	secret_key_free(&f->key);
	evm_key_free(&key);
	f->key = owner;
	assert_answer(f, 65, ERR_RATE_LIMITED);
	submit(f, 66, (struct want){.nonce = 0}, NULL);
	settle(f);
	assert_int_equal(txpool_ready_count(f->pool), 65);
}

static void who_validates_seals_what_it_forwarded(void **state)
{
	struct fixture *f = *state;

	start(f, 0, 0);
	submit(f, 1, (struct want){.nonce = 0, .number = 1}, NULL);
	submit(f, 2, (struct want){.nonce = 1, .number = 1}, NULL);
	settle(f);
	txpool_pop(f->pool, 0, 0);
	txpool_pop(f->pool, 7, 0);
	assert_null(txpool_peek(f->pool));
	txpool_take_back(f->pool, 0);
	assert_int_equal(txpool_ready_count(f->pool), 1);
	assert_int_equal(txpool_peek(f->pool)->nonce, 0);
	txpool_pop(f->pool, 8, 0);
	txpool_kept(f->pool, 8);
	assert_answer(f, 1, ERR_OK);
	assert_answer(f, 2, ERR_OK);
}

static void a_returning_validator_batches_its_transactions_again(void **state)
{
	struct fixture *f = *state;

	start(f, 0, 0);
	submit(f, 1, (struct want){.nonce = 0, .number = 1}, NULL);
	settle(f);
	txpool_pop(f->pool, 7, 0);
	txpool_kept(f->pool, 7);
	assert_answer(f, 1, ERR_OK);
	txpool_forget_batches(f->pool, 8);
	txpool_take_back(f->pool, 0);
	assert_int_equal(txpool_ready_count(f->pool), 0);
	txpool_forget_batches(f->pool, 7);
	assert_null(txpool_peek(f->pool));
	txpool_take_back(f->pool, 0);
	assert_int_equal(txpool_ready_count(f->pool), 1);
}

static void accepted_is_said_when_it_would_outlast_a_crash(void **state)
{
	struct fixture *f = *state;

	start(f, 0, 0);
	submit(f, 1, (struct want){.nonce = 0, .number = 1}, NULL);
	submit(f, 2, (struct want){.nonce = 1, .number = 1}, NULL);
	settle(f);
	txpool_pop(f->pool, 7, 0);
	txpool_pop(f->pool, 8, 0);
	txpool_kept(f->pool, 6);
	assert_int_equal(f->answers, 0);
	txpool_kept(f->pool, 7);
	assert_answer(f, 1, ERR_OK);
	assert_int_equal(f->answers, 1);
	/* Asked again: known to be kept, or not yet. */
	submit(f, 3, (struct want){.nonce = 0, .number = 1}, NULL);
	submit(f, 4, (struct want){.nonce = 1, .number = 1}, NULL);
	assert_answer(f, 3, ERR_OK);
	assert_int_equal(f->answers, 2);
	txpool_kept(f->pool, 8);
	assert_answer(f, 2, ERR_OK);
	assert_answer(f, 4, ERR_OK);
	assert_int_equal(f->answers, 4);
}

static void one_transaction_an_account_and_nonce_is_pooled(void **state)
{
	struct fixture *f = *state;

	start(f, 0, 0);
	/* Together: whichever is known to be good first. */
	for (uint32_t i = 1; i <= 100; i++)
		submit(f, i, (struct want){.nonce = 7, .number = i}, NULL);
	settle(f);
	assert_int_equal(txpool_count(f->pool), 1);
	assert_int_equal(txpool_ready_count(f->pool), 1);
	/* And later. */
	submit(f, 200, (struct want){.nonce = 7, .number = 200}, NULL);
	assert_answer(f, 200, ERR_RATE_LIMITED);
	assert_true(f->outcome[200].retry_after_ms > 0);
	/* The same one waits for the same end. */
	submit(f, 201, (struct want){.nonce = 7, .number = 1}, NULL);
	submit(f, 202, (struct want){.nonce = 8, .number = 1}, NULL);
	settle(f);
	keep_all(f);
	assert_answer(f, 201, ERR_OK);
	assert_answer(f, 202, ERR_OK);
}

static void a_forged_one_takes_no_place(void **state)
{
	struct fixture *f = *state;

	start(f, 0, 0);
	for (uint32_t i = 0; i < 10; i++)
		submit(f, 1 + i,
		       (struct want){.nonce = 7, .number = i, .forged = true},
		       NULL);
	submit(f, 20, (struct want){.nonce = 7, .number = 99}, NULL);
	settle(f);
	keep_all(f);
	assert_answer(f, 1, ERR_BAD_SIGNATURE);
	assert_answer(f, 20, ERR_OK);
}

static void an_account_has_64_pooled(void **state)
{
	struct fixture *f = *state;
	struct txpool_outcome final = {.height = 3};
	const struct tx *tx;

	start(f, 0, 0);
	for (uint32_t i = 1; i <= 65; i++)
		submit(f, i, (struct want){.nonce = i, .number = i}, NULL);
	settle(f);
	assert_answer(f, 65, ERR_RATE_LIMITED);
	assert_int_equal(txpool_count(f->pool), 64);
	tx = txpool_peek(f->pool);
	final.id = tx->id;
	txpool_decided(f->pool, &final);
	submit(f, 66, (struct want){.nonce = 66, .number = 66}, NULL);
	settle(f);
	keep_all(f);
	assert_answer(f, 64, ERR_OK);
	assert_answer(f, 66, ERR_OK);
}

static void
rates_count_for_account_and_connection_before_signatures(void **state)
{
	struct fixture *f = *state;
	struct bucket wide = {0}, narrow = {0};

	start(f, 10, 4);
	for (uint32_t i = 1; i <= 4; i++)
		submit(f, i, (struct want){.nonce = i, .number = i}, &narrow);
	/* Refused at once: no signature was looked at. */
	submit(f, 5, (struct want){.nonce = 5, .number = 5, .forged = true},
	       &narrow);
	assert_answer(f, 5, ERR_RATE_LIMITED);
	assert_in_range(f->outcome[5].retry_after_ms, 1, 251);
	assert_string_equal(f->text, "the connection exceeded its limit of 4 "
				     "transactions per second");
	for (uint32_t i = 6; i <= 12; i++) {
		wide = (struct bucket){0};
		submit(f, i, (struct want){.nonce = i, .number = i}, &wide);
	}
	settle(f);
	keep_all(f);
	assert_answer(f, 11, ERR_OK);
	assert_answer(f, 12, ERR_RATE_LIMITED);
	assert_string_equal(f->text, "");
	f->syncing = true;
	submit(f, 13, (struct want){.nonce = 13, .number = 13}, &narrow);
	settle(f);
	keep_all(f);
	assert_answer(f, 13, ERR_OK);
}

static void the_ledger_s_refusal_comes_before_the_rate(void **state)
{
	struct fixture *f = *state;
	struct bucket source = {0};

	start(f, 1, 1);
	f->admit = ERR_NOT_VOTING;
	for (uint32_t i = 1; i <= 5; i++) {
		submit(f, i, (struct want){.nonce = i, .number = i}, &source);
		assert_answer(f, i, ERR_NOT_VOTING);
	}
	f->admit = ERR_OK;
	submit(f, 6, (struct want){.nonce = 6, .number = 6}, &source);
	settle(f);
	keep_all(f);
	assert_answer(f, 6, ERR_OK);
}

/* Nothing is checked by the loop itself: a job counts until it is back. */
static void full_workers_are_busy(void **state)
{
	struct fixture *f = *state;

	workers_free(&f->workers);
	f->workers = workers_new(f->loop, 1, 1);
	start(f, 0, 0);
	submit(f, 1, (struct want){.nonce = 1, .number = 1}, NULL);
	txpool_flush(f->pool);
	assert_false(f->answered[1]);
	submit(f, 2, (struct want){.nonce = 2, .number = 2}, NULL);
	txpool_flush(f->pool);
	assert_answer(f, 2, ERR_BUSY);
	assert_int_equal(f->outcome[2].retry_after_ms, 250);
	settle(f);
	keep_all(f);
	assert_answer(f, 1, ERR_OK);
	assert_int_equal(txpool_count(f->pool), 1);
}

static void use_account(struct fixture *f, uint8_t number)
{
	const uint8_t seed[SEED_BYTES] = {number, 1};

	secret_key_free(&f->key);
	f->key = secret_key_from_seed(seed);
}

static void an_overload_spares_validators_and_idle_accounts(void **state)
{
	struct fixture *f = *state;
	const uint32_t accounts = 15, each = 60, last = accounts * each;

	start(f, 0, 0);
	for (uint32_t i = 0; i < last; i++) {
		use_account(f, (uint8_t)(i / each));
		submit(f, i + 1, (struct want){.nonce = i % each}, NULL);
	}
	settle(f);
	assert_int_equal(f->answers, 0);
	skipped_ms += OVERLOAD_GRACE_MS;
	submit(f, last + 1, (struct want){.nonce = each}, NULL);
	assert_answer(f, last + 1, ERR_BUSY);
	assert_int_equal(f->outcome[last + 1].retry_after_ms, 1000);
	/* A repetition waits for the transaction that is pending. */
	submit(f, last + 2, (struct want){.nonce = 0}, NULL);

	use_account(f, 100);
	submit(f, last + 3, (struct want){.nonce = 0}, NULL);
	submit(f, last + 4, (struct want){.nonce = 1}, NULL);
	assert_answer(f, last + 4, ERR_BUSY);
	f->is_validator = true;
	submit(f, last + 5, (struct want){.nonce = 1}, NULL);
	settle(f);
	assert_int_equal(f->answers, 2);

	/* Both overtake all but the first transaction of each account. */
	for (uint32_t i = 0; i < accounts + 2; i++)
		txpool_pop(f->pool, 1, 0);
	txpool_kept(f->pool, 1);
	assert_answer(f, last + 3, ERR_OK);
	assert_answer(f, last + 5, ERR_OK);

	/* Finalised transactions create capacity. */
	for (uint32_t i = 0; i < last / 3; i++) {
		const struct txpool_outcome final = {
			.id = txpool_peek(f->pool)->id, .height = 1};

		txpool_decided(f->pool, &final);
	}
	f->is_validator = false;
	submit(f, last + 6, (struct want){.nonce = 2}, NULL);
	assert_false(f->answered[last + 6]);

	/* A pipeline must not overtake a transaction that was refused. */
	struct bucket socket = {0};

	submit(f, last + 7, (struct want){.nonce = 4}, &socket);
	assert_answer(f, last + 7, ERR_BUSY);
	submit(f, last + 8, (struct want){.nonce = 3}, &socket);
	submit(f, last + 9, (struct want){.nonce = 4}, &socket);
	f->free_nonce = 9;
	submit(f, last + 10, (struct want){.nonce = 9}, &socket);
	for (uint32_t i = 8; i <= 10; i++)
		assert_false(f->answered[last + i]);
}

/* Submit 60 transactions for each account. Only the last has a ticket, 1. */
static void submit_burst(struct fixture *f, uint32_t accounts)
{
	for (uint32_t i = 0; i < accounts * 60; i++) {
		use_account(f, (uint8_t)(i / 60));
		submit(f, i + 1 == accounts * 60,
		       (struct want){.nonce = i % 60}, NULL);
	}
}

static void an_idle_account_overtakes_a_first_burst(void **state)
{
	struct fixture *f = *state;
	const struct tx *tx;
	struct txpool_outcome final = {.height = 1};

	start(f, 0, 0);
	submit_burst(f, 30);
	use_account(f, 100);
	submit(f, 2, (struct want){.nonce = 0}, NULL);
	/* Its signature is verified before the end of the burst. */
	settle(f);
	keep_all(f);
	assert_answer(f, 2, ERR_OK);
	assert_false(f->answered[1]);

	/* The rest of the burst is not sealed until a block makes room. */
	settle(f);
	while ((tx = txpool_peek(f->pool))) {
		final.id = tx->id;
		txpool_pop(f->pool, 1, 0);
	}
	assert_false(f->answered[1]);
	assert_int_equal(txpool_ready_count(f->pool), 0);
	submit(f, 3, (struct want){.nonce = 1}, NULL);
	use_account(f, 101);
	submit(f, 4, (struct want){.nonce = 0}, NULL);
	settle(f);
	keep_all(f);
	assert_answer(f, 4, ERR_OK);
	assert_false(f->answered[3]);
	while (!f->answered[3]) {
		txpool_decided(f->pool, &final);
		txpool_flush(f->pool);
		assert_non_null(txpool_peek(f->pool));
		final.id = txpool_peek(f->pool)->id;
		keep_all(f);
	}
}

static void parallel_workers_keep_an_account_s_order(void **state)
{
	struct fixture *f = *state;

	workers_free(&f->workers);
	f->workers = workers_new(f->loop, 2, WORKERS_MAX);
	start(f, 0, 0);
	/* The second job is much shorter than the first. */
	for (uint64_t nonce = 0; nonce < 64; nonce++) {
		submit(f, 0, (struct want){.nonce = nonce}, NULL);
		if (nonce == 62)
			txpool_flush(f->pool);
	}
	settle(f);
	for (uint64_t nonce = 0; nonce < 64; nonce++) {
		assert_int_equal(txpool_peek(f->pool)->nonce, nonce);
		txpool_pop(f->pool, 1, 0);
	}
}

static void other_transactions_leave_the_reserve_for_ballots(void **state)
{
	static uint8_t text[LIMIT_TX_BYTES / 8];
	struct fixture *f = *state;
	const struct ballot ballot = {.proposal = 1, .choice = CHOICE_FOR};
	const struct payload vote = {.kind = PAYLOAD_VOTE,
				     .vote = {.ballots = &ballot, .count = 1}};
	struct payload other = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD, .title = {text, 1}}};
	const size_t sizes[] = {sizeof(text), BUDGET_EXEMPT_BYTES / 2};
	uint8_t ticket = 100;

	memset(text, 'a', sizeof(text));
	start(f, 0, 0);
	submit_burst(f, 15);
	skipped_ms += OVERLOAD_GRACE_MS;
	for (size_t i = 0; i < 2; i++) {
		const uint8_t first = ticket + 1;

		other.submit.description = (struct bytes){text, sizes[i]};
		do {
			use_account(f, ++ticket);
			submit(f, ticket, (struct want){.payload = &other},
			       NULL);
		} while (!f->answered[ticket]);
		assert_answer(f, ticket, ERR_BUSY);
		assert_true(ticket > first);
	}
	use_account(f, ++ticket);
	submit(f, ticket, (struct want){.payload = &vote}, NULL);
	assert_false(f->answered[ticket]);
}

static void full_bounds_spare_validators_and_idle_accounts(void **state)
{
	struct fixture *f = *state;
	uint32_t last = 0;

	workers_free(&f->workers);
	f->workers = workers_new(f->loop, 1, 1);
	start_with_room(f, 32768, 0, 0);
	while (f->answers == 0) {
		last++;
		submit(f, last, (struct want){.nonce = last}, NULL);
	}
	assert_answer(f, last, ERR_BUSY);
	use_account(f, 1);
	submit(f, last + 1, (struct want){.nonce = 0}, NULL);
	txpool_flush(f->pool);
	f->is_validator = true;
	for (uint32_t i = 2; i < 40; i++)
		submit(f, last + i, (struct want){.nonce = i}, NULL);
	settle(f);
	assert_int_equal(f->answers, 1);
	assert_true(txpool_bytes(f->pool) > 32768);
}

static void a_full_pool_is_busy_until_one_leaves(void **state)
{
	struct fixture *f = *state;
	struct txpool_outcome final = {.height = 3};
	uint32_t last = 0;

	start_with_room(f, 8192, 0, 0);
	while (txpool_count(f->pool) == last && last < 50) {
		last++;
		submit(f, last, (struct want){.nonce = last}, NULL);
	}
	assert_answer(f, last, ERR_BUSY);
	assert_int_equal(f->outcome[last].retry_after_ms, 250);
	settle(f);
	assert_in_range(txpool_count(f->pool), 2, 49);
	final.id = txpool_peek(f->pool)->id;
	txpool_decided(f->pool, &final);
	submit(f, last + 1, (struct want){.nonce = last}, NULL);
	settle(f);
	assert_int_equal(txpool_count(f->pool), last - 1);
}

/* In any order, with others leaving in between. */
static void what_expires_leaves_and_nothing_else(void **state)
{
	struct fixture *f = *state;
	uint64_t valid[41];

	start(f, 0, 0);
	srand(5);
	for (uint32_t i = 1; i <= 40; i++) {
		valid[i] = 1000 + (uint64_t)(rand() % 30) * 10;
		submit(f, i,
		       (struct want){.nonce = i,
				     .number = i,
				     .valid_until_ms = valid[i]},
		       NULL);
	}
	settle(f);
	assert_int_equal(txpool_count(f->pool), 40);
	for (uint64_t now = 1000; now <= 1300; now += 7) {
		size_t left = 0;

		txpool_expire(f->pool, now);
		for (uint32_t i = 1; i <= 40; i++)
			left += valid[i] >= now;
		if (now == 1049 && left > 0) {
			struct txpool_outcome done = {.height = 1};
			uint64_t until = txpool_peek(f->pool)->valid_until_ms;

			done.id = txpool_peek(f->pool)->id;
			txpool_decided(f->pool, &done);
			for (uint32_t i = 1; i <= 40; i++) {
				if (valid[i] != until)
					continue;
				valid[i] = 0;
				break;
			}
			left--;
		}
		assert_int_equal(txpool_count(f->pool), left);
	}
	assert_int_equal(txpool_count(f->pool), 0);
}

static void one_in_a_worker_s_hands_expires_when_it_is_back(void **state)
{
	struct fixture *f = *state;

	start(f, 0, 0);
	submit(f, 1, (struct want){.nonce = 1, .valid_until_ms = 1000}, NULL);
	txpool_flush(f->pool);
	txpool_expire(f->pool, 2000);
	assert_false(f->answered[1]);
	assert_int_equal(txpool_count(f->pool), 1);
	settle(f);
	txpool_expire(f->pool, 2000);
	assert_answer(f, 1, ERR_EXPIRED);
	assert_int_equal(txpool_count(f->pool), 0);
}

#define POOL_TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

static void a_new_key_without_proof_is_never_sealed(void **state)
{
	const struct payload accept = {.kind = PAYLOAD_ACCEPT};
	const struct payload act = {PAYLOAD_REGISTER_ACT,
				    .register_act = {REGISTER_REPLACE}};
	struct fixture *f = *state;

	start(f, 0, 0);
	submit(f, 1, (struct want){.payload = &accept}, NULL);
	submit(f, 2, (struct want){.nonce = 1, .payload = &act}, NULL);
	settle(f);
	assert_answer(f, 1, ERR_BAD_SIGNATURE);
	assert_answer(f, 2, ERR_BAD_SIGNATURE);
}

static void long_descriptions_pass_one_by_one(void **state)
{
	static uint8_t text[LIMIT_SHORT_DESCRIPTION_BYTES + 1];
	const struct payload p = {
		PAYLOAD_AMEND, .amend = {1, {text, 1}, {text, sizeof(text)}}};
	uint64_t ticket = 4;
	struct fixture *f = *state;

	memset(text, 'x', sizeof(text));
	start(f, 0, 0);
	submit(f, 1, (struct want){.payload = &p, .forged = true}, NULL);
	submit(f, 2, (struct want){.nonce = 1, .payload = &p}, NULL);
	submit(f, 3, (struct want){.nonce = 2, .payload = &p}, NULL);
	submit(f, 4, (struct want){.nonce = 3}, NULL);
	settle(f);
	assert_answer(f, 3, ERR_BUSY);
	assert_int_equal(txpool_ready_count(f->pool), 2);
	while (txpool_ready_count(f->pool) > 0 && ticket < 20) {
		txpool_expire(f->pool, 2000);
		submit(f, ++ticket, (struct want){.payload = &p}, NULL);
		settle(f);
	}
	assert_true(ticket >= 8);
	assert_answer(f, ticket, ERR_BUSY);
}

static void a_used_nonce_is_answered_without_sealing(void **state)
{
	static const enum err CODES[] = {ERR_REPLAY, ERR_KEY_REPLACED};
	struct fixture *f = *state;
	uint64_t ticket = 0;

	start(f, 0, 0);
	for (size_t i = 0; i < 4; i++) {
		f->admit = CODES[i % 2];
		f->is_final = i >= 2;
		f->applied++;
		submit(f, ++ticket, (struct want){.number = 1}, NULL);
		settle(f);
		assert_int_equal(txpool_count(f->pool), 0);
		assert_false(f->answered[ticket]);
		f->durable++;
		settle(f);
		assert_answer(f, ticket, f->is_final ? ERR_OK : f->admit);
		assert_int_equal(f->outcome[ticket].height,
				 f->is_final ? f->durable : 0);
		/* Without a block in progress there is no wait. */
		submit(f, ++ticket, (struct want){.number = 1}, NULL);
		assert_answer(f, ticket, f->is_final ? ERR_REPLAY : f->admit);
	}
	/* A later block in progress does not turn a replay into a success. */
	f->blocks_since = 1;
	f->applied++;
	submit(f, ++ticket, (struct want){.number = 1}, NULL);
	f->durable++;
	settle(f);
	assert_answer(f, ticket, ERR_REPLAY);
	f->applied++;
	submit(f, ++ticket, (struct want){.number = 1}, NULL);
	txpool_free(&f->pool);
	assert_answer(f, ticket, ERR_SHUTTING_DOWN);
}

static void deferred_tickets_are_answered_in_slices(void **state)
{
	struct fixture *f = *state;

	start(f, 0, 0);
	f->admit = ERR_REPLAY;
	f->is_slow = true;
	for (uint64_t ticket = 1; ticket <= 4; ticket++) {
		f->applied = ticket <= 3 ? 1 : 2;
		submit(f, ticket, (struct want){.number = 1}, NULL);
	}
	assert_false(txpool_flush(f->pool));
	f->durable = 1;
	for (unsigned i = 1; i <= 3; i++) {
		assert_int_equal(txpool_flush(f->pool), i < 3);
		assert_int_equal(f->answers, i);
		assert_answer(f, i, ERR_REPLAY);
	}
}

static void a_forwarded_transaction_ends_when_its_nonce_is_used(void **state)
{
	struct fixture *f = *state;
	struct hash id;

	start(f, 0, 0);
	submit(f, 1, (struct want){.number = 1}, NULL);
	settle(f);
	id = txpool_peek(f->pool)->id;
	txpool_pop(f->pool, 0, 0);
	assert_false(txpool_drop_if_used(f->pool, &id));
	f->admit = ERR_NOT_VOTING;
	assert_false(txpool_drop_if_used(f->pool, &id));
	f->admit = ERR_REPLAY;
	f->applied++;
	assert_true(txpool_drop_if_used(f->pool, &id));
	assert_int_equal(txpool_count(f->pool), 0);
	assert_false(f->answered[1]);
	f->durable++;
	settle(f);
	assert_answer(f, 1, ERR_REPLAY);
}

static void an_outdated_declaration_is_refused_despite_copies(void **state)
{
	struct fixture *f = *state;
	struct tx_way *way;
	struct hash id;

	start(f, 0, 0);
	submit(f, 1, (struct want){.number = 1}, NULL);
	settle(f);
	id = txpool_peek(f->pool)->id;
	txpool_pop(f->pool, 0, 0);
	txpool_find(f->pool, &id, &way);
	way->copies = 1;
	f->admit = ERR_NOT_LEVEL;
	assert_true(txpool_drop_if_used(f->pool, &id));
	assert_answer(f, 1, ERR_NOT_LEVEL);
}

static void
a_skipped_ballot_is_unknown_if_a_later_block_can_apply_it(void **state)
{
	static const struct {
		enum err skipped, reported;
		bool is_unexpired_vote;
	} CASES[] = {{ERR_KEY_REPLACED, ERR_TIMEOUT, true},
		     {ERR_EXPIRED, ERR_TIMEOUT, true},
		     {ERR_EXPIRED, ERR_EXPIRED, false},
		     {ERR_REPLAY, ERR_REPLAY, true}};
	static const struct ballot BALLOT = {.proposal = 1,
					     .choice = CHOICE_FOR};
	const struct payload vote = {PAYLOAD_VOTE,
				     .vote = {.ballots = &BALLOT, .count = 1}};
	struct fixture *f = *state;

	start(f, 0, 0);
	for (size_t i = 0; i < sizeof(CASES) / sizeof(*CASES); i++) {
		struct txpool_outcome skip = {
			.refused = CASES[i].skipped,
			.is_unexpired_vote = CASES[i].is_unexpired_vote};

		submit(f, i + 1, (struct want){.nonce = i, .payload = &vote},
		       NULL);
		settle(f);
		skip.id = txpool_peek(f->pool)->id;
		txpool_pop(f->pool, 1, 0);
		txpool_decided(f->pool, &skip);
		assert_answer(f, i + 1, CASES[i].reported);
	}
}

/* An amendment of a little more than 16,000 bytes. */
static struct want large(uint64_t nonce)
{
	static uint8_t text[16000];
	static const struct payload p = {
		PAYLOAD_AMEND, .amend = {1, {text, 1}, {text, sizeof(text)}}};

	memset(text, 'x', sizeof(text));
	return (struct want){.nonce = nonce, .payload = &p};
}

static void pending_bytes_count_towards_the_budget(void **state)
{
	struct fixture *f = *state;
	struct want forged = large(9);

	start(f, 0, 0);
	f->limit = TXPOOL_BUDGET;
	f->budget_left = 40000;
	forged.forged = true;
	submit(f, 9, forged, NULL);
	for (uint64_t i = 1; i <= 3; i++)
		submit(f, i, large(i), NULL);
	settle(f);
	assert_int_equal(txpool_ready_count(f->pool), 2);
	assert_answer(f, 3, ERR_RATE_LIMITED);
	assert_int_equal(f->outcome[3].retry_after_ms, 250);
	/* An ordinary ballot does not wait for the budget. */
	f->limit = TXPOOL_ALLOWANCE;
	f->budget_left = 0;
	submit(f, 4, (struct want){.nonce = 4}, NULL);
	settle(f);
	assert_int_equal(txpool_ready_count(f->pool), 3);
	/* A large vote may be exempt, so the only pending one always passes. */
	txpool_expire(f->pool, 2000);
	f->limit = TXPOOL_BUDGET;
	submit(f, 5, large(5), NULL);
	settle(f);
	assert_int_equal(txpool_ready_count(f->pool), 1);
}

static void pending_withdrawals_count_with_their_surcharge(void **state)
{
	const struct payload p = {PAYLOAD_WITHDRAW,
				  .withdraw = {.to = {{1}}, .amount = 1}};
	struct fixture *f = *state;

	start(f, 0, 0);
	f->limit = TXPOOL_BUDGET;
	f->budget_left = 3 * BUDGET_WITHDRAWAL_BYTES;
	/* More rounds than fit into the allowance, were a surcharge kept. */
	for (uint64_t ticket = 0; ticket < 3 * 40;) {
		for (uint64_t i = 0; i < 3; i++)
			submit(f, ++ticket,
			       (struct want){.nonce = i, .payload = &p}, NULL);
		settle(f);
		assert_int_equal(txpool_ready_count(f->pool), 2);
		assert_answer(f, ticket, ERR_RATE_LIMITED);
		keep_all(f);
		txpool_expire(f->pool, 2000);
	}
}

/* Returns how many of 100 large transactions pass, if each ends in this way. */
static unsigned count_passing(struct fixture *f, uint64_t batch,
			      struct txpool_outcome end)
{
	unsigned passed = 0;

	txpool_free(&f->pool);
	start(f, 0, 0);
	for (; passed < 100; passed++) {
		submit(f, 0, large(passed), NULL);
		settle(f);
		if (!txpool_peek(f->pool))
			break;
		end.id = txpool_peek(f->pool)->id;
		txpool_pop(f->pool, batch, 0);
		if (end.refused == ERR_EXPIRED)
			txpool_expire(f->pool, 2000);
		else
			txpool_decided(f->pool, &end);
	}
	return passed;
}

static void sealed_bytes_without_effect_use_the_allowance(void **state)
{
	static const struct txpool_outcome ACCEPTED = {.height = 1};
	static const struct txpool_outcome WASTED[] = {
		{.refused = ERR_EXPIRED},
		{.refused = ERR_REPLAY},
		{.refused = ERR_KEY_REPLACED},
		{.height = 1, .code = ERR_OLDER_BALLOT},
	};
	struct fixture *f = *state;

	assert_int_equal(count_passing(f, 1, ACCEPTED), 100);
	for (size_t i = 0; i < sizeof(WASTED) / sizeof(*WASTED); i++) {
		assert_int_equal(count_passing(f, 1, WASTED[i]),
				 ALLOWANCE_BYTES / 16120);
		/* An observer stores nothing that it forwards. */
		assert_int_equal(count_passing(f, 0, WASTED[i]), 100);
	}
	f->limit = TXPOOL_UNLIMITED;
	assert_int_equal(count_passing(f, 1, WASTED[0]), 100);
}

static void accepted_automatic_kinds_use_the_allowance(void **state)
{
	static const uint8_t raw[LIMIT_EVIDENCE_BYTES];
	const struct payload p = {PAYLOAD_EVIDENCE,
				  .evidence = {{raw, sizeof(raw)}}};
	struct fixture *f = *state;
	struct txpool_outcome accepted = {.height = 1};
	unsigned passed = 0;

	start(f, 0, 0);
	for (; passed < 3000; passed++) {
		submit(f, 0, (struct want){.payload = &p}, NULL);
		settle(f);
		if (!txpool_peek(f->pool))
			break;
		accepted.id = txpool_peek(f->pool)->id;
		txpool_pop(f->pool, 1, 0);
		txpool_decided(f->pool, &accepted);
	}
	/* Eight times the allowance, in transactions of about 4,200 bytes. */
	assert_in_range(passed, 1950, 2050);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		POOL_TEST(a_used_nonce_is_answered_without_sealing),
		POOL_TEST(a_forwarded_transaction_ends_when_its_nonce_is_used),
		POOL_TEST(an_outdated_declaration_is_refused_despite_copies),
		POOL_TEST(
			a_skipped_ballot_is_unknown_if_a_later_block_can_apply_it),
		POOL_TEST(deferred_tickets_are_answered_in_slices),
		POOL_TEST(pending_bytes_count_towards_the_budget),
		POOL_TEST(pending_withdrawals_count_with_their_surcharge),
		POOL_TEST(sealed_bytes_without_effect_use_the_allowance),
		POOL_TEST(accepted_automatic_kinds_use_the_allowance),
		POOL_TEST(long_descriptions_pass_one_by_one),
		POOL_TEST(a_new_key_without_proof_is_never_sealed),
		POOL_TEST(good_ones_are_taken_and_forged_ones_are_not),
		POOL_TEST(a_link_is_signed_by_its_address_too),
		POOL_TEST(a_hidden_ballot_with_a_false_proof_is_refused),
		POOL_TEST(proofs_count_towards_the_rate_of_a_connection),
		POOL_TEST(proofs_count_towards_the_rate_of_an_account),
		POOL_TEST(new_keys_share_the_nonces_of_the_recovered_account),
		POOL_TEST(a_wallet_cannot_use_up_the_limits_of_the_key),
		POOL_TEST(accepted_is_said_when_it_would_outlast_a_crash),
		POOL_TEST(who_validates_seals_what_it_forwarded),
		POOL_TEST(a_returning_validator_batches_its_transactions_again),
		POOL_TEST(one_transaction_an_account_and_nonce_is_pooled),
		POOL_TEST(a_forged_one_takes_no_place),
		POOL_TEST(an_account_has_64_pooled),
		POOL_TEST(
			rates_count_for_account_and_connection_before_signatures),
		POOL_TEST(the_ledger_s_refusal_comes_before_the_rate),
		POOL_TEST(full_workers_are_busy),
		POOL_TEST(an_overload_spares_validators_and_idle_accounts),
		POOL_TEST(an_idle_account_overtakes_a_first_burst),
		POOL_TEST(other_transactions_leave_the_reserve_for_ballots),
		POOL_TEST(parallel_workers_keep_an_account_s_order),
		POOL_TEST(full_bounds_spare_validators_and_idle_accounts),
		POOL_TEST(a_full_pool_is_busy_until_one_leaves),
		POOL_TEST(what_expires_leaves_and_nothing_else),
		POOL_TEST(one_in_a_worker_s_hands_expires_when_it_is_back),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Benchmark of applying ranked ballots, compared with a signature check.
 *
 * Each of 100,000 voters ranks all 30 options in a transaction of their own.
 * The CPU time covers decoding, the checks, the records and the state root.
 * Prints one "name value unit" line per figure. */
#include "governance/elections/definition.h"
#include "governance/voting/marks.h"
#include "ledger/ledger.h"
#include "proto/codec_tx.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define VOTERS	  100000U
#define OPTIONS	  30U
#define BLOCK_TXS 2000U
#define STRIDE	  7919U /* a prime, to shuffle the voters */
#define TX_BYTES  256U
/* Signatures are checked between the blocks, under the same machine load. */
#define BLOCK_SIGNATURES 100U

struct bench {
	struct genesis genesis;
	struct ledger *ledger;
	struct ledger_block block;
	struct arena arena;
	uint8_t raw[BLOCK_TXS][TX_BYTES];
	struct bytes txs[BLOCK_TXS];
};

static void discard(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

static const struct ledger_sink NOWHERE = {.put = discard};

static void must(enum err e)
{
	if (e == ERR_OK)
		return;
	fprintf(stderr, "marking: %s\n", error_info(e)->sentence);
	exit(1);
}

static double cpu_us(void)
{
	struct timespec t = {0};

	must(clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t) ? ERR_IO : ERR_OK);
	return (double)t.tv_sec * 1e6 + (double)t.tv_nsec / 1e3;
}

static void make_ledger(struct bench *b)
{
	struct public_key key;
	struct hash h;

	genesis_init(&b->genesis);
	b->genesis.protocol = PROTOCOL_VERSION;
	b->genesis.time_ms = b->block.time_ms = UINT64_C(1767225600000);
	must(genesis_param_set(&b->genesis, "standard.delay_ms", 0, NULL));
	for (uint32_t i = 0; i < VOTERS; i++) {
		hash_bytes(&h, "bench/account", &i, sizeof(i));
		memcpy(key.b, h.b, sizeof(key.b));
		must(genesis_add_account(&b->genesis, &key, 20000 * TOKEN,
					 POINT, "", NULL));
	}
	must(genesis_add_validator(&b->genesis, &key, 1, "v", NULL));
	must(ledger_new(&b->ledger, &b->genesis, &NOWHERE, NULL));
}

static struct bytes encode(struct bench *b, uint8_t *out, size_t capacity,
			   uint32_t account, const struct payload *payload)
{
	static const struct signature UNSIGNED;
	struct bytes body;
	struct writer w;

	must(codec_tx_encode_body(&body, &b->arena, payload,
				  &b->genesis.accounts[account].key,
				  ledger_nonces(b->ledger, account).base,
				  b->block.time_ms, NULL));
	writer_init(&w, out, capacity);
	tx_join(&w, body, &UNSIGNED);
	arena_reset(&b->arena);
	return (struct bytes){out, w.size};
}

static double apply_block_us(struct bench *b, uint32_t count)
{
	const double start = cpu_us();
	struct ledger_update update;
	struct hash root;

	b->block.height++;
	ledger_block_begin(b->ledger, &b->block);
	for (uint32_t i = 0; i < count; i++) {
		enum err code;
		struct tx tx;

		must(codec_tx_decode(&tx, &b->arena,
				     ledger_genesis_hash(b->ledger), b->txs[i],
				     NULL));
		must(ledger_apply_tx(b->ledger, &code, &tx,
				     (struct tx_place){0}, NULL));
		must(code);
		arena_reset(&b->arena);
	}
	ledger_block_end(b->ledger, &update, &NOWHERE);
	ledger_root(b->ledger, &root);
	return cpu_us() - start;
}

static void submit_election(struct bench *b)
{
	static const uint8_t LABELS[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ2346";
	struct election_definition d = {
		.method = COUNT_STV, .seats = 7, .option_count = OPTIONS};
	struct action action;
	const struct payload payload = {
		PAYLOAD_SUBMIT,
		.submit = {TYPE_STANDARD, .title = {LABELS, 1},
			   .actions = {&action, 1}},
	};
	uint8_t raw[2048];

	for (uint32_t i = 0; i < OPTIONS; i++)
		d.options[i].label = (struct bytes){LABELS + i, 1};
	must(election_pack(&action, &b->arena, &d, NULL));
	b->txs[0] = encode(b, raw, sizeof(raw), 0, &payload);
	apply_block_us(b, 1);
}

static void encode_ballots(struct bench *b, uint32_t first)
{
	struct ballot ballot = {
		.proposal = 1,
		.choice = CHOICE_FOR,
		.has_id = true,
		.id = governance_proposal(ledger_governance(b->ledger), 1)->id,
	};
	const struct payload payload = {PAYLOAD_VOTE, .vote = {&ballot, 1}};
	struct count_mark ranks[OPTIONS];
	uint8_t buffer[MARKS_BYTES_MAX];

	for (uint32_t i = 0; i < BLOCK_TXS; i++) {
		for (uint32_t k = 0; k < OPTIONS; k++)
			ranks[k] = (struct count_mark){
				(i + k * STRIDE) % OPTIONS, k + 1};
		must(marks_encode(&ballot.marks, buffer, ranks, OPTIONS, NULL));
		b->txs[i] = encode(b, b->raw[i], TX_BYTES,
				   (first + i) * STRIDE % VOTERS, &payload);
	}
}

static double signature_check_us(void)
{
	const struct hash message = {{1}};
	struct secret_key *key = secret_key_new();
	struct signature signature;
	double spent;

	sign_message(&signature, key, message.b, HASH_BYTES);
	spent = -cpu_us();
	for (uint32_t i = 0; i < BLOCK_SIGNATURES; i++)
		if (!sign_verify(secret_key_public(key), message.b, HASH_BYTES,
				 &signature))
			must(ERR_CHECK_FAILED);
	spent += cpu_us();
	secret_key_free(&key);
	return spent / BLOCK_SIGNATURES;
}

int main(void)
{
	static struct bench b;
	double ballot_us = 0;
	double signature_us = 0;

	must(crypto_init());
	arena_init(&b.arena, (size_t)CODEC_TX_ARENA_BYTES);
	make_ledger(&b);
	submit_election(&b);
	for (uint32_t first = 0; first < VOTERS; first += BLOCK_TXS) {
		encode_ballots(&b, first);
		ballot_us += apply_block_us(&b, BLOCK_TXS) / VOTERS;
		signature_us += signature_check_us() * BLOCK_TXS / VOTERS;
	}
	printf("ranked_ballot_us %.1f us\n", ballot_us);
	printf("ranked_ballot_ratio %.3f of-signature-check\n",
	       ballot_us / signature_us);
	ledger_free(&b.ledger);
	genesis_fini(&b.genesis);
	arena_fini(&b.arena);
	return 0;
}

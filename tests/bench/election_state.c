/* Generator of the state for the benchmark "election".
 *
 * usage: election-state GENESIS VOTERS TRANSACTIONS DATABASE
 *
 * Verifying a million ballots on four validators would take many minutes. This
 * program applies them unsigned, and writes the records into the database of a
 * stopped node that is still at height 0. Short ballots are stored in runs, as
 * under load, so that the nodes must repack them. Proposal 1 is the election,
 * and proposal 2 an ordinary vote, for which it prints signed ballots in hex.
 */
#include "admin/json/genesis_json.h"
#include "base/hex.h"
#include "db/ballot_packing.h"
#include "db/blockstore.h"
#include "governance/elections/definition.h"
#include "governance/voting/marks.h"
#include "ledger/ledger.h"
#include "proto/codec_tx.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CANDIDATES    30U
#define SEATS	      7U
#define BATCH_RECORDS 20000U

static struct genesis genesis;
static struct ledger *ledger;
static struct store *store;
static struct store_batch batch;
static struct ballot_packing *packing;
static struct ledger_sink packed; /* has no `put` for the genesis */
static struct arena arena;
static struct err_text why;

static void require(enum err e)
{
	if (e == ERR_OK)
		return;
	fprintf(stderr, "election-state: %s: %s\n", error_name(e), why.text);
	exit(1);
}

static void write_batch(void)
{
	const struct store_batch *list[] = {&batch};

	require(store_write(store, list, 1, false, &why));
	store_batch_clear(&batch);
}

static void put(void *context, struct bytes key, struct bytes value)
{
	const struct store_key stored = key_state(key);

	(void)context;
	/* The records of the last block stay as they are at height 0. */
	if (key.data[0] == 'L' || key.data[0] == RECORD_PRESENCE)
		return;
	if (packed.put)
		packed.put(packed.context, key, value);
	else
		blockstore_put(&batch, &stored, value.data, value.size);
	if (batch.count >= BATCH_RECORDS)
		write_batch();
}

static const struct ledger_sink SINK = {.put = put};

static void begin_block(uint64_t height)
{
	ledger_block_begin(ledger,
			   &(struct ledger_block){.height = height,
						  .time_ms = genesis.time_ms});
	packed = ballot_packing_begin(packing, &batch);
}

static void end_block(void)
{
	struct ledger_update up;

	ledger_block_end(ledger, &up, &SINK);
	ballot_packing_end(packing);
}

static void apply(uint32_t account, struct payload payload)
{
	const struct tx tx = {
		.account =
			governance_account(ledger_governance(ledger), account)
				->key,
		.valid_until_ms = genesis.time_ms,
		.payload = payload,
	};
	enum err code;

	require(ledger_apply_tx(ledger, &code, &tx, (struct tx_place){0},
				&why));
	require(code);
}

/* Print a signed ballot on the ordinary proposal, and return its key. */
static struct public_key print_ballot(const struct hash *seed)
{
	struct secret_key *secret = secret_key_from_seed(seed->b);
	const struct public_key key = *secret_key_public(secret);
	const struct ballot ballot = {.proposal = 2, .choice = CHOICE_FOR};
	const struct payload payload = {
		PAYLOAD_VOTE, .vote = {.ballots = &ballot, .count = 1}};
	const struct codec_tx_request request = {
		.genesis = ledger_genesis_hash(ledger),
		.key = secret,
		.payload = &payload,
		.nonce = 1,
		.valid_until_ms = genesis.time_ms + MS_HOUR,
	};
	struct bytes raw;
	char hex[512];

	arena_reset(&arena);
	require(codec_tx_sign(&raw, NULL, &arena, &request, &why));
	hex_encode(hex, raw.data, raw.size);
	puts(hex);
	secret_key_free(&secret);
	return key;
}

static void add_voter(uint32_t index, bool signs)
{
	struct governance *g = (struct governance *)ledger_governance(ledger);
	struct public_key key;
	struct hash seed;

	hash_bytes(&seed, "bench/voter", &index, sizeof(index));
	memcpy(key.b, seed.b, sizeof(key.b));
	if (signs)
		key = print_ballot(&seed);
	require(governance_add_account(g, &key, (1000 + index % 1000) * TOKEN,
				       0, &why));
}

static void propose(void)
{
	static const uint8_t labels[] = "0123456789abcdefghijklmnopqrst";
	struct election_definition d = {.method = COUNT_STV,
					.seats = SEATS,
					.option_count = CANDIDATES};
	struct payload p = {PAYLOAD_SUBMIT, .submit = {.type = TYPE_STANDARD,
						       .title = {labels, 1}}};
	struct action action;

	for (uint32_t i = 0; i < CANDIDATES; i++)
		d.options[i].label = (struct bytes){labels + i, 1};
	require(election_pack(&action, &arena, &d, &why));
	p.submit.actions = (struct action_list){&action, 1};
	apply(0, p);
	p.submit.type = TYPE_TECHNICAL;
	p.submit.actions.count = 0;
	apply(1, p);
}

/* Rankings have the same distribution as in counting.c. */
static void cast(uint32_t account, unsigned short seed[3])
{
	const uint32_t length = 1 + (uint32_t)nrand48(seed) % CANDIDATES;
	struct ballot ballot = {.proposal = 1, .choice = CHOICE_FOR};
	struct count_mark marks[CANDIDATES];
	uint8_t buffer[MARKS_BYTES_MAX];

	for (uint32_t i = 0; i < CANDIDATES; i++)
		marks[i] = (struct count_mark){i, i + 1};
	for (uint32_t i = 0; i < length; i++) {
		double x = erand48(seed);
		uint32_t other = i + (uint32_t)(x * x * (CANDIDATES - i));
		uint32_t option = marks[other].option;

		marks[other].option = marks[i].option;
		marks[i].option = option;
	}
	require(marks_encode(&ballot.marks, buffer, marks, length, &why));
	apply(account,
	      (struct payload){PAYLOAD_VOTE,
			       .vote = {.ballots = &ballot, .count = 1}});
}

int main(int argc, char **argv)
{
	unsigned short seed[3] = {1, 2, 3};

	require(argc == 5 ? crypto_init() : ERR_USAGE);
	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	store_batch_init(&batch);
	genesis_init(&genesis);
	require(genesis_json_read(&genesis, argv[1], &why));
	require(store_open(&store, argv[4], &why));
	require(ledger_new(&ledger, &genesis, &SINK, &why));
	require(ballot_packing_new(&packing, ledger, store, &why));

	const uint32_t first =
		governance_account_count(ledger_governance(ledger));
	const unsigned long voters = strtoul(argv[2], NULL, 10);
	const unsigned long signers = strtoul(argv[3], NULL, 10);

	for (uint32_t i = 0; i < voters || i < signers; i++)
		add_voter(i, i < signers);
	begin_block(1);
	propose();
	end_block();
	begin_block(2);
	for (uint32_t i = 0; i < voters; i++)
		cast(first + i, seed);
	end_block();
	store_batch_delete(&batch, "!checksum", strlen("!checksum"));
	write_batch();
	store_compact(store, (struct bytes){(const uint8_t *)"s", 1},
		      (struct bytes){(const uint8_t *)"t", 1});
	store_close(&store);
	return 0;
}

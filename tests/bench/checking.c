/* Baseline for the catch-up benchmark: the minimum cost of verifying stored
 * blocks.
 *
 * It verifies what a node that is catching up verifies: the digests of headers,
 * payloads and batches, the signatures of batches and transactions, and one
 * finalization per response.
 *
 * usage: checking DATA-DIR FIRST LAST
 *
 * The node must be stopped, and its validator set must be that of the genesis.
 * All data is loaded before timing starts, and one core is used. Prints JSON
 * with the elapsed seconds and the numbers of batches, transactions and batch
 * bytes. */
#include "admin/json/genesis_json.h"
#include "base/clock.h"
#include "base/files.h"
#include "base/protocol.h"
#include "db/blockstore.h"
#include "db/tx_verdict.h"
#include "net/codec.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

struct held_block {
	struct loaded_block loaded;
	struct bytes *batches;
	struct bytes finalization; /* size 0: not verified at this block */
};

struct history {
	struct hash genesis;
	struct electorate voters;
	struct held_block *blocks;
	uint64_t count;
	uint64_t batches, txs, bytes;
};

static void must(bool good, const char *what)
{
	if (good)
		return;
	fprintf(stderr, "checking: %s\n", what);
	exit(1);
}

/* --- Reading --- */

static void read_genesis(struct history *h, const char *dir)
{
	struct genesis *g = mem_alloc(sizeof(*g));
	struct voter voters[VOTERS_MAX];
	struct err_text text = {"the path is too long"};
	char path[FILE_PATH_BYTES];

	genesis_init(g);
	must(!file_path(path, dir, "genesis.json") &&
		     !genesis_json_read(g, path, &text),
	     text.text);
	genesis_hash(&h->genesis, g);
	for (uint32_t i = 0; i < g->validator_count; i++)
		voters[i] = (struct voter){g->validators[i].key,
					   g->validators[i].weight};
	must(!electorate_init(&h->voters, 0, voters, g->validator_count),
	     "the genesis has no validators");
	genesis_fini(g);
	free(g);
}

/* Returns size 0 if the key does not exist. */
static struct bytes get(struct store *store, struct store_key key)
{
	uint8_t *value;
	size_t size;

	return blockstore_get(store, &key, &value, &size)
		       ? (struct bytes){NULL, 0}
		       : (struct bytes){value, size};
}

static void read_blocks(struct history *h, struct store *store, uint64_t first)
{
	uint64_t certified = h->count + WIRE_SYNC_BLOCKS_MAX;

	h->blocks = mem_alloc(h->count * sizeof(*h->blocks));
	for (uint64_t i = h->count; i-- > 0;) {
		struct held_block *b = &h->blocks[i];
		const struct stored_block *s = &b->loaded.block;

		must(!blockstore_load(store, &b->loaded, first + i),
		     "a block is missing");
		b->batches = mem_alloc(s->ref_count * sizeof(*b->batches));
		for (size_t k = 0; k < s->ref_count; k++) {
			b->batches[k] = get(store, key_batch(&s->refs[k]));
			h->bytes += b->batches[k].size;
		}
		h->batches += s->ref_count;
		h->txs += s->result_count;
		if (i + WIRE_SYNC_BLOCKS_MAX <= certified)
			b->finalization =
				get(store, key_finalization(first + i));
		if (b->finalization.size > 0)
			certified = i;
	}
}

/* --- Checking --- */

static bool verify(void *context, const struct public_key *key,
		   const void *bytes, size_t size,
		   const struct signature *signature)
{
	(void)context;
	return sign_verify(key, bytes, size, signature);
}

static bool is_finalized(const struct history *h, struct bytes raw,
			 const struct hash *digest)
{
	struct certificate c;
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	certificate_read(&r, &c);
	return reader_done(&r) && hash_equal(&c.what.digest, digest) &&
	       !certificate_verify(&c, &h->voters, &h->genesis, verify, NULL);
}

static bool are_signed(const struct history *h, const struct batch *batch)
{
	struct tx_verdict verdict;
	struct arena arena;
	bool valid = true;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	for (uint32_t i = 0; valid && i < batch->count; i++) {
		tx_verify(&verdict, &arena, &h->genesis, batch->txs[i]);
		valid = tx_verdict_is_valid(&verdict, PROTOCOL_VERSION);
	}
	arena_fini(&arena);
	return valid;
}

static bool is_batch(const struct history *h, struct arena *arena,
		     struct bytes raw, const struct batch_ref *ref)
{
	struct batch batch;
	struct hash digest;

	arena_reset(arena);
	return !batch_parse(&batch, arena, raw, NULL) &&
	       !batch_digest(&digest, &h->genesis, &batch, NULL) &&
	       hash_equal(&digest, &ref->digest) &&
	       ref->origin < h->voters.count &&
	       batch_verify(&h->voters.voters[ref->origin].key, &digest,
			    &batch.signature) &&
	       are_signed(h, &batch);
}

static void check_all(const struct history *h)
{
	struct hash digest = h->blocks[0].loaded.block.header.parent;
	struct arena arena;

	arena_init(&arena, CODEC_BATCH_ARENA_BYTES);
	for (uint64_t i = 0; i < h->count; i++) {
		const struct held_block *b = &h->blocks[i];
		const struct stored_block *s = &b->loaded.block;
		struct hash root;

		payload_root(&root, s->refs, s->ref_count);
		must(hash_equal(&s->header.parent, &digest) &&
			     hash_equal(&s->header.payload, &root),
		     "a block is invalid");
		block_digest(&digest, &h->genesis, &s->header);
		must(b->finalization.size == 0 ||
			     is_finalized(h, b->finalization, &digest),
		     "a finalization is invalid");
		for (size_t k = 0; k < s->ref_count; k++)
			must(is_batch(h, &arena, b->batches[k], &s->refs[k]),
			     "a batch is invalid");
	}
	arena_fini(&arena);
}

int main(int argc, char **argv)
{
	static struct history h;
	struct err_text text = {"the path is too long"};
	char path[FILE_PATH_BYTES];
	struct store *store = NULL;
	uint64_t first, last, began_us;

	must(argc == 4, "usage: checking DATA-DIR FIRST LAST");
	first = strtoull(argv[2], NULL, 10);
	last = strtoull(argv[3], NULL, 10);
	must(first > 0 && first <= last && last < UINT32_MAX,
	     "invalid block range");
	must(!crypto_init(), "cannot initialise libsodium");
	read_genesis(&h, argv[1]);
	must(!file_path(path, argv[1], "db") &&
		     !store_open(&store, path, &text),
	     text.text);
	h.count = last - first + 1;
	read_blocks(&h, store, first);
	store_close(&store);
	began_us = clock_mono_us();
	check_all(&h);
	printf("{\"seconds\": %.6f, \"batches\": %" PRIu64 ", \"txs\": %" PRIu64
	       ", \"bytes\": %" PRIu64 "}\n",
	       (double)(clock_mono_us() - began_us) / 1e6, h.batches, h.txs,
	       h.bytes);
	return 0;
}

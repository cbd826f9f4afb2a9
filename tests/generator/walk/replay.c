/* A program that applies the trace on its standard input and compares the roots
 * of each block. scripts/soak compiles it against the previous release, so it
 * may use only the headers of that release and trace.h. */
#include "tests/generator/walk/trace.h"

#include "proto/codec_tx.h"
#include "tests/unit/support/genesis_bytes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

struct replay {
	struct genesis genesis;
	struct ledger *ledger;
	struct ledger_block block;
	struct tx_place place;
	struct arena arena;
	struct err_text why;
	uint64_t seed, blocks, transactions;
	uint8_t content[TRACE_CONTENT_BYTES];
};

static void discard(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

static const struct ledger_sink SINK = {.put = discard};

static void require(const struct replay *r, bool condition, const char *problem)
{
	if (condition)
		return;
	fprintf(stderr, "replay: seed %" PRIu64 ", height %" PRIu64 ": %s\n",
		r->seed, r->block.height, problem);
	exit(EXIT_FAILURE);
}

static struct bytes read_rest(struct reader *in)
{
	const size_t size = reader_left(in);

	return (struct bytes){read_lend(in, size), size};
}

static void start_network(struct replay *r, struct reader *in)
{
	ledger_free(&r->ledger);
	genesis_fini(&r->genesis);
	genesis_init(&r->genesis);
	r->seed = read_u64(in);
	r->block.height = 0;
	require(r, !genesis_read(&r->genesis, read_rest(in), &r->why),
		r->why.text);
	require(r, !ledger_new(&r->ledger, &r->genesis, &SINK, &r->why),
		r->why.text);
}

static void begin_block(struct replay *r, struct reader *in)
{
	trace_read_block(in, &r->block);
	require(r, !ledger_block_check(r->ledger, &r->block, &r->why),
		r->why.text);
	ledger_block_begin(r->ledger, &r->block);
	r->place.index = 0;
}

static void apply_tx(struct replay *r, struct reader *in)
{
	const struct hash *genesis = ledger_genesis_hash(r->ledger);
	struct tx tx;

	arena_reset(&r->arena);
	require(r,
		!codec_tx_decode(&tx, &r->arena, genesis, read_rest(in),
				 &r->why),
		r->why.text);
	if (ledger_apply_tx(r->ledger, NULL, &tx, r->place, NULL) == ERR_OK)
		r->transactions++;
	r->place.index++;
}

static void end_block(struct replay *r, struct reader *in)
{
	struct ledger_update update;
	struct hash expected, root;

	ledger_block_end(r->ledger, &update, &SINK);
	ledger_root(r->ledger, &root);
	read_copy(in, expected.b, HASH_BYTES);
	require(r, hash_equal(&update.results_root, &expected),
		"the results differ");
	read_copy(in, expected.b, HASH_BYTES);
	require(r, hash_equal(&root, &expected), "the state roots differ");
	r->blocks++;
}

/* Returns false at the end of the trace. */
static bool apply_frame(struct replay *r)
{
	size_t size = fread(r->content, 1, TRACE_HEADER_BYTES, stdin);
	const bool in_block = r->ledger && ledger_is_in_block(r->ledger);
	struct reader in;
	uint8_t kind;

	if (size == 0 && !in_block && feof(stdin))
		return false;
	reader_init(&in, r->content, size);
	kind = read_u8(&in);
	size = read_u32(&in);
	require(r,
		!in.bad && size <= sizeof(r->content) &&
			fread(r->content, 1, size, stdin) == size,
		"the trace is truncated");
	reader_init(&in, r->content, size);
	if (kind == TRACE_GENESIS && !in_block)
		start_network(r, &in);
	else if (kind == TRACE_BEGIN && r->ledger && !in_block)
		begin_block(r, &in);
	else if (kind == TRACE_TX && in_block)
		apply_tx(r, &in);
	else if (kind == TRACE_END && in_block)
		end_block(r, &in);
	require(r, size > 0 && reader_done(&in), "the trace is corrupt");
	return true;
}

int main(void)
{
	static struct replay r;

	require(&r, !crypto_init(), "failed to initialise cryptography");
	arena_init(&r.arena, CODEC_TX_ARENA_BYTES);
	genesis_init(&r.genesis);
	while (apply_frame(&r))
		continue;
	require(&r, r.blocks > 0, "the trace contains no block");
	printf("replay: equal roots in %" PRIu64 " blocks with %" PRIu64
	       " transactions\n",
	       r.blocks, r.transactions);
	ledger_free(&r.ledger);
	genesis_fini(&r.genesis);
	arena_fini(&r.arena);
	return EXIT_SUCCESS;
}

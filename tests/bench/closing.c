/* Benchmark of the ledger's memory for open and closed votes, and of the time
 * that closing a vote takes.
 *
 * usage: closing [VOTERS [VOTES]]   (default: 100000 100)
 *        closing VOTERS blocks
 *
 * The votes run one after another, and every voter takes part in each. Prints
 * one "name value unit" line per figure. Memory is the resident size of the
 * process, and time is the thread's CPU time. The second form instead times
 * the blocks of one vote, including the preparation of their writes, first
 * without and then with deferral. */
#include "ledger/ledger.h"

#include "base/protocol.h"
#include "db/ballot_packing.h"
#include "db/deferred_votes.h"
#include "ledger/vote_cut.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define STRIDE	    7919u /* a prime, to shuffle the voters */
#define BLOCK_TXS   2000u
#define SLICE_UNITS 512u /* the same as in the node */
#define SMALL_VOTES 20000u
#define OPEN_VOTES  20u
#define MIB	    1048576.

struct bench {
	struct genesis genesis;
	struct ledger *l;
	struct ledger_block block;
	double close_ms, slice_ms; /* of the last vote */
	struct ledger_sink sink;
	struct ballot_packing *packing; /* NULL unless blocks are timed */
	struct store_batch batch;
	double began_ms, block_ms; /* of the last block; of the longest */
	size_t block_bytes;	   /* of the largest write */
};

static void drop(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

static const struct ledger_sink NOWHERE = {.put = drop};

static void must(enum err e)
{
	if (e == ERR_OK)
		return;
	fprintf(stderr, "closing: %s\n", error_info(e)->sentence);
	exit(1);
}

static double resident_bytes(void)
{
	FILE *file = fopen("/proc/self/statm", "r");
	char line[128] = "", *second;

	must(file && fgets(line, sizeof(line), file) ? ERR_OK : ERR_IO);
	fclose(file);
	second = line + strcspn(line, " ");
	return strtod(second, NULL) * (double)sysconf(_SC_PAGESIZE);
}

static double spent_ms(void)
{
	struct timespec t;

	must(clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t) ? ERR_IO : ERR_OK);
	return (double)t.tv_sec * 1e3 + (double)t.tv_nsec / 1e6;
}

static void make_ledger(struct bench *b, uint32_t voters)
{
	struct public_key key;
	struct hash h;

	genesis_init(&b->genesis);
	b->genesis.protocol = PROTOCOL_VERSION;
	b->genesis.time_ms = b->block.time_ms = UINT64_C(1767225600000);
	must(genesis_param_set(&b->genesis, "proposal.deposit", 0, NULL));
	must(genesis_param_set(&b->genesis, "standard.delay_ms", 0, NULL));
	must(genesis_param_set(&b->genesis, "standard.voting_ms", 2000, NULL));
	for (uint32_t i = 0; i < voters; i++) {
		hash_bytes(&h, "bench/account", &i, sizeof(i));
		memcpy(key.b, h.b, sizeof(key.b));
		must(genesis_add_account(&b->genesis, &key, 20000 * TOKEN,
					 POINT, "", NULL));
	}
	must(genesis_add_validator(&b->genesis, &key, 1, "v", NULL));
	b->sink = NOWHERE;
	must(ledger_new(&b->l, &b->genesis, &NOWHERE, NULL));
}

static void begin(struct bench *b, uint64_t later_ms)
{
	b->block.height++;
	b->block.time_ms += later_ms;
	b->began_ms = spent_ms();
	ledger_block_begin(b->l, &b->block);
	if (b->packing)
		b->sink = ballot_packing_begin(b->packing, &b->batch);
}

/* Account for the work since began_ms, and discard its write. */
static void note_cost(struct bench *b)
{
	const double ms = spent_ms() - b->began_ms;

	b->block_ms = ms > b->block_ms ? ms : b->block_ms;
	if (b->batch.size > b->block_bytes)
		b->block_bytes = b->batch.size;
	store_batch_clear(&b->batch);
	b->began_ms = spent_ms();
}

static void end(struct bench *b)
{
	const struct governance *g = ledger_governance(b->l);
	struct ballot_indexer x;
	struct ledger_update up;

	ledger_block_end(b->l, &up, &b->sink);
	if (!b->packing)
		return;
	ballot_packing_end(b->packing);
	if (governance_unreleased(g, 0)) {
		ballot_indexer_init(&x, g, governance_unreleased(g, 0));
		while (!ballot_indexer_some(&x, ballot_index_put_batch,
					    &b->batch))
			continue;
	}
	note_cost(b);
	ledger_release_ballots(b->l);
}

static void apply(struct bench *b, uint64_t turn, struct payload payload)
{
	uint32_t account = (uint32_t)(turn * STRIDE % b->genesis.account_count);
	const struct tx tx = {.account = b->genesis.accounts[account].key,
			      .nonce = ledger_nonces(b->l, account).base,
			      .valid_until_ms = b->block.time_ms,
			      .payload = payload};
	enum err code;

	must(ledger_apply_tx(b->l, &code, &tx, (struct tx_place){0, 0}, NULL));
	must(code);
}

static void open_vote(struct bench *b, uint32_t voters)
{
	const struct ballot ballot = {
		.proposal =
			governance_proposal_count(ledger_governance(b->l)) + 1,
		.choice = CHOICE_FOR};

	begin(b, 0);
	apply(b, ballot.proposal,
	      (struct payload){
		      .kind = PAYLOAD_SUBMIT,
		      .submit = {.type = TYPE_STANDARD,
				 .title = {(const uint8_t *)"It", 2}}});
	for (uint32_t i = 0; i < voters; i++) {
		if (i % BLOCK_TXS == 0) {
			end(b);
			begin(b, 0);
		}
		apply(b, i,
		      (struct payload){
			      .kind = PAYLOAD_VOTE,
			      .vote = {.ballots = &ballot, .count = 1}});
	}
	end(b);
}

static void close_vote(struct bench *b)
{
	b->close_ms = b->slice_ms = 0;
	while (governance_open_count(ledger_governance(b->l)) > 0) {
		bool done = false;

		begin(b, 2000);
		while (!done) {
			double began = spent_ms(), took;

			done = ledger_block_flush_some(b->l, &b->sink,
						       SLICE_UNITS);
			took = spent_ms() - began;
			b->close_ms += took;
			b->slice_ms = took > b->slice_ms ? took : b->slice_ms;
		}
		end(b);
	}
}

/* Returns the resident memory after the votes. */
static double hold_votes(struct bench *b, uint32_t votes, uint32_t voters)
{
	for (uint32_t i = 0; i < votes; i++) {
		open_vote(b, voters);
		close_vote(b);
	}
	return resident_bytes();
}

static void report(struct bench *b, const char *mode, const char *name)
{
	printf("%s_%s_ms %.2f ms\n%s_%s_kb %zu kB\n", mode, name, b->block_ms,
	       mode, name, b->block_bytes / 1000);
	b->block_ms = 0;
	b->block_bytes = 0;
}

static void time_vote(struct bench *b, const char *mode, uint32_t voters)
{
	open_vote(b, voters);
	report(b, mode, "voting_block");
	/* Checkpoints have hashed a real vote while it was open. */
	while (!ledger_root_some(b->l, UINT32_MAX))
		continue;
	close_vote(b);
	report(b, mode, "closing_block");
}

static void time_blocks(struct bench *b, uint32_t voters)
{
	static struct repacking repacking;
	struct store *empty = store_new_memory();

	store_batch_init(&b->batch);
	must(ballot_packing_new(&b->packing, b->l, empty, NULL));
	time_vote(b, "immediate", voters);
	ledger_defer_votes(b->l, 0);
	time_vote(b, "deferred", voters);

	const double began = b->began_ms = spent_ms();

	repacking_begin(&repacking, b->l,
			ballot_packing_take_runs(b->packing, 2));
	while (!repacking_some(&repacking, b->l, &b->batch))
		note_cost(b);
	report(b, "deferred", "slice");
	ledger_release_deferred(b->l);
	printf("deferred_release_ms %.2f ms\n", spent_ms() - b->began_ms);
	while (vote_cut_free_some(ledger_vote_cut(b->l), SLICE_UNITS))
		continue;
	printf("deferred_background_ms %.1f ms\n", spent_ms() - began);
}

int main(int argc, char **argv)
{
	static struct bench b;
	uint32_t voters =
		argc > 1 ? (uint32_t)strtoul(argv[1], NULL, 10) : 100000;
	uint32_t votes = argc > 2 ? (uint32_t)strtoul(argv[2], NULL, 10) : 100;
	double before, after;
	const bool times_blocks = argc > 2 && strcmp(argv[2], "blocks") == 0;

	must(voters >= 1000 && (votes >= 10 || times_blocks) ? crypto_init()
							     : ERR_USAGE);
	make_ledger(&b, voters);
	if (times_blocks) {
		time_blocks(&b, voters);
		return 0;
	}
	before = hold_votes(&b, votes / 10, voters);
	after = hold_votes(&b, votes - votes / 10, voters);
	printf("closed_rss_mb %.1f MiB\nclosed_10x_rss_mb %.1f MiB\n"
	       "closed_10x_rss_ratio %.3f ratio\n",
	       before / MIB, after / MIB, after / before);
	printf("close_vote_ms %.1f ms\nclose_slice_ms %.2f ms\n", b.close_ms,
	       b.slice_ms);
	printf("ended_proposal_bytes %.0f bytes\n",
	       (hold_votes(&b, SMALL_VOTES, 1) - after) / SMALL_VOTES);
	open_vote(&b, voters); /* This vote reuses the memory that the earlier
				  votes freed. */
	before = resident_bytes();
	for (uint32_t i = 0; i < OPEN_VOTES; i++)
		open_vote(&b, voters);
	after = resident_bytes();
	printf("open_ballot_bytes %.1f bytes\n",
	       (after - before) / OPEN_VOTES / voters);
	close_vote(&b);
	begin(&b, 0); /* This block frees the votes that the previous block
			 closed. */
	end(&b);
	printf("returned_ballot_bytes %.1f bytes\n",
	       (after - resident_bytes()) / (OPEN_VOTES + 1) / voters);
	ledger_free(&b.l);
	genesis_fini(&b.genesis);
	return 0;
}

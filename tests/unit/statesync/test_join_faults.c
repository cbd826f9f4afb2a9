/* Tests of state sync with faulty peers and a faulty main chain. The network,
 * the chain and the clock are replaced, so timeouts take no real time. */
#include "net/inflow.h"
#include "statesync/steps.h"

#include "chain/blocking.h"
#include "chain/endpoint_watch.h"
#include "ledger/statetree.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define OK(call)    assert_int_equal(call, ERR_OK)
#define PEERS	    2U
#define HEIGHT	    5U
#define RECORDS	    200U
#define ROOM	    16384U
#define QUEUE_MAX   64U
#define TURN_MS	    20U
#define PATIENCE_MS 5000U

/* Two ways to split the same state into chunks. */
enum cut { CUT_USUAL, CUT_OTHER, CUT_COUNT };

enum fault {
	FAULT_NONE,
	FAULT_ABSENT,
	FAULT_LACKS,	 /* responds with "none" */
	FAULT_POSTPONES, /* responds with "later" */
	FAULT_SILENT,
	FAULT_CORRUPTS,
	FAULT_DISCONNECTS,
};

struct served_state {
	uint8_t chunks[ROOM];
	struct snapshot_head *head;
};

/* The fault applies to the requests of one topic. */
struct peer {
	enum fault fault;
	enum snapshot_topic topic;
	enum cut cut;
	uint32_t epoch; /* of its offer */
	bool lags;	/* its offer is one block older */
	bool garbles_checkpoints;
	bool is_up;
	struct public_key key;
};

struct request {
	struct peer *peer;
	struct snapshot_question question;
};

static struct {
	char dir[sizeof("/tmp/bcai-join-XXXXXX")];
	uint64_t now_ms;
	struct genesis genesis;
	struct secret_key *validator;
	struct served_state snapshots[CUT_COUNT];
	struct peer peers[PEERS];
	struct net_callbacks callbacks;
	struct request queue[QUEUE_MAX];
	size_t queued;
	struct join_result result;
	struct err_text text;
	const char *const *replies; /* of the chain; NULL is a failure */
	unsigned surveys;
} world;

static const struct hash GENESIS = {{7}};
static const struct block_header EARLIER = {.height = HEIGHT - 1,
					    .view = HEIGHT - 1};

/* ---- The state ---- */

static void certify(struct writer *w, const struct checkpoint *checkpoint)
{
	struct checkpoint_vote vote;
	struct checkpoint_certificate c = {.checkpoint = *checkpoint,
					   .count = 1,
					   .signatures = &vote.signature};

	checkpoint_vote_sign(&vote, world.validator, 0, &GENESIS, checkpoint);
	voter_set_add(&c.voters, 0);
	checkpoint_certificate_write(w, &c);
}

static void make_snapshot(struct served_state *s, size_t chunk_bytes)
{
	const struct block_header header = {.height = HEIGHT, .view = HEIGHT};
	struct checkpoint checkpoint = {.height = HEIGHT};
	struct snapshot_cutter *cutter = snapshot_cutter_new(chunk_bytes);
	struct statetree *tree = statetree_new();
	uint8_t certificate[CHECKPOINT_CERTIFICATE_BYTES_MAX];
	uint8_t raw[ROOM];
	struct writer w;
	struct writer head;

	writer_init(&w, s->chunks, sizeof(s->chunks));
	for (unsigned i = 0; i < RECORDS; i++) {
		const uint8_t name[] = {UINT8_MAX, (uint8_t)i};
		const struct bytes key = {name, sizeof(name)};
		const struct bytes record = {GENESIS.b, HASH_BYTES};

		OK(statetree_put(tree, key, record));
		assert_true(snapshot_cutter_add(cutter, &w, key, record));
	}
	statetree_root(tree, &checkpoint.state_root);
	block_digest(&checkpoint.block, &GENESIS, &header);
	writer_init(&w, certificate, sizeof(certificate));
	certify(&w, &checkpoint);
	writer_init(&head, raw, sizeof(raw));
	snapshot_cutter_head(cutter, &head, &header,
			     (struct bytes){certificate, w.size});
	OK(snapshot_head_read(&s->head, &GENESIS,
			      (struct bytes){raw, head.size}, NULL));
	snapshot_cutter_free(&cutter);
	statetree_free(&tree);
}

/* ---- The peers ---- */

static void write_offer(struct writer *w, const struct peer *p)
{
	struct checkpoint offer =
		world.snapshots[p->cut].head->certificate.checkpoint;
	uint8_t raw[CHECKPOINT_CERTIFICATE_BYTES_MAX];
	struct writer certificate;

	offer.epoch = p->epoch;
	offer.height -= p->lags;
	writer_init(&certificate, raw, sizeof(raw));
	certify(&certificate, &offer);
	write_blob(w, raw, certificate.size);
}

/* A response without data counts as "none". */
static void write_data(struct writer *w, const struct request *r)
{
	const struct served_state *s = &world.snapshots[r->peer->cut];

	if (r->question.topic == SNAPSHOT_OFFER) {
		write_offer(w, r->peer);
	} else if (r->question.topic == SNAPSHOT_HEAD) {
		write_bytes(w, s->head->raw, s->head->size);
	} else if (r->question.topic == SNAPSHOT_HEADERS) {
		block_header_write(w, &EARLIER);
	} else if (r->question.topic == SNAPSHOT_CHECKPOINT &&
		   r->peer->garbles_checkpoints) {
		write_u8(w, 0);
	} else if (r->question.topic == SNAPSHOT_CHUNK) {
		const struct subtree *c = &s->head->chunks[r->question.index];

		write_bytes(w, s->chunks + c->offset, c->size);
	}
}

static void respond(const struct request *r)
{
	struct peer *p = r->peer;
	const enum fault fault =
		r->question.topic == p->topic ? p->fault : FAULT_NONE;
	uint8_t raw[ROOM];
	struct writer w;

	if (fault == FAULT_DISCONNECTS) {
		p->fault = FAULT_ABSENT;
		world.callbacks.on_peer_down(world.callbacks.context, &p->key);
	}
	if (fault == FAULT_SILENT || p->fault == FAULT_ABSENT)
		return;
	writer_init(&w, raw, sizeof(raw));
	snapshot_question_write(&w, &r->question);
	write_u8(&w, fault == FAULT_POSTPONES ? SNAPSHOT_LATER
		     : fault == FAULT_LACKS   ? SNAPSHOT_NONE
					      : SNAPSHOT_HERE);
	write_data(&w, r);
	/* In a head, this byte is part of the first chunk's hash. */
	if (fault == FAULT_CORRUPTS)
		raw[SNAPSHOT_QUESTION_BYTES + 21] ^= 1;
	world.callbacks.on_message(world.callbacks.context, &p->key,
				   WIRE_SNAPSHOT, (struct bytes){raw, w.size});
}

/* ---- Replaced functions ---- */

#define REPLACE(name) __typeof__(name) fake_##name __asm__("__wrap_" #name)

uint64_t fake_clock(void) __asm__("__wrap_clock_mono_ms");
REPLACE(ev_run);
REPLACE(net_new);
REPLACE(net_free);
REPLACE(net_send);
REPLACE(net_inflow);
REPLACE(net_peer_first);
REPLACE(net_set_validators);
REPLACE(chain_ask);
REPLACE(endpoint_survey);

uint64_t fake_clock(void)
{
	return world.now_ms;
}

int fake_ev_run(struct ev_loop *loop, int flags)
{
	(void)loop;
	(void)flags;
	world.now_ms += TURN_MS;
	for (struct peer *p = world.peers; p < world.peers + PEERS; p++) {
		if (p->is_up || p->fault == FAULT_ABSENT)
			continue;
		p->is_up = true;
		world.callbacks.on_peer_up(world.callbacks.context, &p->key);
	}
	for (size_t i = 0; i < world.queued; i++)
		respond(&world.queue[i]);
	world.queued = 0;
	return 0;
}

enum err fake_net_new(struct net **out, const struct net_config *config,
		      struct err_text *why)
{
	(void)why;
	*out = NULL;
	world.callbacks = config->callbacks;
	world.queued = 0;
	return ERR_OK;
}

void fake_net_free(struct net **net)
{
	(void)net;
}

enum err fake_net_send(struct net *net, const struct public_key *peer,
		       enum net_class class_, uint8_t kind, const void *data,
		       size_t size)
{
	struct request *request = &world.queue[world.queued++];
	struct reader r;

	(void)net;
	(void)class_;
	assert_int_equal(kind, WIRE_SNAPSHOT_REQUEST);
	assert_true(world.queued < QUEUE_MAX);
	request->peer = &world.peers[peer->b[0]];
	reader_init(&r, data, size);
	snapshot_question_read(&r, &request->question);
	return ERR_OK;
}

/* Responses arrive whole, so no transfer shows progress. */
struct transfer_sample fake_net_inflow(struct net *net,
				       const struct public_key *peer)
{
	(void)net;
	(void)peer;
	return (struct transfer_sample){.now_ms = fake_clock()};
}

uint64_t fake_net_peer_first(const struct net *net,
			     const struct public_key *peer)
{
	(void)net;
	(void)peer;
	return 1;
}

void fake_net_set_validators(struct net *net, const struct public_key *keys,
			     size_t count)
{
	(void)net;
	(void)keys;
	(void)count;
}

enum err fake_chain_ask(struct chain_blocking *c, json_t **result,
			const char *method, json_t *params,
			struct err_text *text)
{
	const char *reply = *world.replies++;

	(void)c;
	(void)method;
	json_decref(params);
	*result = reply ? json_string(reply) : NULL;
	return reply ? ERR_OK : err_set(text, ERR_CHAIN_UNREACHABLE, "refused");
}

void fake_endpoint_survey(struct endpoint_report *out, struct ev_loop *loop,
			  struct chain_rpc *rpc,
			  const struct endpoint_watch_config *config)
{
	(void)out;
	(void)loop;
	(void)rpc;
	(void)config;
	world.surveys++;
}

/* ---- Joins ---- */

static void ignore_note(void *context, const char *sentence)
{
	(void)context;
	(void)sentence;
}

static void check_progress(void *context, uint64_t had, uint64_t have,
			   uint64_t total)
{
	(void)context;
	assert_true(had < have && have <= total);
}

static void expect_in(const char *part, const char *text)
{
	if (!strstr(text, part))
		fail_msg("no \"%s\" in \"%s\"", part, text);
}

static struct join_order order_for(const char *dir)
{
	return (struct join_order){
		.data_dir = dir,
		.genesis = &world.genesis,
		.genesis_hash = GENESIS,
		.key = world.validator,
		.node = secret_key_public(world.validator),
		.patience_ms = PATIENCE_MS,
		.teller = {NULL, ignore_note, check_progress}};
}

/* Join into a new directory, which must get a store exactly on success. */
static enum err join(struct peer first, struct peer second)
{
	char dir[FILE_PATH_BYTES] = "";
	const struct join_order order = order_for(dir);

	world.peers[0] = first;
	world.peers[1] = second;
	world.peers[1].key.b[0] = 1;
	OK(file_make_folder(dir, world.dir, "node", NULL));

	const enum err e = join_run(&world.result, &order, &world.text);

	assert_int_equal(file_is_there(dir, "db/CURRENT"), e == ERR_OK);
	OK(file_remove_tree(world.dir, "node", NULL));
	return e;
}

static const struct peer ABSENT = {.fault = FAULT_ABSENT};
static const struct peer CORRECT = {.fault = FAULT_NONE};

static const struct {
	struct peer peer;
	const char *report;
} FAULTY[] = {
	{{FAULT_SILENT, SNAPSHOT_EPOCHS, .epoch = 1}, "stopped responding"},
	{{FAULT_POSTPONES, SNAPSHOT_EPOCHS, .epoch = 1},
	 "kept postponing its response"},
	{{FAULT_CORRUPTS, SNAPSHOT_OFFER}, "without a valid certificate"},
	{{.epoch = 1}, "has no proof of consensus epoch 1"},
	{{FAULT_LACKS, SNAPSHOT_HEAD}, "did not send the snapshot that it"},
	{{FAULT_POSTPONES, SNAPSHOT_HEAD}, "did not send the snapshot that it"},
	{{FAULT_CORRUPTS, SNAPSHOT_HEAD}, "sent an invalid state snapshot"},
	{{FAULT_LACKS, SNAPSHOT_CHUNK}, "repeatedly stopped serving"},
	{{FAULT_SILENT, SNAPSHOT_CHUNK}, "stopped responding"},
	{{FAULT_CORRUPTS, SNAPSHOT_CHUNK}, "sent an invalid chunk"},
	{{FAULT_DISCONNECTS, SNAPSHOT_CHUNK}, "disconnected during the"},
};
#define FAULTY_COUNT (sizeof(FAULTY) / sizeof(FAULTY[0]))

static void the_error_names_the_fault_of_the_only_peer(void **state)
{
	(void)state;
	for (size_t i = 0; i < FAULTY_COUNT; i++) {
		assert_int_equal(join(FAULTY[i].peer, ABSENT), ERR_NO_SOURCE);
		expect_in(FAULTY[i].report, world.text.text);
	}
	assert_int_equal(join(ABSENT, ABSENT), ERR_NO_SOURCE);
	assert_string_equal(world.text.text, "no peer responded");
}

static void one_correct_peer_is_enough(void **state)
{
	(void)state;
	for (size_t i = 0; i < FAULTY_COUNT; i++) {
		OK(join(FAULTY[i].peer, CORRECT));
		assert_int_equal(world.result.checkpoint.height, HEIGHT);
		assert_int_equal(world.result.peers[1].chunks +
					 world.result.peers[0].chunks,
				 world.result.chunks);
		assert_string_equal(world.result.peers[1].fault.text, "");
	}
}

static void a_chunk_list_that_nobody_serves_is_abandoned(void **state)
{
	(void)state;
	OK(join((struct peer){FAULT_POSTPONES, SNAPSHOT_CHUNK, CUT_OTHER},
		CORRECT));
	expect_in("listed different chunks", world.result.peers[0].fault.text);
	assert_int_equal(world.result.peers[1].chunks,
			 world.snapshots[CUT_USUAL].head->count);
}

static void a_peer_cannot_evade_a_trusted_checkpoint_by_silence(void **state)
{
	static const enum snapshot_topic TOPICS[] = {SNAPSHOT_OFFER,
						     SNAPSHOT_CHECKPOINT};
	struct join_order order = order_for(world.dir);

	(void)state;
	order.witnesses[0] = (struct join_witness){HEIGHT - 1, GENESIS, true};
	order.witness_count = 1;
	for (size_t i = 0; i < sizeof(TOPICS) / sizeof(TOPICS[0]); i++) {
		world.peers[0] = (struct peer){FAULT_SILENT, TOPICS[i]};
		world.peers[1] = ABSENT;
		assert_int_equal(join_run(&world.result, &order, &world.text),
				 i ? ERR_NO_SOURCE : ERR_CHECK_FAILED);
		assert_false(world.result.compared);
		assert_false(file_is_there(world.dir, "db"));
	}
}

static void a_peer_with_an_older_snapshot_is_reported(void **state)
{
	(void)state;
	OK(join((struct peer){FAULT_LACKS, SNAPSHOT_HEAD, .lags = true},
		CORRECT));
	assert_int_equal(world.result.checkpoint.height, HEIGHT);
	expect_in("offered an older snapshot",
		  world.result.peers[0].fault.text);
}

static void only_the_trusted_block_confirms_a_history(void **state)
{
	struct join_order order = order_for(world.dir);

	(void)state;
	order.compare_only = true;
	order.witnesses[0] = (struct join_witness){EARLIER.height, GENESIS};
	order.witness_count = 1;
	world.peers[1] = ABSENT;
	world.peers[0] = CORRECT;
	assert_int_equal(join_run(&world.result, &order, &world.text),
			 ERR_NO_SOURCE);
	expect_in("has a different history", world.text.text);

	/* The hash may be that of the checkpoint, so this is no conflict. */
	world.peers[0] = (struct peer){.garbles_checkpoints = true};
	assert_int_equal(join_run(&world.result, &order, &world.text),
			 ERR_CHECK_FAILED);
	expect_in("does not have the certificate yet", world.text.text);
	assert_true(world.result.inconclusive);

	block_digest(&order.witnesses[0].hash, &GENESIS, &EARLIER);
	world.peers[0] = CORRECT;
	OK(join_run(&world.result, &order, &world.text));
	assert_true(world.result.compared);
}

static void a_full_replay_needs_a_response_from_a_named_peer(void **state)
{
	struct join_order order = order_for(world.dir);

	(void)state;
	order.compare_only = order.needs_all_blocks = true;
	world.peers[0] = CORRECT;
	world.peers[1] = ABSENT;
	assert_int_equal(join_run(&world.result, &order, &world.text),
			 ERR_TIMEOUT);
	expect_in("none of the given peers responded", world.text.text);

	order.peers = (const char *const[]){"no address"};
	order.peer_count = 1;
	assert_int_equal(join_run(&world.result, &order, &world.text),
			 ERR_PEER_ADDRESS);
}

/* ---- The anchor ---- */

#define ZEROS		"00000000000000000000000000000000000000000000000000000000000000"
#define WORD(last_byte) ZEROS last_byte

static void a_faulty_chain_gives_no_anchor(void **state)
{
	static const struct {
		const char *replies[2];
		enum err error;
		const char *message;
	} CASES[] = {
		{{NULL}, ERR_CHAIN_UNREACHABLE, "from the main chain: refused"},
		{{"0x"}, ERR_CHAIN_CONTRACTS, "no gateway contract"},
		{{"0x" WORD("00")}, ERR_NOT_FOUND, "no anchor yet"},
		{{"0x" WORD("09"), NULL}, ERR_CHAIN_UNREACHABLE, "refused"},
		{{"0x" WORD("09"), "0x"}, ERR_CHAIN_CONTRACTS, "no gateway"},
		{{"0x" WORD("09"), "0x" WORD("00") WORD("00") WORD("00")},
		 ERR_CHAIN_ANSWER,
		 "did not return the anchor"},
	};
	char url[] = "http://localhost:1";
	struct config_chain chain = {.endpoints = {url, url},
				     .endpoint_count = 2};
	struct join_witness anchor = {0};

	(void)state;
	assert_int_equal(join_ask_anchor(&anchor, &chain, &world.text),
			 ERR_NOT_FOUND);
	expect_in("has no gateway", world.text.text);
	chain.contracts.gateway.b[0] = 1;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		world.replies = CASES[i].replies;
		assert_int_equal(join_ask_anchor(&anchor, &chain, &world.text),
				 CASES[i].error);
		expect_in(CASES[i].message, world.text.text);
		assert_int_equal(anchor.height, 0);
		assert_int_equal(world.surveys, i + 1);
	}
}

static int set_up(void **state)
{
	(void)state;
	(void)snprintf(world.dir, sizeof(world.dir), "/tmp/bcai-join-XXXXXX");
	world.now_ms = 1000000;
	world.validator = secret_key_new();
	world.genesis.validator_count = 1;
	world.genesis.validators[0].key = *secret_key_public(world.validator);
	world.genesis.validators[0].weight = 1;
	make_snapshot(&world.snapshots[CUT_USUAL], 400);
	make_snapshot(&world.snapshots[CUT_OTHER], 1600);
	return mkdtemp(world.dir) ? 0 : -1;
}

static int tear_down(void **state)
{
	(void)state;
	for (size_t i = 0; i < CUT_COUNT; i++)
		snapshot_head_free(&world.snapshots[i].head);
	secret_key_free(&world.validator);
	return file_remove_tree("/tmp", strrchr(world.dir, '/') + 1, NULL) !=
	       ERR_OK;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_error_names_the_fault_of_the_only_peer),
		cmocka_unit_test(one_correct_peer_is_enough),
		cmocka_unit_test(a_chunk_list_that_nobody_serves_is_abandoned),
		cmocka_unit_test(
			a_full_replay_needs_a_response_from_a_named_peer),
		cmocka_unit_test(
			a_peer_cannot_evade_a_trusted_checkpoint_by_silence),
		cmocka_unit_test(a_peer_with_an_older_snapshot_is_reported),
		cmocka_unit_test(only_the_trusted_block_confirms_a_history),
		cmocka_unit_test(a_faulty_chain_gives_no_anchor),
	};

	return crypto_init() ||
	       cmocka_run_group_tests(tests, set_up, tear_down);
}

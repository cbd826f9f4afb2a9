#include "tests/unit/support/node_fixture.h"

#include "admin/json/genesis_json.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/protocol.h"
#include "crypto/keystore.h"
#include "governance/internal.h"
#include "node/driver/receive.h"
#include "proto/codec_tx.h"
#include "tests/unit/support/batch_seal.h"

#include <ftw.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <cmocka.h>

#define PATIENCE_MS 30000u
#define AUTHOR	    HOSTS_MAX /* seed number of the account's key */

static struct secret_key *author_key(void)
{
	const uint8_t seed[SEED_BYTES] = {AUTHOR, 8};

	return secret_key_from_seed(seed);
}

static void write_genesis(struct scene *s, const uint64_t *weights,
			  size_t count, const char *path)
{
	struct genesis *g = mem_alloc(sizeof(*g));
	struct secret_key *author = author_key();

	genesis_init(g);
	memcpy(g->chain_id, "scene", 6);
	/* With a genesis of over a minute ago, a sole validator would pause. */
	g->time_ms = s->time_ms = clock_wall_ms() - 20000;
	genesis_params_fast(g);
	/* A checkpoint after each non-empty block. */
	g->network.value[NETWORK_CHECKPOINT_BLOCKS] = 1;
	/* No view times out, however busy the machine is. */
	g->network.value[NETWORK_CONSENSUS_DELTA_MS] = 60000;
	g->network.value[NETWORK_CONSENSUS_DELTA_MAX_MS] = 60000;
	for (size_t i = 0; i < count; i++)
		assert_int_equal(genesis_add_validator(g, &s->b.keys[i],
						       weights[i], "", NULL),
				 ERR_OK);
	assert_int_equal(genesis_add_account(g, secret_key_public(author),
					     1000000 * TOKEN, 0, "", NULL),
			 ERR_OK);
	genesis_hash(&s->genesis, g);
	assert_int_equal(genesis_json_write(g, path, NULL), ERR_OK);
	genesis_fini(g);
	free(g);
	secret_key_free(&author);
}

static const char *path_of(const struct scene *s, const char *name)
{
	static char path[FILE_PATH_BYTES];

	assert_int_equal(file_path(path, s->folder, name), ERR_OK);
	return path;
}

static void set(struct scene *s, const char *key, const char *value)
{
	assert_int_equal(
		config_set_value(s->config, key, value, CONFIG_FLAG, NULL),
		ERR_OK);
}

static void start(struct scene *s)
{
	char *listen = s->b.hosts[s->me].listen;
	struct err_text text = {""};

	if (node_new(&s->node, s->b.loop, config_get(s->config), NULL, &text) !=
	    ERR_OK)
		fail_msg("the node does not start: %s", text.text);
	snprintf(listen, NET_ADDRESS_BYTES, "%s",
		 net_listen_address(s->node->net));
}

void scene_restart(struct scene *s)
{
	node_free(&s->node);
	start(s);
}

struct scene *scene_new(const uint64_t *weights, size_t count, size_t me)
{
	struct scene *s = mem_alloc(sizeof(*s));
	struct signlog_identity identity;

	assert_int_equal(crypto_init(), ERR_OK);
	assert_int_equal(log_set_level("error"), ERR_OK);
	bench_init(&s->b, count + 1);
	arena_init(&s->arena, 1u << 26);
	s->me = me;
	s->text_bytes = 4;
	s->txs = 1;
	snprintf(s->folder, sizeof(s->folder), "/tmp/bcai-scene-XXXXXX");
	assert_non_null(mkdtemp(s->folder));
	write_genesis(s, weights, count, path_of(s, "genesis.json"));
	assert_int_equal(keystore_create(path_of(s, "keys"), "node",
					 s->b.hosts[me].key, NULL,
					 KEY_COST_INTERACTIVE, NULL),
			 ERR_OK);
	identity.genesis = s->genesis;
	identity.key = s->b.keys[me];
	assert_int_equal(
		signlog_create(path_of(s, "keys/sign.log"), &identity, NULL),
		ERR_OK);
	s->config = config_new();
	set(s, "data_dir", s->folder);
	set(s, "listen", "127.0.0.1:0");
	start(s);
	return s;
}

static int remove_one(const char *path, const struct stat *st, int kind,
		      struct FTW *where)
{
	(void)st;
	(void)kind;
	(void)where;
	return remove(path);
}

void scene_free(struct scene *s)
{
	node_free(&s->node);
	config_free(&s->config);
	nftw(s->folder, remove_one, 16, FTW_DEPTH | FTW_PHYS);
	arena_fini(&s->arena);
	bench_fini(&s->b);
	free(s);
}

void scene_connect(struct scene *s, size_t index)
{
	struct net_config c = bench_config(&s->b, index);
	const char *bootstrap = host_address(&s->b, s->me);

	c.genesis = s->genesis;
	c.validator_count = s->node->voters.count;
	c.bootstrap = &bootstrap;
	c.bootstrap_count = 1;
	host_start(&s->b, index, &c);
}

void scene_say(struct scene *s, size_t from, uint8_t kind, struct bytes body)
{
	assert_non_null(body.data);
	receive_message(s->node, &s->b.keys[from], kind, body);
}

static bool may_sign(struct scene *s, void *context)
{
	struct consensus_status c;

	(void)context;
	consensus_status(s->node->consensus, &c);
	return c.may_sign;
}

void scene_recall(struct scene *s)
{
	for (size_t i = 0; i < s->node->voters.count; i++) {
		if (i != s->me)
			scene_say(s, i, WIRE_RECORDS,
				  (struct bytes){(const uint8_t *)"", 0});
	}
	scene_wait(s, may_sign, NULL);
}

const char *scene_blame(struct scene *s, size_t of)
{
	static char text[ERR_TEXT_BYTES];
	struct net_peer_info list[HOSTS_MAX];
	size_t count = net_peers(s->node->net, list, HOSTS_MAX);

	text[0] = '\0';
	for (size_t i = 0; i < count && i < HOSTS_MAX; i++) {
		if (public_key_equal(&list[i].key, &s->b.keys[of]))
			snprintf(text, sizeof(text), "%s", list[i].last_error);
	}
	return text;
}

void scene_wait(struct scene *s, bool (*done)(struct scene *s, void *context),
		void *context)
{
	uint64_t end = clock_mono_ms() + PATIENCE_MS;

	while (!done(s, context)) {
		assert_true(clock_mono_ms() < end);
		/* The network's tick ends each wait. */
		ev_run(s->b.loop, EVRUN_ONCE);
	}
}

struct bytes scene_tx(struct scene *s, struct hash *id)
{
	static char text[LIMIT_SHORT_DESCRIPTION_BYTES];
	struct secret_key *author = author_key();
	const struct payload payload = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD,
			   .title = {(const uint8_t *)"Title", 5},
			   .description = {(const uint8_t *)text,
					   s->text_bytes}},
	};
	const struct codec_tx_request request = {
		.key = author,
		.genesis = &s->genesis,
		.payload = &payload,
		.nonce = s->made++,
		.valid_until_ms = clock_wall_ms() + 600000,
	};
	struct bytes raw;

	memset(text, 'x', sizeof(text));
	assert_int_equal(codec_tx_sign(&raw, id, &s->arena, &request, NULL),
			 ERR_OK);
	secret_key_free(&author);
	return raw;
}

struct bytes scene_batch(struct scene *s, uint64_t sequence,
			 struct batch_ref *ref)
{
	uint8_t *buffer = arena_alloc(&s->arena, LIMIT_BATCH_BYTES);
	struct batch_builder b;
	struct bytes body;

	assert_non_null(buffer);
	*ref = (struct batch_ref){.origin = 0, .sequence = sequence};
	batch_begin(&b, buffer, LIMIT_BATCH_BYTES, &s->genesis, 0, sequence);
	for (size_t i = 0; i < s->txs; i++) {
		struct tx tx = {0};

		tx.raw = scene_tx(s, &tx.id);
		if (s->forged && i + 1 == s->txs)
			((uint8_t *)(uintptr_t)tx.raw.data)[tx.raw.size - 1] ^=
				1;
		assert_int_equal(tx_split(&body, &tx.signature, tx.raw, NULL),
				 ERR_OK);
		if (s->newer) {
			*(uint8_t *)(uintptr_t)body.data |= 0x70;
			tx_compute_id(&tx.id, &s->genesis, body);
		}
		assert_true(batch_add(&b, &tx));
	}
	return batch_seal(&b, &ref->digest, s->b.hosts[0].key);
}

static struct bytes take(struct scene *s, const struct writer *w)
{
	uint8_t *data = arena_alloc(&s->arena, w->size);

	assert_non_null(data);
	assert_false(w->bad);
	memcpy(data, w->data, w->size);
	return (struct bytes){data, w->size};
}

void scene_block(struct scene *s, struct made_block *out,
		 const struct made_block *parent)
{
	uint8_t buffer[BLOCK_HEADER_BYTES + PAYLOAD_BYTES_MAX];
	struct block_header genesis;
	struct hash digest;
	struct writer w;

	block_genesis(&genesis, &digest, &s->genesis, s->time_ms);
	out->header = (struct block_header){
		.height = parent ? parent->header.height + 1 : 1,
		.parent = parent ? parent->digest : digest,
		.parent_view = parent ? parent->header.view : 0,
	};
	out->header.view = out->header.parent_view + 1;
	out->header.time_ms = s->time_ms + 10 * out->header.height;
	out->header.proposer =
		(uint32_t)electorate_leader(&s->node->voters, out->header.view);
	for (uint64_t i = 0; i < MADE_BATCHES; i++)
		out->batches[i] =
			scene_batch(s, MADE_BATCHES * out->header.height + i,
				    &out->refs[i]);
	payload_root(&out->header.payload, out->refs, MADE_BATCHES);
	writer_init(&w, buffer, sizeof(buffer));
	payload_write(&w, out->refs, MADE_BATCHES);
	out->payload = take(s, &w);
	writer_init(&w, buffer, sizeof(buffer));
	block_header_write(&w, &out->header);
	out->raw = take(s, &w);
	block_digest(&out->digest, &s->genesis, &out->header);
}

struct signature scene_sign(struct scene *s, size_t signer,
			    const struct statement *what)
{
	uint8_t bytes[STATEMENT_BYTES];
	struct signature signature;

	statement_bytes(bytes, &s->genesis, what);
	sign_message(&signature, s->b.hosts[signer].key, bytes, sizeof(bytes));
	return signature;
}

void scene_vote(struct scene *s, size_t from, uint32_t voter, size_t signer,
		const struct statement *what)
{
	const struct vote v = {.what = *what,
			       .voter = voter,
			       .signature = scene_sign(s, signer, what)};
	uint8_t raw[VOTE_BYTES];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	vote_write(&w, &v);
	scene_say(s, from, WIRE_VOTE, (struct bytes){raw, w.size});
}

void scene_propose(struct scene *s, size_t from, const struct made_block *b,
		   size_t signer, const struct bytes *proof)
{
	const struct statement what = {.kind = VOTE_PROPOSAL,
				       .view = b->header.view,
				       .digest = b->digest};
	const struct wire_proposal m = {
		.header = b->raw,
		.signature = scene_sign(s, signer, &what),
		.payload = b->payload,
		.proofs = proof,
		.proof_count = proof ? 1 : 0,
	};

	scene_say(s, from, WIRE_PROPOSAL, wire_encode_proposal(&s->arena, &m));
}

struct bytes scene_certificate(struct scene *s, enum vote_kind kind,
			       uint64_t view, const struct hash *digest,
			       uint32_t voters)
{
	struct signature signatures[HOSTS_MAX];
	struct certificate c = {.what = {.kind = kind, .view = view},
				.signatures = signatures};
	uint8_t buffer[CERTIFICATE_BYTES_MAX];
	struct writer w;

	if (digest)
		c.what.digest = *digest;
	for (uint32_t i = 0; i < s->node->voters.count; i++) {
		if (!(voters >> i & 1))
			continue;
		voter_set_add(&c.voters, i);
		signatures[c.count++] = scene_sign(s, i, &c.what);
	}
	writer_init(&w, buffer, sizeof(buffer));
	certificate_write(&w, &c);
	return take(s, &w);
}

void scene_tell_blocks(struct scene *s, size_t from,
		       const struct made_block *blocks, size_t count,
		       size_t batches, struct bytes certificate)
{
	struct wire_sync_block *list =
		arena_alloc(&s->arena, count * sizeof(*list));
	const struct wire_sync_blocks m = {.blocks = list,
					   .count = count,
					   .certificate = certificate,
					   .height = count};

	assert_non_null(list);
	for (size_t i = 0; i < count; i++)
		list[i] = (struct wire_sync_block){
			.header = blocks[i].raw,
			.payload = blocks[i].payload,
			.batches = blocks[i].batches,
			.batch_count = batches,
		};
	scene_say(s, from, WIRE_SYNC_BLOCKS,
		  wire_encode_sync_blocks(&s->arena, &m));
}

bool scene_tx_is_final(struct scene *s, void *id)
{
	uint64_t height;
	uint32_t index;

	return blockstore_find_tx(s->node->store, id, &height, &index) ==
	       ERR_OK;
}

bool scene_batches_are_held(struct scene *s, void *block)
{
	const struct made_block *b = block;

	for (size_t i = 0; i < MADE_BATCHES; i++) {
		const struct pooled_batch *batch =
			batchpool_find(s->node->batches, &b->refs[i].digest);

		if (!batch || batch->state != BATCH_HELD)
			return false;
	}
	return true;
}

void scene_set_protocol(const struct scene *s, uint32_t version)
{
	governance_set_protocol((struct governance *)(uintptr_t)
					ledger_governance(s->node->ledger),
				version);
}

void scene_set_weight(const struct scene *s, uint64_t weight)
{
	struct governance *g =
		(struct governance *)(uintptr_t)ledger_governance(
			s->node->ledger);

	governance_set_protocol(g, PROTOCOL_VALIDATOR_CHANGES);
	assert_int_equal(validator_plan_set(&g->settings.validators,
					    &s->b.keys[0], weight, NULL),
			 ERR_OK);
	g->settings_pending = true;
}

/* Tests of fetching checkpoint certificates that formed while the node was not
 * listening. The node requests them until it has them, whatever it already
 * knows about those checkpoints. */
#include "tests/unit/support/node_fixture.h"

#include "base/clock.h"
#include "crypto/token.h"
#include "db/checkpoint_note.h"
#include "net/codec.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define VOTERS	4u
#define ME	3u
#define PEER	0u
#define HEIGHTS 5u
#define RUN	10u
/* More than the node collects votes for at a time. */
#define MANY 70u

static const uint64_t WEIGHTS[VOTERS] = {1, 1, 1, 1};

/* A peer that has some or all of the certificates. */
struct peer {
	struct scene *s;
	struct checkpoint_vote own[MANY + 1]; /* what the node signed */
	struct bytes certificates[HEIGHTS + 1];
	bool silent[HEIGHTS + 1];
	unsigned asked[HEIGHTS + 1];
	/* Respond to requests with the votes of the other validators. */
	bool has_only_votes;
	struct hash digests[MANY + 1];
};

/* Another validator's vote for the checkpoint with this digest. */
static void vote_as(struct peer *p, uint32_t voter, uint64_t height,
		    const struct hash *digest)
{
	struct checkpoint_vote v = {
		.height = height, .digest = *digest, .voter = voter};
	uint8_t bytes[CHECKPOINT_SIGN_BYTES], raw[CHECKPOINT_VOTE_BYTES];
	struct writer w;

	checkpoint_sign_bytes(bytes, digest);
	sign_message(&v.signature, p->s->b.hosts[voter].key, bytes,
		     sizeof(bytes));
	writer_init(&w, raw, sizeof(raw));
	checkpoint_vote_write(&w, &v);
	scene_say(p->s, voter, WIRE_CHECKPOINT_VOTE,
		  (struct bytes){raw, w.size});
}

static void answer(struct host *h, const struct public_key *from, uint8_t kind,
		   struct bytes body)
{
	struct peer *p = h->hook_context;
	struct checkpoint_vote v;
	struct reader r;
	uint64_t height;

	reader_init(&r, body.data, body.size);
	if (kind == WIRE_CHECKPOINT_VOTE) {
		checkpoint_vote_read(&r, &v);
		assert_in_range(v.height, 1, MANY);
		p->own[v.height] = v;
	}
	if (kind != WIRE_CHECKPOINT_REQUEST)
		return;
	height = read_u64(&r);
	/* Two of four, so that a quorum needs the node's own vote. */
	for (uint32_t i = 0; p->has_only_votes && i < 2; i++)
		vote_as(p, i, height, &p->digests[height]);
	if (height > HEIGHTS || !p->certificates[height].data)
		return;
	p->asked[height]++;
	if (!p->silent[height])
		assert_int_equal(
			net_send(h->net, from, wire_kind_class(WIRE_CHECKPOINT),
				 WIRE_CHECKPOINT, p->certificates[height].data,
				 p->certificates[height].size),
			ERR_OK);
}

static bool is_linked(struct scene *s, void *context)
{
	(void)context;
	return net_peer_is_up(s->node->net, &s->b.keys[PEER]) &&
	       net_peer_is_up(s->b.hosts[PEER].net, &s->b.keys[ME]);
}

static void link_peer(struct peer *p)
{
	scene_connect(p->s, PEER);
	p->s->b.hosts[PEER].hook = answer;
	p->s->b.hosts[PEER].hook_context = p;
	scene_wait(p->s, is_linked, NULL);
}

static void restart(struct peer *p)
{
	host_stop(&p->s->b.hosts[PEER]);
	scene_restart(p->s);
	link_peer(p);
}

static bool is_applied(struct scene *s, void *context)
{
	const uint64_t *height = context;

	return s->node->commit.durable_height == *height &&
	       !ledger_checkpoint_is_due(s->node->ledger);
}

static void import_blocks(struct scene *s, uint64_t count)
{
	struct made_block b[RUN + 1];
	size_t last = 0;

	for (uint64_t height = 1; height <= count; height++) {
		size_t i = 1 + (height - 1) % RUN;

		if (i == 1)
			b[0] = b[last];
		scene_block(s, &b[i], height > 1 ? &b[i - 1] : NULL);
		last = i;
		if (i < RUN && height < count)
			continue;
		scene_tell_blocks(s, PEER, &b[1], i, MADE_BATCHES,
				  scene_certificate(s, VOTE_FINALIZE,
						    b[i].header.view,
						    &b[i].digest, 0x7));
		scene_wait(s, is_applied, &height);
		arena_reset(&s->arena);
	}
}

static bool has(struct scene *s, struct store_key key, struct bytes *value)
{
	uint8_t *raw;
	size_t size;

	if (blockstore_get(s->node->store, &key, &raw, &size) != ERR_OK)
		return false;
	if (value)
		*value = (struct bytes){raw, size};
	else
		free(raw);
	return true;
}

static bool has_all(struct scene *s, void *context)
{
	(void)context;
	for (uint64_t h = 1; h <= HEIGHTS; h++) {
		if (!has(s, key_checkpoint(h), NULL) ||
		    has(s, key_missing_checkpoint(h), NULL))
			return false;
	}
	return true;
}

static bool has_votes(struct scene *s, void *context)
{
	const struct peer *p = context;

	(void)s;
	for (uint64_t h = 1; h <= HEIGHTS; h++) {
		if (p->own[h].height == 0)
			return false;
	}
	return true;
}

/* All other validators sign the checkpoints that the node signed. */
static void certify(struct peer *p)
{
	for (uint64_t h = 1; h <= HEIGHTS; h++) {
		for (uint32_t voter = 0; voter < ME; voter++)
			vote_as(p, voter, h, &p->own[h].digest);
	}
}

/* Start a node and a peer that both have all certificates. */
static struct peer *start(void)
{
	struct peer *p = calloc(1, sizeof(*p));

	p->s = scene_new(WEIGHTS, VOTERS, ME);
	link_peer(p);
	import_blocks(p->s, HEIGHTS);
	scene_wait(p->s, has_votes, p);
	certify(p);
	scene_wait(p->s, has_all, NULL);
	for (uint64_t h = 1; h <= HEIGHTS; h++)
		assert_true(has(p->s, key_checkpoint(h), &p->certificates[h]));
	return p;
}

static void end(struct peer *p)
{
	for (uint64_t h = 1; h <= HEIGHTS; h++)
		free((void *)p->certificates[h].data);
	scene_free(p->s);
	free(p);
}

static void change(struct scene *s, struct store_key key,
		   const struct hash *value)
{
	const struct store_batch *batches[1];
	struct store_batch b;

	store_batch_init(&b);
	if (value)
		blockstore_put(&b, &key, value->b, HASH_BYTES);
	else
		store_batch_delete(&b, key.data, key.size);
	batches[0] = &b;
	assert_int_equal(store_write(s->node->store, batches, 1, true, NULL),
			 ERR_OK);
	store_batch_fini(&b);
}

/* Replace the certificate at this height by a note of `own`. */
static void put_note(struct scene *s, const struct checkpoint *own,
		     const struct secret_key *key)
{
	struct checkpoint_vote vote;
	struct store_batch b;
	const struct store_batch *batches[] = {&b};

	change(s, key_checkpoint(own->height), NULL);
	store_batch_init(&b);
	if (key)
		checkpoint_vote_sign(&vote, key, 0, &s->genesis, own);
	checkpoint_note_put(&b, &s->genesis, own, key ? &vote.signature : NULL);
	assert_int_equal(store_write(s->node->store, batches, 1, true, NULL),
			 ERR_OK);
	store_batch_fini(&b);
}

static struct checkpoint record_of(struct bytes certificate)
{
	struct checkpoint c;
	struct reader r;

	reader_init(&r, certificate.data, certificate.size);
	checkpoint_read(&r, &c);
	return c;
}

static bool is_noted(struct scene *s, void *context)
{
	(void)context;
	return has(s, key_missing_checkpoint(0), NULL);
}

static void gaps_of_a_store_without_notes_are_found_and_filled(void **state)
{
	struct peer *p = start();

	(void)state;
	scene_wait(p->s, is_noted, NULL);
	for (uint64_t h = 1; h <= HEIGHTS; h++) {
		if (h != 2)
			change(p->s, key_checkpoint(h), NULL);
	}
	change(p->s, key_missing_checkpoint(0), NULL);
	restart(p);
	scene_wait(p->s, has_all, NULL);
	for (uint64_t h = 1; h <= HEIGHTS; h++)
		assert_int_equal(p->asked[h] > 0, h != 2);
	end(p);
}

static bool was_asked_for_first(struct scene *s, void *context)
{
	const struct peer *p = context;

	(void)s;
	return p->asked[1] >= 2;
}

static bool has_third(struct scene *s, void *context)
{
	(void)context;
	return has(s, key_checkpoint(3), NULL);
}

static void an_unavailable_certificate_blocks_no_other(void **state)
{
	struct peer *p = start();
	const struct hash unknown = {{0}};

	(void)state;
	p->silent[1] = true;
	change(p->s, key_checkpoint(1), NULL);
	change(p->s, key_missing_checkpoint(1), &unknown);
	change(p->s, key_checkpoint(3), NULL);
	change(p->s, key_missing_checkpoint(3), &unknown);
	restart(p);
	/* It is requested again after the others. */
	scene_wait(p->s, was_asked_for_first, p);
	assert_true(p->asked[3] > 0);
	scene_wait(p->s, has_third, NULL);
	assert_false(has(p->s, key_checkpoint(1), NULL));
	p->silent[1] = false;
	scene_wait(p->s, has_all, NULL);
	end(p);
}

static bool is_over(struct scene *s, void *context)
{
	const uint64_t *at_ms = context;

	(void)s;
	return clock_mono_ms() >= *at_ms;
}

static bool was_asked_twice(struct scene *s, void *context)
{
	const struct peer *p = context;

	(void)s;
	return p->asked[1] >= 2;
}

static void an_unavailable_certificate_is_requested_less_often(void **state)
{
	struct peer *p = start();
	const struct checkpoint first = record_of(p->certificates[1]);
	uint64_t at_ms;

	(void)state;
	p->silent[1] = true;
	put_note(p->s, &first, p->s->b.hosts[ME].key);
	restart(p);
	scene_wait(p->s, was_asked_for_first, p);
	at_ms = clock_mono_ms() + 5000;
	scene_wait(p->s, was_asked_twice, p);
	scene_wait(p->s, is_over, &at_ms);
	assert_int_equal(p->asked[1], 2);
	end(p);
}

static bool has_stopped(struct scene *s, void *context)
{
	(void)context;
	return node_stopped_by(s->node) != ERR_OK;
}

/* A certificate signed by a quorum for the right block, but for another
 * state. */
static struct bytes forge(struct peer *p, uint64_t height, bool other_block)
{
	static uint8_t raw[CHECKPOINT_CERTIFICATE_BYTES_MAX];
	struct signature signatures[VOTERS];
	struct checkpoint_certificate c;
	struct writer w;
	struct reader r;

	reader_init(&r, p->certificates[height].data,
		    p->certificates[height].size);
	checkpoint_certificate_read(&r, &c);
	c.checkpoint.state_root.b[0] ^= 1;
	c.checkpoint.block.b[0] ^= other_block;
	memset(&c.voters, 0, sizeof(c.voters));
	c.signatures = signatures;
	for (c.count = 0; c.count < ME; c.count++) {
		struct checkpoint_vote v;

		checkpoint_vote_sign(&v, p->s->b.hosts[c.count].key, c.count,
				     &p->s->genesis, &c.checkpoint);
		voter_set_add(&c.voters, c.count);
		signatures[c.count] = v.signature;
	}
	writer_init(&w, raw, sizeof(raw));
	checkpoint_certificate_write(&w, &c);
	return (struct bytes){raw, w.size};
}

static void a_certificate_must_match_the_local_checkpoint(void **state)
{
	const struct hash unknown = {{0}};

	(void)state;
	for (unsigned knows = 0; knows < 2; knows++) {
		struct peer *p = start();
		struct bytes right = p->certificates[2];

		change(p->s, key_checkpoint(2), NULL);
		change(p->s, key_missing_checkpoint(2),
		       knows ? &p->own[2].digest : &unknown);
		p->certificates[2] = forge(p, 2, !knows);
		restart(p);
		scene_wait(p->s, has_stopped, NULL);
		assert_int_equal(node_stopped_by(p->s->node),
				 ERR_ROOT_DIVERGED);
		assert_false(has(p->s, key_checkpoint(2), NULL));
		p->certificates[2] = right;
		end(p);
	}
}

static bool has_first_notes(struct scene *s, void *context)
{
	(void)context;
	return has(s, key_missing_checkpoint(MANY - 64), NULL);
}

static void a_locally_computed_checkpoint_is_remembered(void **state)
{
	struct peer *p = calloc(1, sizeof(*p));
	struct bytes noted = {NULL, 0};

	(void)state;
	p->s = scene_new(WEIGHTS, VOTERS, ME);
	link_peer(p);
	import_blocks(p->s, MANY);
	scene_wait(p->s, has_first_notes, NULL);
	scene_wait(p->s, has_votes, p);
	for (uint64_t h = 1; h <= HEIGHTS; h++) {
		assert_true(has(p->s, key_missing_checkpoint(h), &noted));
		/* Earlier releases read the digest from the start. */
		assert_true(noted.size >= HASH_BYTES);
		assert_memory_equal(noted.data, p->own[h].digest.b, HASH_BYTES);
		free((void *)noted.data);
	}
	scene_free(p->s);
	free(p);
}

/* A node that has voted on `count` checkpoints, none of which is certified. */
static struct peer *start_uncertified(uint64_t count)
{
	struct peer *p = calloc(1, sizeof(*p));

	p->s = scene_new(WEIGHTS, VOTERS, ME);
	import_blocks(p->s, count);
	scene_restart(p->s);
	for (uint64_t h = 1; h <= count; h++) {
		struct checkpoint_note note;

		assert_true(checkpoint_note_get(p->s->node->store, &note,
						&p->s->genesis, h));
		p->digests[h] = note.digest;
	}
	p->has_only_votes = true;
	return p;
}

static bool has_many(struct scene *s, void *context)
{
	(void)context;
	for (uint64_t h = 1; h <= MANY; h++) {
		if (!has(s, key_checkpoint(h), NULL))
			return false;
	}
	return true;
}

static void checkpoints_open_at_a_restart_are_certified_by_votes(void **state)
{
	struct peer *p = start_uncertified(MANY);

	(void)state;
	link_peer(p);
	scene_wait(p->s, has_many, NULL);
	end(p);
}

static bool has_sent_first_vote(struct scene *s, void *context)
{
	const struct peer *p = context;

	(void)s;
	return p->own[1].height == 1;
}

static void a_request_without_a_certificate_gets_the_stored_vote(void **state)
{
	static const uint8_t FIRST[8] = {[7] = 1};
	struct peer *p = start_uncertified(2);

	(void)state;
	p->has_only_votes = false;
	link_peer(p);
	scene_say(p->s, PEER, WIRE_CHECKPOINT_REQUEST,
		  (struct bytes){FIRST, sizeof(FIRST)});
	scene_wait(p->s, has_sent_first_vote, p);
	assert_true(hash_equal(&p->own[1].digest, &p->digests[1]));
	assert_int_equal(checkpoint_vote_verify(&p->own[1], &p->s->node->voters,
						drive_verify, NULL),
			 ERR_OK);
	end(p);
}

/* Earlier releases left a digest, zeros or no note at all. */
static void votes_that_were_never_stored_are_recomputed(void **state)
{
	struct peer *p = start_uncertified(HEIGHTS);
	const struct hash unknown = {{0}};

	(void)state;
	change(p->s, key_missing_checkpoint(1), &p->digests[1]);
	change(p->s, key_missing_checkpoint(2), NULL);
	change(p->s, key_missing_checkpoint(3), &unknown);
	change(p->s, key_missing_checkpoint(4), NULL);
	scene_restart(p->s);
	link_peer(p);
	scene_wait(p->s, has_all, NULL);
	end(p);
}

static bool has_sent_second_vote(struct scene *s, void *context)
{
	const struct peer *p = context;

	(void)s;
	return p->own[2].height == 2;
}

/* A backup can contain any note. */
static void a_note_of_another_key_is_not_voted_for(void **state)
{
	static const uint8_t FIRST[8] = {[7] = 1};
	struct peer *p = start_uncertified(2);
	struct checkpoint_note note;

	(void)state;
	assert_true(checkpoint_note_get(p->s->node->store, &note,
					&p->s->genesis, 1));
	note.record.state_root.b[0] ^= 1;
	put_note(p->s, &note.record, p->s->b.hosts[PEER].key);
	p->has_only_votes = false;
	link_peer(p);
	scene_say(p->s, PEER, WIRE_CHECKPOINT_REQUEST,
		  (struct bytes){FIRST, sizeof(FIRST)});
	/* The vote for the newest checkpoint is repeated after any response. */
	p->own[2].height = 0;
	scene_wait(p->s, has_sent_second_vote, p);
	assert_int_equal(p->own[1].height, 0);
	end(p);
}

static void no_second_checkpoint_is_signed_for_one_height(void **state)
{
	struct peer *p = start_uncertified(1);
	struct checkpoint_note note;

	(void)state;
	assert_true(checkpoint_note_get(p->s->node->store, &note,
					&p->s->genesis, 1));
	note.record.state_root.b[0] ^= 1;
	put_note(p->s, &note.record, p->s->b.hosts[ME].key);
	scene_wait(p->s, has_stopped, NULL);
	assert_int_equal(node_stopped_by(p->s->node), ERR_ROOT_DIVERGED);
	end(p);
}

/* The key in the simulated token, or NULL while the token is removed. */
static const struct secret_key *_Atomic token_key;

__typeof__(token_read_pin) read_no_pin __asm__("__wrap_token_read_pin");
__typeof__(token_sign_often) sign_in_token __asm__("__wrap_token_sign_often");

enum err read_no_pin(struct passphrase **out, const char *file,
		     struct err_text *text)
{
	(void)file;
	(void)text;
	*out = NULL;
	return ERR_OK;
}

enum err sign_in_token(struct signature *out, const struct key_info *key,
		       const struct passphrase *pin, struct bytes message,
		       struct err_text *text)
{
	const struct secret_key *secret = atomic_load(&token_key);

	(void)key;
	(void)pin;
	if (!secret)
		return err_set(text, ERR_TOKEN, "the token is removed");
	sign_message(out, secret, message.data, message.size);
	return ERR_OK;
}

/* Restart with the node key in the token, and with a new transport key. */
static void attach_token(struct scene *s)
{
	struct secret_key *transport = secret_key_new();
	struct key_info info = {.kind = KEY_ED25519,
				.public_key = s->b.keys[s->me],
				.token = "pkcs11:object=node?module-name=test"};
	char keys[FILE_PATH_BYTES];

	assert_int_equal(file_path(keys, s->folder, "keys"), ERR_OK);
	assert_int_equal(transport_cert_issue(&info.cert, s->b.hosts[s->me].key,
					      secret_key_public(transport),
					      clock_wall_ms(), NULL),
			 ERR_OK);
	assert_int_equal(
		keystore_attach_node(keys, &info, transport, true, NULL),
		ERR_OK);
	secret_key_free(&transport);
	scene_restart(s);
}

/* A node whose token has signed none of its checkpoints. */
static struct peer *start_without_token(void)
{
	struct peer *p = calloc(1, sizeof(*p));

	atomic_store(&token_key, NULL);
	p->s = scene_new(WEIGHTS, VOTERS, ME);
	attach_token(p->s);
	import_blocks(p->s, HEIGHTS);
	scene_restart(p->s);
	return p;
}

/* Two other validators keep voting, so a quorum needs the node's vote. */
static bool is_third_certified(struct scene *s, void *peer)
{
	struct checkpoint_note note;

	for (uint64_t h = 2; h <= 3; h++) {
		if (!checkpoint_note_get(s->node->store, &note, &s->genesis, h))
			continue;
		vote_as(peer, 0, h, &note.digest);
		vote_as(peer, 1, h, &note.digest);
	}
	return has_third(s, NULL);
}

static void a_token_signs_after_a_restart_without_old_blocks(void **state)
{
	struct peer *p = start_without_token();

	(void)state;
	commit_set_base(p->s->node, 1);
	atomic_store(&token_key, p->s->b.hosts[ME].key);
	scene_wait(p->s, is_third_certified, p);
	assert_true(has(p->s, key_checkpoint(2), NULL));
	end(p);
}

static void an_attestation_binds_its_record_and_transport_key(void **state)
{
	struct peer *p = start_without_token();
	struct checkpoint_note note, altered;

	(void)state;
	assert_true(checkpoint_note_get(p->s->node->store, &note,
					&p->s->genesis, 1));
	assert_true(checkpoint_note_is_attested(&note, p->s->node->key));
	assert_false(checkpoint_note_is_signed(&note, &p->s->b.keys[ME]));
	altered = note;
	altered.digest.b[0] ^= 1;
	assert_false(checkpoint_note_is_attested(&altered, p->s->node->key));
	attach_token(p->s);
	assert_false(checkpoint_note_is_attested(&note, p->s->node->key));
	end(p);
}

static void note_certificate(struct host *h, const struct public_key *from,
			     uint8_t kind, struct bytes body)
{
	(void)from;
	if (kind == WIRE_CHECKPOINT)
		*(uint64_t *)h->hook_context = record_of(body).height;
}

static bool has_observer(struct scene *s, void *context)
{
	(void)context;
	return net_peer_is_up(s->node->net, &s->b.keys[VOTERS]);
}

static bool is_set(struct scene *s, void *height)
{
	(void)s;
	return *(uint64_t *)height > 0;
}

static void an_early_request_of_an_observer_is_served_later(void **state)
{
	static const uint8_t SECOND[8] = {[7] = 2};
	struct peer *p = calloc(1, sizeof(*p));
	uint64_t received = 0;

	(void)state;
	p->s = scene_new(WEIGHTS, VOTERS, ME);
	link_peer(p);
	scene_connect(p->s, VOTERS);
	p->s->b.hosts[VOTERS].hook = note_certificate;
	p->s->b.hosts[VOTERS].hook_context = &received;
	scene_wait(p->s, has_observer, NULL);
	import_blocks(p->s, HEIGHTS);
	scene_wait(p->s, has_votes, p);
	scene_say(p->s, VOTERS, WIRE_CHECKPOINT_REQUEST,
		  (struct bytes){SECOND, sizeof(SECOND)});
	certify(p);
	scene_wait(p->s, is_set, &received);
	assert_int_equal(received, 2);
	end(p);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			gaps_of_a_store_without_notes_are_found_and_filled),
		cmocka_unit_test(an_unavailable_certificate_blocks_no_other),
		cmocka_unit_test(
			an_unavailable_certificate_is_requested_less_often),
		cmocka_unit_test(a_certificate_must_match_the_local_checkpoint),
		cmocka_unit_test(a_locally_computed_checkpoint_is_remembered),
		cmocka_unit_test(
			checkpoints_open_at_a_restart_are_certified_by_votes),
		cmocka_unit_test(
			a_request_without_a_certificate_gets_the_stored_vote),
		cmocka_unit_test(
			an_early_request_of_an_observer_is_served_later),
		cmocka_unit_test(votes_that_were_never_stored_are_recomputed),
		cmocka_unit_test(a_note_of_another_key_is_not_voted_for),
		cmocka_unit_test(no_second_checkpoint_is_signed_for_one_height),
		cmocka_unit_test(
			a_token_signs_after_a_restart_without_old_blocks),
		cmocka_unit_test(
			an_attestation_binds_its_record_and_transport_key),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

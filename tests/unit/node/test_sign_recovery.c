/* Tests of a node that requests its signing history and finds another process
 * with the same key. SPEC wire 5.6. */
#include "tests/unit/support/node_fixture.h"

#include "crypto/keystore.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static const uint64_t FOUR[] = {1, 1, 1, 1};

/* The last message of one kind that validator 1 received. */
struct heard {
	uint8_t body[256];
	size_t size;
};
static struct heard heard[256];

static void hear(struct host *h, const struct public_key *peer, uint8_t kind,
		 struct bytes body)
{
	(void)h;
	(void)peer;
	heard[kind].size = body.size;
	if (body.size <= sizeof(heard[kind].body) && body.size > 0)
		memcpy(heard[kind].body, body.data, body.size);
}

static bool has_heard(struct scene *s, void *kind)
{
	(void)s;
	return heard[*(uint8_t *)kind].size > 0;
}

static void wait_for(struct scene *s, uint8_t kind)
{
	scene_wait(s, has_heard, &kind);
}

static struct scene *meet(void)
{
	struct scene *s = scene_new(FOUR, 4, 0);

	memset(heard, 0, sizeof(heard));
	s->b.hosts[1].hook = hear;
	scene_connect(s, 1);
	wait_for(s, WIRE_RECALL);
	return s;
}

static struct bytes call(uint8_t out[256], uint32_t voter, uint8_t instance)
{
	struct writer w;

	writer_init(&w, out, 256);
	write_u32(&w, voter);
	for (unsigned i = 0; i < INSTANCE_BYTES; i++)
		write_u8(&w, instance);
	write_u32(&w, 0);
	write_u64(&w, 0);
	return (struct bytes){out, w.size};
}

/* The response of the process with `signer`'s key to the given instance. */
static struct bytes alive(struct scene *s, uint8_t out[256], size_t signer,
			  const uint8_t *instance)
{
	struct signature signature;
	struct hasher h;
	struct hash digest;
	struct writer w;

	hasher_init(&h, "bcai-gov/alive/1");
	hasher_add(&h, s->genesis.b, HASH_BYTES);
	hasher_add(&h, instance, INSTANCE_BYTES);
	hasher_final(&h, &digest);
	sign_message(&signature, s->b.hosts[signer].key, digest.b, HASH_BYTES);
	writer_init(&w, out, 256);
	write_u32(&w, 0);
	write_bytes(&w, instance, INSTANCE_BYTES);
	write_bytes(&w, signature.b, SIGNATURE_BYTES);
	return (struct bytes){out, w.size};
}

static void a_recovery_request_gets_a_response(void **state)
{
	struct scene *s = meet();
	uint8_t body[256];
	struct bytes sent = call(body, 1, 7);

	(void)state;
	heard[WIRE_RECALL].size = 0;
	scene_say(s, 1, WIRE_RECALL, sent);
	wait_for(s, WIRE_RECALL);
	while (heard[WIRE_RECALL].body[3] != 1) {
		heard[WIRE_RECALL].size = 0;
		wait_for(s, WIRE_RECALL);
	}
	assert_memory_equal(heard[WIRE_RECALL].body, sent.data, sent.size);
	scene_free(s);
}

static void the_process_that_starts_second_is_notified(void **state)
{
	struct scene *s = meet();
	uint8_t body[256], expected[256];
	uint8_t later[INSTANCE_BYTES];
	struct bytes answer;

	(void)state;
	memset(later, 0xff, sizeof(later));
	answer = alive(s, expected, 0, later);
	scene_say(s, 1, WIRE_RECALL, call(body, 0, 0xff));
	wait_for(s, WIRE_ALIVE);
	assert_int_equal(heard[WIRE_ALIVE].size, answer.size);
	assert_memory_equal(heard[WIRE_ALIVE].body, expected, answer.size);
	assert_int_equal(s->node->stopped_by, ERR_OK);
	scene_free(s);
}

static void a_notice_waits_for_its_signature(void **state)
{
	const struct key_info info = {.token = "pkcs11:token=absent"};
	const uint8_t seed[SEED_BYTES] = {1};
	struct secret_key *key = secret_key_with_transport(&info, seed);
	struct scene *s = meet();
	const struct signer_config without_pin = {
		.loop = s->b.loop, .key = key, .pin_file = ""};
	struct signer *working = s->node->signer;
	uint8_t body[256];

	(void)state;
	assert_int_equal(signer_new(&s->node->signer, &without_pin, NULL),
			 ERR_OK);
	sign_recovery_on_question(s->node, &s->b.keys[1], call(body, 0, 0xff));
	assert_true(s->node->recall.alive.is_pending);
	signer_free(&s->node->signer);
	s->node->signer = working;
	sign_recovery_on_signature(s->node);
	wait_for(s, WIRE_ALIVE);
	assert_false(s->node->recall.alive.is_pending);
	secret_key_free(&key);
	scene_free(s);
}

static void the_process_that_started_second_notifies_nobody(void **state)
{
	struct scene *s = meet();
	uint8_t body[256];

	(void)state;
	scene_say(s, 1, WIRE_RECALL, call(body, 0, 0));
	bench_sleep(&s->b, 50);
	assert_int_equal(heard[WIRE_ALIVE].size, 0);
	scene_free(s);
}

static void only_a_live_process_with_the_key_stops_another(void **state)
{
	const uint8_t earlier[INSTANCE_BYTES] = {1};
	struct scene *s = meet();
	uint8_t body[256];

	(void)state;
	scene_say(s, 1, WIRE_ALIVE,
		  alive(s, body, 1, s->node->recall.instance));
	scene_say(s, 1, WIRE_ALIVE, alive(s, body, 0, earlier));
	assert_int_equal(s->node->stopped_by, ERR_OK);
	scene_say(s, 1, WIRE_ALIVE,
		  alive(s, body, 0, s->node->recall.instance));
	assert_int_equal(s->node->stopped_by, ERR_KEY_ELSEWHERE);
	scene_free(s);
}

TEST_SUITE(test_sign_recovery)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_recovery_request_gets_a_response),
		cmocka_unit_test(a_notice_waits_for_its_signature),
		cmocka_unit_test(the_process_that_starts_second_is_notified),
		cmocka_unit_test(
			the_process_that_started_second_notifies_nobody),
		cmocka_unit_test(
			only_a_live_process_with_the_key_stops_another),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* What is told of chains while validators change. */
#include "tests/unit/support/talkative_fixture.h"

static json_t *ask(struct fake *f, struct admin_client *c, const char *method,
		   const char *params)
{
	json_t *answer, *result;
	char line[256];

	snprintf(line, sizeof(line),
		 "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\","
		 "\"params\":{%s}}\n",
		 method, params);
	say(c, line);
	answer = hear(f, c);
	result = json_incref(json_object_get(answer, "result"));
	assert_non_null(result);
	json_decref(answer);
	return result;
}

static void assert_signed(const json_t *o, const char *weight,
			  const char *needed)
{
	const json_t *s = json_object_get(o, "signed");

	assert_string_equal(json_get_text(s, "weight"), weight);
	assert_string_equal(json_get_text(s, "needed"), needed);
}

static void assert_batch(struct fake *f, struct admin_client *c,
			 const char *nonce, const char *weight,
			 const char *needed)
{
	char params[64];
	json_t *o;

	snprintf(params, sizeof(params), "\"chain\":%u,\"nonce\":%s",
		 TALKATIVE_CHAIN, nonce);
	o = ask(f, c, "execution.show", params);
	assert_signed(o, weight, needed);
	json_decref(o);
}

static void assert_rotation(struct fake *f, struct admin_client *c,
			    bool certified, const char *weight, size_t missing)
{
	json_t *chains = ask(f, c, "chain.status", "");
	const json_t *list =
		json_object_get(json_array_get(chains, 0), "rotations");
	const json_t *r = json_array_get(list, 0);

	assert_int_equal(json_array_size(list), 1);
	assert_string_equal(json_get_text(r, "epoch"), "2");
	assert_int_equal(json_get_flag(r, "certified"), certified);
	assert_int_equal(json_array_size(json_object_get(r, "missing")),
			 missing);
	assert_signed(r, weight, "1");
	json_decref(chains);
}

/* The first that is shown from this epoch on; 0: none is. */
static uint64_t first_rotation(struct fake *f, struct admin_client *c,
			       const char *from)
{
	json_t *chains = ask(f, c, "chain.status", from);
	const json_t *list =
		json_object_get(json_array_get(chains, 0), "rotations");
	uint64_t epoch = 0;

	if (json_array_size(list) > 0)
		assert_true(json_get_u64(
			json_object_get(json_array_get(list, 0), "epoch"),
			&epoch));
	json_decref(chains);
	return epoch;
}

static void what_was_signed_is_shown_by_the_weights_of_then(void **state)
{
	struct fake *f = talkative_open();
	struct admin_client *c;

	(void)state;
	history_begin();
	history_go_on();
	c = connect_to(f, f->path);
	assert_batch(f, c, "0", "1", "1");
	assert_batch(f, c, "1", "1", "1");
	assert_rotation(f, c, false, "0", 1);
	history_turn();
	/* One is settled; the other has to be signed anew. */
	assert_batch(f, c, "0", "1", "1");
	assert_batch(f, c, "1", "0", "2");
	assert_rotation(f, c, true, "1", 0);
	assert_int_equal(first_rotation(f, c, "\"rotation\":1"), 2);
	assert_int_equal(first_rotation(f, c, "\"rotation\":2"), 2);
	assert_int_equal(first_rotation(f, c, "\"rotation\":3"), 0);
	admin_client_close(&c);
	talkative_close(f);
	history_end();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			what_was_signed_is_shown_by_the_weights_of_then),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

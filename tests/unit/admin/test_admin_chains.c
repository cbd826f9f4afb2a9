/* Tests of RPC results that change over time: those about EVM chains during
 * validator set changes, and the wording of a proposal's reason. */
#include "tests/unit/support/talkative_fixture.h"

#include "admin/proven/compare.h"
#include "governance/internal.h"
#include "ledger/ledger.h"
#include "tests/unit/support/suite.h"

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

/* The first rotation listed from this epoch on, or 0 if there is none. */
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

static void signatures_are_shown_with_the_weights_of_their_epoch(void **state)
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
	/* One chain batch is settled; the other must be signed again. */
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

static void assert_reason(struct fake *f, struct admin_client *c,
			  const char *params, const char *reason)
{
	json_t *o = ask(f, c, "proposal.get", params);

	assert_string_equal(json_get_text(o, "reason"), reason);
	json_decref(o);
}

static void a_reason_is_the_same_with_a_proof(void **state)
{
	const char *text = proposal_reason_text(REASON_NOT_APPROVED);
	struct fake *f = talkative_open();
	struct admin_client *c;
	struct proposal *p, original;

	(void)state;
	history_begin();
	history_go_on();
	c = connect_to(f, f->path);
	/* Set the outcome directly instead of staging a history. */
	p = &entry_of(ledger_governance(TALKATIVE.ledger(f)), 1)->p;
	original = *p;
	p->state = STATE_REJECTED;
	p->reason = REASON_NOT_APPROVED;
	assert_reason(f, c, "\"proposal\":1,\"proof\":true", text);
	assert_reason(f, c, "\"proposal\":1", text);
	*p = original;
	admin_client_close(&c);
	talkative_close(f);
	history_end();
}

/* Whether a client accepts the reason `returned` if the proof shows `proven`.
 */
static bool accepts(enum proposal_state state, const char *proven,
		    const char *returned)
{
	const char *name = proposal_state_name(state);
	json_t *expected = json_pack("{ssss}", "state", name, "reason", proven);
	json_t *response =
		json_pack("{ssss}", "state", name, "reason", returned);
	struct err_text text = {""};
	const bool differs = answer_differs(response, expected, &text);

	if (differs)
		assert_non_null(strstr(text.text, "reason: the node returned"));
	json_decref(expected);
	json_decref(response);
	return !differs;
}

static void a_client_compares_only_the_words_of_people(void **state)
{
	(void)state;
	assert_true(accepts(STATE_REJECTED,
			    proposal_reason_text(REASON_NOT_APPROVED),
			    "in other words"));
	assert_true(accepts(STATE_CANCELLED, "I withdraw", "I withdraw"));
	assert_false(accepts(STATE_CANCELLED, "I withdraw", "in other words"));
	assert_false(accepts(STATE_VOTING, "", "in other words"));
}

TEST_SUITE(test_admin_chains)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			signatures_are_shown_with_the_weights_of_their_epoch),
		cmocka_unit_test(a_reason_is_the_same_with_a_proof),
		cmocka_unit_test(a_client_compares_only_the_words_of_people),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

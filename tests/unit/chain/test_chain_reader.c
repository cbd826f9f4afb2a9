/* The decoders of view functions and logs, and the search of logs against
 * simulated RPC endpoints. */
#include "chain/answer.h"
#include "chain/artefacts.h"
#include "chain/log_scan.h"
#include "chain/values.h"
#include "chain/views.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define COUNT(array) (sizeof(array) / sizeof(*(array)))
#define WORDS(...)                                                             \
	words((const uint64_t[]){__VA_ARGS__},                                 \
	      sizeof((const uint64_t[]){__VA_ARGS__}) / sizeof(uint64_t))
#define EVENT  "LimitSet(address,uint256)"
#define REVERT "execution reverted"

static const struct evm_address GATEWAY = {{7}};

static json_t *words(const uint64_t *numbers, size_t count)
{
	struct hash all[16];

	for (size_t i = 0; i < count; i++)
		all[i] = abi_number_word(numbers[i]);
	return json_data(all, count * HASH_BYTES);
}

static json_t *error_result(const char *message)
{
	const struct chain_request request = {.count = 1, .url = "http://e"};
	struct chain_answer answer;
	json_t *result;
	char body[200];

	snprintf(body, sizeof(body),
		 "[{\"id\":1,\"error\":{\"code\":-32000,\"message\":\"%s\"}}]",
		 message);
	chain_answer_read(&answer, &request, 200, body, strlen(body));
	result = json_incref(json_array_get(answer.results, 0));
	chain_answer_free(&answer);
	return result;
}

/* ---- Views ---- */

static json_t *state_results(uint64_t version)
{
	return json_pack(
		"[oooooooo]", WORDS(99),
		version > 1 ? WORDS(version) : error_result(REVERT),
		version > 2 ? WORDS(21, 22, 23, 24) : error_result(REVERT),
		version > 2 ? WORDS(31, 1, 33, 34, 35) : error_result(REVERT),
		version > 1 ? WORDS(11, 12, 13, 14, 15, 16, 17)
			    : error_result(REVERT),
		WORDS(11), WORDS(12), WORDS(13));
}

static void every_gateway_version_is_decoded(void **state)
{
	struct gateway_state s;

	(void)state;
	for (uint64_t version = 1; version <= 3; version++) {
		json_t *results = state_results(version);

		assert_int_equal(view_state(&s, results, NULL), ERR_OK);
		assert_int_equal(s.version, version);
		assert_int_equal(abi_word_number(&s.members), 99);
		assert_int_equal(s.at.next_nonce, 11);
		assert_int_equal(s.at.last_anchor, 12);
		assert_int_equal(s.at.epoch, 13);
		assert_int_equal(s.at.settled, version > 1 ? 14 : 11);
		assert_int_equal(s.at.held, version > 1 ? 15 : 0);
		assert_int_equal(s.binding.salted, version > 2);
		json_decref(results);
	}
	assert_int_equal(s.at.recovery_s, 16);
	assert_int_equal(s.at.time_s, 17);
	assert_int_equal(s.safety.frozen_since_s, 21);
	assert_int_equal(s.safety.handover_from_s, 22);
	assert_int_equal(s.safety.rotations_held, 23);
	assert_int_equal(s.safety.guards_requests, 24);
	assert_int_equal(abi_word_number(&s.binding.network), 31);
	assert_int_equal(s.binding.nonce, 33);
	assert_int_equal(s.binding.first_sequence, 34);
	assert_int_equal(s.binding.first_total, 35);
}

/* Takes `result`. */
static enum err state_with(size_t index, json_t *result)
{
	json_t *results = state_results(3);
	struct gateway_state s;
	enum err e;

	json_array_set_new(results, index, result);
	e = view_state(&s, results, NULL);
	json_decref(results);
	return e;
}

static void a_failed_call_does_not_yield_an_older_version(void **state)
{
	(void)state;
	for (size_t i = 0; i < 5; i++) {
		assert_int_equal(state_with(i, error_result("internal")),
				 ERR_CHAIN_REFUSED);
		assert_int_equal(state_with(i, error_result(REVERT)),
				 ERR_CHAIN_CONTRACTS);
		assert_int_equal(state_with(i, json_null()), ERR_CHAIN_ANSWER);
	}
}

static void two_failed_calls_do_not_yield_version_1(void **state)
{
	const struct gateway_standing without_terms = {.has_terms = false};
	json_t *refusal = error_result("internal");
	uint64_t version;

	(void)state;
	assert_false(view_version(&version, &without_terms, refusal));
	assert_false(view_version(&version, &without_terms, json_null()));
	json_decref(refusal);
}

static void short_and_malformed_states_are_rejected(void **state)
{
	json_t *good = state_results(3);

	(void)state;
	for (size_t i = 0; i < 5; i++) {
		char hex[512];
		const size_t size = (size_t)snprintf(
			hex, sizeof(hex), "%s",
			json_string_value(json_array_get(good, i)));

		for (size_t cut = 0; cut < size; cut++)
			assert_int_not_equal(
				state_with(i, json_stringn(hex, cut)), ERR_OK);
		hex[size - 17] = 'g';
		assert_int_not_equal(state_with(i, json_string(hex)), ERR_OK);
		/* Only the hash of the signers may exceed 64 bits. */
		hex[size - 17] = '1';
		assert_int_equal(state_with(i, json_string(hex)) == ERR_OK,
				 i == 0);
	}
	json_decref(good);
}

static void short_tuples_are_rejected(void **state)
{
	static const uint64_t TERMS[] = {32, 1,	  2, 3, 4, 256,
					 1,  320, 0, 1, 9, 0};
	static const uint64_t TAKEOVER[] = {32, 5, 6, 1, 128, 1, 9};
	struct chain_takeover takeover;
	struct gateway_anchor anchor;
	struct chain_terms terms;

	(void)state;
	assert_false(view_terms(&terms, NULL));
	assert_false(view_takeover(&takeover, json_null()));
	for (size_t n = 0; n <= COUNT(TERMS); n++) {
		json_t *result = words(TERMS, n);

		assert_int_equal(view_terms(&terms, result), n == COUNT(TERMS));
		assert_int_equal(view_anchor(&anchor, result), n == 3);
		json_decref(result);
	}
	for (size_t n = 0; n <= COUNT(TAKEOVER); n++) {
		json_t *result = words(TAKEOVER, n);

		assert_int_equal(view_takeover(&takeover, result),
				 n == COUNT(TAKEOVER));
		json_decref(result);
	}
	assert_int_equal(terms.notice_s, 4);
	assert_int_equal(abi_word_number(&anchor.outcome_root), 2);
	assert_int_equal(takeover.nonce, 6);
}

static const json_t *field_of(const json_t *request, const char *name)
{
	return json_object_get(json_array_get(json_array_get(request, 1), 0),
			       name);
}

static bool is_compiled(const uint8_t *selector)
{
	for (size_t i = 0; i < CHAIN_ARTEFACT_COUNT; i++) {
		const struct chain_selectors *s = &CHAIN_ARTEFACTS[i].functions;

		for (size_t k = 0; k < s->count; k++)
			if (memcmp(s->entry[k].selector, selector, 4) == 0)
				return true;
	}
	return false;
}

static void requested_functions_exist_in_the_contracts(void **state)
{
	json_t *requests = view_state_requests(&GATEWAY);
	uint8_t selector[4];

	(void)state;
	assert_int_equal(json_array_size(requests), 8);
	for (size_t i = 0; i < json_array_size(requests); i++) {
		assert_true(json_read_data(
			selector, 4,
			field_of(json_array_get(requests, i), "data")));
		assert_true(is_compiled(selector));
	}
	json_decref(requests);
}

/* ---- Logs ---- */

static json_t *log_value(const char *event, uint64_t block, uint64_t index)
{
	struct hash topic;

	keccak256(&topic, event, strlen(event));
	return json_pack("{sosososos[o]so}", "address",
			 json_data(GATEWAY.b, EVM_ADDRESS_BYTES), "blockNumber",
			 json_quantity(block), "logIndex", json_quantity(index),
			 "transactionHash", WORDS(block), "topics",
			 json_data(topic.b, HASH_BYTES), "data", WORDS(1));
}

static void malformed_and_unrequested_logs_are_rejected(void **state)
{
	static const char *const CHANGES[] = {
		"{}",
		"{\"address\":\"0x0000000000000000000000000000000000000001\"}",
		"{\"blockNumber\":\"0xa\"}",
		"{\"blockNumber\":\"0x4\"}",
		"{\"logIndex\":\"0x0\"}",
		"{\"transactionHash\":\"0x00\"}",
		"{\"topics\":[]}",
		"{\"topics\":[\"0x00\"]}",
		"{\"data\":\"0x0\"}",
		"{\"removed\":true}",
	};
	const char *event = EVENT;
	const struct log_filter filter = {&GATEWAY, 1, &event, 1};
	const struct log_page page = {5, 9, 1, 5};
	struct log_list list;

	(void)state;
	assert_false(log_page_read(&list, &page, &filter, NULL, 0));
	for (size_t i = 0; i < COUNT(CHANGES); i++) {
		json_t *log = log_value(EVENT, 5, 1);
		json_t *results =
			json_pack("[[oo]]", log_value(EVENT, 5, 0), log);

		json_object_update_new(log, json_loads(CHANGES[i], 0, NULL));
		assert_int_equal(
			log_page_read(&list, &page, &filter, results, 0),
			i == 0);
		assert_int_equal(list.count, i == 0 ? 2 : 0);
		log_list_fini(&list);
		json_decref(results);
	}
}

#define DEPLOYED UINT64_C(20000000)

/* A chain with `logs` events, `gap` blocks apart, from the deployment to the
 * head. Limits of 0 do not apply. */
struct endpoint {
	uint64_t logs, gap;
	uint64_t range, results;  /* more is refused */
	uint64_t truncates;	  /* further logs are dropped silently */
	uint64_t prunes, forgets; /* older blocks are refused, or empty */
	unsigned outages, lags;	  /* numbers of initial responses */
	unsigned calls;
};

static json_t *serve_range(struct endpoint *p, const json_t *request)
{
	uint64_t from, to;
	json_t *logs;

	p->calls++;
	assert_true(json_read_quantity(&from, field_of(request, "fromBlock")));
	assert_true(json_read_quantity(&to, field_of(request, "toBlock")));
	if ((p->range && to - from >= p->range) || from < p->prunes)
		return error_result("unavailable range");
	logs = json_array();
	for (uint64_t i = 0; !p->lags && i < p->logs; i++) {
		const uint64_t block = DEPLOYED + i * p->gap;

		if (block < from || block > to || block < p->forgets ||
		    (p->truncates && json_array_size(logs) >= p->truncates))
			continue;
		json_array_append_new(logs, log_value(EVENT, block, 0));
		if (i == 0)
			json_array_append_new(
				logs,
				log_value("Initialized(uint64)", block, 1));
	}
	if (!p->results || json_array_size(logs) <= p->results)
		return logs;
	json_decref(logs);
	return error_result("too many results");
}

static void serve(struct endpoint *p, struct log_scan *s)
{
	const struct err_text text = {"timeout"};
	json_t *requests = log_scan_requests(s);
	json_t *results =
		json_pack("[o]", json_quantity(p->lags ? 1 : s->head));

	for (size_t i = 1; i < json_array_size(requests); i++)
		json_array_append_new(
			results, serve_range(p, json_array_get(requests, i)));
	log_scan_take(s, p->outages ? ERR_CHAIN_UNREACHABLE : ERR_OK,
		      p->outages ? NULL : results, &text);
	p->outages -= p->outages > 0;
	p->lags -= p->lags > 0;
	json_decref(requests);
	json_decref(results);
}

/* The scan must find exactly the latest `found` logs. */
static void expect_scan(struct endpoint *p, struct log_query query,
			enum log_scan_state outcome, size_t found)
{
	const uint64_t head = DEPLOYED + (p->logs - 1) * p->gap;
	struct log_scan s;

	query.contract = GATEWAY;
	query.event[0] = EVENT;
	log_scan_init(&s, &query, head);
	while (!log_scan_is_over(&s) && p->calls < 2000)
		serve(p, &s);
	assert_int_equal(s.state, outcome);
	assert_int_equal(s.problem.text[0] != 0, outcome == LOG_SCAN_FAILED);
	assert_int_equal(s.found.count, found);
	for (size_t i = 0; i < found; i++)
		assert_int_equal(s.found.log[i].block, head - i * p->gap);
	log_list_fini(&s.found);
}

static const struct log_query ALL;

static void limited_endpoints_yield_all_logs(void **state)
{
	struct endpoint points[] = {
		{.logs = 27, .gap = 100000},
		{.logs = 27, .gap = 100000, .range = 10000},
		{.logs = 40, .gap = 1, .range = 1},
		{.logs = 200, .gap = 1, .range = 7},
		{.logs = 40, .gap = 3, .results = 2},
		{.logs = 1010, .gap = 20, .truncates = 1000},
		{.logs = 9, .gap = 50, .prunes = DEPLOYED},
		{.logs = 9, .gap = 50, .outages = 4},
		{.logs = 9, .gap = 50, .lags = 4},
		{.logs = 9, .gap = 5, .lags = 8, .range = 7},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(points); i++)
		expect_scan(&points[i], ALL, LOG_SCAN_COMPLETE, points[i].logs);
	assert_int_equal(points[0].calls, 1);
	assert_in_range(points[1].calls, 261, 290);
}

static void missing_logs_fail_the_scan(void **state)
{
	struct {
		struct endpoint point;
		size_t found;
	} cases[] = {
		{{.logs = 9, .gap = 5, .prunes = DEPLOYED + 1}, 8},
		{{.logs = 9, .gap = 5, .forgets = DEPLOYED + 1}, 8},
		{{.logs = 9, .gap = 5, .results = 1}, 8},
		{{.logs = 9, .gap = 5, .outages = 5}, 0},
		{{.logs = 9, .gap = 5, .lags = 5}, 0},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		expect_scan(&cases[i].point, ALL, LOG_SCAN_FAILED,
			    cases[i].found);
}

static bool is_in_block(const struct chain_log *log, const void *block)
{
	return log->block == *(const uint64_t *)block;
}

static void recent_logs_need_no_history(void **state)
{
	const uint64_t block = DEPLOYED + 30;
	const struct log_query queries[] = {
		{.count = 3},
		{.blocks = 11},
		{.blocks = 15},
		{.is_last = is_in_block, .context = &block},
	};
	struct endpoint p = {.logs = 9, .gap = 5, .prunes = DEPLOYED + 20};

	(void)state;
	for (size_t i = 0; i < COUNT(queries); i++)
		expect_scan(&p, queries[i], LOG_SCAN_COMPLETE, 3);
}

TEST_SUITE(test_chain_reader)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_gateway_version_is_decoded),
		cmocka_unit_test(a_failed_call_does_not_yield_an_older_version),
		cmocka_unit_test(two_failed_calls_do_not_yield_version_1),
		cmocka_unit_test(short_and_malformed_states_are_rejected),
		cmocka_unit_test(short_tuples_are_rejected),
		cmocka_unit_test(requested_functions_exist_in_the_contracts),
		cmocka_unit_test(malformed_and_unrequested_logs_are_rejected),
		cmocka_unit_test(limited_endpoints_yield_all_logs),
		cmocka_unit_test(missing_logs_fail_the_scan),
		cmocka_unit_test(recent_logs_need_no_history),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

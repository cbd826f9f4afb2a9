/* Tests of parsing an RPC endpoint's response to a JSON-RPC batch. Each result
 * is matched to its request, and a partial response is rejected. */
#include "chain/answer.h"
#include "chain/rpc.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define CHAIN "{'id':0,'result':'0x1'}"
#define ONE   "{'id':1,'result':'one'}"
#define TWO   "{'id':2,'result':'two'}"

/* Stores in `a` the first error, whether of the whole response or of one
 * request. */
static void read_answer(struct chain_answer *a, unsigned count, unsigned status,
			char *text)
{
	const struct chain_request r = {.count = count,
					.proves = count > 1,
					.chain = 1,
					.url = "http://h/secret"};

	for (char *c = text; *c; c++)
		*c = *c == '\'' ? '"' : *c;
	chain_answer_read(a, &r, status, text, strlen(text));
	for (unsigned i = 0; i < count && a->error == ERR_OK; i++)
		a->error = chain_result_error(json_array_get(a->results, i),
					      &a->text);
}

static void each_result_is_matched_to_its_request(void **state)
{
	static const struct {
		const char *name, *answer;
		enum err error;
		const char *results;
	} ROWS[] = {
		{"in order", CHAIN "," ONE "," TWO, ERR_OK, "['one','two']"},
		{"backwards", TWO "," ONE "," CHAIN, ERR_OK, "['one','two']"},
		{"with one more", "{'id':3,'result':3}," CHAIN "," ONE "," TWO,
		 ERR_OK, "['one','two']"},
		{"nothing is a result", CHAIN ",{'id':1,'result':null}," TWO,
		 ERR_OK, "[null,'two']"},
		{"the first is missing", CHAIN "," TWO, ERR_CHAIN_ANSWER, NULL},
		{"the last is missing", CHAIN "," ONE, ERR_CHAIN_ANSWER, NULL},
		{"one comes twice", CHAIN "," ONE "," ONE, ERR_CHAIN_ANSWER,
		 NULL},
		{"neither result nor error", CHAIN ",{'id':1}," TWO,
		 ERR_CHAIN_ANSWER, NULL},
		{"one is refused", CHAIN "," ONE ",{'id':2,'error':{}}",
		 ERR_CHAIN_REFUSED, NULL},
		{"no chain id", ONE "," TWO, ERR_CHAIN_ANSWER, NULL},
		{"another chain", "{'id':0,'result':'0x2'}," ONE "," TWO,
		 ERR_CHAIN_WRONG_ID, NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		char text[256], *results;
		struct chain_answer a;

		snprintf(text, sizeof(text), "[%s]", ROWS[i].answer);
		read_answer(&a, 2, 200, text);
		if (a.error != ROWS[i].error)
			fail_msg("%s: %s", ROWS[i].name, error_name(a.error));
		results = json_dumps(a.results, JSON_COMPACT);
		for (char *c = results; c && *c; c++)
			*c = *c == '"' ? '\'' : *c;
		if (ROWS[i].results &&
		    (!results || strcmp(results, ROWS[i].results) != 0))
			fail_msg("%s: %s", ROWS[i].name, results);
		free(results);
		chain_answer_free(&a);
	}
}

#define SAYS(code, words)                                                      \
	"{'id':1,'error':{'code':" #code ",'message':'" words "'}}"

#define BARE "{'code':-32005,'message':'Too Many Requests'}"

static void endpoint_errors_are_classified(void **state)
{
	static const struct {
		unsigned count, status;
		const char *answer;
		enum chain_verdict verdict;
		const char *says;
	} ROWS[] = {
		{2, 429, "", CHAIN_BUSY, "429"},
		{1, 200, SAYS(-32005, "Rate limit hit"), CHAIN_BUSY, "hit"},
		{1, 200, SAYS(-32005, "over 10000 results"), CHAIN_ANSWERED,
		 "10000"},
		{1, 429, SAYS(-32005, "daily count exceeded"), CHAIN_UNUSABLE,
		 "daily"},
		{2, 200, "[" CHAIN "," TWO "," SAYS(3, "batch over quota") "]",
		 CHAIN_ANSWERED, "quota"},
		{2, 200, "[" SAYS(-32600, "batch too large") "]",
		 CHAIN_TOO_MANY, "large"},
		{2, 200, SAYS(-32600, "invalid request"), CHAIN_UNCLEAR,
		 "invalid"},
		{2, 413, "<html>", CHAIN_UNCLEAR, "413"},
		{1, 413, "<html>", CHAIN_ANSWERED, "413"},
		{2, 413, SAYS(-32614, "wide range"), CHAIN_ONE_OF_THEM, "wide"},
		{1, 403, SAYS(-32601, "not in your plan"), CHAIN_ANSWERED,
		 "plan"},
		{1, 403, "{'message':'no such key'}", CHAIN_UNUSABLE,
		 "no such key"},
		{1, 401, "key secret is unknown", CHAIN_UNUSABLE,
		 "hidden because it contains credentials"},
		{1, 500, SAYS(-32000, "nonce too low"), CHAIN_ANSWERED,
		 "nonce"},
		{1, 500, SAYS(-32603, "oops"), CHAIN_FLAKY, "500: oops"},
		{1, 502, ONE, CHAIN_FLAKY, "502"},
		{1, 200, TWO, CHAIN_UNUSABLE, "missing"},
		{2, 200, "[" CHAIN "," ONE "]", CHAIN_INCOMPLETE, "missing"},
		{2, 200, "[" CHAIN "," ONE "," BARE "]", CHAIN_BUSY,
		 "Too Many"},
		{1, 200, BARE, CHAIN_BUSY, "Too Many"},
		{1, 401, BARE, CHAIN_BUSY, "Too Many"},
		{1, 200, "Too Many Requests", CHAIN_BUSY, "rate limit"},
		{1, 403, "<title>429 Too Many Requests</title>", CHAIN_BUSY,
		 "rate limit"},
		{1, 200, "{'status':'0','result':'Max rate limit reached'}",
		 CHAIN_BUSY, "rate limit"},
		{1, 403, SAYS(-32602, "Archive requests need a token"),
		 CHAIN_ANSWERED, "Archive"},
		{2, 402, SAYS(-32002, "no access to archive state"),
		 CHAIN_ONE_OF_THEM, "archive"},
		{1, 503, SAYS(-32000, "missing trie node"), CHAIN_ANSWERED,
		 "trie"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		struct chain_answer a;
		char text[256];

		snprintf(text, sizeof(text), "%s", ROWS[i].answer);
		read_answer(&a, ROWS[i].count, ROWS[i].status, text);
		if (a.verdict != ROWS[i].verdict ||
		    !strstr(a.text.text, ROWS[i].says))
			fail_msg("row %zu: %d, %s", i, (int)a.verdict,
				 a.text.text);
		chain_answer_free(&a);
	}
}

#define FAILS(words, data)                                                     \
	"{'id':1,'error':{'code':-32015,'message':'" words "','data':" data "}}"

static void older_revert_formats_are_read(void **state)
{
	static const struct {
		const char *answer;
		enum err error;
		const char *data, *text;
	} ROWS[] = {
		{FAILS("VM execution error.", "'Reverted 0xdeadbeef'"),
		 ERR_CHAIN_REVERTED, "0xdeadbeef", "0xdeadbeef"},
		{FAILS("VM execution error.", "'Reverted 0x'"),
		 ERR_CHAIN_REVERTED, "0x", "VM execution error."},
		{FAILS("VM execution error.", "'Reverted 0xzz'"),
		 ERR_CHAIN_REVERTED, NULL, "VM execution error."},
		{FAILS("VM execution error.", "'revert'"), ERR_CHAIN_REVERTED,
		 NULL, "VM execution error."},
		{FAILS("VM execution error.", "'revert: not today'"),
		 ERR_CHAIN_REVERTED, NULL, "not today"},
		{SAYS(-32015, "Reverted 0xdeadbeef"), ERR_CHAIN_REVERTED,
		 "0xdeadbeef", "0xdeadbeef"},
		{SAYS(-32000, "Execution reverted"), ERR_CHAIN_REVERTED, NULL,
		 "Execution reverted"},
		{FAILS("VM execution error.", "'Out of gas'"),
		 ERR_CHAIN_REFUSED, NULL, "VM execution error."},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		struct chain_answer a;
		const char *data;
		char text[256];

		snprintf(text, sizeof(text), "%s", ROWS[i].answer);
		read_answer(&a, 1, 200, text);
		data = chain_result_data(json_array_get(a.results, 0));
		assert_int_equal(a.error, ROWS[i].error);
		assert_string_equal(a.text.text, ROWS[i].text);
		assert_string_equal(data ? data : "none",
				    ROWS[i].data ? ROWS[i].data : "none");
		chain_answer_free(&a);
	}
}

#define NOTHING "{'id':1,'result':null}"

static void missing_history_is_recognised(void **state)
{
	static const struct {
		const char *method, *param, *answer;
		enum chain_gap gap;
	} ROWS[] = {
		{"eth_getLogs", "", SAYS(4444, "gone"), CHAIN_GAP_HISTORY},
		{"eth_getLogs", "", SAYS(-32000, "pruned history unavailable"),
		 CHAIN_GAP_HISTORY},
		{"eth_getLogs", "",
		 SAYS(-32000, "Receipt not available for From block 7."),
		 CHAIN_GAP_HISTORY},
		{"eth_getLogs", "",
		 SAYS(-32000, "but data before txNum=26 is not available"),
		 CHAIN_GAP_HISTORY},
		{"eth_call", "", SAYS(-32000, "missing trie node d67e (path )"),
		 CHAIN_GAP_HISTORY},
		{"eth_call", "", SAYS(3, "execution reverted: archive full"),
		 CHAIN_GAP_NONE},
		{"eth_getLogs", "", SAYS(-32005, "over 10000 results"),
		 CHAIN_GAP_REFUSED},
		{"eth_feeHistory", "",
		 SAYS(-32601, "the method eth_feeHistory is not available"),
		 CHAIN_GAP_REFUSED},
		{"eth_getTransactionReceipt", "0x11", NOTHING, CHAIN_GAP_NULL},
		{"eth_getTransactionByHash", "0x11", NOTHING, CHAIN_GAP_NULL},
		{"eth_getBlockByNumber", "0x11", NOTHING, CHAIN_GAP_NULL},
		{"eth_getBlockByNumber", "finalized", NOTHING, CHAIN_GAP_NONE},
		{"eth_getTransactionReceipt", "0x11",
		 "{'id':1,'result':{'history':true}}", CHAIN_GAP_NONE},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		json_t *request =
			json_pack("[s[s]]", ROWS[i].method, ROWS[i].param);
		struct chain_answer a;
		char text[256];

		snprintf(text, sizeof(text), "%s", ROWS[i].answer);
		read_answer(&a, 1, 200, text);
		assert_int_equal(json_array_size(a.results), 1);
		if (chain_result_gap(request, json_array_get(a.results, 0)) !=
		    ROWS[i].gap)
			fail_msg("row %zu: %s", i, ROWS[i].answer);
		chain_answer_free(&a);
		json_decref(request);
	}
}

TEST_SUITE(test_chain_answer)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_result_is_matched_to_its_request),
		cmocka_unit_test(endpoint_errors_are_classified),
		cmocka_unit_test(older_revert_formats_are_read),
		cmocka_unit_test(missing_history_is_recognised),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

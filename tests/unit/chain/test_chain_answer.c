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

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_result_is_matched_to_its_request),
		cmocka_unit_test(endpoint_errors_are_classified),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

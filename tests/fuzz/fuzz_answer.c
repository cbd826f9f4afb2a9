/* What an end point answers to a batch of questions.
 *
 * Whatever comes, it is an error with words in one line, or as many results
 * as questions. */
#include "base/assert.h"
#include "chain/answer.h"
#include "chain/rpc.h"
#include "chain/values.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#define QUESTIONS 2u
#define CHAIN	  31337u

/* Numbers and bytes are read from every result. */
static void read_values(const json_t *result)
{
	struct bytes bytes;
	struct u256 wide;
	uint64_t number;
	json_t *again;

	if (json_read_quantity(&number, result)) {
		assert(json_read_u256(&wide, result));
		again = json_quantity(number);
		assert(json_read_quantity(&number, again));
		json_decref(again);
	}
	if (json_read_bytes(&bytes, result)) {
		again = json_data(bytes.data, bytes.size);
		assert(json_string_length(again) == json_string_length(result));
		json_decref(again);
		free((void *)(uintptr_t)bytes.data);
	}
}

static void check_words(const struct err_text *text)
{
	assert(text->text[0] != '\0');
	assert(!strpbrk(text->text, "\n\r\t\x1b"));
	assert(!strstr(text->text, "secret"));
}

static void read_answer(unsigned count, unsigned status, const uint8_t *data,
			size_t size)
{
	const struct chain_request r = {.count = count,
					.proves = count != 1,
					.chain = CHAIN,
					.url = "http://h/secret"};
	struct chain_answer a;
	struct err_text text;

	chain_answer_read(&a, &r, status, (const char *)data, size);
	assert((a.error == ERR_OK) == (a.verdict == CHAIN_ANSWERED));
	/* A single call cannot be split. */
	assert(count > 1 ||
	       (a.verdict != CHAIN_TOO_MANY && a.verdict != CHAIN_ONE_OF_THEM &&
		a.verdict != CHAIN_UNCLEAR));
	if (a.error == ERR_OK)
		assert(json_array_size(a.results) == count);
	else
		check_words(&a.text);
	for (size_t i = 0; i < json_array_size(a.results); i++) {
		const json_t *one = json_array_get(a.results, i);

		if (chain_result_error(one, &text) == ERR_OK)
			read_values(one);
		else
			check_words(&text);
	}
	chain_answer_free(&a);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const unsigned STATUS[] = {200, 400, 403, 413, 429, 500, 503};

	read_answer(QUESTIONS, 200, data, size);
	read_answer((unsigned)(size % (QUESTIONS + 1)),
		    STATUS[size % (sizeof(STATUS) / sizeof(STATUS[0]))], data,
		    size);
	return 0;
}

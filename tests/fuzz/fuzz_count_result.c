/* Fuzz target for the encoded result of a count. The first byte is the number
 * of options minus 1. */
#include "admin/json/count_json.h"
#include "base/arena.h"
#include "base/assert.h"
#include "counting/encoding.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct count_result result;
	struct count_rules rules;
	struct writer w;

	if (size == 0 || count_result_read(&result, data[0] + 1U,
					   (struct bytes){data + 1, size - 1}))
		return 0;
	count_rules_init(&rules, COUNT_EQUAL_SHARES, data[0] + 1U);
	writer_init(&w, mem_alloc(size), size);
	count_result_write(&w, &result, rules.options);
	assert(!w.bad && w.size == size - 1);
	assert(memcmp(w.data, data + 1, w.size) == 0);
	json_decref(json_count_result(&rules, &result));
	free(w.data);
	count_result_fini(&result);
	return 0;
}

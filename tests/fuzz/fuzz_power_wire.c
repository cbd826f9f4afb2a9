/* Fuzz target for POWER_REQUEST and POWER_RESULT. Each input is read as both.
 * An accepted message must encode to the same bytes, because a request's id is
 * the hash of its bytes. */
#include "base/assert.h"
#include "bridge/power/wire.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_request(struct bytes input)
{
	uint8_t copy[POWER_REQUEST_BYTES_MAX];
	struct power_request request;
	struct writer w;

	if (!power_request_read(&request, input))
		return;
	writer_init(&w, copy, sizeof(copy));
	power_request_write(&w, &request);
	assert(input.data[0] <= POWER_HOPS_MAX && w.size == input.size);
	assert(memcmp(copy + 1, input.data + 1, input.size - 1) == 0);
}

/* An unknown error number is replaced, so it is not compared. */
static void check_result(struct bytes input)
{
	uint8_t copy[POWER_RESULT_BYTES];
	struct power_result result;
	struct writer w;

	if (!power_result_read(&result, input))
		return;
	writer_init(&w, copy, sizeof(copy));
	power_result_write(&w, &result);
	assert(w.size == input.size && error_name(result.code));
	memcpy(copy + HASH_BYTES, input.data + HASH_BYTES, sizeof(uint16_t));
	assert(memcmp(copy, input.data, input.size) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	check_request((struct bytes){data, size});
	check_result((struct bytes){data, size});
	return 0;
}

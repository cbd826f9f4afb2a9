/* Fuzz target for members' links and for dates. An accepted invitation must
 * parse to the same value after it is encoded again. */
#include "base/arena.h"
#include "base/assert.h"
#include "cli/core/date.h"
#include "cli/signing/member_link.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *given = mem_alloc(size + 1);
	char url[MEMBER_URL_BYTES], link[MEMBER_LINK_BYTES];
	struct invitation first, second;
	struct key_request request;
	struct err_text text;
	uint64_t start_ms, end_ms;

	if (size > 0)
		memcpy(given, data, size);
	given[size] = '\0';
	if (!invitation_read(&first, url, given, &text)) {
		invitation_write(link, url, &first);
		assert(!invitation_read(&second, url, link, &text));
		assert(memcmp(&first, &second, sizeof(first)) == 0);
	}
	if (!key_request_read(&request, given, &text))
		assert(size > 2 * sizeof(request));
	if (!date_parse(&start_ms, given, DATE_DAY_START, &text)) {
		assert(!date_parse(&end_ms, given, DATE_DAY_END, &text));
		assert(start_ms <= end_ms);
	}
	free(given);
	return 0;
}

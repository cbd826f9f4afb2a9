/* Fuzz target for Safe Transaction Builder files and call decoding. The text
 * before the first NUL is read both as a file and as a signature, and the rest
 * as the encoded arguments of that signature. */
#include "admin/json/abi_text.h"
#include "admin/json/abi_values.h"
#include "base/assert.h"
#include "cli/signing/safe_batch.h"
#include "crypto/evm_word.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void try_file(const char *plain)
{
	static struct abi_signature signature;
	static struct safe_batch batch;
	struct err_text why;
	struct arena arena;

	arena_init(&arena, SAFE_BATCH_BYTES);
	if (safe_batch_parse(&batch, &arena, plain, &why))
		batch.count = 0;
	for (uint32_t i = 0; i < batch.count; i++) {
		if (!abi_signature_parse(&signature, batch.calls[i].signature))
			continue;

		json_t *arguments = abi_decode(&signature, batch.calls[i].data);

		assert(arguments);
		json_decref(arguments);
	}
	arena_fini(&arena);
}

static void try_call(struct bytes signature, struct bytes arguments)
{
	static struct abi_signature parsed;
	const size_t size = ABI_SELECTOR_BYTES + arguments.size;

	if (!abi_signature_parse(&parsed, signature))
		return;

	uint8_t *data = mem_alloc(size);

	abi_selector(data, parsed.canonical);
	memcpy(data + ABI_SELECTOR_BYTES, arguments.data, arguments.size);

	char *text = abi_call_text(signature, (struct bytes){data, size});

	for (size_t i = 0; text && text[i]; i++)
		assert(text[i] >= ' ' && text[i] <= '~' &&
		       i < 6 * size + 2 * signature.size + 64);
	free(text);
	free(data);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	if (size == 0)
		return 0;

	char *plain = memcpy(mem_alloc(size + 1), data, size);
	const size_t first = strlen(plain);
	const size_t rest = first < size ? first + 1 : size;

	try_file(plain);
	try_call((struct bytes){data, first},
		 (struct bytes){data + rest, size - rest});
	free(plain);
	return 0;
}

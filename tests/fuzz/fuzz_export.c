/* Fuzz target for a validator's export file. An accepted file must re-encode to
 * the same bytes. Each input is also tried with a valid length and checksum, so
 * that the parsers of the file's parts are reached. */
#include "base/arena.h"
#include "base/assert.h"
#include "storage/exportfile.h"

#include <stdlib.h>
#include <string.h>

#define SIZE_AT 12u

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void parse(struct bytes data)
{
	struct export_file f;
	uint8_t *again;
	size_t size;

	if (export_file_read(&f, data, NULL) != ERR_OK)
		return;
	export_file_write(&again, &size, &f);
	assert(size == data.size && memcmp(again, data.data, size) == 0);
	free(again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct writer w;
	struct hash sum;
	uint8_t *good;

	parse((struct bytes){data, size});
	if (size < SIZE_AT + 8 + HASH_BYTES)
		return 0;
	good = mem_copy(data, size);
	writer_init(&w, good, size);
	write_bytes(&w, "bcaimove\0\0\0\1", SIZE_AT);
	write_u64(&w, size);
	hash_bytes(&sum, "bcai-gov/export/1", good, size - HASH_BYTES);
	memcpy(good + size - HASH_BYTES, sum.b, HASH_BYTES);
	parse((struct bytes){good, size});
	free(good);
	return 0;
}

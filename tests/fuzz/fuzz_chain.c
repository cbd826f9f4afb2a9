/* What an EVM chain says, and key files: events, refusals, calls in words.
 *
 * The first byte chooses; events get the right topic, key files the right
 * hash, so that what stands behind is reached. */
#include "base/arena.h"
#include "base/assert.h"
#include "chain/batch_input.h"
#include "chain/contracts.h"
#include "chain/describe.h"
#include "crypto/key_file.h"
#include "crypto/sign.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void try_event(const uint8_t *data, size_t size,
		      enum chain_event_kind kind)
{
	struct chain_log log = {.topic_count = 2};
	struct chain_event e;

	if (size < 2 * HASH_BYTES)
		return;
	if (kind != CHAIN_EVENT_SETTLED && kind != CHAIN_EVENT_ANCHORED)
		log.topic_count = 3;
	chain_event_topic(&log.topic[0], kind);
	memcpy(log.topic[1].b, data, HASH_BYTES);
	memcpy(log.topic[2].b, data + HASH_BYTES, HASH_BYTES);
	log.data = (struct bytes){data + 2 * HASH_BYTES, size - 2 * HASH_BYTES};
	chain_event_decode(&e, &log);
	assert(e.kind == kind || e.kind == CHAIN_EVENT_NONE);
	/* Lent by the log, and within it. */
	assert(e.reason.size == 0 ||
	       (e.reason.data >= log.data.data &&
		e.reason.size <= log.data.size - (size_t)(e.reason.data -
							  log.data.data)));
}

static void try_words(const uint8_t *data, size_t size)
{
	static const struct evm_address TARGET = {{1}};
	static const struct chain_contracts OURS = {.treasury = {{1}}};
	uint8_t list[RELEASES_BYTES_MAX];
	char text[200];

	assert(batch_input_releases(list, (struct bytes){data, size}, &TARGET) %
		       RELEASE_BYTES ==
	       0);
	chain_revert_describe(text, sizeof(text), (struct bytes){data, size});
	assert(strlen(text) < sizeof(text));
	chain_call_describe(text, sizeof(text), &TARGET,
			    (struct bytes){data, size}, &OURS);
	assert(strncmp(text, "Treasury.", 9) == 0);
}

static void try_terms(const uint8_t *data, size_t size)
{
	uint8_t *call = mem_alloc(ABI_SELECTOR_BYTES + size);

	abi_selector(call, "setTerms(" CHAIN_TERMS_TYPE ")");
	memcpy(call + ABI_SELECTOR_BYTES, data, size);
	try_words(call, ABI_SELECTOR_BYTES + size);
	free(call);
}

/* A file has one encoding. */
static void try_key_file(const uint8_t *data, size_t size)
{
	uint8_t *file = mem_alloc(size + HASH_BYTES), again[KEY_FILE_MAX];
	struct key_file f;
	struct hash sum;

	if (size > 0)
		memcpy(file, data, size);
	hash_bytes(&sum, "bcai-gov/key-file/1", file, size);
	memcpy(file + size, sum.b, HASH_BYTES);
	if (key_file_decode(&f, file, size + HASH_BYTES) == ERR_OK) {
		assert(key_file_encode(again, &f) == size + HASH_BYTES);
		assert(memcmp(again, file, size + HASH_BYTES) == 0);
	}
	free(file);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	enum err e = crypto_init();

	assert(e == ERR_OK);
	if (size == 0)
		return 0;
	switch (data[0] % 7) {
	case 0:
		try_event(data + 1, size - 1, CHAIN_EVENT_SETTLED);
		break;
	case 1:
		try_event(data + 1, size - 1, CHAIN_EVENT_ANCHORED);
		break;
	case 2:
		try_event(data + 1, size - 1, CHAIN_EVENT_DEPOSITED);
		break;
	case 3:
		try_words(data + 1, size - 1);
		break;
	case 4:
		try_key_file(data + 1, size - 1);
		break;
	case 5:
		try_terms(data + 1, size - 1);
		break;
	case 6:
		try_event(data + 1, size - 1, CHAIN_EVENT_HELD);
		break;
	}
	return 0;
}

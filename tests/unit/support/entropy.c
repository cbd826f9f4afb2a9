/* Seeded replacement of libsodium's random source, linked into every unit test
 * program. Generated keys and the secret of the hash tables then depend only on
 * BCAI_SEED and the program's name, so a failure can be repeated. */
#include <errno.h>
#include <pthread.h>
#include <sodium.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static unsigned char key[crypto_stream_chacha20_KEYBYTES];

static void fill(void *const out, const size_t size)
{
	static atomic_uint_fast64_t calls;
	const uint64_t nonce = calls++;

	crypto_stream_chacha20(out, size, (const unsigned char *)&nonce, key);
}

static uint32_t next_word(void)
{
	uint32_t word = 0;

	fill(&word, sizeof(word));
	return word;
}

/* Each forked process continues with a stream of its own. */
static _Thread_local unsigned char child_key[sizeof(key)];

static void draw_child_key(void)
{
	fill(child_key, sizeof(child_key));
}

static void use_child_key(void)
{
	memcpy(key, child_key, sizeof(key));
}

static const char *name(void)
{
	return "seeded";
}

/* The priority puts this before the constructor of crypto/table_hash.c. */
__attribute__((constructor(101))) static void seed_entropy(void)
{
	static randombytes_implementation source = {
		.implementation_name = name, .random = next_word, .buf = fill};
	const char *seed = getenv("BCAI_SEED");
	char text[128];

	snprintf(text, sizeof(text), "%s %s", seed ? seed : "1",
		 program_invocation_short_name);
	crypto_hash_sha256(key, (const unsigned char *)text, strlen(text));
	pthread_atfork(draw_child_key, NULL, use_child_key);
	randombytes_set_implementation(&source);
}

/* A cache of libsodium's curve operations. All simulated nodes check the same
 * proofs, which would otherwise take half of a search's time. The operations
 * are pure, so the cache does not change a trace. */
#include "tests/nodesim/sim.h"

#include <sodium.h>
#include <string.h>

#define ENTRIES (1u << 14)
#define BYTES	crypto_core_ed25519_BYTES

typedef int (*operation)(uint8_t *out, const uint8_t *a, const uint8_t *b);

struct entry {
	operation run; /* NULL: free */
	uint8_t input[2 * BYTES], output[BYTES];
	int result;
};

static int recall(operation run, uint8_t *out, const uint8_t *a,
		  const uint8_t *b)
{
	static const uint8_t KEY[crypto_shorthash_KEYBYTES];
	static struct entry entries[ENTRIES];
	uint8_t input[2 * BYTES];
	struct entry *e;
	uint64_t hash;

	/* A benchmark must pay for every operation. */
	if (sim.charges_cpu)
		return run(out, a, b);
	memcpy(input, a, BYTES);
	memcpy(input + BYTES, b, BYTES);
	crypto_shorthash((uint8_t *)&hash, input, sizeof(input), KEY);
	e = &entries[hash % ENTRIES];
	if (e->run != run || memcmp(e->input, input, sizeof(input)) != 0) {
		*e = (struct entry){.run = run};
		memcpy(e->input, input, sizeof(input));
		e->result = run(e->output, a, b);
	}
	memcpy(out, e->output, BYTES);
	return e->result;
}

WRAP(crypto_core_ed25519_add);
int wrap_crypto_core_ed25519_add(uint8_t *out, const uint8_t *p,
				 const uint8_t *q)
{
	return recall(real_crypto_core_ed25519_add, out, p, q);
}

WRAP(crypto_core_ed25519_sub);
int wrap_crypto_core_ed25519_sub(uint8_t *out, const uint8_t *p,
				 const uint8_t *q)
{
	return recall(real_crypto_core_ed25519_sub, out, p, q);
}

WRAP(crypto_scalarmult_ed25519_noclamp);
int wrap_crypto_scalarmult_ed25519_noclamp(uint8_t *out, const uint8_t *scalar,
					   const uint8_t *point)
{
	return recall(real_crypto_scalarmult_ed25519_noclamp, out, scalar,
		      point);
}

WRAP(crypto_scalarmult_ed25519_base_noclamp);
static int multiply_base(uint8_t *out, const uint8_t *scalar,
			 const uint8_t *unused)
{
	return real_crypto_scalarmult_ed25519_base_noclamp(out, scalar);
}

int wrap_crypto_scalarmult_ed25519_base_noclamp(uint8_t *out,
						const uint8_t *scalar)
{
	return recall(multiply_base, out, scalar, scalar);
}

WRAP(crypto_core_ed25519_is_valid_point);
static int check_point(uint8_t *out, const uint8_t *point,
		       const uint8_t *unused)
{
	memset(out, 0, BYTES);
	return real_crypto_core_ed25519_is_valid_point(point);
}

int wrap_crypto_core_ed25519_is_valid_point(const uint8_t *point)
{
	uint8_t unused[BYTES];

	return recall(check_point, unused, point, point);
}

#include "crypto/power_request.h"

#include <endian.h>

void power_request_digest(struct hash *out, const struct hash *genesis,
			  uint32_t reading, const struct evm_address *address)
{
	const uint32_t number = htobe32(reading);
	struct hasher h;

	hasher_init(&h, "bcai-gov/power-request/1");
	hasher_add(&h, genesis->b, HASH_BYTES);
	hasher_add(&h, &number, sizeof(number));
	hasher_add(&h, address->b, EVM_ADDRESS_BYTES);
	hasher_final(&h, out);
}

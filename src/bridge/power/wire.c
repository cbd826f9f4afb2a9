#include "bridge/power/wire.h"

bool power_request_read(struct power_request *out, struct bytes message)
{
	struct reader in;

	*out = (struct power_request){0};
	reader_init(&in, message.data, message.size);

	const uint8_t hops = read_u8(&in);

	out->reading = read_u32(&in);
	read_copy(&in, out->key.b, PUBLIC_KEY_BYTES);
	read_copy(&in, out->signature.b, SIGNATURE_BYTES);
	power_entry_read(&in, &out->entry);
	return reader_done(&in) && hops <= POWER_HOPS_MAX &&
	       out->entry.power == 0 &&
	       !evm_address_is_zero(&out->entry.address) &&
	       (!out->entry.has_grant ||
		public_key_equal(&out->entry.grant.key, &out->key));
}

void power_request_write(struct writer *w, const struct power_request *request)
{
	write_u8(w, 0);
	write_u32(w, request->reading);
	write_bytes(w, request->key.b, PUBLIC_KEY_BYTES);
	write_bytes(w, request->signature.b, SIGNATURE_BYTES);
	power_entry_write(w, &request->entry);
}

bool power_result_read(struct power_result *out, struct bytes message)
{
	struct reader in;

	reader_init(&in, message.data, message.size);
	read_copy(&in, out->id.b, HASH_BYTES);
	out->code = error_from_number(read_u16(&in));
	out->power = read_u64(&in);
	return reader_done(&in);
}

void power_result_write(struct writer *w, const struct power_result *result)
{
	write_bytes(w, result->id.b, HASH_BYTES);
	write_u16(w, (uint16_t)result->code);
	write_u64(w, result->power);
}

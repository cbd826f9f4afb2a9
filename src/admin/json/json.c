#include "admin/json/json.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/hex.h"
#include "base/u128.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

json_t *json_u64(uint64_t v)
{
	char text[24];

	snprintf(text, sizeof(text), "%" PRIu64, v);
	return json_string_nocheck(text);
}

json_t *json_u128(unsigned __int128 v)
{
	char text[U128_TEXT_BYTES];

	u128_format(text, v);
	return json_string(text);
}

json_t *json_u256(const struct u256 *v)
{
	char text[U256_TEXT_BYTES];

	u256_format(text, v);
	return json_string(text);
}

json_t *json_count(uint64_t v)
{
	return v <= UINT64_C(1) << 53 ? json_integer((json_int_t)v)
				      : json_u64(v);
}

json_t *json_hex(const void *data, size_t size)
{
	char *text = mem_take(2 * size + 1);
	json_t *value;

	hex_encode(text, data, size);
	value = json_stringn_nocheck(text, 2 * size);
	free(text);
	return value;
}

json_t *json_hash(const struct hash *h)
{
	return json_hex(h->b, HASH_BYTES);
}

json_t *json_peer_key(const struct public_key *node,
		      const struct transport_cert *cert)
{
	char text[PEER_KEY_BYTES];

	peer_key_format(text, node, cert);
	return json_string(text);
}

json_t *json_key(const struct public_key *k)
{
	return json_hex(k->b, PUBLIC_KEY_BYTES);
}

json_t *json_address(const struct evm_address *a)
{
	char text[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(text, a);
	return json_string(text);
}

/* In the order of struct chain_contracts, which is nothing but addresses. */
static const char *const CONTRACT_NAMES[] = {"gateway", "treasury", "vault",
					     "parameters", "token"};
#define CONTRACT_COUNT (sizeof(CONTRACT_NAMES) / sizeof(CONTRACT_NAMES[0]))
_Static_assert(sizeof(struct chain_contracts) ==
		       CONTRACT_COUNT * sizeof(struct evm_address),
	       "each contract has a name");

json_t *json_contracts(const struct chain_contracts *c)
{
	const struct evm_address *all = &c->gateway;
	json_t *o = json_object();

	for (size_t i = 0; i < CONTRACT_COUNT; i++)
		json_put(o, CONTRACT_NAMES[i], json_address(&all[i]));
	return o;
}

static json_t *repaired_text(const uint8_t *data, size_t size)
{
	static const char REPLACEMENT[3] = {'\xef', '\xbf', '\xbd'};
	char *text = mem_alloc(sizeof(REPLACEMENT) * size);
	size_t length = 0;
	json_t *value;

	for (size_t at = 0; at < size;) {
		int32_t code;
		const utf8proc_ssize_t n = utf8proc_iterate(
			data + at, (utf8proc_ssize_t)(size - at), &code);

		if (n > 0) {
			memcpy(text + length, data + at, (size_t)n);
			length += (size_t)n;
			at += (size_t)n;
		} else {
			memcpy(text + length, REPLACEMENT, sizeof(REPLACEMENT));
			length += sizeof(REPLACEMENT);
			at++;
		}
	}
	value = json_stringn(text, length);
	free(text);
	return value;
}

json_t *json_text(const void *data, size_t size)
{
	json_t *value = json_stringn(data ? data : "", size);

	return value ? value : repaired_text(data, size);
}

json_t *json_cstring(const char *text)
{
	return json_text(text, strlen(text));
}

json_t *json_format(const char *format, ...)
{
	va_list args;
	json_t *value;
	char *text;
	int size;

	va_start(args, format);
	size = vsnprintf(NULL, 0, format, args);
	va_end(args);
	assert(size >= 0);
	text = mem_alloc((size_t)size + 1);
	va_start(args, format);
	vsnprintf(text, (size_t)size + 1, format, args);
	va_end(args);
	value = json_text(text, (size_t)size);
	free(text);
	return value;
}

json_t *json_outcome(uint32_t code)
{
	json_t *o = json_object();

	json_put(o, "code", json_integer((json_int_t)(int32_t)code));
	json_put(o, "name", json_string(error_name((enum err)(int32_t)code)));
	return o;
}

void json_put(json_t *object, const char *name, json_t *value)
{
	int failed = json_object_set(object, name, value);

	if (failed) { /* The name may be invalid UTF-8. */
		json_t *key = json_cstring(name);

		failed = json_object_set(object, json_string_value(key), value);
		json_decref(key);
	}
	json_decref(value);
	assert(!failed);
}

void json_put_flag(json_t *object, const char *name, bool value)
{
	if (value)
		json_put(object, name, json_true());
}

void json_push(json_t *array, json_t *value)
{
	int failed = json_array_append_new(array, value);

	assert(!failed);
}

bool parse_u64(const char *text, uint64_t *out)
{
	uint64_t v = 0;

	if (*text == '\0')
		return false;
	for (; *text; text++) {
		uint64_t digit = (uint64_t)(*text - '0');

		if (*text < '0' || *text > '9' || v > (UINT64_MAX - digit) / 10)
			return false;
		v = v * 10 + digit;
	}
	*out = v;
	return true;
}

bool json_get_u64(const json_t *value, uint64_t *out)
{
	if (json_is_string(value))
		return parse_u64(json_string_value(value), out);
	if (!json_is_integer(value) || json_integer_value(value) < 0)
		return false;
	*out = (uint64_t)json_integer_value(value);
	return true;
}

const char *json_get_text(const json_t *object, const char *name)
{
	const char *text = json_string_value(json_object_get(object, name));

	return text ? text : "";
}

uint64_t json_get_number(const json_t *object, const char *name)
{
	uint64_t v = 0;

	return json_get_u64(json_object_get(object, name), &v) ? v : 0;
}

bool json_get_flag(const json_t *object, const char *name)
{
	return json_is_true(json_object_get(object, name));
}

static bool get_hex(const json_t *value, void *out, size_t size)
{
	return json_is_string(value) &&
	       hex_decode(out, size, json_string_value(value),
			  json_string_length(value));
}

bool json_get_hash(const json_t *value, struct hash *out)
{
	return get_hex(value, out->b, HASH_BYTES);
}

bool json_get_key(const json_t *value, struct public_key *out)
{
	return get_hex(value, out->b, PUBLIC_KEY_BYTES);
}

bool json_get_contracts(const json_t *value, struct chain_contracts *out)
{
	struct evm_address *all = &out->gateway;

	memset(out, 0, sizeof(*out));
	for (size_t i = 0; i < CONTRACT_COUNT; i++)
		if (!evm_address_parse(&all[i],
				       json_get_text(value, CONTRACT_NAMES[i])))
			return false;
	return true;
}

static void put_version(json_t *object, const char *name, uint32_t version)
{
	json_put(object, name, version ? json_count(version) : json_null());
}

void json_put_build(json_t *object, const struct build_info *build)
{
	json_put(object, "commit",
		 build->commit[0] ? json_string(build->commit) : json_null());
	put_version(object, "protocol_min", build->protocols.min);
	put_version(object, "protocol_max", build->protocols.max);
	put_version(object, "schema_min", build->schemas.min);
	put_version(object, "schema_max", build->schemas.max);
}

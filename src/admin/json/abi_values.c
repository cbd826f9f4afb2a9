#include "admin/json/abi_values.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/hex.h"
#include "crypto/evm_word.h"

#include <stdlib.h>
#include <strings.h>

#define SIGN_BIT 0x80u

static size_t padding_of(size_t size)
{
	return (EVM_WORD_BYTES - size % EVM_WORD_BYTES) % EVM_WORD_BYTES;
}

static void negate(struct u256 *v)
{
	unsigned carry = 1;

	for (size_t i = U256_BYTES; i-- > 0; carry >>= 8) {
		carry += (uint8_t)~v->b[i];
		v->b[i] = (uint8_t)carry;
	}
}

bool abi_number_parse(struct u256 *out, const char *digits)
{
	char padded[2 * U256_BYTES];

	if (strncasecmp(digits, "0x", 2) != 0)
		return !digits[strspn(digits, "0123456789")] &&
		       u256_parse_amount(out, digits);

	const size_t size = strlen(digits + 2);

	if (size == 0 || size > sizeof(padded))
		return false;
	memset(padded, '0', sizeof(padded));
	memcpy(padded + sizeof(padded) - size, digits + 2, size);
	return hex_decode(out->b, U256_BYTES, padded, sizeof(padded));
}

/* ---- Encoding. Each function returns NULL or the problem. ---- */

struct encoder {
	struct writer *w;
	const struct abi_type *arguments;
	/* The argument that is being written. */
	size_t number;
	struct bytes name;
};

static const char *write_integer(struct writer *w, const struct abi_type *t,
				 const char *digits)
{
	const size_t first = U256_BYTES - t->size;
	struct u256 v;

	if (!abi_number_parse(&v, digits + (digits[0] == '-')))
		return "expected a whole number of at most 256 bits, in digits";

	const bool is_negative = digits[0] == '-' && !u256_is_zero(&v);

	if (is_negative)
		negate(&v);

	bool fits =
		is_negative == (t->kind == ABI_INT && v.b[first] >= SIGN_BIT);

	for (size_t i = 0; i < first; i++)
		fits &= v.b[i] == (is_negative ? UINT8_MAX : 0);
	word_write_u256(w, &v);
	return fits ? NULL : "the number is out of range for its type";
}

static void write_padded(struct writer *w, const struct abi_type *t,
			 const void *data, size_t size)
{
	static const uint8_t ZEROS[EVM_WORD_BYTES];

	if (t->is_dynamic)
		word_write_u64(w, size);
	write_bytes(w, data, size);
	write_bytes(w, ZEROS, padding_of(size));
}

static const char *write_hex(struct writer *w, const struct abi_type *t,
			     const char *text)
{
	if (strncasecmp(text, "0x", 2) != 0)
		return "expected bytes that start with 0x";

	const size_t digits = strlen(text + 2);
	uint8_t *data = mem_alloc(digits / 2 + 1);
	const bool is_hex = hex_decode(data, digits / 2, text + 2, digits);

	write_padded(w, t, data, digits / 2);
	free(data);
	if (!is_hex)
		return "expected an even number of hex digits";
	return t->is_dynamic || t->size == digits / 2
		       ? NULL
		       : "wrong number of bytes for its type";
}

static const char *write_bool(struct writer *w, const char *text)
{
	const bool is_true = !strcasecmp(text, "true") || !strcmp(text, "1");

	word_write_u64(w, is_true);
	return is_true || !strcasecmp(text, "false") || !strcmp(text, "0")
		       ? NULL
		       : "expected true or false";
}

static const char *write_address(struct writer *w, const char *text)
{
	struct evm_address address;

	if (!evm_address_parse(&address, text))
		return "invalid address (not 40 hex digits, or wrong checksum)";
	word_write_address(w, &address);
	return NULL;
}

static const char *write_value(struct encoder *e, const struct abi_type *t,
			       const json_t *value);

/* Write either the heads of all elements, whose positions go to `heads`, or
 * the contents of the dynamic elements. */
static const char *write_part(struct encoder *e, const struct abi_type *list,
			      const json_t *values, size_t *heads, bool tails)
{
	const struct abi_type *t = list->first;
	const char *problem = NULL;
	struct writer offset;

	for (size_t i = 0;
	     !problem && !e->w->bad && i < json_array_size(values);
	     i++, t = abi_next(list, t)) {
		if (list == e->arguments) {
			e->number = i + 1;
			e->name = t->name;
		}
		if (t->is_dynamic && tails) {
			writer_init(&offset, e->w->data + heads[i],
				    EVM_WORD_BYTES);
			word_write_u64(&offset, e->w->size - heads[0]);
		}
		if (!tails)
			heads[i] = e->w->size;
		if (t->is_dynamic == tails)
			problem = write_value(e, t, json_array_get(values, i));
		else if (!tails)
			word_write_u64(e->w, 0);
	}
	return problem;
}

static const char *write_list(struct encoder *e, const struct abi_type *t,
			      const json_t *values)
{
	const size_t count = json_array_size(values);

	if (!json_is_array(values))
		return "expected a list, such as [1,2]";
	if (t->kind == ABI_ARRAY && t->size == 0)
		word_write_u64(e->w, count);
	else if (count != t->size)
		return "wrong number of elements for its type";

	size_t *heads = mem_alloc((count + 1) * sizeof(*heads));
	const char *problem = write_part(e, t, values, heads, false);

	if (!problem)
		problem = write_part(e, t, values, heads, true);
	free(heads);
	return problem;
}

static const char *write_value(struct encoder *e, const struct abi_type *t,
			       const json_t *value)
{
	const char *text = json_string_value(value);

	if (t->kind == ABI_ARRAY || t->kind == ABI_TUPLE)
		return write_list(e, t, value);
	if (!text)
		return "the value is missing, or must be in quotes";
	if (t->kind == ABI_ADDRESS)
		return write_address(e->w, text);
	if (t->kind == ABI_BOOL)
		return write_bool(e->w, text);
	if (t->kind == ABI_BYTES)
		return write_hex(e->w, t, text);
	if (t->kind != ABI_STRING)
		return write_integer(e->w, t, text);
	write_padded(e->w, t, text, json_string_length(value));
	return NULL;
}

enum err abi_encode(struct writer *w, const struct abi_signature *signature,
		    const json_t *arguments, struct err_text *text)
{
	struct encoder e = {.w = w, .arguments = signature->arguments};

	abi_write_selector(w, signature->canonical);

	const char *problem = write_list(&e, e.arguments, arguments);

	if (problem && e.name.size > 0)
		return err_set(text, ERR_MALFORMED, "argument %.*s: %s",
			       (int)e.name.size, (const char *)e.name.data,
			       problem);
	if (problem)
		return err_set(text, ERR_MALFORMED, "argument %zu: %s",
			       e.number, problem);
	return w->bad ? err_set(text, ERR_TOO_LARGE,
				"the call data exceeds the limit of %zu bytes",
				w->capacity)
		      : ERR_OK;
}

/* ---- Decoding ----
 *
 * The data is read once, in order, and offsets are ignored. Encoding the result
 * again verifies the offsets, the padding and the ranges. */

static json_t *read_padded(struct reader *r, const struct abi_type *t)
{
	const uint64_t size = t->is_dynamic ? word_read_u64(r) : t->size;

	if (size > reader_left(r) || r->bad)
		return NULL;

	const uint8_t *data = read_lend(r, (size_t)size);

	read_lend(r, padding_of((size_t)size));
	if (t->kind == ABI_STRING)
		return json_stringn((const char *)data, (size_t)size);

	json_t *hex = json_hex(data, (size_t)size);
	json_t *value = json_sprintf("0x%s", json_string_value(hex));

	json_decref(hex);
	return value;
}

static json_t *read_scalar(struct reader *r, const struct abi_type *t)
{
	char digits[U256_TEXT_BYTES];
	struct evm_address address;
	struct u256 v;

	if (t->kind == ABI_BYTES || t->kind == ABI_STRING)
		return read_padded(r, t);
	if (t->kind == ABI_BOOL)
		return json_string(word_read_u64(r) ? "true" : "false");
	if (t->kind == ABI_ADDRESS) {
		word_read_address(r, &address);
		return json_address(&address);
	}
	read_copy(r, v.b, U256_BYTES);
	if (t->kind == ABI_UINT || v.b[0] < SIGN_BIT)
		return json_u256(&v);
	negate(&v);
	u256_format(digits, &v);
	return json_sprintf("-%s", digits);
}

static json_t *read_value(struct reader *r, const struct abi_type *list)
{
	if (list->kind != ABI_ARRAY && list->kind != ABI_TUPLE) {
		json_t *value = read_scalar(r, list);

		r->bad |= !value;
		return value ? value : json_null();
	}

	const uint64_t count = list->kind == ABI_ARRAY && list->size == 0
				       ? word_read_u64(r)
				       : list->size;
	const struct abi_type *t = list->first;
	json_t *values = json_array();

	for (size_t i = 0; i < count && !r->bad; i++, t = abi_next(list, t)) {
		if (t->is_dynamic)
			read_lend(r, EVM_WORD_BYTES);
		json_push(values,
			  t->is_dynamic ? json_null() : read_value(r, t));
	}
	t = list->first;
	for (size_t i = 0; i < count && !r->bad; i++, t = abi_next(list, t))
		if (t->is_dynamic)
			json_array_set_new(values, i, read_value(r, t));
	return values;
}

json_t *abi_decode(const struct abi_signature *signature, struct bytes data)
{
	struct reader r;
	struct writer w;

	if (!abi_begin(&r, data, signature->canonical))
		return NULL;

	json_t *arguments = read_value(&r, signature->arguments);

	writer_init(&w, mem_alloc(data.size), data.size);
	if (r.bad || abi_encode(&w, signature, arguments, NULL) ||
	    w.size != data.size || memcmp(w.data, data.data, data.size) != 0) {
		json_decref(arguments);
		arguments = NULL;
	}
	free(w.data);
	return arguments;
}

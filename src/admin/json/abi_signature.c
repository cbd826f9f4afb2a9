#include "admin/json/abi_signature.h"

#include "crypto/evm_word.h"

#define DIGITS	    "0123456789"
#define LETTERS	    "abcdefghijklmnopqrstuvwxyz"
#define IDENTIFIER  LETTERS DIGITS "ABCDEFGHIJKLMNOPQRSTUVWXYZ_$"
#define SIZE_DIGITS 6u

struct parser {
	struct reader in;
	struct writer canonical;
	struct abi_signature *out;
	size_t types;
};

bool abi_is_identifier(const char *text)
{
	return !strchr(DIGITS, text[0]) && !text[strspn(text, IDENTIFIER)];
}

static bool is_at(const struct parser *p, const char *set)
{
	return reader_left(&p->in) > 0 && p->in.data[p->in.offset] != 0 &&
	       strchr(set, p->in.data[p->in.offset]);
}

static struct bytes skip(struct parser *p, const char *set)
{
	struct bytes span = {p->in.data + p->in.offset, 0};

	for (; is_at(p, set); span.size++)
		p->in.offset++;
	return span;
}

/* As skip(), for text that is part of the canonical signature. */
static struct bytes take(struct parser *p, const char *set)
{
	const struct bytes span = skip(p, set);

	write_bytes(&p->canonical, span.data, span.size);
	return span;
}

static bool take_one(struct parser *p, const char *set)
{
	if (!is_at(p, set))
		return false;
	write_u8(&p->canonical, read_u8(&p->in));
	return true;
}

/* *out is 0 if there are no digits. */
static bool take_size(struct parser *p, uint32_t *out)
{
	const struct bytes digits = take(p, DIGITS);

	*out = 0;
	if (digits.size > SIZE_DIGITS)
		return false;
	for (size_t i = 0; i < digits.size; i++)
		*out = *out * 10 + (uint32_t)(digits.data[i] - '0');
	return digits.size == 0 || digits.data[0] != '0';
}

/* A type is stored after at least two of its own characters have been read, so
 * there is always space. */
static struct abi_type *store(struct parser *p, struct abi_type type)
{
	p->out->types[p->types] = type;
	return &p->out->types[p->types++];
}

static struct abi_type *sized_scalar(struct parser *p, enum abi_kind kind)
{
	struct abi_type t = {.kind = kind};

	if (!take_size(p, &t.size))
		return NULL;
	if (kind == ABI_UINT || kind == ABI_INT) {
		if (t.size == 0 || t.size % 8 != 0)
			return NULL;
		t.size /= 8;
	} else if (kind != ABI_BYTES && t.size != 0) {
		return NULL;
	}
	t.is_dynamic = t.size == 0 && (kind == ABI_BYTES || kind == ABI_STRING);
	return t.size <= EVM_WORD_BYTES ? store(p, t) : NULL;
}

static struct abi_type *parse_scalar(struct parser *p)
{
	static const char *const NAMES[] = {
		[ABI_ADDRESS] = "address", [ABI_BOOL] = "bool",
		[ABI_UINT] = "uint",	   [ABI_INT] = "int",
		[ABI_BYTES] = "bytes",	   [ABI_STRING] = "string",
	};
	const struct bytes word = take(p, LETTERS);

	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++)
		if (word.size == strlen(NAMES[i]) &&
		    memcmp(word.data, NAMES[i], word.size) == 0)
			return sized_scalar(p, (enum abi_kind)i);
	return NULL;
}

/* Read the array brackets and the name that follow the type `t`. */
static struct abi_type *parse_suffix(struct parser *p, struct abi_type *t)
{
	while (take_one(p, "[")) {
		struct abi_type array = {
			.kind = ABI_ARRAY, .levels = t->levels + 1, .first = t};

		if (!take_size(p, &array.size) || !take_one(p, "]"))
			return NULL;
		array.is_dynamic = t->is_dynamic || array.size == 0;
		t = store(p, array);
	}
	if (skip(p, " ").size > 0 && !is_at(p, DIGITS))
		t->name = skip(p, IDENTIFIER);
	skip(p, " ");
	return t->levels <= ABI_LEVELS ? t : NULL;
}

static struct abi_type *parse_tuple(struct parser *p, unsigned level)
{
	struct abi_type tuple = {.kind = ABI_TUPLE};
	const struct abi_type **link = &tuple.first;

	if (level > ABI_LEVELS || !take_one(p, "("))
		return NULL;
	if (level == 0 && take_one(p, ")"))
		return store(p, tuple);
	do {
		skip(p, " ");

		struct abi_type *field = is_at(p, "(")
						 ? parse_tuple(p, level + 1)
						 : parse_scalar(p);

		field = field ? parse_suffix(p, field) : NULL;
		if (!field)
			return NULL;
		*link = field;
		link = &field->next;
		tuple.size++;
		tuple.is_dynamic |= field->is_dynamic;
		if (tuple.levels <= field->levels)
			tuple.levels = field->levels + 1;
	} while (take_one(p, ","));
	return take_one(p, ")") ? store(p, tuple) : NULL;
}

bool abi_signature_parse(struct abi_signature *out, struct bytes text)
{
	struct parser p = {.out = out};

	reader_init(&p.in, text.data, text.size);
	writer_init(&p.canonical, out->canonical, sizeof(out->canonical));
	if (text.size > ABI_SIGNATURE_BYTES || !is_at(&p, IDENTIFIER) ||
	    is_at(&p, DIGITS))
		return false;
	out->name = take(&p, IDENTIFIER);
	out->arguments = parse_tuple(&p, 0);
	write_u8(&p.canonical, 0);
	return out->arguments && reader_done(&p.in);
}

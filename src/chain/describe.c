#include "chain/describe.h"

#include "base/assert.h"
#include "base/hex.h"
#include "base/span.h"
#include "chain/abi.h"
#include "chain/artefacts.h"
#include "chain/terms.h"

#include <stdio.h>
#include <string.h>

#define BYTES_SHOWN   100  /* a selector and three words */
#define DECODED_BYTES 4096 /* terms name up to 64 addresses */

/* ---- Text of a bounded length ---- */

#define ELLIPSIS "…"

struct text {
	char *out;
	size_t size;
	size_t used;
	bool full;
	json_t *arguments; /* Borrowed; gets each of them, too. May be NULL. */
};

static void text_init(struct text *t, char *out, size_t size)
{
	assert(size >= sizeof(ELLIPSIS));
	*t = (struct text){.out = out, .size = size};
	out[0] = 0;
}

/* Whole pieces only, with room kept for the ellipsis. */
static void put(struct text *t, const char *piece)
{
	size_t size = strlen(piece);

	if (t->full)
		return;
	if (size > t->size - t->used - sizeof(ELLIPSIS)) {
		t->full = true;
		piece = ELLIPSIS;
		size = strlen(ELLIPSIS);
	}
	memcpy(t->out + t->used, piece, size + 1);
	t->used += size;
}

static void put_hex(struct text *t, const uint8_t *data, size_t size)
{
	char digits[3];

	put(t, "0x");
	for (size_t i = 0; i < size; i++) {
		hex_encode(digits, data + i, 1);
		put(t, digits);
	}
}

static void put_bytes(struct text *t, struct bytes data, bool is_cut)
{
	char note[40];

	if (data.size <= BYTES_SHOWN) {
		put_hex(t, data.data, data.size);
		put(t, is_cut ? ELLIPSIS : "");
		return;
	}
	put_hex(t, data.data, BYTES_SHOWN);
	snprintf(note, sizeof(note), ELLIPSIS " (%zu bytes)", data.size);
	put(t, note);
}

static void put_string(struct text *t, struct bytes data, bool is_cut)
{
	for (size_t i = 0; i < data.size; i++) {
		uint8_t c = data.data[i];
		char piece[5] = {(char)c};

		if (c < ' ' || c > '~' || c == '"' || c == '\\')
			snprintf(piece, sizeof(piece), "\\x%02x", c);
		put(t, piece);
	}
	put(t, is_cut ? ELLIPSIS : "");
}

/* ---- Values ---- */

struct values {
	struct reader r; /* the tuple and all that belongs to it */
	bool may_be_cut;
	bool is_dynamic; /* one of them stood behind the words */
};

/* What was written since `from` is one argument. */
static void note_argument(struct text *t, size_t from, const char *type,
			  size_t size)
{
	if (t->arguments)
		json_array_append_new(t->arguments,
				      json_pack("{s:s%,s:s}", "type", type,
						size, "value", t->out + from));
}

/* As abi_read_bytes, but shows what there is of what was cut. */
static struct bytes read_dynamic(struct values *v, bool *is_cut)
{
	uint64_t offset = word_read_u64(&v->r), size;
	struct bytes out = {NULL, 0};
	struct reader behind;

	v->is_dynamic = true;
	if (v->r.bad || offset > v->r.size) {
		v->r.bad = true;
		return out;
	}
	reader_init(&behind, v->r.data + offset, v->r.size - offset);
	size = word_read_u64(&behind);
	*is_cut = size > reader_left(&behind);
	if (behind.bad || (*is_cut && !v->may_be_cut))
		v->r.bad = true;
	else
		out = (struct bytes){behind.data + behind.offset,
				     *is_cut ? reader_left(&behind) : size};
	return out;
}

static void put_span(struct text *t, const char *name, uint32_t seconds)
{
	char span[SPAN_BYTES];

	put(t, name);
	put(t, seconds ? span_text(span, (uint64_t)seconds * 1000) : "none");
}

static void put_group(struct text *t, const char *name,
		      const struct chain_group *g)
{
	char text[EVM_ADDRESS_TEXT_BYTES];

	put(t, name);
	snprintf(text, sizeof(text), "%u of", g->needed);
	put(t, g->count ? text : "none");
	for (uint32_t i = 0; i < g->count; i++) {
		evm_address_format(text, &g->member[i]);
		put(t, " ");
		put(t, text);
	}
}

/* In full: voters have to see whom they give the gateway to. */
static void put_terms(struct text *t, const struct chain_terms *terms)
{
	put_span(t, "retry ", terms->retry_s);
	put_span(t, ", delay ", terms->delay_s);
	put_group(t, ", guards ", &terms->guards);
	put_group(t, ", recovery ", &terms->recovery);
	if (terms->recovery.count == 0)
		return;
	put_span(t, ", silence ", terms->silence_s);
	put_span(t, ", notice ", terms->notice_s);
}

/* Called by a chain batch, or with an upgrade of the gateway. */
static bool put_new_terms(struct text *t, struct bytes data)
{
	struct chain_terms terms;
	struct reader r;

	if (!abi_begin(&r, data, "setTerms(" CHAIN_TERMS_TYPE ")") ||
	    !chain_terms_read(&terms, &r))
		return false;
	put(t, "setTerms(");
	put_terms(t, &terms);
	put(t, ")");
	return true;
}

static void put_dynamic(struct text *t, struct values *v, bool is_string)
{
	bool is_cut = false;
	struct bytes data = read_dynamic(v, &is_cut);

	if (v->r.bad)
		return;
	if (!is_string && put_new_terms(t, data))
		return;
	if (!is_string) {
		put_bytes(t, data, is_cut);
		return;
	}
	put(t, "\"");
	put_string(t, data, is_cut);
	put(t, "\"");
}

static void put_address(struct text *t, struct reader *r)
{
	char text[EVM_ADDRESS_TEXT_BYTES];
	struct evm_address a;

	word_read_address(r, &a);
	evm_address_format(text, &a);
	put(t, text);
}

static void put_number(struct text *t, struct reader *r)
{
	char text[U256_TEXT_BYTES];
	struct u256 v;

	read_copy(r, v.b, U256_BYTES);
	u256_format(text, &v);
	put(t, text);
}

/* bytes1 to bytes32 stand left. */
static void put_fixed(struct text *t, struct reader *r, const char *digits)
{
	uint8_t word[EVM_WORD_BYTES];
	unsigned size = 0;

	read_copy(r, word, sizeof(word));
	if (sscanf(digits, "%2u", &size) != 1 || size > sizeof(word))
		r->bad = true;
	else
		put_hex(t, word, size);
}

static bool is_type(const char *type, size_t size, const char *name)
{
	return strlen(name) == size && memcmp(type, name, size) == 0;
}

static void put_value(struct text *t, struct values *v, const char *type,
		      size_t size)
{
	bool is_single = type[0] != '(' && type[size - 1] != ']';

	if (is_type(type, size, "bytes") || is_type(type, size, "string")) {
		put_dynamic(t, v, type[0] == 's');
	} else if (is_type(type, size, "address")) {
		put_address(t, &v->r);
	} else if (is_type(type, size, "bool")) {
		uint64_t truth = word_read_u64(&v->r);

		v->r.bad |= truth > 1;
		put(t, truth ? "true" : "false");
	} else if (is_single && strncmp(type, "uint", 4) == 0) {
		put_number(t, &v->r);
	} else if (is_single && strncmp(type, "bytes", 5) == 0) {
		put_fixed(t, &v->r, type + 5);
	} else { /* Tuples and arrays; ours all stand behind the words. */
		v->is_dynamic = true;
		word_read_u64(&v->r);
		put(t, ELLIPSIS);
	}
}

/* Where the type that begins here ends: at a ',' or ')' of its own level. */
static size_t type_size(const char *type)
{
	unsigned depth = 0;
	size_t size = 0;

	while (depth > 0 || (type[size] != ',' && type[size] != ')')) {
		assert(type[size]);
		depth += type[size] == '(';
		depth -= type[size] == ')';
		size++;
	}
	return size;
}

/* "name(value, value)"; false, and nothing in `t`, when the data is no such
 * thing. */
static bool put_named(struct text *t, const char *signature, struct bytes data,
		      bool may_be_cut)
{
	const char *type = strchr(signature, '(') + 1;
	struct values v = {.may_be_cut = may_be_cut};
	const struct text before = *t;
	char name[64];

	reader_init(&v.r, data.data + ABI_SELECTOR_BYTES,
		    data.size - ABI_SELECTOR_BYTES);
	snprintf(name, sizeof(name), "%.*s", (int)(type - signature),
		 signature);
	put(t, name);
	for (size_t size = type_size(type); size > 0; size = type_size(type)) {
		size_t from = t->used;

		put_value(t, &v, type, size);
		note_argument(t, from, type, size);
		type += size;
		if (*type == ')')
			break;
		put(t, ", ");
		type++;
	}
	put(t, ")");
	if (!v.r.bad && (v.is_dynamic || reader_left(&v.r) == 0))
		return true;
	*t = before;
	t->out[t->used] = 0;
	return false;
}

static const char *find(const struct chain_selectors *s, struct bytes data)
{
	for (size_t i = 0; i < s->count; i++) {
		if (memcmp(s->entry[i].selector, data.data,
			   ABI_SELECTOR_BYTES) == 0)
			return s->entry[i].signature;
	}
	return NULL;
}

struct contract_names {
	const char *prefix; /* of its functions, in words */
	const char *role;   /* NULL: it is none of ours */
};

static struct contract_names names_of(const struct evm_address *a,
				      const struct chain_contracts *ours)
{
	if (ours && evm_address_equal(a, &ours->gateway))
		return (struct contract_names){"GovernanceGateway.", "gateway"};
	if (ours && evm_address_equal(a, &ours->treasury))
		return (struct contract_names){"Treasury.", "treasury"};
	if (ours && evm_address_equal(a, &ours->vault))
		return (struct contract_names){"StakeVault.", "vault"};
	if (ours && evm_address_equal(a, &ours->parameters))
		return (struct contract_names){"SystemParameters.",
					       "parameters"};
	if (ours && evm_address_equal(a, &ours->token))
		return (struct contract_names){"Token.", "token"};
	return (struct contract_names){"", NULL};
}

static bool put_function(struct text *t, struct bytes data)
{
	const char *signature = NULL;

	for (size_t i = 0; i < CHAIN_ARTEFACT_COUNT && !signature &&
			   data.size >= ABI_SELECTOR_BYTES;
	     i++)
		signature = find(&CHAIN_ARTEFACTS[i].functions, data);
	return signature && put_named(t, signature, data, false);
}

void chain_call_describe(char *out, size_t size,
			 const struct evm_address *target, struct bytes data,
			 const struct chain_contracts *ours)
{
	struct text t;

	text_init(&t, out, size);
	put(&t, names_of(target, ours).prefix);
	if (!put_new_terms(&t, data) && !put_function(&t, data))
		put_bytes(&t, data, false);
}

json_t *chain_call_decode(const struct evm_address *target, struct bytes data,
			  const struct chain_contracts *ours)
{
	char words[DECODED_BYTES];
	struct text t;

	text_init(&t, words, sizeof(words));
	t.arguments = json_array();
	if (put_new_terms(&t, data))
		note_argument(&t, strcspn(words, "("), "terms",
			      strlen("terms"));
	else if (!put_function(&t, data))
		json_array_clear(t.arguments);
	words[strcspn(words, "(")] = '\0';
	return json_pack("{s:s?,s:s?,s:o}", "contract",
			 names_of(target, ours).role, "function",
			 words[0] ? words : NULL, "arguments", t.arguments);
}

/* ---- Refusals ---- */

static const char *panic_sentence(uint64_t code)
{
	static const struct {
		uint64_t code;
		const char *sentence;
	} ROWS[] = {
		{0x01, "an assertion failed"},
		{0x11, "arithmetic overflow or underflow"},
		{0x12, "division by zero"},
		{0x21, "invalid enum value"},
		{0x22, "corrupt byte array in storage"},
		{0x31, "pop from an empty array"},
		{0x32, "array index out of bounds"},
		{0x41, "memory allocation too large"},
		{0x51, "call of an uninitialised function"},
	};

	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		if (ROWS[i].code == code)
			return ROWS[i].sentence;
	}
	return NULL;
}

#define NO_REASON "no reason given"

/* revert("…"), the commonest of all: the words alone. */
static bool put_error(struct text *t, struct values *v)
{
	bool is_cut = false;
	struct bytes reason = read_dynamic(v, &is_cut);

	if (v->r.bad || (is_cut && reason.size == 0))
		return false;
	if (reason.size == 0)
		put(t, NO_REASON);
	put_string(t, reason, is_cut);
	return true;
}

static bool put_panic(struct text *t, struct values *v)
{
	const char *sentence = panic_sentence(word_read_u64(&v->r));

	if (v->r.bad || !sentence)
		return false;
	put(t, sentence);
	return true;
}

/* What the compiler itself reverts with. */
static bool put_built_in(struct text *t, struct bytes data)
{
	static const uint8_t ERROR[] = {0x08, 0xc3, 0x79, 0xa0};
	static const uint8_t PANIC[] = {0x4e, 0x48, 0x7b, 0x71};
	struct values v = {.may_be_cut = true};

	reader_init(&v.r, data.data + ABI_SELECTOR_BYTES,
		    data.size - ABI_SELECTOR_BYTES);
	if (memcmp(data.data, ERROR, sizeof(ERROR)) == 0)
		return put_error(t, &v);
	return memcmp(data.data, PANIC, sizeof(PANIC)) == 0 &&
	       (put_panic(t, &v) || put_named(t, "Panic(uint256)", data, true));
}

void chain_revert_describe(char *out, size_t size, struct bytes data)
{
	struct text t;

	text_init(&t, out, size);
	if (data.size == 0) {
		put(&t, NO_REASON);
		return;
	}
	if (data.size >= ABI_SELECTOR_BYTES) {
		if (put_built_in(&t, data))
			return;
		for (size_t i = 0; i < CHAIN_ARTEFACT_COUNT; i++) {
			const char *signature =
				find(&CHAIN_ARTEFACTS[i].errors, data);

			if (signature && put_named(&t, signature, data, true))
				return;
		}
	}
	put_bytes(&t, data, data.size == CHAIN_REASON_BYTES);
}

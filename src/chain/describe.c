#include "chain/describe.h"

#include "base/assert.h"
#include "base/hex.h"
#include "base/span.h"
#include "chain/abi.h"
#include "chain/artefacts.h"
#include "chain/call_result.h"
#include "chain/terms.h"
#include "governance/bridge/chain_names.h"
#include "governance/bridge/stake_release.h"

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

/* The argument `fields` of amendTerms. */
enum {
	FIELD_RETRY = 1,
	FIELD_DELAY = 2,
	FIELD_SILENCE = 4,
	FIELD_NOTICE = 8,
	FIELD_GUARDS = 16,
	FIELD_RECOVERY = 32,
	FIELDS_ALL = 63,
};

/* Whether `field` is selected. If so, write the separator that precedes it. */
static bool begin_field(struct text *t, size_t start, uint64_t fields,
			uint64_t field)
{
	if ((fields & field) && t->used > start)
		put(t, ", ");
	return (fields & field) != 0;
}

/* In full: voters have to see whom they give the gateway to. */
static void put_terms(struct text *t, const struct chain_terms *terms,
		      uint64_t fields)
{
	const size_t start = t->used;

	if (begin_field(t, start, fields, FIELD_RETRY))
		put_span(t, "retry ", terms->retry_s);
	if (begin_field(t, start, fields, FIELD_DELAY))
		put_span(t, "delay ", terms->delay_s);
	if (begin_field(t, start, fields, FIELD_GUARDS))
		put_group(t, "guards ", &terms->guards);
	if (begin_field(t, start, fields, FIELD_RECOVERY))
		put_group(t, "recovery ", &terms->recovery);
	if (begin_field(t, start, fields, FIELD_SILENCE))
		put_span(t, "silence ", terms->silence_s);
	if (begin_field(t, start, fields, FIELD_NOTICE))
		put_span(t, "notice ", terms->notice_s);
}

/* Read the arguments of replaceGuards. */
static bool read_guards(struct chain_group *out, struct reader *r)
{
	const uint64_t offset = word_read_u64(r), needed = word_read_u64(r);
	struct reader list;
	uint64_t count;

	if (r->bad || offset > r->size || needed > CHAIN_GROUP_MAX)
		return false;
	reader_init(&list, r->data + offset, r->size - offset);
	count = word_read_u64(&list);
	if (count > CHAIN_GROUP_MAX)
		return false;
	out->count = (uint32_t)count;
	out->needed = (uint32_t)needed;
	for (uint32_t i = 0; i < out->count; i++)
		word_read_address(&list, &out->member[i]);
	return !list.bad;
}

/* A change of the gateway policy, by an action or together with an upgrade. */
static bool put_new_terms(struct text *t, struct bytes data)
{
	uint64_t fields = FIELDS_ALL;
	struct chain_terms terms;
	struct reader r;

	if (abi_begin(&r, data, "setTerms(" CHAIN_TERMS_TYPE ")")) {
		if (!chain_terms_read(&terms, &r))
			return false;
		if (terms.recovery.count == 0)
			fields -= FIELD_SILENCE + FIELD_NOTICE;
		put(t, "setTerms(");
	} else if (abi_begin(&r, data,
			     "amendTerms(uint8," CHAIN_TERMS_TYPE ")")) {
		fields = word_read_u64(&r);
		if (fields > FIELDS_ALL || !chain_terms_read(&terms, &r))
			return false;
		put(t, "amendTerms(");
	} else if (abi_begin(&r, data, "replaceGuards(address[],uint8)") &&
		   read_guards(&terms.guards, &r)) {
		fields = FIELD_GUARDS;
		put(t, "replaceGuards(");
	} else {
		return false;
	}
	put_terms(t, &terms, fields);
	put(t, ")");
	return true;
}

/* The binding that accompanies an upgrade. */
static bool put_bind(struct text *t, struct bytes data)
{
	struct reader r;

	if (!abi_begin(&r, data, "bind(bytes32)") ||
	    reader_left(&r) != HASH_BYTES)
		return false;
	put(t, "bind(");
	put_hex(t, r.data, HASH_BYTES);
	put(t, ")");
	return true;
}

static void put_dynamic(struct text *t, struct values *v, bool is_string)
{
	bool is_cut = false;
	struct bytes data = read_dynamic(v, &is_cut);

	if (v->r.bad)
		return;
	if (!is_string && (put_new_terms(t, data) || put_bind(t, data)))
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

const char *chain_own_signature(struct bytes data)
{
	const char *signature = NULL;

	for (size_t i = 0; i < CHAIN_ARTEFACT_COUNT && !signature &&
			   data.size >= ABI_SELECTOR_BYTES;
	     i++)
		signature = find(&CHAIN_ARTEFACTS[i].functions, data);
	return signature;
}

static bool put_function(struct text *t, struct bytes data)
{
	const char *signature = chain_own_signature(data);

	return signature && put_named(t, signature, data, false);
}

/* ---- Explanations of calls to our own contracts ---- */

static bool read_limit(struct evm_address *asset, struct u256 *most,
		       struct bytes data)
{
	struct reader r;

	if (!abi_begin(&r, data, "setLimit(address,uint112)"))
		return false;
	word_read_address(&r, asset);
	read_copy(&r, most->b, U256_BYTES);
	return reader_done(&r);
}

static bool read_payment(struct evm_address *token, struct u256 *amount,
			 struct bytes data)
{
	struct evm_address recipient;
	struct reader r;

	if (!abi_begin(&r, data, "sendToken(address,address,uint256)"))
		return false;
	word_read_address(&r, token);
	word_read_address(&r, &recipient);
	read_copy(&r, amount->b, U256_BYTES);
	return reader_done(&r);
}

/* The unit of an asset that has 18 decimals; NULL for any other token. */
static const char *own_unit(const struct evm_address *asset,
			    const struct chain_contracts *ours)
{
	if (evm_address_is_zero(asset))
		return " coins";
	if (evm_address_equal(asset, &ours->vault))
		return " tokens of stake";
	return evm_address_equal(asset, &ours->token) ? " tokens" : NULL;
}

bool chain_call_needs_decimals(struct evm_address *token,
			       const struct evm_address *target,
			       struct bytes data,
			       const struct chain_contracts *ours)
{
	struct u256 amount;

	if (evm_address_equal(target, &ours->treasury))
		return read_payment(token, &amount, data) &&
		       !evm_address_equal(token, &ours->token);
	return evm_address_equal(target, &ours->gateway) &&
	       read_limit(token, &amount, data) && !own_unit(token, ours);
}

static const char *singular(const char *unit)
{
	static const char *const UNITS[][2] = {
		{" tokens", " token"},
		{" tokens of stake", " token of stake"},
	};

	for (size_t i = 0; i < sizeof(UNITS) / sizeof(UNITS[0]); i++)
		if (strcmp(unit, UNITS[i][0]) == 0)
			return UNITS[i][1];
	return " base unit";
}

static void explain_limit(struct text *t, struct bytes data,
			  const struct chain_contracts *ours, uint64_t chain,
			  int decimals)
{
	char amount[U256_DECIMAL_BYTES];
	struct evm_address asset;
	struct u256 most;
	const char *unit;

	if (!read_limit(&asset, &most, data))
		return;
	unit = own_unit(&asset, ours);
	if (unit)
		decimals = U256_COIN_PLACES;
	else
		unit = decimals < 0 ? " base units" : " tokens";
	u256_format_decimal(amount, &most,
			    decimals < 0 ? 0 : (unsigned)decimals);
	put(t, ", which lets ");
	if (evm_address_is_zero(&asset)) {
		put(t, coin_amount(chain, &most).text);
	} else {
		put(t, amount);
		put(t, strcmp(amount, "1") == 0 ? singular(unit) : unit);
	}
	put(t, " per day leave without the delay");
}

static void explain_payment(struct text *t, struct bytes data,
			    const struct chain_contracts *ours, int decimals)
{
	char whole[U256_DECIMAL_BYTES];
	struct evm_address token;
	struct u256 amount;

	if (!read_payment(&token, &amount, data))
		return;
	if (evm_address_equal(&token, &ours->token))
		decimals = U256_COIN_PLACES;
	if (decimals < 0)
		return;
	u256_format_decimal(whole, &amount, (unsigned)decimals);
	put(t, ", which pays ");
	put(t, whole);
	put(t, strcmp(whole, "1") == 0 ? " token" : " tokens");
}

/* Lists every signer, because the signers control the funds afterwards. */
static void explain_handover(struct text *t, struct reader *r)
{
	char text[U256_TEXT_BYTES];
	struct reader signers;
	struct bytes members;
	struct u256 network;

	read_copy(r, network.b, U256_BYTES);
	members = abi_read_bytes(r);
	if (r->bad)
		return;
	if (u256_is_zero(&network)) {
		put(t, ", which calls off a pending handover");
		return;
	}
	put(t, ", which gives the gateway and ALL FUNDS to that network after "
	       "a notice of at least 7 days; its signers:");
	reader_init(&signers, members.data, members.size);
	while (reader_left(&signers) >= EVM_WORD_BYTES) {
		struct evm_address signer;
		struct u256 weight = {{0}};

		read_copy(&signers, signer.b, EVM_ADDRESS_BYTES);
		evm_address_format(text, &signer);
		put(t, " ");
		put(t, text);
		read_copy(&signers, weight.b + EVM_ADDRESS_BYTES,
			  U256_BYTES - EVM_ADDRESS_BYTES);
		u256_format(text, &weight);
		put(t, "=");
		put(t, text);
	}
}

static void explain_gateway_call(struct text *t, struct bytes data,
				 const struct chain_contracts *ours,
				 uint64_t chain, int decimals)
{
	struct reader r;

	if (abi_begin(&r, data, "amendTerms(uint8," CHAIN_TERMS_TYPE ")"))
		put(t, ", which leaves the rest of the policy unchanged");
	else if (abi_begin(&r, data, "bind(bytes32)"))
		put(t, ", which binds the gateway to the network with that "
		       "genesis hash");
	else if (abi_begin(&r, data, "handOver(bytes32,bytes,uint64,uint64)"))
		explain_handover(t, &r);
	else if (abi_begin(&r, data, "replaceGuards(address[],uint8)"))
		put(t, ", which the current guards can postpone, but not "
		       "prevent without the recovery set");
	else
		explain_limit(t, data, ours, chain, decimals);
}

static void explain_treasury_call(struct text *t, struct bytes data,
				  const struct chain_contracts *ours,
				  int decimals)
{
	const struct chain_call outer = {.data = data};
	const struct bytes inner = call_unwrap(&outer).data;

	if (inner.data == data.data) {
		explain_payment(t, data, ours, decimals);
		return;
	}
	put(t, ", which calls ");
	if (!put_function(t, inner))
		put(t, "that contract");
	put(t, " as the owner of the treasury's assets, regardless of the "
	       "limits");
}

/* Split off the owner that follows the arguments of a release; NULL if none. */
static const uint8_t *take_owner(struct bytes *data,
				 const struct evm_address *target,
				 const struct chain_contracts *ours)
{
	const size_t size = ABI_SELECTOR_BYTES + 2 * EVM_WORD_BYTES;
	struct stake_release release;

	if (!ours || !evm_address_equal(target, &ours->vault) ||
	    data->size == size || !release_call_read(&release, *data))
		return NULL;
	data->size = size;
	return data->data + size;
}

static void explain_owner(struct text *t, const uint8_t *owner)
{
	char hex[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(hex, owner, PUBLIC_KEY_BYTES);
	put(t, ", which names the account ");
	put(t, hex);
}

void chain_call_describe_scaled(char *out, size_t size,
				const struct evm_address *target,
				struct bytes data,
				const struct chain_contracts *ours,
				uint64_t chain, int decimals)
{
	const uint8_t *owner = take_owner(&data, target, ours);
	struct text t;

	text_init(&t, out, size);
	put(&t, names_of(target, ours).prefix);
	if (!put_new_terms(&t, data) && !put_function(&t, data))
		put_bytes(&t, data, false);
	else if (ours && evm_address_equal(target, &ours->gateway))
		explain_gateway_call(&t, data, ours, chain, decimals);
	else if (ours && evm_address_equal(target, &ours->treasury))
		explain_treasury_call(&t, data, ours, decimals);
	else if (owner)
		explain_owner(&t, owner);
}

void chain_call_describe(char *out, size_t size,
			 const struct evm_address *target, struct bytes data,
			 const struct chain_contracts *ours)
{
	chain_call_describe_scaled(out, size, target, data, ours, 0, -1);
}

json_t *chain_call_decode(const struct evm_address *target, struct bytes data,
			  const struct chain_contracts *ours)
{
	char words[DECODED_BYTES];
	struct text t;

	text_init(&t, words, sizeof(words));
	t.arguments = json_array();
	take_owner(&data, target, ours);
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

/* revert("…"), the commonest of all: the words alone. */
static bool put_error(struct text *t, struct values *v)
{
	bool is_cut = false;
	struct bytes reason = read_dynamic(v, &is_cut);

	if (v->r.bad || (is_cut && reason.size == 0))
		return false;
	if (reason.size == 0)
		put(t, CHAIN_NO_REASON);
	put_string(t, reason, is_cut);
	if (reason.size == 5 && memcmp(reason.data, "GS104", 5) == 0)
		put(t, ": the Safe has not enabled the caller as a module");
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

/* Add the meaning of an error whose name does not explain it. */
static void explain_error(struct text *t, const char *signature)
{
	static const char *const ROWS[][2] = {
		{"AlreadyBound(bytes32)",
		 "the gateway is already bound to a network"},
		{"DeadlinePassed(uint64)", "the time for executing or retrying "
					   "the chain batch has ended"},
		{"FailedCall()",
		 "the recipient rejected the call, or ran out of gas"},
		{"GroupsOverlap()",
		 "an address is both a guard and in the recovery set"},
		{"HandoverPending()",
		 "the gateway is being handed over to another network"},
		{"IsFrozen()", "the guards have frozen the gateway"},
		{"NotTrue(address)", "the call did not return true"},
		{"Overtaken(uint64)",
		 "it had failed, the later chain batch with that nonce has "
		 "made its calls, and a retry could undo them"},
		{"RecipientRefused(address)",
		 "nobody could use funds at that address"},
		{"ReservedTarget(address)",
		 "it can control the funds, so the call needs a constitutional "
		 "proposal"},
		{"WaitsFor(uint64)",
		 "that earlier chain batch must be tried first"},
		{"WouldReplay(uint64)",
		 "the network has had this gateway epoch here; it must start "
		 "with a later one"},
	};

	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		if (strcmp(signature, ROWS[i][0]) != 0)
			continue;
		put(t, ": ");
		put(t, ROWS[i][1]);
	}
}

/* InsufficientBalance always concerns the native coin. */
static void explain_coins(struct text *t, struct bytes data)
{
	struct u256 balance, needed;
	struct reader r;

	if (!abi_begin(&r, data, "InsufficientBalance(uint256,uint256)"))
		return;
	read_copy(&r, balance.b, U256_BYTES);
	read_copy(&r, needed.b, U256_BYTES);
	if (r.bad)
		return;
	put(t, ": it needs ");
	put(t, coin_amount(0, &needed).text);
	put(t, ", but has ");
	put(t, coin_amount(0, &balance).text);
}

void chain_revert_describe(char *out, size_t size, struct bytes data)
{
	struct text t;

	text_init(&t, out, size);
	if (data.size == 0) {
		put(&t, CHAIN_NO_REASON);
		return;
	}
	if (data.size >= ABI_SELECTOR_BYTES) {
		if (put_built_in(&t, data))
			return;
		for (size_t i = 0; i < CHAIN_ARTEFACT_COUNT; i++) {
			const char *signature =
				find(&CHAIN_ARTEFACTS[i].errors, data);

			if (signature && put_named(&t, signature, data, true)) {
				explain_error(&t, signature);
				explain_coins(&t, data);
				return;
			}
		}
	}
	put_bytes(&t, data, data.size == CHAIN_REASON_BYTES);
}

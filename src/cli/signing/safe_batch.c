#include "cli/signing/safe_batch.h"

#include "admin/json/abi_text.h"
#include "admin/json/json.h"
#include "base/hex.h"
#include "base/json_bounds.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/call_arguments.h"
#include "crypto/evm_word.h"
#include "governance/bridge/chain_names.h"

#include <stdio.h>
#include <strings.h>

#define NOT_A_BATCH "not a Safe Transaction Builder file: "

struct field {
	char text[96];
};

/* A short field as text. It is "" if the field is absent or null, and "?" if it
 * has no such form. */
static struct field field_of(const json_t *object, const char *name)
{
	const json_t *given = json_object_get(object, name);
	struct field out = {""};

	if (!given || json_is_null(given))
		return out;

	json_t *value = call_argument_scalar(given);
	const bool fits = json_is_string(value) &&
			  json_string_length(value) < sizeof(out.text);

	snprintf(out.text, sizeof(out.text), "%s",
		 fits ? json_string_value(value) : "?");
	json_decref(value);
	return out;
}

static enum err read_address(struct evm_address *out, const json_t *object,
			     const char *name, uint64_t chain,
			     struct err_text *text)
{
	const struct field field = field_of(object, name);

	return address_spec_parse(out, field.text)
		       ? address_spec_check(field.text, chain, text)
		       : address_spec_refuse(name, field.text, text);
}

/* ---- contractMethod ---- */

static void write_text(struct writer *w, const char *text)
{
	write_bytes(w, text, strlen(text));
}

static bool has_base(const char *type, const char *base)
{
	return strcspn(type, "[") == strlen(base) &&
	       strncmp(type, base, strlen(base)) == 0;
}

static void write_inputs(struct writer *w, const json_t *inputs,
			 bool with_names)
{
	write_text(w, "(");
	for (size_t i = 0; i < json_array_size(inputs); i++) {
		const json_t *input = json_array_get(inputs, i);
		const char *type = json_get_text(input, "type");
		const char *name = json_get_text(input, "name");
		const size_t base = strcspn(type, "[");

		w->bad |= !type[0] || strpbrk(type, "(), ");
		write_text(w, i > 0 ? "," : "");
		if (has_base(type, "tuple"))
			write_inputs(w, json_object_get(input, "components"),
				     with_names);
		else
			write_bytes(w, type, base);
		if (has_base(type, "uint") || has_base(type, "int"))
			write_text(w, "256");
		write_text(w, type + base);
		if (with_names && abi_is_identifier(name)) {
			write_text(w, " ");
			write_text(w, name);
		}
	}
	write_text(w, ")");
}

/* Returns an empty signature if the method is invalid or too long. */
static struct bytes signature_of(struct arena *arena, const json_t *method,
				 bool with_names)
{
	uint8_t *buffer = arena_alloc(arena, CALL_SIGNATURE_BYTES);
	struct writer w;

	writer_init(&w, buffer, buffer ? CALL_SIGNATURE_BYTES : 0);
	write_text(&w, json_get_text(method, "name"));
	write_inputs(&w, json_object_get(method, "inputs"), with_names);
	return (struct bytes){buffer, w.bad ? 0 : w.size};
}

static enum err encode_values(struct bytes *out, struct arena *arena,
			      const struct abi_signature *signature,
			      const json_t *inputs, const json_t *values,
			      struct err_text *text)
{
	json_t *arguments = json_array();

	for (size_t i = 0; i < json_array_size(inputs); i++) {
		const json_t *input = json_array_get(inputs, i);
		const char *name = json_get_text(input, "name");
		char index[24];

		snprintf(index, sizeof(index), "%zu", i);

		json_t *value = json_object_get(values, name[0] ? name : index);

		if (value)
			json_push(arguments, json_incref(value));
		else if (strcmp(json_get_text(input, "type"), "string") == 0)
			json_push(arguments, json_string(""));
		else
			json_push(arguments, json_null());
	}

	/* The Builder ignores the arguments if the file also has call data. */
	const struct abi_type *quoted =
		out->data ? NULL
			  : call_arguments_find_quoted_false(signature,
							     arguments);
	const enum err e =
		quoted ? err_set(text, ERR_MALFORMED,
				 "argument %.*s: the Transaction Builder reads "
				 "a "
				 "quoted \"false\" in a tuple as true; remove "
				 "the quotes",
				 (int)quoted->name.size,
				 quoted->name.size
					 ? (const char *)quoted->name.data
					 : "")
		       : call_arguments_encode(out, arena, signature, arguments,
					       text);

	json_decref(arguments);
	return e;
}

static bool is_decodable(struct bytes signature, struct bytes data)
{
	struct abi_signature parsed;
	json_t *arguments = abi_signature_parse(&parsed, signature)
				    ? abi_decode(&parsed, data)
				    : NULL;
	const bool is_decoded = arguments != NULL;

	json_decref(arguments);
	return is_decoded;
}

/* The Builder executes `data` if the file has both forms, but people review the
 * method, so the two forms must agree. */
static enum err read_method(struct action_call *call, struct arena *arena,
			    const json_t *method, const json_t *values,
			    struct err_text *text)
{
	const struct bytes given = call->data;
	struct abi_signature signature;
	enum err e = ERR_OK;

	call->signature = signature_of(arena, method, true);
	if (call->signature.size == 0)
		call->signature = signature_of(arena, method, false);
	if (!abi_signature_parse(&signature, call->signature))
		return err_set(text, ERR_MALFORMED,
			       "contractMethod has an invalid name or an "
			       "unsupported type");
	if (!given.data || json_object_size(values) > 0)
		e = encode_values(&call->data, arena, &signature,
				  json_object_get(method, "inputs"), values,
				  text);
	if (e || !given.data)
		return e;
	if (given.size != call->data.size ||
	    memcmp(given.data, call->data.data, given.size) != 0 ||
	    !is_decodable(call->signature, given))
		return err_set(text, ERR_MALFORMED,
			       "data and contractMethod describe different "
			       "calls; remove one of them");
	return ERR_OK;
}

static bool is_function(const json_t *method)
{
	const char *name = json_get_text(method, "name");

	return method && !json_is_null(method) &&
	       strcmp(name, "receive") != 0 && strcmp(name, "fallback") != 0;
}

/* The Builder keeps the selected method when its user switches to custom data.
 * Without its values, a method that has parameters describes no call. */
static bool is_leftover(struct arena *arena, const json_t *method,
			const json_t *values, struct bytes data)
{
	return is_function(method) && data.size > 0 &&
	       json_object_size(values) == 0 &&
	       json_array_size(json_object_get(method, "inputs")) > 0 &&
	       !is_decodable(signature_of(arena, method, false), data);
}

/* ---- Transactions ---- */

/* out->data stays NULL if the field is absent, null or "". */
static enum err read_data(struct bytes *out, struct arena *arena,
			  const json_t *field, struct err_text *text)
{
	const char *hex = json_string_value(field);

	if (!field || json_is_null(field) || (hex && !hex[0]))
		return ERR_OK;
	if (!hex || strncasecmp(hex, "0x", 2) != 0)
		return err_set(text, ERR_MALFORMED, "data must start with 0x");

	const size_t digits = strlen(hex + 2);

	if (digits / 2 > (size_t)LIMIT_CALL_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "data has %zu bytes, but the limit is %u",
			       digits / 2, LIMIT_CALL_BYTES);

	uint8_t *data = arena_alloc(arena, digits / 2 + 1);

	if (!data)
		return ERR_NO_MEMORY;
	if (!hex_decode(data, digits / 2, hex + 2, digits))
		return err_set(text, ERR_MALFORMED,
			       "data must have an even number of hex digits");
	*out = (struct bytes){data, digits / 2};
	return ERR_OK;
}

static enum err read_transaction(struct action_call *call, struct arena *arena,
				 const json_t *row, struct err_text *text)
{
	const struct field operation = field_of(row, "operation");
	const struct field value = field_of(row, "value");
	const json_t *method = json_object_get(row, "contractMethod");
	const json_t *values = json_object_get(row, "contractInputsValues");

	if (operation.text[0] && strcmp(operation.text, "0") != 0)
		return err_set(
			text, ERR_MALFORMED,
			"operation must be 0, because the treasury makes no "
			"delegatecall; list the calls separately");
	if (value.text[0] && !abi_number_parse(&call->value, value.text))
		return err_set(text, ERR_MALFORMED,
			       "value must be a whole number of wei, as digits "
			       "in quotes");

	enum err e = read_address(&call->target, row, "to", call->chain, text);

	if (!e)
		e = read_data(&call->data, arena, json_object_get(row, "data"),
			      text);
	if (e)
		return e;
	if (is_leftover(arena, method, values, call->data))
		method = NULL;
	if (is_function(method))
		return read_method(call, arena, method, values, text);
	if (json_array_size(json_object_get(method, "inputs")) > 0 ||
	    (call->data.size == 0 && json_object_size(values) > 0))
		return err_set(text, ERR_MALFORMED,
			       "it has arguments, but contractMethod names no "
			       "function");
	if (is_decodable(abi_known_signature(call->data), call->data))
		call->signature = abi_known_signature(call->data);
	return ERR_OK;
}

static enum err read_batch(struct safe_batch *out, struct arena *arena,
			   const json_t *file, struct err_text *text)
{
	static const char SAFE[] = "createdFromSafeAddress";
	const json_t *rows = json_object_get(file, "transactions");
	const json_t *meta = json_object_get(file, "meta");
	const size_t count = json_array_size(rows);

	if (!json_is_array(rows) ||
	    !parse_u64(field_of(file, "chainId").text, &out->chain))
		return err_set(text, ERR_MALFORMED,
			       NOT_A_BATCH "it needs a decimal chainId and a "
					   "list of transactions");
	if (count == 0)
		return err_set(text, ERR_MALFORMED,
			       "the file has no transactions");
	if (count > ACTIONS_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "the file has %zu transactions, but a proposal "
			       "has at most %u actions; split it",
			       count, ACTIONS_MAX);
	if (field_of(meta, SAFE).text[0] &&
	    read_address(&out->safe, meta, SAFE, out->chain, text))
		return ERR_MALFORMED;
	for (; out->count < count; out->count++) {
		struct action_call *call = &out->calls[out->count];
		struct err_text cause = {""};

		call->chain = out->chain;

		const enum err e = read_transaction(
			call, arena, json_array_get(rows, out->count), &cause);

		if (e)
			return err_set(text, e == ERR_USAGE ? ERR_MALFORMED : e,
				       "transaction %u: %s", out->count + 1,
				       cause.text);
	}
	return ERR_OK;
}

enum err safe_batch_parse(struct safe_batch *out, struct arena *arena,
			  const char *plain, struct err_text *text)
{
	const struct bytes json = {(const uint8_t *)plain, strlen(plain)};
	enum err e =
		json_bounds_check(json, JSON_BOUNDS_VALUES, "the file", text);
	json_error_t error;

	memset(out, 0, sizeof(*out));
	if (e)
		return e;

	json_t *file = json_loads(
		plain, JSON_REJECT_DUPLICATES | JSON_DECODE_INT_AS_REAL,
		&error);

	if (!file)
		return err_set(text, ERR_MALFORMED,
			       NOT_A_BATCH "invalid JSON in line %d: %s",
			       error.line, error.text);
	e = read_batch(out, arena, file, text);
	json_decref(file);
	return e;
}

static enum err check_safe(const struct safe_batch *batch, const json_t *chain,
			   struct err_text *text)
{
	const char *safe = json_get_text(chain, "safe");
	const char *holder =
		safe[0] ? safe
			: json_get_text(json_object_get(chain, "contracts"),
					"treasury");
	char named[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(named, &batch->safe);
	if (evm_address_is_zero(&batch->safe) || !strcasecmp(named, holder))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "the file is for the Safe %s, but the %s %.42s", named,
		       safe[0] ? "network's Safe is"
			       : "node reports no Safe for the treasury",
		       holder);
}

enum err safe_batch_check(const struct safe_batch *batch, const json_t *chains,
			  struct err_text *text)
{
	uint64_t other = 0;

	for (size_t i = json_array_size(chains); i-- > 0;) {
		const json_t *row = json_array_get(chains, i);

		if (!json_get_flag(row, "open"))
			continue;
		other = json_get_number(row, "chain");
		if (other == batch->chain)
			return check_safe(batch, row, text);
	}
	return err_set(text, ERR_USAGE,
		       "the file is for %s, but the network has %s%s",
		       chain_label(batch->chain).text,
		       other ? "its treasury on " : "no treasury",
		       other ? chain_label(other).text : "");
}

struct action safe_batch_action(const struct action_call *call)
{
	struct action_transfer t = {.chain = call->chain,
				    .to = call->target,
				    .amount = call->value};
	bool is_payment = call->data.size == 0;
	struct reader r;

	if (u256_is_zero(&call->value) &&
	    abi_begin(&r, call->data, "transfer(address,uint256)")) {
		t.has_token = true;
		t.token = call->target;
		word_read_address(&r, &t.to);
		read_copy(&r, t.amount.b, U256_BYTES);
		is_payment = reader_done(&r);
	}
	if (is_payment && !u256_is_zero(&t.amount))
		return (struct action){.kind = ACTION_TRANSFER, .transfer = t};
	return (struct action){.kind = ACTION_TREASURY_CALL, .call = *call};
}

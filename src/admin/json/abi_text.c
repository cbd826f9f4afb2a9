#include "admin/json/abi_text.h"

#include "admin/json/abi_values.h"
#include "base/arena.h"
#include "crypto/evm_word.h"
#include "governance/bridge/mainchain.h"

#include <stdio.h>
#include <stdlib.h>

struct bytes abi_known_signature(struct bytes data)
{
	static const struct {
		uint32_t selector;
		const char *signature;
	} KNOWN[] = {
		{0xa9059cbb, "transfer(address to,uint256 amount)"},
		{0x095ea7b3, "approve(address spender,uint256 amount)"},
		{0x23b872dd,
		 "transferFrom(address from,address to,uint256 amount)"},
		{0x42842e0e,
		 "safeTransferFrom(address from,address to,uint256 id)"},
		{0xa22cb465,
		 "setApprovalForAll(address operator,bool approved)"},
		{0xd0e30db0, "deposit()"},
		{0x2e1a7d4d, "withdraw(uint256)"},
		{0x5c19a95c, "delegate(address to)"},
		{0x39509351,
		 "increaseAllowance(address spender,uint256 amount)"},
		{0x87517c45, "approve(address token,address spender,uint160 "
			     "amount,uint48 expiration)"},
		{0xb88d4fde, "safeTransferFrom(address from,address to,uint256 "
			     "id,bytes data)"},
		{0xf242432a, "safeTransferFrom(address from,address to,uint256 "
			     "id,uint256 amount,bytes data)"},
		{0x40c10f19, "mint(address to,uint256 amount)"},
		{0x42966c68, "burn(uint256)"},
		{0xf2fde38b, "transferOwnership(address owner)"},
		{0x715018a6, "renounceOwnership()"},
		{0x2f2ff15d, "grantRole(bytes32 role,address account)"},
		{0x3659cfe6, "upgradeTo(address code)"},
		{0x4f1ef286, "upgradeToAndCall(address code,bytes data)"},
		{0x610b5925, "enableModule(address module)"},
		{0xe009cfde, "disableModule(address previous,address module)"},
		{0xe19a9dd9, "setGuard(address guard)"},
		{0xf08a0323, "setFallbackHandler(address handler)"},
		{0x0d582f13,
		 "addOwnerWithThreshold(address owner,uint256 threshold)"},
		{0xf8dc5dd9, "removeOwner(address previous,address "
			     "owner,uint256 threshold)"},
		{0xe318b52b, "swapOwner(address previous,address "
			     "oldOwner,address newOwner)"},
		{0x694e80c3, "changeThreshold(uint256 threshold)"},
	};
	const char *found = "";
	struct reader r;

	reader_init(&r, data.data, data.size);

	const uint32_t selector = read_u32(&r);

	for (size_t i = 0; i < sizeof(KNOWN) / sizeof(KNOWN[0]); i++)
		if (KNOWN[i].selector == selector)
			found = KNOWN[i].signature;
	return (struct bytes){(const uint8_t *)found, strlen(found)};
}

static void print_string(FILE *out, const json_t *value)
{
	char *quoted = json_dumps(value, JSON_ENCODE_ANY | JSON_ENSURE_ASCII);

	if (!quoted)
		mem_exhausted();
	for (const char *at = quoted; *at; at++)
		if (*at > '~')
			fprintf(out, "\\u%04X", (unsigned)*at);
		else
			fputc(*at, out);
	free(quoted);
}

/* Only the first element of an array has field names, which keeps the text
 * proportional to the proposal. */
static void print_list(FILE *out, const struct abi_type *list,
		       const json_t *values, bool with_names)
{
	const bool is_tuple = list->kind == ABI_TUPLE;
	const struct abi_type *t = list->first;

	fputc(is_tuple ? '(' : '[', out);
	for (size_t i = 0; i < json_array_size(values); i++) {
		const json_t *value = json_array_get(values, i);

		fputs(i > 0 ? ", " : "", out);
		if (with_names && t->name.size > 0)
			fprintf(out, "%.*s: ", (int)t->name.size,
				(const char *)t->name.data);
		if (json_is_array(value))
			print_list(out, t, value, with_names);
		else if (t->kind == ABI_STRING)
			print_string(out, value);
		else
			fputs(json_string_value(value), out);
		with_names &= is_tuple;
		t = abi_next(list, t);
	}
	fputc(is_tuple ? ')' : ']', out);
}

char *abi_call_text_as(struct bytes known, struct bytes signature,
		       struct bytes data)
{
	struct abi_signature parsed;
	char *text = NULL;
	size_t size = 0;

	if (!abi_signature_parse(&parsed, known.size ? known : signature))
		return NULL;

	json_t *arguments = abi_decode(&parsed, data);

	if (!arguments)
		return NULL;

	/* The comparison includes the opening parenthesis. */
	const bool is_supplied =
		signature.size > parsed.name.size &&
		!memcmp(signature.data, parsed.name.data, parsed.name.size + 1);
	FILE *out = open_memstream(&text, &size);

	if (!out)
		mem_exhausted();
	fwrite(parsed.name.data, 1, parsed.name.size, out);
	print_list(out, parsed.arguments, arguments, true);
	fputs(is_supplied ? " [named by the proposer]"
			  : " [usual name of this selector]",
	      out);
	if (fclose(out) != 0)
		mem_exhausted();
	json_decref(arguments);
	return text;
}

char *abi_call_text(struct bytes signature, struct bytes data)
{
	return abi_call_text_as(abi_known_signature(data), signature, data);
}

void abi_call_reword(char *words, size_t size, const struct chain_call *call)
{
	static const char CUT[] = "…";
	/* A decoded call has its name directly before a parenthesis. */
	const bool is_decoded = words[strcspn(words, " (")] == '(';
	char target[EVM_ADDRESS_TEXT_BYTES];

	if (is_decoded && !call->by_treasury)
		return;

	char *text = abi_call_text(call->signature, call->data);
	const char *fallback = call->data.size ? "unknown function" : "no data";

	evm_address_format(target, &call->target);
	if ((text || call->by_treasury) &&
	    snprintf(words, size, "the %s calls %s: %s",
		     call->by_treasury ? "treasury" : "gateway", target,
		     text ? text : fallback) >= (int)size)
		memcpy(words + size - sizeof(CUT), CUT, sizeof(CUT));
	free(text);
}

/* Parser for the signatures of contract functions, with optional parameter
 * names: "pay((address to,uint256 amount)[] rows,bool)". */
#ifndef BCAI_ADMIN_JSON_ABI_SIGNATURE_H
#define BCAI_ADMIN_JSON_ABI_SIGNATURE_H

#include "base/bytes.h"

#define ABI_SIGNATURE_BYTES 1024u
/* The levels of arrays and tuples in one argument. This limit bounds all
 * recursion over types and values. */
#define ABI_LEVELS 8u

enum abi_kind {
	ABI_ADDRESS,
	ABI_BOOL,
	ABI_UINT,
	ABI_INT,
	ABI_BYTES,
	ABI_STRING,
	ABI_ARRAY,
	ABI_TUPLE,
};

/* Every argument takes at least one EVM word, because empty tuples and arrays
 * of length 0 are invalid types. */
struct abi_type {
	enum abi_kind kind;
	uint32_t size; /* in bytes or elements; 0 if the length is variable */
	uint32_t levels;
	bool is_dynamic;
	struct bytes name;	      /* can be empty */
	const struct abi_type *first; /* the element, or the first field */
	const struct abi_type *next;  /* the next field of the same tuple */
};

/* Points into itself and into the parsed text, so it must not be copied. */
struct abi_signature {
	struct bytes name;
	const struct abi_type *arguments;	 /* a tuple */
	char canonical[ABI_SIGNATURE_BYTES + 1]; /* without names and spaces */
	struct abi_type types[ABI_SIGNATURE_BYTES / 2];
};

bool abi_signature_parse(struct abi_signature *out, struct bytes text);
bool abi_is_identifier(const char *text);

/* The type of the value that follows a value of `element` in `list`. */
static inline const struct abi_type *abi_next(const struct abi_type *list,
					      const struct abi_type *element)
{
	return list->kind == ABI_TUPLE ? element->next : element;
}

#endif

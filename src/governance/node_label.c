#include "governance/node_label.h"

#include "governance/prose.h"

#include <stdio.h>
#include <string.h>

const char *node_label(char out[NODE_LABEL_BYTES], const char *name,
		       const struct public_key *key)
{
	char digits[HEX_SHORT_BYTES];
	size_t size = name ? strnlen(name, NODE_LABEL_NAME_BYTES) : 0;

	/* Do not truncate inside a UTF-8 sequence. */
	while (size > 0 && ((unsigned char)name[size] & 0xc0) == 0x80)
		size--;
	if (size == 0)
		return hex_short(out, key->b, PUBLIC_KEY_BYTES);
	snprintf(out, NODE_LABEL_BYTES, "%.*s (%s)", (int)size, name,
		 hex_short(digits, key->b, PUBLIC_KEY_BYTES));
	prose_fold(out);
	return out;
}

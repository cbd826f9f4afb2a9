#include "governance/members/name.h"

#include "base/assert.h"
#include "governance/members/name_table.h"

#include <string.h>
#include <utf8proc.h>

/* Lists abbreviate a key to this many digits. */
#define KEY_DIGITS_MIN 12
/* No script before Arabic has a use for joiners. */
#define JOINING_FIRST 0x600

static bool is_in_table(int32_t code)
{
	size_t low = 0, high = sizeof(NAME_RANGES) / sizeof(NAME_RANGES[0]);

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (code < NAME_RANGES[middle].first)
			high = middle;
		else if (code > NAME_RANGES[middle].last)
			low = middle + 1;
		else
			return true;
	}
	return false;
}

static bool is_joiner(int32_t code)
{
	return code == 0x200c || code == 0x200d ||
	       (code >= 0x180b && code <= 0x180e);
}

/* Copy the name without its joiners. */
static enum err take_visible(char *out, struct bytes name,
			     struct err_text *text)
{
	bool may_join = false;

	for (size_t at = 0; at < name.size;) {
		int32_t code;
		utf8proc_ssize_t size = utf8proc_iterate(
			name.data + at, (utf8proc_ssize_t)(name.size - at),
			&code);

		if (size < 0)
			return err_set(text, ERR_BAD_NAME,
				       "the name is not valid UTF-8");
		if (may_join && is_joiner(code)) {
			may_join = false;
		} else if (is_in_table(code)) {
			memcpy(out, name.data + at, (size_t)size);
			out += size;
			may_join = code >= JOINING_FIRST;
		} else {
			return err_set(text, ERR_BAD_NAME,
				       "the name contains U+%04X, which is "
				       "invisible or not in Unicode 13",
				       (unsigned)code);
		}
		at += (size_t)size;
	}
	*out = '\0';
	return ERR_OK;
}

static void transform(char name[NAME_FOLDED_BYTES], utf8proc_option_t how)
{
	int32_t codes[NAME_FOLDED_BYTES];
	utf8proc_ssize_t count = utf8proc_decompose(
		(const uint8_t *)name, (utf8proc_ssize_t)strlen(name), codes,
		NAME_FOLDED_BYTES, how);
	utf8proc_ssize_t size;

	assert(count >= 0 && (size_t)count < NAME_FOLDED_BYTES);
	size = utf8proc_reencode(codes, count, 0);
	assert(size >= 0 && (size_t)size < NAME_FOLDED_BYTES);
	memcpy(name, codes, (size_t)size + 1);
}

/* SPEC members 2.2. The steps run separately, as Unicode defines them. There is
 * no final composition, because names that are equal in NFKC are also equal in
 * NFKD. */
static void fold_unicode(char name[NAME_FOLDED_BYTES])
{
	transform(name, UTF8PROC_DECOMPOSE);
	for (int round = 0; round < 2; round++) {
		transform(name, UTF8PROC_CASEFOLD);
		transform(name, UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT);
	}
}

/* False unless all of it is printable ASCII. */
static bool fold_ascii(char *out, struct bytes name)
{
	for (size_t i = 0; i < name.size; i++) {
		uint8_t c = name.data[i];

		if (c < ' ' || c > '~')
			return false;
		out[i] = (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
	}
	out[name.size] = '\0';
	return true;
}

static void squeeze_spaces(char *name)
{
	char *out = name;

	for (const char *at = name; *at; at++)
		if (*at != ' ' || (out > name && at[1] != ' ' && at[1] != '\0'))
			*out++ = *at;
	*out = '\0';
}

static enum err fold(char out[NAME_FOLDED_BYTES], struct bytes name,
		     struct err_text *text)
{
	out[0] = '\0';
	if (name.size > LIMIT_NAME_BYTES)
		return err_set(text, ERR_BAD_NAME,
			       "the name has %zu bytes; the limit is %u",
			       name.size, LIMIT_NAME_BYTES);
	if (!fold_ascii(out, name)) {
		enum err err = take_visible(out, name, text);

		if (err)
			return err;
		fold_unicode(out);
	}
	squeeze_spaces(out);
	return ERR_OK;
}

bool name_fold(char out[NAME_FOLDED_BYTES], struct bytes name)
{
	return fold(out, name, NULL) == ERR_OK;
}

/* SPEC members 2.1. */
enum err name_check(struct bytes name, struct err_text *text)
{
	char folded[NAME_FOLDED_BYTES];
	enum err err = fold(folded, name, text);
	size_t size;

	if (err)
		return err;
	size = strlen(folded);
	if (size == 0)
		return err_set(text, ERR_BAD_NAME, "the name is blank");
	if (size >= KEY_DIGITS_MIN &&
	    strspn(folded, "0123456789abcdef") == size)
		return err_set(text, ERR_BAD_NAME,
			       "a name of %zu hexadecimal digits could be "
			       "mistaken for a key",
			       size);
	return ERR_OK;
}

#include "base/json_bounds.h"

#include <string.h>

#define EACH_BYTE UINT64_C(0x0101010101010101)

/* The top bit of a byte is set for at least the first byte that is not plain,
 * and for none if all are plain. */
static uint64_t special_bytes(uint64_t word)
{
	const uint64_t quotes = (word ^ (EACH_BYTE * '"')) - EACH_BYTE;
	const uint64_t slashes = (word ^ (EACH_BYTE * '\\')) - EACH_BYTE;
	const uint64_t controls = word - (EACH_BYTE * ' ');

	return (word | quotes | slashes | controls) & (EACH_BYTE * 0x80);
}

size_t json_plain_prefix(const void *text, size_t size)
{
	const uint8_t *bytes = text;
	uint64_t word = 0;
	size_t at = 0;

	for (; size - at >= sizeof(word); at += sizeof(word)) {
		memcpy(&word, bytes + at, sizeof(word));
		if (special_bytes(word))
			break;
	}
	while (at < size && bytes[at] >= ' ' && bytes[at] < 0x80 &&
	       bytes[at] != '"' && bytes[at] != '\\')
		at++;
	return at;
}

static bool is_control(uint8_t byte)
{
	return byte < ' ' && byte != '\t' && byte != '\n' && byte != '\r';
}

struct json_extent json_bounds_measure(struct bytes json)
{
	struct json_extent extent = {0, 0};
	bool in_string = false;
	size_t depth = 0;

	for (size_t i = 0; i < json.size && !is_control(json.data[i]); i++) {
		const uint8_t byte = json.data[i];

		if (byte == '"') {
			in_string = !in_string;
		} else if (in_string) {
			i += byte == '\\'
				     ? 1
				     : json_plain_prefix(json.data + i + 1,
							 json.size - i - 1);
		} else if (byte == '[' || byte == '{') {
			extent.values++;
			if (++depth > extent.depth)
				extent.depth = depth;
		} else if (byte == ']' || byte == '}') {
			depth -= depth > 0;
		} else if (byte == ',') {
			extent.values += depth > 0;
		} else if (byte > '~') {
			break;
		}
	}
	return extent;
}

enum err json_bounds_check(struct bytes json, size_t values_max,
			   const char *origin, struct err_text *text)
{
	const struct json_extent extent = json_bounds_measure(json);

	if (extent.depth > JSON_BOUNDS_DEPTH)
		return err_set(text, ERR_TOO_LARGE,
			       "%s is nested deeper than the limit of %u "
			       "levels; check where it came from",
			       origin, JSON_BOUNDS_DEPTH);
	if (extent.values > values_max)
		return err_set(text, ERR_TOO_LARGE,
			       "%s has more than the limit of %zu JSON values; "
			       "check where it came from",
			       origin, values_max);
	return ERR_OK;
}

/* Bit fields of a plaintext, and its embedding. SPEC hidden-votes 2.1. */
#include "crypto/plaintext.h"

#include "crypto/group.h"

#include <sodium.h>

bool plaintext_layout_init(struct plaintext_layout *out, uint32_t options,
			   uint32_t largest)
{
	out->options = options;
	out->width = 32 - (uint32_t)__builtin_clz(largest | 1);
	/* Whole bytes let outside tools read the values directly. */
	if (options < PLAINTEXT_BYTES && out->width < 8)
		out->width = 8;
	return (uint64_t)options * out->width <= PLAINTEXT_VALUE_BITS;
}

bool plaintext_pack(struct plaintext *out, struct plaintext_layout layout,
		    uint8_t choice, const uint32_t *values)
{
	uint32_t at = 8;

	*out = (struct plaintext){{choice}};
	for (uint32_t i = 0; i < layout.options; i++) {
		if ((uint64_t)values[i] >> layout.width != 0)
			return false;
		for (uint32_t bit = layout.width; bit > 0; bit--, at++)
			out->b[at / 8] |= (uint8_t)((values[i] >> (bit - 1) & 1)
						    << (7 - at % 8));
	}
	return true;
}

static uint32_t bit_at(const struct plaintext *in, uint32_t at)
{
	return (uint32_t)in->b[at / 8] >> (7 - at % 8) & 1;
}

bool plaintext_unpack(uint32_t *values, struct plaintext_layout layout,
		      const struct plaintext *in)
{
	uint32_t at = 8;

	for (uint32_t i = 0; i < layout.options; i++) {
		values[i] = 0;
		for (uint32_t bit = 0; bit < layout.width; bit++)
			values[i] = values[i] << 1 | bit_at(in, at++);
	}
	while (at < 8 * PLAINTEXT_BYTES)
		if (bit_at(in, at++))
			return false;
	return true;
}

/* One candidate in 16 is valid, so the 14 bits of padding do not run out. */
struct group_point plaintext_embed(const struct plaintext *in)
{
	struct group_point p = {{0}};

	for (size_t i = 0; i < PLAINTEXT_BYTES; i++) {
		const uint8_t byte = in->b[PLAINTEXT_BYTES - 1 - i];

		p.b[i + 1] |= (uint8_t)(byte << 6);
		p.b[i + 2] = byte >> 2;
	}
	while (!point_is_valid(p))
		sodium_increment(p.b, GROUP_BYTES);
	return p;
}

struct plaintext plaintext_extract(struct group_point point)
{
	struct plaintext out;

	for (size_t i = 0; i < PLAINTEXT_BYTES; i++)
		out.b[PLAINTEXT_BYTES - 1 - i] =
			(uint8_t)(point.b[i + 1] >> 6 | point.b[i + 2] << 2);
	return out;
}

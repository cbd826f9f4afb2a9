#include "crypto/recovery_code.h"

#include "crypto/hash.h"

#include <ctype.h>
#include <string.h>

#define CODE_LENGTH    56U
#define CHECKSUM_BYTES 3U
#define DIGIT_BITS     5U

static const char ALPHABET[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
static const char OMITTED[] = "OILU";
static const char REPLACEMENTS[] = "011V";
/* Pairs of valid characters that look alike in handwriting. */
static const char LOOK_ALIKE[] = "5S8B2Z6G0D0Q17VY";

static bool normalise(char code[CODE_LENGTH], const char *text, size_t size)
{
	size_t length = 0;

	for (size_t i = 0; i < size; i++) {
		const int c = toupper((unsigned char)text[i]);

		if (!isascii(c) || !isalnum(c))
			continue;
		if (length == CODE_LENGTH)
			return false;

		const char *omitted = strchr(OMITTED, c);

		code[length++] =
			(char)(omitted ? REPLACEMENTS[omitted - OMITTED] : c);
	}
	return length == CODE_LENGTH;
}

static struct secret_key *decode(const char code[CODE_LENGTH])
{
	uint8_t raw[SEED_BYTES + CHECKSUM_BYTES] = {0};
	struct hash sum;

	for (unsigned bit = 0; bit < CODE_LENGTH * DIGIT_BITS; bit++) {
		const unsigned digit =
			(unsigned)(strchr(ALPHABET, code[bit / DIGIT_BITS]) -
				   ALPHABET);

		if ((digit >> (DIGIT_BITS - 1 - bit % DIGIT_BITS)) & 1U)
			raw[bit / 8] |= (uint8_t)(0x80U >> (bit % 8));
	}
	hash_bytes(&sum, "bcai-gov/recovery-code/1", raw, SEED_BYTES);

	struct secret_key *key =
		secret_equal(sum.b, raw + SEED_BYTES, CHECKSUM_BYTES)
			? secret_key_from_seed(raw)
			: NULL;

	secret_wipe(raw, sizeof(raw));
	return key;
}

static struct secret_key *decode_corrected(char code[CODE_LENGTH])
{
	struct secret_key *key = decode(code);

	for (size_t i = 0; !key && i < CODE_LENGTH; i++) {
		for (size_t j = 0; !key && LOOK_ALIKE[j]; j++) {
			if (code[i] != LOOK_ALIKE[j])
				continue;
			code[i] = LOOK_ALIKE[j ^ 1U];
			key = decode(code);
			code[i] = LOOK_ALIKE[j];
		}
	}
	return key;
}

struct secret_key *recovery_code_key(const struct passphrase *entered)
{
	char code[CODE_LENGTH];
	size_t size = 0;
	const char *text = passphrase_bytes(entered, &size);
	struct secret_key *key =
		normalise(code, text, size) ? decode_corrected(code) : NULL;

	secret_wipe(code, sizeof(code));
	return key;
}

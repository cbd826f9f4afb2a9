#include "crypto/sign_rule.h"

#include "base/assert.h"
#include "base/hex.h"

#include <string.h>

/* tests/unit/crypto/test_sign_rule.c regenerates each vector from its
 * definition. */
static const struct {
	const char *name;
	bool valid;
	const char *key;
	const char *r;
	const char *s;
} cases[SIGN_CASES] = {
	{"a standard RFC 8032 signature", true,
	 "c6473159e19ed185b373e935081774e0c133b9416abdff319667187a71dff53e",
	 "a9cca99b4c01d4d47dc9cdcd3fd8262073a45547c81bf88e7670781558de96f3",
	 "f00306a55d9911f0ff259502b7a239a2c39a30163b89fcb2ae1f6ec70bdc000c"},
	{"a signature by a key of mixed order", true,
	 "a28ef1228556fcb032bf7a702a4929f9dacc5d448f3d64e6d9462f6ace40b537",
	 "a9cca99b4c01d4d47dc9cdcd3fd8262073a45547c81bf88e7670781558de96f3",
	 "dbe13d1a3c502efc37497cab33cb43a1962cc000e1f31472170bbef90212790a"},
	{"a signature whose key and R are both of mixed order", true,
	 "a28ef1228556fcb032bf7a702a4929f9dacc5d448f3d64e6d9462f6ace40b537",
	 "a9dcc372129fd337af4d987679937da817edf78fdbd0d28860139940c593cc51",
	 "3c54b277b1c6c88698182243b266c548b7d2913982a300c19f9dc7cea526b402"},
	{"a signature whose R is shifted by a point of small order", false,
	 "c6473159e19ed185b373e935081774e0c133b9416abdff319667187a71dff53e",
	 "0462b883a2f6dcec1635a91710c8e009f2e4a3b62fec5efefe2fd0fb51eeb0a6",
	 "c13c089d9a75ab653956aad4cdc809abf886a89f1d385911b6027a3fd1153e0c"},
	{"a signature whose key is shifted by a point of small order", false,
	 "a28ef1228556fcb032bf7a702a4929f9dacc5d448f3d64e6d9462f6ace40b537",
	 "a6aeb9c10746aeb7f4991edb2031e961cd2745680d4a310be6a8e373a9024c1c",
	 "4332ee45bfac4a9f65bd34a0195becb9f669c828e47e1a34cc7e28f3d2ad5708"},
	{"a signature with S above the group order", false,
	 "c6473159e19ed185b373e935081774e0c133b9416abdff319667187a71dff53e",
	 "a9cca99b4c01d4d47dc9cdcd3fd8262073a45547c81bf88e7670781558de96f3",
	 "ddd7fb0178fc2348d6c28ca5959c18b7c39a30163b89fcb2ae1f6ec70bdc001c"},
	{"a signature by the key of order 1", false,
	 "0100000000000000000000000000000000000000000000000000000000000000",
	 "a9cca99b4c01d4d47dc9cdcd3fd8262073a45547c81bf88e7670781558de96f3",
	 "9ec44d09c1cd8bc7e1941b12ebc5971b42c5d9a9051e45a72bf7959d66e4b10a"},
	{"a signature by a key of order 8", false,
	 "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a",
	 "266709d27faffc120546578cd0b491e4e83991a56d9888483eedc09a1cfe2289",
	 "9e6a4b6bcf700a6eda197f02ef23a144081567a71678149daedc57769a91c70a"},
	{"a signature by a key with y above p", false,
	 "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
	 "a9cca99b4c01d4d47dc9cdcd3fd8262073a45547c81bf88e7670781558de96f3",
	 "9ec44d09c1cd8bc7e1941b12ebc5971b42c5d9a9051e45a72bf7959d66e4b10a"},
	{"a signature by a key with x negative and 0", false,
	 "0100000000000000000000000000000000000000000000000000000000000080",
	 "a9cca99b4c01d4d47dc9cdcd3fd8262073a45547c81bf88e7670781558de96f3",
	 "9ec44d09c1cd8bc7e1941b12ebc5971b42c5d9a9051e45a72bf7959d66e4b10a"},
	{"a signature with R of order 8", false,
	 "408f99e02bbc179e84bd3e8e05c475dc199bf73af949da778b5a055358213bd5",
	 "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a",
	 "92100cb3508a4a5dc7b767d5e215d0f52d8153662538d837f001934dfe837f03"},
	{"a signature with an R with y above p", false,
	 "c6473159e19ed185b373e935081774e0c133b9416abdff319667187a71dff53e",
	 "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
	 "07aeb6a929db3ac99f1dca3209880bf7d44f3ca8e91f34db14dde89e5fe1f00d"},
	{"a signature with an R with x negative and 0", false,
	 "c6473159e19ed185b373e935081774e0c133b9416abdff319667187a71dff53e",
	 "0100000000000000000000000000000000000000000000000000000000000080",
	 "606dba927416d4e27b8ff229df542dbb5ce5e5d7820963a976e55bc9beeabf0f"},
};

static void decode(uint8_t out[32], const char *hex)
{
	bool good = hex_decode(out, 32, hex, strlen(hex));

	assert(good);
}

void sign_case_get(struct sign_case *out, size_t index)
{
	assert(index < SIGN_CASES);
	out->name = cases[index].name;
	out->valid = cases[index].valid;
	decode(out->key.b, cases[index].key);
	decode(out->signature.b, cases[index].r);
	decode(out->signature.b + 32, cases[index].s);
}

size_t sign_rule_broken(sign_judge *judge)
{
	size_t i = 0;

	while (i < SIGN_CASES) {
		struct sign_case c;

		sign_case_get(&c, i);
		if (judge(&c.key, SIGN_RULE_MESSAGE, strlen(SIGN_RULE_MESSAGE),
			  &c.signature) != c.valid)
			break;
		i++;
	}
	return i;
}

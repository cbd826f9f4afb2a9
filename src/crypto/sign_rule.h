/* Start-up self-test of the signature verification rule.
 *
 * Libraries, and versions of one library, disagree on crafted keys and
 * signatures. A node that accepts a signature which the others reject forks
 * from the network. The rule is therefore pinned as test vectors with expected
 * results, and the library is checked against them at every start. SPEC
 * transactions 1. */
#ifndef BCAI_CRYPTO_SIGN_RULE_H
#define BCAI_CRYPTO_SIGN_RULE_H

#include "crypto/sign.h"

/* The message that each case signs. */
#define SIGN_RULE_MESSAGE "bcai-gov"

struct sign_case {
	const char *name; /* "a signature whose R ..." */
	bool valid;
	struct public_key key;
	struct signature signature;
};

typedef bool sign_judge(const struct public_key *key, const void *message,
			size_t size, const struct signature *signature);

#define SIGN_CASES 13u
/* Case `index` < SIGN_CASES. */
void sign_case_get(struct sign_case *out, size_t index);

/* The first test vector for which `judge` returns the wrong result, or
 * SIGN_CASES if all pass. */
size_t sign_rule_broken(sign_judge *judge);

#endif

#include "cli/evm/known_code.h"

#include "chain/artefacts.h"
#include "chain/contracts.h"
#include "cli/evm/contract_code.h"

#include <stdlib.h>
#include <string.h>

/* The position in CHAIN_RELEASED from which a deployment has gateway version 3,
 * and takes the gateway's implementation as an argument. */
#define RELEASED_VERSION_3 2U

static bool is_made_by(const char *contract, struct bytes code)
{
	return contract_code_is_made_by(chain_creation_code(contract), code);
}

static bool is_helper_hash(const struct hash *hash)
{
	for (size_t i = 0; i < CHAIN_ARTEFACT_COUNT; i++) {
		const struct chain_artefact *a = &CHAIN_ARTEFACTS[i];

		if (strcmp(a->name, "GatewaySafeguards") == 0)
			return a->code_hash.size == HASH_BYTES &&
			       memcmp(a->code_hash.data, hash->b, HASH_BYTES) ==
				       0;
	}
	return false;
}

/* The comparison of code ignores the values that a constructor fills in. A
 * deployer could therefore point genuine code at a helper of their own. */
static enum err check_helper(bool *good, struct chain_client *c,
			     const struct evm_address *at,
			     struct err_text *text)
{
	struct evm_address helper;
	struct hash hash;
	enum err e = chain_client_address(c, &helper, at, "safeguards()", text);

	if (!e)
		e = chain_client_code_hash(c, &hash, &helper, text);
	*good = !e && is_helper_hash(&hash);
	return e == ERR_CHAIN_CONTRACTS ? ERR_OK : e;
}

enum err known_code_is_gateway(bool *is, struct chain_client *c,
			       const struct evm_address *at,
			       struct err_text *text)
{
	struct bytes code;
	enum err e = chain_client_code(c, &code, at, text);

	*is = !e && is_made_by("GovernanceGateway", code);
	if (*is)
		e = check_helper(is, c, at, text);
	free((void *)code.data);
	return e;
}

enum err known_code_at(enum known_code *out, struct chain_client *c,
		       const struct evm_address *at, struct err_text *text)
{
	struct bytes code;
	bool is_current;
	enum err e = chain_client_code(c, &code, at, text);

	*out = CODE_UNKNOWN;
	if (e)
		return e;
	for (size_t i = 0; i < CHAIN_RELEASED_COUNT; i++)
		if (contract_code_is_made_by(CHAIN_RELEASED[i], code))
			*out = i < RELEASED_VERSION_3 ? CODE_EARLIER
						      : CODE_WITHOUT_CALLS;
	is_current = is_made_by("GovernanceGateway", code);
	if (is_current)
		e = check_helper(&is_current, c, at, text);
	if (is_current || is_made_by("Deployment", code))
		*out = CODE_CURRENT;
	free((void *)code.data);
	return e;
}

static bool starts_with(struct bytes input, struct bytes code)
{
	return input.size >= code.size + HASH_BYTES &&
	       memcmp(input.data, code.data, code.size) == 0;
}

enum err known_code_is_deployment(bool *is, struct chain_client *c,
				  struct bytes input, struct err_text *text)
{
	struct bytes creation = chain_creation_code("Deployment");
	struct evm_address implementation;
	struct hash first_argument;

	*is = false;
	for (size_t i = 0; i < CHAIN_RELEASED_COUNT; i++) {
		if (i < RELEASED_VERSION_3)
			*is |= starts_with(input, CHAIN_RELEASED[i]);
		else if (starts_with(input, CHAIN_RELEASED[i]))
			creation = CHAIN_RELEASED[i];
	}
	if (!starts_with(input, creation))
		return ERR_OK;
	memcpy(first_argument.b, input.data + creation.size, HASH_BYTES);
	implementation = abi_word_address(&first_argument);
	return known_code_is_gateway(is, c, &implementation, text);
}

#include "cli/evm/known_code.h"

#include "chain/artefacts.h"
#include "chain/contracts.h"
#include "cli/evm/contract_code.h"

#include <stdlib.h>
#include <string.h>

/* The position in CHAIN_RELEASED from which a treasury can make calls. */
#define RELEASED_WITH_CALLS 3U

/* This release follows the earlier ones, at CHAIN_RELEASED_COUNT. */
static struct chain_release release_at(size_t index)
{
	if (index < CHAIN_RELEASED_COUNT)
		return CHAIN_RELEASED[index];

	struct chain_release current = {
		.deployment = chain_creation_code("Deployment"),
		.gateway = chain_creation_code("GovernanceGateway"),
	};

	for (size_t i = 0; i < CHAIN_ARTEFACT_COUNT; i++)
		if (strcmp(CHAIN_ARTEFACTS[i].name, "GatewaySafeguards") == 0)
			current.safeguards_hash = CHAIN_ARTEFACTS[i].code_hash;
	return current;
}

static enum err has_code_hash(bool *has, struct chain_client *c,
			      const struct evm_address *at,
			      struct bytes expected, struct err_text *text)
{
	struct hash hash;
	const enum err e = chain_client_code_hash(c, &hash, at, text);

	*has = !e && expected.size == HASH_BYTES &&
	       memcmp(expected.data, hash.b, HASH_BYTES) == 0;
	return e;
}

enum err known_code_is_safeguards(bool *is, struct chain_client *c,
				  const struct evm_address *at,
				  struct err_text *text)
{
	return has_code_hash(is, c, at,
			     release_at(CHAIN_RELEASED_COUNT).safeguards_hash,
			     text);
}

/* The deployer chooses the contract to which genuine code delegates. The code
 * contains that address several times, and safeguards() returns only one copy,
 * so the others are compared too. */
static enum err check_safeguards(bool *good, struct chain_client *c,
				 const struct chain_release *release,
				 const struct evm_address *at,
				 struct bytes code, struct err_text *text)
{
	struct evm_address safeguards;
	const enum err e =
		chain_client_address(c, &safeguards, at, "safeguards()", text);

	*good = false;
	if (e)
		return e == ERR_CHAIN_CONTRACTS ? ERR_OK : e;

	const struct hash words[] = {abi_address_word(at),
				     abi_address_word(&safeguards)};
	const struct bytes values = {(const uint8_t *)words, sizeof(words)};

	if (!contract_code_is_made_with(release->gateway, code, values))
		return ERR_OK;
	return has_code_hash(good, c, &safeguards, release->safeguards_hash,
			     text);
}

/* Both halves must be of the same release, at position `oldest` or later. */
static enum err is_gateway_since(bool *is, struct chain_client *c,
				 const struct evm_address *at, size_t oldest,
				 struct err_text *text)
{
	struct bytes code;
	enum err e = chain_client_code(c, &code, at, text);

	*is = false;
	for (size_t i = oldest; !e && !*is && i <= CHAIN_RELEASED_COUNT; i++) {
		const struct chain_release release = release_at(i);

		if (contract_code_is_made_by(release.gateway, code))
			e = check_safeguards(is, c, &release, at, code, text);
	}
	free((void *)code.data);
	return e;
}

enum err known_code_is_gateway(bool *is, struct chain_client *c,
			       const struct evm_address *at,
			       struct err_text *text)
{
	return is_gateway_since(is, c, at, CHAIN_RELEASED_COUNT, text);
}

static enum known_code age_of(size_t index)
{
	if (release_at(index).gateway.size == 0)
		return CODE_EARLIER;
	return index < RELEASED_WITH_CALLS ? CODE_WITHOUT_CALLS : CODE_CURRENT;
}

enum err known_code_at(enum known_code *out, struct chain_client *c,
		       const struct evm_address *at, struct err_text *text)
{
	struct bytes code;
	bool is_gateway = false;
	enum err e = chain_client_code(c, &code, at, text);

	*out = CODE_UNKNOWN;
	if (e)
		return e;
	for (size_t i = 0; i <= CHAIN_RELEASED_COUNT; i++)
		if (contract_code_is_made_by(release_at(i).deployment, code))
			*out = age_of(i);
	free((void *)code.data);
	if (*out == CODE_UNKNOWN)
		e = is_gateway_since(&is_gateway, c, at, 0, text);
	if (is_gateway)
		*out = CODE_CURRENT;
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
	for (size_t i = 0; i <= CHAIN_RELEASED_COUNT; i++) {
		const struct bytes creation = release_at(i).deployment;
		struct hash first_argument;

		*is = starts_with(input, creation);
		if (!*is)
			continue;
		if (age_of(i) == CODE_EARLIER)
			return ERR_OK;
		memcpy(first_argument.b, input.data + creation.size,
		       HASH_BYTES);

		const struct evm_address implementation =
			abi_word_address(&first_argument);

		return is_gateway_since(is, c, &implementation, 0, text);
	}
	return ERR_OK;
}

/* Signed requests for voting power and ballots of simulated token holders.
 *
 *   holder-requests FIRST COUNT
 *   holder-requests FIRST COUNT GENESIS CHAIN TOKEN READING
 *
 * The first form prints one address per line. The second prints the parameters
 * of power.request as JSON, a tab, and a vote for proposal 1 in hex. */
#include "admin/json/json.h"
#include "base/clock.h"
#include "base/hex.h"
#include "crypto/power_request.h"
#include "governance/power/form.h"
#include "proto/codec_tx.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FIRST = 1, COUNT, GENESIS, CHAIN, TOKEN_ADDRESS, READING, ARGUMENTS };

static struct hash genesis;
static struct power_token token;
static uint32_t reading;

static json_t *signature_value(const struct secret_key *key,
			       const struct hash *digest)
{
	struct signature signature;

	sign_message(&signature, key, digest->b, HASH_BYTES);
	return json_hex(signature.b, SIGNATURE_BYTES);
}

static void print_request(const struct evm_key *wallet,
			  const struct secret_key *key)
{
	const struct grant_scope scope = {&genesis, &token,
					  evm_key_address(wallet)};
	const struct power_grant grant = {.key = *secret_key_public(key),
					  .issued_s = clock_wall_ms() / 1000,
					  .site = "http://localhost"};
	struct evm_signature signature;
	struct hash digest;
	json_t *o = json_object();

	grant_digest(&digest, &scope, &grant);
	evm_sign(&signature, wallet, &digest);
	json_put(o, "address", json_address(scope.address));
	json_put(o, "reading", json_count(reading));
	json_put(o, "key", json_key(&grant.key));
	json_put(o, "site", json_string(grant.site));
	json_put(o, "issued_s", json_count(grant.issued_s));
	json_put(o, "grant", json_hex(signature.b, sizeof(signature.b)));
	grant_proof_digest(&digest, &digest);
	json_put(o, "proof", signature_value(key, &digest));
	power_request_digest(&digest, &genesis, reading, scope.address);
	json_put(o, "signature", signature_value(key, &digest));
	(void)json_dumpf(o, stdout, JSON_COMPACT);
	json_decref(o);
}

static void print_vote(const struct secret_key *key)
{
	const struct ballot ballot = {.proposal = 1, .choice = CHOICE_FOR};
	const struct payload payload = {.kind = PAYLOAD_VOTE,
					.vote = {&ballot, 1}};
	const struct codec_tx_request request = {
		.payload = &payload,
		.key = key,
		.genesis = &genesis,
		.valid_until_ms = clock_wall_ms() + MS_HOUR};
	struct arena arena;
	struct bytes raw;
	struct hash id;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	if (codec_tx_sign(&raw, &id, &arena, &request, NULL))
		abort();
	putchar('\t');
	for (size_t i = 0; i < raw.size; i++)
		printf("%02x", raw.data[i]);
	arena_fini(&arena);
}

static void print_holder(uint64_t index, bool signs)
{
	char address[EVM_ADDRESS_TEXT_BYTES];
	struct hash secret;

	hash_bytes(&secret, "bench/holder", &index, sizeof(index));

	struct evm_key *wallet = evm_key_from_secret(secret.b);
	struct secret_key *key = secret_key_from_seed(secret.b);

	evm_address_format(address, evm_key_address(wallet));
	if (signs) {
		print_request(wallet, key);
		print_vote(key);
	}
	puts(signs ? "" : address);
	evm_key_free(&wallet);
	secret_key_free(&key);
}

static bool parse_network(char **argv)
{
	uint64_t number = 0;
	const bool is_valid =
		hex_decode(genesis.b, HASH_BYTES, argv[GENESIS],
			   strlen(argv[GENESIS])) &&
		parse_u64(argv[CHAIN], &token.chain) &&
		evm_address_parse(&token.address, argv[TOKEN_ADDRESS]) &&
		parse_u64(argv[READING], &number);

	reading = (uint32_t)number;
	return is_valid;
}

int main(int argc, char **argv)
{
	uint64_t first = 0;
	uint64_t count = 0;

	if ((argc != GENESIS && argc != ARGUMENTS) || crypto_init() != ERR_OK ||
	    !parse_u64(argv[FIRST], &first) ||
	    !parse_u64(argv[COUNT], &count) ||
	    (argc == ARGUMENTS && !parse_network(argv))) {
		(void)fputs("usage: holder-requests FIRST COUNT [GENESIS CHAIN "
			    "TOKEN READING]\n",
			    stderr);
		return 2;
	}
	for (uint64_t i = 0; i < count; i++)
		print_holder(first + i, argc == ARGUMENTS);
	return 0;
}

#include "tests/nodesim/keys.h"

#include "config/preflight.h"
#include "crypto/token.h"
#include "tests/nodesim/host.h"
#include "tests/nodesim/task.h"

#include <sodium.h>
#include <string.h>

static bool is_replaced;

void keys_init(void)
{
	MUST(crypto_init());
	is_replaced = true;
}

void keys_use_real_signatures(void)
{
	is_replaced = false;
}

struct secret_key *keys_make(unsigned number)
{
	const uint8_t seed[SEED_BYTES] = {'s', 'i', 'm', (uint8_t)number};

	return secret_key_from_seed(seed);
}

WRAP(randombytes_buf);
void wrap_randombytes_buf(void *out, size_t size)
{
	for (size_t i = 0; i < size; i++)
		((uint8_t *)out)[i] = (uint8_t)sim_below(256);
}

/* A checksum of key and message. Anybody could forge it, but no simulated node
 * tries to. */
static void imitate(uint8_t out[SIGNATURE_BYTES], const uint8_t *message,
		    size_t size, const uint8_t *public_key)
{
	memset(out, 0x5a, SIGNATURE_BYTES);
	crypto_shorthash(out, message, size, public_key);
}

WRAP(crypto_sign_detached);
int wrap_crypto_sign_detached(unsigned char *out, unsigned long long *out_size,
			      const unsigned char *message,
			      unsigned long long size, const unsigned char *key)
{
	if (!is_replaced)
		return real_crypto_sign_detached(out, out_size, message, size,
						 key);
	imitate(out, message, size, key + SEED_BYTES);
	return 0;
}

WRAP(crypto_sign_verify_detached);
int wrap_crypto_sign_verify_detached(const unsigned char *signature,
				     const unsigned char *message,
				     unsigned long long size,
				     const unsigned char *key)
{
	uint8_t expected[SIGNATURE_BYTES];

	if (!is_replaced)
		return real_crypto_sign_verify_detached(signature, message,
							size, key);
	imitate(expected, message, size, key);
	return memcmp(expected, signature, sizeof(expected)) == 0 ? 0 : -1;
}

/* Argon2 would cost more than the rest of a run. */
WRAP(crypto_pwhash);
int wrap_crypto_pwhash(unsigned char *out, unsigned long long out_size,
		       const char *passphrase, unsigned long long size,
		       const unsigned char *salt, unsigned long long passes,
		       size_t memory, int algorithm)
{
	return crypto_generichash(out, out_size, (const uint8_t *)passphrase,
				  size, salt, crypto_pwhash_SALTBYTES);
}

WRAP(preflight_open_key);
enum err wrap_preflight_open_key(struct secret_key **out,
				 const struct config *config,
				 struct err_text *text)
{
	const struct host *h = sim.host;
	const uint8_t seed[SEED_BYTES] = {'t', (uint8_t)h->identity};
	struct key_info info = {.public_key = *host_key(h), .token = "pkcs11:"};
	struct secret_key *transport;

	if (h->token_delay == 0)
		return real_preflight_open_key(out, config, text);
	transport = secret_key_from_seed(seed);
	MUST(transport_cert_issue(&info.cert, h->key,
				  secret_key_public(transport), 1, text));
	secret_key_free(&transport);
	*out = secret_key_with_transport(&info, seed);
	return ERR_OK;
}

WRAP(token_read_pin);
enum err wrap_token_read_pin(struct passphrase **out, const char *file,
			     struct err_text *text)
{
	*out = NULL;
	return ERR_OK;
}

WRAP(token_sign_often);
enum err wrap_token_sign_often(struct signature *out,
			       const struct key_info *key,
			       const struct passphrase *pin,
			       struct bytes message, struct err_text *text)
{
	const struct host *h = sim.host;

	task_sleep(sim_delay(h->token_delay));
	if (h->is_token_removed)
		return err_set(text, ERR_TOKEN, "the token was removed");
	sign_message(out, h->key, message.data, message.size);
	return ERR_OK;
}

#include "crypto/read_pass.h"

#include "base/hex.h"

#include <endian.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define DOMAIN	"bcai-gov/read-pass/1"
#define VERSION 1U
#define BASE64	sodium_base64_VARIANT_URLSAFE_NO_PADDING

#define KEY_AT	     2U
#define EXPIRY_AT    (KEY_AT + PUBLIC_KEY_BYTES)
#define SIGNED_BYTES (EXPIRY_AT + sizeof(uint64_t))
#define PASS_BYTES   (SIGNED_BYTES + SIGNATURE_BYTES)

#define DAY_MS	   UINT64_C(86400000)
#define FEEDS_DAYS 400U
/* The clocks of the nodes behind one load balancer can differ. */
#define CLOCK_SLACK_MS 60000U
#define HOST_CHARS_MAX 255U

uint64_t read_pass_lifetime_ms(enum read_pass_scope scope)
{
	return scope == READ_PASS_FEEDS ? FEEDS_DAYS * DAY_MS : DAY_MS;
}

/* Remove ":PORT" from *size. Returns the port, or 80 if there is none. */
static unsigned take_port(const char *host, size_t *size)
{
	size_t first = *size;
	unsigned port = 0;

	while (first > 0 && host[first - 1] >= '0' && host[first - 1] <= '9')
		first--;
	if (first == 0 || first == *size || host[first - 1] != ':')
		return 80;
	for (size_t i = first; i < *size && port <= UINT16_MAX; i++)
		port = 10 * port + (unsigned)(host[i] - '0');
	*size = first - 1;
	return port;
}

bool read_pass_set_authority(struct read_pass_site *site, const char *host,
			     size_t size)
{
	const unsigned port = take_port(host, &size);
	char *out = site->authority;

	if (size > 0 && host[size - 1] == '.')
		size--;
	if (size == 0 || size > HOST_CHARS_MAX || port > UINT16_MAX)
		return false;
	for (size_t i = 0; i < size; i++)
		out[i] = (char)(host[i] >= 'A' && host[i] <= 'Z'
					? host[i] - 'A' + 'a'
					: host[i]);
	out[size] = '\0';
	if (port != 80 && port != 443)
		snprintf(out + size, sizeof(site->authority) - size, ":%u",
			 port);
	return true;
}

static void write_signed(uint8_t out[SIGNED_BYTES],
			 const struct read_pass *pass)
{
	const uint64_t expiry = htobe64(pass->expires_ms);

	out[0] = VERSION;
	out[1] = (uint8_t)pass->scope;
	memcpy(out + KEY_AT, pass->key.b, PUBLIC_KEY_BYTES);
	memcpy(out + EXPIRY_AT, &expiry, sizeof(expiry));
}

static void compute_digest(struct hash *out, const struct read_pass *pass,
			   const struct read_pass_site *site)
{
	uint8_t bytes[SIGNED_BYTES];
	struct hasher h;

	write_signed(bytes, pass);
	hasher_init(&h, DOMAIN);
	hasher_add(&h, site->genesis.b, HASH_BYTES);
	hasher_add(&h, bytes, sizeof(bytes));
	hasher_add(&h, site->authority, strlen(site->authority));
	hasher_final(&h, out);
}

enum err read_pass_make(char out[READ_PASS_CHARS + 1],
			const struct secret_key *key,
			const struct read_pass_site *site,
			enum read_pass_scope scope, uint64_t expires_ms,
			struct err_text *text)
{
	struct read_pass pass = {.scope = scope,
				 .key = *secret_key_public(key),
				 .expires_ms = expires_ms};
	uint8_t bytes[PASS_BYTES];
	struct hash digest;
	enum err e;

	compute_digest(&digest, &pass, site);
	e = sign_digest(&pass.signature, key, &digest, text);
	if (e)
		return e;
	write_signed(bytes, &pass);
	memcpy(bytes + SIGNED_BYTES, pass.signature.b, SIGNATURE_BYTES);
	sodium_bin2base64(out, READ_PASS_CHARS + 1, bytes, sizeof(bytes),
			  BASE64);
	return ERR_OK;
}

bool read_pass_parse(struct read_pass *out, const char *chars, size_t size)
{
	char again[READ_PASS_CHARS + 1];
	uint8_t bytes[PASS_BYTES] = {0};
	uint64_t expiry;

	if (size != READ_PASS_CHARS ||
	    sodium_base642bin(bytes, sizeof(bytes), chars, size, NULL, NULL,
			      NULL, BASE64) != 0)
		return false;
	/* libsodium 1.0.18 decodes some bytes above 127 as digits. */
	sodium_bin2base64(again, sizeof(again), bytes, sizeof(bytes), BASE64);
	if (memcmp(again, chars, size) != 0 || bytes[0] != VERSION ||
	    bytes[1] > READ_PASS_FEEDS)
		return false;
	out->scope = (enum read_pass_scope)bytes[1];
	memcpy(out->key.b, bytes + KEY_AT, PUBLIC_KEY_BYTES);
	memcpy(&expiry, bytes + EXPIRY_AT, sizeof(expiry));
	out->expires_ms = be64toh(expiry);
	memcpy(out->signature.b, bytes + SIGNED_BYTES, SIGNATURE_BYTES);
	return true;
}

enum err read_pass_check_time(const struct read_pass *pass, uint64_t now_ms,
			      struct err_text *text)
{
	if (pass->expires_ms <= now_ms)
		return ERR_PASS_EXPIRED;
	if (pass->expires_ms - now_ms >
	    read_pass_lifetime_ms(pass->scope) + CLOCK_SLACK_MS)
		return err_set(text, ERR_PASS_INVALID,
			       "its expiry is more than %s ahead",
			       pass->scope == READ_PASS_FEEDS ? "400 days"
							      : "24 hours");
	return ERR_OK;
}

bool read_pass_is_signed(const struct read_pass *pass,
			 const struct read_pass_site *site)
{
	struct hash digest;

	compute_digest(&digest, pass, site);
	return sign_verify(&pass->key, digest.b, HASH_BYTES, &pass->signature);
}

bool read_pass_parse_challenge(struct hash *genesis, const char *header)
{
	static const char START[] = READ_PASS_HEADER " genesis=\"";
	const char *hex = strstr(header, START);

	if (!hex)
		return false;
	hex += strlen(START);
	return hex_decode(genesis->b, HASH_BYTES, hex, strcspn(hex, "\""));
}

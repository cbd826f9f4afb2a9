#include "crypto/token.h"

#include "crypto/token_object.h"

#include <string.h>

#define CHECK_DOMAIN	 "bcai-gov/token-check/1"
#define OUTPUT_BYTES_MAX 256

_Static_assert(SIGNATURE_BYTES == EVM_SIGNATURE_BYTES, "one size for both");

enum err token_check_uri(const char *uri, struct err_text *text)
{
	char stored[KEY_URI_BYTES];
	P11KitUri *parsed;
	const enum err e = token_uri_parse(&parsed, uri, text);

	p11_kit_uri_free(parsed);
	return e ? e : token_uri_shorten(stored, uri, text);
}

void token_log_out(void)
{
	token_session_end_all();
}

enum err token_read_pin(struct passphrase **out, const char *file,
			struct err_text *text)
{
	enum err e;

	if (!file[0])
		return err_set(text, ERR_TOKEN_PIN,
			       "set token_pin_file and restart the node");
	e = passphrase_from_file(out, file, NULL);
	return e ? err_set(text, e, "token_pin_file: %s",
			   error_info(e)->sentence)
		 : ERR_OK;
}

/* --- Signing --- */

struct signing {
	const struct key_info *key;
	struct bytes message; /* for secp256k1, a digest */
	struct signature signature;
	struct evm_signature evm;
	bool is_invalid; /* the token signed, but not with `key` */
};

/* Verify the token's output, and store it as the result. */
static bool take_signature(struct signing *g, const uint8_t *output,
			   size_t size)
{
	uint8_t plain[EVM_SIGNATURE_BYTES] = {0};
	const size_t half = size / 2;
	struct hash digest;

	if (g->key->kind == KEY_ED25519) {
		memcpy(g->signature.b, output, SIGNATURE_BYTES);
		return size == SIGNATURE_BYTES &&
		       sign_verify(&g->key->public_key, g->message.data,
				   g->message.size, &g->signature);
	}
	if (size > sizeof(plain) || size % 2 != 0)
		return false;
	/* r and s have the same length, which may omit leading zeros. */
	memcpy(plain + sizeof(plain) / 2 - half, output, half);
	memcpy(plain + sizeof(plain) - half, output + half, half);
	memcpy(digest.b, g->message.data, HASH_BYTES);
	return evm_signature_from_ecdsa(&g->evm, plain, &digest,
					&g->key->address);
}

/* NSS rejects a buffer that is larger than the signature. A module that needs
 * more space reports that, and keeps the operation active. */
static CK_RV call_sign(const struct token_session *s, struct bytes message,
		       uint8_t output[OUTPUT_BYTES_MAX], CK_ULONG *size)
{
	CK_BYTE *data = (CK_BYTE *)message.data;
	CK_RV rv;

	*size = SIGNATURE_BYTES;
	rv = s->module->C_Sign(s->handle, data, message.size, output, size);
	if (rv != CKR_BUFFER_TOO_SMALL)
		return rv;
	*size = OUTPUT_BYTES_MAX;
	return s->module->C_Sign(s->handle, data, message.size, output, size);
}

static enum err sign_in(struct token_session *s, void *context)
{
	struct signing *g = context;
	CK_MECHANISM mechanism = {
		g->key->kind == KEY_ED25519 ? CKM_EDDSA : CKM_ECDSA, NULL, 0};
	uint8_t output[OUTPUT_BYTES_MAX] = {0};
	CK_ULONG size = 0;
	enum err e = token_session_find_key(s);

	if (!e)
		e = token_session_check(
			s, "C_SignInit",
			s->module->C_SignInit(s->handle, &mechanism, s->key));
	if (!e && s->needs_pin_again)
		e = token_session_log_in(s, CKU_CONTEXT_SPECIFIC);
	if (!e)
		e = token_session_check(
			s, "C_Sign", call_sign(s, g->message, output, &size));
	g->is_invalid = !e && !take_signature(g, output, size);
	if (g->is_invalid)
		return err_set(s->text, ERR_TOKEN,
			       "the token returned an invalid signature; it "
			       "may contain another key under this URI");
	return e;
}

static enum err sign(struct signing *g, const struct passphrase *pin,
		     bool keeps_login, struct err_text *text)
{
	const struct token_operation operation = {g->key->token, pin,
						  keeps_login, sign_in, g};

	return token_session_run(&operation, text);
}

enum err token_sign_often(struct signature *out, const struct key_info *key,
			  const struct passphrase *pin, struct bytes message,
			  struct err_text *text)
{
	struct signing g = {.key = key, .message = message};
	const enum err e = sign(&g, pin, true, text);

	*out = g.signature;
	return e;
}

enum err token_sign(struct signature *out, const struct key_info *key,
		    const struct passphrase *pin, const struct hash *digest,
		    struct err_text *text)
{
	struct signing g = {.key = key, .message = {digest->b, HASH_BYTES}};
	const enum err e = sign(&g, pin, false, text);

	*out = g.signature;
	return e;
}

enum err token_sign_evm(struct evm_signature *out, const struct key_info *key,
			const struct passphrase *pin, const struct hash *digest,
			struct err_text *text)
{
	struct signing g = {.key = key, .message = {digest->b, HASH_BYTES}};
	const enum err e = sign(&g, pin, false, text);

	*out = g.evm;
	return e;
}

static void make_check_digest(struct hash *out)
{
	struct hash nonce;

	random_bytes(&nonce, sizeof(nonce));
	hash_bytes(out, CHECK_DOMAIN, &nonce, sizeof(nonce));
}

enum err token_check(const struct key_info *key, const struct passphrase *pin,
		     struct err_text *text)
{
	struct hash digest;
	struct signing g = {.key = key, .message = {digest.b, HASH_BYTES}};

	make_check_digest(&digest);
	return sign(&g, pin, false, text);
}

/* --- Identification --- */

struct identification {
	const struct public_key *expected;
	struct key_info found;
};

static enum err identify_in(struct token_session *s, void *context)
{
	struct identification *id = context;
	struct token_candidates c;
	struct hash digest;
	struct signing g = {.message = {digest.b, HASH_BYTES}};
	enum err e = token_session_find_key(s);

	if (!e)
		e = token_object_candidates(&c, s, id->expected);
	if (e)
		return e;
	make_check_digest(&digest);
	for (size_t i = 0; i < c.count && (i == 0 || g.is_invalid); i++) {
		id->found = c.keys[i];
		g.key = &id->found;
		e = sign_in(s, &g);
	}
	return e;
}

enum err token_identify(struct key_info *out, const char *uri,
			const struct public_key *expected,
			const struct passphrase *pin, struct err_text *text)
{
	char stored[KEY_URI_BYTES] = "";
	struct identification id = {.expected = expected};
	const struct token_operation operation = {stored, pin, false,
						  identify_in, &id};
	enum err e = token_check_uri(uri, text);

	if (!e)
		e = token_uri_shorten(stored, uri, text);
	if (!e)
		e = token_session_run(&operation, text);
	*out = id.found;
	memcpy(out->token, stored, sizeof(stored));
	return e;
}

/* --- Import --- */

struct import {
	const struct secret_key *key;
	bool is_refused;
};

static enum err import_in(struct token_session *s, void *context)
{
	struct import *import = context;

	return token_object_create(s, import->key, &import->is_refused);
}

enum err token_import(const char *uri, const struct secret_key *key,
		      const struct passphrase *pin, bool *is_refused,
		      struct err_text *text)
{
	struct import import = {.key = key};
	const struct token_operation operation = {uri, pin, false, import_in,
						  &import};
	const enum err e = token_session_run(&operation, text);

	*is_refused = import.is_refused;
	token_session_end_all();
	return e;
}

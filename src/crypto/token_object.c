#include "crypto/token_object.h"

#include <secp256k1.h>
#include <string.h>

#define VALUE_BYTES_MAX	 256
#define COMPRESSED_BYTES 33
#define ATTRIBUTES_MAX	 12
#define COUNT(array)	 (sizeof(array) / sizeof((array)[0]))

/* The two standard values of CKA_EC_PARAMS for Ed25519: the OID of RFC 8410,
 * and the name of the curve. YubiHSM 2 accepts only the name. */
static const CK_ATTRIBUTE CURVES[] = {
	{CKA_EC_PARAMS, (void *)"\x06\x03\x2b\x65\x70", 5},
	{CKA_EC_PARAMS,
	 (void *)"\x13\x0c"
		 "edwards25519",
	 14}};

/* --- Public keys --- */

/* An encoding of a point: `size` bytes that start with a DER tag, or with the
 * point if the sizes are equal, and end with the point. */
struct encoding {
	size_t size, point_size;
	uint8_t tag;
};

enum { BIT_STRING = 0x03, OCTET_STRING = 0x04, SEQUENCE = 0x30 };

/* PKCS#11 specifies an octet string for secp256k1 and, from version 3.1, bare
 * bytes for Ed25519. Modules use both forms for both curves. A sequence is a
 * SubjectPublicKeyInfo. */
static const struct encoding ENCODINGS[] = {
	{32, PUBLIC_KEY_BYTES, 0},
	{34, PUBLIC_KEY_BYTES, OCTET_STRING},
	{35, PUBLIC_KEY_BYTES, BIT_STRING},
	{44, PUBLIC_KEY_BYTES, SEQUENCE},
	{33, COMPRESSED_BYTES, 0},
	{35, COMPRESSED_BYTES, OCTET_STRING},
	{65, EVM_POINT_BYTES, 0},
	{67, EVM_POINT_BYTES, OCTET_STRING},
	{88, EVM_POINT_BYTES, SEQUENCE}};

static bool take_point(struct key_info *out, const uint8_t *point, size_t size)
{
	uint8_t full[EVM_POINT_BYTES];
	size_t full_size = sizeof(full);
	secp256k1_pubkey parsed;

	if (size == PUBLIC_KEY_BYTES) {
		out->kind = KEY_ED25519;
		memcpy(out->public_key.b, point, size);
		return public_key_is_usable(&out->public_key);
	}
	out->kind = KEY_SECP256K1;
	return secp256k1_ec_pubkey_parse(secp256k1_context_static, &parsed,
					 point, size) &&
	       secp256k1_ec_pubkey_serialize(secp256k1_context_static, full,
					     &full_size, &parsed,
					     SECP256K1_EC_UNCOMPRESSED) &&
	       evm_address_from_point(&out->address, full);
}

static bool decode_point(struct key_info *out, const uint8_t *value,
			 size_t size)
{
	for (const struct encoding *e = ENCODINGS;
	     e < ENCODINGS + COUNT(ENCODINGS); e++)
		if (e->size == size && (e->tag == 0 || e->tag == value[0]))
			return take_point(out, value + size - e->point_size,
					  e->point_size);
	return false;
}

static void add_candidate(struct token_candidates *c,
			  const struct key_info *key)
{
	if (c->kind && c->kind != key->kind)
		return;
	c->kind = key->kind;
	for (size_t i = 0; i < c->count; i++)
		if (public_key_equal(&c->keys[i].public_key,
				     &key->public_key) &&
		    evm_address_equal(&c->keys[i].address, &key->address))
			return;
	if (c->count < COUNT(c->keys))
		c->keys[c->count++] = *key;
}

static enum err add_object(struct token_candidates *c, struct token_session *s,
			   CK_OBJECT_HANDLE object)
{
	static const CK_ATTRIBUTE_TYPE TYPES[] = {CKA_EC_POINT,
						  CKA_PUBLIC_KEY_INFO};

	for (size_t i = 0; i < COUNT(TYPES); i++) {
		uint8_t value[VALUE_BYTES_MAX] = {0};
		CK_ATTRIBUTE a = {TYPES[i], value, sizeof(value)};
		struct key_info key = {0};
		const enum err e = token_session_read(s, object, &a);

		if (e)
			return e;
		if (decode_point(&key, value, a.ulValueLen)) {
			add_candidate(c, &key);
			return ERR_OK;
		}
	}
	c->has_other_curve = c->has_other_curve || object != s->key;
	return ERR_OK;
}

static enum err add_public_objects(struct token_candidates *c,
				   struct token_session *s,
				   const CK_ATTRIBUTE *name)
{
	struct token_objects found;
	enum err e = token_session_find(&found, s, CKO_PUBLIC_KEY, name);

	for (size_t i = 0; !e && i < found.count; i++)
		e = add_object(c, s, found.handles[i]);
	return e;
}

/* The kind that s->key declares. Some modules from before PKCS#11 3.0 give
 * Ed25519 keys the type CKK_EC or a type of their own. */
static void read_kind(struct token_candidates *c, struct token_session *s)
{
	CK_KEY_TYPE type = 0;
	uint8_t curve[VALUE_BYTES_MAX];
	CK_ATTRIBUTE of_type = {CKA_KEY_TYPE, &type, sizeof(type)};
	CK_ATTRIBUTE of_curve = {CKA_EC_PARAMS, curve, sizeof(curve)};

	if (token_session_read(s, s->key, &of_type) ||
	    of_type.ulValueLen == 0 || type >= CKK_VENDOR_DEFINED)
		return;
	c->has_other_curve = type != CKK_EC && type != CKK_EC_EDWARDS;
	c->kind = type == CKK_EC ? KEY_SECP256K1 : KEY_ED25519;
	if (token_session_read(s, s->key, &of_curve))
		return;
	for (size_t i = 0; i < COUNT(CURVES); i++)
		if (of_curve.ulValueLen == CURVES[i].ulValueLen &&
		    memcmp(curve, CURVES[i].pValue, CURVES[i].ulValueLen) == 0)
			c->kind = KEY_ED25519;
}

static enum err collect(struct token_candidates *c, struct token_session *s,
			const struct public_key *expected)
{
	uint8_t id[VALUE_BYTES_MAX];
	CK_ATTRIBUTE of_id = {CKA_ID, id, sizeof(id)};
	enum err e;

	if (expected)
		add_candidate(c, &(struct key_info){.kind = KEY_ED25519,
						    .public_key = *expected});
	e = add_public_objects(c, s, NULL);
	if (!e)
		e = token_session_read(s, s->key, &of_id);
	if (!e && of_id.ulValueLen > 0)
		e = add_public_objects(c, s, &of_id);
	return e ? e : add_object(c, s, s->key);
}

enum err token_object_candidates(struct token_candidates *out,
				 struct token_session *s,
				 const struct public_key *expected)
{
	enum err e = ERR_OK;

	memset(out, 0, sizeof(*out));
	read_kind(out, s);
	if (!out->has_other_curve)
		e = collect(out, s, expected);
	/* One candidate suffices, even if another could not be read. */
	if (out->count > 0)
		return ERR_OK;
	if (out->has_other_curve)
		return err_set(s->text, ERR_KEY_KIND,
			       "the key in the token is neither Ed25519 nor "
			       "secp256k1");
	return e ? e
		 : err_set(s->text, ERR_TOKEN,
			   "no public key in the token matches the URI or the "
			   "id of the private key; import it with the token's "
			   "own tool");
}

/* --- Import --- */

/* The token has created nothing, and may accept another template. */
static bool is_template_error(CK_RV rv)
{
	return rv == CKR_CURVE_NOT_SUPPORTED ||
	       rv == CKR_DOMAIN_PARAMS_INVALID ||
	       rv == CKR_ATTRIBUTE_VALUE_INVALID ||
	       rv == CKR_TEMPLATE_INCONSISTENT || rv == CKR_TEMPLATE_INCOMPLETE;
}

/* Create an Ed25519 object with the URI's label. `id` may be NULL. */
static CK_RV create_object(CK_OBJECT_HANDLE *out, const struct token_session *s,
			   const CK_ATTRIBUTE *id, const CK_ATTRIBUTE *own,
			   size_t own_count)
{
	const CK_ATTRIBUTE *label =
		p11_kit_uri_get_attribute(s->uri, CKA_LABEL);
	CK_KEY_TYPE type = CKK_EC_EDWARDS;
	CK_BBOOL yes = CK_TRUE;
	CK_ATTRIBUTE all[ATTRIBUTES_MAX];
	size_t count = own_count;
	CK_RV rv = CKR_CURVE_NOT_SUPPORTED;

	memcpy(all, own, own_count * sizeof(*own));
	all[count++] = (CK_ATTRIBUTE){CKA_KEY_TYPE, &type, sizeof(type)};
	all[count++] = (CK_ATTRIBUTE){CKA_TOKEN, &yes, sizeof(yes)};
	if (label)
		all[count++] = *label;
	if (id && id->ulValueLen > 0)
		all[count++] = *id;
	for (size_t i = 0; i < COUNT(CURVES) && is_template_error(rv); i++) {
		all[count] = CURVES[i];
		rv = s->module->C_CreateObject(s->handle, all, count + 1, out);
	}
	return rv;
}

static CK_RV create_private(struct token_session *s,
			    const struct secret_key *key)
{
	CK_OBJECT_CLASS class = CKO_PRIVATE_KEY;
	CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
	uint8_t seed[SEED_BYTES];
	const CK_ATTRIBUTE own[] = {{CKA_CLASS, &class, sizeof(class)},
				    {CKA_VALUE, seed, sizeof(seed)},
				    {CKA_SIGN, &yes, sizeof(yes)},
				    {CKA_PRIVATE, &yes, sizeof(yes)},
				    {CKA_SENSITIVE, &yes, sizeof(yes)},
				    {CKA_EXTRACTABLE, &no, sizeof(no)}};
	CK_RV rv;

	secret_key_seed(key, seed);
	rv = create_object(&s->key, s,
			   p11_kit_uri_get_attribute(s->uri, CKA_ID), own,
			   COUNT(own));
	secret_wipe(seed, sizeof(seed));
	return rv;
}

/* The public object is optional. Many tokens derive it from the private key, or
 * cannot store it. */
static void offer_public(struct token_session *s, const struct public_key *key)
{
	CK_OBJECT_CLASS class = CKO_PUBLIC_KEY;
	uint8_t point[2 + PUBLIC_KEY_BYTES] = {OCTET_STRING, PUBLIC_KEY_BYTES};
	uint8_t id[VALUE_BYTES_MAX];
	CK_ATTRIBUTE of_id = {CKA_ID, id, sizeof(id)};
	CK_ATTRIBUTE own[] = {{CKA_CLASS, &class, sizeof(class)},
			      {CKA_EC_POINT, point, sizeof(point)}};
	struct token_objects found;
	CK_OBJECT_HANDLE object;

	if (token_session_read(s, s->key, &of_id) ||
	    token_session_find(&found, s, CKO_PUBLIC_KEY,
			       of_id.ulValueLen > 0 ? &of_id : NULL) ||
	    found.count > 0)
		return;
	memcpy(point + 2, key->b, PUBLIC_KEY_BYTES);
	if (!is_template_error(
		    create_object(&object, s, &of_id, own, COUNT(own))))
		return;
	own[1] = (CK_ATTRIBUTE){CKA_EC_POINT, point + 2, PUBLIC_KEY_BYTES};
	create_object(&object, s, &of_id, own, COUNT(own));
}

/* On some devices the ID names a storage location, which an import overwrites.
 */
static enum err check_unused(struct token_session *s)
{
	const CK_ATTRIBUTE *id = p11_kit_uri_get_attribute(s->uri, CKA_ID);
	struct token_objects found;
	enum err e = token_session_find(&found, s, CKO_PRIVATE_KEY, NULL);

	if (!e && found.count > 0)
		return err_set(s->text, ERR_KEY_EXISTS,
			       "the token already has a key under this URI");
	if (!e && id && id->ulValueLen > 0)
		e = token_session_find(&found, s, CKO_PRIVATE_KEY, id);
	if (!e && found.count > 0)
		return err_set(s->text, ERR_USAGE,
			       "another key in the token has the id of this "
			       "URI; choose an unused id");
	return e;
}

enum err token_object_create(struct token_session *s,
			     const struct secret_key *key, bool *is_refused)
{
	enum err e = check_unused(s);
	CK_SESSION_HANDLE handle;
	CK_RV rv;

	if (e)
		return e;
	/* The session is replaced, because a token may allow only one. */
	s->module->C_CloseSession(s->handle);
	rv = s->module->C_OpenSession(s->slot,
				      CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL,
				      NULL, &handle);
	s->handle = rv == CKR_OK ? handle : CK_INVALID_HANDLE;
	*is_refused = rv == CKR_TOKEN_WRITE_PROTECTED;
	e = token_session_check(s, "C_OpenSession", rv);
	if (!e)
		e = token_session_log_in(s, CKU_USER);
	if (e)
		return e;
	e = token_session_check(s, "C_CreateObject", create_private(s, key));
	*is_refused = s->is_refused = e != ERR_OK;
	if (!e)
		offer_public(s, secret_key_public(key));
	return e;
}

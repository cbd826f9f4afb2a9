/* JSON values as the socket and the command line write them.
 *
 * Amounts, weights and everything of 64 bits or more are decimal strings,
 * hashes and keys lower-case hex. Results are new references. */
#ifndef BCAI_ADMIN_JSON_H
#define BCAI_ADMIN_JSON_H

#include "base/build_info.h"
#include "base/error.h"
#include "crypto/hash.h"
#include "crypto/sign.h"
#include "crypto/transport_cert.h"
#include "governance/payload.h"
#include "governance/types.h"

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

json_t *json_u64(uint64_t v);		 /* a string */
json_t *json_u128(unsigned __int128 v);	 /* a string */
json_t *json_u256(const struct u256 *v); /* a string */
/* A number. Above 2^53, which only a damaged file or response gives, it is a
 * string, because readers would round it. */
json_t *json_count(uint64_t v);
json_t *json_hash(const struct hash *h);
json_t *json_key(const struct public_key *k);
json_t *json_peer_key(const struct public_key *node,
		      const struct transport_cert *cert);
json_t *json_hex(const void *data, size_t size);
json_t *json_address(const struct evm_address *a); /* "0x…", mixed case */
/* {"gateway":"0x…", …} */
json_t *json_contracts(const struct chain_contracts *c);
/* A string in which each byte that is not valid UTF-8 becomes U+FFFD. */
json_t *json_text(const void *data, size_t size);
/* The same for a C string and for a format. jansson's json_string() and
 * json_sprintf() return NULL for invalid UTF-8, which json_put() asserts on.
 * Use these for paths, arguments, external text and text that may be truncated.
 */
json_t *json_cstring(const char *text);
json_t *json_format(const char *format, ...)
	__attribute__((format(printf, 1, 2)));
/* {"code":0,"name":"ok"} */
json_t *json_outcome(uint32_t code);

/* Set and steal; stops the process when out of memory. */
void json_put(json_t *object, const char *name, json_t *value);
/* Add a field that is true or absent. */
void json_put_flag(json_t *object, const char *name, bool value);
/* Add commit, protocol_min, protocol_max, schema_min and schema_max; each is
 * null if unknown. */
void json_put_build(json_t *object, const struct build_info *build);
void json_push(json_t *array, json_t *value);

/* A number, or a decimal string; false for anything else. NULL is false. */
bool json_get_u64(const json_t *value, uint64_t *out);
/* The string member, or "" when there is none. Borrowed. */
const char *json_get_text(const json_t *object, const char *name);
/* The member as a number, or 0. */
uint64_t json_get_number(const json_t *object, const char *name);
/* Whether the member is true. */
bool json_get_flag(const json_t *object, const char *name);
bool json_get_hash(const json_t *value, struct hash *out);
bool json_get_key(const json_t *value, struct public_key *out);
/* False when one is missing or no address. */
bool json_get_contracts(const json_t *value, struct chain_contracts *out);

/* Decimal digits only, all of them, within 64 bits. */
bool parse_u64(const char *text, uint64_t *out);

#endif

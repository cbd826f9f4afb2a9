#include "base/hex.h"
#include "base/json_bounds.h"
#include "net/book.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FORMAT 1

static json_t *json_hex(const void *data, size_t size)
{
	char text[2 * BOOK_SENTRY_LIST_BYTES + 1];

	hex_encode(text, data, size);
	return json_string(text);
}

static json_t *json_u64(uint64_t v)
{
	char text[24];

	snprintf(text, sizeof(text), "%" PRIu64, v);
	return json_string(text);
}

static void put_cert(json_t *o, const char *name,
		     const struct transport_cert *cert)
{
	if (transport_cert_is_set(cert))
		json_object_set_new(o, name, json_hex(cert, sizeof(*cert)));
}

static void put_validator(json_t *o, const struct book_entry *e)
{
	char declared[NET_ADDRESS_BYTES];

	if (e->sentry_list_size > 0 && book_admits(e))
		json_object_set_new(
			o, "sentry_list",
			json_hex(e->sentry_list, e->sentry_list_size));
	if (!e->is_remembered)
		return;
	json_object_set_new(o, "remembered", json_true());
	if (e->declared_host[0] && !e->forgotten) {
		address_join(declared, e->declared_host, e->declared_port);
		json_object_set_new(o, "declared", json_string(declared));
	}
}

static json_t *entry_json(const struct book_entry *e)
{
	const struct address_record *r = &e->record;
	char configured[NET_ADDRESS_BYTES];
	json_t *o = json_object();

	json_object_set_new(o, "public_key",
			    json_hex(r->key.b, sizeof(r->key)));
	json_object_set_new(o, "source", json_hex(e->source.b, 32));
	if (r->host[0]) {
		json_object_set_new(o, "host", json_string(r->host));
		json_object_set_new(o, "port", json_integer(r->port));
		json_object_set_new(o, "time_ms", json_u64(r->time_ms));
		json_object_set_new(
			o, "signature",
			json_hex(r->signature.b, sizeof(r->signature)));
		put_cert(o, "record_certificate", &r->cert);
	}
	put_cert(o, "certificate", &e->cert);
	if (e->authorised_ms && book_admits(e))
		json_object_set_new(o, "authorised_ms",
				    json_u64(e->authorised_ms));
	if (e->configured_host[0]) {
		address_join(configured, e->configured_host,
			     e->configured_port);
		json_object_set_new(o, "configured", json_string(configured));
	} else if (e->is_added) {
		json_object_set_new(o, "admitted", json_true());
	}
	if (e->is_removed)
		json_object_set_new(o, "removed", json_true());
	if (e->seen_ms)
		json_object_set_new(o, "seen_ms", json_u64(e->seen_ms));
	if (e->banned_until_ms)
		json_object_set_new(o, "banned_until_ms",
				    json_u64(e->banned_until_ms));
	if (e->ban_reason[0])
		json_object_set_new(o, "ban_reason",
				    json_string(e->ban_reason));
	put_validator(o, e);
	return o;
}

char *book_text(struct book *b)
{
	json_t *root = json_object();
	json_t *peers = json_array();
	struct book_entry *e, *next;
	char *text;

	HASH_ITER (hh, b->entries, e, next) {
		json_array_append_new(peers, entry_json(e));
	}
	json_object_set_new(root, "format", json_integer(FORMAT));
	json_object_set_new(root, "salt", json_hex(b->salt.b, HASH_BYTES));
	json_object_set_new(root, "genesis",
			    json_hex(b->genesis.b, HASH_BYTES));
	json_object_set_new(root, "epoch", json_u64(b->epoch));
	json_object_set_new(root, "block_time_ms", json_u64(b->block_time_ms));
	json_object_set_new(root, "peers", peers);
	text = json_dumps(root, JSON_INDENT(1));
	json_decref(root);
	b->changed = b->is_urgent = false;
	return text;
}

static bool get_hex(void *out, size_t size, const json_t *o, const char *key)
{
	const json_t *v = json_object_get(o, key);

	return json_is_string(v) && hex_decode(out, size, json_string_value(v),
					       json_string_length(v));
}

/* A missing one is 0. */
static uint64_t get_u64(const json_t *o, const char *key)
{
	const char *text = json_string_value(json_object_get(o, key));

	return text ? strtoull(text, NULL, 10) : 0;
}

/* False when something is there that is no signed record. */
static bool get_record(struct address_record *r, const json_t *o)
{
	const json_t *host = json_object_get(o, "host");
	json_int_t port = json_integer_value(json_object_get(o, "port"));

	if (!host)
		return true;
	if (!json_is_string(host) || port < 1 || port > UINT16_MAX ||
	    !address_host_is_valid(json_string_value(host),
				   json_string_length(host)))
		return false;
	memcpy(r->host, json_string_value(host), json_string_length(host));
	r->port = (uint16_t)port;
	r->time_ms = get_u64(o, "time_ms");
	if (!get_hex(&r->cert, sizeof(r->cert), o, "record_certificate"))
		memset(&r->cert, 0, sizeof(r->cert));
	return get_hex(r->signature.b, sizeof(r->signature), o, "signature");
}

static bool read_entry(struct book *b, const json_t *o, uint64_t now_ms)
{
	const json_t *configured = json_object_get(o, "configured");
	const char *reason =
		json_string_value(json_object_get(o, "ban_reason"));
	uint64_t banned = get_u64(o, "banned_until_ms");
	struct address_record r = {0};
	struct public_key source;
	char host[ADDRESS_HOST_BYTES];
	uint16_t port;

	if (!get_hex(r.key.b, sizeof(r.key), o, "public_key") ||
	    !get_hex(source.b, sizeof(source), o, "source") ||
	    !get_record(&r, o))
		return false;
	if (public_key_equal(&r.key, &b->self))
		return true;
	if (r.host[0])
		book_learn(b, &r, &source, now_ms);
	if (configured) {
		if (!json_is_string(configured) ||
		    address_split(host, &port, json_string_value(configured)) !=
			    ERR_OK)
			return false;
		book_configure(b, &r.key, host, port);
	}
	if (json_is_true(json_object_get(o, "admitted")))
		book_add(b, &r.key);
	if (json_is_true(json_object_get(o, "removed")))
		book_get(b, &r.key)->is_removed = true;
	if (banned > now_ms)
		book_ban(b, &r.key, banned);
	if (reason)
		book_explain_ban(b, &r.key, reason);
	book_seen(b, &r.key, get_u64(o, "seen_ms"));
	return true;
}

static void read_validator(struct book *b, const struct public_key *key,
			   const json_t *o)
{
	const size_t size =
		json_string_length(json_object_get(o, "sentry_list")) / 2;
	const char *declared =
		json_string_value(json_object_get(o, "declared"));
	char host[ADDRESS_HOST_BYTES];
	uint16_t port;

	if (json_is_true(json_object_get(o, "remembered"))) {
		book_get(b, key)->is_remembered = true;
		b->is_ahead = true;
	}
	if (declared && address_split(host, &port, declared) == ERR_OK)
		book_declare(b, key, host, port);
	if (size > 0 && size <= BOOK_SENTRY_LIST_BYTES) {
		struct book_entry *e = book_get(b, key);

		if (get_hex(e->sentry_list, size, o, "sentry_list"))
			e->sentry_list_size = size;
	}
}

/* An admitted peer may have no address, and is pinned only after loading. Call
 * this after all records are read, because a record can evict its entry. */
static void read_authorisation(struct book *b, const json_t *o,
			       bool is_own_network, uint64_t now_ms)
{
	const uint64_t authorised_ms = get_u64(o, "authorised_ms");
	struct transport_cert cert;
	struct public_key key;

	if (!get_hex(key.b, sizeof(key), o, "public_key") ||
	    public_key_equal(&key, &b->self))
		return;
	if (!get_hex(&cert, sizeof(cert), o, "certificate"))
		memset(&cert, 0, sizeof(cert));
	else if (!transport_cert_verify(&cert, &key))
		return;
	if (authorised_ms > 0 && !book_find(b, &key)) {
		book_get(b, &key);
		read_entry(b, o, now_ms);
	}
	if (is_own_network)
		read_validator(b, &key, o);
	book_certify(b, &key, &cert, authorised_ms, now_ms);
}

static bool is_of_network(const struct book *b, const json_t *root)
{
	struct hash genesis;

	return get_hex(genesis.b, HASH_BYTES, root, "genesis") &&
	       hash_equal(&genesis, &b->genesis);
}

enum err book_read(struct book *b, const char *text, size_t size,
		   uint64_t now_ms, struct err_text *why)
{
	json_error_t at;
	const json_t *peers;
	json_t *root;
	enum err result = ERR_OK;

	if (json_bounds_check((struct bytes){(const uint8_t *)text, size},
			      JSON_BOUNDS_VALUES, "the file", why))
		return ERR_DATA_DAMAGED;
	root = json_loadb(text, size, 0, &at);
	peers = json_object_get(root, "peers");
	if (!root)
		return err_set(why, ERR_DATA_DAMAGED, "line %d: %s", at.line,
			       at.text);
	if (json_integer_value(json_object_get(root, "format")) != FORMAT ||
	    !json_is_array(peers) ||
	    !get_hex(b->salt.b, HASH_BYTES, root, "salt"))
		result = err_set(why, ERR_DATA_DAMAGED,
				 "the field format, salt or peers is missing "
				 "or invalid");
	for (size_t i = 0; result == ERR_OK && i < json_array_size(peers);
	     i++) {
		if (!read_entry(b, json_array_get(peers, i), now_ms))
			result = err_set(why, ERR_DATA_DAMAGED,
					 "entry %zu is invalid", i);
	}
	for (size_t i = 0; !result && i < json_array_size(peers); i++)
		read_authorisation(b, json_array_get(peers, i),
				   is_of_network(b, root), now_ms);
	b->epoch = (uint32_t)get_u64(root, "epoch");
	b->block_time_ms = get_u64(root, "block_time_ms");
	json_decref(root);
	return result;
}

#include "cli/setup/network_file.h"

#include "admin/json/json.h"
#include "base/hex.h"
#include "base/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FILE_BYTES_MAX (64u << 10)

const struct network_peer *network_peers_find(const struct network_peers *peers,
					      const struct public_key *key)
{
	for (size_t i = 0; i < peers->count; i++) {
		if (public_key_equal(&peers->list[i].key, key))
			return &peers->list[i];
	}
	return NULL;
}

enum err network_peers_add(struct network_peers *peers, const char *given,
			   struct err_text *text)
{
	char address[NET_ADDRESS_BYTES], hex[2 * PUBLIC_KEY_BYTES + 1];
	const char *cert = given + strcspn(given, "+@");
	const struct network_peer *listed;
	struct network_peer peer;
	const enum err e = net_address_parse(&peer.key, address, given, text);

	if (e)
		return e;
	hex_encode(hex, peer.key.b, PUBLIC_KEY_BYTES);
	snprintf(peer.text, sizeof(peer.text), "%s%.*s@%s", hex,
		 (int)strcspn(cert, "@"), cert, address);
	listed = network_peers_find(peers, &peer.key);
	if (listed && strcmp(listed->text, peer.text) == 0)
		return ERR_OK;
	if (listed)
		return err_set(text, ERR_USAGE,
			       "peer %s has two addresses; remove one", hex);
	if (peers->count == CONFIG_BOOTSTRAP_MAX)
		return err_set(
			text, ERR_USAGE,
			"there are more than %d bootstrap peers; remove some",
			CONFIG_BOOTSTRAP_MAX);
	peers->list[peers->count++] = peer;
	return ERR_OK;
}

/* `known` ends with NULL. `prefix` is the object's path in messages. */
static enum err check_fields(json_t *object, const char *prefix,
			     const char *const *known, struct err_text *text)
{
	const json_t *value;
	const char *name;

	json_object_foreach (object, name, value) {
		size_t i = 0;

		while (known[i] && strcmp(known[i], name) != 0)
			i++;
		if (!known[i])
			return err_set(
				text, ERR_MALFORMED,
				"unknown field \"%s%.40s\"; a network file has "
				"chain_id, genesis_hash, bootstrap, and "
				"checkpoint with height and digest",
				prefix, name);
	}
	return ERR_OK;
}

static enum err bad_field(struct err_text *text, const char *name,
			  const char *expected)
{
	return err_set(text, ERR_MALFORMED, "the field %s must be %s", name,
		       expected);
}

static enum err take_checkpoint(struct join_witness *out, json_t *object,
				struct err_text *text)
{
	static const char *const FIELDS[] = {"height", "digest", NULL};

	if (!json_is_object(object))
		return bad_field(text, "checkpoint",
				 "an object with height and digest");
	if (check_fields(object, "checkpoint.", FIELDS, text))
		return ERR_MALFORMED;
	if (!json_get_u64(json_object_get(object, "height"), &out->height) ||
	    out->height == 0)
		return bad_field(text, "checkpoint.height",
				 "an integer of at least 1");
	if (!json_get_hash(json_object_get(object, "digest"), &out->hash))
		return bad_field(text, "checkpoint.digest", "64 hex digits");
	return ERR_OK;
}

static enum err take_peers(struct network_peers *out, const json_t *list,
			   struct err_text *text)
{
	static const char EXPECTED[] =
		"a list of one or more \"PUBKEY@HOST:PORT\"";
	const json_t *peer;
	size_t i;

	json_array_foreach (list, i, peer) {
		if (!json_is_string(peer))
			return bad_field(text, "bootstrap", EXPECTED);
		if (network_peers_add(out, json_string_value(peer), text))
			return ERR_MALFORMED;
	}
	return out->count > 0 ? ERR_OK : bad_field(text, "bootstrap", EXPECTED);
}

static enum err take_fields(struct network_file *out, json_t *object,
			    struct err_text *text)
{
	static const char *const FIELDS[] = {"chain_id", "genesis_hash",
					     "bootstrap", "checkpoint", NULL};
	const char *name = json_get_text(object, "chain_id");
	json_t *checkpoint = json_object_get(object, "checkpoint");

	if (check_fields(object, "", FIELDS, text))
		return ERR_MALFORMED;
	if (!name[0] || strlen(name) >= sizeof(out->chain_id))
		return bad_field(text, "chain_id", "the name of the network");
	memcpy(out->chain_id, name, strlen(name) + 1);
	if (!json_get_hash(json_object_get(object, "genesis_hash"),
			   &out->genesis_hash))
		return bad_field(text, "genesis_hash", "64 hex digits");
	if (checkpoint && take_checkpoint(&out->checkpoint, checkpoint, text))
		return ERR_MALFORMED;
	return take_peers(&out->peers, json_object_get(object, "bootstrap"),
			  text);
}

static enum err parse(struct network_file *out, const char *plain,
		      struct err_text *text)
{
	const char first = plain[strspn(plain, " \t\n")];
	json_error_t wrong;
	json_t *object;
	enum err e;

	if (!first)
		return err_set(text, ERR_MALFORMED, "the file is empty");
	if (first == '<')
		return err_set(text, ERR_MALFORMED,
			       "the file is an HTML or XML page; check the URL "
			       "and download the raw file");
	if (first != '{')
		return err_set(text, ERR_MALFORMED,
			       "the file is not a JSON object");
	object = json_loads(plain, JSON_REJECT_DUPLICATES, &wrong);
	if (!object)
		return err_set(text, ERR_MALFORMED,
			       "invalid JSON in line %d: %s", wrong.line,
			       wrong.text);
	e = take_fields(out, object, text);
	json_decref(object);
	return e;
}

enum err network_file_read(struct network_file *out, const char *path,
			   struct err_text *text)
{
	struct err_text why = {""};
	char *plain;
	enum err e = text_read_once(&plain, path, FILE_BYTES_MAX, NULL, text);

	memset(out, 0, sizeof(*out));
	if (e == ERR_NOT_FOUND && strstr(path, "://"))
		return err_set(
			text, e,
			"%.160s is a URL; download the network file first",
			path);
	if (e)
		return e;
	e = parse(out, plain, &why);
	free(plain);
	return e ? err_set(text, e, "%s: %s", text_origin(path), why.text)
		 : ERR_OK;
}

json_t *network_file_value(const struct network_file *file)
{
	json_t *o = json_object(), *peers = json_array();

	for (size_t i = 0; i < file->peers.count; i++)
		json_push(peers, json_cstring(file->peers.list[i].text));
	json_put(o, "chain_id", json_cstring(file->chain_id));
	json_put(o, "genesis_hash", json_hash(&file->genesis_hash));
	json_put(o, "bootstrap", peers);
	if (file->checkpoint.height > 0) {
		json_t *checkpoint = json_object();

		json_put(checkpoint, "height",
			 json_u64(file->checkpoint.height));
		json_put(checkpoint, "digest",
			 json_hash(&file->checkpoint.hash));
		json_put(o, "checkpoint", checkpoint);
	}
	return o;
}

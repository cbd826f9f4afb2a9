/* Pinned networks and the highest checkpoints seen, stored in known/nodes.json
 * in the data directory:
 *
 *	{"networks": {ADDRESS: GENESIS HASH},
 *	 "seen": {GENESIS HASH: {"height": …, "epoch": …}}} */
#include "cli/remote/internal.h"

#include "admin/json/json_file.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FOLDER		"known"
#define NODES		FOLDER "/nodes.json"
#define NODES_BYTES_MAX (1u << 20)

static enum err load(const struct remote *r, json_t **out,
		     struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, r->cli->data_dir, NODES);

	*out = NULL;
	if (!e)
		e = json_file_read(out, path, NODES_BYTES_MAX, text);
	if (e)
		return e;
	if (json_is_object(json_object_get(*out, "networks")) &&
	    json_is_object(json_object_get(*out, "seen")))
		return ERR_OK;
	return err_set(text, ERR_CONFIG,
		       "%.150s is corrupt; remove it and specify the network "
		       "with --genesis-hash",
		       path);
}

enum err known_network(const struct remote *r, struct hash *out,
		       struct err_text *text)
{
	json_t *file;
	enum err e = load(r, &file, text);
	const json_t *pin = json_object_get(json_object_get(file, "networks"),
					    transport_url(r->transport));

	if (!e && !pin)
		e = ERR_NOT_FOUND;
	if (!e && !json_get_hash(pin, out))
		e = err_set(text, ERR_CONFIG,
			    NODES " has an invalid genesis hash for this node");
	json_decref(file);
	return e;
}

uint64_t known_seen(const struct remote *r, const char *what)
{
	char hash[HASH_HEX_BYTES];
	uint64_t number = 0;
	json_t *file;

	hash_hex(hash, &r->trust.hash);
	if (!load(r, &file, NULL))
		number = json_get_number(
			json_object_get(json_object_get(file, "seen"), hash),
			what);
	json_decref(file);
	return number;
}

static enum err save(const struct remote *r, json_t *file,
		     struct err_text *text)
{
	json_t *seen = json_object_get(file, "seen");
	char path[FILE_PATH_BYTES], hash[HASH_HEX_BYTES], *data;
	enum err e = file_path(path, r->cli->data_dir, NODES);

	hash_hex(hash, &r->trust.hash);
	json_object_set_new(json_object_get(file, "networks"),
			    transport_url(r->transport), json_string(hash));
	if (json_get_number(json_object_get(seen, hash), "height") <
	    r->trust.height)
		json_put(seen, hash,
			 json_pack("{soso}", "height",
				   json_u64(r->trust.height), "epoch",
				   json_u64(r->trust.epoch)));
	data = json_dumps(file, JSON_INDENT(2));
	if (!e)
		e = data ? file_replace(path, data, strlen(data), 0600, text)
			 : ERR_NO_MEMORY;
	free(data);
	return e;
}

/* Lock the directory, because commands may run concurrently. */
static enum err update(const struct remote *r, const char *folder,
		       struct err_text *text)
{
	const int lock = file_lock_folder(folder);
	json_t *file;
	enum err e;

	e = load(r, &file, text);
	if (e == ERR_NOT_FOUND)
		file = json_pack("{s{}s{}}", "networks", "seen");
	if (!e || e == ERR_NOT_FOUND)
		e = save(r, file, text);
	json_decref(file);
	if (lock >= 0)
		close(lock);
	return e;
}

bool known_keep(const struct remote *r)
{
	struct err_text text = {""};
	char folder[FILE_PATH_BYTES];

	mkdir(r->cli->data_dir, 0700); /* The next step reports a failure. */
	if (!file_make_folder(folder, r->cli->data_dir, FOLDER, &text) &&
	    !update(r, folder, &text))
		return true;
	cli_note(r->cli, "cannot save the pinned network for later runs: %s",
		 text.text);
	return false;
}

enum err known_genesis_path(const struct remote *r, char out[FILE_PATH_BYTES])
{
	char hash[HASH_HEX_BYTES], name[HASH_HEX_BYTES + 16];

	hash_hex(hash, &r->trust.hash);
	snprintf(name, sizeof(name), FOLDER "/%s.json", hash);
	return file_path(out, r->cli->data_dir, name);
}

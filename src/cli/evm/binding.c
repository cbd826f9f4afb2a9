#include "cli/evm/binding.h"

#include "admin/json/genesis_json.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "cli/core/network_rules.h"

#include <string.h>
#include <unistd.h>

struct chain_binding binding_of_genesis(const struct genesis *g)
{
	struct chain_binding b = {.salted = g->protocol >=
					    PROTOCOL_BOUND_GATEWAYS};

	genesis_hash(&b.network, g);
	return b;
}

static enum err read_genesis(struct chain_binding *out, const char *path,
			     struct err_text *text)
{
	struct genesis g;
	enum err e;

	genesis_init(&g);
	e = genesis_json_read(&g, path, text);
	if (!e)
		*out = binding_of_genesis(&g);
	genesis_fini(&g);
	return e;
}

/* A hash does not reveal the protocol version, and only an unsalted gateway
 * works with every version. */
static enum err read_options(const struct cli *cli, struct chain_binding *out,
			     struct err_text *text)
{
	const char *file = cli_option(cli, "genesis");
	const char *hex = cli_option(cli, "genesis-hash");

	if (file)
		return read_genesis(out, file, text);
	if (hex && !hex_decode(out->network.b, HASH_BYTES, hex, strlen(hex)))
		return err_set(text, ERR_USAGE,
			       "--genesis-hash must be 64 hex digits");
	return ERR_OK;
}

static bool ask_node(struct cli *cli, struct chain_binding *out)
{
	json_t *status = rules_lookup(cli, "node.status", NULL);
	bool known = json_get_hash(json_object_get(status, "genesis_hash"),
				   &out->network);

	json_decref(status);
	out->salted = known && rules_protocol(cli) >= PROTOCOL_BOUND_GATEWAYS;
	return known;
}

enum err binding_take(struct cli *cli, struct chain_binding *out,
		      struct err_text *text)
{
	struct chain_binding given = {.nonce = 0};
	char path[FILE_PATH_BYTES];
	enum err e = read_options(cli, &given, text);

	memset(out, 0, sizeof(*out));
	if (e)
		return e;
	if (ask_node(cli, out))
		return hash_is_zero(&given.network) ||
				       hash_equal(&given.network, &out->network)
			       ? ERR_OK
			       : err_set(text, ERR_USAGE,
					 "the node belongs to another network "
					 "than the given genesis");
	*out = given;
	if (!hash_is_zero(&given.network))
		return ERR_OK;
	if (!file_path(path, cli->data_dir, "genesis.json") &&
	    access(path, F_OK) == 0)
		return read_genesis(out, path, text);
	return err_set(text, ERR_NOT_FOUND,
		       "the network is unknown, so the gateway cannot be bound "
		       "to it; start the node, or give --genesis FILE");
}

enum err binding_read_successor(struct hash *out, const char *word,
				struct err_text *text)
{
	const char *hex = strncmp(word, "0x", 2) == 0 ? word + 2 : word;
	struct chain_binding binding = {.nonce = 0};
	enum err e;

	if (hex_decode(out->b, HASH_BYTES, hex, strlen(hex)) &&
	    !hash_is_zero(out))
		return ERR_OK;
	if (access(word, F_OK) != 0)
		return err_set(text, ERR_USAGE,
			       "\"%.80s\" is neither a genesis hash nor a "
			       "genesis file",
			       word);
	e = read_genesis(&binding, word, text);
	*out = binding.network;
	return e;
}

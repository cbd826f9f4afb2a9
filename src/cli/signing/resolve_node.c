#include "cli/signing/resolve_node.h"

#include "base/hex.h"
#include "cli/signing/sign.h"

#include <string.h>

/* Returns NULL if there is no local node to query. */
static json_t *request_validators(struct cli *cli)
{
	struct admin_error error;
	json_t *result = NULL;

	if (cli->remote || cli_signs_offline(cli) ||
	    cli_ask(cli, "validator.list", json_pack("{sb}", "pending", true),
		    &result, &error))
		return NULL;
	return result;
}

enum err resolve_node(struct cli *cli, struct public_key *out, const char *word,
		      struct err_text *text)
{
	struct err_text of_key = {.text = ""};
	const json_t *row = NULL;
	size_t i = 0;

	if (hex_decode(out->b, PUBLIC_KEY_BYTES, word, strlen(word)))
		return ERR_OK;

	enum err e = cli_find_key(out, cli->keys, word, &of_key);
	json_auto_t *list = request_validators(cli);

	json_array_foreach (json_object_get(list, "validators"), i, row) {
		struct public_key key;

		if (!word[0] ||
		    strcmp(json_get_text(row, "node_id_name"), word) != 0 ||
		    !json_get_key(json_object_get(row, "node_id"), &key))
			continue;
		if (!e && !public_key_equal(out, &key))
			return err_set(
				text, ERR_USAGE,
				"\"%.64s\" names several validators or "
				"local keys; give the node's public key, "
				"as shown by validators -o json",
				word);
		*out = key;
		e = ERR_OK;
	}
	if (!e)
		return ERR_OK;
	return err_set(text, e, "%.180s; %s", of_key.text,
		       list ? "no validator has that name either"
			    : "only the local node resolves validators' names");
}

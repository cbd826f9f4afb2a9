#include "cli/data/block_digest.h"

#include "cli/data/db_check.h"
#include "db/blockstore.h"

static enum err read_stored_digest(struct hash *out, const char *dir,
				   uint64_t height, struct err_text *text)
{
	struct block_header header;
	struct stopped_node *n = NULL;
	enum err e = stopped_node_open(&n, dir, text);

	if (e)
		return e;
	e = height < n->base ? ERR_PRUNED
			     : blockstore_header(n->store, &header, height);
	if (!e)
		block_digest(out, &n->hash, &header);
	stopped_node_close(&n);
	return e;
}

enum err block_digest_read(struct hash *out, struct cli *cli, uint64_t height,
			   struct err_text *text)
{
	struct admin_error error;
	json_auto_t *block = NULL;
	const enum err e =
		cli_ask(cli, "block.get", cli_params_number("height", height),
			&block, &error);

	admin_client_close(&cli->client);
	if (e == ERR_UNREACHABLE)
		return read_stored_digest(out, cli->data_dir, height, text);
	if (e)
		return err_set(text, e, "%s", error.message);
	return json_get_hash(json_object_get(block, "hash"), out)
		       ? ERR_OK
		       : ERR_NOT_FOUND;
}

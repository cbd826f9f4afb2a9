#include "bridge/checks/observations.h"

#include "base/log.h"
#include "bridge/mainchain.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define FILE_BYTES (48u + HASH_HEX_BYTES)

void observation_load(struct observation *o, const struct bridge_chain *c,
		      const char *name)
{
	char path[FILE_PATH_BYTES], genesis[HASH_HEX_BYTES], *rest;
	uint8_t *data;
	size_t size;

	if (o->loaded)
		return;
	o->loaded = true;
	client_path(path, c, name);
	if (file_read(&data, &size, path, FILE_BYTES, NULL) != ERR_OK)
		return;
	o->position = strtoull((const char *)data, &rest, 10);
	o->epoch = strtoull(rest, &rest, 10);
	hash_hex(genesis, &c->main->host.genesis_hash);
	/* The file is invalid, or about another network or closed contracts. */
	if (!strstr(rest, genesis) || o->epoch < client_state(c)->first_epoch)
		o->position = o->epoch = 0;
	free(data);
}

uint64_t observation_limit(struct observation *o, const struct bridge_chain *c,
			   const char *name, uint64_t position, uint64_t epoch)
{
	observation_load(o, c, name);
	return o->epoch != 0 && position <= o->position && epoch > o->epoch
		       ? o->epoch
		       : epoch;
}

void observation_store(struct observation *o, const struct bridge_chain *c,
		       const char *name, uint64_t position, uint64_t epoch)
{
	char path[FILE_PATH_BYTES], genesis[HASH_HEX_BYTES], text[FILE_BYTES];
	struct err_text problem = {""};
	int size;

	observation_load(o, c, name);
	if (epoch == 0 || position < o->position ||
	    (position == o->position && epoch == o->epoch))
		return;
	o->position = position;
	o->epoch = epoch;
	client_path(path, c, name);
	hash_hex(genesis, &c->main->host.genesis_hash);
	size = snprintf(text, sizeof(text), "%" PRIu64 " %" PRIu64 " %s\n",
			position, epoch, genesis);
	if (file_replace(path, text, (size_t)size, 0600, &problem) != ERR_OK)
		log_warn(CHAIN, "%s", problem.text);
}

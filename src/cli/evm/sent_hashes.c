#include "cli/evm/sent_hashes.h"

#include "base/files.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static bool find_path(char out[FILE_PATH_BYTES], const struct chain_client *c,
		      const struct evm_key *payer)
{
	const struct cli *cli = chain_client_cli(c);
	char address[EVM_ADDRESS_TEXT_BYTES], name[FILE_PATH_BYTES];

	evm_address_format(address, evm_key_address(payer));
	snprintf(name, sizeof(name), "chain-%" PRIu64 ".%s.sent",
		 chain_client_id(c), address);
	return cli && cli->keys[0] && file_path(out, cli->keys, name) == ERR_OK;
}

void sent_hashes_read(struct sent_hashes *out, const struct chain_client *c,
		      const struct evm_key *payer)
{
	char path[FILE_PATH_BYTES];
	struct err_text unused;
	uint8_t *data;
	size_t size;

	out->count = 0;
	if (!find_path(path, c, payer) ||
	    file_read(&data, &size, path, sizeof(out->tx), &unused))
		return;
	memcpy(out->tx, data, size);
	out->count = size / sizeof(out->tx[0]);
	free(data);
}

void sent_hashes_add(const struct chain_client *c, const struct evm_key *payer,
		     const struct hash *tx)
{
	struct sent_hashes before, after = {.tx = {*tx}, .count = 1};
	char path[FILE_PATH_BYTES];
	struct err_text unused;

	sent_hashes_read(&before, c, payer);
	for (size_t i = 0; i < before.count && after.count < SENT_HASHES_MAX;
	     i++)
		if (!hash_equal(&before.tx[i], tx))
			after.tx[after.count++] = before.tx[i];
	if (find_path(path, c, payer))
		(void)!file_replace(path, after.tx, after.count * sizeof(*tx),
				    S_IRUSR | S_IWUSR, &unused);
}

void sent_hashes_clear(const struct chain_client *c,
		       const struct evm_key *payer)
{
	char path[FILE_PATH_BYTES];

	if (find_path(path, c, payer))
		unlink(path);
}

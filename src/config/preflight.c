#include "config/preflight.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/protocol.h"
#include "config/alert_check.h"
#include "crypto/keystore.h"
#include "ledger/ledger.h"

#include <stdlib.h>

static void drop_record(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

enum err preflight_genesis(const struct genesis *genesis, struct err_text *text)
{
	const struct ledger_sink sink = {.put = drop_record};
	struct ledger *ledger;
	enum err e;

	if (genesis->protocol > PROTOCOL_VERSION)
		return ERR_OK;
	e = ledger_new(&ledger, genesis, &sink, text);
	if (!e)
		ledger_free(&ledger);
	return e;
}

static enum err check_genesis(const char *dir, struct err_text *text)
{
	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	char path[FILE_PATH_BYTES];
	struct err_text why;
	enum err e = file_path(path, dir, "genesis.json");

	genesis_init(genesis);
	if (!e)
		e = genesis_json_read(genesis, path, text);
	if (e == ERR_TOO_LARGE)
		e = ERR_GENESIS;
	if (!e && genesis->protocol > PROTOCOL_VERSION)
		e = err_set(text, ERR_PROTOCOL_OLD,
			    "%s needs protocol version %u, which this release "
			    "does not support",
			    path, genesis->protocol);
	if (!e && preflight_genesis(genesis, &why))
		e = err_set(text, ERR_GENESIS, "%s: %s", path, why.text);
	genesis_fini(genesis);
	free(genesis);
	return e;
}

static enum err check_passphrase(const struct config *c, struct err_text *text)
{
	struct passphrase *passphrase = NULL;
	struct secret_key *key = NULL;
	char keys[FILE_PATH_BYTES];
	struct err_text why = {""};
	struct key_info info;
	enum err e;

	if (file_path(keys, c->data_dir, "keys") ||
	    keystore_info(&info, keys, "node", NULL) || !info.encrypted)
		return ERR_OK;
	e = passphrase_from_file(&passphrase, c->passphrase_file, &why);
	if (!e)
		e = keystore_open(&key, keys, "node", passphrase, &why);
	secret_key_free(&key);
	passphrase_free(&passphrase);
	return e ? err_set(text, e, "passphrase_file: %s: %s",
			   error_info(e)->sentence, why.text)
		 : ERR_OK;
}

enum err preflight_check(const struct config *config, struct err_text *text)
{
	enum err e = ERR_OK;

	if (file_is_there(config->data_dir, "genesis.json"))
		e = check_genesis(config->data_dir, text);
	if (!e && config->passphrase_file[0])
		e = check_passphrase(config, text);
	return e ? e : alert_check(&config->alerts, text);
}

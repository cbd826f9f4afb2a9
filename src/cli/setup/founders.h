/* What each founder of a network says of itself, signed by its node's key:
 * before there is a genesis, and beside it afterwards, since a genesis has no
 * addresses.
 *
 * A file holds any number of entries, one JSON object after the other, so that
 * files are collected by putting them behind each other. SPEC ledger 10. */
#ifndef BCAI_CLI_SETUP_FOUNDERS_H
#define BCAI_CLI_SETUP_FOUNDERS_H

#include "admin/json/json.h"
#include "crypto/sign.h"
#include "ledger/genesis.h"
#include "net/net.h"

/* "PUBKEY@host:port" */
#define FOUNDER_PEER_BYTES (2 * PUBLIC_KEY_BYTES + 1 + NET_ADDRESS_BYTES)

struct founder {
	char chain_id[LIMIT_CHAIN_ID_BYTES + 1];
	char name[GENESIS_NAME_BYTES + 1];
	struct public_key key;
	uint64_t weight;
	char peer[FOUNDER_PEER_BYTES];
	struct signature signature;
};

struct founders {
	uint32_t count;
	struct founder list[LIMIT_VALIDATORS];
};

/* The "host:port" of a founder. Borrowed. */
const char *founder_address(const struct founder *f);

/* Fill in and sign an entry. ERR_GENESIS says which part is wrong. */
enum err founder_make(struct founder *out, const char *chain_id,
		      const char *name, uint64_t weight, const char *address,
		      const struct secret_key *key,
		      struct err_text *text) MUST_USE;
json_t *founder_value(const struct founder *f);

/* Append the entries of a file; - is stdin. All are for one network, and no two
 * share name, key or address.
 *
 * ERR_GENESIS  the text says file, line and what is wrong
 * those of file_read */
enum err founders_read(struct founders *f, const char *path,
		       struct err_text *text) MUST_USE;

/* Whether every entry is a validator of the genesis, as it signed.
 * ERR_GENESIS */
enum err founders_check(const struct founders *f, const struct genesis *genesis,
			struct err_text *text) MUST_USE;
/* The entry with this key, or NULL. */
const struct founder *founders_find(const struct founders *f,
				    const struct public_key *key);

#endif

/* Founder entries: the name, key, weight and address of each founder of a
 * network, and optionally its account, signed with its node key. The genesis is
 * made from them. They are still needed afterwards, because a genesis contains
 * no addresses.
 *
 * A file contains any number of entries as consecutive JSON objects, so files
 * can be merged by concatenating them. SPEC ledger 10. */
#ifndef BCAI_CLI_SETUP_FOUNDERS_H
#define BCAI_CLI_SETUP_FOUNDERS_H

#include "admin/json/json.h"
#include "crypto/sign.h"
#include "ledger/genesis.h"
#include "net/net.h"

/* "PUBKEY@host:port" */
#define FOUNDER_PEER_BYTES (PEER_KEY_BYTES + NET_ADDRESS_BYTES)

struct founder_account {
	bool is_given;
	char name[LIMIT_NAME_BYTES + 1]; /* may be "" */
	struct public_key key;
};

struct founder {
	char chain_id[LIMIT_CHAIN_ID_BYTES + 1];
	char name[GENESIS_NAME_BYTES + 1];
	struct public_key key;
	struct transport_cert cert;
	uint64_t weight;
	char peer[FOUNDER_PEER_BYTES];
	struct founder_account account;
	struct signature signature;
};

struct founders {
	uint32_t count;
	struct founder list[LIMIT_VALIDATORS];
};

/* The "host:port" of a founder. Borrowed. */
const char *founder_address(const struct founder *f);

/* Fill in and sign an entry. `account` is "NAME=PUBKEY", "PUBKEY" or NULL. On
 * ERR_GENESIS, the text names the invalid field. */
enum err founder_make(struct founder *out, const char *chain_id,
		      const char *name, uint64_t weight, const char *address,
		      const char *account, const struct secret_key *key,
		      struct err_text *text) MUST_USE;
json_t *founder_value(const struct founder *f);

/* Append the entries of a file; "-" is stdin. All entries must be for the same
 * network, and names, addresses and all keys must be unique.
 *
 * Returns ERR_GENESIS with the file, line and cause, or an error of
 * file_read. */
enum err founders_read(struct founders *f, const char *path,
		       struct err_text *text) MUST_USE;

/* Check that the genesis lists every founder as a validator, with the name,
 * weight and account that it signed. Otherwise returns ERR_GENESIS. */
enum err founders_check(const struct founders *f, const struct genesis *genesis,
			struct err_text *text) MUST_USE;
/* The entry with this key, or NULL. */
const struct founder *founders_find(const struct founders *f,
				    const struct public_key *key);

/* The entry that names this account key, or NULL. */
const struct founder *founders_find_account(const struct founders *f,
					    const struct public_key *key);
/* Add the entries' accounts, with equal voting power. The parameters and the
 * token must already be set. Returns ERR_GENESIS if only some entries have an
 * account. */
enum err founders_add_accounts(const struct founders *f,
			       struct genesis *genesis,
			       struct err_text *text) MUST_USE;

#endif

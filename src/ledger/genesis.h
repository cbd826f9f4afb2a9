/* What a network starts from, its canonical bytes and its hash.
 *
 * The hash names the network: it stands in every id and signature. It commits
 * to head and accounts apart,
 *
 *   H("bcai-gov/genesis/1", H("bcai-gov/genesis-head/1", head) ||
 *                           H("bcai-gov/genesis-accounts/1", accounts))
 *
 * so that a receipt carries the head alone. Files are
 * src/admin/json/genesis_json.h. The bytes: doc/spec/ledger.md. */
#ifndef BCAI_LEDGER_GENESIS_H
#define BCAI_LEDGER_GENESIS_H

#include "crypto/hash.h"
#include "crypto/sign.h"
#include "governance/params.h"
#include "governance/power/token.h"
#include "governance/settings.h"
#include "governance/network_params.h"
#include "crypto/lineage.h"

#define GENESIS_NAME_BYTES 64u /* at most, without the NUL */

struct genesis_validator {
	struct public_key key;
	uint64_t weight; /* 1 to LIMIT_VALIDATOR_WEIGHT */
	char name[GENESIS_NAME_BYTES + 1];
};

struct genesis_account {
	struct public_key key;
	uint64_t stake;	     /* micro-tokens */
	uint64_t reputation; /* milli-points */
	uint32_t name;	     /* offset of its name in names; 0 is "" */
	bool excluded;	     /* holds, and is outside of governance */
};

struct genesis {
	char chain_id[LIMIT_CHAIN_ID_BYTES + 1];
	uint64_t time_ms;  /* block time of height 0 */
	uint32_t protocol; /* the version it starts with */
	struct network_params network;
	struct governance_params governance;
	uint32_t validator_count;
	struct genesis_validator validators[LIMIT_VALIDATORS];
	struct council council;	      /* members ascend; none: no council */
	struct registrars registrars; /* from version 6 on */
	uint32_t office_count;	      /* from version 10 on */
	struct office_rules offices[OFFICES_MAX];
	struct named_trustees trustees; /* from version 10 on */
	struct power_token token;	/* zeros unless power.token is 1 */
	uint32_t account_count;
	uint32_t account_room;
	struct genesis_account *accounts; /* Owned; the order is the index. */
	char *names;			  /* Owned; NUL-terminated each. */
	uint32_t names_size;
	uint32_t names_room;
	struct lineage lineage; /* from version 12 on */
	uint8_t *records;	/* Owned; inherited records, each as a blob. */
	size_t records_size;
};

/* Empty, with default parameters. Large: keep it on the heap. */
void genesis_init(struct genesis *g);
void genesis_fini(struct genesis *g);

/* `name` may be "". That of an account may be a member's (members/name.h);
 * genesis_check says whether the version allows it. ERR_GENESIS: too many, or
 * not a name. */
enum err genesis_add_validator(struct genesis *g, const struct public_key *key,
			       uint64_t weight, const char *name,
			       struct err_text *text) MUST_USE;
enum err genesis_add_account(struct genesis *g, const struct public_key *key,
			     uint64_t stake, uint64_t reputation,
			     const char *name, struct err_text *text) MUST_USE;
/* An account that was added: a treasury, a bridge, what is burnt. */
void genesis_exclude_account(struct genesis *g, uint32_t account);
/* Append a copy of a record of governance/records/inheritance.h. */
void genesis_add_record(struct genesis *g, struct bytes record);
const char *genesis_account_name(const struct genesis *g, uint32_t account);
/* Returns "" if the key is not a genesis validator or has no name. */
const char *genesis_validator_name(const struct genesis *g,
				   const struct public_key *key);

/* Parameters of network and governance under one list of names. */
#define GENESIS_PARAM_COUNT (NETWORK_PARAM_COUNT + PARAM_COUNT)
void genesis_param_info(struct governance_param_info *out, size_t index);
/* The index of a name, or GENESIS_PARAM_COUNT. */
size_t genesis_param_find(const char *name);
uint64_t genesis_param_get(const struct genesis *g, size_t index);
/* One that came after the first release and has its default. */
bool genesis_param_is_left_out(const struct genesis *g, size_t index);
/* ERR_PARAMETER_BOUNDS: unknown name or value out of bounds. */
enum err genesis_param_set(struct genesis *g, const char *name, uint64_t value,
			   struct err_text *text) MUST_USE;
/* Short periods, for a network on one desk. */
void genesis_params_fast(struct genesis *g);

/* The same for the delays of the register, which need version 6. */
void genesis_register_fast(struct genesis *g);

/* One member, one vote (SPEC members 7): sets the parameters, and gives each
 * account that is not excluded one vote in place of its stake and reputation.
 * Call it behind genesis_params_fast and the last account. */
void genesis_preset_members(struct genesis *g);

/* Take voting power from a token (SPEC token-power 2): sets the parameters that
 * this requires, and removes all stake and reputation. Call it after
 * genesis_params_fast, any preset and the last account. */
void genesis_set_token(struct genesis *g, const struct power_token *token);

/* Everything that can be said without a ledger: names, at least one validator,
 * none twice, weights, sums. A key with two accounts is found by ledger_new.
 * ERR_GENESIS. */
enum err genesis_check(const struct genesis *g, struct err_text *text) MUST_USE;
/* The part of that check that concerns the offices. */
MUST_USE enum err genesis_check_offices(const struct genesis *g,
					struct err_text *text);

void genesis_hash(struct hash *out, const struct genesis *g);
void genesis_accounts_hash(struct hash *out, const struct genesis *g);
void genesis_hash_of(struct hash *out, struct bytes head,
		     const struct hash *accounts_hash);

/* The canonical bytes: head, accounts, `records`. The size is exact. */
#define GENESIS_HEAD_BYTES_MAX (24u * 1024u)
size_t genesis_head_size(const struct genesis *g);
void genesis_write_head(struct writer *w, const struct genesis *g);
void genesis_write_account(struct writer *w, const struct genesis *g,
			   uint32_t index);

/* Parse a head into an initialised, empty genesis, and set *accounts to the
 * number of accounts. After ERR_GENESIS, only genesis_fini may be called. */
enum err genesis_parse_head(struct genesis *g, uint32_t *accounts,
			    struct reader *r, struct err_text *text) MUST_USE;
/* Parse exactly one head, and validate it with genesis_check. */
enum err genesis_read_head(struct genesis *g, uint32_t *accounts,
			   struct bytes head, struct err_text *text) MUST_USE;

#endif

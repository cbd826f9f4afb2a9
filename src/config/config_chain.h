/* One entry of `main_chain` in the configuration: an EVM chain, this node's
 * ways to it and the contracts there.
 *
 * The file gives a list of mappings; a flag or the environment gives one of
 * them as YAML writes it in a line: {chain_id: 1, endpoints: [...], ...}.
 * Either way every scalar comes as a string and is checked here. */
#ifndef BCAI_NODE_CONFIG_CHAIN_H
#define BCAI_NODE_CONFIG_CHAIN_H

#include "base/error.h"
#include "governance/bridge/mainchain.h"
#include "governance/payload.h"

#include <cyaml/cyaml.h>
#include <stdio.h>

#define CONFIG_CHAINS_MAX    4
#define CONFIG_ENDPOINTS_MAX 8
#define CONFIG_ASSETS_MAX    12

struct config_chain {
	uint64_t chain_id;
	char *endpoints[CONFIG_ENDPOINTS_MAX]; /* may hold credentials */
	unsigned endpoint_count;
	struct chain_contracts contracts;
	char *payer;		 /* a key's name */
	uint64_t fee_cap_gwei;	 /* most that a unit of gas may cost */
	uint64_t resend_ms;	 /* raise the fee after so long */
	uint64_t finality_depth; /* blocks; 0: the chain says what is final */
	uint64_t start_block;	 /* no event of the contracts is older */
	uint64_t stagger_ms;	 /* between one validator's try and the next */
	uint64_t calls_per_day;	 /* to the end points; 0: no budget */
	uint64_t max_block_age_ms;    /* of the latest block; 0: no limit */
	uint64_t max_finality_lag_ms; /* 0: no limit */
	bool anchor_only; /* the contracts are not meant for funds */
	/* Tokens of which the node reports the treasury's balance. */
	struct evm_address assets[CONFIG_ASSETS_MAX];
	unsigned asset_count;
};

/* As libcyaml reads it. */
#define CONFIG_CHAIN_VALUES 16
struct config_chain_file {
	char *value[CONFIG_CHAIN_VALUES];
	char **endpoints;
	unsigned endpoint_count;
	char **assets;
	unsigned asset_count;
};
extern const cyaml_schema_value_t CONFIG_CHAIN_SCHEMA;

/* ERR_CONFIG names the member and what is wrong with it; no URL is in the text.
 * *out is the caller's. */
enum err config_chain_take(struct config_chain **out,
			   const struct config_chain_file *file,
			   struct err_text *text) MUST_USE;
/* The same from one line of YAML. */
enum err config_chain_parse(struct config_chain **out, const char *yaml,
			    struct err_text *text) MUST_USE;
void config_chain_free(struct config_chain **c);

/* An entry has all five contracts or none. Without them it only provides the
 * endpoints for voting power from a token, and needs no EVM keys. */
bool config_chain_has_contracts(const struct config_chain *c);

bool config_chain_equal(const struct config_chain *a,
			const struct config_chain *b);
/* An entry of a list, with URLs as chain_url_redact() shows them. */
void config_chain_print(const struct config_chain *c, FILE *out);
/* The members' names, to suggest one; NULL behind the last. */
const char *config_chain_member(unsigned i);

/* The default and the valid range of a key, for the generated references. */
struct config_limits {
	const char *preset;   /* NULL or "" if there is no default value */
	uint64_t least, most; /* both 0 unless the value is a number */
};
/* Returns false if an entry of main_chain has no such key. */
bool config_chain_limits_of(struct config_limits *out, const char *key);

/* http://HOST… or https://HOST…, without a blank. */
bool config_is_url(const char *url);

#endif

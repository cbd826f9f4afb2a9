/* Parsing and display of a gateway's spending limits. A limit is written as
 * ASSET=AMOUNT, where AMOUNT is one of:
 *
 *   10coins, 2.5tokens   whole units, converted with the asset's decimals
 *   10e18                base units
 *   any                  no limit */
#ifndef BCAI_CLI_EVM_LIMITS_SPEC_H
#define BCAI_CLI_EVM_LIMITS_SPEC_H

#include "chain/contracts.h"
#include "cli/evm/chain_client.h"
#include "cli/signing/amount_spec.h"

/* A proposal needs one action for each limit, and one for the policy. */
#define LIMITS_MAX (LIMIT_ACTIONS - 1u)

/* The first entries of every list. */
enum { ASSET_COIN, ASSET_TOKEN, ASSET_STAKE, ASSETS_NAMED };

struct limits {
	struct limit {
		const char *name; /* NULL: identified by address only */
		struct evm_address asset;
		int decimals;
		struct u256 most; /* base units per day */
		bool given;
	} list[LIMITS_MAX];
	unsigned count;
	bool partial; /* the gateway may have limits that are not listed */
};

/* Start a list with the named assets. */
void limits_init(struct limits *l, const struct evm_address *token,
		 const struct evm_address *vault);
/* Apply every --limit. An asset without an amount is only added to the list.
 * An amount in base units that looks like a mistake is an error if `strict`,
 * and otherwise causes a note. */
enum err limits_take(struct limits *l, struct cli *cli, struct chain_client *c,
		     bool strict, struct err_text *text) MUST_USE;
/* Add the tokens for which the gateway has ever had a limit, and read all
 * limits that were not given. */
enum err limits_read(struct limits *l, struct chain_client *c,
		     const struct evm_address *gateway,
		     struct err_text *text) MUST_USE;
/* Parse AMOUNT for an asset whose whole unit is named `unit`. */
enum err limits_parse_amount(struct u256 *out, const char *amount,
			     const char *unit, int decimals,
			     struct err_text *text) MUST_USE;

/* Add `limits` to a result, and print them if its `terms` have a delay. */
void limits_put(json_t *result, const struct limits *l);
void limits_show(const json_t *result);

#endif

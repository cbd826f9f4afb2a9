/* The steps that `chain deploy` and `chain adopt` share: checking the chain,
 * finding out which gateway the network expects there, and adding the contracts
 * to the node's configuration. */
#ifndef BCAI_CLI_EVM_ONBOARDING_H
#define BCAI_CLI_EVM_ONBOARDING_H

#include "cli/evm/deploy.h"
#include "cli/evm/group_check.h"
#include "cli/evm/limits_spec.h"
#include "cli/evm/safe_modules.h"

struct onboarding {
	struct chain_client *client; /* The caller closes it. */
	char config[FILE_PATH_BYTES];
	struct power_token token; /* of the network; zeros without one */
	struct evm_address
		known_vault; /* that the network has used on this chain */
	uint64_t finality_depth;
	bool anchor_only;
	bool has_main_chain; /* the network, on any chain */
	bool added;	     /* the configuration was changed */
	struct group_readiness ready;
	struct safe_modules modules;
};

#define OPTION_FINALITY_DEPTH                                                  \
	{                                                                      \
		"finality-depth", "N", false,                                  \
			"Treat a block as final after N more blocks, for a "   \
			"chain without a \"finalized\" block (default: use "   \
			"that block)",                                         \
			VALUE_NUMBER, 0, 100000                                \
	}
#define OPTION_CONFIG_FILE                                                     \
	{                                                                      \
		"config", "FILE", false,                                       \
			"Configuration file to add the chain to (default: "    \
			"config.yaml in the data directory)"                   \
	}
#define OPTION_SIGNERS                                                         \
	{                                                                      \
		"members", "FILE.csv", false,                                  \
			"CSV file with address,weight of each validator "      \
			"(default: the node's validator set)"                  \
	}

/* Parse --config, --finality-depth and --anchor-only. */
enum err onboarding_take_options(struct onboarding *o, const struct cli *cli,
				 struct err_text *text) MUST_USE;
/* Connect to --endpoint and check the chain. Then set what the network expects
 * in `spec`: epoch, binding.nonce, in_use and is_second. */
enum err onboarding_open(struct onboarding *o, struct deploy_spec *spec,
			 struct cli *cli, struct err_text *text) MUST_USE;
/* Whether these contracts let a network accept deposits for the first time.
 * Others must be able to follow or replace their vault, whatever their rules.
 */
bool onboarding_begins_deposits(const struct onboarding *o,
				const struct deploy_spec *spec);
/* Whether a deployed gateway came from another network. A handover rescues
 * funds, so the successor's rules must not block it. */
bool onboarding_was_handed_over(const struct chain_binding *binding);
/* Set spec->backing from the genesis of spec->binding.network. It remains 0 if
 * that genesis is unavailable. */
void onboarding_take_backing(struct deploy_spec *spec, const struct cli *cli);
/* With --anchor-only, return ERR_CHECK_FAILED unless the contracts that `spec`
 * describes have a closed vault, an empty token, no Safe and no groups. */
enum err onboarding_check_anchor_only(const struct onboarding *o,
				      const struct deploy_spec *spec,
				      const struct chain_contracts *contracts,
				      struct err_text *text) MUST_USE;
/* Whether the chain ID is one that local development chains use. */
bool onboarding_is_test_chain(uint64_t chain);
/* Check the policy's groups, and the modules of the Safe if there is one.
 * Returns ERR_CHECK_FAILED if a contract of another deployment is a module; on
 * a local test chain that is a warning. */
enum err onboarding_check_safeguards(struct onboarding *o, json_t *warnings,
				     struct cli *cli,
				     const struct deploy_spec *spec,
				     const struct chain_contracts *contracts,
				     const struct members *signers,
				     struct err_text *text) MUST_USE;
/* Add the chain to the configuration. The tokens in `limits` become its
 * `assets`. */
enum err onboarding_write(struct onboarding *o, const struct cli *cli,
			  const struct deployment *d,
			  const struct limits *limits,
			  struct err_text *text) MUST_USE;

/* The result of both commands, and its rows from the addresses to the
 * warnings. Takes a reference to `warnings`. */
json_t *onboarding_value(const struct onboarding *o,
			 const struct deploy_spec *spec,
			 const struct deployment *d,
			 const struct limits *limits, json_t *warnings);
/* Add the results of onboarding_check_safeguards(). They must be the last
 * fields, because CSV columns follow their order. */
void onboarding_put_safeguards(json_t *value, const struct onboarding *o);
void onboarding_show(const json_t *value);
void onboarding_show_config(const json_t *value);
/* Print whether the field `restarted` is set, or else what is left to do. */
void onboarding_show_restart(const json_t *value);

#endif

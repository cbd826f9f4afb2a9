/* Puts the contracts of a network on a chain (SPEC main-chain 1), and stake
 * into their vault.
 *
 * Two transactions create the gateway's implementation and a third all other
 * contracts. A network without a token needs one more before them. Nothing
 * needs to be remembered of a deployment that broke off: what a payer has made
 * is found on the chain by its address and nonce, and is not made twice. */
#ifndef BCAI_CLI_DEPLOY_H
#define BCAI_CLI_DEPLOY_H

#include "chain/contracts.h"
#include "cli/evm/chain_client.h"
#include "crypto/sign.h"
#include "governance/bridge/mainchain.h"
#include "governance/payload.h"

#define DEPLOY_SUPPLY_TOKENS 1000000000u
#define DEPLOY_EPOCH	     1u
/* How many of a payer's latest transactions are searched for its contracts. */
#define DEPLOY_LOOK_BACK 16u

struct deploy_spec {
	const struct evm_key *payer;	    /* Borrowed. */
	const struct chain_member *members; /* Borrowed; ascending. */
	uint32_t member_count;
	const struct evm_address *token; /* Borrowed; NULL: make one. */
	uint64_t supply_tokens;		 /* of a new one, for the payer */
	uint64_t backing;    /* micro-tokens of a new token for the vault */
	uint64_t timeout_ms; /* of each transaction */
	struct chain_terms terms;
	uint64_t epoch; /* of the first signers */
	struct chain_binding binding;
	const struct asset_limit *limits; /* Borrowed. */
	uint32_t limit_count;
	struct evm_address safe; /* zeros: an ordinary treasury */
	/* The gateway that the network uses, whose members may lag behind the
	 * network's; zeros: none. */
	struct evm_address in_use;
	bool is_second; /* no stake lives there: its vault is closed */
	struct chain_teller teller; /* of each step, and what came of it */
};

struct deployment {
	uint64_t chain;
	struct chain_contracts contracts;
	struct hash members;		   /* what the gateway keeps of them */
	struct evm_address implementation; /* of the gateway */
	struct evm_address safeguards;	   /* for a missing implementation */
	uint64_t block;			   /* nothing happened to them before */
	uint64_t nonce;	       /* what the payer made before it was looked at */
	uint32_t transactions; /* 0: all was there */
	uint64_t gas;
	unsigned __int128 fee_wei;
};

/* What the gateway keeps of them. */
void deploy_members_hash(struct hash *out, const struct chain_member *members,
			 uint32_t count);
/* Find what the payer has already deployed for `spec`, without sending
 * anything. Addresses that do not exist yet are zeros. */
enum err deploy_find(struct deployment *out, struct chain_client *c,
		     const struct deploy_spec *spec,
		     struct err_text *text) MUST_USE;
/* Find the block and the transaction that created a gateway. Both are zero if
 * the endpoint does not reveal them. */
enum err deploy_find_block(uint64_t *block, struct hash *tx,
			   struct chain_client *c,
			   const struct evm_address *gateway,
			   struct err_text *text) MUST_USE;
/* The addresses that a `Deployment` at this address creates, except the
 * token. */
void deploy_derive(struct chain_contracts *out,
		   const struct evm_address *deployment);
/* Whether a `Deployment` of any release at `factory` creates this gateway. */
bool deploy_has_created(const struct evm_address *factory,
			const struct evm_address *gateway);
/* The creation code of the new token, of the gateway's implementation, and of
 * the contracts with the token and the implementation in `found`. */
#define DEPLOY_CODE_BYTES (512u << 10) /* enough for the arena */
struct bytes deploy_token_code(struct arena *a, const struct deploy_spec *spec);
struct bytes deploy_gateway_code(struct arena *a,
				 const struct evm_address *safeguards);
struct bytes deploy_contracts_code(struct arena *a,
				   const struct deploy_spec *spec,
				   const struct deployment *found);
/* Deploy whatever deploy_find() does not find. ERR_CHAIN_… as
 * chain_client_send. */
enum err deploy_contracts(struct deployment *out, struct chain_client *c,
			  const struct deploy_spec *spec,
			  struct err_text *text) MUST_USE;
/* Report a step to the user. */
void deploy_report(const struct deploy_spec *spec, const char *sentence);
/* Call `to` with the nonce made->nonce, and add the transaction to the totals.
 * Returns ERR_CHAIN_REFUSED if another transaction has taken that nonce. */
enum err deploy_send(struct deployment *made, struct chain_client *c,
		     const struct deploy_spec *spec,
		     const struct evm_address *to, struct bytes data,
		     struct err_text *text) MUST_USE;
/* Like deploy_find() and deploy_contracts(), for the gateway's implementation
 * alone. They use only the payer, the timeout and the teller of `spec`. */
enum err deploy_find_implementation(struct deployment *out,
				    struct chain_client *c,
				    const struct deploy_spec *spec,
				    struct err_text *text) MUST_USE;
enum err deploy_implementation(struct deployment *out, struct chain_client *c,
			       const struct deploy_spec *spec,
			       struct err_text *text) MUST_USE;

/* The vault refuses less: MIN_DEPOSIT of contracts/src/StakeVault.sol. */
#define DEPLOY_DEPOSIT_MIN UINT64_C(1000000) /* micro-tokens */

struct deploy_stake {
	const struct evm_key *key; /* its address has the tokens; borrowed */
	struct evm_address wallet; /* has them instead, if `key` is NULL */
	const struct chain_contracts *contracts; /* Borrowed. */
	/* NULL: backing of stake that accounts have without a deposit. */
	const struct public_key *account;
	uint64_t micro_tokens;
	uint64_t timeout_ms; /* of each transaction */
	struct chain_teller teller;
	struct tx_journal *begun; /* Borrowed; may be NULL. */
};
/* Put tokens into the vault; *out is the transaction that did. */
enum err deploy_deposit(struct chain_paid *out, struct chain_client *c,
			const struct deploy_stake *stake,
			struct err_text *text) MUST_USE;
/* Whether `stake->begun` contains the deposit of an interrupted run. */
bool deploy_deposit_is_begun(const struct deploy_stake *stake);
/* The calls that deploy_deposit() sends, as a new array of {to, data}. */
json_t *deploy_deposit_calls(const struct deploy_stake *stake);
/* Returns ERR_CHAIN_REVERTED if the key owns too few tokens for the deposit. */
enum err deploy_check_balance(struct chain_client *c,
			      const struct deploy_stake *stake,
			      struct err_text *text) MUST_USE;

/* Send them to an address instead. */
enum err deploy_pay(struct chain_client *c, const struct deploy_stake *stake,
		    const struct evm_address *to,
		    struct err_text *text) MUST_USE;

#endif

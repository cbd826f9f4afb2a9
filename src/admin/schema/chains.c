/* Descriptors of the methods for EVM chains. */
#include "admin/schema/descriptor.h"

static const struct rpc_param CHAINS_PARAMS[] = {
	{"rotation", RPC_NUMBER, false,
	 "List up to 16 signer rotations, starting at this gateway epoch "
	 "(default: the rotations that have not reached the gateway)"},
	{"treasury", RPC_BOOL, false, "Has no effect"},
	PARAMS_END};

static const struct rpc_field CHAIN_STATUS_RESULT[] = {
	{"[].chain", "decimal", UNIT_ID, "EVM chain ID"},
	{"[].main", "boolean", UNIT_NONE,
	 "Whether this is the main chain, which stores the anchors and the "
	 "stake"},
	{"[].open", "boolean", UNIT_NONE,
	 "Whether the chain is open, that is, enough validators have attested "
	 "its contracts"},
	{"[].contracts", "object or null", UNIT_NONE,
	 "Contract addresses; null if the chain is not open and this node's "
	 "configuration has no addresses for it"},
	{"[].contracts.gateway", "address", UNIT_ADDRESS,
	 "Address of the gateway contract. All contract addresses are those "
	 "that the network agreed on or, if the chain is not open, those in "
	 "this node's configuration"},
	{"[].contracts.treasury", "address", UNIT_ADDRESS,
	 "Address of the treasury contract"},
	{"[].contracts.vault", "address", UNIT_ADDRESS,
	 "Address of the vault contract"},
	{"[].contracts.parameters", "address", UNIT_ADDRESS,
	 "Address of the parameters contract"},
	{"[].contracts.token", "address", UNIT_ADDRESS,
	 "Address of the token contract"},
	{"[].epoch", "decimal", UNIT_ID,
	 "Gateway epoch whose signers are the current validators; 0 if the "
	 "chain is not open"},
	{"[].gateway_epoch", "decimal or null", UNIT_ID,
	 "Epoch that the gateway contract last reported; null if it has not "
	 "been queried. If this is lower than `epoch`, the gateway still "
	 "trusts an earlier validator set"},
	{"[].rotations[].epoch", "decimal", UNIT_ID,
	 "Gateway epoch that a signer rotation starts. By default, up to 16 "
	 "rotations that are not certified or have not reached the gateway are "
	 "listed, oldest first"},
	{"[].rotations[].made_ms", "time", UNIT_TIME,
	 "Time at which the rotation became ready for signing"},
	{"[].rotations[].certified", "boolean", UNIT_NONE,
	 "Whether enough validators have signed the rotation"},
	{"[].rotations[].signed", "signed", UNIT_NONE,
	 "Signatures collected for the rotation"},
	{"[].rotations[].missing[]", "hash", UNIT_NODE,
	 "Public keys of the previous epoch's validators that have not signed; "
	 "empty once the rotation is certified"},
	{"[].rotations[].missing_names[]", "string or null", UNIT_TEXT,
	 "Name of the validator at the same position in `missing`; null if it "
	 "has none",
	 CSV_OMITTED},
	{"[].next_nonce", "decimal", UNIT_ID, "Nonce of the next chain batch"},
	{"[].settled", "decimal", UNIT_ID,
	 "Nonce below which all chain batches are settled"},
	{"[].said", "number", UNIT_COUNT,
	 "Number of validators that have attested these contract addresses"},
	{"[].configured", "boolean", UNIT_NONE,
	 "Whether this node is configured for the chain. If false, the fields "
	 "that report this node's view of the chain are empty, 0, false or "
	 "null"},
	{"[].endpoint", "string", UNIT_NONE,
	 "RPC endpoint in use, without credentials"},
	{"[].reachable", "boolean", UNIT_NONE,
	 "Whether this node can reach the RPC endpoint"},
	{"[].head", "decimal", UNIT_HEIGHT,
	 "Number of the latest EVM block that this node has seen; 0 if it has "
	 "seen none"},
	{"[].final", "decimal", UNIT_HEIGHT,
	 "Number of the latest finalised EVM block that this node has seen"},
	{"[].problem", "string", UNIT_NONE,
	 "Reason why this node cannot use the chain; empty if there is no "
	 "problem"},
	{"[].signer", "address or null", UNIT_ADDRESS,
	 "Address of the key with which this node signs for the gateway; null "
	 "if it has no keys for the chain",
	 CSV_WITH_NAME},
	{"[].payer", "object or null", UNIT_NONE,
	 "Account that pays for this node's EVM transactions; null if the node "
	 "has no keys for the chain"},
	{"[].payer.address", "address", UNIT_ADDRESS,
	 "Address of the paying account"},
	{"[].payer.balance_wei", "decimal", UNIT_BASE,
	 "Balance of the paying account, in wei"},
	{"[].payer.low", "boolean", UNIT_NONE,
	 "Whether the balance of the paying account is too low"},
	{"[].payer.needed_wei", "decimal", UNIT_BASE,
	 "Smallest balance that is not too low at the current fees, in wei; 0 "
	 "until the node has read the fees"},
	{"[].vault", "object or null", UNIT_NONE,
	 "Comparison of the vault's balance with the network state; null if "
	 "this node has not checked it yet"},
	{"[].vault.state", "decimal", UNIT_TOKENS,
	 "Vault balance according to the network state, in micro-tokens"},
	{"[].vault.contract", "decimal", UNIT_TOKENS,
	 "Vault balance according to the vault contract, in micro-tokens"},
	{"[].vault.equal", "boolean", UNIT_NONE,
	 "Whether the two vault balances agree"},
	{"[].held", "decimal", UNIT_COUNT,
	 "Number of chain batches that the gateway is delaying"},
	{"[].calls", "object or null", UNIT_NONE,
	 "This node's usage of the chain's RPC endpoints; null if it is not "
	 "configured for the chain"},
	{"[].calls.last_day", "decimal", UNIT_COUNT,
	 "Number of calls in the last 24 hours, counted since the node "
	 "started"},
	{"[].calls.per_day", "decimal", UNIT_COUNT,
	 "Projected number of calls per day at the recent rate"},
	{"[].calls.budget", "decimal or null", UNIT_COUNT,
	 "The `calls_per_day` setting; null if there is no budget"},
	{"[].calls.over_budget", "boolean", UNIT_NONE,
	 "Whether the node exceeds its call budget"},
	{"[].gateway_version", "decimal or absent", UNIT_ID,
	 "Version of the gateway contract; absent until this node has read it"},
	{"[].network", "hash or absent", UNIT_ID,
	 "Genesis hash of the network to which the gateway is bound; absent if "
	 "the gateway is not bound"},
	{"[].salted", "boolean or absent", UNIT_NONE,
	 "True if signatures for the gateway cover the genesis hash; otherwise "
	 "absent"},
	{"[].frozen_since_ms", "time or absent", UNIT_TIME,
	 "Time at which the guards froze the gateway, by the chain's clock; "
	 "absent unless it is frozen"},
	{"[].rotation_from_ms", "time or absent", UNIT_TIME,
	 "Time at which the delay of this network's pending rotation ends, by "
	 "the chain's clock; absent unless the gateway is delaying it"},
	{"[].handover_from_ms", "time or absent", UNIT_TIME,
	 "Time from which another network can take over the gateway, by the "
	 "chain's clock; absent unless a handover is pending"},
	{"[].safe", "address or absent", UNIT_ADDRESS,
	 "Safe from which the treasury pays; absent for an ordinary treasury"},
	{"[].module_disabled", "boolean or absent", UNIT_NONE,
	 "True if this node has read that the treasury is not a module of its "
	 "Safe, so that due payments are cancelled; otherwise absent"},
	{"[].retired_module", "address or absent", UNIT_ADDRESS,
	 "A closed treasury or gateway of this network that is still a module "
	 "of a Safe; absent if this node has found none"},
	{"[].retired_safe", "address or absent", UNIT_ADDRESS,
	 "The Safe of `retired_module`"},
	{"[].keys_stolen", "boolean or absent", UNIT_NONE,
	 "True while keys that signed a message which this network did not "
	 "certify can still control the gateway; otherwise absent"},
	{"[].payer_has_code", "boolean or absent", UNIT_NONE,
	 "True if the paying account has code, such as an EIP-7702 delegation, "
	 "and therefore cannot relay chain batches; otherwise absent"},
	{"[].vault_tokens", "decimal or absent", UNIT_TOKENS,
	 "Token balance of the vault, in micro-tokens; absent until this node "
	 "has read it. `vault.equal` compares the network state with the lower "
	 "of this balance and `vault.contract`"},
	{"[].reconcile", "string or absent", UNIT_NONE,
	 "Action of a constitutional proposal that makes the network state "
	 "match the vault; absent unless they differ"},
	{"[].unbacked", "decimal or absent", UNIT_TOKENS,
	 "Stake that the vault does not cover, in micro-tokens; absent if "
	 "there is none"},
	{"[].deposits_refused", "string or absent", UNIT_NONE,
	 "Reason why a deposit would be unsafe; absent if this node knows of "
	 "no reason. While `vault` is null, as on an observer, the node has "
	 "checked neither the vault nor the gateway's events"},
	{"[].spent_transactions", "decimal or absent", UNIT_COUNT,
	 "Number of this node's EVM transactions whose receipts it has read in "
	 "the last `spent_period_ms`; absent without a paying account"},
	{"[].spent_gas", "decimal or absent", UNIT_COUNT,
	 "Gas that those transactions used, including reverted transactions"},
	{"[].spent_wei", "decimal or absent", UNIT_BASE,
	 "Fees of those transactions, in wei, as far as the receipts state a "
	 "gas price or a rollup's data fee"},
	{"[].spent_period_ms", "decimal or absent", UNIT_DURATION,
	 "Period that the spending covers: 24 hours, or the time since the "
	 "node started if that is shorter"},
	{"[].closing", "boolean or absent", UNIT_NONE,
	 "True while the chain is being closed; otherwise absent"},
	{"[].closed", "boolean or absent", UNIT_NONE,
	 "True if the chain was closed and has not opened again; otherwise "
	 "absent"},
	{"[].first_epoch", "decimal or absent", UNIT_ID,
	 "Gateway epoch with which new or adopted contracts must start; absent "
	 "unless the chain is closed"},
	{"[].first_nonce", "decimal or absent", UNIT_ID,
	 "Gateway nonce with which new or adopted contracts must start; absent "
	 "unless the chain is closed"},
	{"[].gateway_age_ms", "decimal or absent", UNIT_DURATION,
	 "Time since this node last read the gateway's state, such as a "
	 "freeze; absent until it has read it"},
	{"[].excess_backing", "decimal or absent", UNIT_TOKENS,
	 "Vault balance beyond all stake and pending withdrawals, in "
	 "micro-tokens, which belongs to no account; absent if there is none"},
	{"[].endpoint_warning", "string or absent", UNIT_NONE,
	 "Description of a stale or failing RPC endpoint while another is "
	 "current; otherwise absent. If no endpoint is current, `problem` "
	 "reports it"},
	{"[].vault_closed", "boolean or absent", UNIT_NONE,
	 "True if this node has found that the vault accepts no deposits; "
	 "otherwise absent"},
	{"[].anchor_only", "boolean or absent", UNIT_NONE,
	 "True if this node is configured with `anchor_only`, and no proposal "
	 "has acted on the contracts; otherwise absent"},
	{"[].treasury_calls", "boolean or absent", UNIT_NONE,
	 "True once the validators have attested that the treasury can execute "
	 "the action treasury-call; only with `treasury`"},
	FIELDS_END};

RPC_METHOD(CHAIN_STATUS, "chain.status", RPC_READ, RPC_PUBLIC,
	   .doc = "List the EVM chains that the network has registered or this "
		  "node is configured for, with their status.",
	   .params = CHAINS_PARAMS, .result = CHAIN_STATUS_RESULT,
	   .errors = RPC_NO_ERRORS, .redacted = true, .in_dashboard = true);

static const struct rpc_param SIGNERS_PARAMS[] = {
	{"epoch", RPC_NUMBER, false,
	 "List the signers of this gateway epoch; the list is empty if the "
	 "network has not decided on them (default: the current validators)"},
	{"chain", RPC_NUMBER, false,
	 "EVM chain ID to which `epoch` refers (default: the main chain)"},
	PARAMS_END};

static const struct rpc_field CHAIN_MEMBERS_RESULT[] = {
	{"fixed", "boolean", UNIT_NONE,
	 "Whether the signer addresses are fixed, so that gateways can be "
	 "deployed with them"},
	{"fixed_ms", "time or null", UNIT_TIME,
	 "Latest time at which the signer addresses will be fixed; null if "
	 "unknown"},
	{"epoch", "decimal or absent", UNIT_ID,
	 "The requested gateway epoch; absent if none was requested"},
	{"members[].node_id", "hash", UNIT_NODE,
	 "Public key of a validator in the current validator set, or in the "
	 "set of that epoch"},
	{"members[].node_id_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	{"members[].weight", "decimal", UNIT_WEIGHT, "Weight of the validator"},
	{"members[].address", "address or null", UNIT_ADDRESS,
	 "The validator's signer address at the gateways, or a placeholder "
	 "that nobody controls if it linked no address in time; null if it has "
	 "no address yet"},
	{"members[].linked", "boolean", UNIT_NONE,
	 "Whether the validator's account has linked an EVM address"},
	FIELDS_END};

RPC_METHOD(CHAIN_MEMBERS, "chain.members", RPC_READ, RPC_PUBLIC,
	   .doc = "List the validators with the signer addresses that the "
		  "gateways use, in validator set order.",
	   .params = SIGNERS_PARAMS, .result = CHAIN_MEMBERS_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_param CHAIN_ACCOUNT_PARAMS[] = {
	{"chain", RPC_NUMBER, true, "EVM chain ID"},
	{"address", RPC_STRING, true, "EVM address"},
	PARAMS_END};

static const struct rpc_field CHAIN_ACCOUNT_RESULT[] = {
	{"has_code", "boolean", UNIT_NONE, "Whether the address has code"},
	{"balance_wei", "decimal", UNIT_BASE,
	 "Balance of the native coin, in wei"},
	{"nonce", "decimal", UNIT_COUNT,
	 "Number of transactions that the address has sent"},
	{"read_ms", "time", UNIT_TIME,
	 "Time at which this node read the values (evm-endpoints.md)"},
	FIELDS_END};

RPC_METHOD(CHAIN_ACCOUNT, "chain.account", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the state of an address on an EVM chain, so that a "
		  "client can check a recipient.",
	   .params = CHAIN_ACCOUNT_PARAMS, .result = CHAIN_ACCOUNT_RESULT,
	   .errors = RPC_ERRORS(ERR_NO_MAIN_CHAIN, ERR_BUSY, ERR_TIMEOUT,
				ERR_RATE_LIMITED, ERR_CHAIN_UNREACHABLE,
				ERR_CHAIN_ANSWER));

static const struct rpc_param TREASURY_PARAMS[] = {
	{"limit", RPC_NUMBER, false,
	 "Maximum number of chain batches to scan for payments, 1 to 200 "
	 "(default: 100)"},
	PARAM_CURSOR,
	{"tokens", RPC_BOOL, false,
	 "List each chain's known tokens instead of its balances, without "
	 "waiting for an RPC endpoint (default: false)"},
	{"fresh", RPC_BOOL, false,
	 "Read the balances again, even if they are cached. If the call budget "
	 "prevents that over HTTP, `problem` is budget (default: false)"},
	PARAMS_END};

static const struct rpc_field TREASURY_GET_RESULT[] = {
	{"ledger", "decimal", UNIT_TOKENS,
	 "Total of forfeited proposal deposits, in micro-tokens"},
	{"deposits", "decimal", UNIT_TOKENS,
	 "Total of the proposal deposits that are currently locked, in "
	 "micro-tokens"},
	{"chains[].chain", "decimal", UNIT_ID,
	 "ID of an EVM chain that the network has opened, unless it only "
	 "stores anchors"},
	{"chains[].address", "address", UNIT_ADDRESS,
	 "Address of the treasury contract on the chain"},
	{"chains[].balances[].token", "address or null", UNIT_ADDRESS,
	 "Token address; null for the native coin. Up to 20 balances are "
	 "listed: the native coin, the network's token, the tokens in the "
	 "node's setting `assets` and the tokens of the payments on this page. "
	 "The first page has the tokens of all `limit` chain batches, even if "
	 "the node's time limit shortens `payments`"},
	{"chains[].balances[].amount", "decimal", UNIT_BASE,
	 "Balance at the chain's latest block, in base units"},
	{"chains[].balances[].symbol", "string or null", UNIT_NONE,
	 "Symbol that the token contract reports; null if unknown"},
	{"chains[].balances[].decimals", "number or null", UNIT_COUNT,
	 "Number of decimal places of the token; null if unknown"},
	{"chains[].safe", "address or absent", UNIT_ADDRESS,
	 "Safe that owns the balances, if the treasury is its module; "
	 "otherwise absent"},
	{"chains[].module_enabled", "boolean or absent", UNIT_NONE,
	 "Whether the Safe lets the treasury pay; absent without a Safe, or if "
	 "unknown"},
	{"chains[].balances[].read_ms", "time", UNIT_TIME,
	 "Time at which this node read the balance (evm-endpoints.md)"},
	{"chains[].balances[].unverified", "boolean or absent", UNIT_NONE,
	 "True if only a proposal names the token, so that it may imitate "
	 "another token"},
	{"chains[].problem", "string or null", UNIT_NONE,
	 "Reason why a balance is missing: no_end_point (no RPC endpoint is "
	 "configured), unreadable (the request failed) or budget (the call "
	 "budget is exhausted); null if none is missing"},
	{"chains[].tokens[]", "address or absent", UNIT_ADDRESS,
	 "A token that this node knows of; only with the parameter `tokens`"},
	{"payments[].proposal", "number", UNIT_ID,
	 "Number of the proposal that approved the payment. Payments are "
	 "listed by chain, newest first"},
	{"payments[].title", "string", UNIT_TEXT, "Title of the proposal"},
	{"payments[].chain", "decimal", UNIT_ID, "EVM chain ID"},
	{"payments[].nonce", "decimal", UNIT_ID,
	 "Nonce of the chain batch that contains the payment"},
	{"payments[].made_ms", "time", UNIT_TIME,
	 "Time at which the chain batch was created"},
	{"payments[].token", "address or null", UNIT_ADDRESS,
	 "Address of the token that is paid; null for the native coin"},
	{"payments[].to", "address", UNIT_ADDRESS, "Address of the recipient"},
	{"payments[].amount", "decimal", UNIT_BASE, "Amount, in base units"},
	{"payments[].state", "string", UNIT_NONE,
	 "State of the payment: pending, or the outcome that the validators "
	 "observed on the chain (executed, failed or cancelled); abandoned if "
	 "the chain was closed before the result was known; lost if the chain "
	 "lost the payment and it was not made again"},
	{"payments[].block", "decimal or null", UNIT_HEIGHT,
	 "Number of the EVM block that settled the chain batch; null while "
	 "pending"},
	{"payments[].tx", "data or null", UNIT_ID,
	 "Hash of the EVM transaction that settled the chain batch; null while "
	 "pending"},
	{"payments[].relayer", "address or null", UNIT_ADDRESS,
	 "Address that sent the EVM transaction; null while pending"},
	{"payments[].fee_wei", "decimal or null", UNIT_BASE,
	 "Fee of the EVM transaction, in wei; null while pending"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(TREASURY_GET, "treasury.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the treasury's balances and the payments that "
		  "proposals have approved.",
	   .params = TREASURY_PARAMS, .result = TREASURY_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_BUSY, ERR_TIMEOUT, ERR_NOT_READY,
				ERR_DATA_DAMAGED, ERR_IO),
	   .in_dashboard = true);

static const struct rpc_param TREASURY_FOREIGN_PARAMS[] = {
	{"limit", RPC_NUMBER, false,
	 "Maximum number of foreign chain batches, 1 to 200; a page has at "
	 "most 8"},
	PARAM_CURSOR,
	PARAMS_END};

static const struct rpc_field TREASURY_FOREIGN_RESULT[] = {
	{"payments[].token", "address or null", UNIT_ADDRESS,
	 "Address of the token that was paid; null for the native coin, or if "
	 "`amount` is null"},
	{"payments[].to", "address or null", UNIT_ADDRESS,
	 "Address of the recipient; null if unknown"},
	{"payments[].amount", "decimal or null", UNIT_BASE,
	 "Amount, in base units; null if the node cannot read the receipt, if "
	 "assets were used by another kind of call, and in place of a chain "
	 "batch's payments after the 64th"},
	{"payments[].chain", "decimal", UNIT_ID, "EVM chain ID"},
	{"payments[].nonce", "decimal", UNIT_ID, "Nonce of the chain batch"},
	{"payments[].tx", "data", UNIT_ID, "Hash of the EVM transaction"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(TREASURY_FOREIGN, "treasury.foreign", RPC_READ, RPC_PUBLIC,
	   .doc = "List the treasury's payments that no proposal approved, "
		  "because they were signed with stolen keys, oldest first.",
	   .params = TREASURY_FOREIGN_PARAMS, .result = TREASURY_FOREIGN_RESULT,
	   .errors = RPC_ERRORS(ERR_BUSY, ERR_TIMEOUT));

static const struct rpc_param EXECUTIONS_PARAMS[] = {
	{"proposal", RPC_NUMBER, false,
	 "Return only the chain batch of the proposal with this number"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAMS_END};

static const struct rpc_field EXECUTION_LIST_RESULT[] = {
	{"executions[]", "execution", UNIT_NONE,
	 "Chain batches, by chain and newest first"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(EXECUTION_LIST, "execution.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List chain batches by chain, newest first.",
	   .params = EXECUTIONS_PARAMS, .result = EXECUTION_LIST_RESULT,
	   .errors = RPC_NO_ERRORS, .redacted = true, .in_dashboard = true);

static const struct rpc_param BATCH_PARAMS[] = {
	{"proposal", RPC_NUMBER, false,
	 "Number of the proposal whose chain batch is selected; give either "
	 "this or both `chain` and `nonce`"},
	{"chain", RPC_NUMBER, false,
	 "EVM chain ID of the chain batch; used with `nonce`"},
	{"nonce", RPC_NUMBER, false,
	 "Nonce of the chain batch; used with `chain`"},
	PARAMS_END};

static const struct rpc_field EXECUTION_SHOW_RESULT[] = {
	{"", "execution", UNIT_NONE, ""},
	{"calls[].target", "address", UNIT_ADDRESS, "Address that is called",
	 CSV_WITH_NAME},
	{"calls[].value_wei", "decimal", UNIT_BASE,
	 "Amount of the native coin sent with the call, in wei"},
	{"calls[].data", "data", UNIT_NONE,
	 "Call data: function selector and arguments"},
	{"calls[].gas", "decimal", UNIT_GAS, "Gas provided to the call"},
	{"calls[].require_true", "boolean or absent", UNIT_NONE,
	 "True if the call fails unless it returns true; otherwise absent"},
	{"calls[].words", "string", UNIT_TEXT,
	 "Human-readable description of the call"},
	FIELDS_END};

RPC_METHOD(
	EXECUTION_SHOW, "execution.show", RPC_READ, RPC_PUBLIC,
	.doc = "Return a chain batch with its calls, signatures and outcome.",
	.params = BATCH_PARAMS, .result = EXECUTION_SHOW_RESULT,
	.errors = RPC_ERRORS(ERR_UNKNOWN_BATCH, ERR_NOT_READY),
	.redacted = true);

RPC_METHOD(EXECUTION_RETRY, "execution.retry", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Make this node relay a chain batch immediately, without "
		  "waiting for its relayer slot. A settled chain batch is "
		  "relayed again only if the chain has since lost it.",
	   .params = BATCH_PARAMS, .result = EXECUTION_SHOW_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_BATCH, ERR_CHAIN_SETTLED,
				ERR_NO_MAIN_CHAIN, ERR_NOT_READY),
	   .audited = true, .in_dashboard = true);

RPC_METHOD(EXECUTION_CANCEL, "execution.cancel", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Make this validator sign the cancellation of an unsettled "
		  "chain batch. Cancellation needs more than two thirds of the "
		  "weight.",
	   .params = BATCH_PARAMS, .result = EXECUTION_SHOW_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_BATCH, ERR_CHAIN_SETTLED,
				ERR_NOT_VALIDATOR, ERR_WRONG_STATE,
				ERR_NOT_READY),
	   .audited = true);

static const struct rpc_param PAGE_PARAMS[] = {PARAM_LIMIT, PARAM_CURSOR,
					       PARAMS_END};

static const struct rpc_field ANCHOR_LIST_RESULT[] = {
	{"anchors[]", "anchor", UNIT_NONE, "Anchors, newest first"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(ANCHOR_LIST, "anchor.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List the anchors (checkpoints published on the main chain), "
		  "newest first. Without a main chain, list the anchors in "
		  "this node's local journal.",
	   .params = PAGE_PARAMS, .result = ANCHOR_LIST_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_field ANCHOR_STATUS_RESULT[] = {
	{"", "anchor or absent", UNIT_NONE, ""}, FIELDS_END};

RPC_METHOD(ANCHOR_STATUS, "anchor.status", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the latest anchor, or {} if there is none.",
	   .params = RPC_NO_PARAMS, .result = ANCHOR_STATUS_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_param OUTCOME_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"height", RPC_NUMBER, false,
	 "Height of the anchor to prove against (default: the latest confirmed "
	 "anchor)"},
	PARAMS_END};

static const struct rpc_field OUTCOME_PROOF_RESULT[] = {
	{"height", "decimal or null", UNIT_HEIGHT,
	 "Height of the anchor against which the proof verifies; null if the "
	 "network has no main chain"},
	{"payload", "data", UNIT_NONE,
	 "Encoded outcome to pass to the gateway's `verifyOutcome` "
	 "(main-chain.md 6)"},
	{"proof[]", "data", UNIT_ID,
	 "Hashes of the Merkle proof, 32 bytes each"},
	{"outcome_root", "hash", UNIT_ID,
	 "Root of the tree of proposal outcomes, to which the proof leads"},
	{"state", "proposal_state", UNIT_NONE,
	 "Final state of the proposal, as in the `proposal` object"},
	{"ended_ms", "time", UNIT_TIME,
	 "Time at which the proposal reached its final state"},
	FIELDS_END};

RPC_METHOD(OUTCOME_PROOF, "outcome.proof", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the outcome of a proposal with a proof that a "
		  "contract can verify.",
	   .params = OUTCOME_PARAMS, .result = OUTCOME_PROOF_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_UNKNOWN_BATCH,
				ERR_NOT_FOUND, ERR_NOT_READY));

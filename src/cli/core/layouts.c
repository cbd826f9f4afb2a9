#include "cli/core/layouts.h"

static const struct list_layout LAYOUTS[] = {
	{CLI_ALERTS,
	 .csv = "alert kind says proposal height time delayed accounts "
		"figures.share_percent figures.weight_cast figures.tokens_cast "
		"figures.tokens_median accounts_names figures.submissions "
		"figures.window_ms figures.by_all",
	 .tsv = "alert kind says proposal height time_ms delayed accounts "
		"figures accounts_names"},
	{CLI_ANCHOR_LIST,
	 .csv = "height checkpoint state_root outcome_root state signed.weight "
		"signed.needed signed.validators block tx relayer fee_wei",
	 .tsv = "height checkpoint state_root outcome_root state signed block "
		"tx relayer fee_wei"},
	{CLI_AUDIT_TAIL,
	 .csv = "number time uid pid method params_hash result.code "
		"result.name hash",
	 .tsv = "number time_ms uid pid method params_hash result hash"},
	{CLI_CHAIN_DOCTOR, .csv = "name ok text chain warning"},
	{CLI_CHAIN_SIGNERS, .csv = "node_id weight address linked",
	 .tsv = "node_id weight address linked node_id_name"},
	{CLI_CHAIN_STATUS, .method = RPC_CHAIN_STATUS, .rows = "[]",
	 .csv = "chain main open contracts.gateway contracts.treasury "
		"contracts.vault contracts.parameters contracts.token epoch "
		"gateway_epoch rotations next_nonce settled configured "
		"endpoint reachable head final problem signer signer_name "
		"payer.address payer.balance_wei payer.low held calls.last_day "
		"calls.per_day calls.budget calls.over_budget gateway_version "
		"network salted vault_tokens vault.state vault.contract "
		"vault.equal said gateway_age_ms spent_transactions spent_gas "
		"spent_wei spent_period_ms",
	 .tsv = "chain main open contracts epoch gateway_epoch rotations "
		"next_nonce settled configured endpoint reachable head final "
		"problem signer payer held calls gateway_version network "
		"salted vault_tokens vault said gateway_age_ms "
		"spent_transactions spent_gas spent_wei spent_period_ms"},
	{CLI_CONFIG_SHOW, .csv = "key value source"},
	{CLI_COUNCIL_LIST,
	 .csv = "act title state author author_name nonce created due "
		"approvals approvals_names approvals_of_members failure "
		"ratification ratification_state revert_failure",
	 .tsv = "act title state author nonce created_ms due_ms approvals "
		"approvals_of_members failure ratification ratification_state "
		"revert_failure author_name approvals_names"},
	{CLI_COUNT, .csv = "option name outcome round total"},
	{CLI_DELEGATE_LIST,
	 .csv = "serial kind principal principal_name target target_name types "
		"amount expires expired from_height",
	 .tsv = "serial kind principal target types amount expires_ms expired "
		"from_height principal_name target_name"},
	{CLI_DELEGATES,
	 .csv = "account name principals stake participation.voted "
		"participation.eligible ballots.1.proposal ballots.1.choice "
		"ballots.1.reason ballots.2.proposal ballots.2.choice "
		"ballots.2.reason ballots.3.proposal ballots.3.choice "
		"ballots.3.reason ballots.4.proposal ballots.4.choice "
		"ballots.4.reason ballots.5.proposal ballots.5.choice "
		"ballots.5.reason ballots.1.election ballots.1.marks "
		"ballots.2.election ballots.2.marks castable castable_min "
		"ballots.3.election ballots.3.marks ballots.4.election "
		"ballots.4.marks ballots.5.election ballots.5.marks",
	 .tsv = "account principals stake participation ballots name castable "
		"castable_min"},
	{CLI_DOCTOR, .csv = "name ok text warning"},
	{CLI_ELECTION_SHOW,
	 .csv = "option name outcome round total state unsupported payout"},
	{CLI_EVIDENCE,
	 .csv = "id kind signer signer_name epoch view height out_epoch",
	 .tsv = "id kind signer epoch view height out_epoch signer_name"},
	{CLI_EXECUTION_LIST,
	 .csv = "proposal chain nonce state deadline emergency cancelling "
		"cancel_weight foreign signed.weight signed.needed "
		"signed.validators reported settled.outcome settled.block "
		"settled.tx settled.relayer settled.fee_wei settled.reason "
		"relay simulation",
	 .tsv = "proposal chain nonce state deadline_ms emergency cancelling "
		"cancel_weight foreign signed reported settled relay "
		"simulation"},
	{CLI_HEALTH, .method = RPC_NODE_HEALTH, .rows = "checks[]",
	 .csv = "name ok text"},
	{CLI_KEY_LIST, .csv = "name public_key encrypted address pkcs11_uri "
			      "peer_key retired"},
	{CLI_MEMBERS_ACTS,
	 .csv = "act kind state pending account name count expires old_key "
		"new_key ground author author_name nonce created due approvals "
		"approvals_names registrars.approved registrars.needed "
		"guardians.approved guardians.needed failure appeal "
		"appeal_state may_appeal member_may_appeal",
	 .tsv = "act kind state pending account count expires_ms old_key "
		"new_key ground author nonce created_ms due_ms approvals "
		"registrars guardians failure appeal appeal_state may_appeal "
		"member_may_appeal name author_name approvals_names"},
	{CLI_MEMBERS_LIST,
	 .csv = "account name index state eligible invitation invited_by "
		"invited_by_name invited_act expires joined removed_act",
	 .tsv = "account index state eligible invitation invited_by "
		"invited_act expires_ms joined_ms removed_act list_* name "
		"invited_by_name"},
	{CLI_MONITOR_ALERTS, .method = RPC_NODE_ALERTS, .rows = "alerts[]",
	 .csv = "name state severity label since value text command public",
	 .tsv = "name state severity label since_ms value text command public"},
	{CLI_OFFICE_LIST,
	 .csv = "office seat account name ends due appointed appointee "
		"appointee_name state proposal",
	 .tsv = "office seat account ends_ms due_ms appointed appointee state "
		"proposal name appointee_name"},
	{CLI_PARAMS, .flag = "defaults",
	 .csv = "name default unit min max doc"},
	{CLI_PARAMS, .method = RPC_PARAMS_LIST, .rows = "params[]",
	 .csv = "name value unit default min max step class pending "
		"pending_from changed doc",
	 .tsv = "name value unit default min max step class pending "
		"pending_from_ms changed_ms doc"},
	{CLI_PEERS,
	 .csv = "node_id address connected direction hidden sentry role "
		"version commit protocol_min protocol_max schema_min "
		"schema_max height first_height connected_ms latency_us "
		"banned_until bytes_in bytes_out last_error operator_admitted",
	 .tsv = "node_id address connected direction hidden sentry role "
		"version commit protocol_min protocol_max schema_min "
		"schema_max height first_height connected_ms latency_us "
		"banned_until_ms bytes_in bytes_out last_error node_id_name "
		"operator_admitted"},
	{CLI_PROPOSAL_LIST,
	 .csv = "proposal id type mechanism state reason title proposer "
		"proposer_name submitted voting_start voting_end execute_after "
		"expires ended deposit snapshot_height turnout_percent "
		"action_count election.method election.options election.seats "
		"election.winners election.labels",
	 .tsv = "proposal id type mechanism state reason title proposer "
		"submitted_ms voting_start_ms voting_end_ms execute_after_ms "
		"expires_ms ended_ms deposit snapshot_height turnout_ppm "
		"action_count proposer_name election"},
	{CLI_PROPOSAL_PROXIES,
	 .csv = "position principal principal_name holder holder_name",
	 .tsv = "position principal holder principal_name holder_name"},
	{CLI_TESTNET_STATUS,
	 .csv = "name state pid role height view synced peers mempool "
		"state_root state_height chain_id endpoint"},
	{CLI_VALIDATORS, .flag = "history",
	 .csv = "epoch first_height decided validators.1.node_id "
		"validators.1.weight validators.2.node_id validators.2.weight "
		"validators.3.node_id validators.3.weight validators.4.node_id "
		"validators.4.weight changes changes.1.node_id changes.1.from "
		"changes.1.to",
	 .tsv = "epoch first_height decided_ms validators changes"},
	{CLI_VALIDATORS, .method = RPC_VALIDATOR_LIST, .rows = "validators[]",
	 .csv = "node_id weight pending_weight online last_signed_height "
		"eth_address state protocol since_epoch since_height declared "
		"owner owner_name successor height",
	 .tsv = "node_id weight pending_weight online last_signed_height "
		"eth_address state protocol since_epoch since_height "
		"declared_ms owner successor height node_id_name"},
	{CLI_VOTE_ANONYMOUS, .csv = "proposal position choice marks"},
	{CLI_VOTE_LIST,
	 .csv = "account name choice weight stake reputation height position "
		"nonce changes reason proposal delegated",
	 .tsv = "account choice weight stake reputation height position nonce "
		"changes reason proposal name delegated"},
	{CLI_VOTER_AGENDA,
	 .csv = "proposal id type mechanism state reason title proposer "
		"proposer_name submitted voting_start voting_end execute_after "
		"expires ended deposit snapshot_height turnout_percent "
		"action_count may_vote obstacle own.stake own.weight ballot "
		"lent borrowed.stake borrowed.weight borrowed.counted "
		"lent.1.stake lent.1.weight lent.1.to lent.1.to_name "
		"lent.1.carrier lent.1.carrier_name lent.1.choice",
	 .tsv = "proposal id type mechanism state reason title proposer "
		"submitted_ms voting_start_ms voting_end_ms execute_after_ms "
		"expires_ms ended_ms deposit snapshot_height turnout_ppm "
		"action_count may_vote obstacle own ballot lent borrowed "
		"proposer_name represented"},
	{CLI_VOTER_BALLOTS, .csv = "proposal type state choice weight height "
				   "changes nonce reason title delegated"},
	{CLI_VOTER_LIST,
	 .csv = "account name stake reputation eligible participation.voted "
		"participation.eligible",
	 .tsv = "account stake reputation eligible participation name"},
};

const struct list_layout *list_layout_of(const struct cli *cli)
{
	for (size_t i = 0; i < sizeof(LAYOUTS) / sizeof(LAYOUTS[0]); i++) {
		const struct list_layout *l = &LAYOUTS[i];

		if (l->command == cli->command &&
		    (!l->flag || cli_flag(cli, l->flag)))
			return l;
	}
	return NULL;
}

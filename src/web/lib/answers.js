// Types of the RPC results that the app uses (doc/reference/rpc.md). This file
// contains no code.

/** @typedef {string | null} Maybe */
/** @typedef {{cursor: Maybe}} Paged */
/** @typedef {{account: string, name: Maybe}} Who */
/** @typedef {{voted: number, eligible: number}} Participation */
/** @typedef {import("../protocol/actions.js").Action} Action */
/** Present only for an election.
 * @typedef {{options: number, seats?: number, winners?: number[] | null, labels?: string[],
 *	too_few_elected?: boolean, partly_paid?: boolean, needs_majority?: boolean,
 *	handover_ms?: string, replaces?: number, run_off_of?: number, continued_in?: number, qualified_options?: number}} Summary */
/** @typedef {{proposal: number, id: string, type: string, state: string,
 *	reason: string, title: string, proposer: string, proposer_name: Maybe,
 *	voting_start_ms: Maybe, voting_end_ms: Maybe, execute_after_ms: Maybe,
 *	expires_ms: Maybe, ended_ms: Maybe, snapshot_height: string,
 *	may_end_early?: boolean, ended_early?: boolean,
 *	expected_end_ms?: string, continuation_ms?: string, continued_from_ms?: string,
 *	action_count?: number, turnout_ppm: number | null, tally?: Tally, election?: Summary,
 *	meeting?: number, awaits_chair?: boolean, awaits_key?: boolean, from_floor?: boolean,
 *	closing?: boolean, advisory?: boolean, withdrawn?: boolean, amended_in?: number, amends?: number, privacy?: string,
 *	review?: import("../protocol/review.js").Review, vetoed?: boolean}} Row */
/** @import { Conveners, Forecast, Meeting, Terms } from "../protocol/meetings.js" */
/** @typedef {Meeting & Conveners & {agenda: Row[], may_demand?: boolean,
 *	terms?: (Terms & {proposal: number})[],
 *	lapsing_proxies?: {target: string, target_name: Maybe, types: string[], renewable: boolean}[]}} FullMeeting */
/** @typedef {{mechanism?: string, quorum_bp: number, counts_abstain: boolean, counts_against: boolean,
 *	floor_bp?: number, approval_bp: number, strict: boolean}} Thresholds */
/** @typedef {{required: string, reached: Maybe, met: boolean | null}} Hurdle */
/** @typedef {{weight: string, voters: number}} Sum */
/** @typedef {{proposal: number, state: string, mechanism: string,
 *	choices: Record<string, Sum & {direct: string, delegated: string}>,
 *	floor: Hurdle, fixed_end?: boolean, closes_ms?: string,
 *	attendance?: Hurdle, continuation_ms?: string, continued_from_ms?: string,
 *	quorum_halvings?: number, scale?: number, repeat_until_ms?: string, lost_from_ms?: string,
 *	eligible: Sum & {members_before_ms?: string, includes_invitations?: boolean},
 *	quorum: Hurdle & {counts_abstain: boolean, counts_against?: boolean},
 *	would_pass: boolean | null, further?: Tally[], election?: Summary, privacy?: string,
 *	approval: {threshold_bp: number, strict: boolean, met: boolean | null, ballots_needed?: number}}} Tally */
/** @typedef {Row & {description: string, submitted_ms: string,
 *	actions: Action[], actions_layout: string, tally: Tally,
 *	candidate_names?: Record<string, Maybe>, text_hidden?: boolean, postponed_to?: number,
 *	forecast?: {vote_kind: Maybe}, cannot_pass?: CannotPass,
 *	extended_ms?: string, halted_ms?: string, reported_loss_ms?: string, repeated_in?: number,
 *	trustees?: {spoiled: number, list: {key: string, name: Maybe}[]} | null,
 *	starts_ms: Maybe, ends_ms: Maybe, ratifies: number | null,
 *	minutes?: {cancelled_by: Maybe, cancelled_by_name: Maybe,
 *	unusable_seats: string[], unusable_seats_names: Maybe[]},
 *	appeals: number | null, vetoes: {accounts: string[],
 *	accounts_names: Maybe[], reasons: string[], of_members: number,
 *	needed: number, overridden: boolean}}} Proposal */
/** @typedef {{cause: string, voters?: number, quorum_required?: number, retry_ms: Maybe}} CannotPass */
/** @typedef {Forecast & {voters: number, opens_ms: string, ends_ms: string, attendance_required: number | null,
 *	continuation_ms: Maybe, cannot_pass: CannotPass | null, provisional: boolean, blocked: boolean,
 *	awaits: {proposal: number, ends_ms: string} | null}} VoteForecast */
/** @typedef {{proposal: number, title: string, fate: string, opens_ms: Maybe, ends_ms: Maybe,
 *	may_have_run_off: boolean, may_withdraw: boolean, moves_candidates: boolean}} ItemOutlook */
/** @typedef {{items: ItemOutlook[], missed_quorum: {proposal: number, title: string, until_ms: string}[],
 *	postponement: {earliest_ms: string, latest_ms: string, last_day_ms: string, needs_cancellation: boolean} | null}} Outlook */
/** @typedef {{why: string, until_ms: Maybe, stake: Maybe}} Obstacle */
/** @typedef {{choice: string, reason: string, weight: string,
 *	delegated?: string, spoiled?: boolean, proxy?: Maybe, proxy_name?: Maybe,
 *	marks?: import("../protocol/marks.js").Mark[]}} Ballot */
/** @typedef {Row & {may_vote: boolean, obstacle: Obstacle | null, voting_key?: string,
 *	candidacy?: {option: number, consent: "pending" | "accepted" | "declined"},
 *	own: {weight: string} | null, borrowed: {weight: string, counted: string} | null,
 *	ballot: Ballot & {changes: number, changes_left: number, height: string} | null,
 *	deciding_choices?: Record<string, string>,
 *	represented?: boolean, isPowerUnknown?: boolean, consents?: {option: number, consent: string}[],
 *	lent: {to: string, to_name: Maybe, stake: string, carrier: Maybe,
 *	chain?: string[], chain_names?: Maybe[], stranded?: boolean,
 *	carrier_name: Maybe, choice: Maybe}[], proxy_ignored?: boolean, may_appeal?: boolean,
 *	principals?: string[], principals_names?: Maybe[], proxy_ballots_left?: number,
 *	carrier?: Maybe, carrier_name?: Maybe}} Standing */
/** @typedef {{kind: "ballot" | "proxy_ballot" | "proposal" | "appeal" | "delegation" | "register_act",
 *	number: number, proposal: Row | null, account: Maybe, name: Maybe, height: Maybe, remedy: string}} OldKeyAct */
/** @typedef {{serial: number, kind: string, principal: string,
 *	principal_name: Maybe, target: Maybe, target_name: Maybe, types: string[],
 *	amount: Maybe, expires_ms: Maybe, expired: boolean, from_height: string}} Delegation */
/** @typedef {Who & {state: string, joined_ms: Maybe, eligible: boolean, expires_ms: Maybe,
 *	invited_by: Maybe, invited_by_name: Maybe, invited_act: number | null,
 *	removed_act: number | null, index: number, invitation: Maybe,
 *	link_act?: number, link_expires_ms?: string}} Member */
/** @typedef {{act: number, state: string, author: string, author_name: Maybe,
 *	created_ms: string, due_ms: string, approvals: string[],
 *	approvals_names: Maybe[], failure: Maybe}} AnyAct */
/** @typedef {{approved: number, needed: number}} Say */
/** @typedef {AnyAct & {kind: string, pending: boolean, account: Maybe,
 *	name: Maybe, count: number, expires_ms: Maybe, old_key: Maybe,
 *	new_key: Maybe, ground: string, registrars: Say, guardians: Say,
 *	appeal: number | null, appeal_state: Maybe, may_appeal: boolean,
 *	member_may_appeal: boolean, own?: boolean, contested?: boolean,
 *	wallet?: boolean, holds_seat?: boolean, appeal_until_ms?: string,
 *	departure?: boolean, general_appeal?: number}} Act */
/** @typedef {AnyAct & {title: string, ratification: number | null,
 *	ratification_state: Maybe, revert_failure: Maybe}} CouncilAct */
/** @typedef {{members: string[], members_names: Maybe[],
 *	threshold: number, acts: number}} Body */
/** @typedef {{name: string, value: string, unit: string, min: string,
 *	max: string, class: string}} Parameter */
/** @typedef {{when: string, before: Maybe, after: Maybe, unit: Maybe,
 *	call: {contract: Maybe, function: Maybe,
 *	arguments: {type: string, value: string}[]} | null}} Effect */
/** @typedef {{node_id: string, node_id_name: Maybe, weight: string, total: string,
 *	quorum: boolean, interim: boolean}} Concentration */
/** @typedef {{kind: string, contract: Maybe, holder: Maybe, key: Maybe,
 *	symbol?: Maybe, decimals: number | null, before: string, after: string}} Change */
/** @typedef {{token: Maybe, symbol: Maybe, decimals: number | null,
 *	amount: string, read_ms: string, unverified?: boolean}} Balance */
/** @typedef {{chain: string, address: string, problem: Maybe,
 *	balances: Balance[], safe?: string, module_enabled?: boolean}} Chain */
/** @typedef {{chain: string, safe?: string, frozen_since_ms?: string,
 *	contracts: {token: string, vault: string, parameters: string,
 *	gateway: string, treasury: string} | null,
 *	handover_from_ms?: string, deposits_refused?: string, anchor_only?: boolean,
 *	keys_stolen?: boolean, closing?: boolean, closed?: boolean, open?: boolean, main?: boolean,
 *	vault?: {state: string} | null, vault_tokens?: string, vault_closed?: boolean}} ChainStatus */
/** @import { SimulatedCall } from "../protocol/call-defaults.js" */

/**
 * @typedef {{
 * "action.simulate": {ok: boolean, reason: string, held: boolean,
 *	changes: Change[], treasury: Change[], binds: boolean, traced?: string,
 *	tokens?: {address: string, symbol: Maybe, decimals: number | null}[],
 *	checks_results?: boolean, frozen?: boolean, calls: SimulatedCall[]},
 * "alert.list": Paged & {alerts: {kind: string, says: string,
 *	time_ms: Maybe, figures: Record<string, string>}[]},
 * "chain.account": {has_code: boolean, balance_wei: string, nonce: string},
 * "chain.status": ChainStatus[],
 * "election.get": Paged & {state: string, work: string, result: any, consents?: {option: number, consent: string}[]},
 * "execution.list": Paged & {executions: {state: string, cause?: string, waiting?: import("../calls/simulation.js").Waiting}[]},
 * "council.act": CouncilAct & {actions: Action[], revert: Action[]},
 * "council.acts": Paged & {acts: CouncilAct[]},
 * "office.list": {offices: import("../protocol/offices.js").Office[], founder?: string | null},
 * "council.get": Body & {threshold_delayed: number},
 * "delegate.list": Paged & {votes: {proposal: number, title: string}[],
 *	delegates: (Who & {principals: number, stake: string, castable?: Maybe,
 *	participation: Participation,
 *	ballots: {proposal: number, choice: Maybe, reason: string,
 *	election?: boolean}[]})[]},
 * "delegation.list": Paged & {delegations: Delegation[]},
 * "meeting.forecast": VoteForecast,
 * "meeting.outlook": Outlook,
 * "proposal.forecast": VoteForecast,
 * "meeting.get": FullMeeting,
 * "meeting.list": Paged & Conveners & {meetings: Meeting[]},
 * "member.get": Member & {former_key: boolean, registrar: boolean,
 *	guardians: Who[], guardians_threshold: number,
 *	ended_roles?: (Who & {role: string})[],
 *	guardians_from_ms?: string, has_old_key?: boolean, acts: Act[]},
 * "member.list": Paged & {members: Member[]},
 * "exposure.get": {needs_upgrade: boolean, needs_protection: boolean,
 *	remedy: {type: string, action: Action, proposal: number | null} | null,
 *	upgrade?: import("../parts/upgrade.js").Upgrade},
 * "params.list": {params: Parameter[]},
 * "proposal.get": Proposal,
 * "proposal.list": Paged & {proposals: Row[]},
 * "proposal.preview": {effects: Effect[], concentration?: Concentration, thresholds?: Thresholds[], raised_types?: string[], overridden_types?: string[],
 *	may_end_early?: boolean, undoes?: import("../parts/overlaps.js").Overlap[],
 *	repeats?: import("../calls/repeats.js").Repeat[], error: {name: string, message: string} | null},
 * "register.act": Act & {invitations: {invitation: string, account: Maybe,
 *	name: Maybe, state: Maybe}[]},
 * "register.acts": Paged & {acts: Act[]},
 * "node.status": {height: string, voters: number, ready: boolean, quorum?: boolean, lost_from_ms?: string, restored_ms?: string},
 * "registrars.get": Body & {one_member_one_vote: boolean},
 * "stats.get": {deposit_next: string, voters: number, epoch_ends_ms: string},
 * "tally.get": Tally & {cannot_pass?: CannotPass},
 * "treasury.foreign": Paged & {payments: {chain: string, tx: string, token: Maybe,
 *	to: Maybe, amount: Maybe}[]},
 * "treasury.get": Paged & {ledger: string, deposits: string, chains: Chain[],
 *	payments: {proposal: number, title: string, chain: string, token: Maybe,
 *	to: string, amount: string, made_ms: string, state: string}[]},
 * "plaintext.list": Paged & {ballots: Pick<Ballot, "choice" | "marks" | "spoiled">[]},
 * "proxy.list": Paged & {members: (Who & {index: number, cast_by: Maybe, can_cast: boolean})[]},
 * "vote.get": Ballot & {tx: Maybe, name: Maybe},
 * "vote.list": Paged & {votes: (Who & Ballot)[]},
 * "voter.agenda": Paged & {votes: Standing[], old_key_acts?: OldKeyAct[]},
 * "voter.ballots": Paged & {ballots: (Ballot & {proposal: number,
 *	title: string, state: string, election?: Summary})[]},
 * "voter.get": {nonce: string, nonces_used: string, participation: Participation, stake_mature: string, scale?: number,
 *	eth_address: Maybe, wallet_recovery?: boolean, key_changes?: number,
 *	stake_locked: string, delegations_received: {weight: string}},
 * "voter.power": {obstacle: Obstacle | null, eligible: boolean, stake: string,
 *	reputation: string, locked: string, withdrawable?: string,
 *	maturing: {amount: string, mature_ms: string}[],
 *	matured: {amount: string, mature_ms: string}[], undated: string,
 *	lent: (Delegation & {stake: string})[],
 *	castable: Maybe, castable_min: Maybe,
 *	borrowed: {principals: number, stake: string}},
 * }} Answers
 */
export {};

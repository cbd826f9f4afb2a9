/* Protocol versions, and the first version of each rule.
 *
 * Code compares the version in force with the name of the rule that it
 * implements, never with a number. Several rules can share a version. The
 * number of a released rule must not change, because old blocks are replayed
 * with it. SPEC governance 11.1. */
#ifndef BCAI_BASE_PROTOCOL_H
#define BCAI_BASE_PROTOCOL_H

#include <stdint.h>

/* The highest version that this program supports. */
#define PROTOCOL_VERSION 13u
/* Clients advise an upgrade below this version, and explain its rules. The
 * later versions only add rules that a network has to switch on. */
#define PROTOCOL_VERSION_ADVISED 12u
/* The version of a network whose genesis names none. */
#define PROTOCOL_VERSION_FIRST 1u

/* Returns PROTOCOL_VERSION. It is a function so that tests can link a program
 * that claims a later version. */
uint32_t protocol_version_supported(void);

/* --- Version 2 --- */

/* Functions of the network's own contracts that only the gateway may call need
 * a constitutional proposal. SPEC main-chain 5. */
#define PROTOCOL_OWN_CONTRACTS 2u

/* --- Version 3 --- */

/* Proposals change the validator set, in epochs. SPEC governance 16. */
#define PROTOCOL_VALIDATOR_CHANGES 3u
/* An upgrade takes effect with an epoch instead of at a fixed height. */
#define PROTOCOL_EPOCH_UPGRADES 3u
/* Validators sign their successors for the gateways. SPEC main-chain 9. */
#define PROTOCOL_GATEWAY_ROTATION 3u
/* A payment gets more gas, which counts towards its proposal's gas limit. */
#define PROTOCOL_PAYMENT_GAS 3u
/* The part of a deposit that credits no account is refunded. */
#define PROTOCOL_DEPOSIT_REFUNDS 3u
/* A withdrawal to the vault or the token contract is refused. */
#define PROTOCOL_WITHDRAWAL_TARGETS 3u

/* --- Version 4 --- */

/* Validators may cancel any unsettled chain batch. SPEC main-chain 5. */
#define PROTOCOL_CANCELLATION 4u
/* A call may name the implementation that its target proxy must have. */
#define PROTOCOL_PROXY_BINDING 4u
/* Validators report gateway nonces and stake that were taken by a chain batch
 * which this network did not decide. */
#define PROTOCOL_FOREIGN_BATCHES 4u
/* Constitutional proposals may call the vaults of other chains. */
#define PROTOCOL_OTHER_VAULTS 4u
/* A refund that was not executed is sent again. SPEC main-chain 7. */
#define PROTOCOL_REFUND_RETRY 4u
/* An idle network anchors too, so that the gateway does not take its silence
 * for lost keys. */
#define PROTOCOL_IDLE_ANCHORS 4u

/* --- Version 5 --- */

/* Ballots leave the state when voting ends. SPEC governance 17. */
#define PROTOCOL_CLOSED_VOTES 5u

/* --- Version 6 (doc/spec/members.md) --- */

/* The membership register: registrars, invitations, guardians and appeals. */
#define PROTOCOL_MEMBERS 6u
/* Accounts have unique names in any script. */
#define PROTOCOL_NAMES 6u
/* One member, one vote (the parameter members.equal). */
#define PROTOCOL_EQUAL_VOTES 6u
/* A ballot may name its proposal's id. */
#define PROTOCOL_BALLOT_IDS 6u
/* A proposal may set the start and the end of voting. */
#define PROTOCOL_VOTE_DATES 6u
/* Descriptions may exceed LIMIT_SHORT_DESCRIPTION_BYTES. */
#define PROTOCOL_LONG_DESCRIPTIONS 6u

/* --- Version 7 --- */

/* A false vouch is evidence. Only release 0.1.0 signs vouches.
 * SPEC consensus 18. */
#define PROTOCOL_VOUCHING 7u

/* --- Version 8 --- */

/* A vote may name the ids of all its proposals by one hash. */
#define PROTOCOL_IDS_HASH 8u
/* Nodes store many ballots in one value (SPEC ledger 13). This and the next
 * rule change only local storage. They wait for the version because older
 * programs cannot read the result. */
#define PROTOCOL_BALLOT_RUNS 8u
/* Nodes write small payloads into the sign log (SPEC consensus 11). */
#define PROTOCOL_SIGN_LOG_PAYLOADS 8u

/* --- Version 9 --- */

/* Each account has a budget of transaction bytes. SPEC governance 18. */
#define PROTOCOL_BYTE_BUDGET 9u
/* A ballot can mark the options of an election. */
#define PROTOCOL_BALLOT_MARKS 9u
/* Only an account that may propose can amend a draft. */
#define PROTOCOL_AMEND_STANDING 9u
/* Constitutional proposals and appeals have their own voting slots. SPEC
 * governance 7. */
#define PROTOCOL_RESERVED_SLOTS 9u
/* An account can have as many drafts as open proposals. */
#define PROTOCOL_MORE_DRAFTS 9u
/* Parameters for statutes: participation quorums up to 100%, unanimity, fixed
 * ends, unopposed votes, and emergency proposals by the council only. */
#define PROTOCOL_STATUTE_RULES 9u
/* A halt of the network extends running deadlines. SPEC governance 19. */
#define PROTOCOL_HALT_EXTENSION 9u
/* A scheduled upgrade can be lowered or cancelled. SPEC governance 11.1. */
#define PROTOCOL_UPGRADE_CORRECTION 9u
/* Proposals change the timing of consensus and checkpoints. SPEC governance
 * 12.1. */
#define PROTOCOL_TIMING_CHANGES 9u
/* The largest step does not apply when a council act is reverted. */
#define PROTOCOL_FULL_REVERT 9u
/* The new keys of pending register acts are reserved. SPEC members 4. */
#define PROTOCOL_RESERVED_KEYS 9u
/* Votes on the register use an earlier membership, and invitations can count as
 * members. SPEC members 5.4, 7.4. */
#define PROTOCOL_ELECTORATES 9u
/* A registrar's seat follows the account's key. SPEC members 6.5. */
#define PROTOCOL_SEATS_FOLLOW 9u
/* A member can replace their own key, and a replacement can be repeated against
 * an objection. SPEC members 4.5, 4.6. */
#define PROTOCOL_KEY_RECOVERY 9u
/* A linked address can replace the account's key. SPEC members 4.7. */
#define PROTOCOL_WALLET_RECOVERY 9u
/* Undoing an invitation also removes members who were excluded or had left. */
#define PROTOCOL_FULL_UNINVITE 9u
/* Fast growth of the membership raises a detector alert. */
#define PROTOCOL_GROWTH_ALERT 9u
/* With one member, one vote, a single voter raises no power-surge alert. SPEC
 * detectors 2.1. */
#define PROTOCOL_EQUAL_SURGE 9u
/* The texts of ended proposals and old anchors leave the state. SPEC governance
 * 20. */
#define PROTOCOL_RETIRED_RECORDS 9u
/* Nodes store empty blocks in packs. SPEC ledger 8.1. */
#define PROTOCOL_BLOCK_PACKS 9u
/* An attestation can state that the gateway's EIP-712 domain is salted with the
 * genesis hash, and where an adopted vault starts. SPEC main-chain 4.2. */
#define PROTOCOL_BOUND_GATEWAYS 9u
/* Stake that nobody has backed cannot withdraw other accounts' deposits. SPEC
 * main-chain 7. */
#define PROTOCOL_BACKED_STAKE 9u
/* The action `reconcile` corrects the vault balance. SPEC main-chain 7. */
#define PROTOCOL_RECONCILE 9u
/* Validators report deposits that the chain has lost. SPEC main-chain 7. */
#define PROTOCOL_LOST_DEPOSITS 9u
/* A settled chain batch that the chain has lost can be cancelled after its
 * deadline. SPEC main-chain 9. */
#define PROTOCOL_LOST_BATCHES 9u
/* Rotations wait until the next validator set is ready, so that a set that
 * never starts can lapse. SPEC main-chain 9. */
#define PROTOCOL_READY_ROTATIONS 9u
/* New addresses of more than a third of the weight cause a rotation
 * immediately, and a single validator can seldom cause one. SPEC main-chain 9.
 */
#define PROTOCOL_ROTATION_LIMITS 9u
/* New signers get an anchor of their own, even if they inherited a pending one.
 * SPEC main-chain 6. */
#define PROTOCOL_INHERITED_ANCHORS 9u
/* The action `close-chain` gives up a chain's contracts. SPEC main-chain 10. */
#define PROTOCOL_CLOSE_CHAIN 9u
/* Payments, deposits and stake transfers to recipients that nobody can control
 * are refused or refunded. SPEC main-chain 5 and 7. */
#define PROTOCOL_USABLE_RECIPIENTS 9u
/* A call can require that its target returns true. SPEC main-chain 5. */
#define PROTOCOL_TRUE_RESULTS 9u
/* The limit on a proposal's call data is a validity rule. */
#define PROTOCOL_CALL_DATA_LIMIT 9u
/* Calls that move the gateway's own assets need a proposal type that may pay.
 * SPEC main-chain 5. */
#define PROTOCOL_ASSET_CALLS 9u
/* The action `election`, and the consent of candidates. SPEC elections 1. */
#define PROTOCOL_ELECTIONS 9u
/* Each block spends a fixed amount of work on counting elections. */
#define PROTOCOL_ELECTION_COUNTS 9u

/* --- Version 10 --- */

/* Roles end with the membership. SPEC members 4.8. */
#define PROTOCOL_ROLES_END 10u
/* A recovery by guardians keeps open votes and seats. SPEC members 6.8. */
#define PROTOCOL_TRUSTED_RECOVERY 10u
/* The parameter delegation.max_proxies. SPEC members 7.5. */
#define PROTOCOL_PROXY_CAP 10u
/* The state keeps the minutes of ended proposals. SPEC governance 21. */
#define PROTOCOL_MINUTES 10u
/* Governance time advances with every block, however slow the network is. SPEC
 * governance 19. */
#define PROTOCOL_TIME_ADVANCES 10u
/* A member can create a node's account without stake. SPEC members 7.6. */
#define PROTOCOL_SPONSORED_NODES 10u
/* Offices with terms, nominations and resignations. SPEC offices 1. */
#define PROTOCOL_OFFICES 10u
/* A winner needs the support that its effect requires. SPEC elections 4. */
#define PROTOCOL_WINNER_SUPPORT 10u
/* An election can have more seats than options. */
#define PROTOCOL_SPARE_SEATS 10u
/* Each winner of an election is paid by a chain batch of its own. SPEC
 * elections 5. */
#define PROTOCOL_SEPARATE_PAYMENTS 10u
/* Traffic cannot shorten the time between anchors. SPEC main-chain 6. */
#define PROTOCOL_PACED_ANCHORS 10u
/* Early checkpoints shorten the wait for receipts and proofs. SPEC ledger 6. */
#define PROTOCOL_EARLY_CHECKPOINTS 10u
/* Withdrawals leave in shared rounds, and an account has few open. SPEC
 * main-chain 7. */
#define PROTOCOL_WITHDRAWAL_ROUNDS 10u
/* A chain batch that waits for a freeze or for other winners' payments is
 * replaced instead of expiring. SPEC main-chain 5. */
#define PROTOCOL_POSTPONED_BATCHES 10u
/* A failed chain batch that the chain has lost is cancelled instead of resent,
 * and reports can correct its outcome. SPEC main-chain 9. */
#define PROTOCOL_LOST_FAILURES 10u
/* Recoveries continue at a limited rate after 16 key changes. SPEC members 4.7.
 */
#define PROTOCOL_PACED_RECOVERY 10u
/* Older members cannot extend the probation of others. SPEC members 5.4. */
#define PROTOCOL_FIXED_PROBATION 10u
/* Ballots can be encrypted for a key that trustees share. SPEC hidden-votes 4.
 */
#define PROTOCOL_HIDDEN_VOTES 10u
/* Voting power can come from a token on an EVM chain. SPEC token-power 1. */
#define PROTOCOL_TOKEN_POWER 10u
/* Nodes repack and index a large vote after the block that closes it. Older
 * programs cannot read the store in between. SPEC ledger 13.4. */
#define PROTOCOL_DEFERRED_VOTES 10u

/* --- Version 11 --- */

/* The effect of a proposal sets its thresholds. SPEC authority 1.1. */
#define PROTOCOL_REQUIRED_THRESHOLDS 11u
/* A halt moves an election's chosen dates only if its nominations need the
 * time. SPEC authority 1.2. */
#define PROTOCOL_KEPT_DATES 11u
/* An ended vote never shows a name that was taken later. SPEC authority 1.3. */
#define PROTOCOL_DATED_NAMES 11u
/* A registrar can remove a former member's name. SPEC members 2.5. */
#define PROTOCOL_NAME_REMOVAL 11u
/* The parameter members.protection. SPEC authority 2. */
#define PROTOCOL_MEMBER_PROTECTION 11u
/* One appeal can cover many acts of the registrars. SPEC authority 2.4. */
#define PROTOCOL_GENERAL_APPEALS 11u
/* A vote can remove the holder of an office. SPEC authority 2.8. */
#define PROTOCOL_OFFICE_REMOVAL 11u
/* An office can limit marks and require a majority. SPEC authority 2.8. */
#define PROTOCOL_OFFICE_BALLOTS 11u
/* An exclusion can record a death or a resignation. SPEC authority 2.10. */
#define PROTOCOL_DEPARTURES 11u
/* A proxy can decline a delegation. SPEC authority 2.10. */
#define PROTOCOL_DECLINED_PROXIES 11u
/* A block can record that history was lost. SPEC authority 4.1. */
#define PROTOCOL_HISTORY_GAPS 11u
/* A trustee can report that it has lost its seed. SPEC authority 4.2. */
#define PROTOCOL_LOST_SEEDS 11u
/* A chair opens and closes the items of a meeting. SPEC meetings 1. */
#define PROTOCOL_MEETINGS 11u
/* Plain balances can give voting power. SPEC token-power 2. */
#define PROTOCOL_TOKEN_BALANCES 11u
/* Each reading has the token's supply, which limits no holder. SPEC token-power
 * 3.1. */
#define PROTOCOL_READ_SUPPLY 11u
/* Validators can give up a reading. SPEC token-power 8.1. */
#define PROTOCOL_LOST_READINGS 11u
/* Grants name their site, and can be revoked. */
#define PROTOCOL_SITE_GRANTS 11u
/* The treasury or its Safe can make calls. SPEC main-chain 5. */
#define PROTOCOL_TREASURY_CALLS 11u
/* A call keeps the signature of its function. SPEC governance 11. */
#define PROTOCOL_CALL_SIGNATURES 11u
/* A proposal on an EVM chain can have 64 actions. SPEC governance 11. */
#define PROTOCOL_PAYMENT_LISTS 11u
/* A constitutional proposal can contain payments. SPEC governance 11. */
#define PROTOCOL_CONSTITUTIONAL_PAYMENTS 11u

/* --- Version 12 --- */

/* Checkpoints follow a transaction even while block time is ahead of the
 * validators' clocks. SPEC ledger 6. */
#define PROTOCOL_UNTIMED_CHECKPOINTS 12u
/* A genesis can continue the register, offices and rules of an earlier network.
 */
#define PROTOCOL_SUCCESSORS 12u
/* After a restore, a delayed decision blocks no withdrawals. SPEC authority
 * 4.1. */
#define PROTOCOL_DELAY_REPORTS 12u
/* Every listed member votes on resolutions and named offices. SPEC authority
 * 2.2. */
#define PROTOCOL_LIST_VOTES 12u
/* The membership begins with the invitation, and outlasts its link. SPEC
 * members 4.9. */
#define PROTOCOL_LISTED_INVITATIONS 12u
/* The register act `link`. SPEC members 4.9. */
#define PROTOCOL_NEW_LINKS 12u
/* The key of an approved replacement can read, and cast a first ballot. SPEC
 * members 6.9. */
#define PROTOCOL_PENDING_KEYS 12u
/* A recovered key can stand for named offices, endorse, convene and chair. SPEC
 * members 6.5. */
#define PROTOCOL_RECOVERED_ROLES 12u
/* A notice fixes terms for its items, which get no halved quorums. SPEC
 * meetings 2.3. */
#define PROTOCOL_MEETING_TERMS 12u
/* The parameter meeting.quorum_bp. SPEC meetings 2.3. */
#define PROTOCOL_MEETING_QUORUM 12u
/* A second meeting decides without a quorum. SPEC meetings 2.4. */
#define PROTOCOL_SECOND_MEETINGS 12u
/* Every member can demand a full ballot. SPEC meetings 3.3. */
#define PROTOCOL_MEMBER_DEMANDS 12u
/* The chair can withdraw or amend a resolution. SPEC meetings 3.5. */
#define PROTOCOL_AMENDMENTS 12u
/* A meeting can elect a named office at any time. SPEC meetings 4. */
#define PROTOCOL_MEETING_ELECTIONS 12u
/* An uncontested candidate needs a majority. SPEC authority 2.8. */
#define PROTOCOL_UNCONTESTED_MAJORITY 12u
/* A list vote with recent ballots waits for an appeal. SPEC authority 2.11. */
#define PROTOCOL_WAITING_RESULTS 12u
/* power.supply states the size of a collection without totalSupply(). SPEC
 * token-power 3.1. */
#define PROTOCOL_STATED_SUPPLY 12u

/* --- Version 13 --- */

/* The parameter vote.early_end. SPEC governance 7. */
#define PROTOCOL_EARLY_END 13u

#endif

// Public interface of the npm package. The app imports the modules directly.
export { decodeActions, encodeActions } from "./actions.js";
export { ballotKind } from "./ballot-kind.js";
export { ballotStatuses } from "./ballot-status.js";
export { fromHex, toHex } from "./bytes.js";
export { decodeCall, encodeCall, readCall } from "./call-data.js";
export { completeCalls } from "./call-defaults.js";
export { wellKnownChain } from "./chains.js";
export { connect } from "./client.js";
export { Depositor, tokenBalance } from "./deposit.js";
export { METHODS } from "./election.js";
export { checkElectionResult, provenElection } from "./election-result.js";
export { CheckFailed, isRefusal, Refusal } from "./errors.js";
export { checksumAddress } from "./evm.js";
export { inspectKeyFile, readKeyFile, writeKeyFile } from "./keyfile.js";
export { accountOf, keyFromSeed, newSeed } from "./keys.js";
export { amendItem, callMeeting, forecastItem, provenMeeting, provenMinutes } from "./meetings.js";
export { fingerprint } from "./network.js";
export { meetingElection, provenOffice, routineElection } from "./offices.js";
export { signPass } from "./pass.js";
export { hiddenOptionsMax } from "./plaintext.js";
export { sealBallots } from "./privacy.js";
export { CHOICES, proposalId, TYPES } from "./proposal.js";
export * from "./proven.js";
export { castBallots, checkReceipt, parseReceiptFile } from "./receipt.js";
export { checkVoteRecord } from "./record-file.js";
export { recordKey } from "./records.js";
export { BatchRefused, importSafeBatch } from "./safe-batch.js";
export { addSignature, safeOwners, signAsOwner } from "./safe-grant.js";
export { holderAccount, holderAddress } from "./token.js";
export { attestPower, grantState, grantText, newGrant, newRevocation, provenPower, provenReading, revokeGrant }
	from "./token-power.js";
export { delegateVotes, signGrant, tokenPosition } from "./token-wallet.js";
export { provenTrustees } from "./trustees.js";
export { checkPayload, checkSignedTx, decodeBody, possessionProof, signTx }
	from "./tx.js";
export { provenMainChain, provenWithdrawals } from "./vault-records.js";
export { voteRecord } from "./vote-record.js";
export { connectWallet, reconnectWallet, Wallet } from "./wallet.js";
export { holderOf, provenHolder, recoverKey, signLink } from "./wallet-link.js";

/** @typedef {import("./actions.js").Action} Action */
/** @typedef {import("./client.js").Client} Client */
/** @typedef {import("./election.js").Election} Election */
/** @typedef {import("./events.js").Filter} Filter */
/** @typedef {import("./keys.js").Key} Key */
/** @typedef {import("./marks.js").Mark} Mark */
/** @typedef {import("./meetings.js").Meeting} Meeting */
/** @typedef {import("./pass.js").Signer} Signer */
/** @typedef {import("./payloads.js").Submit} Submit */
/** @typedef {import("./receipt.js").Proven} Proven */
/** @typedef {import("./receipt.js").ReceiptFile} ReceiptFile */
/** @typedef {import("./token.js").Token} Token */
/** @typedef {import("./token-power.js").Grant} Grant */
/** @typedef {import("./token-power.js").PowerStatus} PowerStatus */
/** @typedef {import("./tx.js").Payload} Payload */

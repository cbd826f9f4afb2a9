// Conversion of the ballots of sealed votes into hidden ballots. The key, the options
// and the voter's index come from state proofs: SPEC hidden-votes 5.1.
import { concat, fromHex, Reader } from "./bytes.js";
import { encryptBallots } from "./encryption.js";
import { CheckFailed, Refusal } from "./errors.js";
import { plaintextOf } from "./plaintext.js";
import { readRecent } from "./privacy.js";
import { decodeProposal, recordKey } from "./records.js";

/** @import { Client } from "./client.js" */
/** @import { Ballot } from "./tx.js" */

/** @param {Client} client @param {string} account */
async function voterIndex(client, account) {
	const [record] = await readRecent(client, [concat(recordKey("K"), fromHex(account, 32))], Boolean);
	if (!record)
		throw new Refusal("unknown_account", `the ledger has no account ${account}`);
	return new Reader(record).u32();
}

/** @param {Client} client @param {number} number @param {string} id A proven id. */
async function definitionOf(client, number, id) {
	const shown = await client.proposal(number);
	if (shown.id !== id)
		throw new CheckFailed("proposal", "the options differ from the ledger");
	return shown.actions[0];
}

/** @param {Client} client @param {Ballot} ballot */
async function readVote(client, { proposal: number, id, reason }) {
	if (reason)
		throw new Refusal("ballot_privacy",
			`proposal ${number} is a sealed vote, and a reason would be public`, { field: "reason" });
	const [record] = await readRecent(client, [recordKey("P", number)],
		(each) => each && decodeProposal(each).state !== "submitted");
	const vote = record && decodeProposal(record);
	// After voting, the secret key may be public.
	if (vote?.state !== "voting" || !vote.vote_key)
		throw new Refusal("wrong_state", `proposal ${number} is not open for voting`);
	if (vote.id !== id?.toLowerCase().replace(/^0x/, ""))
		throw new Refusal("other_proposal", `the id of proposal ${number} does not match the ballot`);
	return { id: vote.id, key: vote.vote_key,
		election: vote.election && await definitionOf(client, number, vote.id) };
}

/**
 * @param {Client} client
 * @param {string} account
 * @param {Ballot[]} ballots All are for sealed votes.
 * @returns {Promise<Ballot[]>}
 */
export async function seal(client, account, ballots) {
	const voter = await voterIndex(client, account);
	const inputs = [];
	for (const ballot of ballots) {
		const { election, ...vote } = await readVote(client, ballot);
		inputs.push({ ...vote, voter, plaintext: plaintextOf(ballot, election) });
	}
	const fields = await encryptBallots(inputs);
	return inputs.map(({ id }, i) =>
		({ proposal: ballots[i].proposal, choice: "hidden", id, hidden: fields[i] }));
}

// Conversion of plain ballots into hidden ballots. The key, the options and the voter's
// index come from state proofs: SPEC hidden-votes 5.1. A proxy's members come from the
// node, and the ledger refuses a ballot for anybody else: SPEC hidden-votes 8.
import { concat, fromHex, Reader } from "./bytes.js";
import { encryptBallots, isKeyOf } from "./encryption.js";
import { CheckFailed, demand, isRefusal, Refusal } from "./errors.js";
import { findPendingMember, provenPendingIndex } from "./pending-key.js";
import { plaintextOf, SECRET_MEMBERS_MAX } from "./plaintext.js";
import { readRecent } from "./privacy.js";
import { decodeProposal, recordKey } from "./records.js";
import { decodeTrustees } from "./trustees.js";

/** @import { Client } from "./client.js" */
/** @import { Proxied, Sent } from "./sender.js" */
/** @import { Ballot } from "./tx.js" */
/** @typedef {(ballots: Ballot[]) => Promise<Sent>} Send */

const BALLOTS_MAX = 128;
const REFUSALS_MAX = 3;

/** @param {Client} client @param {number} number @param {string} id A proven id. */
async function definitionOf(client, number, id) {
	if (client.lastElection?.id === id)
		return client.lastElection.definition;
	const shown = await client.proposal(number);
	if (shown.id !== id)
		throw new CheckFailed("proposal", "the options differ from the ledger");
	return shown.actions[0];
}

/** Reads the vote and the account's index with one proof.
 * @param {Client} client @param {string} account @param {Ballot} ballot */
async function readVote(client, account, { proposal: number, id, reason }) {
	if (reason)
		throw new Refusal("ballot_privacy",
			`proposal ${number} is a hidden vote, and a reason would be public`, { field: "reason" });
	const [record, index, trustees] = await readRecent(client,
		[recordKey("P", number), concat(recordKey("K"), fromHex(account, 32)), recordKey("k", number)],
		(each, i) => each && (i > 0 || decodeProposal(each).state !== "submitted"));
	const voter = index ? new Reader(index).u32() : await provenPendingIndex(client, account);
	if (voter === null)
		throw new Refusal("unknown_account", `the ledger has no account ${account}`);
	const vote = record && decodeProposal(record);
	// After voting, the secret key may be public.
	if (vote?.state !== "voting" || !vote.vote_key)
		throw new Refusal("wrong_state", `proposal ${number} is not open for voting`);
	if (vote.id !== id?.toLowerCase().replace(/^0x/, ""))
		throw new Refusal("other_proposal", `the id of proposal ${number} does not match the ballot`);
	if (!trustees || !isKeyOf(vote.vote_key, decodeTrustees(trustees).key_parts))
		throw new CheckFailed("proposal", "the vote's key does not follow from its trustees' record");
	return { id: vote.id, key: vote.vote_key, voter,
		election: vote.election && await definitionOf(client, number, vote.id) };
}

/**
 * @param {Client} client
 * @param {string} account
 * @param {Ballot[]} ballots All are for hidden votes.
 * @returns {Promise<Ballot[]>}
 */
export async function seal(client, account, ballots) {
	const inputs = [];
	for (const ballot of ballots) {
		const { election, ...vote } = await readVote(client, account, ballot);
		inputs.push({ ...vote, plaintext: plaintextOf(ballot, election) });
	}
	const fields = await encryptBallots(inputs);
	return inputs.map(({ id }, i) =>
		({ proposal: ballots[i].proposal, choice: "hidden", id, hidden: fields[i] }));
}

/** The indices of the members for whom the account can cast a ballot.
 * @param {Client} client @param {string} account @param {Ballot} ballot
 * @returns {Promise<number[]>} */
async function representedBy(client, account, { proposal }) {
	/** @type {{index: number, can_cast: boolean}[]} */
	const members = [];
	/** @type {unknown} */
	let cursor = null;
	let pages = 0;
	do {
		demand(++pages <= SECRET_MEMBERS_MAX && members.length <= SECRET_MEMBERS_MAX,
			"the list of the proxy's members does not end");
		const page = await client.call("proxy.list", { proposal, account, cursor });
		members.push(...page.members);
		cursor = page.cursor;
	} while (cursor);
	return members.filter(({ can_cast }) => can_cast).map(({ index }) => index);
}

/** @param {Client} client @param {string} account @param {Ballot} ballot
 * @param {number[]} members @param {Send} send */
async function castFor(client, account, ballot, members, send) {
	const { election, ...vote } = await readVote(client, account, ballot);
	const plaintext = plaintextOf(ballot, election);
	const proposal = Number(ballot.proposal);
	/** @type {Proxied[]} */
	const sent = [];
	for (let left = members, refusals = 0; left.length;) {
		const fields = await encryptBallots(
			left.slice(0, BALLOTS_MAX).map((voter) => ({ ...vote, voter, plaintext })));
		try {
			const { tx } = await send(
				fields.map((hidden) => ({ proposal, choice: "hidden", id: vote.id, hidden })));
			sent.push({ tx, proposal, count: fields.length });
			left = left.slice(BALLOTS_MAX);
		} catch (error) {
			// A member has voted in the meantime.
			if (!isRefusal(error, "proxy_ballot_refused") || ++refusals > REFUSALS_MAX)
				throw error;
			const current = new Set(await representedBy(client, account, ballot));
			left = left.filter((each) => current.has(each));
		}
	}
	return sent;
}

/**
 * Returns a function for each vote in which the account is a proxy. It casts the same
 * choice for all members.
 * @param {Client} client
 * @param {string} account
 * @param {Ballot[]} ballots All are for secret votes.
 */
export async function findDuties(client, account, ballots) {
	const lists = await Promise.all(ballots.map((ballot) => representedBy(client, account, ballot)))
		.catch(async (error) => {
			// A pending key casts only its member's own ballot.
			if (isRefusal(error, "unknown_account") && await findPendingMember(client, account))
				return [];
			throw error;
		});
	return lists.flatMap((members, i) => members.length ?
		[(/** @type {Send} */ send) => castFor(client, account, ballots[i], members, send)] : []);
}

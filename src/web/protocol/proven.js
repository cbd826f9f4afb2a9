// Queries that use only records with a verified state proof. Each function
// returns the checkpoint's height and time, and a `value` that is null if the
// record is proven absent. Before the first checkpoint they throw `not_proven`.
import { decodeActions } from "./actions.js";
import { concat, fromHex, Reader, toHex } from "./bytes.js";
import { CheckFailed, decodeVerified, Refusal } from "./errors.js";
import { notePrivacy } from "./privacy.js";
import { contentOf, proposalId } from "./proposal.js";
import { decodeAccount, decodeBallot, decodeCouncilAct, decodeProposal,
	decodeRegisterAct, decodeText, decodeThresholds, mayHaveSets, readHiddenProgress, recordKey } from "./records.js";
import { readReview } from "./review.js";
import { tallyOf } from "./tally.js";

/** @import { Integer } from "./bytes.js" */
/** @import { Client } from "./client.js" */

/** Reads a proposal without its tally, which can need further requests.
 * @param {Client} client @param {number} number
 * @param {Integer} [minHeight] @param {object} [streamed] */
export async function provenRecord(client, number, minHeight, streamed) {
	const { records: [record], ...asOf } =
		await client.state.read([recordKey("P", number)], minHeight, streamed);
	const value = record && decodeProposal(record);
	if (value)
		notePrivacy(client, number, value);
	return { ...asOf, value };
}

/**
 * Reads a proposal. Its `tally` is null until voting opens. Once the ballots of a hidden
 * vote are opened, `spoiled` is the number of invalid ballots among the abstentions.
 * A list vote has a `review` once voting has ended.
 * @param {Client} client
 * @param {number} number
 * @param {Integer} [minHeight]
 * @param {object} [streamed] The `proof` of a proof event, which saves the request.
 */
export async function provenProposal(client, number, minHeight, streamed) {
	const { value: proposal, ...asOf } = await provenRecord(client, number, minHeight, streamed);
	if (!proposal)
		return { ...asOf, value: null };
	const tally = proposal.snapshot_height ? tallyOf(proposal, await furtherSets(client, number, proposal, asOf.height)) : null;
	const review = await readReview(client, number, proposal, asOf.height);
	const isOpened = proposal.privacy && tally && !tally.choices.hidden;
	return { ...asOf, value: { ...proposal, tally, ...review, ...isOpened ? await readSpoiled(client, number) : {} } };
}

/** The sets are fixed when voting opens, so any later checkpoint will do.
 * @param {Client} client @param {number} number
 * @param {import("./records.js").ProposalRecord} proposal @param {Integer} height */
async function furtherSets(client, number, proposal, height) {
	if (!mayHaveSets(proposal))
		return [];
	const vote = `${number} ${proposal.id} ${proposal.snapshot_height}`;
	const [record] = client.provenSets.get(vote) ??
		(await client.state.read([recordKey("1", number)], height)).records;
	client.provenSets.set(vote, [record]);
	return record ? decodeThresholds(record) : [];
}

/** @param {Client} client @param {number} number A hidden vote. */
async function readSpoiled(client, number) {
	const { records: [record] } = await client.state.read([recordKey("k", number)]);
	return { spoiled: record ? readHiddenProgress(new Reader(record)).spoiled : 0 };
}

/**
 * Reads the texts and actions of a proposal that has ended. They are no longer
 * in the state, so they are verified by the proposal's id: SPEC proofs 3.6.
 * @param {Client} client
 * @param {number} number
 */
async function retiredText(client, number) {
	const { records: [record], ...asOf } =
		await client.state.read([recordKey("P", number)]);
	if (!record)
		return { ...asOf, id: null, value: null };
	const { id } = decodeProposal(record);
	const answer = await client.call("proposal.get", { proposal: number });
	if (proposalId(answer, client.genesisHash) !== id)
		throw new Refusal("not_proven", "the text does not match the proposal's id");
	const { title, description, actions_layout: layout } = contentOf(answer);
	const actions = layout ? decodeVerified(() => decodeActions(layout)) : [];
	return { ...asOf, id, value: { title, description, actions } };
}

/**
 * Checks that a text gives the id that voters sign: SPEC proofs 6.13.
 * @param {Pick<Client, "genesisHash">} client
 * @param {import("./records.js").ProposalRecord} proposal
 * @param {{title: string, description: string, actions_layout: string}} text
 * @param {import("./bytes.js").Bytes | null | undefined} proposer The record `A`.
 */
export function demandId(client, { id, nonce, type, privacy }, text, proposer) {
	const { account, former_keys = [] } = proposer ? decodeAccount(proposer) : {};
	if (!account || ![account, ...former_keys].some((proposer_key) =>
		proposalId({ ...text, proposer_key, nonce: `${nonce}`, type, privacy }, client.genesisHash) === id))
		throw new CheckFailed("proposal", "the text and actions do not match the proposal id");
}

/**
 * Reads the texts and actions of a proposal, and returns the `id` that they give.
 * @param {Client} client
 * @param {number} number
 * @param {Integer} [minHeight]
 */
export async function provenText(client, number, minHeight) {
	// Request the text last, because the node ends its response after a long
	// record.
	const { records: [record, layout, text], ...asOf } = await client.state.read(
		[..."PYX"].map((letter) => recordKey(letter, number)), minHeight);
	if (!record || !text)
		return retiredText(client, number);
	const actions = layout ? decodeVerified(() => decodeActions(toHex(layout))) : [];
	const proposal = decodeProposal(record);
	const texts = decodeText(text);
	const [proposer] = (await client.state.read([recordKey("A", proposal.proposer_index)])).records;
	demandId(client, proposal, { ...texts, actions_layout: layout ? toHex(layout) : "" }, proposer);
	return { ...asOf, id: proposal.id, value: { ...texts, actions } };
}

/**
 * Reads an account's index. It never changes, so it is valid at later
 * checkpoints too.
 * @param {Client} client
 * @param {string} account
 * @param {Integer} [minHeight]
 */
async function provenIndex(client, account, minHeight) {
	const { records: [record], ...asOf } = await client.state.read(
		[concat(recordKey("K"), fromHex(account, 32))], minHeight);
	return { ...asOf, index: record && new Reader(record).u32() };
}

/**
 * Reads an account by its current or a former key. `value.account` is the
 * current key.
 * @param {Client} client
 * @param {string} account
 * @param {Integer} [minHeight]
 */
export async function provenAccount(client, account, minHeight) {
	const { index, ...then } = await provenIndex(client, account, minHeight);
	if (index === null)
		return { ...then, value: null };
	const { records: [record], ...asOf } =
		await client.state.read([recordKey("A", index)]);
	return { ...asOf, value: record && { index, ...decodeAccount(record) } };
}

/**
 * Throws `not_proven` once the vote is closed: SPEC proofs 5.
 * @param {Client} client
 * @param {number} number
 * @param {string} account
 * @param {Integer} [minHeight]
 */
export async function provenBallot(client, number, account, minHeight) {
	const { index, ...then } = await provenIndex(client, account, minHeight);
	if (index === null)
		return { ...then, value: null };
	const { records: [record, closed], ...asOf } = await client.state.read(
		[recordKey("B", number, index), recordKey("b", number)]);
	if (closed)
		throw new Refusal("not_proven",
			"the vote is closed; use the ballot's receipt as proof");
	return { ...asOf, value: record && decodeBallot(record) };
}

/**
 * Reads a register act. `author` and `account` are the current keys.
 * @param {Client} client
 * @param {number} number
 * @param {Integer} [minHeight]
 */
export async function provenRegisterAct(client, number, minHeight) {
	const { records: [record], ...asOf } =
		await client.state.read([recordKey("a", number)], minHeight);
	if (!record)
		return { ...asOf, value: null };
	const act = decodeRegisterAct(record);
	const { records } = await client.state.read(
		[act.author_index, act.account_index].flatMap((index) =>
			index === null ? [] : [recordKey("A", index)]));
	const [author, account = null] =
		records.map((each) => each && decodeAccount(each).account);
	return { ...asOf, value: { ...act, author, account } };
}

/**
 * @param {Client} client
 * @param {number} number
 * @param {Integer} [minHeight]
 */
export async function provenCouncilAct(client, number, minHeight) {
	const { records: [record], ...asOf } =
		await client.state.read([recordKey("Q", number)], minHeight);
	return { ...asOf, value: record && decodeCouncilAct(record) };
}

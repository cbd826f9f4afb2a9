// The check that keeps a plain ballot from being sent to a hidden vote. A node could
// present a sealed vote as a public one, and would then read the ballot that the ledger
// refuses. Every ballot therefore needs a state proof of its vote's mode. The network's
// protocol version is no reason to omit the proof, because a node can understate it.
import { Refusal } from "./errors.js";
import { PRIVACY_MODES } from "./proposal.js";
import { decodeProposal, recordKey } from "./records.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @import { ProposalRecord } from "./records.js" */
/** @import { Ballot, Payload } from "./tx.js" */

const PROTOCOL_HIDDEN_VOTES = 10;

/** The encryption code, which only hidden votes need. */
export const loadSealing = () => import("./sealing.js").catch((error) => {
	throw new Refusal("unreachable", error.message);
});

/**
 * Reads records at the latest checkpoint. Unless all are `isRecent`, it waits for a
 * checkpoint that covers the node's latest block.
 * @param {Client} client @param {Bytes[]} keys
 * @param {(record: Bytes | null, index: number) => unknown} isRecent
 */
export async function readRecent(client, keys, isRecent) {
	const latest = await client.state.read(keys).catch((error) => {
		if (error.name !== "not_proven")
			throw error;
	});
	if (latest?.records.every(isRecent))
		return latest.records;
	const { height } = await client.call("node.status");
	return (await client.state.read(keys, height)).records;
}

/** Remembers a proven mode. Only a draft's mode can change.
 * @param {Client} client @param {number} number @param {ProposalRecord} proposal */
export function notePrivacy(client, number, { state, privacy }) {
	if (privacy)
		client.protocol = Math.max(client.protocol, PROTOCOL_HIDDEN_VOTES);
	if (state !== "draft")
		client.provenPrivacy.set(number, privacy ?? "public");
}

/** Returns those of the unencrypted ballots whose vote has a proven mode among `modes`.
 * @param {Client} client @param {Ballot[]} ballots @param {string[]} modes */
async function ballotsFor(client, ballots, modes) {
	const plain = ballots.filter(({ hidden }) => !hidden);
	const unproven = plain.map(({ proposal }) => Number(proposal))
		.filter((number) => !client.provenPrivacy.has(number));
	if (unproven.length)
		await provePrivacy(client, [...new Set(unproven)]);
	return plain.filter(({ proposal }) => modes.includes(`${client.provenPrivacy.get(Number(proposal))}`));
}

/** @param {Client} client @param {number[]} numbers */
async function provePrivacy(client, numbers) {
	const records = await readRecent(client, numbers.map((number) => recordKey("P", number)),
		(record) => record && decodeProposal(record).state !== "draft");
	for (const [i, record] of records.entries()) {
		if (!record)
			throw new Refusal("unknown_proposal", `the ledger has no proposal ${numbers[i]}`);
		notePrivacy(client, numbers[i], decodeProposal(record));
		if (!client.provenPrivacy.has(numbers[i]))
			throw new Refusal("wrong_state", `proposal ${numbers[i]} is a draft`);
	}
}

/**
 * Encrypts the ballots of hidden votes, and returns the others unchanged. `client.send`
 * does this itself.
 * @param {Client} client
 * @param {string} account The key that will sign them.
 * @param {Ballot[]} ballots
 */
export async function sealBallots(client, account, ballots) {
	const toSeal = await ballotsFor(client, ballots, PRIVACY_MODES.slice(1));
	if (!toSeal.length)
		return ballots;
	const sealed = await (await loadSealing()).seal(client, account, toSeal);
	return ballots.map((ballot) => sealed[toSeal.indexOf(ballot)] ?? ballot);
}

/** The ballots that the account must also cast for other members, as their proxy.
 * @param {Client} client @param {string} account @param {Ballot[]} ballots */
export async function proxyDuties(client, account, ballots) {
	const secret = await ballotsFor(client, ballots, ["secret"]);
	return secret.length ? (await loadSealing()).findDuties(client, account, secret) : [];
}

/** The permitted modes, with the default first: secret for a vote on people, and otherwise the most public mode.
 * @param {number} mask The parameter TYPE.privacy. @param {unknown} oneVoteEach @param {unknown} concernsPeople */
export function modesByDefault(mask, oneVoteEach, concernsPeople) {
	const modes = PRIVACY_MODES.filter((mode, bit) => mask >> bit & 1 && (mode !== "secret" || oneVoteEach));
	return concernsPeople && modes.includes("secret") ? [...new Set(["secret", ...modes])] : modes;
}

/** Like resolution_is_contained() of the ledger. @param {import("./payloads.js").Submit} submit */
function hasResolution({ type, actions = [] }) {
	const all = actions.flatMap((action) =>
		action.options?.flatMap((/** @type {{actions?: object[]}} */ option) => option.actions ?? []) ?? action);
	return type !== "emergency" && (all.length ? all.some(({ kind }) => kind === "text") : !actions[0]?.office);
}

/** Gives a proposal that names no mode the default of the rules that the node reports.
 * @param {Client} client @param {Payload} payload @returns {Promise<Payload>} */
export async function withDefaultPrivacy(client, payload) {
	const { submit } = payload;
	if (!submit || submit.privacy)
		return payload;
	const action = submit.actions?.find(({ kind }) => ["election", "dismiss"].includes(kind));
	/** @type {{params: {name: string, value: string}[]}} */
	const { params } = await client.call("params.list");
	const value = (/** @type {string} */ wanted) => Number(params.find(({ name }) => name === wanted)?.value);
	const standard = value("standard.privacy");
	let mask = value(`${action?.kind === "election" && action.office ? "office" : submit.type}.privacy`);
	if (value("members.protection") && hasResolution(submit))
		mask &= standard | standard << 1 | standard << 2;
	const [privacy = "public"] = modesByDefault(mask, value("members.equal"), action);
	return privacy === "public" ? payload : { ...payload, submit: { ...submit, privacy } };
}

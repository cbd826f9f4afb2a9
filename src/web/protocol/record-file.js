// Verification of a vote record without a node: SPEC proofs 6.
import { decodeActions } from "./actions.js";
import { equal, fromHex, Reader, toHex, utf8 } from "./bytes.js";
import { checkCheckpoint, readCheckpoint } from "./certificates.js";
import { addClosed } from "./closed-ballots.js";
import { decodeProgress } from "./election-result.js";
import { CheckFailed, checking, decodeVerified, demand, Refusal } from "./errors.js";
import { hash } from "./hash.js";
import { checkRecord, TreeStream } from "./merkle.js";
import { decodeMinutes } from "./minutes.js";
import { demandGenesisHash, Network } from "./network.js";
import { textHash } from "./proposal.js";
import { demandId } from "./proven.js";
import { decodeAccount, decodeClosed, decodeProposal, decodeText, decodeTextSummary, decodeThresholds, hasEndedEarly, mayHaveSets, recordKey } from "./records.js";
import { genesisToken } from "./token.js";
import { checkDates, checkVote, isOutcomeVerified } from "./vote-binding.js";
import { checkRelations, decodeRows } from "./vote-relations.js";
import { SignatureCheck } from "./vote-signatures.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { ProposalRecord } from "./records.js" */
/** @typedef {Pick<import("./client.js").Client, "network" | "token" | "genesisHash">} Site */
/** @typedef {Map<string, Bytes | null>} Records By their keys in hex; null for a proven absence. */
/** @typedef {Awaited<ReturnType<typeof checkContents>>} Checked */

export const RECORD_FORMAT = "bcai-gov/vote-record/1";
const ACCOUNTS_MAX = 2 ** 24;
const NO_REMEDY = "no record of this vote can complete the proof";
/** The cause and the remedy for each kind of missing evidence: SPEC proofs 6.15. */
const GAPS = {
	late: ["a ballot or delegation was signed too late for the certified voting period", NO_REMEDY],
	signatures: ["the vote record lacks signatures of ballots or delegations",
		"run `bcai-gov tally N --save-record FILE` against a node that applied the vote's blocks, and keeps vote signatures"],
	outdated: ["the vote record lacks the proposer's key or some of the vote's rules", "save the record again with this release"],
	text: ["some ballots name the proposal only by its number", NO_REMEDY],
};

/** @param {unknown} value @returns {any[]} */
const listOf = (value) => Array.isArray(value) ? value : [];

/** @param {ProposalRecord} vote */
export const hasEnded = ({ snapshot_height, state }) => snapshot_height > 0n && !["voting", "decrypting", "counting"].includes(state);

/** The state records in verified proofs. The first proof of a record counts, and no proof adds a ballot or a delegation.
 * @param {{records: {key: string, value: string | null}[]}[]} proofs @returns {Records} */
export function recordsOf(proofs) {
	/** @type {[string, Bytes | null][]} */
	const rows = proofs.flatMap(({ records }) => listOf(records))
		.map(({ key, value }) => [toHex(fromHex(key)), value === null ? null : fromHex(value)]);
	return new Map(rows.filter(([key]) => !/^4[23]/.test(key)).reverse());
}

/** @param {unknown} value */
function accountIndex(value) {
	demand(typeof value !== "object" && /^\d+$/.test(`${value}`) && Number(value) < ACCOUNTS_MAX, "a signature has an invalid account");
	return Number(value);
}

/** SPEC proofs 6.11. @param {unknown} signatures */
function signatureRows(signatures) {
	const rows = listOf(signatures).map((row) => ({ ...row, voter: accountIndex(row?.voter),
		delegations: listOf(row.delegations).map((hop) => ({ ...hop, from: accountIndex(hop?.from) })) }));
	demand(new Set(rows.map(({ voter }) => voter)).size === rows.length, "a voter has several signatures");
	return rows;
}

/** A name from after the vote is not shown: SPEC authority 1.3.
 * @param {ProposalRecord} vote @param {Bytes | null | undefined} record */
function nameIn({ voting_end_ms, ended_ms }, record) {
	const account = record && decodeAccount(record);
	return account && account.named_ms < Math.min(voting_end_ms, ended_ms || Infinity) ? account.name : null;
}

/** SPEC proofs 6.5. @param {ProposalRecord} vote @param {any} texts @param {(letter: string) => Bytes | null | undefined} record */
function readContents(vote, texts, record) {
	const [text, layout, summary] = [..."XYx"].map(record);
	const contents = texts ?? (text && { ...decodeText(text), actions_layout: layout ? toHex(layout) : "" });
	const { title, description, actions_layout, reason } = contents ?? {};
	demand(typeof title === "string" && typeof description === "string", "the text is missing");
	demand(toHex(textHash(title, description)) === vote.text_hash &&
		toHex(hash("bcai-gov/actions/1", fromHex(actions_layout || "00"))) === vote.actions_hash,
	"the text and actions do not match the proposal id");
	const reasonHash = summary && decodeTextSummary(summary).reason_hash;
	demand(!reasonHash || (typeof reason === "string" && toHex(hash("bcai-gov/reason/1", utf8(reason))) === reasonHash),
		"the reason for the cancellation differs from the ledger");
	return { title, description, actions_layout };
}

/** Compares the shuffles, decryptions and plaintexts of a secret vote with their certified hashes. Their proofs are
 * not verified: SPEC hidden-votes 6.4. @param {any[]} parts @param {Bytes} hashes The record `n`. */
function checkParts(parts, hashes) {
	const reader = new Reader(hashes.subarray(1));
	for (let i = 0; reader.left; i++)
		demand(equal(hash("bcai-gov/part/1", fromHex(parts[i])), reader.take(32)),
			"a shuffle or a decryption does not match its certified hash");
}

/** Writes large integers as text, so that the result can be saved as JSON.
 * @param {object} value @returns {any} */
const asResponse = (value) => JSON.parse(JSON.stringify(value, (_, each) => typeof each === "bigint" ? `${each}` : each));

/** @param {SignatureCheck} check @param {Awaited<ReturnType<SignatureCheck["count"]>>} signatures @param {boolean} isOutdated
 * @returns {keyof GAPS | null} */
function findGap({ lateVoters, ballotsWithId }, { ballots, signed_ballots, delegations, signed_delegations }, isOutdated) {
	if (lateVoters.size)
		return "late";
	if (signed_ballots < ballots || signed_delegations < delegations)
		return "signatures";
	if (isOutdated)
		return "outdated";
	return ballotsWithId < ballots ? "text" : null;
}

/**
 * Verifies a record whose proofs, and whose root of `closed`, are verified. `gap` names the evidence that it lacks, or is null.
 * @param {Site} site
 * @param {any} file
 * @param {{number: number, records: Records, time_ms: number, height: bigint}} state The time is that of the first
 *   proof, and the height that of the last.
 */
export async function checkContents(site, file, { number, records, time_ms, height }) {
	/** @param {string} letter */
	const record = (letter) => records.get(toHex(recordKey(letter, number)));
	const [stored, root, sets, minutes, partHashes] = [..."Pb1vn"].map(record);
	const vote = stored && { ...decodeProposal(stored), number };
	demand(vote && hasEnded(vote), "the record is not for a completed vote");
	checkDates(vote, time_ms);
	const closed = listOf(file.closed).map(({ key, value }) => ({ key: toHex(fromHex(key)), value }));
	const cast = decodeRows(closed);
	const count = Object.values(vote.own).reduce((sum, { voters }) => sum + voters, vote.unopened?.own.voters ?? 0);
	demand(count === cast.ballots.size, "ballots are missing");
	const contents = readContents(vote, file.texts, record);
	const proposer = records.get(toHex(recordKey("A", vote.proposer_index)));
	if (proposer !== undefined)
		demandId(site, vote, contents, proposer);
	const actions = decodeVerified(() => decodeActions(contents.actions_layout || "00"));
	const isCounted = Boolean(decodeProgress(record("l") ?? null).winners);
	const lacksSets = sets === undefined && mayHaveSets(vote);
	demand(!(lacksSets && vote.conditions.is_protected) && !(vote.election && record("l") === undefined), "the record lacks part of the proposal");
	const { oneVoteEach } = site.network;
	const tally = checkVote(vote, { sets: sets ? decodeThresholds(sets) : [], actions, closed, isCounted, oneVoteEach });
	checkRelations(vote, cast, { counts: root ? decodeClosed(root) : { ballots: 0, carried: 0 },
		minutes, height, oneVoteEach, hasToken: Boolean(site.token) });
	if (partHashes)
		checkParts(listOf(file.parts), partHashes);

	for (const { key, value } of closed)
		records.set(key, fromHex(value));
	const check = new SignatureCheck(site, vote, records, file.proposal_ids);
	const holders = new Map(minutes ? decodeMinutes(minutes).proxies.map(([from, to]) => [from, to]) : []);
	const signatures = await check.count(signatureRows(file.signatures), [...cast.ballots.keys()], holders);
	const gap = findGap(check, signatures, proposer === undefined || lacksSets || (isCounted && record("m") === undefined));
	const { id, type, state, privacy, ratifies, voting_start_ms, voting_end_ms, election } = vote;
	return {
		file, count, time_ms, signatures, gap,
		proven: !gap && !privacy && !election,
		binding: { id_verified: proposer !== undefined, ballots_with_id: check.ballotsWithId, late_votes: check.lateVoters.size,
			changed_keys: [...check.changedKeys].map((index) => ({ index, name: nameIn(vote, check.record("A", index)) })),
			outcome_verified: isOutcomeVerified(vote) && !lacksSets },
		vote: asResponse({ proposal: number, id, type, state, privacy, ratifies, voting_start_ms, voting_end_ms, election,
			title: contents.title, description: contents.description, actions, tally, ...hasEndedEarly(vote) ? { ended_early: true } : {} }),
	};
}

/** Throws `not_proven` if the record lacks evidence. The error's `record` is then the argument.
 * @template {Checked} T @param {T} record */
export function demandEvidence(record) {
	if (!record.gap)
		return record;
	const [cause, hint] = GAPS[record.gap];
	throw Object.assign(new Refusal("not_proven", cause, { hint }), { record });
}

/** SPEC proofs 6.1. Returns the first and the last checkpoint. @param {Network} network @param {any[]} proofs */
async function checkProofs(network, proofs) {
	const checkpoints = [];
	for (const [i, proof] of proofs.entries()) {
		const reader = new Reader(fromHex(proof?.certificate));
		const checkpoint = readCheckpoint(reader);
		const { height, epoch } = checkpoints[i - 1] ?? checkpoint;
		demand(`${checkpoint.height}` === `${proof.height}`, "a proof has another height than its certificate");
		demand(checkpoint.height >= height && checkpoint.epoch >= epoch, "a proof is older than the preceding proof");
		if (proof.certificate !== proofs[i - 1]?.certificate) {
			await checkCheckpoint(reader, checkpoint, network);
			reader.end();
		}
		for (const row of listOf(proof.records))
			checkRecord(checkpoint.stateRoot, fromHex(row?.key), row.value === null ? null : fromHex(row.value), fromHex(row.proof));
		checkpoints.push(checkpoint);
	}
	demand(checkpoints.length, "the record has no proof");
	return [checkpoints[0], checkpoints[checkpoints.length - 1]];
}

/** @param {any[]} rows @param {number} number @param {Bytes | null | undefined} record `b` */
function checkClosed(rows, number, record) {
	if (!record && !rows.length)
		return;
	const tree = new TreeStream();
	addClosed(tree, number, rows);
	demand(record && rows.length && equal(tree.root(), decodeClosed(record).root), "the ballots do not match the certified root");
}

/**
 * Like `checkVoteRecord`, but also returns a record that lacks evidence.
 * @param {any} file
 * @param {string | null} genesisHash
 */
export function examineRecord(file, genesisHash) {
	if (genesisHash !== null)
		demandGenesisHash(genesisHash);
	return checking("record", async () => {
		demand(file?.format === RECORD_FORMAT, "not a vote record, or a newer format");
		const network = new Network(fromHex(file.head), fromHex(file.accounts_hash, 32));
		if (genesisHash !== null && !equal(network.genesis, fromHex(genesisHash)))
			throw new CheckFailed("network", "the record is from another network");
		for (const [i, proof] of listOf(file.epochs).entries())
			await network.prove(i + 1, proof);
		const proofs = listOf(file.proofs);
		const [{ time_ms }, { height }] = await checkProofs(network, proofs);
		const key = [...recordsOf(proofs.slice(0, 1)).keys()].reverse().find((each) => /^50.{8}$/.test(each));
		demand(key, "the record lacks its proposal");
		const [number, records] = [parseInt(key.slice(2), 16), recordsOf(proofs)];
		checkClosed(listOf(file.closed), number, records.get(toHex(recordKey("b", number))));
		const site = { network, token: genesisToken(network), genesisHash: toHex(network.genesis) };
		return { ...await checkContents(site, file, { number, records, time_ms, height }), genesisHash: site.genesisHash };
	});
}

/**
 * Verifies a saved vote record. Its result and its errors are as in `voteRecord`.
 * @param {any} file The parsed JSON.
 * @param {string | null} genesisHash Null accepts any network. Anybody can create a network, so the user
 *   must then compare the `genesisHash` in the result.
 */
export const checkVoteRecord = async (file, genesisHash) => demandEvidence(await examineRecord(file, genesisHash));

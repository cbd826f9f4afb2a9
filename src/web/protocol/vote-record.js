// Download of the full record of an ended vote: SPEC proofs 6.
import { fromHex, Reader, toHex } from "./bytes.js";
import { readClosed } from "./closed-ballots.js";
import { checking, demand, Refusal } from "./errors.js";
import { persist, request } from "./http.js";
import { decodeMinutes } from "./minutes.js";
import { checkContents, demandEvidence, hasEnded, RECORD_FORMAT, recordsOf } from "./record-file.js";
import { decodeClosed, decodeProposal, decodeTextSummary, recordKey } from "./records.js";
import { KEYS_A_REQUEST } from "./state.js";
import { fetchSignatures } from "./vote-signatures.js";

/** @import { Client } from "./client.js" */

const LETTERS = "PbRYXxlm12";
/** The proof of an account is some twenty times as long as its ballot. */
const NAMED_MAX = 50000;
/** Further proofs could make the file too large for `tally --record`. */
const PROOF_DIGITS_MAX = 144 << 20;
const PARTS_A_STEP_MAX = 64;
/** The further records that let others verify the decryption. @type {Record<string, string>} */
const HIDDEN_LETTERS = { sealed: "k", secret: "kn" };

/**
 * The checkpoint may lag behind the end of the vote.
 * @param {Client} client
 * @param {number} number
 */
function readEnded(client, number, letters = LETTERS) {
	return persist(client.patienceMs, async () => {
		const keys = [...letters].map((letter) => recordKey(letter, number));
		const { records: [record, closed, , , , summary, , , , , , partHashes], ...read } = await client.state.readAll(keys, 0);
		const proposal = record && decodeProposal(record);
		if (!proposal || !hasEnded(proposal))
			throw new Refusal("not_ready", "no checkpoint covers the vote's end yet");
		return { ...read, proposal, partHashes, vote: closed && decodeClosed(closed), summary: summary && decodeTextSummary(summary) };
	});
}

/** Fetches the texts that have left the state. @param {Client} client @param {number} number @param {boolean} hasReason */
async function readRetired(client, number, hasReason) {
	const { title, description, actions_layout, reason } = await client.call("proposal.get", { proposal: number });
	return { title, description, actions_layout, ...hasReason && { reason } };
}

/**
 * Fetches the shuffles, decryptions and plaintexts of a secret vote.
 * @param {Client} client
 * @param {number} proposal
 * @param {import("./bytes.js").Bytes} hashes The record `n`.
 */
async function readParts(client, proposal, hashes) {
	const inStep = new Reader(hashes).u8();
	/** @type {string[]} */
	const parts = [];
	for (let i = 0; 1 + 32 * i < hashes.length; i++) {
		const index = PARTS_A_STEP_MAX * Math.floor(i / inStep) + i % inStep;
		const { value } = await persist(client.patienceMs,
			() => request(client.access, "state.part", { proposal, index }));
		parts.push(value);
	}
	return parts;
}

/**
 * Fetches proofs of records for which any checkpoint after the vote will do.
 * @param {Client} client
 * @param {import("./bytes.js").Bytes[]} keys Consumed.
 */
async function proveEach(client, keys) {
	const proofs = [];
	for (let digits = 0; keys.length && digits < PROOF_DIGITS_MAX;) {
		const { proof } = await persist(client.patienceMs,
			() => client.state.readSome(keys.slice(0, KEYS_A_REQUEST), 0));
		proofs.push(proof);
		digits += JSON.stringify(proof).length;
		keys.splice(0, proof.records.length);
	}
	return proofs;
}

/**
 * Fetches the voters' accounts and signatures, unless the vote is too large.
 * @param {Client} client
 * @param {number} number
 * @param {number} proposer
 * @param {{key: string, value: string}[]} closed
 * @param {number} count Of the ballots.
 * @param {boolean} isNamed
 */
async function proveVoters(client, number, proposer, closed, count, isNamed) {
	const voters = closed.slice(0, count).map(({ key }) => new Reader(fromHex(key.slice(-8))).u32());
	const proofs = await proveEach(client, closed.length > count ? [recordKey("v", number)] : []);
	const minutes = proofs[0]?.records[0].value;
	const principals = minutes ? decodeMinutes(fromHex(minutes)).proxies.map(([from]) => from) : [];
	const named = isNamed ? [...new Set([...voters, ...principals])] : [];
	const { rows, ids, keys } = await fetchSignatures(client, number, named);
	// The proposer's key is part of the id that the voters signed.
	const needed = new Set([...[proposer, ...named].map((voter) => toHex(recordKey("A", voter))), ...keys]);
	proofs.push(...await proveEach(client, [...needed].map((key) => fromHex(key))));
	return { proofs, fields: { signatures: rows, proposal_ids: ids } };
}

/**
 * Like `voteRecord`, but also returns a record that lacks evidence.
 * @param {Client} client
 * @param {number} number
 * @param {string} [id]
 * @param {number} [namedMax]
 */
export function downloadRecord(client, number, id, namedMax = NAMED_MAX) {
	return checking("record", async () => {
		const ended = await readEnded(client, number);
		const { privacy } = ended.proposal;
		const { proposal, vote, summary, partHashes, proofs, time_ms } =
			privacy ? await readEnded(client, number, LETTERS + HIDDEN_LETTERS[privacy]) : ended;
		demand(id === undefined || proposal.id === id, "the text differs from the ledger");
		const closed = vote ? await readClosed(client, number, vote) : [];
		const count = vote?.ballots ?? 0;
		const named = count <= namedMax;
		const voters = await proveVoters(client, number, proposal.proposer_index, closed, count, named);
		proofs.push(...voters.proofs);
		if (client.token)
			proofs.push(...await proveEach(client, [recordKey("i", proposal.snapshot_epoch)]));
		const file = {
			format: RECORD_FORMAT,
			head: toHex(client.network.head),
			accounts_hash: toHex(client.network.accountsHash),
			epochs: client.epochProofs,
			proofs,
			closed,
			...voters.fields,
			...partHashes && { parts: await readParts(client, number, partHashes) },
			...summary && { texts: await readRetired(client, number, Boolean(summary.reason_hash)) },
		};
		const height = BigInt(proofs[proofs.length - 1].height);
		return { ...await checkContents(client, file, { number, records: recordsOf(proofs), time_ms, height }), named };
	});
}

/**
 * Builds and verifies the record `file`. `named` is true if it also proves the voters' keys and names. `signatures` has the
 * numbers of the votes and of their verified signatures. `proven` is false for an election and for a sealed or secret vote,
 * whose result and winners are only certified, and could be false.
 *
 * Throws `not_proven` if a signature or other evidence is missing. The error's `record` then has the same fields.
 * @param {Client} client
 * @param {number} number
 * @param {string} [id] Of the text that was shown, if the record must be about that text.
 * @param {number} [namedMax] A vote with more ballots gets neither names nor signatures.
 */
export const voteRecord = async (client, number, id, namedMax) => demandEvidence(await downloadRecord(client, number, id, namedMax));

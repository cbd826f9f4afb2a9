// Download and verification of the full record of an ended vote: SPEC proofs 6.
import { decodeActions } from "./actions.js";
import { equal, fromHex, Reader, toHex, utf8 } from "./bytes.js";
import { readClosed } from "./closed-ballots.js";
import { decodeProgress } from "./election-result.js";
import { checking, decodeVerified, demand, Refusal } from "./errors.js";
import { hash } from "./hash.js";
import { persist, request } from "./http.js";
import { decodeMinutes } from "./minutes.js";
import { demandId } from "./proven.js";
import { decodeAccount, decodeClosed, decodeProposal, decodeText, decodeTextSummary, decodeThresholds, recordKey } from "./records.js";
import { KEYS_A_REQUEST } from "./state.js";
import { checkDates, checkVote, isOutcomeVerified } from "./vote-binding.js";
import { fetchSignatures, SignatureCheck } from "./vote-signatures.js";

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
		const { records: [record, closed, , layout, text, summary, progress, , sets, , , partHashes], ...read } =
			await client.state.readAll(keys, 0);
		const proposal = record && decodeProposal(record);
		if (!proposal?.snapshot_height || ["voting", "decrypting", "counting"].includes(proposal.state))
			throw new Refusal("not_ready", "no checkpoint covers the vote's end yet");
		return { ...read, proposal, partHashes, isCounted: Boolean(decodeProgress(progress).winners), vote: closed && decodeClosed(closed),
			summary: summary && decodeTextSummary(summary), sets: sets ? decodeThresholds(sets) : [],
			text: text && { ...decodeText(text), actions_layout: layout ? toHex(layout) : "" } };
	});
}

/**
 * Fetches the texts that have left the state, and verifies only the reason: SPEC proofs 6.5.
 * @param {Client} client
 * @param {number} number
 * @param {string | null} reasonHash
 */
async function readRetired(client, number, reasonHash) {
	const answer = await client.call("proposal.get", { proposal: number });
	const { title, description, actions_layout, reason } = answer;
	if (!reasonHash)
		return { title, description, actions_layout };
	demand(toHex(hash("bcai-gov/reason/1", utf8(reason))) === reasonHash,
		"the reason for the cancellation differs from the ledger");
	return { title, description, actions_layout, reason };
}

/**
 * Fetches the shuffles, decryptions and plaintexts of a secret vote. They are compared with
 * their certified hashes, but their proofs are not verified: SPEC hidden-votes 6.4.
 * @param {Client} client
 * @param {number} proposal
 * @param {import("./bytes.js").Bytes} hashes The record `n`.
 */
async function readParts(client, proposal, hashes) {
	const reader = new Reader(hashes);
	const inStep = reader.u8();
	/** @type {string[]} */
	const parts = [];
	for (let i = 0; reader.left; i++) {
		const index = PARTS_A_STEP_MAX * Math.floor(i / inStep) + i % inStep;
		const { value } = await persist(client.patienceMs,
			() => request(client.access, "state.part", { proposal, index }));
		demand(equal(hash("bcai-gov/part/1", fromHex(value)), reader.take(32)),
			"a shuffle or a decryption does not match its certified hash");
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

/** A name from after the vote is not shown: SPEC authority 1.3.
 * @param {SignatureCheck["vote"]} vote @param {import("./bytes.js").Bytes | null | undefined} record */
function nameIn({ voting_end_ms, ended_ms }, record) {
	const account = record && decodeAccount(record);
	return account && account.named_ms < Math.min(voting_end_ms, ended_ms || Infinity) ? account.name : null;
}

/**
 * Fetches the voters' accounts and signatures, unless the vote is too large, and verifies them.
 * @param {Client} client
 * @param {SignatureCheck["vote"]} vote
 * @param {{key: string, value: string}[]} closed
 * @param {number} count Of the ballots.
 * @param {boolean} isNamed
 */
async function proveVoters(client, vote, closed, count, isNamed) {
	const voters = closed.slice(0, count).map(({ key }) => new Reader(fromHex(key.slice(-8))).u32());
	const proofs = await proveEach(client, closed.length > count ? [recordKey("v", vote.number)] : []);
	const minutes = proofs[0]?.records[0].value;
	const holders = new Map(minutes ? decodeMinutes(fromHex(minutes)).proxies.map(([from, to]) => [from, to]) : []);
	const named = isNamed ? [...new Set([...voters, ...holders.keys()])] : [];
	const { rows, ids, keys } = await fetchSignatures(client, vote.number, named);
	// The proposer's key is part of the id that the voters signed.
	const needed = new Set([...[vote.proposer_index, ...named].map((voter) => toHex(recordKey("A", voter))), ...keys]);
	proofs.push(...await proveEach(client, [...needed].map((key) => fromHex(key))));
	// The server chooses the keys of these proofs, so they must not add to the counted ballots and delegations.
	const proven = proofs.flatMap((each) => each.records).filter(({ key }) => !/^4[23]/.test(key));
	const records = new Map([...proven, ...closed].map(({ key, value }) =>
		[toHex(fromHex(key)), value === null ? null : fromHex(value)]));
	const check = new SignatureCheck(client, vote, records, ids);
	const signatures = await check.count(rows, voters, holders);
	const changed_keys = [...check.changedKeys].map((index) => ({ index, name: nameIn(vote, check.record("A", index)) }));
	return { proofs, signatures, proposer: check.record("A", vote.proposer_index),
		binding: { ballots_with_id: check.ballotsWithId, late_votes: check.lateVoters.size, changed_keys },
		fields: { signatures: rows, proposal_ids: ids } };
}

/** Writes large integers as text, so that the result of `voteRecord` can be saved as JSON.
 * @param {object} value @returns {any} */
const asResponse = (value) => JSON.parse(JSON.stringify(value, (_, each) => typeof each === "bigint" ? `${each}` : each));

/**
 * Builds the record file. `named` is true if it also proves the voters' keys
 * and names. `signatures` has the numbers of the votes and of their verified signatures.
 * The voters have signed the text if `binding.ballots_with_id` equals `count`.
 * If `binding.outcome_verified` is false, the result and the winners are only certified, and could be false.
 * @param {Client} client
 * @param {number} number
 * @param {string} [id] Of the text that was shown, if the record must be about that text.
 * @param {number} [namedMax] A vote with more ballots gets neither names nor signatures.
 */
export function voteRecord(client, number, id, namedMax = NAMED_MAX) {
	return checking("record", async () => {
		const ended = await readEnded(client, number);
		const { privacy } = ended.proposal;
		const { proposal, vote, summary, partHashes, isCounted, sets, text, proofs, time_ms } =
			privacy ? await readEnded(client, number, LETTERS + HIDDEN_LETTERS[privacy]) : ended;
		demand(id === undefined || proposal.id === id, "the text differs from the ledger");
		checkDates(proposal, Number(time_ms));
		const count = Object.values(proposal.own)
			.reduce((sum, { voters }) => sum + voters, proposal.unopened?.own.voters ?? 0);
		demand(count === (vote?.ballots ?? 0), "ballots are missing");
		const closed = vote ? await readClosed(client, number, vote) : [];
		const named = count <= namedMax;
		const voters = await proveVoters(client, { ...proposal, number }, closed, count, named);
		proofs.push(...voters.proofs);
		const texts = summary && await readRetired(client, number, summary.reason_hash);
		const contents = texts ?? text;
		demand(contents, "the text is missing");
		demandId(client, proposal, contents, voters.proposer);
		const actions = decodeVerified(() => decodeActions(contents.actions_layout || "00"));
		const tally = checkVote({ ...proposal, number }, { sets, actions, closed, isCounted, oneVoteEach: client.network.oneVoteEach });
		if (client.token) {
			const keys = [recordKey("i", proposal.snapshot_epoch)];
			proofs.push((await persist(client.patienceMs, () => client.state.readSome(keys, 0))).proof);
		}
		const file = {
			format: "bcai-gov/vote-record/1",
			head: toHex(client.network.head),
			accounts_hash: toHex(client.network.accountsHash),
			epochs: client.epochProofs,
			proofs,
			closed,
			...voters.fields,
			...partHashes && { parts: await readParts(client, number, partHashes) },
			...texts && { texts },
		};
		return { file, count, named, time_ms, signatures: voters.signatures,
			binding: { ...voters.binding, outcome_verified: isOutcomeVerified(proposal) },
			vote: asResponse({ id: proposal.id, type: proposal.type, state: proposal.state, privacy, ratifies: proposal.ratifies,
				voting_start_ms: proposal.voting_start_ms, voting_end_ms: proposal.voting_end_ms,
				election: proposal.election, title: contents.title, description: contents.description, actions, tally }) };
	});
}

// The ballots of a closed vote, verified against the root in its record `b`.
import { equal, fromHex, toHex } from "./bytes.js";
import { demand } from "./errors.js";
import { persist, request } from "./http.js";
import { checkRecord, TreeStream } from "./merkle.js";
import { recordKey } from "./records.js";

/** @import { Client } from "./client.js" */
/** @typedef {ReturnType<typeof import("./records.js").decodeClosed>} Closed */

/** Adds unverified rows to the tree, and returns copies without further fields.
 * @param {TreeStream} tree @param {number} proposal @param {{key: string, value: string}[]} rows */
export function addClosed(tree, proposal, rows) {
	const prefixes = [..."BC"].map((letter) => toHex(recordKey(letter, proposal)));
	return rows.map((row) => {
		const name = fromHex(row?.key, 9);
		demand(prefixes.includes(toHex(name.subarray(0, 5))), "a record is not a ballot or a delegation of this vote");
		tree.add(name, fromHex(row.value));
		return { key: row.key, value: row.value };
	});
}

/**
 * SPEC proofs 5.
 * @param {Client} client
 * @param {number} proposal
 * @param {Closed} vote
 */
export async function readClosed(client, proposal, vote) {
	/** @type {{key: string, value: string}[]} */
	const rows = [];
	const tree = new TreeStream();
	const params = { proposal, cursor: null };
	do {
		const page = await persist(client.patienceMs,
			() => request(client.access, "state.closed", params));
		demand(page.records?.length, "ballots are missing");
		rows.push(...addClosed(tree, proposal, [...page.records]));
		params.cursor = page.cursor;
	} while (params.cursor && rows.length < vote.ballots + vote.carried);
	demand(equal(tree.root(), vote.root),
		"the ballots do not match the certified root");
	return rows;
}

/** The ballots of up to 256 voters, with null for a proven absence: SPEC proofs 5.1.
 * @param {Client} client @param {number} proposal @param {Closed} vote @param {number[]} voters */
export async function readClosedBallots(client, proposal, vote, voters) {
	/** @type {(import("./bytes.js").Bytes | null)[]} */
	const found = [];
	while (found.length < voters.length) {
		const left = voters.slice(found.length);
		const { records } = await persist(client.patienceMs,
			() => request(client.access, "state.ballots", { proposal, voters: left.map(String) }));
		demand(records?.length > 0, "the response contains no records");
		for (const [i, voter] of left.slice(0, records.length).entries()) {
			const { value, proof } = records[i] ?? {};
			const record = value === null ? null : fromHex(value);
			checkRecord(vote.root, recordKey("B", proposal, voter), record, fromHex(proof));
			found.push(record);
		}
	}
	return found;
}

// The members who voted in a meeting, and their proxies. Everything comes from state proofs, and from
// the ballots under a certified root.
import { fromHex, Reader } from "../protocol/bytes.js";
import { checking, demand, isRefusal } from "../protocol/errors.js";
import { decodeMinutes } from "../protocol/minutes.js";
import { decodeAccount, decodeBallot, decodeClosed, decodeProposal, recordKey } from "../protocol/records.js";
import { KEYS_A_REQUEST } from "../protocol/state.js";

/** @import { Client } from "../protocol/client.js" */

/** `isLater` means that the name was taken after the member's last vote: SPEC authority 1.3.
 * @typedef {Pick<ReturnType<typeof decodeAccount>, "account" | "name" | "name_removed" | "former_keys"> &
 *	{index: number, isLater: boolean}} Person */
/** The caller supplies this function. An import would split it from the script of parts/ballot-status.js,
 * and cost each returning member a request.
 * @typedef {typeof import("../protocol/closed-ballots.js").readClosed} ReadClosed */

/** Bounds the download for one item. */
const BALLOTS_MAX = 20000;

/** Returns pairs of a member and the signer of the member's ballot, or null if the node lacks the ballots.
 * @param {Client} client @param {ReadClosed} readClosed @param {number} number
 * @param {ReturnType<typeof decodeClosed>} vote @param {boolean} isSecret */
async function readSigners(client, readClosed, number, vote, isSecret) {
	try {
		const rows = await readClosed(client, number, vote);
		demand(rows.length === vote.ballots + vote.carried, "ballots are missing");
		return rows.slice(0, vote.ballots).map(({ key, value }) => {
			const member = new Reader(fromHex(key.slice(-8))).u32();
			const ballot = decodeBallot(fromHex(value));
			return [member, isSecret && "signer_index" in ballot ? Number(ballot.signer_index) : member];
		});
	} catch (error) {
		if (isRefusal(error, "not_found", "not_ready")) return null;
		throw error;
	}
}

/** `pairs` has each member whose vote was cast, and the member who cast it.
 * @param {Client} client @param {ReadClosed} readClosed @param {number} number an ended vote @param {bigint | number} minHeight */
async function readItem(client, readClosed, number, minHeight) {
	const { records: [record, closed] } = await client.state.read([recordKey("P", number), recordKey("b", number)], minHeight);
	demand(record, "the proposal is missing");
	const { own, unopened, privacy, voting_end_ms, ended_ms } = decodeProposal(record);
	const endMs = Math.min(voting_end_ms, ended_ms || Infinity);
	const vote = closed && decodeClosed(closed);
	const count = Object.values(own).reduce((sum, { voters }) => sum + voters, unopened?.own.voters ?? 0);
	demand(count === (vote?.ballots ?? 0), "ballots are missing");
	if (!vote) return { pairs: [], endMs, isComplete: true };
	const pairs = count > BALLOTS_MAX ? null : await readSigners(client, readClosed, number, vote, privacy === "secret");
	if (!pairs || !vote.carried) return { pairs: pairs ?? [], endMs, isComplete: Boolean(pairs) };
	const { records: [stored] } = await client.state.read([recordKey("v", number)], minHeight);
	const minutes = stored && decodeMinutes(stored);
	const proxies = minutes?.proxies ?? [];
	return { pairs: [...pairs, ...proxies], endMs, isComplete: proxies.length > 0 || Boolean(minutes?.listsProxies) };
}

/** @param {Client} client @param {Map<number, number>} lastMs the end of that vote, by account index */
async function readNames(client, lastMs) {
	/** @type {Record<number, Person>} */
	const people = {};
	for (const left = [...lastMs]; left.length;) {
		const some = left.splice(0, KEYS_A_REQUEST);
		const records = await client.state.readEach(some.map(([index]) => recordKey("A", index)));
		for (const [i, [index, endMs]] of some.entries()) {
			const record = records[i];
			demand(record, "a ballot names an unknown account");
			const { account, name, name_removed, named_ms, former_keys } = decodeAccount(record);
			people[index] = { index, account, name, name_removed, former_keys, isLater: named_ms >= endMs };
		}
	}
	return people;
}

/** `voters` have signed a ballot in one of the votes. `represented` has each member and proxy once, with
 * their votes. The lists can lack the people of the votes in `incomplete`.
 * @param {Client} client @param {ReadClosed} readClosed @param {number[]} numbers of ended votes @param {bigint | number} minHeight */
export const provenVoters = (client, readClosed, numbers, minHeight) => checking("record", async () => {
	/** @type {Map<string, {member: number, proxy: number, votes: number[]}>} */
	const represented = new Map();
	/** @type {Map<number, number>} */
	const lastMs = new Map();
	/** @type {Set<number>} */
	const voters = new Set();
	const incomplete = [];
	for (const number of numbers) {
		const { pairs, endMs, isComplete } = await readItem(client, readClosed, number, minHeight);
		if (!isComplete) incomplete.push(number);
		for (const index of pairs.flat()) lastMs.set(index, Math.max(endMs, lastMs.get(index) ?? 0));
		for (const [member, proxy] of pairs) {
			voters.add(proxy);
			const key = `${member} ${proxy}`;
			if (member !== proxy) represented.set(key, { member, proxy, votes: [...represented.get(key)?.votes ?? [], number] });
		}
	}
	const people = await readNames(client, lastMs);
	return {
		voters: [...voters].map((index) => people[index]),
		represented: [...represented.values()].map(({ member, proxy, votes }) => ({ member: people[member], proxy: people[proxy], votes })),
		incomplete,
	};
});

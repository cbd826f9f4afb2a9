// Voting power from a token: grants, requests for attestation, and their state proofs. SPEC
// token-power. Power is in units of 10^unit_exponent base units.
import { keccak_256 } from "../vendor/hashes/sha3.js";
import { concat, fixed, fromHex, Reader, toHex, utf8 } from "./bytes.js";
import { isRefusal, Refusal } from "./errors.js";
import { checksumAddress } from "./evm.js";
import { hash } from "./hash.js";
import { backoffMs, PASSING, pause } from "./http.js";
import { keyFromSeed, newSeed, sign } from "./keys.js";
import { recordKey } from "./records.js";
import { holderAccount, holderAddress } from "./token.js";

/** @import { Integer } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @import { Key } from "./keys.js" */

/**
 * A wallet's permission for a key to vote for its address. It is JSON data, and no secret.
 * @typedef {object} Grant
 * @property {string} address
 * @property {string} key The public voting key.
 * @property {number} issued_s The time of issue, in seconds.
 * @property {string | null} signature The wallet's signature, or null while it is missing.
 * @property {string} [site] The origin that the text names. Without it, the text is plain.
 * @property {boolean} [revoke] Marks a revocation, whose `key` is empty.
 * @property {Record<string, string>} [owners] The signatures of a Safe's owners so far.
 */
/**
 * The node's report on a request. It is not verified.
 * @typedef {object} PowerStatus
 * @property {"attested" | "pending" | "no_power" | "unavailable" | "refused"} state
 * @property {bigint | null} power
 * @property {bigint | null} minimum With `no_power`: the power that an account needs.
 * @property {string | null} reason An error name, with `unavailable` and `refused`.
 * @property {string} text
 */
/** @typedef {{number: number, time_ms: string, scale?: number, lost?: boolean}} Reading */

const GRANT_LIFETIME_MS = 180 * 86_400_000;
const PERMISSION = "Allow this key to vote and propose for me for 180 days. It cannot move my tokens.";
const POLL_MS = 300;
/** After this many attempts, the pauses grow. They stay below the 30 s after which a node
 * forgets a request. */
const FAST_POLLS = 20;
const BACKOFF_STEPS = 4;
const FORMER_KEY_BYTES = 40;

/** @param {Client} client */
export function tokenOf({ token }) {
	if (!token)
		throw new Refusal("not_with_token_power", "the network does not take its voting power from a token");
	return token;
}

/** @param {Grant} grant */
export const grantExpiry = (grant) => 1000 * grant.issued_s + GRANT_LIFETIME_MS;

/** @param {number} ms */
const timeText = (ms) => new Date(ms).toISOString().replace(/\.\d+/, "");

/** The text in the format of EIP-4361. @param {Client} client @param {Grant} grant */
function siteText(client, grant) {
	const token = tokenOf(client);
	return [
		`${grant.site?.replace("https://", "")} wants you to sign in with your Ethereum account:`,
		checksumAddress(grant.address),
		"",
		grant.revoke ? "Revoke every key that votes and proposes for me." : `${PERMISSION} Key: ${grant.key}`,
		"",
		`URI: ${grant.site}`,
		"Version: 1",
		`Chain ID: ${token.chain}`,
		`Nonce: ${String(grant.issued_s).padStart(10, "0")}`,
		`Issued At: ${timeText(1000 * grant.issued_s)}`,
		`Expiration Time: ${timeText(grantExpiry(grant))}`,
		"Resources:",
		`- urn:bcai-gov:network:${client.genesisHash}`,
		`- urn:bcai-gov:token:${checksumAddress(token.address)}`,
	].join("\n");
}

/** The text that the wallet signs. @param {Client} client @param {Grant} grant */
export function grantText(client, grant) {
	if (grant.site)
		return siteText(client, grant);
	const { address, key, issued_s } = grant;
	const token = tokenOf(client);
	return [
		PERMISSION,
		"",
		"bcai-gov voting key",
		`network: ${client.genesisHash}`,
		`chain: ${token.chain}`,
		`token: ${token.address.toLowerCase()}`,
		`holder: ${address.toLowerCase()}`,
		`key: ${key}`,
		`issued: ${timeText(1000 * issued_s)}`,
	].join("\n");
}

/** The EIP-191 hash of a grant's text. @param {Client} client @param {Grant} grant */
export function grantDigest(client, grant) {
	const text = utf8(grantText(client, grant));
	return keccak_256(concat(utf8(`\x19Ethereum Signed Message:\n${text.length}`), text));
}

/** A wallet compares the site with the requesting page. Without a page, it is the node's site.
 * @param {Client} client */
function siteOf(client) {
	const url = [globalThis.location?.href, client.base].find((each) => /^https?:/i.test(each));
	return new URL(url ?? "https://localhost").origin;
}

/**
 * Prepares an unsigned grant that will replace the address's current voting key.
 * @param {Client} client @param {string} address @param {string} key The public voting key.
 * @returns {Promise<Grant>}
 */
export async function newGrant(client, address, key) {
	tokenOf(client);
	const [stored, { site_grants }] = await Promise.all(
		[client.call("power.holder", { address }), client.call("power.get"), client.refresh()]);
	const issued_s = Math.max(Math.floor(client.now() / 1000), Number(stored.issued_s) + 1);
	return { address: checksumAddress(address), key, issued_s, signature: null,
		...site_grants && { site: siteOf(client) } };
}

/**
 * Prepares the revocation of an address's grants. The wallet signs it like a grant.
 * @param {Client} client @param {string} address
 * @returns {Promise<Grant>}
 */
export async function newRevocation(client, address) {
	const grant = await newGrant(client, address, "");
	if (!grant.site)
		throw new Refusal("no_revocation", "a revocation requires protocol version 11");
	return { ...grant, revoke: true };
}

/** Whether a grant can be used, according to the node. @param {Client} client @param {Grant} grant
 * @param {any} [fetched] The result of power.holder, which saves the request. */
export async function grantState(client, grant, fetched) {
	const stored = fetched ?? await client.call("power.holder", { address: grant.address });
	if (stored.key !== grant.key && Number(stored.issued_s) >= grant.issued_s)
		return stored.revoked ? "revoked" : "replaced";
	if (client.now() >= grantExpiry(grant))
		return "expired";
	return grant.signature === null ? "unsigned" : "valid";
}

/** @param {Client} client @param {Key} key @param {Grant} grant @param {number} reading */
async function signRequest(client, key, grant, reading) {
	const { address, issued_s, signature, site, revoke } = grant;
	if ((signature === null && !revoke) || grant.key !== key.account)
		throw new Refusal("bad_grant", "the grant is unsigned, or is for another key");
	const digest = hash("bcai-gov/power-request/1", client.network.genesis,
		fixed(reading, 4), fromHex(address, 20));
	const proof = await sign(key, hash("bcai-gov/grant/1", grantDigest(client, grant)));
	return {
		address, reading, key: key.account, signature: toHex(await sign(key, digest)),
		issued_s: String(issued_s), proof: toHex(proof), grant: signature ?? undefined, site, revoke,
	};
}

/** A lost connection is no verdict. @param {Client} client @param {object} request
 * @returns {Promise<PowerStatus & {retry_after_ms?: number}>} */
async function submit(client, request) {
	try {
		const { power, minimum, ...rest } = await client.call("power.request", request);
		const amount = (/** @type {string | null} */ value) => value ? BigInt(value) : null;
		return { ...rest, power: amount(power), minimum: amount(minimum) };
	} catch (error) {
		if (!isRefusal(error, ...PASSING))
			throw error;
		return { state: "unavailable", power: null, minimum: null, reason: error.name,
			text: error.message, retry_after_ms: error.retryAfterMs };
	}
}

/** @param {PowerStatus} status */
export const isFinal = ({ state }) => state !== "pending" && state !== "unavailable";

/** The reading of a proposal, or else the newest that is not lost, if there is one.
 * @param {Client} client @param {number} [proposal] @returns {Promise<Reading | null>} */
export async function usableReading(client, proposal) {
	const { reading, fallback } = await client.call("power.get", { proposal });
	return proposal || fallback === undefined ? reading :
		(await client.call("power.get", { reading: fallback })).reading;
}

/**
 * Requests the attestation of a holder's voting power, and repeats the request until the state
 * is `attested`, `no_power` or `refused`. After `attested`, `client.send` can use the key.
 * @param {Client} client @param {Key} key @param {Grant} grant
 * @param {object} [options]
 * @param {number} [options.proposal] Selects the reading of that vote, or of its nominations.
 * @param {number} [options.reading] (default: the newest, which a new proposal needs)
 * @param {(status: PowerStatus) => void} [options.onStatus]
 * @param {AbortSignal} [options.signal] The only time limit, because an outage of the validators'
 *   endpoints extends the vote.
 * @returns {Promise<PowerStatus>}
 */
export async function attestPower(client, key, grant, { proposal, reading, onStatus, signal } = {}) {
	const number = reading ?? (await usableReading(client, proposal))?.number;
	if (number === undefined)
		throw new Refusal("no_reading", "the validators have not read the token yet");
	const request = await signRequest(client, key, grant, number);
	for (let attempt = 0; ; attempt++) {
		signal?.throwIfAborted();
		const { retry_after_ms, ...status } = await submit(client, request);
		client.hasAttested ||= status.state === "attested";
		onStatus?.(status);
		if (isFinal(status))
			return status;
		const step = Math.min(attempt - FAST_POLLS, BACKOFF_STEPS);
		await pause(step < 0 && !(Number(retry_after_ms) > POLL_MS) ? POLL_MS :
			backoffMs(Math.max(step, 0), Number(retry_after_ms) || 0));
	}
}

/**
 * Sends a revocation, and waits until the node reports that it has settled.
 * @param {Client} client
 * @param {Grant} grant A revocation that the wallet has signed, or else the grant of `key`.
 * @param {{key?: Key, signal?: AbortSignal, onStatus?: (status: PowerStatus) => void}} [options]
 */
export async function revokeGrant(client, grant, { key, signal, onStatus } = {}) {
	if (grant.revoke ? grant.signature === null : key?.account !== grant.key)
		throw new Refusal("bad_grant", "a revocation needs the wallet's signature or the voting key");
	const sender = key ?? await keyFromSeed(newSeed());
	const stored = await client.call("power.holder", { address: grant.address });
	const revocation = grant.revoke ? grant : { ...await newRevocation(client, grant.address),
		issued_s: Number(stored.issued_s) };
	// A known holder can revoke even in a lost reading.
	const reading = stored.key ? stored.reading : undefined;
	const { state, reason, text } = await attestPower(client, sender,
		{ ...revocation, key: sender.account }, { reading, signal, onStatus });
	if (state !== "attested")
		throw new Refusal(reason ?? "no_grant", text);
}

/** Decodes a holder record (`f`). @param {Reader} reader */
function readHolder(reader) {
	const key = reader.hex(32);
	const issued_s = Number(reader.u64());
	reader.take(FORMER_KEY_BYTES * reader.u8());
	const values = reader.list(reader.u16(), Infinity, () => ({ reading: reader.u32(), power: reader.u64() }));
	return { key, issued_s, values, ...holderAddress(key) && { revoked: true } };
}

/**
 * Reads a holder's voting key and attested power by reading, with state proofs. A proposal's
 * reading is its `snapshot_epoch`. `value` is null if the address has no account.
 * @param {Client} client @param {string} address @param {Integer} [minHeight]
 */
export async function provenPower(client, address, minHeight) {
	// An attestation is the validators' transaction, so the client does not know its block.
	if (minHeight === undefined && client.hasAttested)
		minHeight = (await client.call("node.status")).sync_target;
	const { records: [index], ...then } = await client.state.read(
		[concat(recordKey("K"), fromHex(holderAccount(address)))], minHeight);
	if (!index)
		return { ...then, value: null };
	const { records: [record], ...asOf } = await client.state.read([recordKey("f", new Reader(index).u32())]);
	return { ...asOf, value: record && readHolder(new Reader(record)) };
}

/** Reads a reading with a state proof. @param {Client} client @param {number} number
 * @param {Integer} [minHeight] */
export async function provenReading(client, number, minHeight) {
	const { records: [record], ...asOf } = await client.state.read([recordKey("i", number)], minHeight);
	const reader = record && new Reader(record);
	return { ...asOf, value: reader && {
		block: reader.u64(), block_hash: `0x${reader.hex(32)}`, block_time_ms: 1000 * Number(reader.u64()),
		timepoint: reader.u64(), base: reader.u64(), attested: reader.u64(), holders: reader.u32(),
		scale: reader.left ? reader.u8() : 0, lost: reader.left > 0 && reader.u8() === 1,
	} };
}

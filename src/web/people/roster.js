// The registrars' list on the site, with the state of mailed invitations: SPEC http 13.
// It is not on the ledger, and is not verified.
import { access } from "../lib/access.js";
import { Mistake } from "../lib/mistake.js";
import { signingKey } from "../lib/passkey.js";
import { session } from "../lib/session.js";
import { deskPassName, recall, remember } from "../lib/storage.js";
import { fromHex, toHex, utf8 } from "../protocol/bytes.js";
import { isRefusal } from "../protocol/errors.js";
import { hash } from "../protocol/hash.js";
import { noResponse, refusalOf } from "../protocol/http.js";
import { sign } from "../protocol/keys.js";
import { signPass } from "../protocol/pass.js";

/** @import { Key } from "../protocol/keys.js" */
/** @typedef {{name: string, address: string, language?: string}} Contact */
/** @typedef {{mail?: "queued" | "sent" | "failed", reply?: string, problem?: string, link?: string}} Delivery */
/** A row with its key; null deletes it.
 * @typedef {[string, (Contact & {index?: number, send?: boolean, seed?: string, link?: string}) | null]} Change */
/** @typedef {{sender: string, challenge: string, people: Record<string, Contact & Delivery & {index?: number}>,
 *	isLocked?: boolean, failure?: unknown}} Roster */

const PASS_MS = 12 * 3_600_000;
const PASS_MARGIN_MS = 600_000;
const RESPONSE_MS = 30_000;
const ROWS_PER_REQUEST = 1000;

const passName = () => deskPassName(session.entry?.account);

/** @returns {{pass: string, expiresMs: number} | null} */
const storedPass = () => recall(passName(), "sessionStorage");

/** A pass expires by the site's clock. */
async function siteTime() {
	const response = await access.fetch("/live", { cache: "no-store" }).catch(() => null);
	return Date.parse(response?.headers.get("Date") ?? "") || Date.now();
}

const canRead = async () => access.isPrivate || Number(storedPass()?.expiresMs) > (await siteTime()) + PASS_MARGIN_MS;

/** Returns the registrar's key after at most one prompt, and lets this tab read the list. */
export async function unlockDesk() {
	const { client, entry } = session;
	if (!entry) throw new Mistake("gate.noKey");
	const key = await signingKey(client, entry);
	if (access.isPrivate) return key;
	const expiresMs = (await siteTime()) + PASS_MS;
	const pass = await signPass(key, { base: access.base, genesisHash: client.genesisHash, expiresMs });
	remember(passName(), { pass, expiresMs }, "sessionStorage");
	return key;
}

/** On a members-only site, `access` substitutes its own pass.
 * @param {string} [body] @returns {Promise<Roster>} */
async function call(query = "", body = undefined) {
	const response = await access
		.fetch(`/people${query}`, {
			method: body ? "POST" : "GET",
			body,
			headers: { "Bcai-Pass": storedPass()?.pass ?? "" },
			signal: AbortSignal.timeout(RESPONSE_MS),
		})
		.catch(() => Promise.reject(noResponse()));
	const answer = await response.json().catch(() => null);
	if (response.ok && answer) return answer;
	throw refusalOf(response, answer);
}

/** Never prompts for a passkey, and never fails. @returns {Promise<Roster>} */
export async function readRoster() {
	const empty = { sender: "none", challenge: "", people: {} };
	if (!session.me?.registrar) return empty;
	try {
		if (session.entry?.key) await unlockDesk();
		else if (!(await canRead())) return { ...empty, isLocked: true };
		return await call();
	} catch (failure) {
		remember(passName(), null, "sessionStorage");
		return { ...empty, failure };
	}
}

/** @param {Key} key @param {string} body */
async function post(key, body) {
	const { challenge } = await call();
	const digest = hash("bcai-gov/roster/1", fromHex(session.client.genesisHash), fromHex(challenge), utf8(body));
	await call(`?challenge=${challenge}&signature=${toHex(await sign(key, digest))}`, body);
}

/** @param {Key} key @param {Change[]} rows */
export async function changeRoster(key, rows) {
	for (let at = 0; at < rows.length; at += ROWS_PER_REQUEST) {
		const body = JSON.stringify(Object.fromEntries(rows.slice(at, at + ROWS_PER_REQUEST)));
		await post(key, body).catch((error) => {
			// Another registrar has used the challenge.
			if (isRefusal(error, "replay")) return post(key, body);
			throw isRefusal(error, "rate_limited") ? new Mistake("mail.limit") : error;
		});
	}
}

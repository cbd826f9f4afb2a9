// The holder's voting keys. Each is an entry of the keyring with the wallet's grant. It has
// no key file, because the wallet can grant another key.
import { privateSite } from "../lib/access.js";
import { dropKey, keepKey, listKeys } from "../lib/keyring.js";
import { session, useKey } from "../lib/session.js";
import { forgetUnsent } from "../lib/unsent.js";
import { keyFromSeed, newSeed } from "../protocol/keys.js";
import { holderAccount, holderAddress } from "../protocol/token.js";
import { grantState, newGrant, tokenOf } from "../protocol/token-power.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Client } from "../lib/session.js" */
/** @import { Key } from "../protocol/keys.js" */
/** @import { Grant } from "../protocol/token-power.js" */

/** @typedef {{account: string, key: Key, grant: Grant}} HolderKey */

/** The chosen key, if it cannot vote.
 * @type {{address: string, state: "unsigned" | "expired" | "replaced" | "revoked"} | undefined} */
export let lapsed;

/** The holder's voting key in the ledger, according to the node. @type {string | undefined} */
export let settledKey;
/** @type {Client} */
let guest;

/** Sets the substitute for the client while a members-only site refuses this device.
 * @param {object} substitute has the members that grants and requests need */
export function useGuest(substitute) {
	guest = /** @type {Client} */ (substitute);
}

export const client = () => (privateSite.isLocked && guest) || session.client;

export const token = () => tokenOf(client());

/** @param {Entry | undefined} entry @returns {entry is HolderKey} */
const hasGrant = (entry) => Boolean(entry?.grant);

/** The key in use, if a wallet has granted it. */
export const holder = () => (hasGrant(session.entry) ? session.entry : undefined);

export const holderKeys = async () => (await listKeys()).filter(hasGrant);

/** A voting key from a key file has its grant only in the ledger. That suffices unless the
 * address is a contract, whose owners must sign in again for the next reading. */
async function adoptKeyFile() {
	const { entry, me, replaced } = session;
	const member = me ?? replaced;
	const address = member && holderAddress(member.account);
	if (!entry?.key || entry.grant || !address) return;
	const stored = await client().call("power.holder", { address });
	if (stored.key !== entry.account || entry !== session.entry) return;
	const grant = {
		address,
		key: entry.account,
		issued_s: Number(stored.issued_s),
		signature: "0x",
	};
	session.entry = await keepKey({ ...entry, holder: member.account, grant });
	Object.assign(session, { me: member, replaced: null });
}

/** Completes `refreshSession`. A key that cannot vote counts as signed out. */
export async function reviewSession() {
	await adoptKeyFile();
	const entry = holder();
	const stored = entry && (await client().call("power.holder", { address: entry.grant.address }));
	const state = entry && (await grantState(client(), entry.grant, stored));
	if (entry !== holder()) return;
	settledKey = stored?.key;
	lapsed = undefined;
	if (!entry || !state || state === "valid") return;
	lapsed = { address: entry.grant.address, state };
	Object.assign(session, { entry: undefined, me: null, replaced: null });
}

/** @param {{account: string}} entry */
export async function forgetKey({ account }) {
	await dropKey(account);
	forgetUnsent(account);
}

/** Returns this device's key for an address, and deletes keys that can never vote again. A
 * new key is stored before any wallet signs for it.
 * @param {string} address @returns {Promise<HolderKey>} */
export async function keyForAddress(address) {
	for (const entry of await holderKeys()) {
		if (entry.grant.address !== address) continue;
		if (["valid", "unsigned"].includes(await grantState(client(), entry.grant))) return entry;
		await forgetKey(entry);
	}
	const seed = newSeed();
	const key = await keyFromSeed(seed);
	const grant = await newGrant(client(), address, key.account);
	return /** @type {HolderKey} */ (
		await keepKey({ account: key.account, key, holder: holderAccount(address), grant }, seed)
	);
}

/** Stores a grant. Its key comes into use once the grant is signed.
 * @param {HolderKey} entry @param {Grant} grant */
export async function keepGrant(entry, grant) {
	await keepKey({ ...entry, grant });
	if (grant.signature !== null) useKey(entry.account);
}

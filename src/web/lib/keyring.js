// The keyring of this device, in IndexedDB. It can store several keys, because
// people share devices and a new key must never overwrite another.
import { fromHex } from "../protocol/bytes.js";
import { keyFromSeed, newSeed } from "../protocol/keys.js";
import { scoped } from "./base.js";
import { Mistake } from "./mistake.js";

/** @import { Bytes } from "../protocol/bytes.js" */
/** @import { Key } from "../protocol/keys.js" */

/**
 * @typedef {object} Passkey
 * @property {Bytes} id
 * @property {boolean} [isSynced] at its last use; unknown in entries of earlier releases
 * @property {{nonce: Bytes, box: Uint8Array}} [wrapped] the encrypted seed, in entries of
 *	earlier releases. Otherwise the seed is derived from the passkey.
 */

/**
 * @typedef {object} Entry
 * @property {string} account
 * @property {Key} [key] unless a passkey protects it
 * @property {Passkey} [passkey]
 * @property {string} [seed] until the member has a backup
 * @property {string} [savedSeed] afterwards, unless that backup is a key file
 * @property {boolean} [hasBackup] once the member has confirmed or used the recovery code or
 *	a key file on this device
 * @property {Uint8Array} [file] the encrypted key file
 * @property {string} [invitation] the invitation that it was made for
 * @property {string} [replaces] the lost key that it was made for
 * @property {string} [succeeds] the member's working key that it was made to
 *	replace; removed when this device switches to the new key
 * @property {string} [proof] of possession, for any of these
 * @property {string} [holder] the token holder's account for which it signs
 * @property {import("../protocol/token-power.js").Grant} [grant] from that holder's wallet
 */

/** @typedef {"invitation" | "replaces" | "succeeds"} Purpose */

/** Whether the member could lose the key together with this device or its storage.
 * @param {Entry} entry */
export const lacksBackup = ({ seed, passkey, hasBackup }) =>
	Boolean(seed || (!hasBackup && (passkey?.wrapped || passkey?.isSynced === false)));

/** @returns {Promise<IDBDatabase>} */
const openDatabase = () =>
	new Promise((resolve, reject) => {
		const request = indexedDB.open(scoped("bcai-gov"), 1);
		request.onupgradeneeded = () =>
			request.result.createObjectStore("keys", { keyPath: "account" });
		request.onsuccess = () => resolve(request.result);
		request.onerror = () => reject(request.error);
	});

/** Resolves once the change is on disk.
 * @param {IDBTransactionMode} mode
 * @param {(keys: IDBObjectStore) => IDBRequest} work */
async function transact(mode, work) {
	const database = await openDatabase();
	return new Promise((resolve, reject) => {
		const change = database.transaction("keys", mode, {
			durability: "strict",
		});
		const request = work(change.objectStore("keys"));
		change.oncomplete = () => resolve(request.result);
		change.onabort = () => reject(change.error);
	}).finally(() => database.close());
}

/** @returns {Promise<Entry[]>} */
export async function listKeys() {
	return transact("readonly", (keys) => keys.getAll()).catch(() => []);
}

/** @param {string} account */
export const findKey = async (account) => (await listKeys()).find((each) => each.account === account);

/** Stores the entry and reads it back, because some browsers silently lose
 * keys.
 * @param {Entry} entry @returns {Promise<Entry | null>} */
const store = (entry) =>
	transact("readwrite", (keys) => keys.put(entry))
		.then(() => transact("readonly", (keys) => keys.get(entry.account)))
		.then((kept) => (kept?.key?.secret || kept?.passkey ? kept : null))
		.catch(() => null);

/** Stores the entry. Some browsers can sign with a CryptoKey but cannot store it,
 * so the second attempt stores the key as bytes.
 * @param {Entry} entry @param {string} [seed] of the entry's key */
export async function keepKey(entry, seed = entry.seed) {
	let kept = await store(entry);
	if (!kept && entry.key && seed)
		kept = await store({ ...entry, key: { ...entry.key, secret: fromHex(seed) } });
	if (!kept) throw new Mistake("key.notKept");
	// Not awaited, because Firefox prompts the member.
	navigator.storage?.persist?.().catch(() => null);
	return kept;
}

/** Reads the entry again, because another tab may have changed or removed it.
 * @param {string} account @param {(entry: Entry) => Partial<Entry>} change */
export async function updateKey(account, change) {
	const entry = await findKey(account);
	if (entry) await keepKey({ ...entry, ...change(entry) });
}

/** @param {Partial<Entry>} [purpose] */
export async function newKey(purpose) {
	const seed = newSeed();
	const key = await keyFromSeed(seed);
	return keepKey({ account: key.account, key, seed, ...purpose });
}

/** Returns the key for an invitation or a replacement. A retry gets the same
 * key, because the network may already have recorded it.
 * @param {Purpose} purpose @param {string} account */
export async function keyFor(purpose, account) {
	const made = (await listKeys()).find(
		(each) => each[purpose] === account && !each.passkey,
	);
	return made ?? newKey({ [purpose]: account });
}

/** @param {string} account */
export const dropKey = (account) =>
	transact("readwrite", (keys) => keys.delete(account));

// Keys protected by a passkey. A key is derived from the passkey's secret, so it
// is available wherever the passkey is. Earlier releases also encrypted existing
// keys with that secret, and those keys can still be unlocked.
//
// Members' keys depend on the PRF input, both hash domains and the user handle.
// None of these may ever change.
import { concat, fromHex, toHex } from "../protocol/bytes.js";
import { hash } from "../protocol/hash.js";
import { accountOf, keyFromSeed } from "../protocol/keys.js";
import { possessionProof } from "../protocol/tx.js";
import { xsalsa20poly1305 } from "../vendor/ciphers/salsa.js";
import { access, privateSite } from "./access.js";
import { keepKey, listKeys, updateKey } from "./keyring.js";
import { Mistake } from "./mistake.js";
import { site } from "./site.js";
import { recall, remember } from "./storage.js";
import { askPasskey, makePasskey, randomBytes } from "./webauthn.js";

/** @import { Bytes } from "../protocol/bytes.js" */
/** @import { Entry, Passkey, Purpose } from "./keyring.js" */
/** @import { Phrase } from "./words.js" */

/** @typedef {{genesisHash: string, chainId: string}} Network */

// The first byte of the user handle tells another device what a passkey does.
const DERIVES = 1;
const WRAPS = 2;

/** Successors use the input of their first network, so that members keep their keys.
 * @param {Network} network */
const prfInput = (network) => `bcai-gov/passkey/1/${access.predecessors[0] ?? network.genesisHash}`;

/** @param {Bytes} secret */
const derive = (secret) => toHex(hash("bcai-gov/passkey-seed/1", secret));

/** The key or invitation that an entry was made for. @param {Partial<Entry>} entry */
const predecessorOf = (entry) => entry.invitation ?? entry.replaces ?? entry.succeeds;

/** Creates a passkey. A passkey overwrites another with the same user handle, so the
 * handle is random. Only the handle of a failed attempt is used again, which replaces
 * the useless passkey of that attempt. The label ends with the date and the handle's
 * last bytes, to distinguish passkeys.
 * @param {Network} network @param {string} name @param {string} [old] see `predecessorOf` */
async function make(network, name, old) {
	const slot = `passkey ${old}`;
	const user = fromHex(recall(slot) ?? toHex(concat([DERIVES], randomBytes(16))));
	remember(slot, null);
	const today = new Date().toLocaleDateString("sv");
	const label = [name, site.name || network.chainId, today, toHex(user.slice(-2))];
	try {
		return await makePasskey(prfInput(network), user, label.filter(Boolean).join(" · "));
	} catch (error) {
		if (old) remember(slot, toHex(user));
		throw error;
	}
}

/** Stores the entry without its key or seed. The proof of possession is made
 * now, because the lost-key page shows it without prompting for the passkey.
 * @param {Network} network @param {string} seed
 * @param {Partial<Entry> & {passkey: Passkey}} entry */
export async function keepLocked(network, seed, entry) {
	const key = await keyFromSeed(seed);
	await privateSite.parts?.signAhead(seed);
	const old = predecessorOf(entry);
	return keepKey({
		...entry,
		account: key.account,
		key: undefined,
		seed: undefined,
		savedSeed: undefined,
		proof: old && (await possessionProof(key, old, network.genesisHash)),
	});
}

/** @param {Network} network @param {string} name the member's, or empty
 * @param {Partial<Entry>} [purpose] */
export async function newDerivedKey(network, name, purpose = {}) {
	const { id, secret, isSynced } = await make(network, name, predecessorOf(purpose));
	return keepLocked(network, derive(secret), { ...purpose, passkey: { id, isSynced } });
}

/** Like `keyFor`, with a passkey. The passkey of an earlier attempt is
 * checked again: it may have been deleted, and the stored proof would still
 * bind the account to it.
 * @param {Network} network @param {string} name
 * @param {Purpose} purpose @param {string} account */
export async function derivedKeyFor(network, name, purpose, account) {
	const made = (await listKeys()).find(
		(each) => each[purpose] === account && each.passkey,
	);
	if (!made) return newDerivedKey(network, name, { [purpose]: account });
	await unlockSeed(network, made, "passkey.refusedSetup");
	return made;
}

/** Lets the member choose a passkey. `seed` is null if the passkey encrypts
 * an existing key.
 * @param {Network} network */
export async function choosePasskey(network) {
	const { id, user, secret, isSynced } = await askPasskey(prfInput(network), "passkey.refusedSignIn");
	return { passkey: { id, isSynced }, seed: user[0] === WRAPS ? null : derive(secret) };
}

/** @param {Bytes} secret @param {NonNullable<Passkey["wrapped"]>} wrapped */
function unwrap(secret, { nonce, box }) {
	try {
		return toHex(xsalsa20poly1305(hash("bcai-gov/passkey-wrap/1", secret), nonce).decrypt(box));
	} catch {
		throw new Mistake("passkey.wrong");
	}
}

/** @param {Network} network @param {Entry} entry one with a passkey
 * @param {Phrase} refused the error message for a cancelled prompt */
export async function unlockSeed(network, { account, passkey }, refused = "passkey.refused") {
	const { id, wrapped, isSynced: wasSynced } = /** @type {Passkey} */ (passkey);
	const { secret, isSynced } = await askPasskey(prfInput(network), refused, id);
	const seed = wrapped ? unwrap(secret, wrapped) : derive(secret);
	if (accountOf(seed) !== account) throw new Mistake("passkey.wrong");
	// The flag only controls a reminder, so a storage failure must not prevent signing.
	if (isSynced !== wasSynced)
		await updateKey(account, (held) => ({ passkey: held.passkey && { ...held.passkey, isSynced } }))
			.catch(() => null);
	await privateSite.parts?.signAhead(seed);
	return seed;
}

/** Returns an entry's signing key, prompting for its passkey if it has one.
 * @param {Network} network @param {Entry} entry */
export const signingKey = async (network, entry) =>
	entry.key ?? keyFromSeed(await unlockSeed(network, entry));

/** @param {Network} network @param {Entry} entry
 * @param {string} old the invitation or previous key that it was made for */
export const proofFor = async (network, entry, old) =>
	entry.proof ??
	possessionProof(await signingKey(network, entry), old, network.genesisHash);

// The read passes of this device's keys. A key that a passkey protects cannot sign
// without a prompt, so its passes are signed ahead whenever it is unlocked.
import { access } from "../lib/access.js";
import { adoptRootStorage } from "../lib/base.js";
import { listKeys } from "../lib/keyring.js";
import { heldInvitation, isKey } from "../lib/route.js";
import { chosenEntry, session } from "../lib/session.js";
import { recall, remember } from "../lib/storage.js";
import { keyFromSeed } from "../protocol/keys.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Key } from "../protocol/keys.js" */

/** @typedef {{pass: string, expiresMs: number}} Dated */

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** A site accepts a pass only during the 24 hours before it expires. */
const STEP_MS = 20 * HOUR_MS;
const AHEAD_MS = 30 * DAY_MS;
const FEED_DAYS = 365;

/** @param {string} account */
const storageName = (account) => `passes ${account}`;

/** @param {string} account @returns {{site: Dated[], feed: Dated} | null} */
const signedAhead = (account) => recall(storageName(account));

/** @param {Key} key @param {number} expiresMs @param {"site" | "feed"} scope */
const dated = async (key, expiresMs, scope) => ({
	pass: await access.sign(key, expiresMs, scope),
	expiresMs,
});

/** The pass stays the same for a day, and so do the addresses that contain it.
 * @param {Key} key */
const signFeedPass = (key) =>
	dated(key, (Math.floor(access.now() / DAY_MS) + FEED_DAYS) * DAY_MS, "feed");

/** @param {string} seed of a key that has just been unlocked */
export async function signAhead(seed) {
	const key = await keyFromSeed(seed);
	const now = access.now();
	const site = await Promise.all(
		Array.from({ length: AHEAD_MS / STEP_MS }, (_, i) =>
			dated(key, now + (i + 1) * STEP_MS, "site"),
		),
	);
	remember(storageName(key.account), { site, feed: await signFeedPass(key) });
}

/** @param {Pick<Entry, "account" | "key">} entry */
export async function passOf({ account, key }) {
	if (key) return access.sign(key);
	const soon = access.now() + HOUR_MS;
	return signedAhead(account)?.site.find(({ expiresMs }) => expiresMs > soon)?.pass;
}

/** The passes of the key in use and of this tab's invitation, and of the keys that were
 * made to succeed them, because access passes to a successor in the middle of a request.
 * Other members' keys on the device are not used. */
export async function passes() {
	if (!isSecureContext) return [];
	if (!recall("network")) adoptRootStorage(access.genesisHash);
	const keys = await listKeys();
	const entry = chosenEntry(keys);
	const [seed] = heldInvitation();
	const invitation = isKey(seed) ? await keyFromSeed(seed) : undefined;
	const readers = new Set([
		...keys.filter((each) => each === entry),
		...keys.filter((each) => entry && each.succeeds === entry.account),
		...(invitation ? [{ account: invitation.account, key: invitation }] : []),
		...keys.filter((each) => invitation && each.invitation === invitation.account),
	]);
	return (await Promise.all([...readers].map(passOf))).flatMap((pass) => pass ?? []);
}

/** The pass for the addresses of the feed and the calendar. */
export async function feedPass() {
	const { entry, me } = session;
	if (!entry || (!me && heldInvitation().length)) return undefined;
	return entry.key ? signFeedPass(entry.key) : signedAhead(entry.account)?.feed;
}

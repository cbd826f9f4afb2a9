// Removal of a members-only site's data from this device, together with a key.
import { scoped } from "../lib/base.js";
import { heldInvitations } from "../lib/invitations.js";
import { listKeys } from "../lib/keyring.js";
import { canNotify, stopNotifying } from "../lib/notify.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";

/** These items reveal nothing about the community. A deposit's record prevents a second
 * deposit. Names that begin with a slash belong to a site under another path. */
const KEPT = /^(language$|network$|shares-root$|deposit\/|\/)/;
const OF_AN_ACCOUNT = /^\w+ [0-9a-f]{64}/;

const tabs = new BroadcastChannel(scoped("sign-out"));

/** @param {Storage} storage @param {string} account
 * @param {boolean} everything also the items that belong to no account */
function clear(storage, account, everything) {
	const prefix = scoped("");
	for (const name of Object.keys(storage)) {
		const item = name.slice(prefix.length);
		if (!name.startsWith(prefix) || KEPT.test(item)) continue;
		if (item.includes(account) || (everything && !OF_AN_ACCOUNT.test(item)))
			storage.removeItem(name);
	}
}

/** A reload also discards the pass and the data in memory.
 * @param {{account: string, everything: boolean}} removal */
function leave({ account, everything }) {
	clear(sessionStorage, account, everything);
	if (everything) location.reload();
}

tabs.onmessage = (/** @type {MessageEvent<string>} */ { data }) =>
	leave({ account: data, everything: data === session.entry?.account });

/** Removing a key that is not in use, such as a replaced key, is no sign-out.
 * @param {string} account */
const isInUse = (account) => account === session.entry?.account;

/** @param {string} account */
export const signOutWarning = (account) =>
	isInUse(account) && Object.keys(heldInvitations()).length > 0
		? t("private.invitationsGo")
		: "";

/** @param {string} account whose key has been removed from the keyring */
export async function signOut(account) {
	const everything = isInUse(account) || !(await listKeys()).length;
	if (everything && canNotify()) await stopNotifying().catch(() => null);
	clear(localStorage, account, everything);
	tabs.postMessage(account);
	leave({ account, everything });
}

// Browser storage for settings and unsent texts. Failures are ignored, because
// the app works without it. Keys must not be lost silently, so they are stored
// by keyring.js.
import { scoped } from "./base.js";

/** @typedef {"localStorage" | "sessionStorage"} Place */

/** The name under which an account's current deposit is stored.
 * @param {string} genesisHash @param {string} account */
export const depositName = (genesisHash, account) => `deposit/${genesisHash}/${account}`;

/** The name under which a tab stores a registrar's pass for the list of people.
 * @param {string | undefined} account */
export const deskPassName = (account) => `desk ${account}`;

/** @param {string} name @param {Place} place @returns {any} */
export function recall(name, place = "localStorage") {
	try {
		return JSON.parse(window[place].getItem(scoped(name)) ?? "null");
	} catch {
		return null;
	}
}

/** @param {string} name @param {unknown} value null forgets
 * @param {Place} place */
export function remember(name, value, place = "localStorage") {
	try {
		if (value === null) window[place].removeItem(scoped(name));
		else window[place].setItem(scoped(name), JSON.stringify(value));
	} catch {
		// Storage is full or switched off.
	}
}

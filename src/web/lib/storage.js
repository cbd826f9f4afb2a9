// Settings and unsent texts. A browser may refuse to keep them, and the app
// works without. Keys must not be lost silently, so they are in keyring.js.

/** @typedef {"localStorage" | "sessionStorage"} Place */

/** @param {string} name @param {Place} place @returns {any} */
export function recall(name, place = "localStorage") {
	try {
		return JSON.parse(window[place].getItem(name) ?? "null");
	} catch {
		return null;
	}
}

/** @param {string} name @param {unknown} value null forgets
 * @param {Place} place */
export function remember(name, value, place = "localStorage") {
	try {
		if (value === null) window[place].removeItem(name);
		else window[place].setItem(name, JSON.stringify(value));
	} catch {
		// Storage is full or switched off.
	}
}

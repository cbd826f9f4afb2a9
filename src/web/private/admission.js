// The record that a members-only site has admitted this device.
import { access, privateSite } from "../lib/access.js";
import { failedImport } from "../lib/on-demand.js";
import { session } from "../lib/session.js";
import { loadSite } from "../lib/site.js";
import { recall, remember } from "../lib/storage.js";

/** @import { Entry } from "../lib/keyring.js" */

/** The site gives the same refusal before a recovery takes effect and after the
 * membership ends, so the device records that a key has had access.
 * @param {Entry | undefined} entry */
export const wasAdmitted = (entry) => Boolean(recall(`admitted ${entry?.account}`));

let hasMembersSettings = false;

/** Call whenever the site has admitted this device. */
export async function unlock() {
	const { entry, me } = session;
	privateSite.isLocked = false;
	remember("private", true);
	if (me && entry?.replaces) remember(`admitted ${entry.account}`, true);
	if (!hasMembersSettings) await loadSite(access);
	hasMembersSettings = true;
}

/** The entrance is loaded on demand, because members rarely see it.
 * @param {import("../lib/route.js").Route} route @param {Error} refusal */
export async function lockedPage(route, refusal) {
	hasMembersSettings = false;
	return (await import("./locked.js").catch(failedImport)).entrancePage(route, refusal);
}

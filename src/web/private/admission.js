// The record that a members-only site has admitted this device.
import { access, privateSite } from "../lib/access.js";
import { failedImport } from "../lib/on-demand.js";
import { session } from "../lib/session.js";
import { loadSite, site } from "../lib/site.js";
import { recall, remember } from "../lib/storage.js";

/** @import { Entry } from "../lib/keyring.js" */

/** The site gives the same refusal before a recovery takes effect and after the
 * membership ends, so the device records that a key has had access.
 * @param {Entry | undefined} entry */
export const wasAdmitted = (entry) => Boolean(recall(`admitted ${entry?.account}`));

/** Whether the key has had access while its recovery was pending. The site reports no reason when that access ends.
 * @param {Entry} entry */
export const wasApproved = (entry) => Boolean(recall(`approved ${entry.account}`));

let hasMembersSettings = false;

/** Whether a response has the headers of a members-only site. @param {Headers | null} headers */
const isConfidential = (headers) =>
	headers?.get("X-Robots-Tag") === "noindex" && headers.get("Cache-Control") === "private, no-store";

/** Lets a device that was admitted before sign a pass for its first request. The site may
 * have become public since, so only its response decides whether it is private. */
export async function resume() {
	access.clockOffsetMs = Number(recall("private").clockOffsetMs) || 0;
	// The next request repeats a failed step, and reports it.
	access.pass = (await access.passes().catch(() => []))[0] ?? "";
	const headers = access.pass ? await loadSite(access) : null;
	hasMembersSettings = isConfidential(headers);
	const date = (hasMembersSettings ? headers : await loadSite())?.get("Date");
	if (date) access.clockOffsetMs = Date.parse(date) - Date.now() || 0;
	access.isPrivate ||= hasMembersSettings || site.access === "members";
	if (access.isPrivate) return;
	access.pass = "";
	remember("private", null);
}

/** Call whenever the site has admitted this device. */
export async function unlock() {
	const { entry, me, pending } = session;
	privateSite.isLocked = false;
	remember("private", { clockOffsetMs: access.clockOffsetMs });
	if ((me || pending) && entry?.replaces) remember(`${me ? "admitted" : "approved"} ${entry.account}`, true);
	if (!hasMembersSettings) await loadSite(access);
	hasMembersSettings = true;
}

/** The entrance is loaded on demand, because members rarely see it.
 * @param {import("../lib/route.js").Route} route @param {Error} refusal */
export async function lockedPage(route, refusal) {
	hasMembersSettings = false;
	return (await import("./locked.js").catch(failedImport)).entrancePage(route, refusal);
}

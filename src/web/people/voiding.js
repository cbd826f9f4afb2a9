// The withdrawal and replacement of invitation links, and the address changes that need them.
import { confirmed } from "../lib/confirmed.js";
import { forgetInvitations, heldInvitations, invite } from "../lib/invitations.js";
import { findMember, hasListVotes, noneIf, session } from "../lib/session.js";
import { isMailed, mailRequest, rowOf } from "./addresses.js";
import { INVITATIONS_MAX } from "./comparison.js";
import { forgetMembers, isUsable } from "./directory.js";
import { giveLinks, isInEffect } from "./new-links.js";
import { changeRoster } from "./roster.js";

/** @import { Key } from "../protocol/keys.js" */
/** @import { Entry } from "./directory.js" */
/** @import { Contact } from "./roster.js" */
/** `entries` have their new links, of which `needsApproval` means that they do not work yet.
 * It is empty if the withdrawal of the old links needs approval first.
 * @typedef {{entries: Entry[], needsApproval: boolean}} Replaced */

/** Deletes the rows from the site's list and from this device. @param {Key} key @param {string[]} invitations */
export async function forgetRows(key, invitations) {
	await changeRoster(key, invitations.map((each) => [each, null]));
	forgetInvitations(invitations);
}

/** A row that stays, because an approval is missing or the site fails, is listed with the former members.
 * @param {Key} key @param {Entry[]} entries @returns whether the withdrawal has taken effect */
export async function withdraw(key, entries) {
	const keys = entries.map(({ account }) => account).sort();
	if (keys.length === 0) return true;
	await confirmed(await session.client.send(key, { register_act: { kind: "withdraw", keys } }));
	forgetMembers();
	const isDone = (await findMember(keys[0]))?.state === "withdrawn";
	if (isDone) await forgetRows(key, entries.map((entry) => entry.row)).catch(() => null);
	return isDone;
}

/** Replaces the invitations by others, with new accounts.
 * @param {Key} key @param {Entry[]} entries @param {boolean} keepsCells of a single entry's row in this device's list
 * @returns {Promise<Replaced>} */
async function reinvite(key, entries, keepsCells) {
	// While an old link works, a new link could give a second vote.
	if (!(await withdraw(key, entries)) && entries.some(isUsable)) return { entries: [], needsApproval: true };
	const rows = entries.map(({ label, contact, held }) =>
		keepsCells && held?.cells.size ? held.cells : new Map([["Name", label], ["Email", contact?.address ?? ""]]));
	const people = entries.map(({ label }, i) => ({ line: i + 1, label, name: label, cells: [...rows[i].values()] }));
	const keys = await invite(key, { columns: [...rows[0].keys()], people }, 0).finally(forgetMembers);
	const stored = heldInvitations();
	const invited = entries.map(({ label, contact }, i) => {
		const account = keys[i];
		const held = { label, link: stored[account].link, text: "", cells: rows[i] };
		return { account, row: account, state: "invited", label, contact, held };
	});
	return { entries: invited, needsApproval: !(await isInEffect(invited[0])) };
}

/** Voids the links, and gives each person a new link. With member protection they keep their accounts.
 * @param {Key} key @param {Entry[]} entries @param {boolean} keepsCells @returns {Promise<Replaced>} */
async function replaceLinks(key, entries, keepsCells) {
	if (!(await hasListVotes())) return reinvite(key, entries, keepsCells);
	const waiting = entries.flatMap((entry) => (entry.renewal ? { ...entry, ...entry.renewal } : []));
	// An invitation that expired before member protection began gets no new link.
	const given = await giveLinks(key, entries.filter(({ renewal }) => !renewal)).catch(noneIf("invitation_void"));
	if (!given) return reinvite(key, entries, keepsCells);
	const renewed = [...waiting, ...given];
	return { entries: renewed, needsApproval: !(await isInEffect(renewed[0])) };
}

/** Gives one person a new link, which is not mailed. @param {Key} key @param {Entry} entry */
export async function renewLink(key, entry) {
	const replaced = await replaceLinks(key, [{ ...entry, renewal: undefined }], true);
	await changeRoster(key, replaced.entries.flatMap((each) =>
		each.row !== entry.row && each.contact ? [rowOf(each, { ...each.contact, name: each.label })] : []));
	return replaced;
}

/** Whether the person's link has gone to an address other than `address`. That may be a stranger's,
 * who could join with the link. No invitation is mailed before its approval.
 * @param {Entry} entry @param {string} address */
export const needsNewLink = (entry, address) =>
	entry.state === "invited" && isUsable(entry) && entry.contact?.address.toLowerCase() !== address.toLowerCase() &&
	(isMailed(entry) || Boolean(entry.held?.isSent));

/** Stores the new contacts of people for whom `needsNewLink` is true. The links are voided first,
 * so that the list still shows the old address after an interruption, and a second attempt voids them.
 * @param {Key} key @param {{entry: Entry, after: Contact}[]} changes @param {boolean} canMail whether the site has a mail account
 * @returns {Promise<"saved" | "people.linksLater" | "people.renewLater">} the phrase for the outcome */
export async function correctAddresses(key, changes, canMail) {
	const corrected = changes.map(({ entry, after }) => ({ ...entry, label: after.name, contact: after }));
	/** @type {Awaited<ReturnType<typeof correctAddresses>>} */
	let outcome = "saved";
	for (let at = 0; at < corrected.length; at += INVITATIONS_MAX) {
		const some = corrected.slice(at, at + INVITATIONS_MAX);
		const { entries, needsApproval } = await replaceLinks(key, some, false);
		await changeRoster(key, (entries.length > 0 ? entries : some).map((entry) =>
			entries.length > 0 && canMail && entry.contact?.address ? mailRequest(entry) : rowOf(entry, /** @type {Contact} */ (entry.contact))));
		if (needsApproval) outcome = entries.length > 0 ? "people.linksLater" : "people.renewLater";
	}
	return outcome;
}

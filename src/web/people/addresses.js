// The email addresses in the site's list, which get the notices.
import { isMail, mailsIn } from "../lib/mail-addresses.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { t } from "../lib/words.js";
import { action, input, readText } from "../parts/form.js";
import { FORMER } from "./directory.js";
import { changeRoster, unlockDesk } from "./roster.js";

/** @import { Entry } from "./directory.js" */
/** @import { Change, Contact, Roster } from "./roster.js" */

const ADDRESS_BYTES = 254;

/** @param {Entry} entry */
export const addressInput = ({ contact }) =>
	input("address", { inputmode: "email", value: contact?.address, "data-transient": true });

/** @param {HTMLInputElement} control @param {boolean} isRequired */
export function readAddress(control, isRequired) {
	const text = readText(control, ADDRESS_BYTES, isRequired);
	const found = mailsIn(text);
	if (text && (found.length !== 1 || !isMail(text))) throw new Mistake("mail.oneAddress", {}, control);
	return found[0] ?? "";
}

/** @param {Entry} entry @param {Contact} contact @returns {Change} */
export const rowOf = ({ row, index }, { name, address, language }) => [row, { name, address, language, index }];

/** @param {Pick<Entry, "contact">} entry */
export const isMailed = ({ contact }) => ["queued", "sent"].includes(contact?.mail ?? "");

/** The row that requests a mail with the entry's current link.
 * @param {Entry} entry @param {string} [address] in place of the listed address @returns {Change} */
export const mailRequest = ({ account, row, label, contact, held }, address) => [row, {
	name: label,
	address: address ?? contact?.address ?? "",
	language: contact?.language,
	link: account === row ? undefined : account,
	seed: held?.link.match(/#\/join\/(\w+)/)?.[1],
	send: true,
}];

/** The step for addresses that only this device has. @param {Entry[]} entries @param {Roster} roster */
export function shareAddresses(entries, { people, isLocked, failure }) {
	const rows = entries.flatMap((entry) =>
		entry.contact?.address && !people[entry.row] && ![...FORMER, "withdrawn"].includes(entry.state)
			? [rowOf(entry, entry.contact)]
			: []);
	return !isLocked && !failure && rows.length > 0 &&
		action("share", t("mail.share", { count: rows.length }), async () => {
			await changeRoster(await unlockDesk(), rows);
			reload(t("saved"));
		});
}

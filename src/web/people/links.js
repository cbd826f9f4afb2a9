// The ways in which a registrar hands out, renews and withdraws invitations.
import { qrCode } from "../desk/qr.js";
import { saveCsv } from "../lib/csv.js";
import { fill, h } from "../lib/dom.js";
import { forgetInvitations, heldInvitations, markSent } from "../lib/invitations.js";
import { go, reload } from "../lib/route.js";
import { hasListVotes } from "../lib/session.js";
import { communityName } from "../lib/site.js";
import { t } from "../lib/words.js";
import { showOwnAct } from "../parts/acts.js";
import { badge, button, fold, linkButton, notice, quiet, row, said } from "../parts/basics.js";
import { action, field, form, submit } from "../parts/form.js";
import { KEY_HEADER } from "../parts/invite-review.js";
import { problem } from "../parts/problem.js";
import { shareBox } from "../parts/share.js";
import { pause } from "../protocol/http.js";
import { addressInput, isMailed, mailRequest, readAddress, rowOf } from "./addresses.js";
import { contactOf } from "./contact.js";
import { isUsable } from "./directory.js";
import { changeRoster, readRoster, unlockDesk } from "./roster.js";
import { correctAddresses, needsNewLink, renewLink, withdraw } from "./voiding.js";

/** @import { Entry } from "./directory.js" */
/** @import { Contact, Delivery, Roster } from "./roster.js" */

const TONES = { queued: "info", sent: "good", failed: "bad" };
const POLL_MS = 1500;
const POLL_MAX_MS = 60_000;

/** @param {Roster} roster */
export function rosterNotice({ isLocked, failure, sender }) {
	if (isLocked) return action("unlock", t("people.unlock"), () => unlockDesk().then(() => reload()));
	if (failure) return fold(t("people.noRoster"), problem(failure));
	return sender === "stopped" && notice("info", t("mail.stopped"));
}

/** The cause of a delay concerns the operator, for whom `bcai-gov mail status` reports it.
 * @param {Delivery} delivery */
const deliveryWords = ({ mail, reply } = {}) => [
	mail && badge(TONES[mail], t(`mail.${mail}`)),
	reply && h("small", "", mail === "queued" ? t("mail.delayed") : said(reply)),
];

/** @param {Entry} entry */
export function mailState(entry) {
	const { contact } = entry;
	if (contact?.problem) return h("span", "", deliveryWords({ mail: "failed", reply: contact.problem }));
	return isUsable(entry) && contact?.mail && h("span", { "data-mail": entry.row }, deliveryWords(contact));
}

/** The roster that is being followed. @type {Roster | undefined} */
let followed;

/** Updates the page's `mailState` elements while any of them is queued. @param {Roster} roster */
export async function followMail(roster) {
	followed = roster;
	for (let ms = POLL_MS; ; ms = Math.min(ms * 1.3, POLL_MAX_MS)) {
		await pause(ms);
		if (followed !== roster || !location.hash.startsWith("#/people")) return;
		if (document.hidden || !document.querySelector("[data-mail] .info")) continue;
		for (const [key, { mail, reply }] of Object.entries((await readRoster()).people))
			Object.assign(roster.people[key] ?? {}, { mail, reply });
		for (const each of document.querySelectorAll("[data-mail]"))
			fill(each, deliveryWords(roster.people[each.getAttribute("data-mail") ?? ""]));
	}
}

/** @param {Entry[]} entries @param {string} [address] in place of the listed address */
async function sendMail(entries, address) {
	await changeRoster(await unlockDesk(), entries.map((entry) => mailRequest(entry, address)));
	reload(t("mail.requested", { count: entries.length }));
}

/** The one-step way to send the link, if there is one. @param {Entry} entry @param {Roster} roster */
export function sendButton(entry, { sender, isLocked }) {
	const { contact, held } = entry;
	if (!isUsable(entry) || !contact || isLocked) return null;
	if (sender !== "none" && contact.address && (held || contact.mail))
		return action("send", t("mail.send"), () => sendMail([entry]));
	// A link that went to a wrong address cannot be voided before its approval.
	if (!held || entry.state === "unapproved") return null;
	const subject = t("slip.invited", { network: communityName() });
	const [to, title, body] = [contact.address, subject, `${subject}\r\n\r\n${held.link}\r\n`].map(encodeURIComponent);
	const element = h("a", { class: "button", href: `mailto:${to.replace("%40", "@")}?subject=${title}&body=${body}` }, t("mail.send"));
	element.onclick = () => {
		held.isSent = true;
		markSent(entry.account);
	};
	return element;
}

/** @param {Entry} entry @param {string} address @returns {Contact} */
const withAddress = ({ label, contact }, address) => ({ name: contact?.name ?? label, language: contact?.language, address });

/** @param {Entry} entry @param {string} address @param {boolean} canMail */
async function correct(entry, address, canMail) {
	if (!confirm(t("people.withdrawSure"))) return;
	const outcome = await correctAddresses(await unlockDesk(), [{ entry, after: withAddress(entry, address) }], canMail);
	showWaiting(entry, t(outcome));
}

/** The person may now have another account. @param {Entry} entry @param {string} message */
const showWaiting = ({ label, account }, message) =>
	go(`/people?${new URLSearchParams({ show: "waiting", search: label || account })}`, message);

/** @param {Entry} entry */
function addressForm(entry) {
	const control = addressInput(entry);
	return form("address", field(t("mail.address"), control), submit(t("mail.sendThere"), ""), () => {
		const address = readAddress(control, true);
		return needsNewLink(entry, address) ? correct(entry, address, true) : sendMail([entry], address);
	});
}

/** Changes the address without mailing a link. @param {Entry} entry */
export function contactForm(entry) {
	const control = addressInput(entry);
	return form("address", field(t("mail.address"), control), submit(t("save"), ""), async () => {
		const address = readAddress(control, false);
		if (needsNewLink(entry, address)) return correct(entry, address, false);
		await changeRoster(await unlockDesk(), [rowOf(entry, withAddress(entry, address))]);
		return reload(t("saved"));
	});
}

/** @param {Entry} entry */
async function renew(entry) {
	const { entries: [renewed], needsApproval } = await renewLink(await unlockDesk(), entry);
	if (!renewed) return reload(t("people.renewLater"));
	if (renewed.row !== entry.row) return showWaiting(renewed, t("saved"));
	return needsApproval ? showOwnAct() : go(`/people/${entry.row}`, t("saved"));
}

/** @param {Entry} entry @param {Roster} roster */
export function invitationActions(entry, { sender, isLocked, failure }) {
	const held = isUsable(entry) && entry.held;
	const buttons = [submit(t("people.renew"), entry.state === "expired" ? "primary" : "", "renew"), submit(t("registrar.withdraw"), "danger")];
	return [
		held && h("div", "person-code", qrCode(held.link, t("link"))),
		sender !== "none" && (held || (isUsable(entry) && isMailed(entry)))
			? addressForm(entry)
			: !isLocked && !failure && contactForm(entry),
		held && shareBox(t("link"), held.link),
		held && row(linkButton(`/people/slips/${entry.account}`, t("people.print"))),
		!held && isUsable(entry) && quiet(t("people.elsewhere")),
		entry.state === "unapproved" && row(linkButton(`/act/${entry.invited_act}`, t("actState.open"))),
		["invited", "expired"].includes(entry.state) &&
			form("withdraw", null, buttons, async ({ value }) => {
				if (isUsable(entry) && !confirm(t("people.withdrawSure"))) return;
				if (!value && (await hasListVotes()) && !isUsable(entry) && !confirm(t("people.unlistSure"))) return;
				if (value) await renew(entry);
				else await withdraw(await unlockDesk(), [entry]).then(() => reload(t("saved")));
			}),
	];
}

/** This device's entries come first, in the order of its lists. @param {Entry[]} entries */
export function inListOrder(entries) {
	const order = new Map(Object.keys(heldInvitations()).map((key, i) => [key, i]));
	const place = (/** @type {Entry} */ { invitation }) => order.get(invitation ?? "") ?? order.size;
	return [...entries].sort((a, b) => place(a) - place(b));
}

/** Whether the site has another name or address than the row from which this device invited the person.
 * @param {Entry} entry */
function isCorrected({ held, contact }) {
	const first = held && contactOf(held);
	return Boolean(first && contact && (first.name !== contact.name || first.address !== contact.address));
}

/** Saves the lists' columns with the links, or with the public keys for a review.
 * @param {Entry[]} entries @param {boolean} withLinks */
function saveList(entries, withLinks) {
	const titles = new Set(entries.map(({ held }) => JSON.stringify([...(held?.cells.keys() ?? [])])));
	/** Lists with different headers have only names and addresses in common, and an outdated row
	 * would send the link to an old address. @type {string[]} */
	const columns = titles.size === 1 && !entries.some(isCorrected) ? JSON.parse([...titles][0]) : [];
	saveCsv(withLinks ? "invitations.csv" : "review.csv", [
		[...(columns.length > 0 ? columns : ["Name", "Email"]), withLinks ? "invitation_link" : KEY_HEADER],
		...inListOrder(entries).map(({ held, contact, invitation }) => [
			...(held && columns.length > 0 ? held.cells.values() : [contact?.name ?? "", contact?.address ?? ""]),
			(withLinks ? held?.link : invitation) ?? "",
		]),
	]);
}

/** The step for everybody who has not been mailed yet. @param {Entry[]} entries @param {Roster} roster */
export function mailAll(entries, { sender }) {
	const unsent = entries.filter((entry) => entry.held && entry.contact?.address && !entry.contact.mail && isUsable(entry));
	return sender !== "none" && unsent.length > 0 &&
		action("mail-all", t("mail.all", { count: unsent.length }), () => sendMail(unsent), "primary");
}

/** @param {Entry[]} entries */
export function listTools(entries) {
	const listed = entries.filter(({ contact, state }) => contact && state !== "withdrawn");
	const mine = listed.filter(({ held }) => held);
	function forget() {
		if (!confirm(t("registrar.forgetSure"))) return;
		forgetInvitations(Object.keys(heldInvitations()));
		reload();
	}
	return listed.length > 0 && fold(
		t("people.tools"),
		mine.length > 0 && quiet(t("people.links")),
		row(
			mine.some(isUsable) && linkButton("/people/slips", t("slips.title")),
			mine.length > 0 && button(t("saveCsv"), () => saveList(mine, true)),
			button(t("review.save"), () => saveList(listed, false)),
			mine.length > 0 && button(t("people.forget"), forget, "danger"),
		),
	);
}

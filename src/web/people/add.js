// The page that invites the new people of a list, after a preview.
import { fill, h } from "../lib/dom.js";
import { invite, isRetry } from "../lib/invitations.js";
import { Mistake } from "../lib/mistake.js";
import { describePerson, readInvitees, readLayout } from "../lib/people.js";
import { ROLES } from "../lib/people-columns.js";
import { go } from "../lib/route.js";
import { hasListVotes, session } from "../lib/session.js";
import { LANGUAGES, rich, t } from "../lib/words.js";
import { fold, notice, quiet, said } from "../parts/basics.js";
import { field, form, input, readTime, submit, textarea, tick } from "../parts/form.js";
import { ColumnChoice } from "../parts/list-columns.js";
import { LIST_SIZE_MAX, listFile, listProblem, noteList } from "../parts/list-input.js";
import { missingRows } from "./addresses.js";
import { contactOf, isLanguageTitle, mistypedMail } from "./contact.js";
import { forgetMembers, FORMER, readDirectory, WAITING } from "./directory.js";
import { rosterNotice, withdraw } from "./links.js";
import { nameKey, pairRows } from "./matching.js";
import { giveLinks } from "./new-links.js";
import { changeRoster, readRoster, unlockDesk } from "./roster.js";

/** @import { Layout } from "../lib/people.js" */
/** @import { Note } from "../lib/sheet.js" */
/** @import { Entry } from "./directory.js" */
/** @import { Contact, Roster } from "./roster.js" */

const INVITATIONS_MAX = 1000;

/** @param {Layout} layout */
function readRows(layout) {
	const list = readInvitees(layout);
	const rows = list.people.map((person) => {
		const cells = new Map(list.columns.map((title, i) => [title, person.cells[i] ?? ""]));
		const contact = contactOf({ label: person.label, cells });
		const mistyped = mistypedMail(cells, contact.address);
		return { ...person, contact, mistyped, name: person.name && contact.name, text: describePerson(person) };
	});
	return { ...list, rows };
}

/** Whether a paired row could be a namesake, or a relative with the same address.
 * @param {Contact} listed @param {Entry} entry */
const differs = ({ name, address }, { contact }) =>
	contact &&
	(nameKey(name) !== nameKey(contact.name) ||
		(address && contact.address && address.toLowerCase() !== contact.address.toLowerCase()));

/** Selects the people who need a link.
 * @param {Layout} layout @param {Entry[]} entries @param {boolean} readmits former members */
function compare(layout, entries, readmits) {
	const list = readRows(layout);
	const pairs = pairRows(list.rows, entries);
	const needing = ["new", "expired", ...(readmits ? FORMER : [])];
	const wanted = list.rows.filter((row) => needing.includes(pairs.get(row)?.state ?? "new"));
	const people = wanted.slice(0, INVITATIONS_MAX);
	const known = [...pairs].filter(([, { state }]) => !needing.includes(state));
	const paired = new Set(pairs.values());
	const isUnknown = (/** @type {Entry} */ entry) =>
		!entry.contact && !paired.has(entry) &&
		(WAITING.includes(entry.state) || (entry.state === "member" && (entry.invitation || !entry.name)));
	/** @type {Note[]} */
	const similar = known.flatMap(([{ line, contact }, entry]) =>
		differs(contact, entry) ? { phrase: "list.similar", line, value: entry.label } : []);
	const lines = new Set(people.map(({ line }) => line));
	return {
		...list,
		people,
		known,
		skipped: [...list.skipped, ...similar],
		doubts: list.doubts.filter(({ phrase, line }) => lines.has(line) || !phrase.startsWith("list.same")),
		later: wanted.length - people.length,
		expired: people.flatMap((row) => pairs.get(row) ?? []).filter(({ state }) => state === "expired"),
		unlisted: people.filter((row) => pairs.get(row)?.state !== "expired"),
		former: [...paired].filter(({ state }) => FORMER.includes(state)).length,
		unknown: people.length && entries.filter((entry) => isUnknown(entry) && entry.account !== session.me?.account).length,
	};
}

/** @typedef {ReturnType<typeof compare>} List */

/** Exactly the data that the server will store. @param {Contact} contact */
const describeContact = ({ name, address, language }) =>
	[name, address !== name && address, Object.entries(LANGUAGES).find(([code]) => code === language)?.[1]].filter(Boolean).join(" · ");

/** @param {Layout} layout */
function layoutNotes({ table: { header, isRecipients }, options }) {
	const read = ROLES.map((role) => header.at[role]);
	const others = options.filter(({ index, title }) => !read.includes(index) && !isLanguageTitle(title));
	return [
		header.line === 0 && quiet(t(isRecipients ? "list.recipients" : "list.noHeader")),
		others.length > 0 && quiet(rich("list.unused", { value: said(others.map(({ index, title }) => title || index + 1).join(", ")) })),
	];
}

/** @param {Layout} layout @param {List} list */
const preview = (layout, { people, skipped, doubts, known, expired, later, unknown }) => [
	h("h2", { id: "invitees" }, t("list.preview", { count: people.length })),
	known.length > 0 && quiet(t("list.known", { count: known.length })),
	expired.length > 0 && quiet(t("list.renewed", { count: expired.length })),
	later > 0 && notice("info", t("list.later", { count: later })),
	layoutNotes(layout),
	people.length > 0 &&
		h(
			"ol",
			{ class: "invitees", tabindex: 0, "aria-labelledby": "invitees" },
			people.map(({ line, contact }) => h("li", { value: line }, said(describeContact(contact)))),
		),
	noteList("info", skipped),
	noteList("warn", doubts),
	noteList("warn", people.flatMap(({ line, mistyped: value }) => (value ? { phrase: "list.badMail", line, value } : []))),
	unknown > 0 && notice("warn", t("list.unknown", { count: unknown })),
];

/** @param {List} list */
const isDoubtful = ({ doubts, unknown }) => doubts.length + unknown > 0;

/** The list's controls and its preview, which follows every change. @param {Entry[]} entries */
function listField(entries) {
	const text = textarea("labels", 6);
	const [confirmed, readmit] = ["confirmed", "readmit"].map((name) => h("input", { type: "checkbox", name }));
	const shown = h("div", { id: "list-preview", class: "stack", "data-transient": true });
	const columns = new ColumnChoice(() => {
		confirmed.checked = false;
		update();
	});
	/** Returns null for a list that is refused. */
	function update() {
		/** A wrong column can be the reason for a refusal. @type {Layout | undefined} */
		let layout;
		try {
			if (text.value.length > LIST_SIZE_MAX) throw new Mistake("list.tooLarge");
			columns.follow(text.value);
			layout = readLayout(text.value, columns);
			const list = compare(layout, entries, readmit.checked);
			fill(
				shown,
				columns.controls(layout, layout.guesses.length > 0),
				text.value.trim() && preview(layout, list),
				list.former > 0 && tick(readmit, t("list.readmit", { count: list.former })),
				isDoubtful(list) && h("div", "field", tick(confirmed, t("list.confirm"))),
			);
			return list;
		} catch (error) {
			fill(shown, layout && columns.controls(layout, true), h("div", { role: "alert" }, listProblem(error)));
			return null;
		}
	}
	function read(fresh = entries) {
		entries = fresh;
		const list = update();
		if (!list) throw new Mistake("list.correct", {}, text);
		if (list.rows.length === 0) throw new Mistake("form.empty", {}, text);
		if (isDoubtful(list) && !confirmed.checked) throw new Mistake("list.confirmFirst", {}, confirmed);
		return list;
	}
	text.oninput = readmit.oninput = ({ target }) => {
		confirmed.checked = false;
		update();
		if (target === readmit) readmit.focus();
	};
	const file = listFile(t("list.file"), (content) => {
		text.value = content;
		text.dispatchEvent(new Event("input", { bubbles: true }));
	});
	return { elements: [field(t("registrar.whom"), text, t("people.whomHint")), file, shown], read };
}

/** @param {ReturnType<typeof listField>} control @param {number} expiresMs */
async function add(control, expiresMs) {
	let list = control.read();
	const key = await unlockDesk();
	const roster = await readRoster();
	forgetMembers();
	if (!isRetry(list)) {
		// Another registrar may have added the same people since the preview.
		list = control.read(await readDirectory(roster));
		if (await hasListVotes()) {
			await giveLinks(key, list.expired, expiresMs);
			list = { ...list, people: list.unlisted };
		} else {
			// An expired invitation can count for the quorum until it is withdrawn.
			await withdraw(key, list.expired);
		}
	}
	const { people } = list;
	const keys = people.length > 0 ? await invite(key, list, expiresMs).finally(forgetMembers) : [];
	/** @type {[string, Contact][]} */
	const rows = keys.map((invitation, i) => [invitation, people[i].contact]);
	const note = await changeRoster(key, [...rows, ...missingRows(list.known, roster)]).then(
		() => (list.later > 0 ? t("list.later", { count: list.later }) : ""),
		() => t("people.unshared"),
	);
	go("/people", `${t("people.added", { count: keys.length })} ${note}`);
}

/** @param {Roster} roster */
export async function addPage(roster) {
	const heading = h("h1", "", t("people.add"));
	const entries = await readDirectory(roster);
	if (roster.isLocked && entries.some(({ invitation, held }) => invitation && !held))
		return [heading, rosterNotice(roster)];
	const control = listField(entries);
	const until = input("until", { type: "date" });
	const fields = [...control.elements, fold(t("people.options"), field(t("registrar.expires"), until))];
	return [
		heading,
		h("div", { class: "card", "data-touched": true }, form("invite", fields, submit(t("people.add")), () =>
			add(control, readTime(until, session.client.now())))),
	];
}

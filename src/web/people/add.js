// The page that compares a pasted list with the register, and stores what its preview shows.
import { checkName } from "../lib/checks.js";
import { confirmed } from "../lib/confirmed.js";
import { MARKS } from "../lib/departure.js";
import { fill, focusOn, h } from "../lib/dom.js";
import { invite, isRetry } from "../lib/invitations.js";
import { Mistake } from "../lib/mistake.js";
import { describePerson, readInvitees, readLayout } from "../lib/people.js";
import { ROLES } from "../lib/people-columns.js";
import { go } from "../lib/route.js";
import { parameters, session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { changed } from "../parts/autosave.js";
import { fold, notice, quiet, said } from "../parts/basics.js";
import { field, form, input, readTime, submit, textarea, tick } from "../parts/form.js";
import { ColumnChoice } from "../parts/list-columns.js";
import { LIST_SIZE_MAX, listFile, listProblem, noteList } from "../parts/list-input.js";
import { isMailed, mailRequest } from "./addresses.js";
import { compare, effectsOf, fingerprint, rosterChanges } from "./comparison.js";
import { contactOf, isLanguageTitle, mistypedMail } from "./contact.js";
import { KeptDecisions } from "./decisions.js";
import { forgetMembers, isUsable, readDirectory } from "./directory.js";
import { checkbox, groups, selfQuestion } from "./groups.js";
import { leavingColumns } from "./leaving.js";
import { rosterNotice } from "./links.js";
import { changeRoster, readRoster, unlockDesk } from "./roster.js";
import { correctAddresses, needsNewLink, withdraw } from "./voiding.js";

/** @import { Layout } from "../lib/people.js" */
/** @import { Note } from "../lib/sheet.js" */
/** @import { Key } from "../protocol/keys.js" */
/** @import { Register } from "./comparison.js" */
/** @import { Entry } from "./directory.js" */
/** @import { Roster } from "./roster.js" */

/** @typedef {ReturnType<typeof readList>} List */
/** @typedef {import("./comparison.js").Comparison<List["rows"][number]>} Comparison */
/** @typedef {import("./comparison.js").Effects<List["rows"][number]>} Effects */

/** @param {Roster} roster @returns {Promise<Register>} */
const readRegister = async (roster) =>
	({ entries: await readDirectory(roster), stored: roster.failure ? null : roster.people, self: session.me?.account });

/** @param {Layout} layout @param {KeptDecisions["omits"]} omits */
function readList(layout, omits) {
	const list = readInvitees(layout);
	const leaving = leavingColumns(list.columns, list.people).map((column) => {
		const key = column.title || `${column.index + 1}`;
		return { ...column, key, isOmitted: omits.get(key) ?? column.isCertain };
	});
	const gone = new Set(leaving.flatMap(({ isOmitted, dated }) => (isOmitted ? dated : [])));
	const rows = list.people.map((person) => {
		const cells = new Map(list.columns.map((title, i) => [title, person.cells[i] ?? ""]));
		const contact = contactOf({ label: person.label, cells });
		const mistyped = mistypedMail(cells, contact.address);
		const name = person.name && contact.name !== contact.address ? contact.name : "";
		return { ...person, contact, mistyped, name, text: describePerson(person), hasLeft: gone.has(person) };
	});
	return { ...list, rows, leaving };
}

/** The notes that the registrar must confirm.
 * @param {List} list @param {Comparison} comparison @param {Effects} effects @returns {Note[]} */
function doubtsOf({ doubts, leaving }, { ambiguous }, { invited, updated }) {
	const lines = new Set(invited.map(({ line }) => line));
	return [
		...doubts.filter(({ phrase, line }) => lines.has(line) || !phrase.startsWith("list.same")),
		...ambiguous.flatMap(({ line }) => (lines.has(line) ? { phrase: /** @type {const} */ ("list.ambiguous"), line } : [])),
		...updated.flatMap(({ isGuess, row: { line }, entry }) =>
			isGuess ? { phrase: /** @type {const} */ ("list.similar"), line, value: entry.label } : []),
		...leaving.flatMap(({ title: value, dated }) =>
			dated.flatMap(({ line }) => (lines.has(line) ? { phrase: /** @type {const} */ ("list.dated"), line, value } : []))),
	];
}

/** @param {Layout} layout @param {List} list */
function layoutNotes({ table: { header, isRecipients }, options }, { skipped }) {
	const read = ROLES.map((role) => header.at[role]);
	const others = options.filter(({ index, title }) => !read.includes(index) && !isLanguageTitle(title));
	return [
		header.line === 0 && quiet(t(isRecipients ? "list.recipients" : "list.noHeader")),
		others.length > 0 && quiet(rich("list.unused", { value: said(others.map(({ index, title }) => title || index + 1).join(", ")) })),
		noteList("info", skipped),
	];
}

/** @param {List["leaving"][number]} column @param {(omits: boolean) => void} take */
const leavingControl = ({ index, title, isOmitted, dated }, take) => [
	tick(checkbox(`omit-${index}`, isOmitted, take), rich("list.omit", { count: dated.length, value: said(title) })),
	noteList("info", (isOmitted ? dated : []).map(({ line, cells }) =>
		({ phrase: "list.skipped", line, value: `${title}: ${cells[index]}` }))),
];

/** @param {Effects} effects */
const mistypedNotes = ({ invited, updated }) =>
	noteList("warn", [...invited, ...updated.map(({ row }) => row)].flatMap(({ line, mistyped: value }) =>
		value ? { phrase: "list.badMail", line, value } : []));

/** @param {Effects} effects */
const totals = ({ invited, updated, removed, later }) => [
	h("strong", "", t("list.preview", { count: invited.length })),
	updated.length > 0 && h("strong", "", t("list.updates", { count: updated.length })),
	removed.length > 0 && h("strong", "", t("list.removes", { count: removed.length })),
	later > 0 && notice("info", t("list.later", { count: later })),
];

/** The list's controls and its preview, which follows every change. */
class ListField {
	text = textarea("labels", 6);
	confirmed = h("input", { type: "checkbox", name: "confirmed" });
	shown = h("div", { id: "list-preview", class: "stack", "data-transient": true });
	totals = h("div", { id: "list-totals", class: "field", role: "status" });
	button = submit(t("people.add"));
	columns = new ColumnChoice(() => {
		this.update();
		changed(this.saved);
	});
	decisions = new KeptDecisions();
	/** The preview's controls come and go, so this element saves their state. */
	saved = Object.defineProperty(h("div", { "data-saved": "decisions", hidden: true }), "value", {
		get: () => ({ columns: this.columns.value, decisions: this.decisions.value }),
		set: ({ columns, decisions }) => {
			this.columns.value = columns;
			this.decisions.value = decisions;
			this.update();
		},
	});
	/** Null for a list that is refused. @type {{list: List, comparison: Comparison, isDoubtful: boolean} | null} */
	previewed = null;

	/** @param {Register} register @param {string} delayMs of a departure @param {boolean} canMail */
	constructor(register, delayMs, canMail) {
		this.canMail = canMail;
		this.register = register;
		this.delayMs = delayMs;
		this.text.oninput = () => this.update();
		const file = listFile(t("list.file"), (content) => {
			this.text.value = content;
			this.text.dispatchEvent(new Event("input", { bubbles: true }));
		}, true);
		this.elements = [field(t("registrar.whom"), this.text, t("people.whomHint")), file, this.saved, this.shown];
	}

	redraw = () => {
		const name = document.activeElement?.getAttribute("name");
		this.update();
		changed(this.saved);
		/** @type {HTMLElement | null} */
		const control = this.shown.querySelector(`input[name="${name}"]`);
		if (control) control.focus();
		else focusOn(this.shown.querySelector("section"));
	};

	recount = () => {
		this.showTotals();
		changed(this.saved);
	};

	showTotals() {
		const effects = this.effects();
		fill(this.totals, effects && totals(effects));
		fill(this.button, t(effects?.updated.length || effects?.removed.length ? "list.save" : "people.add"));
	}

	effects() {
		return this.previewed && effectsOf(this.previewed.comparison, this.register, this.decisions);
	}

	/** @param {Layout} layout */
	preview(layout) {
		const { decisions, register } = this;
		const list = readList(layout, decisions.omits);
		decisions.follow(list.rows, register.entries);
		const comparison = compare(list.rows, register, decisions.same);
		const effects = effectsOf(comparison, register, decisions);
		const lost = decisions.lost(register, effects.removed, list.leaving.map(({ key }) => key));
		/** @type {Note[]} */
		const doubts = [...lost.map((value) => ({ phrase: /** @type {const} */ ("list.lost"), line: 0, value })), ...doubtsOf(list, comparison, effects)];
		const own = decisions.invites && comparison.added.length > 0 && comparison.unlistedSelf;
		const unknown = effects.invited.length > 0 ? comparison.unknown : 0;
		const isDoubtful = doubts.length + unknown > 0 || Boolean(own);
		this.previewed = { list, comparison, isDoubtful };
		return this.text.value.trim() && [
			this.columns.isLost && notice("warn", t("list.columnsLost")),
			...layoutNotes(layout, list),
			...list.leaving.flatMap((column) => leavingControl(column, (omits) => {
				decisions.omits.set(column.key, omits);
				this.redraw();
			})),
			...groups(this, comparison),
			own && selfQuestion(this, comparison.added, own),
			noteList("warn", doubts),
			mistypedNotes(effects),
			unknown > 0 && notice("warn", t("list.unknown", { count: unknown })),
			this.totals,
			isDoubtful && h("div", "field", tick(this.confirmed, t("list.confirm"))),
		];
	}

	update() {
		const { text, columns, shown } = this;
		/** A wrong column can be the reason for a refusal. @type {Layout | undefined} */
		let layout;
		this.confirmed.checked = false;
		try {
			if (text.value.length > LIST_SIZE_MAX) throw new Mistake("list.tooLarge");
			columns.follow(text.value);
			layout = readLayout(text.value, columns);
			fill(shown, columns.controls(layout, layout.guesses.length > 0), this.preview(layout));
		} catch (error) {
			this.previewed = null;
			fill(shown, layout && columns.controls(layout, true), h("div", { role: "alert" }, listProblem(error)));
		}
		this.showTotals();
	}

	/** The effects that the preview shows. */
	read() {
		const { previewed, text } = this;
		const effects = this.effects();
		if (!text.value.trim() || previewed?.list.rows.length === 0) throw new Mistake("form.empty", {}, text);
		if (!previewed || !effects) throw new Mistake("list.correct", {}, text);
		if (previewed.isDoubtful && !this.confirmed.checked) throw new Mistake("list.confirmFirst", {}, this.confirmed);
		return { effects, invitees: { columns: previewed.list.columns, people: effects.invited } };
	}

	/** Returns the same effects with current entries, or throws after showing another preview.
	 * @param {Register} register @param {Effects} shown */
	recheck(register, shown) {
		const unknown = Number(this.previewed?.comparison.unknown);
		this.register = register;
		this.update();
		const effects = this.effects();
		const hasNewDoubt = shown.invited.length > 0 && Number(this.previewed?.comparison.unknown) > unknown;
		if (!effects || fingerprint(effects) !== fingerprint(shown) || hasNewDoubt) throw new Mistake("list.outdated");
		this.confirmed.checked = true;
		return effects;
	}
}

/** Withdraws invitations, and reports that members have left. @param {Key} key @param {Entry[]} entries */
async function remove(key, entries) {
	await withdraw(key, entries.filter(({ state }) => state !== "member"));
	for (const { account, name = null } of entries.filter(({ state }) => state === "member")) {
		await checkName({ account, name });
		const act = { kind: "exclude", member: account, ground: MARKS.resignation };
		await confirmed(await session.client.send(key, { register_act: act }));
	}
}

/** The requests that send a link to a new address, if the old address has not received that link: its mail
 * awaited the invitation's approval, or an interrupted save has replaced the link.
 * @param {Effects["updated"]} updated @param {Register} register */
const redirectedMail = (updated, { stored }) =>
	updated.flatMap(({ entry, before, after }) =>
		isUsable(entry) && entry.held && isMailed({ contact: stored?.[entry.row] }) && before.address !== after.address
			? [mailRequest({ ...entry, label: after.name, contact: after })]
			: []);

/** After an interruption, the comparison finds the steps that remain.
 * @param {ListField} control @param {number} expiresMs @param {() => void} keep the list and its decisions */
async function save(control, expiresMs, keep) {
	const { effects: shown, invitees } = control.read();
	const key = await unlockDesk();
	forgetMembers();
	// Another registrar may have acted since the preview. A retry would find its own invitations.
	const effects = isRetry(invitees) ? shown : control.recheck(await readRegister(await readRoster()), shown);
	const { invited, updated, removed, later } = effects;
	const keys = invited.length > 0 ? await invite(key, invitees, expiresMs).finally(forgetMembers) : [];
	const exposed = new Set(updated.filter(({ entry, after }) => needsNewLink(entry, after.address)));
	const others = updated.filter((change) => !exposed.has(change));
	const rows = [...new Map([...rosterChanges({ invited, updated: others }, keys), ...redirectedMail(others, control.register)])];
	const isStored = await changeRoster(key, rows).then(() => true, () => false);
	const outcome = await correctAddresses(key, [...exposed], control.canMail);
	await remove(key, removed).finally(forgetMembers);
	const report = [
		t("people.added", { count: keys.length }),
		isStored && updated.length > 0 && t("people.updated", { count: updated.length }),
		removed.length > 0 && t("people.removed", { count: removed.length }),
		outcome !== "saved" && t(outcome),
		isStored ? later > 0 && t("list.later", { count: later }) : t("people.unshared"),
	].filter(Boolean).join(" ");
	if (!isStored) keep();
	go("/people", isStored ? report : notice("warn message", report));
}

/** @param {Roster} roster */
export async function addPage(roster) {
	const heading = h("h1", "", t("people.add"));
	const [register, rules] = await Promise.all([readRegister(roster), parameters()]);
	if (roster.isLocked && register.entries.some(({ invitation, held }) => invitation && !held))
		return [heading, rosterNotice(roster)];
	const control = new ListField(register, rules["register.exclude_delay_ms"].value, roster.sender !== "none");
	const until = input("until", { type: "date" });
	const fields = [...control.elements, fold(t("people.options"), field(t("registrar.expires"), until))];
	return [
		heading,
		Boolean(roster.failure) && rosterNotice(roster),
		h("div", { class: "card", "data-touched": true, "data-tab-only": true }, form("invite", fields, control.button, ({ keep }) =>
			save(control, readTime(until, session.client.now()), keep))),
	];
}

// The editors of the items of a new meeting.
import { completeCalls } from "../calls/proposing.js";
import { electionEditor } from "../election/editor.js";
import { completeOptions } from "../election/preview.js";
import { fill, focusOn, h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { hasMeetingTerms, session } from "../lib/session.js";
import { isTypeUsed, passingRules } from "../lib/subjects.js";
import { t, term } from "../lib/words.js";
import { changed } from "../parts/autosave.js";
import { button, fold, row } from "../parts/basics.js";
import { ActionList, kindsFor } from "../parts/editor.js";
import { field, input, readText, select, textarea } from "../parts/form.js";
import { officeName } from "../parts/office-rules.js";
import { meetingElection, routineElection } from "../protocol/offices.js";
import { proposalType } from "../protocol/proposal-type.js";
import { isPoll, ModeField, permittedModes } from "../sealed/mode.js";
import { LINE_BYTES, TEXT_BYTES } from "./steps.js";

/** @import { Action } from "../lib/answers.js" */
/** @import { Context } from "../parts/editor.js" */
/** @import { Office } from "../protocol/offices.js" */
/** @import { Item } from "./wording.js" */

/** A motion, unless it has an office or the purpose of another election.
 * @typedef {{office?: string, purpose?: string}} Kind */
/** @typedef {{type: string, actions: Action[], office: Office}} Routine */

const ITEMS_MAX = 32;

/** The choice between all seats and those that are due, or null if there is none. @param {Routine} [routine] */
function seatChoice(routine) {
	if (!routine || !hasMeetingTerms() || routine.type !== "standard" || routine.office.seats === 1) return null;
	const { office } = routine;
	const due = routineElection(office, session.client.now())?.actions[0].seats ?? 0;
	const usual = office.groups > 1 || (due > 0 && due < office.seats) ? "due" : "all";
	return select("seats", [["all", t("meeting.allSeats")], ["due", t("meeting.dueSeats")]], usual);
}

class ItemEditor extends HTMLElement {
	heading = input("item");
	text = textarea("description", 3);
	mode = new ModeField([]);
	thresholds = h("span");
	adders = row();

	/** @param {ItemList} list @param {Kind & {serial: number}} kind */
	constructor(list, kind) {
		super();
		const { context } = list;
		this.className = "card";
		this.context = context;
		this.kind = kind;
		this.routine = list.routines.get(kind.office ?? "");
		this.seats = seatChoice(this.routine);
		this.election = kind.purpose ? electionEditor(context, kind.purpose) : undefined;
		this.actions = new ActionList([], context, () => focusOn(this.adders));
		const types = this.routine ? [this.routine.type] : context.types.filter(isTypeUsed);
		this.type = select("type", types.map((each) => [each, term("type", each)]), this.election?.type ?? "standard");
		this.type.onchange = () => this.showType();
		if (kind.office) this.heading.value = t("office.electionTitle", { name: officeName(kind.office) });
		this.draw(list);
		this.showType();
	}

	/** @param {ItemList} list */
	draw(list) {
		const isMotion = !this.routine && !this.election;
		const text = field(t("proposal.text"), this.text);
		fill(this.adders, kindsFor(this.context).map((kind) => button(`+ ${term("kind", kind)}`, () => this.actions.add(kind))));
		const up = button("↑", () => list.moveUp(this), "up");
		up.setAttribute("aria-label", t("meeting.moveUp"));
		fill(
			this,
			h("div", "row spread", h("h3", "", t(isMotion ? "meeting.motion" : "election.title")), up,
				button(t("remove"), () => list.drop(this))),
			field(t("propose.heading"), this.heading),
			isMotion ? text : this.election,
			this.seats && field(t("meeting.whichSeats"), this.seats),
			fold(t("meeting.more"), field(t("subject"), this.type, this.thresholds), this.mode.element,
				isMotion ? [this.actions, this.adders] : text),
		);
		// Radio buttons of the same name would form one group across all items.
		for (const each of this.querySelectorAll("input")) if (each.type === "radio") each.name += `-${this.kind.serial}`;
	}

	/** @param {Action[]} [actions] once they have been read */
	showType(actions) {
		const { rules } = this.context;
		const isElection = Boolean(this.routine ?? this.election);
		this.election?.update(this.type.value);
		this.mode.permit(permittedModes(rules, this.type.value, this.routine, isElection && !isPoll(this.kind.purpose, actions)));
		fill(this.thresholds, !this.routine && passingRules(this.type.value, rules, isElection));
	}

	/** @param {number} startsMs @returns {Action[]} */
	readActions(startsMs) {
		const due = this.routine && this.seats?.value === "due" ? meetingElection(this.routine.office, startsMs, "due") : null;
		return (due ?? this.routine)?.actions ?? (this.election ?? this.actions).read();
	}

	/** @param {number} startsMs @returns {Promise<Item>} */
	async read(startsMs) {
		const title = readText(this.heading, LINE_BYTES, true);
		const description = readText(this.text, TEXT_BYTES);
		const type = await proposalType(session.client, this.readActions(startsMs), this.type.value);
		if (![...this.type.options].some(({ value }) => value === type)) this.type.add(new Option(term("type", type), type));
		this.type.value = type;
		this.showType(this.readActions(startsMs));
		const actions = this.readActions(startsMs);
		if (this.election) await completeOptions(/** @type {any} */ (actions[0]), type);
		return { type, title, description, ...this.mode.read(actions), actions: await completeCalls(actions, type) };
	}
}
customElements.define("gov-item-editor", ItemEditor);

export class ItemList extends HTMLElement {
	/** @param {Context} context @param {Map<string, Routine>} routines the possible elections, by office */
	constructor(context, routines) {
		super();
		this.className = "stack items";
		this.dataset.saved = "items";
		this.context = context;
		this.routines = routines;
	}

	editors() {
		return /** @type {ItemEditor[]} */ ([...this.children]);
	}

	/** For autosave.js, which then restores the fields of each editor. */
	get value() {
		return this.editors().map(({ kind }) => kind);
	}

	set value(kinds) {
		fill(this, kinds.map((kind) => new ItemEditor(this, kind)));
	}

	/** An office is elected at most once. @param {Kind} kind */
	add(kind) {
		const serial = Math.max(0, ...this.value.map((each) => each.serial)) + 1;
		const present = this.editors().find((each) => kind.office && each.kind.office === kind.office);
		(present ?? this.appendChild(new ItemEditor(this, { ...kind, serial }))).heading.focus();
		changed(this);
	}

	/** Moves the neighbour instead, so that the button keeps the focus. @param {ItemEditor} editor */
	moveUp(editor) {
		if (editor.previousSibling) editor.after(editor.previousSibling);
		if (!editor.previousSibling) focusOn(editor);
		changed(this);
	}

	/** @param {ItemEditor} editor */
	drop(editor) {
		editor.remove();
		focusOn(this);
		changed(this);
	}

	/** @param {number} startsMs the start of the meeting */
	async read(startsMs) {
		if (!this.children.length || this.children.length > ITEMS_MAX) throw new Mistake("meeting.itemCount", { count: ITEMS_MAX });
		/** @type {Item[]} */
		const items = [];
		for (const editor of this.editors()) {
			// A restored election may no longer be due.
			if (editor.kind.office && !editor.routine) throw new Mistake("error.wrong_state", {}, editor.heading);
			const item = await editor.read(startsMs);
			if (items.some(({ title }) => title === item.title)) throw new Mistake("meeting.sameTitle", {}, editor.heading);
			items.push(item);
		}
		return items;
	}
}
customElements.define("gov-item-list", ItemList);
